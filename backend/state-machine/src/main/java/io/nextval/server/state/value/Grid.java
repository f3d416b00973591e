package io.nextval.server.state.value;

import org.jspecify.annotations.Nullable;

/** The arithmetic progression {@code origin + i × step} for {@code i ≥ 0}. Immutable. */
public record Grid(long origin, long step) {
    /** The last number that does not pass the bound; null if the origin does. */
    public @Nullable Long upTo(long bound) {
        return isPast(origin, bound) ? null : (Long) (origin + stepsTo(bound) * step);
    }

    /** The last number before the bound; null if there is none. */
    public @Nullable Long before(long bound) {
        return isPast(bound, origin) ? upTo(bound - Long.signum(step)) : null;
    }

    /** The first number past the bound; null if it does not fit into 64 bits. */
    public @Nullable Long after(long bound) {
        Long last = upTo(bound);
        if (last == null) {
            return origin;
        }
        return isPast(last + step, last) ? (Long) (last + step) : null;
    }

    public boolean has(long number) {
        Long last = upTo(number);
        return last != null && last == number;
    }

    private boolean isPast(long number, long bound) {
        return step > 0 ? number > bound : number < bound;
    }

    /** Unsigned; the product with the step wraps around to the right number. */
    private long stepsTo(long bound) {
        return step > 0
                ? Long.divideUnsigned(bound - origin, step)
                : Long.divideUnsigned(origin - bound, -step);
    }
}
