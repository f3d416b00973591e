/**
 * The {@code nextval} command line, with one class per command. {@link Launcher} parses the
 * arguments and runs the command on the main thread. docs/reference/cli.md is generated from the
 * help texts.
 *
 * <p>Most commands are ordinary clients that use JDBC or the wire protocol. The exceptions are
 * {@code server} and {@code prepare}, which start nodes through their public entry point, and
 * {@code recover}, which reads the Raft logs of a stopped node and runs the state machine offline.
 */
@NullMarked
package io.nextval.server.cli;

import org.jspecify.annotations.NullMarked;
