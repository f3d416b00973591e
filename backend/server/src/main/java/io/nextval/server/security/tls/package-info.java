/**
 * TLS for a node. {@link ServerTls} loads the PEM files, reloads them when they change, and creates
 * the first handler of each connection: from clients, and to and from other nodes.
 *
 * <p>Handshakes are expensive, so they run on dedicated threads instead of event loops. Unusable
 * files, such as a new certificate whose key has not been replaced yet, leave the current
 * configuration in effect.
 *
 * <p>{@code tls_ca} signs the certificates of both clients and nodes. {@code PeerTrustManager}
 * therefore trusts a node only if its certificate also names a peer's host; otherwise any client
 * could join the Raft groups.
 */
@NullMarked
package io.nextval.server.security.tls;

import org.jspecify.annotations.NullMarked;
