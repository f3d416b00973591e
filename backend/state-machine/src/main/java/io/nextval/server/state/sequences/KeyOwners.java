package io.nextval.server.state.sequences;

import io.nextval.server.command.CommandLimits;
import io.nextval.server.command.PackedKeys;
import io.nextval.server.state.BrokenStateException;
import io.nextval.server.state.KeyId;
import io.nextval.server.state.SequenceName;
import io.nextval.server.state.accounts.Accounts;
import io.nextval.server.state.collection.PagedTable;
import io.nextval.server.state.keys.KeyTable;
import io.nextval.server.state.keys.Keys;
import io.nextval.server.state.memory.HeapBytes;
import io.nextval.server.state.view.Account;
import io.nextval.server.state.view.DumpedKeys;
import io.nextval.wire.codec.ByteWriter;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** Ties the histories of {@link Keys} to the sequences of a table. The applying thread only. */
public final class KeyOwners implements Keys.Owners {
    private final SequenceTable table;

    /** The ids of the sequences that have keys, by the numbers of their histories. */
    private final PagedTable<Long> ids = new PagedTable<>();

    KeyOwners(SequenceTable table) {
        this.table = table;
    }

    /** The sequence's keys belong to this history from now on; false if another one's do. */
    boolean begin(Sequence sequence, int history) {
        sequence.setKeyHistory(history);
        return !ids.put(history, sequence.id());
    }

    /** The history of the sequence's keys, which begins now if it has none. */
    int historyOf(Sequence sequence) {
        if (sequence.keyHistory() == 0) {
            begin(sequence, table.keys().nextHistory());
        }
        return sequence.keyHistory();
    }

    /** Forgets all keys of the sequence. */
    void end(Sequence sequence) {
        if (sequence.keyHistory() != 0) {
            ids.remove(sequence.keyHistory());
            sequence.setKeyHistory(0);
        }
    }

    private @Nullable Sequence owner(int history) {
        Long id = ids.get(history);
        return id == null ? null : table.look(id);
    }

    @Override
    public long keepSeconds(int history) {
        Sequence owner = owner(history);
        return owner == null ? -1 : owner.definition().keepKeysSeconds();
    }

    @Override
    public boolean hasAccount(int history, long number) {
        Sequence owner = owner(history);
        Accounts accounts = owner == null ? null : owner.accounts();
        return table.stamped() && accounts != null && accounts.spans(number);
    }

    @Override
    public void counted(int history, int more) {
        Long id = ids.get(history);
        Sequence owner = id == null ? null : table.find(id);
        if (owner != null) {
            owner.countKeys(more);
        }
    }

    /**
     * Gives the keys in accounts their numbers back, as far as there is room: older versions forgot
     * them by expiry and setval. A key that has two accounts keeps the later number.
     */
    public void restoreFromAccounts(long nowMillis) {
        List<Long> withAccounts = new ArrayList<>();
        for (Sequence sequence : table.look()) {
            if (sequence.accountCount() > 0) {
                withAccounts.add(sequence.id());
            }
        }
        for (long id : withAccounts) {
            restore(Objects.requireNonNull(table.find(id)), nowMillis);
        }
    }

    private void restore(Sequence sequence, long nowMillis) {
        Keys keys = table.keys();
        Iterator<Account> latestFirst =
                Objects.requireNonNull(sequence.accounts())
                        .between(Long.MIN_VALUE, Long.MAX_VALUE, false, true);
        while (latestFirst.hasNext()
                && !keys.isFull(1)
                && table.memory().hasRoomEventually(HeapBytes.KEY)) {
            Account account = latestFirst.next();
            KeyId hash = account.key() == null ? null : KeyId.hash(account.key());
            if (hash != null && keys.find(hash, sequence.keyHistory(), nowMillis) == null) {
                keys.put(hash, historyOf(sequence), account.number(), nowMillis);
            }
        }
    }

    /** The keys in one part of the table that have not expired, those of each sequence together. */
    public List<DumpedKeys> dumped(int part, long nowMillis) {
        Map<Integer, ByteWriter> byHistory = new TreeMap<>();
        int segments = KeyTable.SEGMENTS / DumpedKeys.PARTS;
        table.keys()
                .table()
                .look(
                        part * segments,
                        segments,
                        (high, low, value, mark) -> {
                            if (table.keys().isExpired(value, mark, nowMillis)) {
                                return;
                            }
                            int history = Keys.historyOf(mark);
                            ByteWriter out =
                                    byHistory.computeIfAbsent(
                                            history,
                                            h -> new ByteWriter(1024, BrokenStateException::new));
                            KeyId hash = new KeyId(high, low).in(history);
                            out.writeFixedLong(hash.high());
                            out.writeFixedLong(hash.low());
                            out.writeFixedLong(value);
                            long seconds = nowMillis / 1_000 - Keys.secondsOf(mark);
                            out.writeFixedInt((int) Math.min(seconds, Integer.MAX_VALUE));
                        });
        List<DumpedKeys> dumped = new ArrayList<>();
        int bytes = CommandLimits.ADDED_KEYS_MAX * PackedKeys.KEY_BYTES;
        byHistory.forEach(
                (history, packed) -> {
                    SequenceName name = Objects.requireNonNull(owner(history)).name();
                    for (int from = 0; from < packed.size(); from += bytes) {
                        int to = Math.min(packed.size(), from + bytes);
                        dumped.add(
                                new DumpedKeys(name, PackedKeys.write(packed.array(), from, to)));
                    }
                });
        return dumped;
    }
}
