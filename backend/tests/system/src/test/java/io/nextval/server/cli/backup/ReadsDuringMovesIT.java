package io.nextval.server.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.server.cli.backup.records.PackedKey;
import io.nextval.server.fixtures.ThreeNodes;
import io.nextval.sql.Parser;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.statement.AddKeys;
import io.nextval.sql.statement.CreateSequence;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Queries, lookups by name and dumps, while all slots move and a sequence is renamed. */
@Timeout(240)
@Tag("thorough")
@Tag("nightly")
final class ReadsDuringMovesIT {
    private static final int SEQUENCES = 40;
    private static final int KEYS = 6;

    /** The names of the sequence that is renamed, in turn. */
    private static final List<String> ALIASES = List.of("alias_a", "alias_b", "alias_c");

    private static final List<Integer> GROUPS = List.of(1, 4, 2);

    @TempDir private Path directory = Path.of("");
    private volatile boolean ended;

    private interface Check {
        void run(Statement statement) throws Exception;
    }

    @Test
    void seeEachSequenceAndEachKeyExactlyOnce() throws Exception {
        ExecutorService threads = Executors.newCachedThreadPool();
        try (ThreeNodes nodes = new ThreeNodes(directory);
                Connection connection = DriverManager.getConnection(nodes.url(1));
                Statement admin = connection.createStatement()) {
            create(admin);
            List<String> dumped = contents(nodes.url(1));
            assertThat(dumped).hasSize((SEQUENCES + 1) * (KEYS + 1));

            List<Future<?>> readers =
                    List.of(
                            threads.submit(() -> repeat(nodes.url(2), ReadsDuringMovesIT::list)),
                            threads.submit(() -> repeat(nodes.url(3), ReadsDuringMovesIT::lookUp)),
                            threads.submit(
                                    () ->
                                            repeat(
                                                    nodes.url(1),
                                                    unused ->
                                                            assertThat(contents(nodes.url(1)))
                                                                    .isEqualTo(dumped))));
            try {
                for (int groups : GROUPS) {
                    regroup(admin, groups);
                }
            } finally {
                ended = true;
            }
            for (Future<?> reader : readers) {
                reader.get();
            }

            assertThat(
                            rows(
                                    admin,
                                    "SELECT state, slots FROM nextval.groups WHERE group_id > 0 ORDER BY group_id"))
                    .containsExactly("active|2048", "active|2048", "spare|0", "spare|0");
            assertThat(
                            rows(
                                    admin,
                                    "SELECT sum(last_slot - first_slot + 1) > 4096 FROM nextval.moves WHERE state = 'done'"))
                    .containsExactly("true");
            assertThat(Run.of("status", nodes.url(2), "--format=json").out())
                    .contains("\"slots_to_move\": 0")
                    .doesNotContain("no_slots");
        } finally {
            threads.shutdownNow();
        }
    }

    private static void create(Statement admin) throws SQLException {
        for (int i = 0; i <= SEQUENCES; i++) {
            String name = i < SEQUENCES ? "s" + i : ALIASES.get(0);
            admin.execute("CREATE SEQUENCE " + name + (i < SEQUENCES ? " WITH ACCOUNTS" : ""));
            for (int key = 0; key < KEYS; key++) {
                admin.execute("SELECT number_for('" + name + "', 'key " + key + "')");
            }
        }
    }

    private static void regroup(Statement admin, int groups) throws SQLException {
        admin.execute("ALTER CLUSTER SET GROUPS " + groups);
        for (int i = 0; i < ALIASES.size(); i++) {
            admin.execute(
                    "ALTER SEQUENCE "
                            + ALIASES.get(i)
                            + " RENAME TO "
                            + ALIASES.get((i + 1) % ALIASES.size()));
        }
        await().atMost(Duration.ofSeconds(60))
                .until(
                        () ->
                                rows(
                                                admin,
                                                "SELECT 1 FROM nextval.moves WHERE state IN ('planned', 'moving')")
                                        .isEmpty());
    }

    private boolean repeat(String url, Check check) throws Exception {
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            do {
                check.run(statement);
            } while (!ended);
            return true;
        }
    }

    private static void list(Statement statement) throws SQLException {
        assertThat(rows(statement, "SELECT name FROM nextval.sequences"))
                .doesNotHaveDuplicates()
                .hasSize(SEQUENCES + 1);
        assertThat(rows(statement, "SELECT count(*) FROM nextval.numbers"))
                .containsExactly(String.valueOf(SEQUENCES * KEYS));
    }

    private static void lookUp(Statement statement) throws SQLException {
        for (int i = 0; i < SEQUENCES; i++) {
            assertThat(rows(statement, "SELECT last_value FROM s" + i))
                    .containsExactly(String.valueOf(KEYS));
            assertThat(rows(statement, "SELECT settled('s" + i + "')")).hasSize(1);
        }
    }

    /** The sequences and keys of a dump, sorted; the renamed sequence has the name "alias". */
    private static List<String> contents(String url) throws SqlException {
        List<String> found = new ArrayList<>();
        for (String line : Run.of("dump", url).done().out().lines().toList()) {
            Object statement = line.startsWith("--") ? line : Parser.parse(line);
            if (statement instanceof CreateSequence create) {
                found.add(create.name().name());
            } else if (statement instanceof AddKeys keys) {
                PackedKey.unpack(keys.packed())
                        .forEach(key -> found.add(keys.name().name() + " " + key));
            }
        }
        assertThat(
                        found.stream()
                                .filter(text -> text.startsWith("alias"))
                                .map(text -> text.split(" ", 2)[0])
                                .distinct())
                .hasSize(1);
        return found.stream().map(text -> text.replaceFirst("^alias_.", "alias")).sorted().toList();
    }

    private static List<String> rows(Statement statement, String query) throws SQLException {
        List<String> rows = new ArrayList<>();
        try (ResultSet result = statement.executeQuery(query)) {
            while (result.next()) {
                StringJoiner row = new StringJoiner("|");
                for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
                    row.add(String.valueOf(result.getObject(i)));
                }
                rows.add(row.toString());
            }
        }
        return rows;
    }
}
