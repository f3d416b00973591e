package io.nextval.server.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nextval.server.config.ServerLimits;
import io.nextval.server.query.value.QueryException;
import io.nextval.server.query.value.QueryLimits;
import io.nextval.sql.Parser;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.statement.Query;
import io.nextval.sql.statement.Statement;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.lang.management.ManagementFactory;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;

/** Queries of the shapes that take longest to plan, as large as the limits let them be. */
@Timeout(120)
final class WorstQueriesTest {
    /**
     * Processor time for one query: the planner's deadline, and as much again for parsing and for
     * the steps that do not check the deadline.
     */
    private static final Duration SLOW = Duration.ofMillis(2 * QueryLimits.PLAN_MILLIS_MAX);

    /** On a slow machine, a query with this many copies of a part may reach the deadline. */
    private static final int SIZE_THAT_MAY_TIME_OUT = 990;

    private static final String TIMED_OUT = "planning the query takes longer than 5000 ms";

    private static final int SMALL_STACK_BYTES = 256 * 1024;
    private static final String WIDE = "information_schema.columns";

    /** A pattern is head@repeated@separator@middle@repeated@tail; # is the number of a copy. */
    private static String text(String pattern, int times) {
        String[] parts = pattern.replace("WIDE", WIDE).split("@", -1);
        StringBuilder text = new StringBuilder(parts[0]);
        repeat(text, parts[1], parts[2], times);
        text.append(parts[3]);
        repeat(text, parts[4], parts[2], times);
        return text.append(parts[5]).toString();
    }

