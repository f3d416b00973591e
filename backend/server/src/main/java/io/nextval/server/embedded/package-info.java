/**
 * A node inside the JVM of the application that uses it: the same code and the same wire as a
 * server, on a loopback port. The driver finds {@code EmbeddedNodeProvider} by ServiceLoader when a
 * URL begins with {@code jdbc:nextval:embedded:} or {@code jdbc:nextval:mem:}; all connections to
 * one directory or name share a node.
 *
 * <p>The JVM belongs to somebody else: a node may not end it, fill its log ({@code QuietLog}), or
 * keep it from ending. A node in memory lives as long as the JVM, since a new one would hand out
 * the same numbers again.
 */
@NullMarked
package io.nextval.server.embedded;

import org.jspecify.annotations.NullMarked;
