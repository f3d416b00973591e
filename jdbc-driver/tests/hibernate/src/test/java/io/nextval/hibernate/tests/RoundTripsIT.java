package io.nextval.hibernate.tests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;

import io.nextval.client.reserve.IdReserves;
import io.nextval.server.config.Advertised;
import io.nextval.server.config.HostPort;
import io.nextval.server.config.NodeConfig;
import io.nextval.server.node.Node;

import org.hibernate.SessionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.postgresql.ds.PGSimpleDataSource;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Counts the round trips of ten thousand inserts, with a proxy in front of each server. */
@Timeout(300)
@TestInstance(Lifecycle.PER_CLASS)
@Tag("nightly")
final class RoundTripsIT {
    private static final int ROWS = 10_000;

    private final RoundTripCounter entities;
    private final RoundTripCounter cluster;
    private Node node;
    private HikariDataSource pool;
    private SessionFactory factory;

    RoundTripsIT() throws IOException {
        entities = new RoundTripCounter();
        cluster = new RoundTripCounter();
    }

    @BeforeAll
    void start(@TempDir Path folder) throws SQLException, InterruptedException {
        HostPort any = new HostPort("127.0.0.1", 0);
        // The node advertises the proxy's address; otherwise clients would bypass it.
        Advertised proxy = new Advertised("127.0.0.1", cluster.port());
        node = Node.start(new NodeConfig("n1", folder, any, proxy, any, any, Map.of()));
        cluster.passOnTo(node.clientAddress().port());
        assertThat(node.awaitReady(Duration.ofSeconds(60))).isTrue();

        PGSimpleDataSource database = Postgres.database("round_trips_it");
        entities.passOnTo(database.getPortNumbers()[0]);
        database.setPortNumbers(new int[] {entities.port()});
        HikariConfig config = new HikariConfig();
        config.setDataSource(database);
        config.setMaximumPoolSize(1);
        pool = new HikariDataSource(config);
        factory =
                Orm.build(
                        Map.of(
                                Orm.ENTITIES,
                                pool,
                                Orm.URL,
                                "jdbc:nextval://127.0.0.1:"
                                        + cluster.port()
                                        + "?reserveSequences=*",
                                Orm.DDL,
                                "create-drop"),
                        LocalRow.class,
                        LocalSingleRow.class,
                        SingleRow.class,
                        Invoice.class,
                        ThousandsRow.class);
    }

    @AfterAll
    void stop() throws IOException {
        factory.close();
        pool.close();
        node.close();
        entities.close();
        cluster.close();
    }

    @Test
    void aReserveNeedsFewRoundTripsAndStrictIdsNeedOneEach() {
        assertThat(trips(LocalRow::new)).isEqualTo(new Trips(402, 0));
        assertThat(trips(LocalSingleRow::new)).isEqualTo(new Trips(10_201, 0));

        // Until the driver has read the catalog in the background, it draws 50 ids at a time.
        factory.inTransaction(session -> session.persist(new Invoice("first")));
        await("the reserve")
                .atMost(Duration.ofSeconds(30))
                .until(() -> IdReserves.shortestSeconds() > 0);

        Trips thousands = trips(ThousandsRow::new);
        Trips strict = trips(SingleRow::new);
        for (Trips reserved : List.of(thousands, trips(() -> new Invoice("x")))) {
            assertThat(reserved.database()).isEqualTo(201);
            assertThat(reserved.cluster()).isBetween(1L, 60L);
        }

        assertThat(strict.database()).isEqualTo(201);
        // During a slow run of single draws, the driver also sends a periodic request or two.
        assertThat(strict.cluster()).isBetween((long) ROWS, ROWS + 8L);
    }

    private record Trips(long database, long cluster) {}

    private Trips trips(Supplier<Object> entity) {
        factory.inTransaction(
                session -> {
                    // The pool may validate the connection first; BEGIN is sent with the first
                    // statement.
                    session.doWork(connection -> assertThat(connection.getAutoCommit()).isFalse());
                    entities.take();
                    cluster.take();
                    for (int i = 0; i < ROWS; i++) {
                        session.persist(entity.get());
                    }
                });
        return new Trips(entities.take(), cluster.take());
    }
}
