package io.nextval.server.state.sequences;

import io.nextval.server.command.DefinitionCodec;
import io.nextval.server.command.value.CommandLimits;
import io.nextval.server.command.value.Privileges;
import io.nextval.server.state.access.GrantsCodec;
import io.nextval.server.state.accounts.Accounts;
import io.nextval.server.state.accounts.AccountsCodec;
import io.nextval.server.state.blocks.BlockLeases;
import io.nextval.server.state.blocks.DroppedBlocksCodec;
import io.nextval.server.state.snapshot.SnapshotFormat;
import io.nextval.server.state.value.CounterKeys;
import io.nextval.server.state.value.Quota;
import io.nextval.server.state.value.SequenceName;
import io.nextval.server.state.value.Slots;
import io.nextval.server.state.view.Access;
import io.nextval.server.state.view.Violation;
import io.nextval.sql.model.Days;
import io.nextval.sql.model.SequenceDefinition;
import io.nextval.wire.SlotRun;
import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntUnaryOperator;

/** The sequences of a snapshot, see {@link SnapshotFormat}. */
public final class SequenceTableCodec {

    private static final List<Violation.Rule> RULES = List.of(Violation.Rule.values());

    private final ByteReader in;
    private final SequenceTable table;
    private final long blockUntilMax;

    private SequenceTableCodec(ByteReader in, SequenceTable table, long blockUntilMax) {
        this.in = in;
        this.table = table;
        this.blockUntilMax = blockUntilMax;
    }

    /** Estimates how many bytes {@link #writeBehind} writes. */
    public static long guessBehind(SequenceTable table) {
        return 64L * table.databases().uses() + 64L * table.droppedNumbers().byName().size();
    }

    /** Writes the part before the sequences, which ends with their number. */
    public static void writeBefore(ByteWriter out, SequenceTable table) {
        out.writeUnsigned(table.adoptedAtEntry());
        List<SlotRun> owned = table.ownedRuns();
        out.writeUnsigned(owned.size());
        for (SlotRun run : owned) {
            out.writeUnsigned(run.firstSlot());
            out.writeUnsigned(run.lastSlot());
        }
        writeCounters(out, table);
        out.writeUnsigned(table.size());
    }

    /** One sequence with its accounts and counters; {@code flush} runs between the parts. */
    public static <E extends Exception> void write(
            ByteWriter out,
            int version,
            Sequence sequence,
            long logTimeMillis,
            CountersCodec.Flush<E> flush)
            throws E {
        writeHead(out, version, sequence, logTimeMillis);
        flush.run();
        Accounts accounts = sequence.accounts();
        for (int page = 0; accounts != null && page < accounts.pageCount(); page++) {
            AccountsCodec.writePage(out, accounts, page);
            flush.run();
        }
        CountersCodec.write(out, version, sequence, flush);
        if (version >= SnapshotFormat.WITH_INVARIANTS) {
            out.writeUnsigned(sequence.violations().size());
            for (Violation violation : sequence.violations()) {
                out.writeSigned(violation.counter());
                out.writeByte(RULES.indexOf(violation.rule()));
                out.writeSigned(violation.reached());
            }
        }
    }

    private static void writeHead(
            ByteWriter out, int version, Sequence sequence, long logTimeMillis) {
        out.writeUnsigned(sequence.id());
        out.writeText(sequence.name().schema());
        out.writeText(sequence.name().name());
        DefinitionCodec.write(out, sequence.definition());
        out.writeSigned(sequence.lastValue());
        out.writeBoolean(sequence.isCalled());
        out.writeUnsigned(sequence.epoch());
        String comment = sequence.comment();
        out.writeBoolean(comment != null);
        if (comment != null) {
            out.writeText(comment);
        }
        GrantsCodec.write(out, sequence.access());
        out.writeUnsigned(sequence.blockUntilMillis());
        if (version >= SnapshotFormat.WITH_MEMBERS) {
            RecentDrawsCodec.write(out, sequence.draws(), logTimeMillis);
        }
        if (version >= SnapshotFormat.WITH_KEYS) {
            out.writeUnsigned(sequence.keyHistory());
        }
        if (version >= SnapshotFormat.WITH_BUDGET) {
            writeQuota(out, sequence.quota());
        }
        if (sequence.accounts() != null) {
            AccountsCodec.writeBefore(out, version, sequence.accounts());
        }
    }

    private static void writeQuota(ByteWriter out, Quota quota) {
        boolean set = !quota.equals(Quota.DEFAULTS);
        out.writeBoolean(set);
        if (set) {
            out.writeSigned(quota.keys());
            out.writeSigned(quota.accounts());
        }
    }

