package io.nextval.server.cli.documents;

/** The least and the greatest of some rows' ids. Only integers have an order. One thread. */
final class IdRange {
    private long least = Long.MAX_VALUE;
    private long greatest = Long.MIN_VALUE;

    static boolean isInteger(String id) {
        return !id.isEmpty() && id.length() <= 18 && id.chars().allMatch(c -> c >= '0' && c <= '9');
    }

    void add(String id) {
        if (isInteger(id)) {
            least = Math.min(least, Long.parseLong(id));
            greatest = Math.max(greatest, Long.parseLong(id));
        }
    }

    boolean beginsAfter(String id) {
        return canCompare(id) && Long.parseLong(id) < least;
    }

    boolean beginsBefore(String id) {
        return canCompare(id) && Long.parseLong(id) > least;
    }

    boolean endsBefore(String id) {
        return canCompare(id) && Long.parseLong(id) > greatest;
    }

    private boolean canCompare(String id) {
        return least <= greatest && isInteger(id);
    }
}
