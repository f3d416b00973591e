/**
 * What is in a group's log.
 *
 * <p>In comes a {@link io.nextval.server.command.Batch}: the {@link
 * io.nextval.server.command.Command}s that a leader gathered, and its time. Out go the bytes of one
 * log entry, by {@link io.nextval.server.command.BatchCodec}, and back. Snapshots use the same
 * {@link io.nextval.wire.codec.ByteWriter} and {@link io.nextval.wire.codec.ByteReader}.
 * Constructors check texts and limits, so that one bad request is refused before it can spoil the
 * entry of others.
 *
 * <p>What is dangerous: an entry that is committed is applied by every node, by those of another
 * version too, and again after each restart. A node that cannot read it must stop, for one that
 * skips it is no replica any more. So a tag is never given a second meaning and a field is never
 * reordered or added; what has more to say gets a tag of its own. A new command may be written only
 * when all members of the group can read it.
 */
@NullMarked
package io.nextval.server.command;

import org.jspecify.annotations.NullMarked;