    /** Writes the part after the sequences. */
    public static void writeBehind(ByteWriter out, int version, SequenceTable table) {
        DroppedBlocksCodec.write(out, table.droppedBlocks());
        if (version >= SnapshotFormat.WITH_DATABASES) {
            DatabasesCodec.write(out, table.databases());
        }
        if (version >= SnapshotFormat.WITH_MEMBERS) {
            DroppedNumbersCodec.write(out, table.droppedNumbers());
        }
    }

    private static void writeCounters(ByteWriter out, SequenceTable table) {
        int used = 0;
        for (int slot = 0; slot < Slots.COUNT; slot++) {
            used += table.counter(slot) == 0 ? 0 : 1;
        }
        out.writeUnsigned(used);
        for (int slot = 0; slot < Slots.COUNT; slot++) {
            if (table.counter(slot) != 0) {
                out.writeUnsigned(slot);
                out.writeUnsigned(table.counter(slot));
            }
        }
    }

    public static void read(
            ByteReader in,
            int version,
            SequenceTable table,
            long logTimeMillis,
            long appliedEntries) {
        long blockUntilMax = BlockLeases.until(logTimeMillis, CommandLimits.HELD_MILLIS_MAX);
        SequenceTableCodec reader = new SequenceTableCodec(in, table, blockUntilMax);
        table.setAdoptedAtEntry(in.readUpTo(appliedEntries, "entry of the first slots"));
        reader.readOwned();
        reader.readCounters();
        reader.readSequences(version, logTimeMillis);
        DroppedBlocksCodec.read(in, logTimeMillis, table.droppedBlocks());
        if (version >= SnapshotFormat.WITH_DATABASES) {
            DatabasesCodec.read(in, logTimeMillis, table.databases());
        }
        if (version >= SnapshotFormat.WITH_MEMBERS) {
            DroppedNumbersCodec.read(in, logTimeMillis, table.droppedNumbers());
        }
    }

    private void readOwned() {
        int runs = in.readCount(Slots.COUNT, 2, "owned slot run count");
        in.require(runs == 0 || table.adoptedAtEntry() != 0, "owned slots that were never given");
        int free = 0;
        for (int i = 0; i < runs; i++) {
            int first = (int) in.readUpTo(Slots.COUNT - 1, "first owned slot");
            int last = (int) in.readUpTo(Slots.COUNT - 1, "last owned slot");
            in.require(
                    first >= free && first <= last,
                    "owned slots " + first + "…" + last + " are out of order");
            table.own(first, last);
            free = last + 2; // an adjacent slot would be part of the same run
        }
    }

    private void readCounters() {
        int count = in.readCount(Slots.COUNT, 2, "slot counter count");
        int free = 0;
        for (int i = 0; i < count; i++) {
            int slot = (int) in.readUpTo(Slots.COUNT - 1, "slot of a counter");
            long counter = in.readUpTo(SequenceTable.COUNTER_MAX, "slot counter");
            in.require(slot >= free && counter != 0, "counter of slot " + slot + " is misplaced");
            table.setCounter(slot, counter);
            free = slot + 1;
        }
    }

    private void readSequences(int version, long logTimeMillis) {
        // A batch creation reserves no capacity when it is prepared, so it can exceed the limit.
        int most = table.limits().sequences() + CommandLimits.TASK_NAMES_MAX;
        int count = in.readCount(most, 12, "sequence count");
        long before = 0;
        for (int i = 0; i < count; i++) {
            long id = in.readUpTo(Long.MAX_VALUE, "sequence id");
            if (id <= before) {
                throw in.fail("sequence id " + id + " is out of order");
            }
            before = id;
            readWhole(id, null, IntUnaryOperator.identity(), version, logTimeMillis);
        }
    }

    /**
     * Adds a sequence that another group has written. Its times are still those of that group.
     *
     * @param newName replaces its name, and so its id; null to keep both
     * @param histories maps the number of its key history to one of this group
     */
    public static Sequence readTransferred(
            ByteReader in,
            SequenceTable table,
            @Nullable SequenceName newName,
            IntUnaryOperator histories,
            long logTimeMillis) {
        long id = in.readUpTo(Long.MAX_VALUE, "sequence id");
        return new SequenceTableCodec(in, table, Long.MAX_VALUE)
                .readWhole(
                        newName == null
                                ? id
                                : table.nextId(Slots.of(newName.schema(), newName.name())),
                        newName,
                        histories,
                        SnapshotFormat.WITH_TRANSFERS,
                        logTimeMillis);
    }

