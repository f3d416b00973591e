package io.nextval.hibernate.tests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.server.config.HostPort;
import io.nextval.server.config.NodeConfig;
import io.nextval.server.node.Node;
import io.nextval.testkit.Distribution;
import io.nextval.testkit.FreePorts;
import io.nextval.testkit.Sql;
import io.nextval.timeouts.Timeouts;

import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.Table;

import org.hibernate.SessionFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * An application without any setting of Nextval gets global ids on two shards from {@code nextval
 * ranges}, as a role without superuser rights. It has a pooled sequence and an identity.
 */
@Timeout(240)
@Tag("nightly")
final class RangedShardsIT {
    private static final String OWNER = "shard_owner";

    @TempDir private Path directory = Path.of("");

    @Entity(name = "Purchase")
    @Table(name = "purchase")
    static class Purchase {
        @Id @GeneratedValue @Nullable Long id;
    }

    @Entity(name = "Line")
    @Table(name = "line")
    static class Line {
        @Id
        @GeneratedValue(strategy = GenerationType.IDENTITY)
        @Nullable Integer id;

        @ManyToOne @Nullable Purchase purchase;
    }

    /** The second release adds it. */
    @Entity(name = "Refund")
    @Table(name = "refund")
    static class Refund {
        @Id
        @GeneratedValue(strategy = GenerationType.IDENTITY)
        @Nullable Long id;
    }

    @Test
    void insertsThroughTheSwitchAndMigratesAfterIt() throws Exception {
        String east = database("ranged_east");
        String west = database("ranged_west");
        String section =
                "database = %s\nsequences = *\nsequence = purchase_seq\ncolumns = purchase.id\n";
        Files.writeString(
                directory.resolve("shop.ids"), section.formatted(east) + section.formatted(west));
        NodeConfig config =
                new NodeConfig(
                        "n1", directory.resolve("n1"), free(), null, free(), free(), Map.of());
        try (Node node = Node.start(config)) {
            assertThat(node.awaitReady(Timeouts.scaled(Duration.ofSeconds(60)))).isTrue();
            long firstPurchase;
            long firstLine;
            try (SessionFactory first = open(east, "update", Purchase.class, Line.class);
                    SessionFactory second = open(west, "update", Purchase.class, Line.class);
                    Traffic traffic = new Traffic(List.of(first, second))) {
                traffic.awaitInserts();
                apply(node);
                // The optimizer uses the 50 ids up to each value.
                firstPurchase =
                        Math.min(start(east, "purchase_seq"), start(west, "purchase_seq")) - 49;
                firstLine = Math.min(start(east, "line_id_seq"), start(west, "line_id_seq"));
                traffic.awaitInserts();
                move(node, east);
                traffic.awaitInserts();
            }

            Class<?>[] entities = {Purchase.class, Line.class, Refund.class};
            open(east, "update", entities).close();
            open(west, "update", entities).close();
            apply(node);
            try (SessionFactory first = open(east, "validate", entities);
                    SessionFactory second = open(west, "validate", entities);
                    Traffic traffic = new Traffic(List.of(first, second))) {
                first.inTransaction(session -> session.persist(new Refund()));
                second.inTransaction(session -> session.persist(new Refund()));
                traffic.awaitInserts();
            }

            assertThat(shared(east, west, "purchase"))
                    .isNotEmpty()
                    .allMatch(id -> id < firstPurchase);
            assertThat(shared(east, west, "line")).isNotEmpty().allMatch(id -> id < firstLine);
            assertThat(shared(east, west, "refund")).isEmpty();
            try (SessionFactory test = open(database("ranged_test"), "create-drop", entities)) {
                insert(test);
                assertThat(Orm.ids(test, Purchase.class)).containsExactly(1L);
            }
        }
    }

    /** Inserts into each shard in turn, until it is closed or an insert fails. */
    private static final class Traffic implements AutoCloseable {
        private final AtomicBoolean closed = new AtomicBoolean();
        private final AtomicLong rounds = new AtomicLong();
        private final CompletableFuture<?> writer;

        Traffic(List<SessionFactory> shards) {
            Runnable loop =
                    () -> {
                        while (!closed.get()) {
                            shards.forEach(RangedShardsIT::insert);
                            rounds.incrementAndGet();
                            LockSupport.parkNanos(5_000_000);
                        }
                    };
            writer = CompletableFuture.runAsync(loop, task -> new Thread(task).start());
        }

        /** Waits for more inserts than two blocks have ids. */
        void awaitInserts() {
            long target = rounds.get() + 110;
            await("inserts")
                    .atMost(Duration.ofSeconds(60))
                    .until(() -> rounds.get() >= target || writer.isDone());
        }

        @Override
        public void close() {
            closed.set(true);
            writer.join();
        }
    }

    private static void insert(SessionFactory shard) {
        shard.inTransaction(
                session -> {
                    Line line = new Line();
                    line.purchase = new Purchase();
                    session.persist(line.purchase);
                    session.persist(line);
                });
    }

    private static SessionFactory open(String url, String schemaAction, Class<?>... entities) {
        return Orm.build(
                Map.of(
                        "hibernate.connection.url",
                        url,
                        Orm.DDL,
                        schemaAction,
                        "hibernate.hbm2ddl.halt_on_error",
                        schemaAction.equals("update")),
                entities);
    }

    private static String database(String name) throws SQLException {
        int port = Postgres.database(name).getPortNumbers()[0];
        String url = "jdbc:postgresql://127.0.0.1:%d/%s?user=".formatted(port, name);
        if (Sql.rows(url + "postgres", "SELECT to_regrole('" + OWNER + "')").contains("")) {
            Sql.execute(url + "postgres", "CREATE ROLE " + OWNER + " LOGIN");
        }
        Sql.execute(url + "postgres", "ALTER DATABASE " + name + " OWNER TO " + OWNER);
        return url + OWNER;
    }

    private void apply(Node node) throws Exception {
        ProcessBuilder builder =
                new ProcessBuilder(
                        Distribution.find().directory().resolve("bin/nextval").toString(),
                        "ranges",
                        "jdbc:nextval://" + node.clientAddress(),
                        "--id-file=" + directory.resolve("shop.ids"),
                        "--apply");
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        Process process = builder.redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
    }

    /** Uses up most of the pooled sequence's range, as a bulk load does. */
    private void move(Node node, String url) throws Exception {
        long before = start(url, "purchase_seq");
        Sql.execute(
                url,
                "SELECT setval(seqrelid, seqmax - 500000) FROM pg_sequence WHERE seqrelid = 'purchase_seq'::regclass");
        apply(node);
        assertThat(start(url, "purchase_seq")).isGreaterThan(before);
    }

    private static long start(String url, String sequence) throws SQLException {
        String query = "SELECT seqmin FROM pg_sequence WHERE seqrelid = '%s'::regclass";
        return Long.parseLong(Sql.rows(url, query.formatted(sequence)).get(0));
    }

    private static List<Long> shared(String east, String west, String table) throws SQLException {
        List<String> ids = new ArrayList<>(Sql.rows(east, "SELECT id FROM " + table));
        ids.retainAll(new HashSet<>(Sql.rows(west, "SELECT id FROM " + table)));
        return ids.stream().map(Long::valueOf).toList();
    }

    private static HostPort free() {
        return new HostPort("127.0.0.1", FreePorts.next());
    }
}
