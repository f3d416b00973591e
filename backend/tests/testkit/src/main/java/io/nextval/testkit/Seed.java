package io.nextval.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.stream.LongStream;

/** The seed of a test's random choices. It is fixed, unless {@code -Dnextval.seed} replaces it. */
public final class Seed {
    private Seed() {}

    /** Returns the seed, and prints it. */
    public static long next(String test) {
        long seed = Long.getLong("nextval.seed", 1);
        System.out.println(test + ": seed " + seed);
        return seed;
    }

    /** The seeds that {@code .ci/failed-seeds} lists for a class. */
    public static LongStream thatHaveFailed(Class<?> test) {
        try {
            return Files.readAllLines(SourceTree.ROOT.resolve(".ci/failed-seeds")).stream()
                    .map(line -> line.split(" +", 3))
                    .filter(fields -> fields[0].equals(test.getSimpleName()))
                    .mapToLong(fields -> Long.parseLong(fields[1]));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