    private Sequence readWhole(
            long id,
            @Nullable SequenceName newName,
            IntUnaryOperator histories,
            int version,
            long logTimeMillis) {
        Sequence sequence = readSequence(id, newName);
        if (version >= SnapshotFormat.WITH_MEMBERS) {
            sequence.setDraws(RecentDrawsCodec.read(in, logTimeMillis));
        }
        if (version >= SnapshotFormat.WITH_KEYS) {
            int history = (int) in.readUpTo(Integer.MAX_VALUE, "history of keys");
            in.require(
                    history == 0
                            || table.keyOwners().begin(sequence, histories.applyAsInt(history)),
                    "a key history shared by two sequences");
        }
        if (version >= SnapshotFormat.WITH_BUDGET && in.readBoolean("has a quota")) {
            Quota quota =
                    new Quota(in.readSigned("quota of keys"), in.readSigned("quota of accounts"));
            in.require(
                    Math.min(quota.keys(), quota.accounts()) >= Quota.DEFAULT
                            && !quota.equals(Quota.DEFAULTS),
                    "an impossible quota,");
            sequence.setQuota(quota);
        }
        if (sequence.accounts() != null) {
            sequence.setAccounts(
                    AccountsCodec.read(
                            in,
                            version,
                            sequence.definition().increment() < 0,
                            table.accountBook()));
        }
        Counters counters = sequence.counters();
        in.require(
                version >= SnapshotFormat.WITH_BUDGET || sequence.definition().numbering().isNone(),
                "series in a snapshot version without them");
        if (counters != null) {
            CountersCodec.read(in, version, table, sequence, counters);
        }
        if (version >= SnapshotFormat.WITH_INVARIANTS) {
            readViolations(sequence);
        }
        return sequence;
    }

    private void readViolations(Sequence sequence) {
        List<Violation> violations = new ArrayList<>();
        long before = Violation.WHOLE - 1;
        for (int left = in.readCount(Integer.MAX_VALUE, 3, "violation count"); left > 0; left--) {
            long counter = in.readSigned("damaged counter");
            in.require(
                    counter > before
                            && (counter == Violation.WHOLE
                                    || (sequence.counters() != null
                                            && Days.isValid(CounterKeys.day(counter)))),
                    "an impossible violation,");
            violations.add(
                    new Violation(
                            counter,
                            RULES.get(in.readByteUpTo(RULES.size() - 1, "rule")),
                            in.readSigned("number reached")));
            before = counter;
        }
        sequence.setViolations(List.copyOf(violations));
        table.damage().listed(sequence);
    }

    private Sequence readSequence(long id, @Nullable SequenceName newName) {
        String schema = in.readText(CommandLimits.NAME_BYTES_MAX, "schema name");
        String text = in.readText(CommandLimits.NAME_BYTES_MAX, "sequence name");
        SequenceName name = newName == null ? new SequenceName(schema, text) : newName;
        SequenceDefinition definition = DefinitionCodec.read(in);
        long lastValue = in.readSigned("last value");
        boolean isCalled = in.readBoolean("is called");
        long epoch = in.readUpTo(Long.MAX_VALUE, "epoch");
        String comment = readComment();
        Access access = GrantsCodec.read(in, Privileges.ON_SEQUENCE);
        long blockUntil = in.readUpTo(blockUntilMax, "end of blocks");
        String problem = problemOf(id, name, definition);
        if (problem != null) {
            throw in.fail("sequence " + name.display() + " with id " + id + ": " + problem);
        }
        Sequence sequence =
                table.sequence(id, name, definition, lastValue, isCalled, epoch, comment, access);
        sequence.setBlockUntilMillis(blockUntil);
        in.require(
                table.grantCount() + access.grants().size() <= table.limits().grants(),
                "too many grants on all sequences");
        if (!table.put(sequence)) {
            throw in.fail("sequence " + name.display() + " is listed twice");
        }
        return sequence;
    }

    private @Nullable String readComment() {
        if (!in.readBoolean("has a comment")) {
            return null;
        }
        String comment = in.readText(CommandLimits.COMMENT_BYTES_MAX, "comment");
        in.require(!comment.isEmpty(), "an empty comment");
        return comment;
    }

    private @Nullable String problemOf(long id, SequenceName name, SequenceDefinition definition) {
        int slot = Slots.ofId(id);
        if (!table.owns(slot)) {
            return "its slot is not owned,";
        } else if (slot != Slots.of(name.schema(), name.name())) {
            return "it is in the wrong slot,";
        } else if (id / Slots.COUNT < 1 || id / Slots.COUNT > table.counter(slot)) {
            return "its slot never assigned this id,";
        }
        return DefinitionCheck.problemOfRange(definition);
    }
}
