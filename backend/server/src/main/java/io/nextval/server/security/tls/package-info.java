/**
 * TLS of a node. {@link io.nextval.server.security.tls.ServerTls} reads the PEM files, notices when
 * they change, and makes the first handlers of connections: of clients, and of other nodes in both
 * directions.
 *
 * <p>Handshakes take long, so they are computed by threads of their own, not by event loops. Files
 * that cannot be used, such as a certificate whose key has not been replaced yet, leave everything
 * as it was.
 *
 * <p>{@code tls_ca} signs the certificates of clients and of nodes. So a node is believed only if
 * its certificate is for the host of a peer as well ({@code PeerTrustManager}); without that, any
 * client could take part in the groups.
 */
@NullMarked
package io.nextval.server.security.tls;

import org.jspecify.annotations.NullMarked;
