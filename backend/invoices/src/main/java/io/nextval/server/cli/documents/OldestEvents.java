package io.nextval.server.cli.documents;

import java.util.Arrays;

/**
 * Says which numbers of an event log a purge may have deleted. Each table deletes its own oldest
 * events at its own time, and a number does not say which table had it. So a missing number may be
 * among the oldest only if some table has no event before it. The caller first passes all rows, in
 * any order. One thread.
 */
public final class OldestEvents {
    private static final long NO_EVENT = Long.MAX_VALUE;

    /** The first number that each table has left. */
    private final long[] firsts;

    private long firstOfLog = NO_EVENT;

    public OldestEvents(int tables) {
        firsts = new long[tables];
        Arrays.fill(firsts, NO_EVENT);
    }

    public void add(NumberedDocument row) {
        firstOfLog = Math.min(firstOfLog, row.number());
        if (row.table() != NumberedDocument.EXPORT) {
            firsts[row.table() - 1] = Math.min(firsts[row.table() - 1], row.number());
        }
    }

    /** Whether the number precedes the events of some table, which may be empty. */
    public boolean precedesSomeTable(long number) {
        for (long first : firsts) {
            if (number < first) {
                return true;
            }
        }
        return false;
    }

    /** Whether the number precedes every event that is left. */
    public boolean precedesLog(long number) {
        return number < firstOfLog;
    }

    public boolean isEmpty() {
        return firstOfLog == NO_EVENT;
    }
}
