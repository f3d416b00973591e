/**
 * Implements {@code nextval bench}: runs the same JDBC load against one or two databases, times it,
 * and checks the values for duplicates. {@link Workers} makes the calls, and {@link Machine}
 * measures the fsync and loopback latency of the hardware.
 */
@NullMarked
package io.nextval.server.cli.bench;

import org.jspecify.annotations.NullMarked;
