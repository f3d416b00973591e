/**
 * TLS for the client's connections, and the PEM reader that client and server share.
 *
 * <p>{@link Tls#secure} takes a connected socket, the host name that the user specified and the
 * {@link TlsSettings}, and performs the handshake. {@link ChannelBinding} hashes the server's
 * certificate for SCRAM channel binding. Error messages name the setting to change. Certificates
 * and keys are configured as PEM files; no setting names a class, a key store or a provider.
 *
 * <p>Take care when changing what each {@link TlsSettings.Mode} verifies ({@link Trust}), because
 * nothing later detects a server that should have been rejected. Close the underlying socket, not
 * the TLS socket: closing the TLS socket can block forever if the server is not reading.
 */
@NullMarked
package io.nextval.client.tls;

import org.jspecify.annotations.NullMarked;
