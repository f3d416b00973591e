package io.nextval.server.cli.ranges;

import static io.nextval.server.cli.ranges.Shop.bounds;
import static io.nextval.server.cli.ranges.Shop.insert;
import static io.nextval.server.cli.ranges.Shop.use;
import static io.nextval.testkit.Sql.execute;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.nextval.server.cli.connect.SourceDatabase;
import io.nextval.server.cli.ids.IdFile;
import io.nextval.server.cli.ids.IdSection;
import io.nextval.server.cli.importing.ImportProcess;
import io.nextval.server.cli.importing.ImportRun;
import io.nextval.server.cli.service.Shutdown;
import io.nextval.server.config.HostPort;
import io.nextval.server.config.NodeConfig;
import io.nextval.server.fixtures.Prometheus;
import io.nextval.server.node.Node;
import io.nextval.testkit.FreePorts;
import io.nextval.testkit.SourceTree;
import io.nextval.testkit.Sql;

import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** Runs the service beside a real Prometheus, and causes each fault that the alerts warn of. */
@Timeout(180)
@Tag("nightly")
final class RangeServiceIT {
    private final Path directory;
    private final Shop shop;
    private final String eu;
    private final String us;

    RangeServiceIT(@TempDir Path directory) throws IOException, SQLException {
        this.directory = directory;
        shop = new Shop(directory);
        eu = shop.eu;
        us = shop.us;
    }

    @AfterEach
    void close() throws IOException, SQLException {
        shop.close();
    }

    private static final Path RULES =
            SourceTree.ASSEMBLY.resolve("conf/prometheus/nextval.rules.yml");

    private final int port = FreePorts.next();
    private final String address = "127.0.0.1:" + port;

    @Test
    void theServiceMovesRangesAndEachAlertFiresAfterItsCause() throws Exception {
        assumeTrue(Prometheus.programs().isPresent(), "no Prometheus in -Dnextval.prometheus");
        shop.migrate("CREATE TABLE orders (id serial PRIMARY KEY)");
        try (Prometheus prometheus = watch()) {
            try (ImportProcess service =
                    ImportProcess.startCommand(
                            directory,
                            Map.of(),
                            "ranges",
                            shop.cluster,
                            "--id-file=shop.ids",
                            "--apply",
                            "--watch",
                            "--interval=0.2",
                            "--http=" + address)) {
                eventually(() -> assertThat(get("/health/ready").statusCode()).isEqualTo(200));
                assertThat(all("# TYPE (\\w+)", get("/metrics").body()))
                        .hasSameElementsAs(
                                all(
                                        "`(nextval_ranges_\\w+)`",
                                        Files.readString(
                                                Path.of(
                                                        System.getProperty("nextval.docs"),
                                                        "reference/ranges.md"))));
                expect(prometheus);

                Span first = bounds(eu);
                try (Connection open = DriverManager.getConnection(eu);
                        Statement statement = open.createStatement()) {
                    open.setAutoCommit(false);
                    statement.execute(
                            "SELECT setval('orders_id_seq', %s)".formatted(first.last() - 100));
                    expect(prometheus, "NextvalRangesStuck", "NextvalRangeLow");
                    assertThat(get("/health/ready").statusCode()).isEqualTo(503);
                }
                expect(prometheus);
                assertThat(bounds(eu).first()).isGreaterThan(first.last());

                String asia = shop.create("asia", "template1");
                execute(asia, "CREATE TABLE orders (id serial PRIMARY KEY)");
                insert(asia);
                execute(asia, "INSERT INTO orders VALUES (1900000000)");
                shop.list("sequences = *", eu, us, asia);
                use(us, 1 - 1e-9);
                expect(
                        prometheus,
                        "NextvalRangedIdsRepeated",
                        "NextvalRangedIdsEnd",
                        "NextvalRangeEnded");
                assertThat(insert(asia)).isGreaterThan(1_900_000_000);

                service.terminate();
                ImportRun run = service.awaitEnd();
                assertThat(run.exitCode()).isZero();
                assertThat(run.out() + run.err())
                        .contains("the ids 1 to 1", "is locked by process");
            }
            expect(
                    prometheus,
                    "NextvalRangedIdsRepeated",
                    "NextvalRangeEnded",
                    "NextvalRangesDown");
        }
        String group = Files.readString(RULES).split("- name: nextval-(ranges|numbering)", -1)[1];
        assertThat(all("- alert: (\\w+)", group)).as("the alerts that this test fires").hasSize(6);
    }

