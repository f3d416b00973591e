package io.nextval.server.shards;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.nextval.testkit.Sql;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;

/**
 * Applications that know nothing of Nextval get global ids on two shards, as a role without
 * superuser rights. Each inserts through the switch and a move, migrates with its own tool, and
 * builds its test database. {@code .ci/clients} installs the frameworks.
 */
@Timeout(300)
@Tag("nightly")
final class ApplicationsIT {
    private static final String TABLES =
            "SELECT tablename FROM pg_tables WHERE tablename IN ('orders', 'items', 'refunds') ORDER BY 1";
    private static final String FIRST_OF_THE_RANGES =
            "SELECT min(seqmin) FROM pg_sequence WHERE seqrelid::regclass::text IN ('orders_id_seq', 'items_id_seq')";

    @TempDir private Path directory = Path.of("");

    @Test
    void djangoOnTheOldestPostgres() throws Exception {
        assumeTrue(Files.exists(Path.of("/usr/lib/python3/dist-packages/django")), "no Django");
        run("django", PostgresBuild.OLDEST, 8);
    }

    @Test
    void drizzleOnTheNewestPostgres() throws Exception {
        String modules = System.getProperty("nextval.node.modules", "");
        assumeTrue(Files.exists(Path.of(modules, "drizzle-kit")), "no Drizzle");
        run("drizzle", PostgresBuild.NEWEST, 1);
    }

    @Test
    void railsAndTheCommandThroughPgBouncer() throws Exception {
        assumeTrue(Files.exists(Path.of("/usr/bin/rake")), "no Rails");
        Path programs = PostgresBuild.SYSTEM.programs();
        try (Database east = Database.create(programs, directory);
                Database west = Database.create(programs, directory);
                Bouncer beforeEast = new Bouncer(east, directory);
                Bouncer beforeWest = new Bouncer(west, directory)) {
            run("rails", List.of(beforeEast.port(), beforeWest.port()), east.port(), 8);
        }
    }

    private void run(String name, PostgresBuild build, int testId) throws Exception {
        try (Database east = Database.create(build.programs(), directory);
                Database west = Database.create(build.programs(), directory)) {
            run(name, List.of(east.port(), west.port()), east.port(), testId);
        }
    }

    private void run(String name, List<Integer> ports, int testPort, int testId) throws Exception {
        try (Sequencer sequencer = new Sequencer(directory);
                Application application = new Application(name, directory)) {
            sequencer.list(ports, "sequences = *\n");
            migrate(application, 1, ports);
            List<Application.Command> servers = serve(application, 1, ports);
            awaitInserts(servers, ports, "orders");

            sequencer.apply();
            List<String> local = shared(ports);
            for (int port : ports) {
                long first = number(port, FIRST_OF_THE_RANGES);
                assertThat(local)
                        .as("the local ids that are in both shards")
                        .isNotEmpty()
                        .allMatch(row -> Long.parseLong(row.replaceAll("\\D", "")) < first);
            }
            awaitInserts(servers, ports, "orders");
            move(sequencer, ports.get(0));
            awaitInserts(servers, ports, "orders");
            stop(servers);

            migrate(application, 2, ports);
            sequencer.apply();
            servers = serve(application, 2, ports);
            awaitInserts(servers, ports, "refunds");
            stop(servers);

            assertThat(shared(ports)).as("the ids in both shards").isEqualTo(local);
            assertThat(application.start("test", 2, testPort).finish())
                    .contains("id in the test database: " + testId + "\n");
            sequencer.apply();
        }
    }

    private static void migrate(Application application, int release, List<Integer> ports)
            throws Exception {
        for (int port : ports) {
            System.out.println(application.start("migrate", release, port).finish());
        }
    }

    private static List<Application.Command> serve(
            Application application, int release, List<Integer> ports) throws Exception {
        return List.of(
                application.start("serve", release, ports.get(0)),
                application.start("serve", release, ports.get(1)));
    }

    /** A server exits with an error at the first insert that fails. */
    private static void stop(List<Application.Command> servers) throws Exception {
        for (Application.Command server : servers) {
            server.finish();
        }
    }

    private static void awaitInserts(
            List<Application.Command> servers, List<Integer> ports, String table) throws Exception {
        for (int port : ports) {
            long target = number(port, "SELECT count(*) + 20 FROM " + table);
            await("inserts into " + table)
                    .atMost(Duration.ofSeconds(60))
                    .failFast(
                            () -> {
                                if (servers.stream().anyMatch(one -> !one.process().isAlive())) {
                                    stop(servers);
                                }
                            })
                    .until(() -> number(port, "SELECT count(*) FROM " + table) >= target);
        }
    }

    /** Uses up most of a range, as a bulk load does. */
    private static void move(Sequencer sequencer, int port) throws SQLException {
        String sequence = " FROM pg_sequence WHERE seqrelid = 'orders_id_seq'::regclass";
        long end = number(port, "SELECT seqmax" + sequence);
        assertThat(end).as("the end of the first range").isLessThan(Integer.MAX_VALUE);
        number(port, "SELECT setval('orders_id_seq', " + (end - 100_000) + ")");
        sequencer.apply();
        assertThat(number(port, "SELECT seqmin" + sequence)).isGreaterThan(end);
    }

    /** The ids that are in the same table of both shards. */
    private static List<String> shared(List<Integer> ports) throws SQLException {
        List<String> shared = new ArrayList<>();
        for (String table : rows(ports.get(0), TABLES)) {
            String ids = "SELECT '%1$s', id FROM %1$s ORDER BY id".formatted(table);
            List<String> first = rows(ports.get(0), ids);
            first.retainAll(new HashSet<>(rows(ports.get(1), ids)));
            shared.addAll(first);
        }
        return shared;
    }

    private static long number(int port, String query) throws SQLException {
        return Long.parseLong(rows(port, query).get(0));
    }

    private static List<String> rows(int port, String query) throws SQLException {
        return Sql.rows(Database.url(port) + "?user=app&prepareThreshold=0", query);
    }
}
