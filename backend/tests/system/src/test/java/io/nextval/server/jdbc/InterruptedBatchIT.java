package io.nextval.server.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.nextval.testkit.ClientRelay;
import io.nextval.testkit.PortForwarder;
import io.nextval.testkit.Sql;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.sql.BatchUpdateException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/** JDBC batches whose connection is cut in place of an answer, which the node has committed. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class InterruptedBatchIT {
    private static final String NODE = "jdbc:nextval:mem:InterruptedBatchIT";
    private static final int SIZE = 60;
    private static final String NUMBER = "SELECT number_for('p', ?)";
    private static final String CODE = "SELECT nextcode('p', key => ?)";
    private static final String RECREATE =
            "DROP SEQUENCE p; CREATE SEQUENCE p START 500 WITH ACCOUNTS FORMAT '{N:3}'";
    private static final String SWAP =
            "ALTER SEQUENCE p RENAME TO t; ALTER SEQUENCE q RENAME TO p; ALTER SEQUENCE t RENAME TO q";

    /** The types of the frames Granted, Result and Warned. */
    private static final Set<Integer> ANSWERS = Set.of(0x84, 0x85, 0x90);

    private final AtomicInteger answers = new AtomicInteger();
    private volatile int cutAt;
    private volatile String meanwhile = "";
    private Connection node;
    private PortForwarder relay;

    @BeforeAll
    void start() throws SQLException, IOException {
        node = DriverManager.getConnection(NODE);
        String address = Sql.rows(NODE, "SELECT client_address FROM nextval.nodes").get(0);
        int port = Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
        relay = new PortForwarder(port, this::pass);
    }

    @AfterAll
    void stop() throws SQLException, IOException {
        relay.close();
        node.close();
    }

    @BeforeEach
    void create() throws SQLException {
        cutAt = 0;
        meanwhile = "";
        Sql.execute(url(), "DROP SEQUENCE IF EXISTS p, q, t, plain");
        Sql.execute(url(), "CREATE SEQUENCE p START 100 WITH ACCOUNTS FORMAT '{N:3}'");
        Sql.execute(url(), "CREATE SEQUENCE q START 500 WITH ACCOUNTS FORMAT '{N:3}'");
        Sql.execute(url(), "CREATE SEQUENCE plain START 100");
        answers.set(0);
    }

    /** Beyond an answer for each statement, there are only the lookups of the sequence. */
    @ParameterizedTest
    @ValueSource(strings = {NUMBER, CODE, "SELECT nextcode('p')"})
    void drawsInOrderWithAtMostFourMoreAnswers(String sql) throws SQLException {
        cutAt = SIZE / 2;

        assertThat(run(sql)).isEqualTo(numbers());
        assertThat(answers).hasValueBetween(SIZE + 1, SIZE + 4);
    }

    @ParameterizedTest
    @ValueSource(strings = {"SELECT nextval('plain')", "SELECT nextval('plain') + 0"})
    void repeatsTheOneRequestOfPlainDraws(String sql) throws SQLException {
        cutAt = 1;

        assertThat(run(sql)).isEqualTo(numbers());
        assertThat(answers).hasValue(2);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "SELECT settle('p', key => ?) | settled",
                "SELECT void('p', key => ?, reason => 'returned') | void"
            })
    void repeatsOnlyTheInterruptedSettlement(String sql, String state) throws SQLException {
        assertThat(run(NUMBER)).isEqualTo(numbers());
        answers.set(0);
        cutAt = SIZE / 2;

        List<String> unused = run(sql);

        assertThat(answers).hasValue(SIZE + 1);
        assertThat(Sql.rows(NODE, "SELECT state FROM nextval.numbers"))
                .hasSize(SIZE)
                .containsOnly(state);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                NUMBER + '|' + RECREATE,
                CODE + '|' + RECREATE,
                NUMBER + '|' + SWAP,
                CODE + '|' + SWAP,
                CODE + "| ALTER SEQUENCE p RENAME TO t"
            })
    void reportsAnUnknownOutcomeIfTheNameHasChangedHands(String sql, String change) {
        cutAt = SIZE / 2;
        meanwhile = change;

        BatchUpdateException failure =
                catchThrowableOfType(BatchUpdateException.class, () -> run(sql));

        assertThat(failure.getSQLState()).isEqualTo("NV001");
        assertThat(failure.getUpdateCounts()).hasSize(SIZE).endsWith(Statement.EXECUTE_FAILED);
        assertThat((Throwable) failure.getNextException()).isNotNull();
        for (SQLException e = failure.getNextException(); e != null; e = e.getNextException()) {
            assertThat(e.getMessage()).contains("outcome unknown");
        }
        assertThat(answers).hasValue(SIZE / 2 + 1);
    }

    private byte[] pass(byte[] frame) throws IOException {
        if (ANSWERS.contains(frame[0] & 0xFF) && answers.incrementAndGet() == cutAt) {
            try {
                if (!meanwhile.isEmpty()) {
                    Sql.execute(NODE, meanwhile);
                }
            } catch (SQLException e) {
                throw new AssertionError(e);
            }
            throw new IOException("cut");
        }
        return ClientRelay.advertising(relay.port(), frame);
    }

    private String url() {
        return "jdbc:nextval://127.0.0.1:" + relay.port() + "/public?answerTimeout=60000";
    }

    private List<String> run(String sql) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url());
                PreparedStatement batch = connection.prepareStatement(sql)) {
            for (int i = 0; i < SIZE; i++) {
                if (sql.contains("?")) {
                    batch.setString(1, "order " + i);
                }
                batch.addBatch();
            }
            batch.executeBatch();
            List<String> drawn = new ArrayList<>();
            try (ResultSet keys = batch.getGeneratedKeys()) {
                while (keys.next()) {
                    drawn.add(keys.getString(1));
                }
            }
            return drawn;
        }
    }

    private static List<String> numbers() {
        return IntStream.range(100, 100 + SIZE).mapToObj(String::valueOf).toList();
    }
}
