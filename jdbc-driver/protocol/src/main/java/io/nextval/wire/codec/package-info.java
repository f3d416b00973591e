/**
 * The frame codec that client and server share.
 *
 * <p>{@link FrameCodec#encode} writes a frame with a length prefix. {@link FrameCodec#decode}
 * throws {@link io.nextval.wire.WireException} unless its input is exactly one well-formed frame.
 * Code that reads a socket must call {@link FrameCodec#checkLength} first, so that a peer cannot
 * make it allocate a buffer for data that never arrives. No class keeps state between frames.
 *
 * <p>{@link ByteWriter} and {@link ByteReader} encode numbers and strings, both in frames and in
 * the server's log entries and snapshots.
 *
 * <p>Take care when changing the encoding, because other versions read it. The input is untrusted,
 * so every length must be checked against the remaining bytes of the frame before memory is
 * allocated for it.
 */
@NullMarked
package io.nextval.wire.codec;

import org.jspecify.annotations.NullMarked;
