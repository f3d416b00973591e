package io.nextval.testkit;

/**
 * The size of a test's sample or load: small for each change, and full in the nightly run, which
 * sets {@code TEST_FULL_SIZE=true}. Give a test of the first tier that uses this class the tag
 * {@code sized}, so that the nightly run repeats it.
 */
public final class Size {
    private static final boolean FULL = Boolean.parseBoolean(System.getenv("TEST_FULL_SIZE"));

    private Size() {}

    public static <T> T of(T small, T full) {
        return FULL ? full : small;
    }
}
