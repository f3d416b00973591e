package io.nextval.benchmarks.comparison;

/** The kinds of sequence whose numbers are linearizable. */
enum Kind {
    STRICT(""),
    ORDERED(" CACHE 1000 ORDER");

    /** What follows the name in CREATE SEQUENCE. */
    final String options;

    Kind(String options) {
        this.options = options;
    }
}
