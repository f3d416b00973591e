package io.nextval.queue;

/** Which of a module's tests a run takes. */
enum Selection {
    /** The thorough tests of the first tier, which {@code .ci/run} takes for each change. */
    ORDINARY,
    /** The same without the tests that {@link #REST} repeats, for a run of both tiers. */
    UNSIZED,
    /** The second tier: the other thorough tests, and the tests that have a larger size. */
    REST,
    /** Any test, whatever its tags. */
    ANY;

    /** JUnit's tag expression, from those that the module's pom defines. */
    String tags(String thorough, String ordinary) {
        return switch (this) {
            case ORDINARY -> "(" + thorough + ") & (" + ordinary + ")";
            case UNSIZED -> ORDINARY.tags(thorough, ordinary) + " & !sized";
            case REST -> "((" + thorough + ") & !(" + ordinary + ")) | sized";
            case ANY -> "any() | none()";
        };
    }
}
