/**
 * Runs a node inside an application's JVM, with the same code and wire protocol as a server, on a
 * loopback port. The driver loads {@code EmbeddedNodeProvider} through ServiceLoader for URLs that
 * begin with {@code jdbc:nextval:embedded:} or {@code jdbc:nextval:mem:}. All connections to the
 * same directory or name share one node.
 *
 * <p>The application owns the JVM, so a node must not exit it, keep it from exiting, or flood its
 * log ({@code QuietLog}). An in-memory node lives as long as the JVM, because a new one would issue
 * the same numbers again.
 */
@NullMarked
package io.nextval.server.embedded;

import org.jspecify.annotations.NullMarked;
