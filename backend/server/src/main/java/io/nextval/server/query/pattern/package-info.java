/**
 * Pattern matching: LIKE, SIMILAR TO and PostgreSQL's regular expressions. Operators use {@code
 * TextPattern}; {@code regexp_replace} and similar functions use {@code RegexFunctions}.
 *
 * <p>Patterns are untrusted input, so they are matched by RE2/J, whose time is bounded by the text
 * length times the program size, and never by {@code java.util.regex}, which backtracks. Features
 * that need backtracking (lookaround and back references) are rejected.
 *
 * <p>RE2/J has no resource limits of its own. {@code RegexTranslator} bounds the size of a program
 * before it is compiled, {@code RegularExpression} charges the query's {@code Budget} for each
 * character that RE2/J reads, and code that caches a compiled pattern charges its memory.
 */
@NullMarked
package io.nextval.server.query.pattern;

import org.jspecify.annotations.NullMarked;
