package io.nextval.numbering.numberer;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.nextval.numbering.Scheduler;
import io.nextval.numbering.SequenceName;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The order in which the waiting rows of one table get their turn. Guarded by its {@link Backlog}.
 *
 * <p>Rows that a search has listed wait in lanes, one for each series, oldest first. Half of a pass
 * goes to the lanes in turn, so that none starves. The other half goes to the lanes that have last
 * got a new row, so that a live invoice does not wait for a billing run of all tenants. A row that
 * was just committed goes first, unless its lane has older rows. A lane whose draws fail is parked
 * with its order intact.
 */
final class Turns {
    private static final long PROBE_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** How many rows a pass takes from each lane that has last got a new row. */
    private static final int RECENT_ROWS = 16;

    /** The rows of one series of one sequence. */
    record Lane(SequenceName sequence, String series) {}

    /**
     * The rows of one pass.
     *
     * @param listed those whose turn has come in their lanes
     * @param others those whose lanes are not known yet
     */
    record Batch(List<Object> listed, List<Object> others) {
        List<Object> all() {
            return Stream.concat(listed.stream(), others.stream()).toList();
        }
    }

    private final Map<Lane, Set<Object>> ready = new LinkedHashMap<>();
    private final Map<Lane, Set<Object>> parked = new LinkedHashMap<>();
    private final Map<Object, Lane> lanes = new HashMap<>();
    private final Set<Object> offered = new LinkedHashSet<>();
    private final Set<Object> retried = new LinkedHashSet<>();
    private final Map<Object, Long> postponedUntil = new LinkedHashMap<>();
    private final Map<Lane, Long> pausedUntil = new LinkedHashMap<>();
    private final Set<Object> taken = new HashSet<>();
    private final TreeMap<Long, Lane> byLastArrival = new TreeMap<>();
    private final Map<Lane, Long> lastArrivals = new HashMap<>();
    private long arrivals;
    private long probeNanos;

    void offer(Object id) {
        if (!lanes.containsKey(id)) {
            retried.remove(id);
            postponedUntil.remove(id);
            offered.add(id);
        } else {
            arrived(requireNonNull(lanes.get(id)));
        }
    }

    /** Notes that a lane has a new row, or one that a caller waits for. */
    void arrived(Lane lane) {
        forgetArrival(lane);
        lastArrivals.put(lane, ++arrivals);
        byLastArrival.put(arrivals, lane);
    }

    private void forgetArrival(Lane lane) {
        Long last = lastArrivals.remove(lane);
        if (last != null) {
            byLastArrival.remove(last);
        }
    }

    int offeredCount() {
        return offered.size();
    }

    boolean isOffered(Object id) {
        return offered.contains(id);
    }

    /** Whether a pass has the row, or will take it again by itself. */
    boolean isUnderWay(Object id) {
        return taken.contains(id) || postponedUntil.containsKey(id);
    }

    /** Gives a refused or held row another turn, after all others. */
    void retry(Object id) {
        if (!lanes.containsKey(id)) {
            retried.add(id);
        }
    }

    void postpone(Object id, long untilNanos) {
        if (!offered.contains(id) && !lanes.containsKey(id)) {
            postponedUntil.put(id, untilNanos);
        }
    }

    /** Puts a row behind the others of its lane, and returns false if there are none. */
    boolean queueBehind(Lane lane, Object id) {
        Set<Object> queue = ready.containsKey(lane) ? ready.get(lane) : parked.get(lane);
        if (queue == null) {
            return false;
        } else if (!lanes.containsKey(id)) {
            remove(id);
            lanes.put(id, lane);
            queue.add(id);
            arrived(lane);
        }
        return true;
    }

    /** Puts rows before the others of their lane, which is then ready, and keeps its turn. */
    void putFirst(Lane lane, Collection<Object> ids) {
        for (Object id : ids) {
            if (!lane.equals(lanes.get(id))) {
                remove(id);
                lanes.put(id, lane);
            }
        }
        Set<Object> queue = new LinkedHashSet<>(ids);
        queue.addAll(ready.getOrDefault(lane, Set.of()));
        queue.addAll(requireNonNullElse(parked.remove(lane), Set.of()));
        ready.put(lane, queue);
    }

