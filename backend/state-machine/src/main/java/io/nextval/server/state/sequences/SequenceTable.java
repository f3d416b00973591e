package io.nextval.server.state.sequences;

import io.nextval.server.state.accounts.AccountBook;
import io.nextval.server.state.accounts.Accounts;
import io.nextval.server.state.blocks.DroppedBlocks;
import io.nextval.server.state.collection.PagedTable;
import io.nextval.server.state.keys.Keys;
import io.nextval.server.state.memory.FixedLimits;
import io.nextval.server.state.memory.MemoryBudget;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.value.Answers;
import io.nextval.server.state.value.BrokenStateException;
import io.nextval.server.state.value.Refusals;
import io.nextval.server.state.value.SequenceName;
import io.nextval.server.state.value.SlotRuns;
import io.nextval.server.state.value.Slots;
import io.nextval.server.state.value.StateLimits;
import io.nextval.server.state.view.Access;
import io.nextval.sql.model.SequenceDefinition;
import io.nextval.wire.SlotRun;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The sequences of a group, by id and by name, and the slots it owns. The applying thread only.
 *
 * <p>An id is {@code counter × 4096 + slot}. Each slot counts its sequences from 1 and never counts
 * backwards, DROP or not, so an id names one incarnation of a sequence for ever; and the counters
 * belong to the slots, and move with them.
 */
public final class SequenceTable {
    /** The greatest counter whose ids are still positive. */
    static final long COUNTER_MAX = Long.MAX_VALUE / Slots.COUNT;

    private final int group;
    private volatile boolean knowsProtection;
    private volatile boolean knowsSummaries;
    private volatile boolean knowsLeaderBlocks;
    private final Locks locks;
    private final BitSet owned = new BitSet(Slots.COUNT);
    private final long[] counters = new long[Slots.COUNT];
    private final Map<SequenceName, Sequence> byName = new HashMap<>();

    /** By id, which is the order of a snapshot. */
    private final PagedTable<Sequence> byId = new PagedTable<>();

    private final DroppedBlocks<SequenceName> droppedBlocks = new DroppedBlocks<>();
    private final DroppedNumbers droppedNumbers = new DroppedNumbers();
    private final Databases databases = new Databases();
    private final ExhaustionMarks exhaustionMarks = new ExhaustionMarks();
    private final AccountBook accountBook = new AccountBook();
    private final TableMemory memory = new TableMemory(this);

    private final KeyOwners keyOwners = new KeyOwners(this);
    private final Keys keys = new Keys(keyOwners);
    private final CounterAccess counterAccess = new CounterAccess(this);
    private final Transfers transfers = new Transfers(this);
    private final Damage damage = new Damage(this);

    /**
     * Not replicated, and read by other threads without synchronization: it only guides the
     * planner.
     */
    private final int[] callsBySlot = new int[Slots.COUNT];

    private volatile boolean stamped;

    /** The number of sequences with an option that the first release does not know. */
    private int laterOptions;

    /** The number of sequences with SUMMARIZE AFTER. */
    private volatile int summarizing;

    /** The number of sequences with leader blocks. */
    private volatile int withLeaderBlocks;

    /** The hour of log time for {@link RecentDraws}; -1 until all replicas support them. */
    private int hour = -1;

    private final Interner interner = new Interner();

    /** The entry that gave or offered the group its first slots, 0 before it. */
    private volatile long adoptedAtEntry;

    private long commentBytes;
    private long grantCount;

    /** Capacity for grants that is reserved for the task that holds the locks. */
    private long reservedGrants;

    private volatile List<SlotRun> ownedRuns = List.of();

    public SequenceTable(int group, Locks locks) {
        this.group = group;
        this.locks = locks;
    }

    /** Builds a sequence for this table, with interned fields. {@link #put} adds it. */
    public Sequence sequence(
            long id,
            SequenceName name,
            SequenceDefinition definition,
            long lastValue,
            boolean isCalled,
            long epoch,
            @Nullable String comment,
            Access access) {
        return new Sequence(
                id,
                new SequenceName(interner.of(name.schema()), name.name()),
                interner.of(definition),
                lastValue,
                isCalled,
                epoch,
                comment,
                interner.of(access));
    }

    /** Allocates the next id in the slot; -1 if none are left. */
    public long nextId(int slot) {
        if (counters[slot] == COUNTER_MAX) {
            return -1;
        }
        counters[slot]++;
        return counters[slot] * Slots.COUNT + slot;
    }

    /** Whether the slot has more ids left than any one task can need. */
    public boolean hasIdsLeft(int slot) {
        return counters[slot] < COUNTER_MAX - StateLimits.SEQUENCES_PER_GROUP_MAX;
    }

