package io.nextval.integrations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;

import org.flywaydb.core.Flyway;
import org.hibernate.SessionFactory;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;

/** The effect of one application's schema tool on sequences that another database also uses. */
@Timeout(120)
final class SharedSequencesIT {
    private static final String CLUSTER = "mem:SharedSequencesIT";
    private static final String DIRECT = "jdbc:nextval:" + CLUSTER;
    private static final String KEPT = "01NV1";
    private static final String NAMES = "orders,parcels_seq,own_seq";
    private static final String DROP = "drop sequence if exists parcels_seq";
    private static final String CREATE = "create sequence parcels_seq start with 1 increment by 50";
    private static final String DRAW = "select nextval('parcels_seq')";

    @RegisterExtension static final Postgres EAST = new Postgres("shared_east");
    @RegisterExtension static final Postgres WEST = new Postgres("shared_west");

    /** Each test uses its own schema. */
    private static int schemas;

    /** A node in the JVM implies {@code nextval.owner=true}. */
    private String owner = "";

    private String east = "";
    private String west = "";

    @BeforeEach
    void newSchema() throws SQLException {
        schemas++;
        Sql.execute(DIRECT, "CREATE SCHEMA s" + schemas);
        owner = EAST.wrappedUrl(CLUSTER, NAMES) + "&nextval.schema=s" + schemas;
        east = owner + "&nextval.owner=false";
        west = WEST.wrappedUrl(CLUSTER, NAMES) + "&nextval.owner=false&nextval.schema=s" + schemas;
    }

    @Test
    void onlyTheOwnerRenamesAGlobalSequence() throws SQLException {
        String rename = "ALTER SEQUENCE parcels_seq RENAME TO orders";
        Sql.execute(east, CREATE, DRAW);

        assertThatThrownBy(() -> Sql.execute(west, rename))
                .hasMessageContaining("nextval.owner=true");
        Sql.execute(owner + "&nextval.owner=true", rename);

        assertThat(Sql.numbers(west, "select nextval('orders')")).containsExactly(51L);
    }

    @Test
    void aSequenceIsNotRecreatedWhileAnotherDatabaseUsesIt() throws SQLException {
        assertThat(warnings(east, DROP, CREATE)).isEmpty();
        assertThat(draw(east)).isEqualTo(1);
        assertThat(draw(west)).isEqualTo(51);

        assertThat(warnings(east, DROP))
                .singleElement()
                .asString()
                .startsWith(KEPT + " sequence \"parcels_seq\" was not dropped, because")
                .contains("nextval.owner=true");
        assertThat(warnings(east, CREATE)).singleElement().asString().startsWith("42P07");
        assertThat(draw(east)).isEqualTo(101);
        assertThat(draw(west)).isEqualTo(151);

        assertThatThrownBy(() -> warnings(east, "create sequence parcels_seq increment by 10"))
                .hasFieldOrPropertyWithValue("SQLState", "42P07");
    }

    @Test
    void anApplicationThatIsAloneCannotGoBackEither() throws SQLException {
        warnings(east, CREATE);
        assertThat(draw(east)).isEqualTo(1);
        for (String back :
                List.of(
                        "alter sequence parcels_seq restart",
                        "select setval('parcels_seq', 1, false)",
                        DROP)) {
            assertThat(warnings(east, back)).singleElement().asString().startsWith(KEPT);
        }
        assertThat(draw(east)).isEqualTo(51);
    }

    @Test
    void aStepForwardDoesNotOpenTheWayBack() throws SQLException {
        warnings(east, CREATE);
        draw(east);
        assertThat(warnings(east, "alter sequence parcels_seq restart with 5000")).isEmpty();
        assertThat(warnings(east, "alter sequence parcels_seq restart", DROP)).hasSize(2);
        assertThat(draw(east)).isEqualTo(5000);
    }

    @Test
    void aSequenceThatHasIssuedNoNumberCanBeChangedAndDropped() throws SQLException {
        assertThat(warnings(east, CREATE, "alter sequence parcels_seq increment by 1")).isEmpty();
        assertThat(warnings(west, "drop sequence parcels_seq")).isEmpty();
        assertThatThrownBy(() -> draw(east)).hasFieldOrPropertyWithValue("SQLState", "42P01");
    }

    @Test
    void eachDatabaseCanRunTheMigrationThatCreatesASequence() throws SQLException {
        warnings(east, CREATE);
        assertThat(warnings(west, CREATE)).singleElement().asString().startsWith("42P07");
        assertThat(warnings(owner, CREATE)).singleElement().asString().startsWith("42P07");
    }

    @Test
    void theOwnerIsObeyed() throws SQLException {
        warnings(east, DROP, CREATE);
        draw(east);
        draw(west);
        assertThat(warnings(owner, "select setval('parcels_seq', 1, false)")).isEmpty();
        assertThat(draw(west)).isEqualTo(1);
        assertThat(warnings(owner, DROP, CREATE)).isEmpty();
        assertThat(draw(owner)).isEqualTo(1);
    }

    @Test
    void aSequenceGoesForwardOnly() throws SQLException {
        warnings(east, DROP, CREATE);
        draw(east);
        draw(west);
        assertThat(warnings(east, "alter sequence parcels_seq restart")).hasSize(1);
        assertThat(warnings(east, "alter sequence parcels_seq increment by 1")).hasSize(1);
        assertThat(warnings(east, "select setval('parcels_seq', 50)")).hasSize(1);
        assertThat(draw(east)).isEqualTo(101);
        assertThat(warnings(east, "select setval('parcels_seq', 1000)")).isEmpty();
        assertThat(draw(west)).isEqualTo(1050);
        assertThat(warnings(east, "alter sequence parcels_seq restart with 5000")).isEmpty();
        assertThat(draw(west)).isEqualTo(5000);
    }

