package io.nextval.server.state.sequences.tasks;

import io.nextval.server.command.value.CommandFormatException;
import io.nextval.server.command.value.CommandLimits;
import io.nextval.server.command.value.Task;
import io.nextval.server.state.blocks.BlockLeases;
import io.nextval.server.state.blocks.DroppedBlocks;
import io.nextval.server.state.keys.Keys;
import io.nextval.server.state.memory.MemoryBudget;
import io.nextval.server.state.sequences.Databases;
import io.nextval.server.state.sequences.DroppedNumbers;
import io.nextval.server.state.sequences.Locks;
import io.nextval.server.state.sequences.RecentDraws;
import io.nextval.server.state.sequences.Sequence;
import io.nextval.server.state.sequences.SequenceTable;
import io.nextval.server.state.sequences.SequenceTableCodec;
import io.nextval.server.state.value.BrokenStateException;
import io.nextval.server.state.value.KeyId;
import io.nextval.server.state.value.SequenceName;
import io.nextval.server.state.value.Slots;
import io.nextval.wire.codec.ByteReader;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * Installs what a {@link TransferWriter} has exported. The applying thread only.
 *
 * <p>The log times of two groups are not comparable, and each group numbers the histories of keys
 * itself. So times arrive as durations, which start again now, and keys are mixed with a new
 * history. Nothing expires earlier than it would have in the source.
 */
final class TransferReader {
    private final ByteReader in;
    private final SequenceTable table;
    private final long nowMillis;
    private final long sourceMillis;

    /** Maps the source's key histories to those of this group. */
    private final Map<Integer, Integer> histories = new HashMap<>();

    TransferReader(ByteBuffer export, SequenceTable table, long nowMillis) {
        this.in =
                new ByteReader(
                        export,
                        problem -> new BrokenStateException("transferred state: " + problem));
        this.table = table;
        this.nowMillis = nowMillis;
        this.sourceMillis = unsigned("log time");
    }

    void install(Task.Transfer transfer) {
        if (transfer instanceof Task.MoveSlots move) {
            readSlots(move);
        }
        SequenceName newName =
                transfer instanceof Task.RenameSequence rename
                        ? TransferSteps.name(rename.to())
                        : null;
        List<Long> ids = new ArrayList<>();
        for (long left = unsigned("sequence count"); left > 0; left--) {
            ids.add(readSequence(newName).id());
        }
        Keys keys = table.keys();
        readKeys(
                (hash, history, number, seconds) -> {
                    // Both times are rounded down, so the difference may be a second too long.
                    long age = Math.max(0, sourceMillis / 1_000 - seconds - 1);
                    keys.put(hash, history, Keys.NO_TAG, number, (nowMillis / 1_000 - age) * 1_000);
                });
        readKeys((hash, history, tag, unused) -> keys.putTag(hash, history, tag));
        in.require(in.remaining() == 0, in.remaining() + " bytes too many");
        table.damage()
                .check(
                        ids.stream().map(id -> Objects.requireNonNull(table.look(id))).toList(),
                        nowMillis);
    }

    /** Why an export cannot be installed in a table; null if it can. Changes nothing. */
    static @Nullable String problemOf(
            ByteBuffer export, Task.Transfer transfer, SequenceTable table, long nowMillis) {
        SequenceTable trial = new SequenceTable(table.group(), new Locks());
        trial.setBudget(table.memory().budget());
        if (table.knowsSummaries()) {
            trial.setKnowsSummaries();
        }
        if (transfer instanceof Task.RenameSequence) {
            trial.own(0, Slots.COUNT - 1);
        }
        try {
            new TransferReader(export, trial, nowMillis).install(transfer);
            return null;
        } catch (BrokenStateException | CommandFormatException e) {
            return e.getMessage();
        }
    }

    private Sequence readSequence(@Nullable SequenceName newName) {
        Sequence sequence =
                SequenceTableCodec.readTransferred(
                        in,
                        table,
                        newName,
                        history -> histories.computeIfAbsent(history, this::newHistory),
                        sourceMillis);
        sequence.setBlockUntilMillis(after(sequence.heldFor(sourceMillis)));
        inheritBlocks(table, sequence);
        RecentDraws draws = sequence.draws();
        sequence.setDraws(draws == null ? null : draws.shifted(sourceMillis, nowMillis));
        return sequence;
    }

    /**
     * Keeps each key in its part of the table, so that a dump in progress finds it exactly once.
     */
    private int newHistory(int inSource) {
        int history = table.keys().nextHistory();
        while (!KeyId.mixAlike(history, inSource)) {
            history = table.keys().nextHistory();
        }
        return history;
    }

    /** Drivers may still have blocks of an earlier sequence with this name. */
    static void inheritBlocks(SequenceTable table, Sequence sequence) {
        sequence.setBlockUntilMillis(
                Math.max(
                        sequence.blockUntilMillis(),
                        table.droppedBlocks().untilMillis(sequence.name())));
    }

    private interface KeySink {
        void take(KeyId hash, int history, long value, long seconds);
    }

    private void readKeys(KeySink sink) {
        for (long history = unsigned("history"); history != 0; history = unsigned("history")) {
            Integer own = histories.get((int) history);
            if (own == null) {
                throw in.fail("a key of no sequence,");
            }
            sink.take(
                    new KeyId(in.readFixedLong("key"), in.readFixedLong("key")),
                    own,
                    in.readSigned("value of a key"),
                    in.readSigned("time of a key"));
        }
    }

    /** The retention times of dropped sequences and of databases start again. */
    private void readSlots(Task.MoveSlots move) {
        table.own(move.firstSlot(), move.lastSlot());
        for (int slot = move.firstSlot(); slot <= move.lastSlot(); slot++) {
            table.setCounter(slot, unsigned("slot counter"));
        }
        for (long left = unsigned("dropped schema run count"); left > 0; left--) {
            table.locks().dropped().addAll(unsigned("schema id"), unsigned("schema id"));
        }
        DroppedBlocks<SequenceName> blocks = table.droppedBlocks();
        blocks.setAllUntilMillis(Math.max(blocks.allUntilMillis(), readUntil()));
        readNames(name -> blocks.add(name, readUntil(), nowMillis));
        MemoryBudget budget = table.memory().budget();
        table.droppedNumbers().remember();
        readNames(
                name ->
                        table.droppedNumbers()
                                .add(
                                        name,
                                        new DroppedNumbers.Reached(
                                                in.readSigned("last value"),
                                                in.readSigned("increment"),
                                                nowMillis),
                                        budget.droppedBytesMax()));
        Databases databases = table.databases();
        databases.setForgottenUntilMillis(Math.max(databases.forgottenUntilMillis(), readUntil()));
        readNames(
                name -> {
                    for (long left = unsigned("database count"); left > 0; left--) {
                        databases.add(name, text(), false, nowMillis, budget.databaseBytesMax());
                    }
                });
    }

    private void readNames(Consumer<SequenceName> readValue) {
        for (long left = unsigned("name count"); left > 0; left--) {
            readValue.accept(new SequenceName(text(), text()));
        }
    }

    private long readUntil() {
        return after(unsigned("time left"));
    }

    /** The log time after a duration; 0 (never) if there is no duration. */
    private long after(long millis) {
        return millis == 0 ? 0 : BlockLeases.until(nowMillis, millis);
    }

    private long unsigned(String what) {
        return in.readUpTo(Long.MAX_VALUE, what);
    }

    private String text() {
        return in.readText(CommandLimits.NAME_BYTES_MAX, "name");
    }
}
