package io.nextval.server.cluster.memory;

import java.util.List;

/**
 * Divides the cluster's data budget among the groups. Stateless.
 *
 * <p>A busy sequence lives in one group, so equal shares would leave most of the budget unused.
 * Instead, each group's limit is what it uses plus a part of what is free. A leader raises its
 * group's limit only by what no other group's limit claims, and lowers it when the free memory has
 * shrunk. So the limits add up to the budget at most, even while a group has no leader. A limit
 * stays unchanged while the group's headroom is between half and all of an equal part, which saves
 * log entries.
 */
final class BudgetShares {
    /** Smaller changes are not worth a log entry. */
    static final long STEP_BYTES = 4_096;

    /** The limit of a group whose log has set none. */
    static final long UNSET = Long.MAX_VALUE;

    /** What a group uses, and the limit in its log. */
    record Share(long usedBytes, long limitBytes) {
        long claimedBytes() {
            return limitBytes == UNSET ? usedBytes : Math.max(usedBytes, limitBytes);
        }
    }

    private BudgetShares() {}

    /** The limit that a group should have; its present one if that is good enough. */
    static long limit(long budgetBytes, List<Share> shares, int group) {
        Share own = shares.get(group);
        long used = shares.stream().mapToLong(Share::usedBytes).sum();
        long headroom = own.limitBytes() - own.usedBytes();
        if (used > budgetBytes) {
            // Below the use, so that what is freed is not taken again before the total fits.
            return headroom < 0
                    ? own.limitBytes()
                    : (long) ((double) own.usedBytes() * budgetBytes / used);
        }
        long part = (budgetBytes - used) / shares.size();
        long others = shares.stream().mapToLong(Share::claimedBytes).sum() - own.claimedBytes();
        long wanted = own.usedBytes() + part / 4 * 3;
        if (headroom > part + STEP_BYTES) {
            return wanted;
        }
        long raised = Math.min(wanted, budgetBytes - others);
        return headroom < part / 2 && raised > own.limitBytes() + STEP_BYTES
                ? raised
                : own.limitBytes();
    }

    /**
     * How much a group could hold if it got all free memory; the value in its log if that is close
     * enough. Default quotas are based on this, because a group's own limit has only a part of what
     * is free.
     */
    static long ceiling(long budgetBytes, List<Share> shares, int group, long loggedBytes) {
        long free = budgetBytes - shares.stream().mapToLong(Share::usedBytes).sum();
        long exact = Math.max(0, shares.get(group).usedBytes() + free);
        long error = exact > loggedBytes ? exact - loggedBytes : loggedBytes - exact;
        return error > Math.max(STEP_BYTES, free / 8) ? exact : loggedBytes;
    }
}
