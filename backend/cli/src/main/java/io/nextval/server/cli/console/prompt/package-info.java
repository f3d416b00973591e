/**
 * The interactive prompt of {@code nextval sql}: line editing, history, completion and colours.
 * {@code Console} is the entry point. A script runs without this package, so it never loads JLine.
 */
@NullMarked
package io.nextval.server.cli.console.prompt;

import org.jspecify.annotations.NullMarked;
