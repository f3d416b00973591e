/**
 * The client side of {@code CACHE n}: blocks of values that the driver reserves in advance and
 * returns without a round trip.
 *
 * <p>All clients of the JVM that use one cluster share the {@link BlockCache} of a sequence. Each
 * client has its own {@link BlockTaker}, which is the entry point and knows which values its user
 * may take. A {@link BlockSource} reserves blocks or draws values directly. Sequences without CACHE
 * do not use this package.
 *
 * <p>A caller must claim a value first and only then check that the block is still valid. In the
 * opposite order, a process that pauses between the two steps could return a value from before an
 * ALTER that has already completed. {@link BlockCache} documents the invariants.
 */
@NullMarked
package io.nextval.client.blocks;

import org.jspecify.annotations.NullMarked;
