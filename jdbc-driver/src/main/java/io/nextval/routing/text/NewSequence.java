package io.nextval.routing.text;

import io.nextval.client.sequences.SequencePosition;

import org.jspecify.annotations.Nullable;

import java.math.BigInteger;

/** The sequence that a CREATE SEQUENCE defines, and where it would start. */
public record NewSequence(NamedSequence name, SequencePosition position) {
    /** Reads the options from this token on. The cluster reports those that are invalid. */
    static NewSequence read(NamedSequence name, SqlText sql, int options) {
        long increment = option(sql, options, "increment", 1);
        long min = option(sql, options, "minvalue", increment > 0 ? 1 : Long.MIN_VALUE);
        long max = option(sql, options, "maxvalue", increment > 0 ? Long.MAX_VALUE : -1);
        long start = option(sql, options, "start", increment > 0 ? min : max);
        boolean repeats = false;
        for (int i = options; i < sql.size(); i++) {
            repeats |= sql.isWord(i, "cycle") && !sql.isWord(i - 1, "no");
            repeats |= sql.isWord(i, "series") || sql.isWord(i, "per");
        }
        BigInteger next = repeats || increment == 0 ? null : BigInteger.valueOf(start);
        return new NewSequence(
                name,
                new SequencePosition(next, start, increment, increment > 0 ? max : min, true));
    }

    private static long option(SqlText sql, int from, String word, long otherwise) {
        for (int i = from; i < sql.size(); i++) {
            if (sql.isWord(i, word)) {
                boolean filler =
                        sql.isWord(i + 1, "with")
                                || sql.isWord(i + 1, "by")
                                || sql.isSymbol(i + 1, "=");
                Long value = number(sql, filler ? i + 2 : i + 1);
                return value == null ? otherwise : value;
            }
        }
        return otherwise;
    }

    private static @Nullable Long number(SqlText sql, int index) {
        boolean signed = sql.isSymbol(index, "-") || sql.isSymbol(index, "+");
        int digits = signed ? index + 1 : index;
        if (!sql.is(digits, Token.Kind.NUMBER)) {
            return null;
        }
        try {
            return Long.valueOf(
                    (signed ? sql.text(index) : "") + sql.text(digits).replace("_", ""));
        } catch (NumberFormatException e) {
            return null;
        }
    }
}
