package io.nextval.server.state.clients;

import io.nextval.server.state.memory.MemoryBudget;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.value.StateLimits;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.Map;
import java.util.UUID;

/**
 * The client sessions of a group, with the answers that retries may ask for. The applying thread
 * only.
 *
 * <p>The sessions form a linked list in order of last use. Log time never goes back, so moving a
 * session to the end keeps the list sorted. Expired sessions are always at its start, and eviction
 * takes time proportional to their number.
 */
public final class ClientTable {
    /** Colliding buckets become trees, so clients cannot make it slow by choosing numbers. */
    private final Map<Long, ClientRecord> byRegistration = new HashMap<>();

    private final Map<UUID, ClientRecord> byClientId = new HashMap<>();

    /** The share of each user who has sessions, by user id. */
    private final Map<Long, UserShare> shares = new HashMap<>();

    private @Nullable ClientRecord oldest;
    private @Nullable ClientRecord newest;

    /** How many sessions were ever opened. */
    private long registrations;

    /** The number of answers in all windows, and their memory. */
    private int recordedAnswers;

    private long answerBytes;

    private int clientsMax = StateLimits.CLIENTS_PER_GROUP_MAX;
    private long answerBytesMax = StateLimits.ANSWER_BYTES_PER_GROUP_MAX;

    /** Sets the limits. Existing sessions and answers stay, even if they exceed them. */
    public void setBudget(MemoryBudget budget) {
        clientsMax = budget.clientsMax();
        answerBytesMax = budget.answerBytesMax();
    }

    /** Removes every session that has been idle for longer than the retention time. */
    public void evictIdle(long nowMillis) {
        ClientRecord client = oldest;
        while (client != null
                && nowMillis - client.lastSeenMillis > StateLimits.TICKET_RETENTION_MILLIS) {
            unlink(client);
            byRegistration.remove(client.registration);
            byClientId.remove(client.clientId);
            client.share.clients--;
            if (client.share.clients == 0) {
                shares.remove(client.share.userId);
            }
            recordedAnswers -= client.answers.size();
            take(client, -client.answers.bytes());
            client = oldest;
        }
    }

    /**
     * Opens a session with a secret number, or returns the client's existing one. The user id is 0
     * if unauthenticated.
     */
    public Answer register(long userId, UUID clientId, long nowMillis) {
        UUID keptId = SecretNumber.keptId(userId, clientId);
        ClientRecord known = byClientId.get(keptId);
        if (known != null) {
            seen(known, nowMillis);
            return new Answer.Registered(known.registration);
        } else if (size() >= clientsMax) {
            return ClientRefusals.tooManyClients(clientsMax);
        }
        UserShare share = share(userId);
        if (!share.mayGrow(share.clients, clientsMax - size())) {
            return ClientRefusals.tooManyClientsOfUser(share.clients);
        }
        long registration;
        do {
            registrations = Math.addExact(registrations, 1);
            registration = SecretNumber.of(clientId, registrations);
        } while (byRegistration.containsKey(registration));
        add(new ClientRecord(registration, keptId, share, nowMillis));
        return new Answer.Registered(registration);
    }

    /** Returns the session with this number and marks it as used; null if there is none. */
    public @Nullable ClientRecord find(long registration, long nowMillis) {
        ClientRecord client = byRegistration.get(registration);
        if (client != null) {
            seen(client, nowMillis);
        }
        return client;
    }

    /** Forgets the answers to all calls below; a lower number than before changes nothing. */
    public void acknowledge(ClientRecord client, long answeredBelow) {
        if (answeredBelow > client.answeredBelow) {
            client.answeredBelow = answeredBelow;
            long before = client.answers.bytes();
            recordedAnswers -= client.answers.dropBelow(answeredBelow);
            take(client, client.answers.bytes() - before);
        }
    }

    /**
     * Whether an unknown call is refused for lack of capacity; see {@link
     * ClientRecord#refusedUpTo}.
     */
    public boolean refuses(ClientRecord client, long call) {
        if (client.answers.size() >= StateLimits.ANSWERS_PER_CLIENT_MAX
                || recordedAnswers >= StateLimits.ANSWERS_PER_GROUP_MAX
                || !hasBytesLeft(client)) {
            client.refusedUpTo = Math.max(client.refusedUpTo, call);
            return true;
        }
        return call <= client.refusedUpTo;
    }

    private boolean hasBytesLeft(ClientRecord client) {
        return client.answers.bytes() < StateLimits.ANSWER_BYTES_PER_CLIENT_MAX
                && client.share.mayGrow(client.share.answerBytes, answerBytesMax - answerBytes);
    }

    public void record(ClientRecord client, long call, Answer answer) {
        long before = client.answers.bytes();
        client.answers.put(call, answer);
        recordedAnswers++;
        take(client, client.answers.bytes() - before);
    }

    private void take(ClientRecord client, long bytes) {
        client.share.answerBytes += bytes;
        answerBytes += bytes;
    }

    /** Adds a client as the newest; false if its registration or its id already exists. */
    boolean add(ClientRecord client) {
        link(client);
        client.share.clients++;
        return byRegistration.put(client.registration, client) == null
                && byClientId.put(client.clientId, client) == null;
    }

    /** The user's share, created if absent. The caller must {@link #add} a session to a new one. */
    UserShare share(long userId) {
        return shares.computeIfAbsent(userId, UserShare::new);
    }

    public int size() {
        return byClientId.size();
    }

    /** The answer to a call that {@link #refuses}. */
    public Answer refusal() {
        return answerBytesMax == StateLimits.ANSWER_BYTES_PER_GROUP_MAX
                ? ClientRefusals.TOO_MANY_UNANSWERED
                : ClientRefusals.TOO_MANY_UNANSWERED_FOR_HEAP;
    }

    /** The memory of all recorded answers. */
    public long answerBytes() {
        return answerBytes;
    }

    public int recordedAnswers() {
        return recordedAnswers;
    }

    long registrations() {
        return registrations;
    }

    void setRegistrations(long count) {
        registrations = count;
    }

    /** The least recently used session; follow {@link ClientRecord#newer} for the others. */
    @Nullable ClientRecord oldest() {
        return oldest;
    }

    private void seen(ClientRecord client, long nowMillis) {
        client.lastSeenMillis = nowMillis;
        if (client != newest) {
            unlink(client);
            link(client);
        }
    }

    private void link(ClientRecord client) {
        ClientRecord before = newest;
        client.older = before;
        client.newer = null;
        newest = client;
        if (before == null) {
            oldest = client;
        } else {
            before.newer = client;
        }
    }

    private void unlink(ClientRecord client) {
        ClientRecord before = client.older;
        ClientRecord after = client.newer;
        if (before == null) {
            oldest = after;
        } else {
            before.newer = after;
        }
        if (after == null) {
            newest = before;
        } else {
            after.older = before;
        }
    }
}
