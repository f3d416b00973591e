package io.nextval.server.consensus.replication;

/**
 * How far a replica is from having applied its log, and what follows from that for a new leader.
 *
 * @param entries the entries of its log that it has not applied
 * @param perTick the entries that it has applied during the last tick
 */
record ApplyLag(long entries, long perTick) {
    /** More than are in flight when a leader fails. A current replica never has so many left. */
    private static final long ENTRIES_MIN = 16;

    /** A leader that needs no longer than this is ready as soon as a successor would be. */
    private static final long TICKS_MIN = 2;

    /** Whether another election may take less time than applying these entries. */
    boolean isLong() {
        return entries >= ENTRIES_MIN && entries > TICKS_MIN * perTick;
    }

    /**
     * Whether a leader with this backlog should hand over to a voter. Each handover at least halves
     * the leader's backlog, so there are few, even if all voters are replaying.
     *
     * @param voterEntries the entries of the leader's log that the voter has not applied
     */
    boolean yieldsTo(long voterEntries) {
        return isLong() && voterEntries <= entries / 2;
    }
}
