package io.nextval.server.state;

import io.nextval.server.command.SummarizeCommand;
import io.nextval.server.state.catalog.Catalog;
import io.nextval.server.state.clients.ClientTable;
import io.nextval.server.state.memory.FixedLimits;
import io.nextval.server.state.memory.HeapBytes;
import io.nextval.server.state.memory.MemoryBudget;
import io.nextval.server.state.memory.MemoryUsage;
import io.nextval.server.state.memory.MemoryUsage.Kind;
import io.nextval.server.state.sequences.SequenceTable;
import io.nextval.server.state.sequences.commands.DueSummaries;
import io.nextval.server.state.sequences.reads.GrowthScanner;
import io.nextval.server.state.sequences.reads.LargestSequences;
import io.nextval.server.state.view.GroupGrowth;
import io.nextval.server.state.view.SequenceMemory;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;
import java.util.function.Supplier;

/**
 * A group's memory budget and its use. The applying thread only, except for methods marked
 * thread-safe.
 */
public final class GroupMemory {
    private final Catalog catalog;
    private final SequenceTable sequences;
    private final ClientTable clients;
    private final GrowthScanner growth = new GrowthScanner();
    private volatile MemoryBudget budget = MemoryBudget.NONE;
    private volatile long dataBytes;
    private final DueSummaries summaries = new DueSummaries();

    public GroupMemory(Catalog catalog, SequenceTable sequences, ClientTable clients) {
        this.catalog = catalog;
        this.sequences = sequences;
        this.clients = clients;
    }

    /** Nothing is removed if the state is larger than the new budget; it only cannot grow. */
    public void set(MemoryBudget to) {
        budget = to;
        catalog.setBudget(to);
        sequences.setBudget(to);
        clients.setBudget(to);
    }

    /** Called after each entry and after a snapshot is read. */
    public void publish() {
        dataBytes = sequences.dataBytes() + catalog.dataBytes();
    }

    /** Thread-safe. */
    public MemoryBudget budget() {
        return budget;
    }

    /** {@link MemoryUsage#dataBytes} after the last entry. Thread-safe. */
    public long dataBytes() {
        return dataBytes;
    }

    /** The limits that apply besides the budget. */
    public FixedLimits fixedLimits() {
        return sequences.limits();
    }

    /**
     * Prepares a scan of how the sequences grow. The result takes the wall clock in milliseconds,
     * and may be called on another thread while entries are applied, but by one thread at a time.
     */
    public LongFunction<GroupGrowth> growth() {
        return growth.prepare(sequences);
    }

    /** Whether a sequence has the option SUMMARIZE AFTER. Thread-safe. */
    public boolean summarizes() {
        return sequences.summarizes();
    }

    /**
     * Prepares a search for the summaries that are due at a wall-clock time. The result scans a
     * snapshot of all sequences. Only one thread may call these searches and {@link #searchAgain}.
     */
    public LongFunction<List<SummarizeCommand>> dueSummaries() {
        var view = sequences.view();
        return wallMillis -> summaries.find(view, wallMillis);
    }

    /** See {@link DueSummaries#searchAgain}. */
    public void searchAgain() {
        summaries.searchAgain();
    }

    public MemoryUsage usage() {
        Map<Kind, Long> bytes = new EnumMap<>(Kind.class);
        sequences.memory().addTo(bytes);
        bytes.put(Kind.CATALOG, catalog.dataBytes());
        bytes.put(Kind.TASKS, catalog.tasks().bytes());
        bytes.put(Kind.CLIENTS, (long) clients.size() * HeapBytes.CLIENT);
        bytes.put(Kind.ANSWERS, clients.answerBytes());
        return new MemoryUsage(bytes);
    }

    /**
     * Prepares a search for the sequences that use most memory. The result scans a snapshot of all
     * sequences, and may be called on another thread while entries are applied.
     */
    public Supplier<List<SequenceMemory>> largest(int count) {
        LargestSequences search = new LargestSequences(sequences);
        return () -> search.find(count);
    }
}
