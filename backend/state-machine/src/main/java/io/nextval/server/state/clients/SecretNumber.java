package io.nextval.server.state.clients;

import io.nextval.server.command.value.Privileges;
import io.nextval.server.state.value.BrokenStateException;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.UUID;

/**
 * Derives session numbers that cannot be guessed. Stateless, and the same on every node.
 *
 * <p>Anyone who knows a session number can use its request ids: acknowledge its calls, or have them
 * answered before the client sends them. So the number is 62 bits of a hash of two values: the
 * client id, which only the client knows, and a counter, which gives a client a new number after
 * its session has expired. Bit 62 is always set. Reusing the number of an expired session is as
 * unlikely as guessing one.
 */
public final class SecretNumber {
    private static final long MARK = 1L << 62;

    private SecretNumber() {}

    /** The session number of a client. {@code counter} is at least 1. */
    public static long of(UUID clientId, long counter) {
        return (hash(clientId, counter) >>> 2) | MARK;
    }

    /** Whether {@link #of} can return this number. */
    static boolean is(long registration) {
        return registration >= MARK;
    }

    /**
     * The id under which a group stores a client: the user id, and a hash of the client id from
     * which the session number cannot be derived.
     */
    static UUID keptId(long userId, UUID clientId) {
        return new UUID(hash(clientId, 0), userId);
    }

    /** The user id within a {@link #keptId}; 0 if unauthenticated. */
    static long userOf(UUID keptId) {
        return keptId.getLeastSignificantBits();
    }

    /** Whether {@link #keptId} can return this id. */
    static boolean isKeptId(UUID id) {
        return userOf(id) >= 0 && userOf(id) <= Privileges.USER_ID_MAX;
    }

    private static long hash(UUID clientId, long counter) {
        ByteBuffer text =
                ByteBuffer.allocate(24)
                        .putLong(clientId.getMostSignificantBits())
                        .putLong(clientId.getLeastSignificantBits())
                        .putLong(counter);
        try {
            MessageDigest sha = MessageDigest.getInstance("SHA-256");
            return ByteBuffer.wrap(sha.digest(text.array())).getLong();
        } catch (NoSuchAlgorithmException e) {
            throw new BrokenStateException("this JVM lacks the required algorithm SHA-256: " + e);
        }
    }
}
