/**
 * The standard input, output and error of a command, and whether each is a terminal, and a progress
 * bar.
 */
@NullMarked
package io.nextval.server.cli.terminal;

import org.jspecify.annotations.NullMarked;
