package io.nextval.server.soak.testbed;

/** How many slot moves, or renames, were committed and aborted. */
public record Tally(long committed, long aborted) {
    public static final Tally NONE = new Tally(0, 0);

    public Tally plus(Tally other) {
        return new Tally(committed + other.committed, aborted + other.aborted);
    }

    @Override
    public String toString() {
        return committed + " committed, " + aborted + " aborted";
    }
}
