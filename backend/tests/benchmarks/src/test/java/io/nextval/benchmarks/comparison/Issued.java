package io.nextval.benchmarks.comparison;

import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;

/** The numbers that each counter has issued, checked for duplicates and gaps. Thread-safe. */
final class Issued {
    private final Map<Integer, BitSet> counters = new HashMap<>();

    synchronized void add(int counter, long number) {
        BitSet numbers = counters.computeIfAbsent(counter, unused -> new BitSet());
        int bit = Math.toIntExact(number - 1);
        if (numbers.get(bit)) {
            throw new IllegalStateException("counter " + counter + " issued " + number + " twice");
        }
        numbers.set(bit);
    }

    /** Call it only while no call is in progress. */
    synchronized void checkNoGaps() {
        counters.forEach(
                (counter, numbers) -> {
                    int missing = numbers.nextClearBit(0);
                    if (missing < numbers.length()) {
                        throw new IllegalStateException(
                                "counter " + counter + " skipped " + (missing + 1));
                    }
                });
    }
}
