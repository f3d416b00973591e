/**
 * The reserve of ids: values that the JVM draws ahead of need, so that an application neither waits
 * for the cluster nor stops during an outage.
 *
 * <p>{@link IdReserve} holds the values of one sequence, and {@link Stock} decides how many. The
 * reserves of a {@link ReserveGroup} share their background work. Only a sequence that the URL
 * names in {@code reserveSequences} has a reserve, because its ids lose their order across JVMs. A
 * generator of Hibernate opens a {@link GeneratorDraw} around its {@code SELECT nextval}, which
 * selects the reserve of its optimizer, or keeps the draw strict.
 *
 * <p>Each value in a reserve was drawn like any other, so no other client gets it unless the owner
 * moves the sequence back. Unlike the blocks of CACHE, a reserve has no lease: the cluster does not
 * know of it, and no statement waits for it.
 */
@NullMarked
package io.nextval.client.reserve;

import org.jspecify.annotations.NullMarked;
