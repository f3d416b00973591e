package io.nextval.sql;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.sql.error.SqlException;
import io.nextval.sql.statement.Explain;
import io.nextval.sql.statement.Statement;

import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.List;
import java.util.Random;

/**
 * Whatever the text, parsing gives a statement or an SQL error, and statements survive printing.
 */
class ParserPropertyTest {
    private static final Duration SLOW = Duration.ofSeconds(5);
    private static final List<String> STATEMENTS = StatementsGoldenTest.statements();
    private static final List<String> FRAGMENTS =
            List.of(
                    " ",
                    "'",
                    "\"",
                    "(",
                    ")",
                    ",",
                    ";",
                    ".",
                    "?",
                    "$$",
                    "$a$",
                    "--",
                    "/*",
                    "*/",
                    "::",
                    "//",
                    "\\",
                    "`",
                    "#",
                    "{",
                    "}",
                    "[",
                    "]",
                    "\n",
                    "\r\n",
                    "\t",
                    "\0",
                    "é",
                    "😀",
                    "\uD83D",
                    "1e",
                    "1e9999999999",
                    "9223372036854775808",
                    "-",
                    "E'",
                    "U&'\\00e9'",
                    "_x'y'",
                    "N'z'",
                    "X'0'",
                    " NOT ",
                    " CASE ",
                    " SELECT ",
                    " FROM ",
                    " NO ",
                    " CYCLE ",
                    " START ",
                    " AS ",
                    " INTERVAL ",
                    " DATE '0' ",
                    " NEXT VALUE FOR ",
                    " NEXTVAL FOR ",
                    ".nextval",
                    "lastval()",
                    "setval('s', ",
                    "::int8",
                    "::regclass",
                    "current_schema()",
                    " FROM dual",
                    " FROM generate_series(1, ?)",
                    " ILIKE ",
                    " ~ ",
                    " !~* ",
                    "[s]",
                    ".[",
                    "`",
                    "EXPLAIN ",
                    "ALTER SEQUENCE ",
                    " RESTART ",
                    " IF EXISTS ",
                    " CASCADE ",
                    " OWNED BY NONE ",
                    "SET ",
                    " = ",
                    " TO ",
                    " DEFAULT ",
                    "SHOW ",
                    " LIKE ",
                    "BEGIN ",
                    " READ ONLY ",
                    " ISOLATION LEVEL ",
                    " AND CHAIN ",
                    "CALL ",
                    "VALUES ",
                    " IS NULL ",
                    "nextval(",
                    " OVER (",
                    " MATCH_RECOGNIZE (",
                    " MEASURES ",
                    " JSON_VALUE(",
                    " CAST(",
                    " PERIOD (",
                    " ROW(",
                    " MAP<",
                    "=>",
                    " UNNEST(",
                    " LATERAL ",
                    " TABLE ",
                    " EXTRACT(",
                    " TRIM(",
                    " {fn ",
                    " {d '");

    @Property(tries = 2000)
    void mutatedStatementGivesAStatementOrAnSqlError(@ForAll("mutated") String sql) {
        String canonical = canonical(sql);
        if (canonical != null) {
            assertThat(canonical(canonical)).as(sql).isEqualTo(canonical);
        }
    }

    /**
     * The same texts in every run, unlike those above; a seed that found a mistake is kept here.
     */
    @Example
    @Tag("thorough")
    void mutationsOfTheKeptSeedsGiveAStatementOrAnSqlError() {
        int parsed = 0;
        for (long seed : new long[] {1, 42, 4711, 20_261_123}) {
            Random random = new Random(seed);
            for (int i = 0; i < 2_000; i++) {
                String sql = STATEMENTS.get(random.nextInt(STATEMENTS.size()));
                String other = STATEMENTS.get(random.nextInt(STATEMENTS.size()));
                int steps = 1 + random.nextInt(3);
                for (int step = 0; step < steps; step++) {
                    String fragment = FRAGMENTS.get(random.nextInt(FRAGMENTS.size()));
                    sql =
                            new Mutation(
                                            random.nextInt(4),
                                            random.nextInt(10_000),
                                            random.nextInt(12),
                                            fragment)
                                    .apply(sql, other);
                }
                String canonical = canonical(sql);
                if (canonical != null) {
                    assertThat(canonical(canonical)).as(sql).isEqualTo(canonical);
                    parsed++;
                }
            }
        }
        assertThat(parsed).isBetween(100, 7_900);
    }

