package io.nextval.server.state.sequences;

import io.nextval.server.command.value.CommandLimits;
import io.nextval.server.command.value.PackedKeys;
import io.nextval.server.state.accounts.Accounts;
import io.nextval.server.state.collection.PagedTable;
import io.nextval.server.state.keys.KeyTable;
import io.nextval.server.state.keys.Keys;
import io.nextval.server.state.memory.HeapBytes;
import io.nextval.server.state.value.BrokenStateException;
import io.nextval.server.state.value.CounterKeys;
import io.nextval.server.state.value.KeyId;
import io.nextval.server.state.view.Account;
import io.nextval.server.state.view.DumpedKeys;
import io.nextval.sql.model.Numbering;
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

    /** Assigns this history to the sequence; false if another sequence already had it. */
    boolean begin(Sequence sequence, int history) {
        sequence.setKeyHistory(history);
        return !ids.put(history, sequence.id());
    }

    /** The history of the sequence's keys, which begins now if it has none. */
    public int historyOf(Sequence sequence) {
        if (sequence.keyHistory() == 0) {
            begin(sequence.whole(), table.keys().nextHistory());
        }
        return sequence.keyHistory();
    }

    /** The keys of a renamed sequence belong to its new id. */
    void follow(Sequence renamed) {
        if (renamed.keyHistory() != 0) {
            ids.put(renamed.keyHistory(), renamed.id());
        }
    }

    /** Forgets all keys of the sequence. */
    public void end(Sequence sequence) {
        if (sequence.keyHistory() != 0) {
            ids.remove(sequence.keyHistory());
            sequence.setKeyHistory(0);
        }
    }

    /**
     * Forgets the keys whose numbers a sequence without counters, or one counter, will issue again.
     * Returns how many there were. Reads the whole table of keys.
     */
    public int forgetAhead(Sequence sequence) {
        if (sequence.keyCount() == 0) {
            return 0;
        }
        Selection counter = sequence.selection();
        Numbering numbering = sequence.definition().numbering();
        return table.keys()
                .forget(
                        sequence.keyHistory(),
                        (tag, number) ->
                                !sequence.hasPassed(number)
                                        && (counter == null
                                                || CounterKeys.keyOfTag(tag, numbering)
                                                        == counter.key()));
    }

    /**
     * Whether setval and RESTART keep the keys: a sequence that has an account only goes forward.
     */
    public boolean surviveMoves(Sequence sequence) {
        Accounts accounts = sequence.accounts();
        return table.stamped() && accounts != null && accounts.last() != null;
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
    public boolean hasAccount(int history, long tag, long number) {
        Sequence owner = owner(history);
        Counters counters = owner == null ? null : owner.counters();
        if (owner != null && counters != null) {
            long key = CounterKeys.keyOfTag(tag, owner.definition().numbering());
            return counters.any(key, counter -> counter.hasAccountAround(number));
        }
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
     * Restores the keys that accounts record, as far as the capacity allows: older versions forgot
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
                keys.put(hash, historyOf(sequence), Keys.NO_TAG, account.number(), nowMillis);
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
                            if (table.keys().isExpired(high, low, value, mark, nowMillis)) {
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
                            long tag = table.keys().tag(hash, history);
                            if (tag != Keys.NO_TAG) {
                                out.writeFixedLong(tag);
                            }
                        });
        List<DumpedKeys> dumped = new ArrayList<>();
        byHistory.forEach(
                (history, packed) -> split(Objects.requireNonNull(owner(history)), packed, dumped));
        return dumped;
    }

    /** Splits the keys of a sequence into strings that each fit into one command. */
    private static void split(Sequence owner, ByteWriter packed, List<DumpedKeys> dumped) {
        boolean tagged = owner.counters() != null;
        int bytes =
                tagged
                        ? PackedKeys.TAGGED_KEYS_MAX * PackedKeys.TAGGED_KEY_BYTES
                        : CommandLimits.ADDED_KEYS_MAX * PackedKeys.KEY_BYTES;
        for (int from = 0; from < packed.size(); from += bytes) {
            int to = Math.min(packed.size(), from + bytes);
            String text =
                    tagged
                            ? PackedKeys.writeTagged(packed.array(), from, to)
                            : PackedKeys.write(packed.array(), from, to);
            dumped.add(new DumpedKeys(owner.name(), text));
        }
    }
}
