package io.nextval.server.execution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nextval.wire.Compile;
import io.nextval.wire.Execute;
import io.nextval.wire.Next;
import io.nextval.wire.NextByName;
import io.nextval.wire.Reserve;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Expressions around sequence functions: their requests, their refusals, and older clients. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class ExpressionsIT {
    private static final String FORMATTED =
            "SELECT ? || to_char(now(), 'CC') || '-' || lpad(nextval('%s')::text, 6, '0')";

    private final LiveNode node;
    private final Connection connection;

    ExpressionsIT(@TempDir Path directory) throws SQLException {
        node = new LiveNode(directory);
        connection = node.connect("expressions");
        run(
                "CREATE SEQUENCE untouched; CREATE SEQUENCE stepped INCREMENT 10; CREATE SEQUENCE cycling MAXVALUE 900 CYCLE; CREATE SEQUENCE down INCREMENT -1");
        run("CREATE SEQUENCE counted WITH SERIES PER YEAR");
    }

    @AfterAll
    void stop() throws SQLException {
        connection.close();
        node.close();
    }

    @Test
    void formattedCallIsOneRequest() throws SQLException {
        run("CREATE SEQUENCE strict");
        assertThat(row(FORMATTED.formatted("strict"), "INV")).isEqualTo("INV21-000001");
        long draws = draws();
        long texts = texts();
        for (int i = 2; i <= 50; i++) {
            assertThat(row(FORMATTED.formatted("strict"), "INV")).isEqualTo("INV21-%06d", i);
        }
        assertThat(draws() - draws).isEqualTo(49);
        assertThat(texts()).isEqualTo(texts);
    }

    @Test
    void formattedCallWithCacheSendsNoRequest() throws SQLException {
        run("CREATE SEQUENCE cached CACHE 100000");
        row(FORMATTED.formatted("cached"), "INV");
        long requests = draws() + texts();
        Set<String> codes = new HashSet<>();
        for (int i = 0; i < 5_000; i++) {
            codes.add(row(FORMATTED.formatted("cached"), "INV"));
        }
        assertThat(codes).hasSize(5_000);
        assertThat(draws() + texts() - requests).as("reservations of blocks").isLessThan(50);
    }

    @Test
    void concurrentFormattedCallsShareRequests() throws Exception {
        run("CREATE SEQUENCE shared");
        long draws = draws();
        Set<String> codes = ConcurrentHashMap.newKeySet();
        concurrently(
                16,
                (own, thread) -> {
                    for (int i = 0; i < 50; i++) {
                        codes.add(row(own, FORMATTED.formatted("shared"), "INV"));
                    }
                });
        assertThat(codes).hasSize(800).contains("INV21-000001", "INV21-000800");
        assertThat(draws() - draws).isLessThan(600);
    }

    @Test
    void computedNameIsCompiledOncePerName() throws SQLException {
        run("CREATE SEQUENCE doc_1; CREATE SEQUENCE doc_2");
        long texts = texts();
        for (int i = 1; i <= 20; i++) {
            assertThat(row("SELECT 'D' || nextval('doc_' || ?)", 1)).isEqualTo("D" + i);
            assertThat(row("SELECT 'D' || nextval('doc_' || ?)", 2)).isEqualTo("D" + i);
        }
        assertThat(texts() - texts).isEqualTo(3);
    }

    @Test
    void parameterOfAKeyCannotReadTheClock() throws SQLException {
        run("CREATE SEQUENCE clocked PER YEAR");
        String sql = "SELECT number_for('clocked', 'k' || ?::date, on_date => ?::date + 0)";
        assertThatThrownBy(() -> row(sql, "today", "2026-01-01"))
                .isInstanceOfSatisfying(
                        SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo("0AX00"))
                .hasMessageContaining("the current time in the key");
        assertThat(row(sql, "epoch", "today")).isEqualTo("1");
        assertThat(row(sql, "1970-01-01", "today")).isEqualTo("1");
        run("CREATE SEQUENCE worded");
        String named = "SELECT number_for('worded' || left(?::date::text, 0), ?)";
        assertThatThrownBy(() -> row(named, "today", "today"))
                .hasMessageContaining("the current time in this sequence name");
        assertThat(row(named, "2026-01-01", "today")).isEqualTo("1");
        assertThat(
                        row(
                                "SELECT number_for('worded', 'to' || ?) || left('now'::date::text, 0)",
                                "day"))
                .isEqualTo("1");
        assertThat(row("SELECT nextval('worded' || left('today'::date::text, 0))")).isEqualTo("2");
    }

    @Test
    void nameFollowsTheSessionsDate() throws SQLException {
        run("CREATE SEQUENCE zone_00; CREATE SEQUENCE zone_09 START 900");
        String sql = "SELECT nextval('zone_' || right(to_char(now(), 'TZH'), 2))";
        try (Connection own = node.connect("expressions");
                Statement statement = own.createStatement()) {
            assertThat(cells(statement.executeQuery(sql))).isEqualTo("1");
            statement.execute("SET TIME ZONE 'Asia/Tokyo'");
            assertThat(cells(statement.executeQuery(sql))).isEqualTo("900");
        }
    }

    @Test
    void batchIsOneRequestAndReturnsItsTexts() throws SQLException {
        run("CREATE SEQUENCE batched");
        try (PreparedStatement statement =
                connection.prepareStatement("SELECT ? || nextval('batched')")) {
            for (String prefix : List.of("a", "b", "c")) {
                statement.setString(1, prefix);
                statement.addBatch();
            }
            long draws = draws();
            statement.executeBatch();
            assertThat(draws() - draws).isEqualTo(1);
            assertThat(cells(statement.getGeneratedKeys())).isEqualTo("a1 b2 c3");
        }
        assertThat(row("SELECT currval('batched')")).isEqualTo("3");
    }

    @Test
    void batchOfDifferentStatementsReturnsEachNumberOrText() throws SQLException {
        run("CREATE SEQUENCE mixed");
        try (Statement statement = connection.createStatement()) {
            statement.addBatch("SELECT nextval('mixed')");
            statement.addBatch("SELECT 'N' || nextval('mixed')");
            statement.addBatch("SELECT min(nextval('mixed')) FROM generate_series(1, 2)");
            statement.executeBatch();
            assertThat(cells(statement.getGeneratedKeys())).isEqualTo("1 N2 3 4");
        }
    }

    @Test
    void dateParameterKeepsItsDayInAComputedName() throws SQLException {
        run("CREATE SEQUENCE doc_2025");
        assertThat(
                        row(
                                "SELECT nextval('doc_' || to_char(?::date, 'YYYY'))",
                                LocalDate.of(2025, 12, 31)))
                .isEqualTo("1");
        assertThat(
                        row(
                                "SELECT number_for('doc_' || to_char(?, 'YYYY'), 'k')",
                                LocalDate.of(2025, 1, 1)))
                .isEqualTo("2");
    }

    @Test
    void explainShowsTheSequenceOfAComputedName() throws SQLException {
        assertThat(row("EXPLAIN SELECT 'x' || nextval('un' || 'touched')"))
                .startsWith("Sequence public.untouched");
        assertUntouched();
    }

    @Test
    void rowsKeepTheParametersOfTheirExecution() throws SQLException {
        run("CREATE SEQUENCE lazy");
        try (PreparedStatement statement =
                connection.prepareStatement(
                        "SELECT ? || nextval('lazy') FROM generate_series(1, 1500)")) {
            statement.setString(1, "a");
            ResultSet rows = statement.executeQuery();
            statement.setString(1, "b");
            assertThat(cells(rows)).endsWith("a1499 a1500").doesNotContain("b");
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '#',
            quoteCharacter = '`',
            textBlock =
                    """
        22012 # SELECT nextval('untouched') / 0
        22012 # SELECT nextval('untouched'), 1 / 0
        22012 # SELECT currval('untouched') + nextval('untouched') % (1 - 1)
        22012 # SELECT max(nextval('untouched') / 0) FROM generate_series(1, 3)
        22012 # SELECT nextval('untouched'), setval('stepped', 1 / 0)
        22012 # SELECT number_for('untouched', 'k') / 0
        22012 # SELECT number_for('untouched', 'k' || 1 / 0)
        22004 # SELECT number_for('untouched', 'k' || NULL)
        22004 # SELECT nextval('untouched'), nextval('x' || NULL)
        22P02 # SELECT nextval('untouched') + 'x'
        22007 # SELECT date 'x' || '-' || nextval('untouched')
        22023 # SELECT format('%s %s', nextval('untouched'))
        22011 # SELECT substr(nextval('untouched')::text, 1, -1)
        0AX00 # SELECT to_char(nextval('untouched'), 'INV-000')
        0AX00 # SELECT to_char(number_for('untouched', 'k'), 'RN')
        0AX00 # SELECT CASE WHEN true THEN nextval('untouched') END
        0AX00 # SELECT coalesce(1, nextval('untouched'))
        0AX00 # SELECT number_for('untouched', 'k') + nextval('untouched')
        0AX00 # SELECT number_for('untouched', 'k' || now())
        0AX00 # SELECT number_for('untouched', 'k' || 'now'::timestamptz)
        0AX00 # SELECT number_for('untouched', (date 'Tomorrow 12:00')::text)
        0AX00 # SELECT number_for('untouched', 'k' || ('yester' || 'day')::date)
        0AX00 # SELECT number_for('untouched', 'k' || (date '2026-01-01' - 'today'))
        0AX00 # SELECT number_for('untouched', 'k' || greatest(date '2026-01-01', 'today'))
        0AX00 # SELECT number_for('untouched', to_char(date_trunc('day', 'now'), 'DD'))
        0AX00 # SELECT number_for('untouched' || left('today'::date::text, 0), 'k')
        0AX00 # SELECT advance('untouched' || left('today'::date::text, 0), 5)
        0AX00 # SELECT number_for('untouched' || left(current_date::text, 0), 'k')
        0AX00 # SELECT nextval('untouched' || g) FROM generate_series(1, 2) g
        0AX00 # SELECT nextval('untouched'), max(g) FROM generate_series(1, 2) g
        0AX00 # SELECT nextval('untouched') FROM generate_series(1, 2) g WHERE g > 1
        42601 # SELECT to_char(nextval('untouched'), '9.9.9')
        42883 # SELECT lpad(nextval('untouched'), 6, '0')
        42883 # SELECT number_for('untouched', 1 < 2)
        42P01 # SELECT nextval('untouched') + nextval('nowhere')
        54000 # SELECT lpad(nextval('untouched')::text, 100000)
        54000 # SELECT array_agg(nextval('untouched')) FROM generate_series(1, 49001)
        54000 # SELECT max(nextval('untouched')) FROM generate_series(1, 10000001)
        """)
    void refusedStatementDrawsNothing(String state, String sql) throws SQLException {
        assertFails(state, sql);
        assertUntouched();
    }

    @Test
    void refusesAnExpressionThatIsTooDeep() throws SQLException {
        assertThat(row("SELECT 0 * nextval('down')" + " + 1".repeat(190))).isEqualTo("190");
        assertFails("54001", "SELECT nextval('untouched')" + " + 1".repeat(900));
        assertUntouched();
    }

    @Test
    void parameterIsNotRoundedSilently() throws SQLException {
        assertFails("22023", "SELECT nextval('untouched') * ?", 1.5);
        assertUntouched();
    }

    @Test
    void errorAfterTheDrawReportsTheDrawnNumbers() throws SQLException {
        run("CREATE SEQUENCE overflowing START 40000");
        assertThatThrownBy(() -> row("SELECT (nextval('overflowing') + 1)::smallint"))
                .hasMessageContaining("smallint out of range")
                .hasMessageContaining("drawn 1 number of public.overflowing");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT setval('untouched', greatest(nextval('untouched'), 500))",
                "SELECT setval('untouched', greatest(currval('public.untouched'), 500))",
                "SELECT setval('untouched', nextval('untouched') + 100)",
                "SELECT setval('untouched', greatest(n, 500)) FROM nextval('untouched') n",
                "SELECT setval('untouched', greatest((SELECT last_value FROM untouched), 500), false)",
                "SELECT setval('untouched', greatest((SELECT last_value FROM stepped), 500))",
                "SELECT setval('untouched', last_value + 500) FROM untouched",
                "SELECT setval('untouched', 400) FROM untouched WHERE last_value < 500",
                "SELECT setval('stepped', greatest(last_value, 500)) FROM stepped",
                "SELECT setval('cycling', greatest(last_value, 500)) FROM cycling",
                "SELECT setval('down', -500) FROM down WHERE last_value < -500"
            })
    void setvalThatCouldMoveBackwardIsRefusedWithAHint(String sql) throws SQLException {
        assertThatThrownBy(() -> row(sql))
                .isInstanceOfSatisfying(
                        SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo("0AX00"))
                .hasMessageContaining("advance('name', n)");
        assertUntouched();
    }

    /** Each setval aims just ahead of a number that the other threads are about to pass. */
    @Test
    void forwardOnlySetvalNeverRepeatsANumberUnderConcurrentDraws() throws Exception {
        run("CREATE SEQUENCE raced");
        List<Long> drawn = Collections.synchronizedList(new ArrayList<>());
        concurrently(
                6,
                (own, thread) -> {
                    long previous = 0;
                    for (int i = 0; i < 100; i++) {
                        long number = Long.parseLong(row(own, "SELECT nextval('raced')"));
                        assertThat(number).isGreaterThan(previous);
                        drawn.add(number);
                        previous = number;
                        long aim = number + 3;
                        if (thread == 0) {
                            previous =
                                    Long.parseLong(
                                            row(
                                                    own,
                                                    "SELECT setval('raced', GREATEST((SELECT last_value FROM raced), ?))",
                                                    aim));
                            assertThat(previous).isGreaterThanOrEqualTo(aim);
                        } else if (thread == 1) {
                            assertThat(
                                            row(
                                                    own,
                                                    "SELECT setval('raced', ?) FROM raced WHERE last_value < ?",
                                                    aim,
                                                    aim))
                                    .isIn("", Long.toString(aim));
                            previous = aim;
                        }
                    }
                });
        assertThat(drawn).hasSize(600).doesNotHaveDuplicates();
    }

    @Test
    void computedKeyIsTheSameKeyAsItsText() throws SQLException {
        run("CREATE SEQUENCE keyed_7 WITH ACCOUNTS");
        assertThat(
                        row(
                                "SELECT ? || lpad(number_for('keyed_' || ?, 'order ' || ?)::text, 3, '0')",
                                "INV-",
                                7,
                                4711))
                .isEqualTo("INV-001");
        assertThat(row("SELECT number_for('keyed_7', 'order 4711')")).isEqualTo("1");
        assertThat(row("SELECT * FROM number_for('keyed_7', ? + 1)", 6)).isEqualTo("2");
        assertThat(row("SELECT number_for('keyed_7', '7')")).isEqualTo("2");
        assertThat(row("SELECT number_for('keyed_7', ('\\x' || upper(?))::bytea)", "0a"))
                .isEqualTo("3");
        assertThat(row("SELECT number_for('keyed_7', ?)", (Object) new byte[] {10})).isEqualTo("3");
        assertThat(row("SELECT settle('keyed_' || ?, ? - 1)", 7, 2)).isEqualTo("1");
        assertThat(row("SELECT void('keyed_7', 2, 'order ' || ? || ' cancelled')", 7))
                .isEqualTo("1");
        assertThat(row("SELECT settled('keyed_' || ?)", 7)).isEqualTo("2");
    }

    @Test
    void counterCallTakesComputedArgumentsAndAnExpressionAround() throws SQLException {
        run("CREATE SEQUENCE inv_7 WITH SERIES PER YEAR FORMAT '{series}/{YYYY}/{N:3}'");
        assertThat(
                        row(
                                "SELECT nextcode('inv_' || ?, series => 't' || ?, on_date => make_date(?, 3, 31))",
                                7,
                                1,
                                2025))
                .isEqualTo("t1/2025/001");
        String keyed =
                "SELECT upper(nextcode('inv_7', series => 't1', on_date => ?::date - 1, key => 'o' || ?)) || ?";
        assertThat(row(keyed, "2026-01-01", 5, "!")).isEqualTo("T1/2025/002!");
        assertThat(row(keyed, "2026-01-01", 5, "?")).isEqualTo("T1/2025/002?");
        assertThat(
                        row(
                                "SELECT setval('inv_7', 40 + 1, series => 't1', on_date => '2025-05-05') * 2"))
                .isEqualTo("82");
        assertThat(
                        row(
                                "SELECT 'next: ' || peekcode('inv_7', series => lower('T1'), on_date => '2025-05-05')"))
                .isEqualTo("next: t1/2025/042");
        assertThat(
                        row(
                                "SELECT lpad(nextval('inv_7', series => 't1', on_date => '2025-05-05')::text, 4, '0')"))
                .isEqualTo("0042");
    }

    @Test
    void computedDateIsInTheSessionsTimeZone() throws SQLException {
        run("CREATE SEQUENCE daily PER DAY FORMAT '{YYYY}-{MM}-{DD}/{N}'");
        try (Connection own = node.connect("expressions");
                Statement statement = own.createStatement()) {
            statement.execute("SET TIME ZONE '+14:00'");
            assertThat(
                            row(
                                    own,
                                    "SELECT nextcode('daily', on_date => timestamptz '2020-12-31 12:00+00'::date)"))
                    .isEqualTo("2021-01-01/1");
            LocalDate before = LocalDate.now(ZoneOffset.ofHours(14));
            assertThat(row(own, "SELECT nextcode('daily', on_date => current_date)"))
                    .isIn(before + "/1", before.plusDays(1) + "/1");
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '#',
            quoteCharacter = '`',
            textBlock =
                    """
        22012 # nextval('counted', series => 't', on_date => '2026-01-01') / 0
        22004 # nextval('counted', series => 't' || NULL, on_date => '2026-01-01')
        22008 # nextval('counted', series => 't', on_date => make_date(2026, 2, 30))
        42883 # nextval('counted', series => 't', on_date => now())
        0AX00 # number_for('counted', 'k', series => to_char(now(), 'YY'), on_date => '2026-01-01')
        0AX00 # number_for('counted', 'k', series => 'today'::date::text, on_date => '2026-01-01')
        0AX00 # nextcode('counted', series => 't', on_date => '2026-01-01', key => 'k' || 'now'::timestamp)
        0AX00 # nextcode('counted' || left('now'::date::text, 0), series => 't', on_date => '2026-01-01')
        0AX00 # nextval('counted', series => 't', on_date => '2026-01-01') + nextval('untouched')
        0AX00 # coalesce(1, nextval('counted', series => 't', on_date => '2026-01-01'))
        """)
    void refusedCounterCallCreatesNoCounter(String state, String call) throws SQLException {
        assertFails(state, "SELECT " + call);
        assertThat(row("SELECT count(*) FROM nextval.series WHERE sequence_name = 'counted'"))
                .isEqualTo("0");
    }

    private interface Work {
        void run(Connection own, int thread) throws SQLException;
    }

    private void concurrently(int threads, Work work) throws Exception {
        List<Callable<Boolean>> tasks = new ArrayList<>();
        for (int i = 0; i < threads; i++) {
            int thread = i;
            tasks.add(
                    () -> {
                        try (Connection own = node.connect("expressions")) {
                            work.run(own, thread);
                            return true;
                        }
                    });
        }
        ExecutorService pool = Executors.newFixedThreadPool(threads);
        try {
            for (Future<Boolean> done : pool.invokeAll(tasks)) {
                assertThat(done.get()).isTrue();
            }
        } finally {
            pool.shutdownNow();
        }
    }

    private long draws() {
        return node.asked(Next.class) + node.asked(NextByName.class) + node.asked(Reserve.class);
    }

    private long texts() {
        return node.asked(Compile.class) + node.asked(Execute.class);
    }

    private void assertFails(String state, String sql, Object... parameters) {
        assertThatThrownBy(() -> row(sql, parameters))
                .isInstanceOfSatisfying(
                        SQLException.class,
                        e -> assertThat(e.getSQLState()).as(e.getMessage()).isEqualTo(state));
    }

    private void assertUntouched() throws SQLException {
        assertThat(row("SELECT last_value, is_called FROM untouched")).isEqualTo("1 false");
    }

    private void run(String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private String row(String sql, Object... parameters) throws SQLException {
        return row(connection, sql, parameters);
    }

    private static String row(Connection on, String sql, Object... parameters) throws SQLException {
        try (PreparedStatement statement = on.prepareStatement(sql)) {
            for (int i = 0; i < parameters.length; i++) {
                statement.setObject(i + 1, parameters[i]);
            }
            return cells(statement.executeQuery());
        }
    }

    private static String cells(ResultSet rows) throws SQLException {
        List<String> cells = new ArrayList<>();
        while (rows.next()) {
            for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) {
                cells.add(rows.getString(i));
            }
        }
        return String.join(" ", cells);
    }
}
