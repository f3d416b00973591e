package io.nextval.routing.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.nextval.client.reserve.IdReserves;
import io.nextval.testkit.ClientRelay;
import io.nextval.testkit.Reserves;
import io.nextval.testkit.Sql;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.SQLSyntaxErrorException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Logger;

/** Programs without Hibernate, whose URL asks for a reserve of the sequence {@code ids}. */
@Timeout(60)
final class ReserveSequencesIT {
    private static final String NODE = "jdbc:nextval:mem:ReserveSequencesIT";
    private static final String ONE = "SELECT nextval('ids')";
    private static final String TEN = ONE + " FROM generate_series(1, 10)";

    private Connection operator;
    private ClientRelay relay;

    @BeforeEach
    void start() throws SQLException, IOException {
        operator = DriverManager.getConnection(NODE);
        Numbers.run(
                operator,
                "DROP SEQUENCE IF EXISTS ids, invoices",
                "CREATE SEQUENCE ids",
                "CREATE SEQUENCE invoices");
        String address = Sql.rows(NODE, "SELECT client_address FROM nextval.nodes").get(0);
        relay = new ClientRelay(Integer.parseInt(address.replaceFirst(".*:", "")));
    }

    @AfterEach
    void stop() throws SQLException, IOException {
        relay.close();
        operator.close();
    }

    @Test
    void singleValuesRowsAndBatchesAscendThroughAnOutage() throws SQLException {
        try (Connection connection = direct();
                PreparedStatement batch = connection.prepareStatement(ONE)) {
            List<Long> ids = fill(connection, TEN);
            ids.addAll(Numbers.of(connection, ONE));

            relay.mode(ClientRelay.Mode.CUT);
            ids.addAll(Numbers.of(connection, ONE));
            ids.addAll(Numbers.of(connection, TEN));
            batch.addBatch();
            batch.addBatch();
            batch.executeBatch();
            assertThat(ids.addAll(Numbers.of(batch.getGeneratedKeys()))).isTrue();

            assertThat(ids).isSorted().doesNotHaveDuplicates();
        }
    }

    @Test
    void insertsThroughTheWrappingDriverOutlastAnOutage() throws SQLException {
        try (Connection connection = wrapped(";nextval.reserveSequences=ids")) {
            Numbers.run(connection, "CREATE TABLE orders (id bigint PRIMARY KEY)");
            try (PreparedStatement insert =
                    connection.prepareStatement("INSERT INTO orders VALUES (NEXT VALUE FOR ids)")) {
                insertThree(insert);
                fill(connection, "SELECT NEXT VALUE FOR ids");

                relay.mode(ClientRelay.Mode.CUT);
                insertThree(insert);
            }
            assertThat(Numbers.of(connection, "SELECT count(*) FROM orders")).containsExactly(6L);
        }
    }

    @Test
    void theFirstBatchIsServedDuringAnOutage() throws SQLException {
        try (Connection connection = wrapped(";nextval.reserveSequences=ids")) {
            Numbers.run(connection, "CREATE TABLE orders (id bigint PRIMARY KEY)");
            try (PreparedStatement insert =
                    connection.prepareStatement("INSERT INTO orders VALUES (NEXT VALUE FOR ids)")) {
                insert.executeUpdate();
                fill(connection, "SELECT NEXT VALUE FOR ids");

                relay.mode(ClientRelay.Mode.CUT);
                insertThree(insert);
            }
            assertThat(Numbers.of(connection, "SELECT count(*) FROM orders")).containsExactly(4L);
        }
    }

    @Test
    void anApplicationThatOnlyInsertsInBatchesOutlastsAnOutage() throws SQLException {
        try (Connection connection = wrapped(";nextval.reserveSequences=ids")) {
            Numbers.run(connection, "CREATE TABLE orders (id bigint PRIMARY KEY)");
            try (PreparedStatement insert =
                    connection.prepareStatement("INSERT INTO orders VALUES (NEXT VALUE FOR ids)")) {
                insertBatch(insert, 1_000);
                // Once the cluster shows the refill, the meter is zero until it arrives.
                await().atMost(Duration.ofSeconds(30))
                        .until(() -> lastValue() > 1_800 && IdReserves.shortestSeconds() > 0);

                relay.mode(ClientRelay.Mode.CUT);
                insertBatch(insert, 9);
                insertBatch(insert, 1);
            }
            assertThat(Numbers.of(connection, "SELECT count(*) FROM orders"))
                    .containsExactly(1_010L);
        }
    }

    @Test
    void aRefusedRefillIsLoggedAndKeepsTheMeterAtZero() throws SQLException {
        List<String> lines = new CopyOnWriteArrayList<>();
        Logger logger = Logger.getLogger("io.nextval.reserve");
        logger.setFilter(line -> lines.add(line.getMessage()));
        try (Connection connection = direct()) {
            fill(connection, TEN);
            long last = Numbers.of(operator, "SELECT nextval('ids')").get(0);
            Numbers.run(operator, "ALTER SEQUENCE ids MAXVALUE " + (last + 200));

            assertThatThrownBy(
                            () -> {
                                for (long i = 0; i < 2 * last; i++) {
                                    Numbers.of(connection, ONE);
                                }
                            })
                    .hasFieldOrPropertyWithValue("SQLState", "2200H");

            assertThat(lines).filteredOn(line -> line.contains("refuses a refill")).hasSize(1);
            assertThat(IdReserves.shortestSeconds()).isZero();
        } finally {
            logger.setFilter(null);
        }
    }