    @Test
    void dropsOnlyTheSequencesThatHaveIssuedNoNumber() throws SQLException {
        warnings(east, CREATE, "create sequence own_seq");
        draw(west);
        assertThatThrownBy(() -> warnings(east, "drop sequence own_seq, orders"))
                .hasFieldOrPropertyWithValue("SQLState", "42P01");
        assertThat(
                        warnings(
                                east,
                                "drop /* ours */ sequence if exists own_seq, orders, parcels_seq"))
                .satisfiesExactly(
                        missing -> assertThat(missing).contains("\"orders\" does not exist"),
                        kept -> assertThat(kept).startsWith(KEPT).contains("parcels_seq"));
        assertThat(draw(west)).isEqualTo(51);
        assertThatThrownBy(() -> Sql.numbers(east, "select nextval('own_seq')"))
                .hasFieldOrPropertyWithValue("SQLState", "42P01");
    }

    @Test
    void protectsTheNumbersOfDirectConnections() throws SQLException {
        String direct = DIRECT + "?currentSchema=s" + schemas;
        Sql.execute(direct, CREATE);
        Sql.numbers(direct, DRAW);
        assertThat(warnings(east, DROP, CREATE)).first().asString().startsWith(KEPT);
        assertThat(draw(east)).isEqualTo(51);
    }

    /** One shard starts again and again, as in development, while the other one works. */
    @Test
    void noIdIsGivenTwiceWhenOneShardStartsWithCreateDrop() throws Exception {
        List<Long> ids = new ArrayList<>();
        AtomicBoolean stop = new AtomicBoolean();
        ExecutorService other = Executors.newSingleThreadExecutor();
        try (HikariDataSource eastPool = Pools.open(east);
                HikariDataSource westPool = Pools.open(west);
                SessionFactory working = Hibernate.boot(westPool, "create-drop", Order.class)) {
            ids.addAll(Hibernate.persistOrders(working, 60));
            Future<List<Long>> written = other.submit(() -> persistUntil(stop, working));
            for (int start = 0; start < 3; start++) {
                try (SessionFactory restarted =
                        Hibernate.boot(eastPool, "create-drop", Order.class)) {
                    ids.addAll(Hibernate.persistOrders(restarted, 60));
                }
            }
            stop.set(true);
            ids.addAll(written.get());
        } finally {
            stop.set(true);
            other.shutdownNow();
        }
        assertThat(ids).hasSizeGreaterThan(240).doesNotHaveDuplicates();
        assertThat(Sql.numbers(east, "select nextval('orders')"))
                .as("each left it to the other at its end")
                .allMatch(next -> next > 240);
    }

    private static List<Long> persistUntil(AtomicBoolean stop, SessionFactory factory) {
        List<Long> ids = new ArrayList<>();
        do {
            ids.addAll(Hibernate.persistOrders(factory, 10));
        } while (!stop.get());
        return ids;
    }

    @Test
    void shardsThatStartAtTheSameMomentShareOneSequence() throws Exception {
        ExecutorService both = Executors.newFixedThreadPool(2);
        try {
            for (int round = 0; round < 20; round++) {
                List<Future<List<Long>>> shards = new ArrayList<>();
                for (String url : List.of(east, west)) {
                    shards.add(both.submit(() -> start(url)));
                }
                List<Long> all = new ArrayList<>();
                for (Future<List<Long>> shard : shards) {
                    all.addAll(shard.get());
                }
                assertThat(all).as("round %s", round).hasSize(6).doesNotHaveDuplicates();
            }
        } finally {
            both.shutdownNow();
        }
    }

    private static List<Long> start(String url) throws SQLException {
        List<Long> ids = new ArrayList<>();
        try (Connection connection = DriverManager.getConnection(url)) {
            run(connection, DROP);
            run(connection, CREATE);
            for (int i = 0; i < 3; i++) {
                ids.addAll(Sql.numbers(connection, DRAW));
            }
        }
        return ids;
    }

    @Test
    void flywayCleansOneShardOnly() throws SQLException {
        warnings(east, CREATE, "create sequence own_seq");
        draw(east);
        draw(west);
        try (HikariDataSource pool = Pools.open(east)) {
            Flyway.configure().cleanDisabled(false).dataSource(pool).load().clean();
        }
        assertThat(draw(west)).isEqualTo(101);
    }

    private static long draw(String url) throws SQLException {
        return Sql.numbers(url, DRAW).get(0);
    }

    /** Executes statements and returns what they warn of, each with its SQLSTATE. */
    private static List<String> warnings(String url, String... statements) throws SQLException {
        List<String> warnings = new ArrayList<>();
        try (Connection connection = DriverManager.getConnection(url)) {
            for (String sql : statements) {
                warnings.addAll(run(connection, sql));
            }
        }
        warnings.removeIf(warning -> warning.contains("\"parcels_seq\" does not exist, skipping"));
        warnings.removeIf(warning -> warning.contains("but a dropped sequence of this name"));
        return warnings;
    }

    private static List<String> run(Connection connection, String sql) throws SQLException {
        List<String> warnings = new ArrayList<>();
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
            SQLWarning warning = statement.getWarnings();
            for (; warning != null; warning = warning.getNextWarning()) {
                warnings.add(warning.getSQLState() + ' ' + warning.getMessage());
            }
        }
        return warnings;
    }
}
