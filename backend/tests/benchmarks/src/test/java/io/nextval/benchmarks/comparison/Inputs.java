package io.nextval.benchmarks.comparison;

import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** Generates names and keys from a seed. One thread at a time may use it. */
record Inputs(SplittableRandom random) {
    /** Uses a fresh seed, unless {@code -Dnextval.seed} gives one, and prints it. */
    static Inputs fromSeed() {
        long seed = Long.getLong("nextval.seed", new SplittableRandom().nextLong(Long.MAX_VALUE));
        System.out.println("seed " + seed);
        return new Inputs(new SplittableRandom(seed));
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
