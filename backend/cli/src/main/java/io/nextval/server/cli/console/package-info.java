/**
 * Implements {@code nextval sql}, using only JDBC.
 *
 * <p>{@link SqlSession} runs one statement and prints its result. {@link ScriptRun} feeds it from a
 * script, and {@code Console} from a terminal.
 */
@NullMarked
package io.nextval.server.cli.console;

import org.jspecify.annotations.NullMarked;
