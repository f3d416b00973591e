package io.nextval.server.endpoint.postgres;

import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The logged-in clients by process id and secret key, for cancel requests. Thread-safe. */
final class RunningConversations {
    private final SecureRandom random = new SecureRandom();
    private final Map<Integer, Entry> entries = new ConcurrentHashMap<>();

    @SuppressWarnings("ArrayRecordComponent") // compared in constant time
    private record Entry(Conversation conversation, byte[] secret) {}

    /** Generates a secret key of this length. */
    byte[] secret(int bytes) {
        byte[] secret = new byte[bytes];
        random.nextBytes(secret);
        return secret;
    }

    /** Registers the conversation, and returns its process id. */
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

    /** Cancels the running statement; silently ignores a wrong key. */
    void cancel(int number, byte[] secret) {
        Entry entry = entries.get(number);
        if (entry != null && MessageDigest.isEqual(entry.secret(), secret)) {
            entry.conversation().cancel();
        }
    }
}
