/**
 * Lexical analysis: finds the boundaries of words, quotes and comments, and decides which words are
 * identifiers.
 *
 * <p>{@link Scanner} tokenizes any input by PostgreSQL's rules and reports no errors. {@link
 * SourceText} takes one statement and rejects it if it is unterminated, too long or nested too
 * deeply. It then prepares the text for the generated grammar: comments and ignored keywords become
 * spaces, and words that the grammar reserves but PostgreSQL does not are marked as identifiers.
 *
 * <p>Every rewrite must preserve the length of the text, because error positions and the names that
 * are reread from the input depend on it. The grammar has no limits of its own, so all of its input
 * must pass through a SourceText.
 */
@NullMarked
package io.nextval.sql.text;

import org.jspecify.annotations.NullMarked;
