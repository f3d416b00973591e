package io.nextval.wire.optimizers;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * An optimizer with its allocation size, written as {@code pooled 50}. From the value v, it takes
 * the ids from {@code scale * v - below} to {@code scale * v + above}.
 */
public record IdOptimizer(Kind kind, int size) {
    /** Uses each value as one id. */
    public static final IdOptimizer NONE = new IdOptimizer(Kind.NONE, 1);

    private static final Pattern TEXT = Pattern.compile("([a-z-]+) +([1-9]\\d{0,8})");

    /** The algorithms, with Hibernate's names. */
    public enum Kind {
        NONE("none"),
        POOLED("pooled"),
        POOLED_LO("pooled-lo"),
        HILO("hilo"),
        LEGACY_HILO("legacy-hilo");

        private final String word;

        Kind(String word) {
            this.word = word;
        }

        public String word() {
            return word;
        }
    }

    /** Returns the optimizer, or {@link #NONE} if it uses each value as one id. */
    public static IdOptimizer of(Kind kind, int size) {
        boolean plain = kind == Kind.NONE || (size <= 1 && kind != Kind.LEGACY_HILO);
        return plain ? NONE : new IdOptimizer(kind, size);
    }

    /**
     * Reads one optimizer.
     *
     * @throws IllegalArgumentException if the text is not one
     */
    public static IdOptimizer parse(String text) {
        String written = text.strip();
        if (written.equals(Kind.NONE.word)) {
            return NONE;
        }
        Matcher parts = TEXT.matcher(written);
        for (Kind kind : Kind.values()) {
            if (parts.matches() && kind.word.equals(parts.group(1))) {
                return of(kind, Integer.parseInt(parts.group(2)));
            }
        }
        throw new IllegalArgumentException(
                "\""
                        + written
                        + "\" is not an optimizer; write none, or one of pooled, pooled-lo, hilo"
                        + " and legacy-hilo with its allocation size, as in pooled 50");
    }

    /**
     * Reads one optimizer, where {@code pooled} or {@code pooled-lo} alone has the sequence's
     * increment as its size.
     */
    public static IdOptimizer parse(String text, long increment) {
        boolean sizeless = text.equals(Kind.POOLED.word) || text.equals(Kind.POOLED_LO.word);
        return parse(sizeless ? text + ' ' + Math.min(increment, 999_999_999) : text);
    }

    /** Reads a list that is separated by commas, and may be empty. */
    public static List<IdOptimizer> parseAll(String text) {
        List<IdOptimizer> all = new ArrayList<>();
        if (!text.isBlank()) {
            for (String each : text.split(",", -1)) {
                all.add(parse(each));
            }
        }
        return List.copyOf(all);
    }

    /** Writes a list as {@link #parseAll} reads it. */
    public static String text(List<IdOptimizer> optimizers) {
        return optimizers.stream().map(IdOptimizer::toString).collect(Collectors.joining(", "));
    }

    /** Returns the lowest id that this optimizer takes from a value. */
    public BigInteger lowest(BigInteger value) {
        return value.multiply(BigInteger.valueOf(scale())).subtract(BigInteger.valueOf(below()));
    }

    /** Returns the highest id that this optimizer takes from a value. */
    public BigInteger highest(BigInteger value) {
        return value.multiply(BigInteger.valueOf(scale())).add(BigInteger.valueOf(above()));
    }

    /**
     * Returns whether the two optimizers can take the same id from different values of a sequence.
     *
     * <p>With one scale, the closest ranges are those of two consecutive values, so they decide.
     * With different scales, one optimizer runs ahead, and the other reaches its ids later.
     */
    public boolean overlaps(IdOptimizer other, long increment) {
        long reach = Math.max(above() + other.below(), other.above() + below());
        return scale() != other.scale()
                || Long.compareUnsigned(reach / scale(), Math.abs(increment)) >= 0;
    }

    /** Returns whether this optimizer, even alone, can take the same id from different values. */
    public boolean repeatsItself(long increment) {
        return overlaps(this, increment);
    }

    /**
     * Returns how many values a sequence must skip, so that this optimizer repeats no id that a
     * former one has taken from the values up to {@code last}.
     */
    public BigInteger valuesToSkip(IdOptimizer former, long last, long increment) {
        BigInteger value = BigInteger.valueOf(last);
        BigInteger behind =
                increment > 0
                        ? former.highest(value).subtract(lowest(value))
                        : highest(value).subtract(former.lowest(value));
        BigInteger step = BigInteger.valueOf(increment).abs().multiply(BigInteger.valueOf(scale()));
        return behind.max(BigInteger.ZERO).divide(step);
    }

    private long scale() {
        return switch (kind) {
            case NONE, POOLED, POOLED_LO -> 1;
            case HILO -> size;
            case LEGACY_HILO -> size + 1L;
        };
    }

    private long below() {
        return switch (kind) {
            case NONE, POOLED_LO, LEGACY_HILO -> 0;
            case POOLED, HILO -> size - 1L;
        };
    }

    private long above() {
        return switch (kind) {
            case NONE, POOLED, HILO -> 0;
            case POOLED_LO -> size - 1L;
            case LEGACY_HILO -> size;
        };
    }

    @Override
    public String toString() {
        return kind == Kind.NONE ? kind.word : kind.word + ' ' + size;
    }
}
