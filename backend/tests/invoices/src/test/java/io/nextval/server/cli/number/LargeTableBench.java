package io.nextval.server.cli.number;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.testkit.Distribution;
import io.nextval.testkit.Sql;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * What {@code nextval number} costs PostgreSQL on a large table with the indexes of {@code nextval
 * attach}, as pg_stat_statements counts it. The newest release in {@code -Dnextval.released} then
 * numbers the same table, without its keys.
 */
@Timeout(value = 60, unit = TimeUnit.MINUTES)
final class LargeTableBench {
    private static final int ROWS = Integer.getInteger("bench.rows", 5_000_000);
    private static final int BULK = ROWS / 50;
    private static final int INVOICES = 10;
    private static final int SEARCHES = 10;
    private static final Duration PATIENCE = Duration.ofMinutes(20);
    private static final String DESCRIPTION =
            """
            database = %s
            sequence = invoices
            table = invoice
            number-column = code
            date-column = issued_on
            when = finalized_at IS NOT NULL
            """;

    /** The statements of the numbering's user, including BEGIN and ROLLBACK. */
    private static final String TOTALS =
            """
            SELECT coalesce(sum(calls) FILTER (WHERE query LIKE '%code IS NULL AND%ORDER BY issued_on%'), 0), \
            coalesce(sum(calls), 0), coalesce(sum(shared_blks_hit + shared_blks_read), 0), \
            (SELECT sum(idx_tup_read) FROM pg_stat_user_indexes) \
            FROM pg_stat_statements WHERE userid = 'numbering'::regrole""";

    private String database = "";
    private String cluster = "";

    private record Cost(double searches, double statements, double blocks, double entries) {
        Cost minus(Cost other, double times) {
            return new Cost(
                    searches - times * other.searches,
                    statements - times * other.statements,
                    blocks - times * other.blocks,
                    entries - times * other.entries);
        }

        Cost per(double count) {
            return new Cost(searches / count, statements / count, blocks / count, entries / count);
        }
    }

    @Test
    void statementsAndBlocksOfASearchAndOfAnInvoice(@TempDir Path directory) throws Exception {
        try (Servers servers = new Servers(directory);
                EmbeddedPostgres postgres =
                        EmbeddedPostgres.builder()
                                .setPGStartupWait(Duration.ofMinutes(1))
                                .setServerConfig("shared_preload_libraries", "pg_stat_statements")
                                .setServerConfig("autovacuum", "off")
                                .setServerConfig("maintenance_work_mem", "512MB")
                                .setServerConfig("max_wal_size", "8GB")
                                .start()) {
            database = postgres.getJdbcUrl("postgres", "postgres");
            cluster = servers.cluster();
            String description =
                    DESCRIPTION.formatted(postgres.getJdbcUrl("numbering", "postgres"));
            Path plain = Files.writeString(directory.resolve("plain.table"), description);
            Path keyed =
                    Files.writeString(
                            directory.resolve("keyed.table"),
                            description + "key-column = document\n");
            create(keyed);

            System.out.println("| version | work | statements | blocks | index entries |");
            measure("this", Distribution.find(), keyed);
            Optional<Distribution> release = Distribution.released();
            if (release.isPresent()) {
                measure("release", release.get(), plain);
            }
        }
    }

    /** Attaches the empty table, and builds the same indexes anew after the load. */
    private void create(Path file) throws Exception {
        execute(
                "CREATE EXTENSION pg_stat_statements",
                "CREATE ROLE numbering LOGIN SUPERUSER",
                "CREATE TABLE invoice (id bigserial, document uuid DEFAULT gen_random_uuid(), issued_on date, finalized_at timestamptz, code text, PRIMARY KEY (id))");
        Sql.execute(
                cluster, "CREATE SEQUENCE invoices PER YEAR FORMAT 'INV-{YYYY}-{N}' WITH ACCOUNTS");
        assertThat(start(Distribution.find(), "attach", file, "--apply").waitFor()).isZero();
        String own = " FROM pg_indexes WHERE tablename = 'invoice' AND indexname <> 'invoice_pkey'";
        List<String> indexes = Sql.rows(database, "SELECT indexdef" + own);
        execute(
                Sql.rows(database, "SELECT format('DROP INDEX %I', indexname)" + own)
                        .toArray(String[]::new));
        execute(
                "ALTER TABLE invoice DROP CONSTRAINT invoice_pkey, DISABLE TRIGGER USER",
                "INSERT INTO invoice (document, issued_on, finalized_at, code) SELECT md5(i::text)::uuid, '2025-03-02', now(), 'INV-2025-' || i FROM generate_series(1, "
                        + ROWS
                        + ") i",
                "ALTER TABLE invoice ADD PRIMARY KEY (id), ENABLE TRIGGER USER");
        execute(indexes.toArray(String[]::new));
        indexes.forEach(System.out::println);
    }

    private void measure(String version, Distribution distribution, Path file) throws Exception {
        execute("VACUUM ANALYZE invoice");
        Process process = start(distribution, "number", file, "--interval=1");
        try {
            issue(1);
            Cost idle = idleSearch();
            print(version, "an idle search", idle);

            Cost before = totals();
            for (int i = 0; i < INVOICES; i++) {
                issue(1);
            }
            Cost all = afterSearches(2).minus(before, 1);
            // Each invoice pays for the search that finds it.
            print(
                    version,
                    "a polled invoice",
                    all.minus(idle, all.searches - INVOICES).per(INVOICES));

            issue(BULK);
            print(version, "an idle search after %,d numbers".formatted(BULK), idleSearch());
        } finally {
            process.destroy();
            process.waitFor();
        }
    }

    private Process start(Distribution distribution, String command, Path file, String option)
            throws IOException {
        return new ProcessBuilder(
                        distribution.directory().resolve("bin/nextval").toString(),
                        command,
                        cluster,
                        "--table-file=" + file,
                        option)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
    }

    /** Waits on the cluster, because a query of the table could mark its dead index entries. */
    private void issue(int count) throws SQLException {
        String settled = "SELECT count(*) FROM nextval.numbers WHERE state = 'settled'";
        long wanted = Long.parseLong(Sql.rows(cluster, settled).get(0)) + count;
        execute(
                "INSERT INTO invoice (issued_on, finalized_at) SELECT '2026-03-02', now() FROM generate_series(1, "
                        + count
                        + ")");
        await().atMost(PATIENCE)
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> Long.parseLong(Sql.rows(cluster, settled).get(0)) == wanted);
    }

    private Cost idleSearch() throws SQLException {
        Cost before = afterSearches(3);
        Cost all = afterSearches(SEARCHES).minus(before, 1);
        return all.per(all.searches);
    }

    private Cost afterSearches(int count) throws SQLException {
        double wanted = totals().searches + count;
        return await().atMost(PATIENCE).until(this::totals, cost -> cost.searches >= wanted);
    }

    private Cost totals() throws SQLException {
        double[] values =
                Arrays.stream(Sql.rows(database, TOTALS).get(0).split("\\|", -1))
                        .mapToDouble(Double::parseDouble)
                        .toArray();
        return new Cost(values[0], values[1], values[2], values[3]);
    }

    private void execute(String... statements) throws SQLException {
        for (String statement : statements) {
            Sql.execute(database, statement);
        }
    }

    private static void print(String version, String work, Cost cost) {
        System.out.printf(
                "| %s | %s | %.1f | %,.0f | %,.0f |%n",
                version, work, cost.statements, cost.blocks, cost.entries);
    }
}
