/**
 * Who a connection acts for. {@code Authenticator} follows the setting {@code auth}: it takes what
 * is known of a connection and a user's name, and gives a {@code SessionUser} or, for
 * SCRAM-SHA-256, the {@code Login} that leads to one. It knows no sockets and no frames.
 *
 * <p>Whoever guesses must learn nothing: a user that does not exist is challenged like any other,
 * and both fail in the same words. {@code FailedLogins} makes those who fail often wait; the right
 * password never waits, or anybody could lock others out.
 *
 * <p>A {@code Verifier} is a secret, since whoever has it can pretend to be the server: it is in no
 * message and no log.
 */
@NullMarked
package io.nextval.server.security.auth;

import org.jspecify.annotations.NullMarked;
