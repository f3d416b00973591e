package io.nextval.server.cli.recovery;

import io.nextval.server.command.value.Task;
import io.nextval.server.state.sequences.tasks.OfflineTransfers;
import io.nextval.server.state.value.StateLimits;

import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Checks the {@link TransferHistory} against the groups, before anything is changed.
 *
 * <p>The groups' balances add up to 0 unless some transfer has ended in only one of its two groups.
 * What the known transfers do not explain either proves that an undecided one was committed, or
 * shows that the history lacks one.
 */
final class TransferAudit {
    /** Each group has one unfinished transfer at most, and the catalog another. */
    private static final int UNDECIDED_MAX = StateLimits.GROUPS_MAX + 1;

    private final SlotOwners slots;
    private final Set<Long> committed = new HashSet<>();
    private final BitSet movedOn = new BitSet();
    private final boolean balanced;
    private final boolean complete;
    private boolean missesMove;

    /** The last task known to the group that is furthest behind a transfer. */
    private long behindSince = Long.MAX_VALUE;

    TransferAudit(SlotOwners slots, TransferHistory history) {
        this.slots = slots;
        long unexplained = 0;
        long first = Long.MAX_VALUE;
        long last = 0;
        for (SlotCopy group : slots.groups().subList(1, slots.groups().size())) {
            unexplained += group.state().transferBalance();
            first = Math.min(first, group.seenTask());
            last = Math.max(last, group.seenTask());
            if (!slots.outdated(group).isEmpty()) {
                behindSince = Math.min(behindSince, group.seenTask());
                missesMove = true;
            }
        }
        Map<Long, Long> undecided = new TreeMap<>();
        for (TransferHistory.Entry entry : history.entries()) {
            long weight = inspect(entry);
            last = Math.max(last, entry.task());
            if (entry.isCommitted()) {
                unexplained -= weight;
            } else if (entry.committed() == null
                    && weight != 0
                    && undecided.size() < UNDECIDED_MAX) {
                undecided.put(entry.task(), weight);
            }
        }
        balanced = explain(unexplained, List.copyOf(undecided.entrySet()));
        complete = history.covers(balanced ? behindSince : Math.min(first, behindSince), last);
    }

    /** Records which groups lack a transfer, and returns what its commit adds to the balances. */
    private long inspect(TransferHistory.Entry entry) {
        long task = entry.task();
        SlotCopy source;
        SlotCopy target;
        if (entry.transfer() instanceof Task.RenameSequence rename) {
            source = slots.newest(rename.from());
            target = slots.newest(rename.to());
        } else {
            Task.MoveSlots move = (Task.MoveSlots) entry.transfer();
            source = slots.groups().get(move.from());
            target = slots.groups().get(move.to());
            missesMove |= !source.isAfter(task) || !target.isAfter(task);
            if (entry.isCommitted() || entry.presumed()) {
                IntStream.rangeClosed(move.firstSlot(), move.lastSlot())
                        .filter(slot -> !slots.newest(slot).isAfter(task))
                        .forEach(movedOn::set);
            }
        }
        for (SlotCopy side : List.of(source, target)) {
            if (!side.isAfter(task)) {
                behindSince = Math.min(behindSince, side.seenTask());
            }
        }
        long weight = OfflineTransfers.weight(task);
        return (source.isAfter(task) ? weight : 0) - (target.isAfter(task) ? weight : 0);
    }

    /** Looks for tasks whose weights add up to the sum, and records them as committed. */
    private boolean explain(long sum, List<Map.Entry<Long, Long>> weights) {
        if (sum == 0 || weights.isEmpty()) {
            return sum == 0;
        }
        List<Map.Entry<Long, Long>> rest = weights.subList(1, weights.size());
        if (explain(sum - weights.get(0).getValue(), rest)) {
            committed.add(weights.get(0).getKey());
            return true;
        }
        return explain(sum, rest);
    }

    /** Whether the balances prove that an undecided transfer was committed. */
    boolean provesCommit(long task) {
        return committed.contains(task);
    }

    /** Whether the balances prove the same of every transfer that has ended in one group only. */
    boolean provesAllCommits() {
        return balanced && !missesMove;
    }

    /** Whether no rename can be half applied without the history showing it. */
    boolean complete() {
        return complete;
    }

    /** The slots whose newest copy is from before a committed move. */
    BitSet movedOn() {
        return movedOn;
    }
}
