package io.nextval.server.cli.importing.script;

import io.nextval.server.cli.importing.script.lexer.Line;
import io.nextval.server.cli.importing.script.lexer.Unknown;

import org.jspecify.annotations.Nullable;

import java.math.BigInteger;
import java.util.Objects;
import java.util.stream.Stream;

/** The least and the greatest value that a column has in the data of a dump. */
final class Extremes {
    private static final int LONG_DIGITS = 18;

    /** More digits than any column's number has. */
    private static final int DIGITS_MAX = 40;

    /** The first reason why the column may have other values too. */
    @Nullable Unknown unknown;

    private @Nullable BigInteger least;
    private @Nullable BigInteger greatest;
    private long leastLong = Long.MAX_VALUE;
    private long greatestLong = Long.MIN_VALUE;

    @Nullable BigInteger least() {
        fold();
        return least;
    }

    @Nullable BigInteger greatest() {
        fold();
        return greatest;
    }

    /** Most values fit into a long, and are compared without an allocation. */
    private void fold() {
        if (leastLong <= greatestLong) {
            add(BigInteger.valueOf(leastLong));
            add(BigInteger.valueOf(greatestLong));
        }
    }

    /** Takes a value as it is written; false if that is not a decimal integer. */
    boolean add(CharSequence value) {
        int from = value.length() > 0 && (value.charAt(0) == '-' || value.charAt(0) == '+') ? 1 : 0;
        int to = from;
        while (to < value.length() && value.charAt(to) >= '0' && value.charAt(to) <= '9') {
            to++;
        }
        for (int i = to; i < value.length(); i++) {
            if (value.charAt(i) != (i == to ? '.' : '0')) {
                return false;
            }
        }
        if (to == from || to - from > DIGITS_MAX) {
            return false;
        } else if (to - from > LONG_DIGITS) {
            add(new BigInteger(value.subSequence(0, to).toString()));
        } else {
            long number = Long.parseLong(value, 0, to, 10);
            leastLong = Math.min(leastLong, number);
            greatestLong = Math.max(greatestLong, number);
        }
        return true;
    }

    void add(BigInteger number) {
        least = least == null ? number : least.min(number);
        greatest = greatest == null ? number : greatest.max(number);
    }

    void addAll(Extremes other) {
        Stream.of(other.least(), other.greatest()).filter(Objects::nonNull).forEach(this::add);
        unknown = unknown == null ? other.unknown : unknown;
    }

    void addUnknown(Line line, String cause) {
        if (unknown == null) {
            unknown = new Unknown(line, cause);
        }
    }
}
