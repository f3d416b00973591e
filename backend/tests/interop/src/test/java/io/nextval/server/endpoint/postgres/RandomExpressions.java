package io.nextval.server.endpoint.postgres;

import java.util.SplittableRandom;

/** Seeded random queries with typed expressions around the sequences {@code a} and {@code b}. */
final class RandomExpressions {
    private static final String[] TEXTS = {
        "'INV-'", "'/'", "''", "'0'", "'ä€'", "' x '", "'it''s'", "'Ab-12'", "'straße'", "'İΟΣ'"
    };

    private static final String[] INTEGERS = {
        "1", "2", "3", "7", "10", "97", "1000", "-1", "-12", "100000", "3000000000", "0"
    };

    private static final String[] DECIMALS = {
        "0.5", "1.25", "-2.50", "100.0", "0.001", "3.14159", "1e3", "2.5e-1"
    };

    private static final String[] PATTERNS = {
        "FM000000",
        "000000",
        "999999",
        "FM999999",
        "9999999999",
        "FM0000000000",
        "999G999G999",
        "FM999,999,990.00",
        "9999990.999",
        "FM9999999.999",
        "S000000",
        "FMS9999999",
        "9999999S",
        "9999999.99S",
        "FM9999999.99S",
        "9999999MI",
        "FM9999999MI",
        "MI0000000",
        "\"INV-\"FM000000",
        "FM000-000",
        "FM00/0000\"x\"",
        "000 000",
        "990",
        "fm9990",
        "9999990D9",
        "#0000",
        "FM9999999.",
        "9999999D",
        "FM9999990.999,999"
    };

    private static final String[] DATES = {
        "YYYY", "YY", "YYYYMMDD", "YY/MM", "IYYY\"W\"IW", "Q", "Mon", "DDD"
    };

    private final SplittableRandom random;
    private boolean inSeries;

    RandomExpressions(long seed) {
        this.random = new SplittableRandom(seed);
    }

    /** A position for a sequence. */
    long position() {
        return Long.parseLong(
                of("0", "1", "8", "41", "998", "99999", "-7", "2147483646", "123456789012"));
    }

    String query() {
        inSeries = random.nextInt(3) == 0;
        String series =
                " FROM generate_series("
                        + random.nextInt(3)
                        + ", "
                        + random.nextInt(2, 6)
                        + ") AS g";
        if (!inSeries) {
            return "SELECT "
                    + drawing()
                    + (random.nextBoolean() ? "" : ", " + any() + " AS other")
                    + of("", "", "", ", 'x' || currval('a')", " LIMIT 1");
        }
        return switch (random.nextInt(5)) {
            case 0 ->
                    "SELECT min(nextval('a') + "
                            + integer(1)
                            + "), max("
                            + numeric(2)
                            + "), count(*), array_agg("
                            + text(2)
                            + ")"
                            + series;
            case 1 ->
                    "WITH v AS (SELECT nextval('a') AS n, "
                            + text(2)
                            + " AS t"
                            + series
                            + ") SELECT "
                            + of(
                                    "min(n), max(n), array_agg(t)",
                                    "t || n, n * 2, n",
                                    "*",
                                    "array_agg(n % 7), count(t)")
                            + " FROM v";
            case 2 -> "SELECT g, " + drawing() + ", currval('a') - g" + series;
            default -> "SELECT " + drawing() + ", " + any() + series + of("", " LIMIT 2");
        };
    }

    private String drawing() {
        return switch (random.nextInt(4)) {
            case 0 -> text(2) + " || nextval('a') || " + text(1);
            case 1 -> "nextval('a') " + of("+", "-", "*", "%") + " " + integer(2);
            case 2 ->
                    "to_char(nextval('a') "
                            + of("", "* 0.01", "* -1", "/ 7.0", "/ 4000::float8")
                            + ", '"
                            + of(PATTERNS)
                            + "')";
            default -> of("lpad", "rpad") + "(nextval('a')::text, " + size() + ", " + text(1) + ")";
        };
    }

    private String any() {
        return switch (random.nextInt(5)) {
            case 0 -> integer(3);
            case 1 -> numeric(3);
            case 2 -> condition(2);
            default -> text(3);
        };
    }

