package io.nextval.server.state.sequences;

import io.nextval.server.state.memory.HeapBytes;
import io.nextval.server.state.memory.MemoryBudget;
import io.nextval.server.state.memory.MemoryUsage.Kind;

import java.util.Map;

/**
 * Counts the memory of a {@link SequenceTable} and decides whether it may grow. The applying thread
 * only.
 */
public final class TableMemory {
    private final SequenceTable table;
    private volatile MemoryBudget budget = MemoryBudget.NONE;
    private long sequenceBytes;
    private long commentBytes;
    private long counterBytes;

    TableMemory(SequenceTable table) {
        this.table = table;
    }

    public MemoryBudget budget() {
        return budget;
    }

    void setBudget(MemoryBudget to) {
        budget = to;
    }

    /** Counts a sequence and its comment as they are now. */
    void add(Sequence sequence) {
        sequenceBytes += HeapBytes.sequence(sequence.name(), sequence.definition());
        commentBytes += HeapBytes.text(sequence.comment());
        counterBytes += sequence.counterBytes();
    }

    /** Undoes {@link #add}. */
    void remove(Sequence sequence) {
        sequenceBytes -= HeapBytes.sequence(sequence.name(), sequence.definition());
        commentBytes -= HeapBytes.text(sequence.comment());
        counterBytes -= sequence.counterBytes();
    }

    /** Adds to the size of the counters; {@code more} may be negative. */
    public void countCounters(long more) {
        counterBytes += more;
    }

    /** Whether the data may grow by this many bytes. It may always stay the same or shrink. */
    public boolean hasRoom(long more) {
        return more <= 0 || dataBytes() + more <= budget.dataBytes();
    }

    /** Like {@link #hasRoom}, assuming that the group gets all free memory of the cluster. */
    boolean hasRoomEventually(long more) {
        return more <= freeBytes();
    }

    /** The part of the cluster's budget that no group uses; negative if it is exceeded. */
    public long freeBytes() {
        return budget.ceilingBytes() - dataBytes();
    }

    public boolean isWithinBudget() {
        return dataBytes() <= budget.dataBytes();
    }

    public long dataBytes() {
        return sequenceBytes
                + commentBytes
                + counterBytes
                + keyBytes()
                + grantBytes()
                + table.accountBook().heapBytes()
                + table.droppedBlocks().heapBytes()
                + table.transfers().reservedBytes();
    }

    private long keyBytes() {
        return ((long) table.keys().table().size() + table.keys().tags().size()) * HeapBytes.KEY;
    }

    private long grantBytes() {
        return (table.grantCount() + table.reservedGrants()) * HeapBytes.GRANT;
    }

    /** Puts the table's bytes of each kind into the map. */
    public void addTo(Map<Kind, Long> bytes) {
        bytes.put(Kind.SEQUENCES, sequenceBytes);
        bytes.put(Kind.COMMENTS, commentBytes);
        bytes.put(Kind.COUNTERS, counterBytes);
        bytes.put(Kind.KEYS, keyBytes());
        bytes.put(Kind.GRANTS, grantBytes());
        bytes.put(Kind.ACCOUNTS, table.accountBook().heapBytes());
        bytes.put(Kind.BLOCKS, table.droppedBlocks().heapBytes());
        bytes.put(Kind.TRANSFERS, table.transfers().reservedBytes());
        bytes.put(Kind.DROPPED, table.droppedNumbers().heapBytes());
        bytes.put(Kind.DATABASES, table.databases().heapBytes());
    }
}
