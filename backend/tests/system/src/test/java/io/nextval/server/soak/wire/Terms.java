package io.nextval.server.soak.wire;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.TreeMap;

/** The leaders of one group, and when each was succeeded. Not thread-safe. */
public final class Terms {
    /**
     * The end of a leader's term. Times are {@link System#nanoTime}.
     *
     * @param nanos when the leader of a later term was first seen
     * @param handoverNanos when the leader last asked another node to succeed it, if it did
     */
    public record Succession(long term, String leader, long nanos, OptionalLong handoverNanos) {}

    private record Leader(String node, long seenNanos) {}

    private final NavigableMap<Long, Leader> leaders = new TreeMap<>();
    private final Map<Long, Long> handovers = new HashMap<>();

    /** Notes a sign of a leader. Only the first of each term counts. */
    public void leads(long term, String node, long nanos) {
        leaders.putIfAbsent(term, new Leader(node, nanos));
    }

    void handsOver(long term, long nanos) {
        handovers.put(term, nanos);
    }

    /** One for each term with a leader but the last, the oldest first. */
    public List<Succession> successions() {
        List<Succession> all = new ArrayList<>();
        long nextNanos = Long.MAX_VALUE;
        for (Map.Entry<Long, Leader> term : leaders.descendingMap().entrySet()) {
            if (nextNanos != Long.MAX_VALUE) {
                Long handover = handovers.get(term.getKey());
                all.add(
                        0,
                        new Succession(
                                term.getKey(),
                                term.getValue().node(),
                                nextNanos,
                                handover == null
                                        ? OptionalLong.empty()
                                        : OptionalLong.of(handover)));
            }
            nextNanos = Math.min(nextNanos, term.getValue().seenNanos());
        }
        return all;
    }
}
