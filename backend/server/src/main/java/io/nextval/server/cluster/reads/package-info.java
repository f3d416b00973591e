/**
 * Reads the sequences of the groups outside their logs, while slots move and sequences are renamed.
 *
 * <p>{@code GroupReads} is linearizable and sees each sequence exactly once. {@code LastKnownReads}
 * needs no quorum, and sees no sequence twice. Code that reads sequences must use one of them: this
 * node's slot map may be outdated, and during a transfer two groups hold the same sequence.
 */
@NullMarked
package io.nextval.server.cluster.reads;

import org.jspecify.annotations.NullMarked;