    void park(Lane lane, Collection<Object> first, long now) {
        putFirst(lane, first);
        parked.put(lane, ready.remove(lane));
        probeNanos = now + PROBE_NANOS;
    }

    /** Parks a lane for a given time. */
    void pause(Lane lane, Collection<Object> first, long untilNanos) {
        putFirst(lane, first);
        parked.put(lane, ready.remove(lane));
        pausedUntil.put(lane, untilNanos);
    }

    void resumeAll() {
        ready.putAll(parked);
        parked.clear();
    }

    void remove(Object id) {
        offered.remove(id);
        retried.remove(id);
        postponedUntil.remove(id);
        Lane lane = lanes.remove(id);
        if (lane != null) {
            Map<Lane, Set<Object>> home = ready.containsKey(lane) ? ready : parked;
            Set<Object> queue = requireNonNull(home.get(lane));
            queue.remove(id);
            if (queue.isEmpty()) {
                home.remove(lane);
                forgetArrival(lane);
            }
        }
    }

    Batch next(int limit, long now) {
        postponedUntil.entrySet().stream()
                .filter(each -> now - each.getValue() >= 0)
                .map(Map.Entry::getKey)
                .toList()
                .forEach(this::offer);
        for (Lane lane : List.copyOf(pausedUntil.keySet())) {
            if (now - requireNonNull(pausedUntil.get(lane)) >= 0) {
                pausedUntil.remove(lane);
                if (parked.containsKey(lane)) {
                    ready.put(lane, parked.remove(lane));
                }
            }
        }
        if (!parked.isEmpty() && now - probeNanos >= 0) {
            Lane probed = parked.keySet().iterator().next();
            ready.put(probed, parked.remove(probed));
            probeNanos = now + PROBE_NANOS;
        }
        List<Object> others = take(offered, ready.isEmpty() ? limit : limit / 2);
        List<Object> listed = fromRecentLanes((limit - others.size()) / 2);
        while (!ready.isEmpty() && listed.size() + others.size() < limit) {
            Lane lane = ready.keySet().iterator().next();
            Set<Object> queue = requireNonNull(ready.remove(lane));
            ready.put(lane, queue);
            listed.addAll(take(queue, 1));
        }
        listed.addAll(take(retried, limit - listed.size() - others.size()));
        return new Batch(listed, others);
    }

    private List<Object> fromRecentLanes(int limit) {
        List<Object> ids = new ArrayList<>();
        for (Lane lane :
                byLastArrival.descendingMap().values().stream()
                        .filter(ready::containsKey)
                        .limit(limit)
                        .toList()) {
            ids.addAll(
                    take(
                            requireNonNull(ready.get(lane)),
                            Math.min(RECENT_ROWS, limit - ids.size())));
        }
        return ids;
    }

    private List<Object> take(Set<Object> queue, int count) {
        List<Object> ids = queue.stream().limit(count).toList();
        ids.forEach(this::remove);
        taken.addAll(ids);
        return ids;
    }

    /** Ends the turn of rows that a pass has taken. */
    void ended(List<Object> ids) {
        ids.forEach(taken::remove);
    }

    /** How many rows wait in the lanes. */
    int queuedCount() {
        return lanes.size();
    }

    boolean hasReadyLanes() {
        return !ready.isEmpty();
    }

    /** The nanoseconds until {@link #next} has a row. */
    long delay(long now) {
        if (!ready.isEmpty() || !offered.isEmpty() || !retried.isEmpty()) {
            return 0;
        }
        long delay = parked.isEmpty() ? Scheduler.NEVER : probeNanos - now;
        for (Map<?, Long> times : List.of(postponedUntil, pausedUntil)) {
            for (long until : times.values()) {
                delay = Math.min(delay, until - now);
            }
        }
        return delay;
    }
}
