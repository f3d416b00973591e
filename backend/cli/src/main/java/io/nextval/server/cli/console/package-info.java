/**
 * Implements {@code nextval sql}, using only JDBC.
 *
 * <p>{@link SqlSession} runs one statement and prints its result. {@link ScriptRun} feeds it from a
 * script, and {@link Console} from a terminal. Only {@code Console} and its parts ({@code
 * ConsoleParser}, {@code ConsoleHistory}, {@code SqlCompleter}, {@code SqlHighlighter}) use JLine,
 * so that running a script never loads it.
 */
@NullMarked
package io.nextval.server.cli.console;

import org.jspecify.annotations.NullMarked;