    /** Drops a sequence. */
    public void remove(Sequence sequence, long nowMillis) {
        release(sequence);
        droppedBlocks.add(sequence.name(), sequence.blockUntilMillis(), nowMillis);
        droppedNumbers.add(
                sequence, damage.enforced(), nowMillis, memory.budget().droppedBytesMax());
    }

    /** Deletes a sequence with its keys and accounts, and remembers nothing of it. */
    public void release(Sequence sequence) {
        unlist(sequence);
        keyOwners.end(sequence);
        close(sequence.accounts());
        Counters all = sequence.counters();
        if (all != null) {
            all.all().forEach(counter -> close(counter.accounts()));
        }
    }

    /** Undoes {@link #put}. */
    private void unlist(Sequence sequence) {
        SequenceName name = sequence.name();
        if (byName.remove(name) != sequence || !byId.remove(sequence.id())) {
            throw new BrokenStateException("sequence " + name + " is not known by name and id");
        }
        memory.remove(sequence);
        damage.unlisted(sequence);
        countOptions(sequence, -1);
        commentBytes -= bytes(sequence.comment());
        grantCount -= sequence.access().grants().size();
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // only the applying thread writes
    private void countOptions(Sequence sequence, int sign) {
        laterOptions += sequence.definition().hasLaterOption() ? sign : 0;
        if (sequence.definition().summarizeAfterSeconds() != 0) {
            summarizing += sign;
        }
        if (sequence.definition().leaderBlocks()) {
            withLeaderBlocks += sign;
        }
    }

    /** Whether the leader may take blocks of any sequence. Thread-safe. */
    public boolean hasLeaderBlocks() {
        return withLeaderBlocks > 0;
    }

    /** Whether a sequence has the option SUMMARIZE AFTER. Thread-safe. */
    public boolean summarizes() {
        return summarizing > 0;
    }

    /** Gives a sequence a name that is free and belongs to this group. */
    public Sequence rename(Sequence sequence, SequenceName name) {
        unlist(sequence);
        Sequence renamed = sequence.renamed(nextId(Slots.of(name.schema(), name.name())), name);
        put(renamed);
        keyOwners.follow(renamed);
        return renamed;
    }

    /** Replaces a sequence with its altered version, and updates the totals. */
    public void replace(Sequence before, Sequence altered) {
        countOptions(altered, 1);
        countOptions(before, -1);
        memory.remove(before);
        memory.add(altered);
        replace(altered);
    }

    /** Stores another object for the same id and name. */
    void replace(Sequence sequence) {
        sequence.setStamp(byId.stamp());
        byName.put(sequence.name(), sequence);
        byId.put(sequence.id(), sequence);
    }

    /** Sets or removes the comment; false if it would exceed the group's limit. */
    public boolean comment(Sequence sequence, @Nullable String comment) {
        int more = bytes(comment) - bytes(sequence.comment());
        if (commentBytes + more > limits().commentBytes()) {
            return false;
        }
        memory.remove(sequence);
        sequence.setComment(comment);
        memory.add(sequence);
        commentBytes += more;
        return true;
    }

    /** Sets the owner and grants; false if the grants would exceed the group's limit. */
    public boolean access(Sequence sequence, Access access) {
        long more = (long) access.grants().size() - sequence.access().grants().size();
        if (more > 0 && grantCount + reservedGrants + more > limits().grants()) {
            return false;
        }
        sequence.setAccess(access);
        grantCount += more;
        return true;
    }

    /**
     * Reserves capacity for this many more grants, replacing any earlier reservation; 0 releases
     * it. Returns false if they would exceed the group's limit.
     */
    public boolean reserveGrants(long more) {
        reservedGrants = more;
        return grantCount + more <= limits().grants();
    }

    /** As {@link #unavailable}, for draws, which continue during a GRANT or REVOKE. */
    public @Nullable Answer unavailableToDraw(SequenceName name) {
        if (!serves(Slots.of(name.schema(), name.name()))) {
            return Answers.MOVED;
        }
        return locks.stopDraws() && locks.covers(name) ? Answers.BUSY : null;
    }

    /** As {@link #unavailable}, for a driver's blocks. */
    public @Nullable Answer unavailableToReserve(SequenceName name) {
        return locks.stopReservations() ? unavailable(name) : unavailableToDraw(name);
    }

    /** MOVED if another group owns the name, BUSY if it is locked, and otherwise null. */
    public @Nullable Answer unavailable(SequenceName name) {
        if (!owned.get(Slots.of(name.schema(), name.name()))) {
            return Answers.MOVED;
        }
        return locks.covers(name) ? Answers.BUSY : null;
    }

    /** Runs a command on the sequence with this name, or returns why it cannot run. */
    public Answer change(SequenceName name, Function<Sequence, Answer> command) {
        Answer answer = unavailable(name);
        if (answer != null) {
            return answer;
        }
        Sequence sequence = find(name);
        return sequence == null ? Refusals.unknownRelation(name) : command.apply(sequence);
    }

    public Answer adopt(int firstSlot, int lastSlot, long entry) {
        if (firstSlot < 0 || lastSlot >= Slots.COUNT || firstSlot > lastSlot) {
            return Refusals.badSlots(
                    "slots " + firstSlot + "…" + lastSlot + " are not a run within 0…4095");
        }
        if (adoptedAtEntry != 0 && adoptedAtEntry != entry) {
            return Answers.unchanged("group " + group + " was given its first slots before");
        }
        own(firstSlot, lastSlot);
        adoptedAtEntry = entry;
        return Answers.DONE;
    }

    public void own(int firstSlot, int lastSlot) {
        owned.set(firstSlot, lastSlot + 1);
        ownedRuns = SlotRuns.of(owned, group);
    }

    /** Gives up slots that have no sequences left. */
    public void disown(int firstSlot, int lastSlot) {
        owned.clear(firstSlot, lastSlot + 1);
        Arrays.fill(counters, firstSlot, lastSlot + 1, 0);
        ownedRuns = SlotRuns.of(owned, group);
    }

    /** Adds a new sequence; false if its id or name was already present. */
    public boolean put(Sequence sequence) {
        memory.add(sequence);
        damage.listed(sequence);
        commentBytes += bytes(sequence.comment());
        grantCount += sequence.access().grants().size();
        countOptions(sequence, 1);
        sequence.setStamp(byId.stamp());
        return byName.put(sequence.name(), sequence) == null && !byId.put(sequence.id(), sequence);
    }

    /** As {@link #owns}, for a draw or a settle, which it counts. */
    public boolean serves(int slot) {
        callsBySlot[slot]++;
        return owned.get(slot);
    }

    /** Counts draws that the leader has served from its blocks. */
    public void served(int slot, int calls) {
        callsBySlot[slot] += calls;
    }

    /** How many draws and settles this object has had for a slot; wraps around. Thread-safe. */
    public int calls(int slot) {
        return callsBySlot[slot];
    }

    public boolean owns(int slot) {
        return owned.get(slot);
    }

    /** Thread-safe. */
    public List<SlotRun> ownedRuns() {
        return ownedRuns;
    }

    /** How many ids the slot has assigned. */
    public long counter(int slot) {
        return counters[slot];
    }

    public void setCounter(int slot, long counter) {
        counters[slot] = counter;
    }

    /** Thread-safe. */
    public long adoptedAtEntry() {
        return adoptedAtEntry;
    }

    public void setAdoptedAtEntry(long entry) {
        adoptedAtEntry = entry;
    }

    public int size() {
        return byId.size();
    }

    /**
     * The sequence with this id, which the caller may change; null if there is none. Views are
     * immutable, so a sequence that a view may contain is first replaced by a copy.
     */
    public @Nullable Sequence find(long id) {
        return own(byId.get(id));
    }

    /** As {@link #find(long)}. */
    public @Nullable Sequence find(SequenceName name) {
        return own(byName.get(name));
    }

    private @Nullable Sequence own(@Nullable Sequence found) {
        return found == null || found.stamp() == byId.stamp() ? found : copied(found);
    }

    private Sequence copied(Sequence found) {
        Sequence copy = found.clone();
        replace(copy);
        return copy;
    }

    /** The sequence with this id, for readers; null if there is none. */
    public @Nullable Sequence look(long id) {
        return byId.get(id);
    }

    /** The sequence of this name, for readers; null if there is none. */
    public @Nullable Sequence look(SequenceName name) {
        return byName.get(name);
    }

    /** All sequences by id, valid until the next change. */
    public Iterable<Sequence> look() {
        return byId.look();
    }

    /** A thread-safe snapshot of all sequences, by id. */
    public PagedTable.View<Sequence> view() {
        return byId.view();
    }

    /** A thread-safe snapshot of one sequence. */
    public PagedTable.View<Sequence> view(long id) {
        return byId.view(id);
    }

    /** The sequences in the matching schemas, by id. The caller may change them. */
    public List<Sequence> inSchemas(Predicate<String> schemas) {
        List<Sequence> found = new ArrayList<>();
        for (Sequence sequence : byId.look()) {
            if (schemas.test(sequence.name().schema())) {
                found.add(sequence);
            }
        }
        found.replaceAll(this::own);
        return found;
    }

    public int group() {
        return group;
    }

    /** How many grants there are on all sequences. */
    public long grantCount() {
        return grantCount;
    }

    long reservedGrants() {
        return reservedGrants;
    }

    /** The table's memory use. */
    public TableMemory memory() {
        return memory;
    }

    /** The memory use that counts toward {@link MemoryBudget#dataBytes}. */
    public long dataBytes() {
        return memory.dataBytes();
    }

    public void setBudget(MemoryBudget budget) {
        memory.setBudget(budget);
        accountBook.setBudget(budget);
        keys.setLimit(limits().keys());
    }

    /** The limits that hold besides the budget. Thread-safe. */
    public FixedLimits limits() {
        return knowsSummaries && memory.budget().isSet() ? FixedLimits.NONE : FixedLimits.RELEASED;
    }

    /** Bytes of UTF-8 of all comments. */
    public long commentBytes() {
        return commentBytes;
    }

    /** The leases of dropped sequences. */
    public DroppedBlocks<SequenceName> droppedBlocks() {
        return droppedBlocks;
    }

    /** The last values of dropped sequences. */
    public DroppedNumbers droppedNumbers() {
        return droppedNumbers;
    }

    /** Removes expired state. Called at the start of each log entry. */
    public void begin(long nowMillis) {
        droppedBlocks.forget(nowMillis);
        droppedNumbers.forget(nowMillis);
        exhaustionMarks.forget();
        keys.sweep(nowMillis);
        hour = droppedNumbers.remembers() ? RecentDraws.hourOf(nowMillis) : -1;
    }

    /** The hour in which draws are counted, -1 if they are not. */
    public int hour() {
        return hour;
    }

    /** The sequences that the latest entry moved close to exhaustion. */
    public ExhaustionMarks exhaustionMarks() {
        return exhaustionMarks;
    }

    /** The state that the accounts of all sequences share. */
    public AccountBook accountBook() {
        return accountBook;
    }

    /** Releases the memory that the accounts count, if there are any. */
    public void close(@Nullable Accounts accounts) {
        if (accounts != null) {
            accounts.close(accountBook);
        }
    }

    /** Runs commands on single counters. */
    public CounterAccess counterAccess() {
        return counterAccess;
    }

    /** The state of the current slot move or rename. */
    public Transfers transfers() {
        return transfers;
    }

    /** The sequences that break an invariant. */
    public Damage damage() {
        return damage;
    }

    /** The idempotency keys and their numbers. */
    public Keys keys() {
        return keys;
    }

    /** Which sequence the keys belong to. */
    public KeyOwners keyOwners() {
        return keyOwners;
    }

    /**
     * Whether the log had an entry with the wall-clock time. From then on all replicas keep keys
     * for their accounts, record skipped ranges and apply quotas; earlier entries are applied as
     * the version that wrote them did. Thread-safe.
     */
    public boolean stamped() {
        return stamped;
    }

    /** Called for the first such entry, or when a snapshot shows that the log had one. */
    public void setStamped() {
        stamped = true;
    }

    /** Whether the table uses idempotency keys, or an option that came with them. */
    public boolean knowsKeys() {
        return keys.known() || laterOptions > 0;
    }

    /** The databases that draw from this group's sequences, including dropped ones. */
    public Databases databases() {
        return databases;
    }

    public Locks locks() {
        return locks;
    }

    public static int bytes(@Nullable String comment) {
        return comment == null ? 0 : comment.getBytes(StandardCharsets.UTF_8).length;
    }

    /** Whether the log proves that every replica reads the option PROTECTED. Thread-safe. */
    public boolean knowsProtection() {
        return knowsProtection;
    }

    public void setKnowsProtection() {
        knowsProtection = true;
    }

    /** Whether the log proves that every replica runs release 0.5.0 or newer. Thread-safe. */
    public boolean knowsSummaries() {
        return knowsSummaries;
    }

    public void setKnowsSummaries() {
        knowsProtection = true;
        knowsSummaries = true;
        keys.setLimit(limits().keys());
    }

    /** Whether the log proves that every replica runs release 0.10.0 or newer. Thread-safe. */
    public boolean knowsLeaderBlocks() {
        return knowsLeaderBlocks;
    }

    public void setKnowsLeaderBlocks() {
        setKnowsSummaries();
        knowsLeaderBlocks = true;
    }
}
