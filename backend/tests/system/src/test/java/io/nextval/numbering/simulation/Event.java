package io.nextval.numbering.simulation;

/**
 * What can happen to a database. Every run also has pauses and deaths of instances, outages, locks,
 * a row that is refused, and a listener that is slow, fails or hangs.
 */
enum Event {
    /** The server restarts, or the table moves, with another system identifier. */
    UPGRADE(true),
    /** Instances that start later have another mapping of the table. */
    NEW_MAPPING(true),
    /** A second database has the same system identifier, and the same ids. */
    TWIN(true),
    /** Plain reads go to a replica, or to an old snapshot. */
    STALE_READS(true),
    /** The table has numbers of driver 0.4.0, and an instance with that driver keeps running. */
    OLD_DRIVER(true),
    /** The sequence reaches its quota for a while. */
    FULL_QUOTA(true),
    /** A filter hides rows for a while. */
    FILTER(false),
    /** An old instance writes NULL over a number. */
    ERASURE(false),
    /** A replica that lagged becomes the primary, and uses the lost ids again. */
    FAILOVER(false),
    /** A copy of the database is used beside it. */
    COPY(false),
    /** Final documents are deleted or redated before they have their numbers. */
    CHANGE(false),
    /** Settled accounts are summarized within seconds, and a failover may be to an old backup. */
    SUMMARIES(true);

    /** Whether rows and accounts keep agreeing, so that no row may be held. */
    final boolean isHarmless;

    Event(boolean isHarmless) {
        this.isHarmless = isHarmless;
    }
}
