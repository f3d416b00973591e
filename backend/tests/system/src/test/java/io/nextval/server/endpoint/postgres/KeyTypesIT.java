package io.nextval.server.endpoint.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nextval.server.config.SecurityConfig;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.util.PGobject;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** A value is the same key in every type and spelling, through both JDBC drivers. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class KeyTypesIT {
    private static final UUID ID = UUID.fromString("a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11");
    private static final byte[] BYTES = {0x0a, 0x1b, '\\', 'x'};
    private static final String BYTES_KEY = "\\x0a1b5c78";

    /** The driver sends UUIDs and integers in binary or as text. */
    private static final String BINARY = "?prepareThreshold=-1";

    private static final String TEXT = "?binaryTransfer=false&stringtype=unspecified";
    private static final String SIMPLE = "?preferQueryMode=simple";
    private static final String OURS = "ours";
    private static final String SHARED = "SELECT number_for('shared', ?)";
    private static final int KEYS = 20;

    @TempDir static Path directory;
    private PostgresNode node;

    @BeforeAll
    void start() throws Exception {
        node = PostgresNode.start(directory, SecurityConfig.TRUST);
        try (Connection connection = connect(OURS);
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE SEQUENCE s");
        }
    }

    @AfterAll
    void stop() {
        node.close();
    }

    private Connection connect(String driver) throws SQLException {
        return driver.equals(OURS)
                ? DriverManager.getConnection(node.nativeUrl())
                : node.connect("anna", "", driver);
    }

    private static long number(Connection connection, String key, Object... values)
            throws SQLException {
        try (PreparedStatement ask =
                connection.prepareStatement("SELECT number_for('s', " + key + ")")) {
            for (int i = 0; i < values.length; i++) {
                ask.setObject(i + 1, values[i]);
            }
            return number(ask);
        }
    }

    private static long number(PreparedStatement ask) throws SQLException {
        try (ResultSet row = ask.executeQuery()) {
            assertThat(row.next()).isTrue();
            return row.getLong(1);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {OURS, BINARY, TEXT, SIMPLE})
    void aUuidEqualsItsCanonicalString(String driver) throws SQLException {
        try (Connection connection = connect(driver)) {
            long number = number(connection, "?", ID.toString());
            for (String key : List.of("?", "?::uuid", "?::text", "?::uuid::text")) {
                assertThat(number(connection, key, ID)).as(key).isEqualTo(number);
            }
            for (String spelling :
                    List.of(
                            "A0EEBC99-9C0B-4EF8-BB6D-6BB9BD380A11",
                            "{a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11}",
                            "a0eebc999c0b4ef8bb6d6bb9bd380a11",
                            "a0ee-bc99-9c0b-4ef8-bb6d-6bb9-bd38-0a11",
                            "{a0eebc99-9c0b4ef8-bb6d6bb9-bd380a11}")) {
                for (String key :
                        List.of(
                                "'%s'::uuid",
                                "CAST('%s' AS UUID)", "uuid '%s'", "'%s'::pg_catalog.uuid")) {
                    assertThat(number(connection, key.replace("%s", spelling)))
                            .as(key)
                            .isEqualTo(number);
                }
                assertThat(number(connection, "?::uuid", spelling)).isEqualTo(number);
                assertThat(number(connection, "CAST(? AS uuid)", spelling)).isEqualTo(number);
                assertThat(number(connection, "?", spelling))
                        .as("text stays text")
                        .isNotEqualTo(number);
                if (!driver.equals(OURS)) {
                    assertThat(number(connection, "?", typed("uuid", spelling))).isEqualTo(number);
                }
            }
        }
    }

    private static PGobject typed(String type, String text) throws SQLException {
        PGobject value = new PGobject();
        value.setType(type);
        value.setValue(text);
        return value;
    }

    @ParameterizedTest
    @ValueSource(strings = {OURS, BINARY, TEXT, SIMPLE})
    void integersAndBytesEqualTheirText(String driver) throws SQLException {
        try (Connection connection = connect(driver)) {
            long seven = number(connection, "'7'");
            for (Object value : List.of((short) 7, 7, 7L, "007", " +7 ")) {
                for (String key :
                        List.of("?::bigint", "?::int2", "CAST(? AS integer)", "?::numeric")) {
                    assertThat(number(connection, key, value))
                            .as("%s of %s", key, value)
                            .isEqualTo(seven);
                }
            }
            assertThat(number(connection, "'007'::bigint")).isEqualTo(seven);
            assertThat(number(connection, "'007'::text")).isNotEqualTo(seven);
            assertThat(number(connection, "-7::bigint")).isEqualTo(number(connection, "'-7'"));

            long bytes = number(connection, "?", BYTES_KEY);
            assertThat(number(connection, "?", (Object) BYTES)).isEqualTo(bytes);
            assertThat(number(connection, "?::bytea", (Object) BYTES)).isEqualTo(bytes);
            for (String spelling : List.of("\\x0A 1B5c78", "\\012\\033\\\\x")) {
                assertThat(number(connection, "?::bytea", spelling)).isEqualTo(bytes);
                assertThat(number(connection, "'" + spelling + "'::bytea")).isEqualTo(bytes);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {OURS, BINARY, TEXT})
    void anInvalidValueDrawsNothing(String driver) throws SQLException {
        String[][] cases = {
            {"uuid", "1-1-1-1-1", "22P02"},
            {"uuid", " " + ID, "22P02"},
            {"uuid", ID + "-", "22P02"},
            {"uuid", "{" + ID, "22P02"},
            {"uuid", "", "22P02"},
            {"bigint", "7.5", "22P02"},
            {"bigint", "\u0667", "22P02"},
            {"numeric", "x", "22P02"},
            {"smallint", "40000", "22003"},
            {"bigint", "9223372036854775808", "22003"},
            {"bytea", "\\x0", "22P02"},
            {"bytea", "\\xzz", "22P02"},
            {"bytea", "a\\b", "22P02"},
            {"bigint::uuid", "7", "42846"}
        };
        try (Connection connection = connect(driver)) {
            long before = number(connection, "?", "before " + driver);
            for (String[] each : cases) {
                assertThatThrownBy(() -> number(connection, "?::" + each[0], each[1]))
                        .as(each[1])
                        .hasFieldOrPropertyWithValue("SQLState", each[2]);
                assertThatThrownBy(() -> number(connection, "'" + each[1] + "'::" + each[0]))
                        .as(each[1])
                        .hasFieldOrPropertyWithValue("SQLState", each[2]);
            }
            assertThat(number(connection, "?", "after " + driver)).isEqualTo(before + 1);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {OURS, BINARY})
    void aCastGivesTheParameterItsType(String driver) throws SQLException {
        try (Connection connection = connect(driver)) {
            for (String type : List.of("uuid", "int8", "bytea", "text")) {
                try (PreparedStatement ask =
                        connection.prepareStatement(
                                "SELECT number_for(?, ?::" + type + "::text)")) {
                    assertThat(ask.getParameterMetaData().getParameterTypeName(2)).isEqualTo(type);
                }
            }
        }
    }

    @Test
    void targetTypesAndBatchesGiveTheSameKey() throws SQLException {
        try (Connection connection = connect(OURS);
                PreparedStatement ask = connection.prepareStatement("SELECT number_for('s', ?)")) {
            List<Long> expected = new ArrayList<>();
            for (int type :
                    new int[] {
                        Types.OTHER, Types.JAVA_OBJECT, Types.VARCHAR, Types.CHAR, Types.BINARY
                    }) {
                ask.setObject(1, ID, type);
                ask.addBatch();
                expected.add(number(connection, "?", ID.toString()));
            }
            for (int type : new int[] {Types.BINARY, Types.VARBINARY, Types.LONGVARBINARY}) {
                ask.setObject(1, BYTES, type);
                ask.addBatch();
                expected.add(number(connection, "?", BYTES_KEY));
            }
            ask.setBytes(1, BYTES);
            ask.addBatch();
            expected.add(number(connection, "?", BYTES_KEY));
            ask.executeBatch();
            List<Long> numbers = new ArrayList<>();
            try (ResultSet rows = ask.getGeneratedKeys()) {
                while (rows.next()) {
                    numbers.add(rows.getLong(1));
                }
            }
            assertThat(numbers).isEqualTo(expected);
        }
    }

    /**
     * The gateway pipelines the calls of concurrent sessions, and an error concerns only its own.
     */
    @Test
    void concurrentSessionsGetTheNumbersOfTheirOwnKeys() throws Exception {
        int sessions = 8;
        try (Connection ours = connect(OURS);
                Statement statement = ours.createStatement()) {
            statement.execute("CREATE SEQUENCE shared");
            ExecutorService threads = Executors.newFixedThreadPool(sessions);
            Map<String, Long> numbers = new HashMap<>();
            try {
                List<Future<Map<String, Long>>> results = new ArrayList<>();
                for (int i = 0; i < sessions; i++) {
                    String prefix = "session " + i + ", key ";
                    results.add(threads.submit(() -> drawKeys(prefix)));
                }
                for (Future<Map<String, Long>> result : results) {
                    numbers.putAll(result.get());
                }
            } finally {
                threads.shutdownNow();
            }

            assertThat(numbers.values())
                    .hasSize(sessions * KEYS)
                    .doesNotHaveDuplicates()
                    .allMatch(number -> number <= (long) sessions * KEYS);
            try (PreparedStatement ask = ours.prepareStatement(SHARED)) {
                for (Map.Entry<String, Long> known : numbers.entrySet()) {
                    ask.setString(1, known.getKey());
                    assertThat(number(ask)).isEqualTo(known.getValue());
                }
            }
        }
    }

    private Map<String, Long> drawKeys(String prefix) throws SQLException {
        Map<String, Long> numbers = new HashMap<>();
        try (Connection connection = connect(BINARY);
                PreparedStatement ask = connection.prepareStatement(SHARED)) {
            for (int i = 0; i < KEYS; i++) {
                ask.setString(1, prefix + i);
                numbers.put(prefix + i, number(ask));
                ask.setString(1, "");
                assertThatThrownBy(ask::executeQuery).hasMessageContaining("the key is empty");
            }
            // A key's number is not the session's current value.
            try (Statement statement = connection.createStatement()) {
                assertThatThrownBy(() -> statement.executeQuery("SELECT currval('shared')"))
                        .hasMessageContaining("not yet defined");
            }
        }
        return numbers;
    }
}
