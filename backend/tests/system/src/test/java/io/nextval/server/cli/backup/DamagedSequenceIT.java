package io.nextval.server.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.jdbc.SqlErrorDetail;
import io.nextval.server.command.AlterSequenceCommand;
import io.nextval.server.command.CounterKeyCommand;
import io.nextval.server.command.NumberForCommand;
import io.nextval.server.command.RecordNodeCommand;
import io.nextval.server.command.value.CounterChoice;
import io.nextval.server.command.value.NodeRecord;
import io.nextval.server.state.model.History;
import io.nextval.server.state.model.ModelCluster;
import io.nextval.sql.model.Days;
import io.nextval.sql.model.SequenceOptions;
import io.nextval.testkit.ReleasedData;
import io.nextval.testkit.Sql;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;

/** A damaged sequence stops nothing but its own draws, is visible, and is repaired or restored. */
@Timeout(120)
@Tag("thorough")
final class DamagedSequenceIT {

    private static final String REPAIR = "SELECT advance('public.s_1', 11, series => 'x')";
    private static final String ACCOUNTS = "SELECT number, key FROM nextval.numbers";

    @TempDir private Path directory = Path.of("");

    @Test
    void theNodeThatItsOwnReleaseCannotStartOpensWithEverything() throws Exception {
        // The sequence s_1 has issued 1 and 11 in the series x, and that counter is at 5.
        Path data = new ReleasedData("0.2.0").unpack("stopped.tar.gz", directory).resolve("n1");
        try (LocalNode node = LocalNode.start(data)) {
            await().ignoreExceptions()
                    .untilAsserted(
                            () ->
                                    assertThat(
                                                    Sql.rows(
                                                            node.url(),
                                                            "SELECT name, status FROM nextval.sequences"))
                                            .containsExactly("orders|ready", "s_1|damaged"));
            assertThat(Sql.next(node.url(), "orders")).isEqualTo(4);
            assertThat(Sql.rows(node.url(), ACCOUNTS)).containsExactly("1|", "11|");
            SQLException refused = Sql.failure(node.url(), "SELECT nextval('s_1', series => 'x')");
            assertThat(refused.getSQLState()).isEqualTo("55000");
            assertThat(SqlErrorDetail.of(refused).hint()).endsWith(REPAIR);

            Run status = Run.of("status", node.url());
            assertThat(status.exitCode()).isEqualTo(1);
            assertThat(status.out().replaceAll("\\s+", " "))
                    .contains("sequence s_1 is damaged", REPAIR);
            assertThat(get(node, "/api/cluster")).contains("sequence s_1 is damaged", REPAIR);
            assertThat(get(node, "/metrics"))
                    .containsPattern("nextval_damaged_sequences\\{group=\"\\d\"} 1");

            Sql.execute(node.url(), "ALTER SEQUENCE s_1 RENAME TO s_2");
            Sql.execute(node.url(), "ALTER SEQUENCE s_2 RENAME TO s_1");
        }
        try (LocalNode node = LocalNode.start(data)) {
            assertThat(
                            Sql.failure(node.url(), "SELECT nextval('s_1', series => 'x')")
                                    .getSQLState())
                    .isEqualTo("55000");
            Sql.execute(node.url(), REPAIR);

            assertThat(Sql.rows(node.url(), "SELECT nextval('s_1', series => 'x')"))
                    .containsExactly("21");
            await().untilAsserted(() -> Run.of("status", node.url()).done());
        }
    }

    private static String get(LocalNode node, String path) throws IOException {
        try (InputStream in =
                URI.create("http://" + node.node().httpAddress() + path).toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Test
    void aCounterThatIssuedANumberTwiceIsDumpedImportedAndRecovered() throws Exception {
        History history = new History(1, History.Kind.RELEASED, 1);
        ModelCluster cluster = history.cluster();
        history.putCounterBehindAccounts("s");
        history.putCounterBehindAccounts("t");
        cluster.run(
                "s",
                ticket ->
                        new AlterSequenceCommand(
                                ticket,
                                "public",
                                "s",
                                false,
                                SequenceOptions.builder().increment(3L).build(),
                                false,
                                null));
        for (String key : List.of("c", "d")) {
            cluster.run(
                    "s",
                    ticket ->
                            new CounterKeyCommand(
                                    new CounterChoice("x", Days.NONE),
                                    false,
                                    new NumberForCommand(0, false, "public", "s", key, false)));
        }
        LocalNode.store(cluster, directory.resolve("source"));
        String dump = directory.resolve("dump.sql").toString();
        try (LocalNode source = LocalNode.start(directory.resolve("source"))) {
            // The dump is the same whether or not the node has checked its sequences yet.
            assertThat(Run.of("dump", source.url(), "-o", dump, "--margin=0").done().err())
                    .contains("damaged: public.s, public.t");
            for (String from : List.of(dump, source.url())) {
                String target = "jdbc:nextval:mem:damaged-" + UUID.randomUUID();
                Run.of("import", "--from", from, "--to", target, "--margin=0").done();
                assertThat(Sql.rows(target, ACCOUNTS + " WHERE sequence_name = 's'"))
                        .containsExactly("1|a", "8|c", "11|b");
                assertThat(Sql.rows(target, "SELECT number_for('s', 'd', series => 'x')"))
                        .containsExactly("11");
                assertThat(Sql.rows(target, "SELECT nextval('s', series => 'x')"))
                        .containsExactly("14");
                assertThat(Sql.rows(target, "SELECT nextval('t', series => 'x')"))
                        .containsExactly("21");
            }
        }

        cluster.submit(
                0,
                new RecordNodeCommand(
                        new NodeRecord("lost", new UUID(1, 1), "127.0.0.1:1", "127.0.0.1", 1, "")));
        Path survivor = directory.resolve("survivor");
        LocalNode.store(cluster, survivor);
        assertThat(
                        Run.of("recover", "--data", survivor.toString(), "--margin=2", "--yes")
                                .done()
                                .out())
                .contains("sequence public.s is damaged", "sequence public.t was damaged");
        try (LocalNode node = LocalNode.start(survivor)) {
            assertThat(Sql.rows(node.url(), ACCOUNTS + " WHERE sequence_name = 's'")).hasSize(4);
            assertThat(Sql.rows(node.url(), "SELECT nextval('t', series => 'x')"))
                    .containsExactly("41");
            Sql.execute(node.url(), "SELECT advance('s', 11, series => 'x')");
            assertThat(Sql.rows(node.url(), "SELECT nextval('s', series => 'x')"))
                    .containsExactly("20");
        }
    }
}