    @Test
    void aHalfUsedRangeDoesNotWaitForTheNextRound() throws Exception {
        shop.migrate("CREATE TABLE orders (id serial PRIMARY KEY)");
        try (ImportProcess service =
                ImportProcess.startCommand(
                        directory,
                        Map.of(),
                        "ranges",
                        shop.cluster,
                        "--id-file=shop.ids",
                        "--apply",
                        "--watch",
                        "--interval=3600",
                        "--http=" + address)) {
            eventually(() -> assertThat(get("/health/ready").statusCode()).isEqualTo(200));
            Span first = bounds(eu);
            use(eu, 0.6);
            eventually(() -> assertThat(bounds(eu).first()).isGreaterThan(first.last()));
            service.terminate();
        }
    }

    @Test
    void aMoveThatKeepsFailingCostsOneRange() throws Exception {
        shop.switchOrders();
        long before = Sql.next(shop.cluster, Shop.ORDERS);
        use(eu, 0.6);
        execute(
                shop.superuser("postgres"),
                "ALTER DATABASE eu SET default_transaction_read_only = on");
        Shutdown shutdown = new Shutdown();
        AtomicInteger rounds = new AtomicInteger();
        Supplier<List<IdSection>> files =
                () -> {
                    if (rounds.incrementAndGet() > 4) {
                        shutdown.begin();
                    }
                    return sections();
                };
        new RangeService(files, this::cluster, null, shutdown).run(Duration.ofMillis(1), null);

        assertThat(Sql.next(shop.cluster, Shop.ORDERS)).isEqualTo(before + 20_000_000 + 1);
    }

    @Test
    void theRoundsCloseNoBlockOfAnotherSequence() throws Exception {
        HostPort any = new HostPort("127.0.0.1", 0);
        HostPort http = new HostPort("127.0.0.1", port);
        NodeConfig config =
                new NodeConfig("n1", directory.resolve("n1"), any, null, any, http, Map.of());
        try (Node node = Node.start(config.asEmbedded())) {
            assertThat(node.awaitReady(Duration.ofSeconds(60))).isTrue();
            shop.cluster = "jdbc:nextval://" + node.clientAddress();
            shop.switchOrders();
            use(eu, 0.6);
            Span halfUsed = bounds(eu);
            execute(shop.cluster, "CREATE SEQUENCE other CACHE 1000 ORDER");
            drawOther();
            drawOther(); // takes a block

            Shutdown shutdown = new Shutdown();
            AtomicInteger draws = new AtomicInteger();
            Supplier<List<IdSection>> files =
                    () -> {
                        drawOther();
                        if (draws.incrementAndGet() > 4) {
                            shutdown.begin();
                        }
                        return sections();
                    };
            new RangeService(files, this::cluster, null, shutdown).run(Duration.ofMillis(1), null);

            assertThat(bounds(eu).first()).isGreaterThan(halfUsed.last());
            assertThat(
                            all(
                                    "(?m)^nextval_block_numbers_total\\S* ([1-9]\\d*)",
                                    get("/metrics").body()))
                    .as("the draws from memory")
                    .containsExactly(draws.toString());
        } finally {
            shop.cluster = Shop.CLUSTER;
        }
    }

    private void drawOther() {
        try {
            Sql.next(shop.cluster, "other");
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    private List<IdSection> sections() {
        return IdFile.read(
                List.of(shop.idFile),
                "public",
                (url, user, password) -> new SourceDatabase(url, user, null, List.of()));
    }

    private Connection cluster() {
        try {
            return DriverManager.getConnection(shop.cluster);
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Starts a Prometheus with the documented job and shorter delays. */
    private Prometheus watch() throws IOException {
        Files.writeString(
                directory.resolve("rules.yml"),
                Files.readString(RULES).replaceAll("for: \\w+", "for: 2s"));
        String job = RangeManualIT.blocks("reference/ranges.md", "yaml").get(0);
        return new Prometheus(
                Prometheus.programs().orElseThrow(),
                directory,
                "rule_files: [rules.yml]\n" + job.replace("app1:7654", address));
    }

    private HttpResponse<String> get(String path) throws IOException, InterruptedException {
        return HttpClient.newHttpClient()
                .send(
                        HttpRequest.newBuilder(URI.create("http://" + address + path)).build(),
                        HttpResponse.BodyHandlers.ofString());
    }

    private static List<String> all(String pattern, String text) {
        return Pattern.compile(pattern).matcher(text).results().map(each -> each.group(1)).toList();
    }

    private static void expect(Prometheus prometheus, String... names) {
        eventually(
                () ->
                        assertThat(prometheus.firing())
                                .map(Prometheus.Alert::name)
                                .containsExactlyInAnyOrder(names));
    }

    private static void eventually(ThrowingRunnable check) {
        await().atMost(Duration.ofSeconds(30))
                .pollInterval(Duration.ofMillis(500))
                .ignoreExceptionsInstanceOf(IOException.class)
                .untilAsserted(check);
    }
}
