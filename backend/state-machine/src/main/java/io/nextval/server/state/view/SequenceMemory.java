package io.nextval.server.state.view;

import java.util.Comparator;

/**
 * The memory that one sequence uses with its keys, accounts, comment and grants.
 *
 * @param bytes in {@link io.nextval.server.state.memory.HeapBytes}
 */
public record SequenceMemory(SequenceInfo sequence, long bytes) {
    public static final Comparator<SequenceMemory> LARGEST_FIRST =
            Comparator.comparingLong(SequenceMemory::bytes)
                    .reversed()
                    .thenComparingLong(found -> found.sequence().id());
}
