/**
 * The table of a group's sequences: their positions, definitions, counters, CACHE leases and locks,
 * with the invariants and the snapshot format of each. {@link SequenceTable} owns all of it.
 *
 * <p>The package {@code commands} changes the table, {@code tasks} applies the group's part of a
 * cross-group transaction, and {@code reads} queries the table. This package uses none of them.
 *
 * <p>A number must never be issued twice. Drivers issue leased blocks on their own, so a change to
 * a sequence is acknowledged only after all earlier leases have expired, even if the sequence was
 * dropped and recreated. An id identifies one incarnation of a sequence for ever. 64-bit additions
 * can overflow at both ends of a range, so {@link Sequence} counts steps instead.
 */
@NullMarked
package io.nextval.server.state.sequences;

import org.jspecify.annotations.NullMarked;
