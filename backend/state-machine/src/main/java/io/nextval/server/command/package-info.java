/**
 * The commands in a group's Raft log, and their binary format.
 *
 * <p>A {@link Batch} is one log entry: the {@link Command}s that a leader combined, and its time.
 * {@link BatchCodec} encodes and decodes it. Constructors check strings and limits, so that a bad
 * request is refused before it can spoil the entry of others. The package {@code value} has the
 * values that commands carry.
 *
 * <p>To add a command, write one record that implements {@link Command} and holds its format, and
 * give it a row in {@link CommandTag}. The compiler then asks for the code that applies it.
 *
 * <p><b>Compatibility.</b> Every node applies a committed entry, including nodes of another
 * version, and applies it again after a restart. A node that cannot read an entry must stop,
 * because skipping it would make the replica diverge. So a tag is never reused, and a field is
 * never added or reordered: a new layout gets a new tag. A leader proposes a new command only when
 * every replica supports its feature.
 */
@NullMarked
package io.nextval.server.command;

import org.jspecify.annotations.NullMarked;
