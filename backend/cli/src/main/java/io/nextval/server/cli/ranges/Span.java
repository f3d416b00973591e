package io.nextval.server.cli.ranges;

/** The ids from {@code first} to {@code last}, both included. */
record Span(long first, long last) {
    long size() {
        return last - first + 1;
    }

    boolean contains(long id) {
        return first <= id && id <= last;
    }

    boolean overlaps(Span other) {
        return first <= other.last && other.first <= last;
    }

    /** Returns the values that a sequence may take. Hibernate uses the ids beside each value. */
    Span bounds(long increment) {
        return new Span(first + increment, last - increment);
    }

    @Override
    public String toString() {
        return first + " to " + last;
    }
}