    private String integer(int depth) {
        if (depth == 0) {
            return of(
                    "nextval('a')",
                    "nextval('b')",
                    inSeries ? "g" : "5",
                    of(INTEGERS),
                    of(INTEGERS));
        }
        int below = depth - 1;
        return switch (random.nextInt(11)) {
            case 0, 1 -> integer(below) + " " + of("+", "-", "*", "/", "%") + " " + integer(below);
            case 2 -> "(" + integer(below) + " " + of("+", "-") + " " + integer(below) + ")";
            case 3 -> "(" + integer(below) + ")::" + of("bigint", "int", "text::int8", "smallint");
            case 4 -> "CAST(" + numeric(below) + " AS bigint)";
            case 5 ->
                    of("greatest", "least", "mod")
                            + "("
                            + integer(below)
                            + ", "
                            + integer(below)
                            + ")";
            case 6 -> of("abs", "-") + "(" + integer(below) + ")";
            case 7 -> "length(" + text(below) + ")";
            case 8 -> "coalesce(" + of("NULL", integer(below)) + ", 4)";
            default -> integer(0);
        };
    }

    private String numeric(int depth) {
        if (depth == 0) {
            return of(DECIMALS);
        }
        int below = depth - 1;
        return switch (random.nextInt(6)) {
            case 0, 1 ->
                    "("
                            + integer(below)
                            + ") "
                            + of("+", "-", "*", "/", "%")
                            + " ("
                            + numeric(below)
                            + ")";
            case 2 ->
                    "("
                            + integer(below)
                            + ")::"
                            + of("numeric", "numeric(16, 2)", "numeric(16, -1)", "float8::numeric");
            case 3 -> of("round", "trunc") + "(" + numeric(below) + of("", ", 1", ", -1") + ")";
            case 4 -> of("floor", "ceil", "abs") + "(" + numeric(below) + ")";
            default -> "extract(" + of("year", "month", "doy") + " FROM " + date() + ")";
        };
    }

    private String condition(int depth) {
        return random.nextInt(4) == 0
                ? text(depth) + of(" = ", " <> ") + text(depth)
                : integer(depth)
                        + of(" = ", " <> ", " != ", " < ", " <= ", " > ", " >= ")
                        + of(integer(depth), numeric(1));
    }

    private String text(int depth) {
        if (depth == 0) {
            return of(TEXTS);
        }
        int below = depth - 1;
        return switch (random.nextInt(13)) {
            case 0, 1 ->
                    text(below)
                            + " || "
                            + of(
                                    integer(below),
                                    numeric(below),
                                    text(below),
                                    "(" + condition(0) + ")",
                                    date());
            case 2 -> of("concat(", "concat_ws('-', ") + value(below) + ", " + value(below) + ")";
            case 3 ->
                    of("lpad", "rpad")
                            + "("
                            + text(below)
                            + ", "
                            + size()
                            + of("", ", " + text(below))
                            + ")";
            case 4 -> "to_char(" + of(integer(below), numeric(below)) + ", '" + of(PATTERNS) + "')";
            case 5 ->
                    "format('"
                            + of("%s-%s", "%2$s%1$s", "[%6s|%-6s]", "%L %s%%")
                            + "', "
                            + value(below)
                            + ", "
                            + value(below)
                            + ")";
            case 6 ->
                    "("
                            + of(integer(below), numeric(below))
                            + ")::"
                            + of("text", "varchar(3)::text");
            case 7 -> of("left", "right", "substr") + "(" + text(below) + ", " + size() + ")";
            case 8 -> of("upper", "lower", "reverse", "trim", "ltrim") + "(" + text(below) + ")";
            case 9 -> "to_char(" + date() + ", '" + of(DATES) + "')";
            case 10 ->
                    of(
                            "replace(" + text(below) + ", '1', '..')",
                            "substring(" + text(below) + " FROM 2 FOR 3)",
                            "split_part(" + text(below) + ", '-', 1)",
                            "repeat(" + text(below) + ", 2)");
            default -> "(" + text(below) + " || nextval('b'))";
        };
    }

    private String value(int depth) {
        return of(integer(depth), text(depth), numeric(depth), "NULL", condition(0), date());
    }

    /** Fixed dates, so that the result does not depend on the moment of the call. */
    private String date() {
        return of(
                "date '2026-12-31'",
                "(date '2026-01-01' + 58)",
                "timestamptz '2026-03-31 23:30+00'",
                "(timestamp '2026-04-01 08:00' - interval '3 months')",
                "timestamptz '2026-12-31 23:30+00'::date");
    }

    private String size() {
        return of("0", "1", "2", "4", "6", "10", "-1");
    }

    private String of(String... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
