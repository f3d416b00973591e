/**
 * Authenticates clients, independently of sockets and wire protocols. Given a connection's
 * properties and a user name, {@code Authenticator} applies the {@code auth} setting and returns a
 * {@code SessionUser} or, for SCRAM-SHA-256, the {@code Login} that leads to one.
 *
 * <p>Guessing must reveal nothing: an unknown user is challenged like any other and fails with the
 * same message. {@code FailedLogins} delays repeated failures. A correct password is never delayed,
 * because an attacker could otherwise lock others out.
 *
 * <p>A {@code Verifier} is a secret, because it allows impersonating the server. It must not appear
 * in any message or log.
 */
@NullMarked
package io.nextval.server.security.auth;

import org.jspecify.annotations.NullMarked;
