package io.nextval.server.query.run;

/** The numbers from {@code least} to {@code greatest}, both included. It may be empty. */
public record NumberRange(long least, long greatest) {
    public static final NumberRange ALL = new NumberRange(Long.MIN_VALUE, Long.MAX_VALUE);
    public static final NumberRange NONE = new NumberRange(Long.MAX_VALUE, Long.MIN_VALUE);

    public boolean contains(long number) {
        return least <= number && number <= greatest;
    }

    /** The numbers of this range that also lie between two bounds, both included. */
    public NumberRange within(long from, long to) {
        return new NumberRange(Math.max(least, from), Math.min(greatest, to));
    }
}