    @Property(tries = 1000)
    void anyTextGivesAStatementOrAnSqlError(@ForAll String sql) {
        canonical(sql);
        canonical("SELECT " + sql);
        canonical("CREATE SEQUENCE " + sql);
        canonical("SET x = " + sql);
        canonical("SHOW " + sql);
    }

    @Property(tries = 1000)
    void scriptKeepsEveryStatementWhole(@ForAll("mutated") String first) {
        List<String> split = Script.split(first);
        for (String statement : split) {
            assertThat(first).contains(statement);
            assertThat(Script.split(statement)).containsExactly(statement);
        }
    }

    @Property(tries = 4000, edgeCases = EdgeCasesMode.NONE)
    void statementIsTheSameAfterPrinting(@ForAll("statements") Statement statement)
            throws SqlException {
        assertThat(Parser.parse(statement.toSql())).as(statement.toSql()).isEqualTo(statement);
    }

    @Property(tries = 500, edgeCases = EdgeCasesMode.NONE)
    void explainIsTheSameAfterPrinting(@ForAll("statements") Statement statement)
            throws SqlException {
        Explain explain = (Explain) Parser.parse("EXPLAIN " + statement.toSql());

        assertThat(explain.statement().toSql().strip()).isEqualTo(statement.toSql().strip());
        assertThat(Parser.parse(explain.toSql())).isEqualTo(explain);
    }

    @Provide
    Arbitrary<Statement> statements() {
        return AnyStatement.any();
    }

    @Provide
    Arbitrary<String> mutated() {
        Arbitrary<String> statement = Arbitraries.of(STATEMENTS);
        Arbitrary<List<Mutation>> mutations =
                Combinators.combine(
                                Arbitraries.integers().between(0, 3),
                                Arbitraries.integers().between(0, 10_000),
                                Arbitraries.integers().between(0, 12),
                                Arbitraries.of(FRAGMENTS))
                        .as(Mutation::new)
                        .list()
                        .ofMinSize(1)
                        .ofMaxSize(4);
        return Combinators.combine(statement, statement, mutations)
                .as(
                        (text, other, steps) -> {
                            String mutated = text;
                            for (Mutation step : steps) {
                                mutated = step.apply(mutated, other);
                            }
                            return mutated;
                        });
    }

    /** Parses within the time limit, which stands for JUnit's: jqwik does not know that one. */
    private static @Nullable String canonical(String sql) {
        long start = System.nanoTime();
        String canonical = canonicalOrNull(sql);
        assertThat(Duration.ofNanos(System.nanoTime() - start)).as(sql).isLessThan(SLOW);
        return canonical;
    }

    /** What the text's statement is printed as; null if it is refused as it should be. */
    static @Nullable String canonicalOrNull(String sql) {
        try {
            return Parser.parse(sql).toSql();
        } catch (SqlException e) {
            assertThat(e.sqlState()).hasSize(5);
            assertThat(e.getMessage()).isNotBlank().doesNotContain("\n").hasSizeLessThan(200);
            assertThat(e.position()).isBetween(0, sql.length() + 1);
            assertThat(rootCause(e)).as(sql).isNotInstanceOf(Error.class);
            return null;
        }
    }

    /** An Error below would be a class that is missing, or a stack that overflowed. */
    private static Throwable rootCause(Throwable failure) {
        Throwable root = failure;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        return root;
    }

    /** One change of a text: insert a fragment, delete, duplicate, or splice another in. */
    record Mutation(int kind, int place, int length, String fragment) {

        String apply(String text, String other) {
            int at = text.isEmpty() ? 0 : place % (text.length() + 1);
            int end = Math.min(text.length(), at + length);
            return switch (kind) {
                case 0 -> text.substring(0, at) + fragment + text.substring(at);
                case 1 -> text.substring(0, at) + text.substring(end);
                case 2 -> text.substring(0, end) + text.substring(at);
                default -> text.substring(0, at) + other.substring(Math.min(at, other.length()));
            };
        }
    }
}
