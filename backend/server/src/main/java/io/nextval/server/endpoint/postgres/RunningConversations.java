package io.nextval.server.endpoint.postgres;

import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The clients that have logged in, by the numbers and keys by which others may cancel what they
 * run. Thread-safe.
 */
final class RunningConversations {
    private final SecureRandom random = new SecureRandom();
    private final Map<Integer, Entry> entries = new ConcurrentHashMap<>();

    @SuppressWarnings("ArrayRecordComponent") // compared in constant time
    private record Entry(Conversation conversation, byte[] secret) {}

    /** A key of so many bytes. */
    byte[] secret(int bytes) {
        byte[] secret = new byte[bytes];
        random.nextBytes(secret);
        return secret;
    }

    /** Returns the number that the conversation gets. */
    int add(Conversation conversation, byte[] secret) {
        Entry entry = new Entry(conversation, secret);
        int number = random.nextInt(Integer.MAX_VALUE);
        while (entries.putIfAbsent(number, entry) != null) {
            number = random.nextInt(Integer.MAX_VALUE);
        }
        return number;
    }

    void remove(int number) {
        entries.remove(number);
    }

    /** Does nothing if the key is wrong, and tells nobody. */
    void cancel(int number, byte[] secret) {
        Entry entry = entries.get(number);
        if (entry != null && MessageDigest.isEqual(entry.secret(), secret)) {
            entry.conversation().cancel();
        }
    }
}
