package io.nextval.server.state.snapshot;

import io.nextval.server.state.SnapshotReader;
import io.nextval.server.state.SnapshotWriter;

import java.util.zip.CRC32C;

/**
 * The snapshot format, which {@link SnapshotWriter} writes and {@link SnapshotReader} reads.
 *
 * <pre>
 * snapshot  := "NXVS" | version u8 = 5 to 14 | group | log time | applied entries
 *            | budget, from version 9 on
 *            | did the log have a command about transfers, from version 11 on
 *            | catalog | sequences | locks | clients | transfers, from version 10 on
 *            | keys, from version 8 on
 *            | CRC-32C of all preceding bytes (4 bytes, big-endian)
 * budget    := smallest heap | data bytes | side bytes | ceiling, see MemoryBudget
 *            | did the log have an entry with the wall-clock time
 * catalog   := n, node by id… | n, (first slot, last slot, group) by slot… | schemas | users
 *            | tasks | membership, from version 7 on | placement, from version 10 on
 * placement := groups | wanted groups | are they fixed | leader zone | committed transfers
 *            | for each group: n, first voter…
 *            | n, (task id, move, sequences, wall-clock time, refusal) by id…
 *              | n, (group, reason) of the splits by group…, from version 11 on
 * membership := voters per group, see Replicas
 *            | node: joined, zone, leaving, starts, id of the latest start if any; by id…
 *            | n, (incarnation, id) of the removed nodes, in the order of their removal…
 *            | n, host from which a node may join, in the order of their announcement…
 * schemas   := last schema id | n, (name, id, access) by name… without public | access to public
 *            | dropped blocks, each with the schema
 * users     := last user id | n, (name, id, superuser, has a verifier, verifier,
 *              is in pg_monitor, from version 9 on) by name…
 * access    := owner, 0 = none | n, (user, 0 = PUBLIC, privileges) by user…
 * tasks     := last task id | 0 u8
 *            | n, (id, task, required owner of its objects, 0 = none, is the request acknowledged)
 *              by id… of the open tasks
 *            | if there are any, of the first: n, (schema id, schema)…, state, answer if decided
 *            | n, (id, answer, log time of its end) by id… of the completed tasks
 * sequences := entry that gave the first slots, 0 = none | n, (first slot, last slot) by slot…
 *            | n, (slot, counter) by slot… | n, sequence by id…
 *            | dropped blocks, each with the schema and the name
 *            | databases, from version 6 on | dropped numbers, from version 7 on
 * databases := end of what was forgotten in log time, 0 = none
 *            | n, (schema, name, n, (label, last seen)…)… by last seen
 * dropped numbers := are they remembered
 *            | n, (schema, name, last value, increment, log time of the drop) by that time…
 * dropped blocks := end that applies to all names, 0 = none
 *            | n, (name, end in log time) by name…
 * sequence  := id | schema | name | definition | last value | is called | epoch
 *            | has a comment, comment | access | end of blocks in log time, 0 = never
 *            | recent draws, from version 7 on | history number of its keys, from version 8 on
 *            | has a quota, and if so that of keys and of accounts, from version 9 on
 *            | counters if its definition has them, or else accounts if it has those
 *            | n, (counter key or -1, rule, number reached) of its violations by key…, from version 11 on
 * counters  := first open date | values that a new counter skips | quota
 *            | n, (series, first day of the period, last value, is called,
 *              latest date if its dates are in order, has accounts, accounts)
 *              by key, see CounterKeys, and then by series…
 * accounts  := were any forgotten, and if so the last forgotten number
 *            | n, name of a user of restored accounts…, from version 9 on | n, (n, bytes of a page)…, see
 *              PackedAccounts, by number as they were drawn
 * recent draws := are there any, and if so full hours of log time since the last one, numbers drawn
 *              in that hour, in the hour before, in the same day before that hour, in the day before
 * locks     := finished task | task with locks, 0 = none | n, (schema, name) by name…
 *            | n, (schema id, schema) by schema…
 *            | are they for a grant, and if so the required owner, 0 = none, and the grant
 *            | n, (first, last) dropped schema id…
 * clients   := how many were registered | n, client by last seen…
 * client    := registration | hash and user, see SecretNumber
 *            | last seen | answered below | refused up to
 *            | n, (call, answer) by call…
 * transfers := balance | is there a transfer, and if so its task
 *            | is this group its target, and if so the attempt, the size, the reserved bytes,
 *              whether the copy is complete, and n, (n, bytes of a chunk)…
 * keys      := last history | swept segment, and when in seconds of log time
 *            | n, (id (16 bytes), number (8 bytes), history (4 bytes),
 *              log time of the draw in seconds (4 bytes)) by id…
 *            | if any key has a tag: n, (id, tag (8 bytes), history, 0 (4 bytes)) by id…
 * </pre>
 *
 * A state is written in the oldest version that can hold it, so that older nodes can read it.
 * Versions before 5 are refused.
 *
 * <p>Numbers are LEB128; sequence values and group numbers are zigzag-encoded first. The encoding
 * is canonical, so equal states have equal bytes.
 */
public final class SnapshotFormat {
    /** "NXVS". */
    public static final int MAGIC = 0x4E58_5653;

    public static final int OLDEST_VERSION = 5;

    /** The first version with databases. */
    public static final int WITH_DATABASES = 6;

    /** The first version with membership changes, dropped numbers and recent draws. */
    public static final int WITH_MEMBERS = 7;

    /** The first version with idempotency keys, and the sequence options for them. */
    public static final int WITH_KEYS = 8;

    /**
     * The first version with a memory budget, quotas, counters, and accounts with dates and skipped
     * ranges.
     */
    public static final int WITH_BUDGET = 9;

    /** The first version with added groups, slot moves and renames. */
    public static final int WITH_TRANSFERS = 10;

    /**
     * The version of a group that has a cluster version in its log, and enforces the invariants.
     */
    public static final int WITH_INVARIANTS = 11;

    /** The same sections as version 11. A definition may have the option PROTECTED. */
    public static final int WITH_PROTECTION = 12;

    /**
     * The same sections as version 11. A definition may have the option SUMMARIZE AFTER, a page may
     * have summaries, and only the budget limits the data.
     */
    public static final int WITH_SUMMARIES = 13;

    /** The same sections as version 11. A definition may have leader blocks. */
    public static final int WITH_LEADER_BLOCKS = 14;

    public static final int VERSION = WITH_LEADER_BLOCKS;
    public static final int CHECKSUM_BYTES = 4;

    private SnapshotFormat() {}

    public static int checksum(byte[] bytes, int length) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, 0, length);
        return (int) crc.getValue();
    }
}
