/**
 * Patterns for texts: LIKE, SIMILAR TO and PostgreSQL's regular expressions, with the functions
 * that find and replace by them. {@code TextPattern} is the way in for operators, {@code
 * RegexFunctions} for functions.
 *
 * <p>A pattern comes from a user and may be meant to take forever, so {@code java.util.regex} is
 * not used here: all ways to match are followed at once, in a time of at most the length of the
 * text times that of the expression, and each step counts in the run's {@code Budget}. What cannot
 * be matched that way, lookaround and back references, is refused.
 */
@NullMarked
package io.nextval.server.query.pattern;

import org.jspecify.annotations.NullMarked;
