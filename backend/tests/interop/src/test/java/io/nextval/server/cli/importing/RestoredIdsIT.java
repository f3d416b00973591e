package io.nextval.server.cli.importing;

import static io.nextval.testkit.Sql.execute;
import static io.nextval.testkit.Sql.next;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.config.HostPort;
import io.nextval.server.config.NodeConfig;
import io.nextval.server.node.Node;
import io.nextval.testkit.FreePorts;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/** {@code --id-file} in a restore and in a recovery. */
@Timeout(240)
final class RestoredIdsIT {
    private static final String CLUSTER = "jdbc:nextval:mem:RestoredIdsIT";

    private final Map<String, HostPort> peers = Map.of("n1", free(), "n2", free());

    @TempDir private Path directory = Path.of("");

    private static HostPort free() {
        return new HostPort("127.0.0.1", FreePorts.next());
    }

    private static void drawUpTo101(String url) throws SQLException {
        execute(url, "CREATE SEQUENCE orders_seq INCREMENT 50");
        execute(url, "SELECT nextval('orders_seq') FROM generate_series(1, 3)");
    }

    private String idFile(long greatestId) throws SQLException, IOException {
        String shop = "jdbc:sqlite:" + directory.resolve("shop");
        execute(shop, "CREATE TABLE orders (id INTEGER)");
        execute(shop, "INSERT INTO orders VALUES (1), (" + greatestId + ")");
        String text = "database = %s\nsequence = orders_seq\ncolumns = orders.id\n".formatted(shop);
        return "--id-file=" + Files.writeString(directory.resolve("shop.ids"), text);
    }

    @ParameterizedTest
    @CsvSource({
        "75010, --verbatim, 10075101",
        "60, --verbatim, 10000151",
        "75010, --margin=2, 75201",
        "75010, --lost-rows, 10075101",
        "2, --verbatim, 10000151"
    })
    void aRestoreSkipsTheMarginBeyondTheIdsAndTheDump(long greatestId, String option, long next)
            throws Exception {
        String dump = directory.resolve("dump.sql").toString();
        drawUpTo101(CLUSTER);
        ImportRun dumped = ImportRun.command("dump", CLUSTER, "-o", dump);
        execute(CLUSTER, "DROP SEQUENCE orders_seq");
        assertThat(dumped.exitCode()).isZero();

        ImportRun run =
                ImportRun.command("restore", CLUSTER, "--dump", dump, idFile(greatestId), option);

        assertThat(run.exitCode()).as(run.out() + run.err()).isZero();
        long drawn = next(CLUSTER, "orders_seq");
        execute(CLUSTER, "DROP SEQUENCE orders_seq");
        assertThat(drawn).isEqualTo(next);
        assertThat(run.out())
                .contains(
                        option.startsWith("--margin")
                                ? "action: Check that these margins"
                                : "Verdict: no action is needed.",
                        "estimated: public.orders_seq",
                        "next value: " + next);
    }

    @Test
    void theMarginStaysWithinANarrowColumn() throws Exception {
        String dump = directory.resolve("dump.sql").toString();
        String shop = "jdbc:h2:" + directory.resolve("narrow");
        execute(shop, "CREATE TABLE country (id SMALLINT); INSERT INTO country VALUES (12)");
        Path file =
                Files.writeString(
                        directory.resolve("shop.ids"),
                        "database = %s\nsequence = country_seq\ncolumns = country.id\n"
                                .formatted(shop));
        execute(CLUSTER, "CREATE SEQUENCE country_seq");
        assertThat(ImportRun.command("dump", CLUSTER, "-o", dump).exitCode()).isZero();
        execute(CLUSTER, "DROP SEQUENCE country_seq");

        ImportRun run = ImportRun.command("restore", CLUSTER, "--dump", dump, "--id-file=" + file);
        long drawn = next(CLUSTER, "country_seq");
        execute(CLUSTER, "DROP SEQUENCE country_seq");

        assertThat(drawn).isEqualTo(16_390);
        assertThat(run.out())
                .contains(
                        "Verdict: action is needed.",
                        "action: Widen the column country.id",
                        "16,377");
    }

    @ParameterizedTest
    @CsvSource({"101, 151", "75010, 10075101"})
    void aKeptSequenceMovesOnlyIfItIsBehindItsIds(long greatestId, long next) throws Exception {
        String dump = directory.resolve("dump.sql").toString();
        drawUpTo101(CLUSTER);
        assertThat(ImportRun.command("dump", CLUSTER, "-o", dump).exitCode()).isZero();

        ImportRun run = ImportRun.command("restore", CLUSTER, "--dump", dump, idFile(greatestId));
        long drawn = next(CLUSTER, "orders_seq");
        execute(CLUSTER, "DROP SEQUENCE orders_seq");

        assertThat(drawn).as(run.out() + run.err()).isEqualTo(next);
    }

    private Node start(String id, Map<String, HostPort> voters) {
        HostPort raft = Objects.requireNonNull(peers.get(id));
        return Node.start(
                new NodeConfig(id, directory.resolve(id), free(), null, raft, free(), voters));
    }

    private static String url(Node node) throws InterruptedException {
        assertThat(node.awaitReady(Duration.ofSeconds(90))).isTrue();
        return "jdbc:nextval://" + node.clientAddress();
    }

    @Test
    void aRecoveryContinuesAfterTheIds() throws Exception {
        CompletableFuture<Node> other = CompletableFuture.supplyAsync(() -> start("n2", peers));
        try (Node first = start("n1", peers);
                Node second = other.get()) {
            assertThat(second.awaitReady(Duration.ofSeconds(90))).isTrue();
            drawUpTo101(url(first));
        }

        ImportRun run =
                ImportRun.command(
                        "recover", "--data=" + directory.resolve("n1"), "--yes", idFile(75_010));

        assertThat(run.exitCode()).as(run.out() + run.err()).isZero();
        assertThat(run.out())
                .contains("Verdict: no action is needed.", "estimated: public.orders_seq");
        try (Node recovered = start("n1", Map.of())) {
            execute(url(recovered), "ALTER SEQUENCE orders_seq INCREMENT 100");
            assertThat(next(url(recovered), "orders_seq")).isEqualTo(10_075_151);
        }
    }
}
