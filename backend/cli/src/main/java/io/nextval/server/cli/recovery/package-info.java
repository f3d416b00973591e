/**
 * {@code nextval recover}: the directory that is left of a cluster becomes a cluster of one node.
 * {@code Recovery} reads each group by {@code Replay}, from the surviving node that has the newest
 * log, has {@code GroupReconciler} bring the groups together, moves the sequences on and has the
 * directory exchanged.
 *
 * <p>What is dangerous: numbers that the directory has never heard of. Only the margin stands
 * between them and those that are handed out next. And survivors that start again as the old
 * cluster: so their logs are accepted only from retired directories.
 */
@NullMarked
package io.nextval.server.cli.recovery;

import org.jspecify.annotations.NullMarked;
