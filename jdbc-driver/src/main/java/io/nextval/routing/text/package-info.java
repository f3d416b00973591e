/**
 * Analyzes an SQL statement for uses of global sequences.
 *
 * <p>From the statement, its {@link Vendor} and the list of global sequences, {@link Router}
 * chooses a {@link Route}: to the database unchanged, to the database with numbers in place of the
 * calls, to the cluster, or to both. {@link Hints} passes most statements after one scan of their
 * characters. The others are tokenized, and {@code CallFinder} finds the sequence calls. {@link
 * Tables} resolves the names that only the database knows.
 *
 * <p>The package has no grammar, because there are too many dialects. A call is replaced by a
 * number only where it is evaluated exactly once ({@code Occurrences}). In case of doubt the
 * statement is rejected, because an unused number is a gap and a number in two rows is a duplicate.
 * The tests' golden files record the route of each statement form for each vendor, and must change
 * with this package.
 *
 * <p>{@link Router} is thread-safe. The other objects are used for one statement.
 */
@NullMarked
package io.nextval.routing.text;

import org.jspecify.annotations.NullMarked;
