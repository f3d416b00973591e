package io.nextval.server.instruments;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * The recent events that this node observed, for operators. One per node; thread-safe. Statements
 * are kept separately and similar ones are merged, so that a migration with thousands of statements
 * does not evict the cluster events.
 */
public final class Events {
    /** The limit on cluster events, and separately on statements. */
    public static final int MAX = 50;

    private static final long ALIKE_MILLIS = 60_000;

    private final Deque<Event> ofCluster = new ArrayDeque<>();
    private final Deque<Event> statements = new ArrayDeque<>();

    /**
     * One event.
     *
     * @param millis the Unix time in milliseconds, by the observing node's clock
     * @param text a description for operators; may contain user-supplied names
     * @param user the user who ran the statement; empty for a cluster event or without a login
     * @param more the count of similar statements that directly preceded this one
     * @param seenByAll whether the other nodes record the same event
     */
    public record Event(long millis, String text, String user, int more, boolean seenByAll) {
        /**
         * Whether this later event is shown in one row with the other. ALTER CLUSTER statements
         * never are: they are rare, and each may do something else.
         */
        public boolean isLike(Event before) {
            return !seenByAll
                    && !before.seenByAll
                    && user.equals(before.user)
                    && millis - before.millis < ALIKE_MILLIS
                    && verb(text).equals(verb(before.text))
                    && !verb(text).equals("ALTER CLUSTER");
        }

        /** Merges this event with an earlier one. */
        public Event with(Event before) {
            return new Event(millis, text, user, more + 1 + before.more, seenByAll);
        }

        /** Returns the first two words, such as CREATE SEQUENCE. */
        private static String verb(String text) {
            int second = text.indexOf(' ', text.indexOf(' ') + 1);
            return second < 0 ? text : text.substring(0, second);
        }
    }

    /** Records a cluster event. */
    public synchronized void cluster(String text, boolean seenByAll) {
        add(ofCluster, new Event(System.currentTimeMillis(), text, "", 0, seenByAll));
    }

    /** Records a statement that changed sequences or schemas, in the audit log's wording. */
    public synchronized void statement(String text, String user) {
        Event event = new Event(System.currentTimeMillis(), text, user, 0, false);
        Event last = statements.peekLast();
        if (last != null && event.isLike(last)) {
            statements.removeLast();
            event = event.with(last);
        }
        add(statements, event);
    }

    private static void add(Deque<Event> events, Event event) {
        events.addLast(event);
        if (events.size() > MAX) {
            events.removeFirst();
        }
    }

    /** Returns all retained events, unordered. */
    public synchronized List<Event> list() {
        List<Event> all = new ArrayList<>(ofCluster);
        all.addAll(statements);
        return all;
    }
}
