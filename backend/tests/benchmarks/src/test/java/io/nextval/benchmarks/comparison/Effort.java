package io.nextval.benchmarks.comparison;

import java.time.Duration;

/** How long and how often to measure. A smoke run only shows that every case works. */
record Effort(Duration turn, int rounds, int batchedNumbers, int kills, int trafficSeconds) {
    static final Effort FULL = new Effort(Duration.ofMillis(900), 5, 1_000_000, 20, 60);
    static final Effort SMOKE = new Effort(Duration.ofMillis(200), 1, 20_000, 2, 3);

    /** The size of an input that has this size in a full run. */
    int size(int full) {
        return equals(FULL) ? full : full / 10;
    }

    /** A warm-up that takes this many seconds in a full run. */
    Duration warmUp(int seconds) {
        return equals(FULL) ? Duration.ofSeconds(seconds) : Duration.ofMillis(seconds * 100L);
    }
}
