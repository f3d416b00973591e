package io.nextval.server.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.nextval.testkit.Sql;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Dumps, imports and reconciliations of sequences with series and periods. */
@Timeout(180)
@Tag("thorough")
@Tag("nightly")
final class CounterBackupIT {
    private static final String OLD = "jdbc:nextval:mem:counters-old";
    private static final String HERE = "jdbc:nextval:mem:counters-here";
    private static final String YEARLY = "WITH SERIES PER YEAR FORMAT '{YYYY}-{MM}/{N:4}'";

    /** Tests share the two nodes, and each has a sequence of its own. */
    private final String name = "s" + UUID.randomUUID().toString().replace("-", "");

    @TempDir private Path directory = Path.of("");

    private void run(String url, String... statements) throws SQLException {
        for (String sql : statements) {
            Sql.execute(url, sql.replace("$s", name));
        }
    }

    private List<String> rows(String url, String sql) throws SQLException {
        return Sql.rows(url, sql.replace("$s", name));
    }

    private String code(String url, String series, String date, String key) throws SQLException {
        return rows(
                        url,
                        "SELECT nextcode('$s', series => '"
                                + series
                                + "', on_date => '"
                                + date
                                + (key.isEmpty() ? "')" : "', key => '" + key + "')"))
                .get(0);
    }

    private String dump(String url, long margin) {
        String file = directory.resolve(UUID.randomUUID() + ".sql").toString();
        Run.of("dump", url, "-o", file, "--margin=" + margin).done();
        return file;
    }

    private Run load(String from, String... more) {
        return Run.of(
                Stream.concat(
                                Stream.of(
                                        "import",
                                        "--from",
                                        from,
                                        "--to",
                                        HERE,
                                        "--include",
                                        name + "*"),
                                Stream.of(more))
                        .toArray(String[]::new));
    }

    /** Imports with a margin of 10. */
    private Run load(boolean live) {
        return live ? load(OLD, "--margin=10") : load(dump(OLD, 4), "--margin=6");
    }

    private static List<String> everything(String url) throws SQLException {
        List<String> all = new ArrayList<>();
        for (String view :
                List.of(
                        "* FROM nextval.series",
                        "* FROM nextval.numbers",
                        "* FROM nextval.sequence_usage",
                        "name, start_value, with_series, per, starting_month, time_zone, format, closed_before, new_counters_skip, comment FROM nextval.sequences")) {
            all.addAll(Sql.rows(url, "SELECT " + view).stream().sorted().toList());
        }
        return all;
    }

