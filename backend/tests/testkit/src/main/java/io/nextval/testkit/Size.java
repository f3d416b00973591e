package io.nextval.testkit;

/**
 * The size of a test's sample or load: small for each change, and full in the later parts of the
 * release check and in the search, which set {@code TEST_FULL_SIZE=true}. A later part repeats a
 * test of the first one only if it has the tag {@code sized}. Add that if the full size has further
 * cases, and not just more calls.
 */
public final class Size {
    private static final boolean FULL = Boolean.parseBoolean(System.getenv("TEST_FULL_SIZE"));

    private Size() {}

    public static <T> T of(T small, T full) {
        return FULL ? full : small;
    }
}
