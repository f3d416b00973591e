package io.nextval.server.state.sequences;

import java.util.Map;
import java.util.TreeMap;

/**
 * The ids of dropped schemas, as runs of consecutive ids. Ids are never reused, and at least one
 * existing schema lies between two runs, so the number of runs is bounded. The applying thread
 * only.
 */
public final class DroppedSchemas {
    private final TreeMap<Long, Long> lastByFirst = new TreeMap<>();

    public boolean contains(long id) {
        if (lastByFirst.isEmpty()) {
            return false;
        }
        Map.Entry<Long, Long> run = lastByFirst.floorEntry(id);
        return run != null && run.getValue() >= id;
    }

    public void add(long id) {
        addAll(id, id);
    }

    /** Adds a run that may overlap others. */
    public void addAll(long first, long last) {
        long from = first;
        long to = last;
        for (var run = lastByFirst.floorEntry(to + 1);
                run != null && run.getValue() >= from - 1;
                run = lastByFirst.floorEntry(to + 1)) {
            from = Math.min(from, run.getKey());
            to = Math.max(to, run.getValue());
            lastByFirst.remove(run.getKey());
        }
        lastByFirst.put(from, to);
    }

    /** Adds a run that neither overlaps nor adjoins an existing one. */
    void addRun(long first, long last) {
        lastByFirst.put(first, last);
    }

    /** Maps the first id of each run to its last id, in ascending order. */
    public Map<Long, Long> runs() {
        return lastByFirst;
    }
}
