/**
 * The messages of the protocol between Nextval clients and servers.
 *
 * <p>Each {@link Frame} is a record, and {@link FrameType} says whether a client or a server sends
 * it. The other types are fields that several frames share: the request id ({@link Ticket}), slots,
 * nodes and groups. {@link io.nextval.wire.codec} encodes and decodes frames, and {@link
 * io.nextval.wire.program} describes compiled plans. The package does no I/O and keeps no state, so
 * it is thread-safe.
 *
 * <p>Every field, and the order of every enum's constants, is part of the protocol, because drivers
 * and servers of different versions run together during a rolling upgrade. A new field requires a
 * new protocol version. docs/internals/protocol.md specifies the encoding, and
 * src/test/resources/io/nextval/wire/frames.golden pins it.
 */
@NullMarked
package io.nextval.wire;

import org.jspecify.annotations.NullMarked;
