package io.nextval.server.instruments;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * What happened lately, as this node saw it, for people who look at the cluster. One for each node;
 * any thread. Statements have a place of their own, and many that are alike share one, so that a
 * migration with thousands of them leaves room for the rest.
 */
public final class Events {
    /** How many of the cluster are kept, and as many statements. */
    public static final int MAX = 50;

    private static final long ALIKE_MILLIS = 60_000;

    private final Deque<Event> ofCluster = new ArrayDeque<>();
    private final Deque<Event> statements = new ArrayDeque<>();

    /**
     * Something that happened.
     *
     * @param millis when, by the clock of the node that saw it, since 1970
     * @param text in words for people, with names as users chose them
     * @param user whose statement it was; empty if nobody's, or if nobody logged in
     * @param more how many statements like this one came right before it
     * @param seenByAll whether the other nodes note the same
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

        /** Both as one. */
        public Event with(Event before) {
            return new Event(millis, text, user, more + 1 + before.more, seenByAll);
        }

        /** Its first two words, as in CREATE SEQUENCE. */
        private static String verb(String text) {
            int second = text.indexOf(' ', text.indexOf(' ') + 1);
            return second < 0 ? text : text.substring(0, second);
        }
    }

    /** Notes what happened to the cluster. */
    public synchronized void cluster(String text, boolean seenByAll) {
        add(ofCluster, new Event(System.currentTimeMillis(), text, "", 0, seenByAll));
    }

    /** Notes a statement that changed sequences or schemas, as the audit log has it. */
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

    /** All that are kept, in no order. */
    public synchronized List<Event> list() {
        List<Event> all = new ArrayList<>(ofCluster);
        all.addAll(statements);
        return all;
    }
}
