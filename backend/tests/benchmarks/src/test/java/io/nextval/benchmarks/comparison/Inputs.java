package io.nextval.benchmarks.comparison;

import io.nextval.testkit.Seed;

import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** Generates names and keys from a seed. One thread at a time may use it. */
record Inputs(SplittableRandom random) {
    /** Prints the seed. The script {@code run} passes a fresh one. */
    static Inputs fromSeed() {
        return new Inputs(new SplittableRandom(Seed.next("features")));
    }

    /** Returns a generator for another thread. */
    Inputs split() {
        return new Inputs(random.split());
    }

    /** A new key, or a new name that needs no quotes in SQL and no escaping in a URL. */
    String name() {
        return "n" + Long.toHexString(random.nextLong());
    }

    List<String> names(int count) {
        return Stream.generate(this::name).limit(count).toList();
    }

    String anyOf(List<String> names) {
        return names.get(random.nextInt(names.size()));
    }
}
