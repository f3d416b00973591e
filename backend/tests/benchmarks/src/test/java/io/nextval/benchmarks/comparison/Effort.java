package io.nextval.benchmarks.comparison;

import java.time.Duration;

/** How long and how often to measure. A smoke run only shows that every case works. */
record Effort(boolean smoke, Duration turn, int rounds, int warmUpPercent) {
    /** Reads the options of the script {@code run}. */
    static Effort fromProperties() {
        boolean smoke = Boolean.getBoolean("bench.smoke");
        return new Effort(
                smoke,
                Duration.ofMillis(option("turn", smoke ? 200 : 900)),
                option("rounds", smoke ? 1 : 5),
                option("warm-up", smoke ? 10 : 100));
    }

    private static int option(String name, int fallback) {
        String value = System.getProperty("bench." + name, Integer.toString(fallback));
        if (!value.matches("[1-9][0-9]{0,5}")) {
            throw new IllegalArgumentException(
                    "bad value '" + value + "' for --" + name + "; allowed: 1 to 999999");
        }
        return Integer.parseInt(value);
    }

    int batchedNumbers() {
        return smoke ? 20_000 : 1_000_000;
    }

    int kills() {
        return smoke ? 2 : 20;
    }

    int trafficSeconds() {
        return smoke ? 3 : 60;
    }

    /** The size of an input that has this size in a full run. */
    int size(int full) {
        return smoke ? full / 10 : full;
    }

    /** A warm-up that takes this many seconds in a full run. */
    Duration warmUp(int seconds) {
        return Duration.ofMillis(10L * seconds * warmUpPercent);
    }
}
