package io.nextval.server.state.sequences.tasks;

import io.nextval.server.command.TaskCodec;
import io.nextval.server.command.value.Task;
import io.nextval.server.command.value.TransferSize;
import io.nextval.server.state.collection.PagedTable;
import io.nextval.server.state.keys.KeyTable;
import io.nextval.server.state.keys.Keys;
import io.nextval.server.state.memory.HeapBytes;
import io.nextval.server.state.sequences.CountersCodec;
import io.nextval.server.state.sequences.Databases;
import io.nextval.server.state.sequences.Quotas;
import io.nextval.server.state.sequences.Sequence;
import io.nextval.server.state.sequences.SequenceTable;
import io.nextval.server.state.sequences.SequenceTableCodec;
import io.nextval.server.state.snapshot.SnapshotFormat;
import io.nextval.server.state.value.BrokenStateException;
import io.nextval.server.state.value.KeyId;
import io.nextval.server.state.value.SequenceName;
import io.nextval.server.state.value.Slots;
import io.nextval.server.state.view.TransferExport;
import io.nextval.wire.codec.ByteWriter;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.StreamSupport;

/**
 * Exports frozen slots, or a frozen sequence, for {@link TransferReader}. Created on the applying
 * thread, which only takes views; then used once, by any one thread, and closed.
 *
 * <pre>
 * export := log time of the source | names, for a move | n, sequence as in a snapshot…
 *         | (history, hash, number, log time of the draw in seconds)… of the keys | 0
 *         | (history, hash, tag, 0)… of their tags | 0
 * names  := id counter of each slot | n, (first, last) dropped schema id…
 *         | time left for the blocks of all dropped names | n, (name, time left for its blocks)…
 *         | n, (name, last value, increment) of a dropped sequence…
 *         | time for which databases may be unknown | n, (name, n, database…)…
 * </pre>
 */
public final class TransferWriter implements TransferExport {
    private final Task.Transfer transfer;
    private final long logTimeMillis;
    private final ByteWriter out = new ByteWriter(1024, BrokenStateException::new);
    private final Iterable<Sequence> candidates;
    private final KeyTable.View keys;
    private final KeyTable.View tags;
    private @Nullable List<Sequence> selected;

    public TransferWriter(SequenceTable table, Task.Transfer transfer, long logTimeMillis) {
        this.transfer = transfer;
        this.logTimeMillis = logTimeMillis;
        out.writeUnsigned(logTimeMillis);
        candidates = table.view();
        if (transfer instanceof Task.MoveSlots move) {
            writeSlots(table, move);
        }
        keys = table.keys().table().view();
        tags = table.keys().tags().view();
    }

    /** The sequences that a transfer takes. */
    static List<Sequence> select(Iterable<Sequence> all, Task.Transfer transfer) {
        Predicate<Sequence> taken;
        if (transfer instanceof Task.MoveSlots move) {
            taken = sequence -> move.has(Slots.ofId(sequence.id()));
        } else {
            SequenceName name = TransferSteps.name(((Task.RenameSequence) transfer).from());
            taken = sequence -> sequence.name().equals(name);
        }
        return StreamSupport.stream(all.spliterator(), false).filter(taken).toList();
    }

    private List<Sequence> sequences() {
        if (selected == null) {
            selected = select(candidates, transfer);
        }
        return selected;
    }

    @Override
    public TransferSize size() {
        return sequences().stream()
                .map(TransferWriter::size)
                .reduce(TransferSize.NONE, TransferSize::plus);
    }

    private static TransferSize size(Sequence sequence) {
        long grants = sequence.access().grants().size();
        return new TransferSize(
                1,
                sequence.keyCount(),
                grants,
                sequence.accountBytes(),
                SequenceTable.bytes(sequence.comment()),
                HeapBytes.sequence(sequence.name(), sequence.definition())
                        + HeapBytes.text(sequence.comment())
                        + grants * HeapBytes.GRANT
                        + Quotas.bytes(sequence));
    }

    /** What each slot counts toward the memory budget. Any thread may read the view. */
    public static long[] heapBytesBySlot(PagedTable.View<Sequence> sequences) {
        long[] bytes = new long[Slots.COUNT];
        for (Sequence sequence : sequences) {
            bytes[Slots.ofId(sequence.id())] += size(sequence).heapBytes();
        }
        return bytes;
    }