    private static void insertThree(PreparedStatement insert) throws SQLException {
        insert.executeUpdate();
        insertBatch(insert, 2);
    }

    private static void insertBatch(PreparedStatement insert, int rows) throws SQLException {
        for (int i = 0; i < rows; i++) {
            insert.addBatch();
        }
        insert.executeBatch();
    }

    @Test
    void otherSequencesStayStrict() throws SQLException {
        try (Connection connection = direct()) {
            for (long expected = 1; expected < 200; expected += 2) {
                assertThat(Numbers.of(connection, "SELECT nextval('invoices')"))
                        .containsExactly(expected);
                assertThat(Numbers.of(operator, "SELECT nextval('invoices')"))
                        .containsExactly(expected + 1);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT setval('ids', 99999)",
                "SELECT advance('ids', 99999)",
                "ALTER SEQUENCE ids RESTART WITH 100000",
                "DROP SEQUENCE ids; CREATE SEQUENCE ids START WITH 100000"
            })
    void aChangeByTheSameJvmTakesEffectAtOnce(String change) throws SQLException {
        try (Connection connection = direct()) {
            fill(connection, ONE);
            Numbers.run(connection, change);
            assertThat(Numbers.of(connection, ONE)).containsExactly(100_000L);
        }
    }

    @Test
    void aDroppedSequenceLosesItsReserve() throws SQLException {
        try (Connection connection = direct()) {
            long reserved = fill(connection, TEN).size();
            Numbers.run(operator, "DROP SEQUENCE ids");
            List<Long> later = new ArrayList<>();
            await().atMost(Duration.ofSeconds(30))
                    .untilAsserted(
                            () ->
                                    assertThatThrownBy(
                                                    () -> later.addAll(Numbers.of(connection, ONE)))
                                            .hasFieldOrPropertyWithValue("SQLState", "42P01"));
            assertThat(later).hasSizeLessThan((int) reserved / 2);
        }
    }

    @Test
    void anErrorOfTheClusterNamesNextvalAndKeepsItsClass() throws SQLException {
        try (Connection connection = wrapped("")) {
            assertThatThrownBy(() -> Numbers.run(connection, "CREATE SEQUENCE ids INCREMENT BY 3"))
                    .isInstanceOf(SQLSyntaxErrorException.class)
                    .hasMessageStartingWith("Nextval cluster: ");
        }
    }

    @Test
    void aPropertyWithoutItsPrefixIsRefused() {
        String url =
                "jdbc:nextval:h2:mem:;nextval.sequences=*;nextval.reserveMax=5;nextval.cluster=mem:x";
        assertThatThrownBy(() -> DriverManager.getConnection(url + ";reserveTime=0"))
                .hasMessageEndingWith("write nextval.reserveTime");
        Properties properties = new Properties();
        properties.setProperty("reserveSequences", "*");
        assertThatThrownBy(() -> DriverManager.getConnection(url, properties))
                .hasMessageEndingWith("write nextval.reserveSequences");
    }

    @Test
    void refusesAMalformedList() {
        assertThatThrownBy(() -> DriverManager.getConnection(NODE + "?reserveSequences=a,%22b"))
                .hasMessageContaining("reserveSequences")
                .hasMessageContaining("list of sequence names");
    }

    /** Uses at least 1,000 ids, and then more until the reserve is nearly as large. */
    private List<Long> fill(Connection connection, String draw) throws SQLException {
        List<Long> ids = new ArrayList<>();
        while (ids.size() < 1_000) {
            ids.addAll(Numbers.of(connection, draw));
        }
        Callable<Long> use =
                () -> {
                    ids.addAll(Numbers.of(connection, draw));
                    return ids.get(ids.size() - 1);
                };
        await().atMost(Duration.ofSeconds(30)).until(Reserves.hold(800, use, this::lastValue));
        return ids;
    }

    private long lastValue() throws SQLException {
        return Numbers.of(operator, "SELECT last_value FROM ids").get(0);
    }

    private Connection direct() throws SQLException {
        return DriverManager.getConnection(
                "jdbc:nextval://127.0.0.1:"
                        + relay.port()
                        + "/public?reserveSequences=id*&retryTimeout=10000");
    }

    private Connection wrapped(String settings) throws SQLException {
        return DriverManager.getConnection(
                "jdbc:nextval:h2:mem:;nextval.cluster=127.0.0.1:"
                        + relay.port()
                        + ";nextval.sequences=*;nextval.retryTimeout=10000"
                        + settings);
    }
}
