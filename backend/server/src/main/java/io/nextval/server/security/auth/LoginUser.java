package io.nextval.server.security.auth;

import org.jspecify.annotations.Nullable;

/**
 * A user's catalog entry, as far as a login needs it. It holds a secret and does not imply that a
 * client has authenticated; a successful login yields a {@link SessionUser}.
 *
 * @param id the user's id in the catalog
 * @param name the user's name
 * @param verifier the SCRAM verifier, or null if the user cannot log in with a password
 */
public record LoginUser(long id, String name, @Nullable String verifier) {
    /** Omits the verifier. */
    @Override
    public String toString() {
        return "LoginUser[" + id + ", " + name + "]";
    }
}
