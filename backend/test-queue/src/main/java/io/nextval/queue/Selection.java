package io.nextval.queue;

/** Which of a module's tests a run takes. */
enum Selection {
    /** The thorough tier, as far as every CI run has it. */
    ORDINARY,
    /** The rest of the thorough tier, which {@code .ci/run --all} adds. */
    MATRIX,
    /** Any test, whatever its tags. */
    ANY;

    /** JUnit's tag expression, from those that the module's pom defines. */
    String tags(String thorough, String ordinary) {
        return switch (this) {
            case ORDINARY -> "(" + thorough + ") & (" + ordinary + ")";
            case MATRIX -> "(" + thorough + ") & !(" + ordinary + ")";
            case ANY -> "any() | none()";
        };
    }
}
