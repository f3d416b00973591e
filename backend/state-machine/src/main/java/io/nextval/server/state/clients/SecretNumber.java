package io.nextval.server.state.clients;

import io.nextval.server.command.Privileges;
import io.nextval.server.state.BrokenStateException;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.UUID;

/**
 * Registrations that nobody can guess. Stateless; the same on every node.
 *
 * <p>Whoever knows a registration can use its tickets: settle its calls, or have them answered
 * before the client asks. So the number is 62 bits of a hash of the client's id, which only the
 * client knows, and of a counter, by which an id that comes again after it was forgotten gets
 * another number. Bit 62 is always set. That the number of a client that was forgotten comes again
 * for another is as unlikely as guessing one.
 */
public final class SecretNumber {
    private static final long MARK = 1L << 62;

    private SecretNumber() {}

    /** The registration of a client. {@code counter} is at least 1. */
    public static long of(UUID clientId, long counter) {
        return (hash(clientId, counter) >>> 2) | MARK;
    }

    /** Whether {@link #of} can have given this. */
    static boolean is(long registration) {
        return registration >= MARK;
    }

    /**
     * The name under which a group keeps the client: who registered it, and a hash from which
     * nobody learns the registration.
     */
    static UUID keptId(long userId, UUID clientId) {
        return new UUID(hash(clientId, 0), userId);
    }

    /** The user in what {@link #keptId} gave; 0 for nobody. */
    static long userOf(UUID keptId) {
        return keptId.getLeastSignificantBits();
    }

    /** Whether {@link #keptId} can have given this. */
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
            throw new BrokenStateException("this JVM has no SHA-256, which each must have: " + e);
        }
    }
}