    @Test
    void aDumpWithoutMarginRestoresEveryKindOfCounterExactly() throws SQLException {
        String from = OLD + "-all";
        String to = HERE + "-all";
        run(
                from,
                "CREATE SEQUENCE $s WITH SERIES PER YEAR STARTING MONTH 4 TIME ZONE 'Asia/Kolkata' FORMAT '{series}/{YY}/{N:4}' MAXVALUE 9999 WITH ACCOUNTS",
                "COMMENT ON SEQUENCE $s IS ' NEW COUNTERS SKIP 5'",
                "SELECT nextcode('$s', series => 'a''b;\n-- é', on_date => '2026-05-01', key => 'k')",
                "SELECT nextcode('$s', series => 'closed', on_date => '2025-05-01', key => 'k')",
                "SELECT nextcode('$s', series => 'freed', on_date => '2025-05-01', key => 'k')",
                "SELECT settle('$s', 1, series => 'freed', on_date => '2025-05-01')",
                "SELECT forget('$s', 1, series => 'freed', on_date => '2025-05-01')",
                "SELECT advance('$s', 9999, 'paper', series => 'ended', on_date => '2026-05-01')",
                "SELECT advance('$s', 4500, 'paper', series => 'long', on_date => '2026-05-01')",
                "ALTER SEQUENCE $s CLOSE BEFORE '2026-04-15'",
                "ALTER SEQUENCE $s QUOTA COUNTERS 2",
                "CREATE SEQUENCE dated FORMAT '{YYYY}{MM}{DD}-{N:1}' WITH ACCOUNTS",
                "SELECT nextcode('dated', on_date => '2026-05-06', key => 'k')",
                "CREATE SEQUENCE down WITH SERIES INCREMENT -3",
                "SELECT nextval('down', series => 'x')",
                "CREATE SEQUENCE plain FORMAT 'P-{N:3}'",
                "CREATE SEQUENCE unused PER DAY",
                "CREATE SEQUENCE many WITH SERIES");
        // More accounts and more counters than a page has, with series that fill a statement.
        for (int first = 1; first <= 4000; first += 1000) {
            run(
                    from,
                    "SELECT void('$s', "
                            + IntStream.range(first, first + 1000)
                                    .mapToObj(Integer::toString)
                                    .collect(Collectors.joining(","))
                            + ", 'unused', series => 'long', on_date => '2026-05-01')");
        }
        run(from, "SELECT forget('$s', 7, series => 'long', on_date => '2026-05-01')");
        for (int first = 0; first < 2400; first += 400) {
            run(
                    from,
                    IntStream.range(first, first + 400)
                            .mapToObj(
                                    i ->
                                            "('"
                                                    + "''".repeat(59)
                                                    + i
                                                    + "', NULL, "
                                                    + (i + 1)
                                                    + ", "
                                                    + (i % 2 == 0)
                                                    + ")")
                            .collect(
                                    Collectors.joining(
                                            ", ", "ALTER SEQUENCE many ADVANCE COUNTERS ", "")));
        }

        Run load = Run.of("sql", to, "-q", "-f", dump(from, 0)).done();

        assertThat(load.err()).doesNotContain("WARNING", "NEW COUNTERS SKIP");
        assertThat(everything(to)).hasSizeGreaterThan(6400).isEqualTo(everything(from));
        assertThat(code(to, "freed", "2027-01-01", "k")).isEqualTo("freed/25/0001");
        assertThat(rows(to, "SELECT nextcode('dated', on_date => '2030-01-01', key => 'k')"))
                .containsExactly("20260506-1");
        assertThat(rows(to, "SELECT nextcode('plain')")).containsExactly("P-001");

        // The first copy is the old cluster now; its margin adds to the next one.
        run(to, "ALTER SEQUENCE down NEW COUNTERS SKIP 5");
        load = Run.of("sql", to + "-again", "-q", "-f", dump(to, 10)).done();
        assertThat(load.err()).contains("NEW COUNTERS SKIP 0");
        assertThat(rows(to + "-again", "SELECT nextval('down', series => 'x')"))
                .containsExactly("-34");
        assertThat(rows(to + "-again", "SELECT nextval('down', series => 'new')"))
                .containsExactly("-46");
        assertThat(
                        rows(
                                to + "-again",
                                "SELECT last_value FROM nextval.series WHERE series = 'closed'"))
                .containsExactly("1");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anImportIntoASequenceInUseMovesNoCounterBack(boolean live) throws SQLException {
        run(OLD, "CREATE SEQUENCE $s WITH ACCOUNTS " + YEARLY);
        run(
                HERE,
                "CREATE SEQUENCE $s WITH ACCOUNTS " + YEARLY,
                "ALTER SEQUENCE $s ADVANCE COUNTERS ('ahead', '2026-01-01', 500), ('behind', '2026-01-01', 2)",
                "ALTER SEQUENCE $s CLOSE BEFORE '2025-01-01'");
        run(
                OLD,
                "ALTER SEQUENCE $s ADVANCE COUNTERS ('ahead', '2026-01-01', 7), ('behind', '2026-01-01', 70)");
        code(OLD, "missing", "2026-03-04", "k");
        code(OLD, "missing", "2024-03-04", "closed here");
        code(OLD, "missing", "2025-03-04", "closed there");
        run(OLD, "ALTER SEQUENCE $s CLOSE BEFORE '2026-01-01'");
        code(HERE, "own", "2026-05-06", "k");
        List<String> before = everything(HERE);

        assertThat(load(live ? OLD : dump(OLD, 10), "--dry-run").done().out())
                .contains("would be moved on");
        assertThat(everything(HERE)).isEqualTo(before);
        Run first = load(live).done();
        assertThat(first.out()).contains("moved on: 5 counters;", "new counters skip 10 values");
        assertThat(first.err()).contains("NEW COUNTERS SKIP 0");
        List<String> after = everything(HERE);
        assertThat(load(live).done().out()).contains("left alone");
        assertThat(everything(HERE)).isEqualTo(after);

        assertThat(code(HERE, "ahead", "2026-02-01", "")).isEqualTo("2026-02/0501");
        assertThat(code(HERE, "behind", "2026-02-01", "")).isEqualTo("2026-02/0081");
        assertThat(code(HERE, "missing", "2026-02-01", "")).isEqualTo("2026-02/0012");
        assertThat(code(HERE, "own", "2026-02-01", "")).isEqualTo("2026-02/0011");
        assertThat(code(HERE, "unknown", "2026-02-01", "")).isEqualTo("2026-02/0011");
        assertThat(code(HERE, "missing", "2027-01-01", "k")).isEqualTo("2026-03/0001");
        assertThat(code(HERE, "missing", "2027-01-01", "closed here")).isEqualTo("2024-03/0001");
        assertThat(
                        rows(
                                HERE,
                                "SELECT period_start, number, last_number, state FROM nextval.numbers WHERE sequence_name = '$s' AND series = 'missing' ORDER BY 1, 2"))
                .containsExactly(
                        "2024-01-01|1|1|open",
                        "2025-01-01|1|1|open",
                        "2026-01-01|1|1|open",
                        "2026-01-01|2|11|skipped",
                        "2026-01-01|12|12|open");
        assertThat(rows(HERE, "SELECT closed_before FROM nextval.sequences WHERE name = '$s'"))
                .containsExactly("2026-01-01");
    }

    /** A sequence's options in the source and in the target, and what the import must report. */
    private record Conflict(String there, String here, String message) {}

    @Test
    void anImportReportsConflictsAndChangesNothing() throws SQLException {
        String accounts = YEARLY + " WITH ACCOUNTS";
        Map<String, Conflict> conflicts =
                Map.ofEntries(
                        Map.entry(
                                "per",
                                new Conflict(
                                        YEARLY,
                                        "WITH SERIES PER MONTH",
                                        "PER MONTH in the cluster")),
                        Map.entry(
                                "format",
                                new Conflict(
                                        "WITH SERIES FORMAT 'A{N:1}'",
                                        "WITH SERIES FORMAT 'B{N:1}'",
                                        "'A{N:1}' in the source")),
                        Map.entry(
                                "text",
                                new Conflict(
                                        "FORMAT 'A{N:1}'",
                                        "FORMAT 'B{N:1}'",
                                        "'B{N:1}' in the cluster")),
                        Map.entry(
                                "series",
                                new Conflict(
                                        accounts,
                                        "WITH ACCOUNTS",
                                        "no SERIES, PER or FORMAT in the cluster")),
                        Map.entry(
                                "plain",
                                new Conflict(
                                        "",
                                        "PER DAY TIME ZONE 'UTC'",
                                        "no SERIES, PER or FORMAT in the source")),
                        Map.entry(
                                "step",
                                new Conflict(
                                        YEARLY,
                                        YEARLY + " INCREMENT 2",
                                        "INCREMENT is 2 in the cluster")),
                        Map.entry(
                                "start",
                                new Conflict(
                                        YEARLY, YEARLY + " START 5", "START at 5 in the cluster")),
                        Map.entry(
                                "bound",
                                new Conflict(YEARLY, YEARLY + " MAXVALUE 5", "MAXVALUE 5")),
                        Map.entry("key", new Conflict(YEARLY, YEARLY, "number 1 has another key")),
                        Map.entry("date", new Conflict(YEARLY, YEARLY, "has another date")),
                        Map.entry(
                                "account",
                                new Conflict(
                                        accounts,
                                        accounts,
                                        "number 1 was drawn with no key here")));
        for (Map.Entry<String, Conflict> each : conflicts.entrySet()) {
            run(OLD, "CREATE SEQUENCE $s_" + each.getKey() + " " + each.getValue().there());
            run(HERE, "CREATE SEQUENCE $s_" + each.getKey() + " " + each.getValue().here());
            if (each.getValue().there().startsWith(YEARLY)) {
                run(OLD, draw(each.getKey(), "2026-03-04", ", key => 'k'"));
            }
        }
        run(
                HERE,
                draw("key", "2026-03-04", ", key => 'other'"),
                draw("date", "2027-03-04", ", key => 'k'"),
                draw("account", "2026-03-04", ""));
        List<String> before = everything(HERE);

        for (boolean live : List.of(false, true)) {
            Run run = load(live);
            assertThat(run.exitCode()).as(run.out() + run.err()).isOne();
            conflicts.forEach(
                    (suffix, conflict) ->
                            assertThat(run.out().lines())
                                    .filteredOn(
                                            line ->
                                                    line.matches(
                                                            ".*" + name + "_" + suffix + "[ :].*"))
                                    .filteredOn(line -> !line.endsWith("failed: see below"))
                                    .singleElement()
                                    .asString()
                                    .contains("failed: ", conflict.message()));
        }
        assertThat(everything(HERE)).isEqualTo(before);
    }

    private static String draw(String suffix, String date, String more) {
        return "SELECT nextcode('$s_"
                + suffix
                + "', series => 'acme', on_date => '"
                + date
                + "'"
                + more
                + ")";
    }

    @Test
    void anotherDatabasesPositionIsNotImportedIntoCounters() throws Exception {
        run(HERE, "CREATE SEQUENCE $s PER YEAR TIME ZONE 'UTC'");
        Path script =
                Files.writeString(
                        directory.resolve("other.sql"), "CREATE SEQUENCE " + name + " START 70;\n");

        Run run = load(script.toString(), "--assume-unused", "--margin=0");

        assertThat(run.exitCode()).isOne();
        assertThat(run.out()).contains("ADVANCE COUNTERS");
        assertThat(Sql.next(HERE, name)).isOne();
    }

    @Test
    void anInterruptedLoadRestartsNoCounterAndAnImportFinishesIt() throws Exception {
        run(
                OLD,
                "CREATE SEQUENCE $s " + YEARLY,
                "COMMENT ON SEQUENCE $s IS 'kept'",
                "ALTER SEQUENCE $s QUOTA COUNTERS 9");
        code(OLD, "acme", "2026-03-04", "");
        String file = dump(OLD, 10);
        for (String sql :
                Files.readAllLines(Path.of(file)).stream()
                        .filter(line -> line.contains(name))
                        .limit(1)
                        .toList()) {
            run(HERE, sql);
        }
        assertThat(
                        Sql.failure(
                                        HERE,
                                        "SELECT nextval('"
                                                + name
                                                + "', series => 'acme', on_date => '2026-03-04')")
                                .getMessage())
                .contains("is still being loaded");

        load(file).done();

        assertThat(code(HERE, "acme", "2026-03-04", "")).isEqualTo("2026-03/0012");
        assertThat(rows(HERE, "SELECT comment FROM nextval.sequences WHERE name = '$s'"))
                .containsExactly("kept");
        assertThat(
                        rows(
                                HERE,
                                "SELECT counters_quota FROM nextval.sequence_usage WHERE name = '$s'"))
                .containsExactly("9");
    }

    @Test
    void aDumpHasTheCounterOfEveryKeyWhileClientsCreateCounters() throws Exception {
        run(OLD, "CREATE SEQUENCE $s " + YEARLY);
        code(OLD, "t0", "2026-03-04", "k");
        AtomicBoolean dumped = new AtomicBoolean();
        CompletableFuture<Integer> client =
                CompletableFuture.supplyAsync(
                        () -> assertDoesNotThrow(() -> createCountersUntil(dumped)));
        String file;
        try {
            file = dump(OLD, 0);
        } finally {
            dumped.set(true);
        }
        assertThat(client.join()).as("counters created during the dump").isGreaterThan(1);

        load(file).done();

        assertThat(code(HERE, "t0", "2027-01-01", "k")).isEqualTo("2026-03/0001");
        run(OLD, "DROP SEQUENCE $s");
        run(HERE, "DROP SEQUENCE $s");
    }

    private int createCountersUntil(AtomicBoolean stop) throws SQLException {
        int count = 0;
        try (Connection connection = DriverManager.getConnection(OLD);
                PreparedStatement draw =
                        connection.prepareStatement(
                                "SELECT nextcode('"
                                        + name
                                        + "', series => ?, on_date => '2026-03-04', key => 'k')")) {
            while (!stop.get()) {
                draw.setString(1, "t" + ++count);
                draw.executeQuery().close();
            }
        }
        return count;
    }

    private Run reconcile(String csv, String... more) throws IOException {
        Path file = Files.writeString(directory.resolve("pairs.csv"), csv);
        return Run.of(
                Stream.concat(
                                Stream.of(
                                        "reconcile",
                                        HERE,
                                        "--sequence",
                                        name,
                                        "--documents",
                                        file.toString()),
                                Stream.of(more))
                        .toArray(String[]::new));
    }

    @ParameterizedTest
    @ValueSource(strings = {"CACHE 1", "WITH ACCOUNTS"})
    void reconcileLoadsTheKeysOfKnownUnknownAndClosedCounters(String options) throws Exception {
        run(
                OLD,
                "CREATE SEQUENCE $s " + YEARLY + " " + options,
                "ALTER SEQUENCE $s CLOSE BEFORE '2026-01-01'");
        code(OLD, "acme", "2026-03-04", "a");
        load(dump(OLD, 10)).done();
        List<String> before = everything(HERE);
        String header = "key,number,series,on_date\nok,5,acme,2026-06-01\n";
        for (Map.Entry<String, String> conflict :
                Map.of(
                                "a,1,acme,2027-03-04", "the key already has the date 2026-03-04",
                                "a,1,acme,2026-04-04", "the key already has the date 2026-03-04",
                                "z,1,acme,2026-12-31",
                                        options.equals("CACHE 1")
                                                ? "the number already has another key"
                                                : "was drawn with the key \"a\"",
                                "ok,5,acme,2027-06-01", "the key already has the date 2026-06-01",
                                "z,5,acme,2026-07-01",
                                        "pairs.csv:2 has number 5 too, with another key",
                                "z,12,acme,2026-07-01",
                                        "12, series => 'acme', on_date => '2026-07-01')",
                                "z,11,beta,2026-07-01",
                                        "11, series => 'beta', on_date => '2026-07-01')")
                        .entrySet()) {
            Run run = reconcile(header + conflict.getKey());
            assertThat(run.exitCode()).as(run.err()).isOne();
            assertThat(run.err()).contains(conflict.getValue());
        }
        assertThat(reconcile("key,number\nz,3\n").err()).contains("--series-column");
        assertThat(reconcile(header + "z,3,acme,01.07.2026").err())
                .contains(":3: ", "is not a valid date");
        assertThat(reconcile(header + "z,3,,2026-07-01").err())
                .contains(":3: series must not be empty");
        assertThat(
                        reconcile(
                                        "key,text,series,date\nz,2026-08/0003,acme,2026-07-01",
                                        "--code-column=text")
                                .err())
                .contains(":2: ", "FORMAT");
        assertThat(everything(HERE)).isEqualTo(before);

        String csv =
                """
                tenant;day;order;invoice
                acme;2026-03-30;a;2026-03/0001
                acme;2026-05-06;b;2026-05/0002
                acme;2027-01-02;c;2027-01/0002
                beta;2026-05-06;b;2026-05/0010
                beta;2025-05-06;old;2025-05/12345
                """;
        String[] columns = {
            "--series-column=tenant",
            "--date-column=2",
            "--key-column=order",
            "--code-column=invoice"
        };
        assertThat(reconcile(csv, columns).done().out()).contains("loaded: 4; already known: 1");
        assertThat(reconcile(csv, columns).done().out()).contains("loaded: 0; already known: 5");

        for (String line : csv.lines().skip(1).toList()) {
            String[] cells = line.split(";", -1);
            assertThat(code(HERE, cells[0], "2030-01-01", cells[2])).isEqualTo(cells[3]);
        }
        run(HERE, "ALTER SEQUENCE $s NEW COUNTERS SKIP 0");
        assertThat(code(HERE, "beta", "2026-07-01", "")).isEqualTo("2026-07/0011");
        assertThat(code(HERE, "gamma", "2026-07-01", "")).isEqualTo("2026-07/0001");
        assertThat(
                        rows(
                                HERE,
                                "SELECT number, last_number, state, on_date FROM nextval.numbers WHERE sequence_name = '$s' AND series = 'beta' ORDER BY 1"))
                .isEqualTo(
                        options.equals("CACHE 1")
                                ? List.of()
                                : List.of(
                                        "1|9|skipped|",
                                        "10|10|settled|2026-05-06",
                                        "11|11|open|2026-07-01"));
    }
}