    private void writeSlots(SequenceTable table, Task.MoveSlots move) {
        for (int slot = move.firstSlot(); slot <= move.lastSlot(); slot++) {
            out.writeUnsigned(table.counter(slot));
        }
        Map<Long, Long> droppedSchemas = table.locks().dropped().runs();
        out.writeUnsigned(droppedSchemas.size());
        droppedSchemas.forEach(
                (first, last) -> {
                    out.writeUnsigned(first);
                    out.writeUnsigned(last);
                });
        writeTimeLeft(table.droppedBlocks().allUntilMillis());
        writeNames(move, table.droppedBlocks().byName().entrySet(), this::writeTimeLeft);
        writeNames(
                move,
                table.droppedNumbers().byName().entrySet(),
                reached -> {
                    out.writeSigned(reached.lastValue());
                    out.writeSigned(reached.increment());
                });
        writeTimeLeft(table.databases().forgottenUntilMillis());
        writeNames(
                move,
                table.databases().all(),
                uses ->
                        TaskCodec.writeNames(
                                out,
                                uses.stream()
                                        .filter(
                                                use ->
                                                        Databases.end(use.seenMillis())
                                                                > logTimeMillis)
                                        .map(Databases.Use::database)
                                        .toList()));
    }

    private void writeTimeLeft(long untilMillis) {
        out.writeUnsigned(Math.max(0, untilMillis - logTimeMillis));
    }

    private <T> void writeNames(
            Task.MoveSlots move,
            Collection<Map.Entry<SequenceName, T>> all,
            Consumer<T> writeValue) {
        List<Map.Entry<SequenceName, T>> moved =
                all.stream()
                        .filter(e -> move.has(Slots.of(e.getKey().schema(), e.getKey().name())))
                        .toList();
        out.writeUnsigned(moved.size());
        for (Map.Entry<SequenceName, T> entry : moved) {
            out.writeText(entry.getKey().schema());
            out.writeText(entry.getKey().name());
            writeValue.accept(entry.getValue());
        }
    }

    @Override
    public <E extends Exception> void writeTo(int chunkBytes, Sink<E> sink) throws E {
        CountersCodec.Flush<E> flush = () -> flush(chunkBytes, sink);
        Set<Integer> histories = new HashSet<>();
        out.writeUnsigned(sequences().size());
        for (Sequence sequence : sequences()) {
            SequenceTableCodec.write(
                    out, SnapshotFormat.WITH_TRANSFERS, sequence, logTimeMillis, flush);
            if (sequence.keyCount() > 0) {
                histories.add(sequence.keyHistory());
            }
        }
        writeKeys(keys, histories, flush);
        writeKeys(tags, histories, flush);
        flush.run();
        sink.take(out.toByteArray(), true);
    }

    private <E extends Exception> void writeKeys(
            KeyTable.View table, Set<Integer> histories, CountersCodec.Flush<E> flush) throws E {
        if (!histories.isEmpty()) {
            table.read(
                    (high, low, value, mark) -> {
                        int history = Keys.historyOf(mark);
                        if (histories.contains(history)) {
                            KeyId hash = new KeyId(high, low).in(history);
                            out.writeUnsigned(history);
                            out.writeFixedLong(hash.high());
                            out.writeFixedLong(hash.low());
                            out.writeSigned(value);
                            out.writeSigned(Keys.secondsOf(mark));
                            flush.run();
                        }
                    });
        }
        out.writeUnsigned(0);
    }

    /** Passes on all full chunks but the last. */
    private <E extends Exception> void flush(int chunkBytes, Sink<E> sink) throws E {
        if (out.size() <= chunkBytes) {
            return;
        }
        int from = 0;
        for (; out.size() - from > chunkBytes; from += chunkBytes) {
            sink.take(Arrays.copyOfRange(out.array(), from, from + chunkBytes), false);
        }
        byte[] rest = Arrays.copyOfRange(out.array(), from, out.size());
        out.clear();
        out.writeBytes(rest);
    }

    @Override
    public void close() {
        keys.end();
        tags.end();
    }
}
