package io.nextval.queue;

/** Which of a module's tests a run takes. */
enum Selection {
    /** The thorough tests of the first part, which {@code .ci/run} takes for each change. */
    ORDINARY,
    /** The later parts: the other thorough tests, and the tests that have a larger size. */
    REST,
    /** Any test, whatever its tags. */
    ANY;

    /** JUnit's tag expression, from those that the module's pom defines. */
    String tags(String thorough, String ordinary) {
        return switch (this) {
            case ORDINARY -> "(" + thorough + ") & (" + ordinary + ")";
            case REST -> "((" + thorough + ") & !(" + ordinary + ")) | sized";
            case ANY -> "any() | none()";
        };
    }
}