    private static void repeat(StringBuilder text, String part, String separator, int times) {
        for (int i = 0; i < times; i++) {
            text.append(i == 0 || part.isEmpty() ? "" : separator);
            text.append(part.replace("#", Integer.toString(i)));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT count(*) FROM @WIDE a#@,@@@",
                "SELECT * FROM @WIDE a#@,@@@",
                "SELECT * FROM WIDE b @NATURAL FULL JOIN WIDE a#@ @@@",
                "SELECT 1 FROM s @JOIN s a# USING (last_value)@ @@@",
                "SELECT 1 FROM s a @LEFT JOIN WIDE a# ON TRUE@ @@@",
                "@SELECT * FROM WIDE@ UNION @@@",
                "@SELECT 1@ EXCEPT @@@",
                "SELECT @*@,@ FROM WIDE@@",
                "SELECT @*@,@ FROM (SELECT @*@ FROM WIDE) a",
                "SELECT @(SELECT count(*) FROM s)@,@@@",
                "SELECT @last_value + #@,@ FROM s@@",
                "SELECT @last_value AS c#@,@ FROM s ORDER BY @c#@",
                "SELECT DISTINCT @last_value + #@,@ FROM s@@",
                "SELECT @last_value + 1 AS c#@,@ FROM s GROUP BY @c#@",
                "SELECT @sum(last_value + #)@,@ FROM s@@",
                "SELECT @lower('a')@,@@@",
                "SELECT 1 FROM s HAVING @sum(last_value + #) > 0@ AND @@@",
                "SELECT 1 FROM s GROUP BY CUBE(@last_value + #@,@)@@",
                "SELECT @sum(last_value) OVER (PARTITION BY log_cnt)@,@ FROM s@@",
                "SELECT CASE @WHEN last_value = # THEN # @ @ END FROM s@@",
                "SELECT CASE last_value @WHEN # THEN 'a' @ @ END FROM s@@",
                "SELECT 1 FROM s WHERE last_value IN (@#@,@)@@",
                "SELECT 1 FROM s WHERE last_value = ANY (ARRAY[@#@,@])@@",
                "SELECT 1 FROM s WHERE last_value <> ALL ('{@#@,@}')@@",
                "SELECT @last_value@ || 'a' || @@@ FROM s",
                "SELECT @'s'::regclass@,@@@",
                "SELECT 1 FROM @generate_series(1, 2) a#@,@@@",
                "SELECT 1 FROM s WHERE (last_value, log_cnt) IN (@(#, 1)@,@)@@",
                "SELECT 1 FROM s WHERE last_value + log_cnt + 1 + 2 IN (@#@,@)@@",
                "SELECT 1 FROM s WHERE @last_value = #@ OR @@@",
                "SELECT @last_value@ + @ FROM s@@",
                "SELECT * FROM (VALUES @(#, 'a')@,@) v@@",
            })
    @Tag("thorough")
    @Tag("nightly")
    void noLongQueryIsSlowToPlan(String pattern) throws Exception {
        assertPlannedInTime(pattern, 9_990, 1660, 990, 490, 330, 160, 120, 82, 62, 40);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT * FROM @(SELECT * FROM @@WIDE@) t#@",
                "@SELECT a + b AS a, a - b AS b FROM (@@SELECT last_value a, log_cnt b FROM s"
                        + "@) t# WHERE a > b@",
                "SELECT @(SELECT @@1@)@",
                "SELECT 1 FROM s WHERE @last_value IN (SELECT log_cnt FROM s WHERE @@TRUE@)@",
                "SELECT @coalesce(@@last_value@, 1)@ FROM s",
                "SELECT @nullif(@@last_value@, 1)@ FROM s",
                "SELECT @(@@is_called@ IN (TRUE, FALSE))@ FROM s",
                "SELECT @(@@last_value::text@ BETWEEN 'a' AND 'b')::text@ FROM s",
                "SELECT @(@@is_called@ IS NOT DISTINCT FROM TRUE)@ FROM s",
                "SELECT @CASE @@last_value@ WHEN 1 THEN 2 WHEN 3 THEN 4 END@ FROM s",
                "SELECT @abs(@@last_value@)@ FROM s",
            })
    @Tag("thorough")
    @Tag("nightly")
    void noDeepQueryIsSlowToPlan(String pattern) throws Exception {
        assertPlannedInTime(pattern, 63, 60, 31, 14, 12, 8, 4);
    }

    /** Down to the largest that the limits let through, which takes longest. */
    private static void assertPlannedInTime(String pattern, int... sizes)
            throws InterruptedException {
        for (int size : sizes) {
            Object outcome = assertPlannedInTime(text(pattern, size));
            if (size < SIZE_THAT_MAY_TIME_OUT) {
                assertThat(outcome).as("%d copies in %s", size, pattern).isNotEqualTo(TIMED_OUT);
            }
            if (outcome.equals("planned")) {
                return;
            }
        }
    }

    private static Object assertPlannedInTime(String sql) throws InterruptedException {
        AtomicReference<@Nullable Object> outcome = new AtomicReference<>();
        AtomicReference<Duration> time = new AtomicReference<>(Duration.ZERO);
        Runnable plan =
                () -> {
                    outcome.set(plan(sql));
                    time.set(
                            Duration.ofNanos(
                                    ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime()));
                };
        Thread thread = new Thread(null, plan, "plan", QueryLimits.STACK_BYTES);
        thread.start();
        thread.join();
        assertThat(outcome.get())
                .as(() -> sql.substring(0, Math.min(200, sql.length())))
                .isIn("planned", TIMED_OUT, "54000", "54001", "54011", "0AX00");
        assertThat(time.get()).isPositive().isLessThan(SLOW);
        return Objects.requireNonNull(outcome.get());
    }

    private static Object plan(String sql) {
        try {
            Statement statement = Parser.parse(sql);
            if (statement instanceof Query query) {
                new PlanCache().plan(query, "public");
            }
            return "planned";
        } catch (SqlException e) {
            return e.sqlState();
        } catch (QueryException e) {
            return TIMED_OUT.equals(e.getMessage()) ? TIMED_OUT : e.sqlState();
        } catch (Throwable e) {
            return e;
        }
    }

    /** Uses a clock that jumps, because on a fast machine no query reaches the deadline. */
    @Test
    void planningEndsAtItsDeadline() throws SqlException {
        Query query = (Query) Parser.parse("SELECT a.name FROM nextval.sequences a");
        long limit = ServerLimits.PLAN_MILLIS.value();
        assertThat(plansThatTake(limit).plan(query, "public")).isNotNull();

        assertThatExceptionOfType(QueryException.class)
                .isThrownBy(() -> plansThatTake(limit + 1).plan(query, "public"))
                .withMessage(TIMED_OUT)
                .satisfies(e -> assertThat(e.sqlState()).isEqualTo("54001"));
    }

    private static PlanCache plansThatTake(long millis) {
        AtomicLong looks = new AtomicLong();
        return new PlanCache(() -> looks.getAndIncrement() == 0 ? 0 : millis * 1_000_000);
    }

    @Test
    void aStackThatIsTooSmallIsAnErrorOfTheQuery() throws InterruptedException {
        AtomicReference<@Nullable Object> outcome = new AtomicReference<>();
        String sql = "SELECT 1" + " + last_value".repeat(900) + " FROM s";
        Thread thread =
                new Thread(null, () -> outcome.set(plan(sql)), "small-stack", SMALL_STACK_BYTES);
        thread.start();
        thread.join();
        assertThat(outcome.get()).isEqualTo("54001");
        assertThat(plan("SELECT 1 FROM s")).isEqualTo("planned");
    }

    @Test
    void deepQueriesAreDescribedFromAThreadWithASmallStack() throws Exception {
        AtomicReference<@Nullable Object> outcome = new AtomicReference<>();
        Statement deep = Parser.parse("SELECT 1" + " + last_value".repeat(900) + " FROM orders");
        try (CatalogQueries queries = new CatalogQueries(new ListedSource(), Clock.systemUTC())) {
            Runnable describe =
                    () -> {
                        try {
                            outcome.set(
                                    queries.describe(deep, ListedSource.SESSION)
                                            .columns()
                                            .toString());
                        } catch (SqlException e) {
                            outcome.set(e);
                        }
                    };
            Thread thread = new Thread(null, describe, "small-stack", SMALL_STACK_BYTES);
            thread.start();
            thread.join();
        }
        assertThat(outcome.get()).isEqualTo("[ResultColumn[label=?column?, typeName=int8]]");
    }

    @Test
    void anyFailureOfPlanningIsAnErrorOfTheQuery() throws SqlException {
        List<Throwable> failures =
                List.of(
                        new NoClassDefFoundError("x"),
                        new AssertionError("x"),
                        new IllegalStateException("x"));
        Statement query = Parser.parse("SELECT id FROM nextval.nodes");
        for (Throwable failure : failures) {
            PlanCache plans =
                    new PlanCache(
                            (text, schema) -> {
                                if (failure instanceof Error error) {
                                    throw error;
                                }
                                throw (RuntimeException) failure;
                            });
            try (CatalogQueries queries =
                    new CatalogQueries(new ListedSource(), Clock.systemUTC(), plans)) {
                assertThatExceptionOfType(SqlException.class)
                        .isThrownBy(() -> queries.describe(query, ListedSource.SESSION))
                        .satisfies(e -> assertThat(e.sqlState()).isEqualTo("XX000"));
                assertThatThrownBy(
                                () ->
                                        queries.run(query, new ArrayList<>(), ListedSource.SESSION)
                                                .get(20, TimeUnit.SECONDS))
                        .isInstanceOf(ExecutionException.class)
                        .cause()
                        .isInstanceOf(SqlException.class)
                        .hasMessageContaining(failure.getClass().getName());
            }
        }
    }
}
