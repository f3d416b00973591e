package io.nextval.benchmarks.comparison;

import io.nextval.testkit.Sql;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Times the commands as processes, including the start of their JVM, against a new PostgreSQL
 * database for each input. The commands of a scenario build on each other, so all of them run if
 * one is selected.
 */
record Commands(Features features, Postgres postgres) {
    private static final int ROWS_PER_SERIES = 100;
    private static final String COUNTERS =
            "SELECT count(*), sum(last_value), sum(settled) FROM nextval.series";

    /** Runs commands on an input of this size. */
    private interface Scenario {
        void run(Session session, int size) throws Exception;
    }

    /** A cluster, a database, a directory for files, and the seconds that each command took. */
    private record Session(
            String cluster, String database, Path directory, Map<String, Double> seconds) {
        void time(String command, String... options) {
            List<String> line = new ArrayList<>(List.of(Nextval.LAUNCHER, command));
            line.addAll(List.of(options));
            long start = System.nanoTime();
            Servers.run(command, line);
            seconds.put(command, (System.nanoTime() - start) / 1e9);
        }

        String file(String name, String... lines) throws Exception {
            return Files.write(directory.resolve(name), List.of(lines)).toString();
        }
    }

    void measure() throws Exception {
        measure(List.of("import"), 50, "tables", this::imports);
        measure(List.of("ranges"), 10, "tables", this::ranges);
        measure(
                List.of("attach", "number", "audit", "dump", "restore"),
                3_000,
                "rows",
                this::invoices);
    }

    private void measure(List<String> commands, int full, String input, Scenario scenario)
            throws Exception {
        List<String> selected =
                commands.stream().filter(each -> features.table.selects(name(each))).toList();
        if (selected.isEmpty()) {
            return;
        }
        int small = features.effort.size(full);
        Map<String, Double> inSmall = seconds(commands, scenario, small);
        Map<String, Double> inLarge = seconds(commands, scenario, small * FeatureTable.GROWTH);
        for (String command : selected) {
            features.table.putTimes(
                    new FeatureTable.Row(name(command), small, input, input),
                    inSmall.getOrDefault(command, Double.NaN),
                    inLarge.getOrDefault(command, Double.NaN));
        }
    }

    private static String name(String command) {
        return "`nextval " + command + "`";
    }

    /** Returns no times if a command or a check has failed. */
    private Map<String, Double> seconds(List<String> commands, Scenario scenario, int size) {
        Map<String, Double> checked = new LinkedHashMap<>();
        features.part(
                String.join(", ", commands) + " with an input of " + size,
                () -> {
                    String name = features.inputs.name();
                    Session session =
                            new Session(
                                    features.cluster().url(),
                                    postgres.createDatabase(name),
                                    Servers.directory(name),
                                    new LinkedHashMap<>());
                    scenario.run(session, size);
                    checked.putAll(session.seconds());
                });
        return checked;
    }

    private void imports(Session session, int tables) throws Exception {
        createTables(session, tables);
        session.time(
                "import", "--from", session.database(), "--margin=0", "--to", session.cluster());
        String all = "SELECT sequencename FROM pg_sequences";
        List<String> names = Sql.rows(session.database(), all);
        Features.expect(
                "the imported sequences",
                Set.copyOf(names),
                Set.copyOf(Sql.rows(session.cluster(), all)));
        String any = features.inputs.anyOf(names);
        Features.expect(any, Sql.next(session.database(), any), Sql.next(session.cluster(), any));
    }

    private void ranges(Session session, int tables) throws Exception {
        createTables(session, tables);
        String ids = session.file("ids", "database = " + session.database(), "sequences = *");
        session.time("ranges", session.cluster(), "--id-file", ids, "--apply");
        String bounded = "SELECT count(*) FROM pg_sequences WHERE max_value < " + Long.MAX_VALUE;
        Features.expect(
                "the sequences with a range",
                List.of("" + tables),
                Sql.rows(session.database(), bounded));
    }

    private void createTables(Session session, int tables) throws Exception {
        String create =
                "CREATE TABLE %1$s (id bigserial PRIMARY KEY, n int);"
                        + " INSERT INTO %1$s (n) SELECT generate_series(1, %2$d);";
        Sql.execute(
                session.database(),
                features.inputs.names(tables).stream()
                        .map(
                                table ->
                                        Page.format(
                                                create,
                                                table,
                                                features.inputs.random().nextInt(1, 100)))
                        .collect(Collectors.joining()));
    }

    /** Attaches a table whose rows lack numbers, numbers and audits it, and restores its dump. */
    private void invoices(Session session, int rows) throws Exception {
        String cluster = session.cluster();
        int series = rows / ROWS_PER_SERIES;
        Sql.execute(
                session.database(),
                Page.format(
                        "CREATE TABLE invoice (id bigserial PRIMARY KEY, tenant text NOT NULL, issued date NOT NULL, code text);"
                                + " INSERT INTO invoice (tenant, issued) SELECT md5('%s' || n %% %d), '2026-06-01' FROM generate_series(1, %d) n;"
                                + " ANALYZE invoice",
                        features.inputs.name(), series, rows));
        String table =
                session.file(
                        "invoice.table",
                        "database = " + session.database(),
                        "sequence = public.invoices",
                        "table = invoice",
                        "number-column = code",
                        "series-column = tenant",
                        "date-column = issued");
        String tableFile = "--table-file=" + table;
        String options = "--sequence-options=PER YEAR FORMAT 'INV-{YYYY}-{N}'";
        session.time("attach", cluster, tableFile, options, "--apply", "--write-table-file", table);
        session.time("number", cluster, tableFile, "--once");
        String numbered = "SELECT count(DISTINCT tenant || code) FROM invoice";
        Features.expect(
                "the numbered rows", List.of("" + rows), Sql.rows(session.database(), numbered));
        List<String> counters = List.of(series + "|" + rows + "|" + rows);
        Features.expect("the counters", counters, Sql.rows(cluster, COUNTERS));

        session.time("audit", cluster, tableFile);
        String dump = session.directory().resolve("dump.sql").toString();
        session.time("dump", cluster, "--output", dump);
        features.cluster().dropSequences();
        session.time("restore", cluster, "--dump", dump, tableFile);
        Features.expect("the restored counters", counters, Sql.rows(cluster, COUNTERS));
    }
}
