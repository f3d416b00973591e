/**
 * Opens connections to nodes and multiplexes the requests of many threads over them.
 *
 * <p>{@link Race} tries several addresses and returns the first {@link Link} that works. Each
 * attempt runs {@link Handshake} and {@code Login} on a thread that exits when the attempt ends. A
 * link carries {@link Exchange}s, each of which is one request and its reply. A link has no thread
 * of its own: one of the threads that wait for a reply reads the socket for all of them. An
 * exchange ends exactly once, with a reply or with the loss of its link. This package cannot tell
 * whether a lost request was executed. {@link Checkpoints} closes all links for an image of the
 * JVM.
 *
 * <p>Take care when changing how {@link Link} passes on the reader role, because a mistake leaves
 * callers waiting until they time out, and how {@code Login} verifies the server. Both classes
 * document their invariants.
 */
@NullMarked
package io.nextval.client.connection;

import org.jspecify.annotations.NullMarked;
