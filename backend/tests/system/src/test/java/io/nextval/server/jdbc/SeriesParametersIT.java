package io.nextval.server.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.sql.BatchUpdateException;
import java.sql.Connection;
import java.sql.Date;
import java.sql.DriverManager;
import java.sql.ParameterMetaData;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Calendar;
import java.util.List;
import java.util.TimeZone;
import java.util.UUID;

/** Parameters, batches and metadata of the functions that take a series and a date. */
@Timeout(120)
class SeriesParametersIT {
    private static final String URL = "jdbc:nextval:mem:SeriesParametersIT";
    private static final String NEXT = "SELECT nextcode('inv', series => ?, on_date => ?)";
    private static final String KEYED =
            "SELECT nextcode('inv', series => ?, on_date => ?, key => ?)";
    private static final String PEEK = "SELECT peekcode('inv', series => ?, on_date => ?)";
    private static final LocalDate DAY = LocalDate.of(2026, 4, 1);

    private static Connection keptOpen;
    private Connection connection;

    @BeforeAll
    static void start() throws SQLException {
        keptOpen = DriverManager.getConnection(URL);
    }

    @AfterAll
    static void stop() throws SQLException {
        keptOpen.close();
    }

    @BeforeEach
    void create() throws SQLException {
        connection = DriverManager.getConnection(URL);
        execute("DROP SEQUENCE IF EXISTS inv");
        execute(
                "CREATE SEQUENCE inv WITH ACCOUNTS WITH SERIES PER DAY MAXVALUE 300 FORMAT '{series}/{YYYY}{MM}{DD}/{N:1}'");
    }

    @AfterEach
    void close() throws SQLException {
        connection.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTC", "Pacific/Kiritimati", "Pacific/Pago_Pago"})
    void aDateIsTheSameDayInEveryTimeZone(String zone) throws SQLException {
        execute("SET TIME ZONE '" + zone + "'");
        int drawn = 0;
        for (String sql : List.of(NEXT, KEYED)) {
            try (PreparedStatement next = connection.prepareStatement(sql)) {
                next.setString(1, "a");
                List<Binding> dates =
                        List.of(
                                () -> next.setString(2, "2026-04-01"),
                                () -> next.setObject(2, DAY),
                                () -> next.setObject(2, DAY, Types.DATE),
                                () -> next.setObject(2, "2026-04-01", Types.DATE),
                                () -> next.setObject(2, Date.valueOf(DAY)),
                                () -> next.setDate(2, Date.valueOf(DAY)),
                                () ->
                                        next.setDate(
                                                2,
                                                Date.valueOf(DAY),
                                                Calendar.getInstance(
                                                        TimeZone.getTimeZone("Asia/Tokyo"))));
                for (Binding date : dates) {
                    date.bind();
                    newKey(next, sql, ++drawn);
                    assertThat(texts(next.executeQuery())).containsExactly("a/20260401/" + drawn);
                    newKey(next, sql, ++drawn);
                    next.addBatch();
                    next.executeBatch();
                    assertThat(texts(next.getGeneratedKeys()))
                            .containsExactly("a/20260401/" + drawn);
                }
            }
        }
        assertThat(one(PEEK, "a", DAY)).isEqualTo("a/20260401/" + (drawn + 1));
        assertThat(one(NEXT + "; " + NEXT, "b", DAY, "b", DAY)).isEqualTo("b/20260401/1");
        assertThat(one(PEEK, "b", DAY)).isEqualTo("b/20260401/3");
    }

    @Test
    void integersAndUuidsAreTheSameSeriesAndKeyAsTheirText() throws SQLException {
        UUID uuid = UUID.fromString("a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11");
        assertThat(one(KEYED, 7, DAY, uuid)).isEqualTo("7/20260401/1");
        assertThat(one(KEYED, "7", DAY, uuid.toString())).isEqualTo("7/20260401/1");
        assertThat(one(NEXT, 7L, DAY)).isEqualTo("7/20260401/2");
        assertThat(one(KEYED, uuid, DAY, 7)).isEqualTo(uuid + "/20260401/1");
        assertThat(one(KEYED, uuid.toString(), DAY, "7")).isEqualTo(uuid + "/20260401/1");
        assertThat(one(NEXT, new byte[] {10}, DAY)).isEqualTo("\\x0a/20260401/1");
        assertFails("22004", () -> one(NEXT, null, DAY));
        assertFails("22004", () -> one(NEXT, "7", null));
        assertFails("22004", () -> one(KEYED, "7", DAY, null));
        assertThat(one(PEEK, 7, DAY)).isEqualTo("7/20260401/3");
    }

    @Test
    void theOtherFunctionsTakeParametersToo() throws SQLException {
        String counter = ", series => ?, on_date => ?)";
        assertThat(one("SELECT nextval('inv'" + counter, "a", DAY)).isEqualTo("1");
        assertThat(one("SELECT number_for('inv', ?" + counter, "k", "a", DAY)).isEqualTo("2");
        assertThat(one("SELECT settle('inv', ?" + counter, 1, "a", DAY)).isEqualTo("1");
        assertThat(one("SELECT void('inv', ?, ?" + counter, 2, "typo", "a", DAY)).isEqualTo("1");
        assertThat(one("SELECT settled('inv'" + counter, "a", DAY)).isEqualTo("2");
        assertThat(one("SELECT forget('inv', ?" + counter, 1, "a", DAY)).isEqualTo("1");
        assertThat(one("SELECT advance('inv', ?" + counter, 10, "a", DAY)).isEqualTo("10");
        assertThat(one("SELECT setval('inv', ?" + counter, 20, "a", DAY)).isEqualTo("20");
        assertThat(one("SELECT nextcode(?" + counter, "inv", "a", DAY)).isEqualTo("a/20260401/21");
    }

    @ParameterizedTest
    @ValueSource(strings = {NEXT, KEYED})
    void aBatchReturnsItsTextsInOrderUpToAnError(String sql) throws SQLException {
        one("SELECT advance('inv', 297, series => 'b', on_date => ?)", DAY);
        try (PreparedStatement next = connection.prepareStatement(sql)) {
            for (int i = 0; i < 8; i++) {
                next.setString(1, i % 2 == 0 ? "a" : "b");
                next.setObject(2, DAY);
                newKey(next, sql, i);
                next.addBatch();
            }
            assertThatThrownBy(next::executeBatch)
                    .isInstanceOfSatisfying(
                            BatchUpdateException.class,
                            e -> assertThat(e.getUpdateCounts()).hasSize(7))
                    .hasFieldOrPropertyWithValue("SQLState", "2200H");
            ResultSet keys = next.getGeneratedKeys();
            assertThat(keys.getMetaData().getColumnLabel(1)).isEqualTo("nextcode");
            assertThat(texts(keys))
                    .containsExactly(
                            "a/20260401/1",
                            "b/20260401/298",
                            "a/20260401/2",
                            "b/20260401/299",
                            "a/20260401/3",
                            "b/20260401/300",
                            "a/20260401/4");
        }
    }

    @Test
    void aMixedBatchReturnsWhatItDrewAndNothingElse() throws SQLException {
        String counter = ", series => 'a', on_date => '2026-04-01')";
        try (Statement batch = connection.createStatement()) {
            batch.addBatch("SELECT nextval('inv'" + counter);
            batch.addBatch("SELECT settle('inv', 1" + counter);
            batch.addBatch("SELECT nextcode('inv'" + counter);
            batch.addBatch("SELECT number_for('inv', 'k'" + counter);
            batch.addBatch("SELECT nextcode('inv', key => 'k'" + counter);
            assertThat(batch.executeBatch()).hasSize(5);
            assertThat(texts(batch.getGeneratedKeys()))
                    .containsExactly("1", "a/20260401/2", "3", "a/20260401/3");

            batch.addBatch("SELECT peekcode('inv'" + counter);
            assertFails("0100E", batch::executeBatch);
        }
    }

    @Test
    void aReadOnlyConnectionPreviewsAndDrawsNothing() throws SQLException {
        connection.setReadOnly(true);
        assertFails("25006", () -> one(NEXT, "a", DAY));
        assertFails("25006", () -> one(KEYED, "a", DAY, "k"));
        assertFails(
                "25006", () -> one("SELECT nextval('inv', series => ?, on_date => ?)", "a", DAY));
        assertThatThrownBy(() -> one(KEYED, "a", DAY, "k")).hasMessageContaining("nextcode()");
        try (Statement batch = connection.createStatement()) {
            batch.addBatch("SELECT nextcode('inv', series => 'a', on_date => '2026-04-01')");
            assertFails("25006", batch::executeBatch);
        }
        assertThat(one(PEEK, "a", DAY)).isEqualTo("a/20260401/1");
    }

    @Test
    void describesParametersAndColumnsWithoutDrawing() throws SQLException {
        for (String sql : List.of(NEXT, KEYED, PEEK)) {
            try (PreparedStatement statement = connection.prepareStatement(sql)) {
                ParameterMetaData parameters = statement.getParameterMetaData();
                assertThat(parameters.getParameterCount()).isEqualTo(sql.equals(KEYED) ? 3 : 2);
                assertThat(parameters.getParameterType(1)).isEqualTo(Types.VARCHAR);
                assertThat(parameters.getParameterType(2)).isEqualTo(Types.DATE);
                ResultSetMetaData columns = statement.getMetaData();
                assertThat(columns.getColumnCount()).isEqualTo(1);
                assertThat(columns.getColumnType(1)).isEqualTo(Types.VARCHAR);
                assertThat(columns.getColumnLabel(1))
                        .isEqualTo(sql.equals(PEEK) ? "peekcode" : "nextcode");
            }
        }
        try (PreparedStatement next =
                connection.prepareStatement("SELECT nextval('inv', series => ?) AS n")) {
            assertThat(next.getMetaData().getColumnType(1)).isEqualTo(Types.BIGINT);
            assertThat(next.getMetaData().getColumnLabel(1)).isEqualTo("n");
        }
        assertThat(one(PEEK, "a", DAY)).isEqualTo("a/20260401/1");
    }

    @Test
    void findsTheSequenceOnTheSearchPath() throws SQLException {
        execute("CREATE SCHEMA IF NOT EXISTS other; SET search_path = other, public");
        assertThat(one(NEXT, "a", DAY)).isEqualTo("a/20260401/1");
        assertThat(one(KEYED, "a", DAY, "k")).isEqualTo("a/20260401/2");
        assertThat(one(PEEK, "a", DAY)).isEqualTo("a/20260401/3");
    }

    @FunctionalInterface
    private interface Binding {
        void bind() throws SQLException;
    }

    private static void newKey(PreparedStatement next, String sql, int key) throws SQLException {
        if (sql.equals(KEYED)) {
            next.setInt(3, key);
        }
    }

    private static void assertFails(String state, ThrowingCallable call) {
        assertThatThrownBy(call).hasFieldOrPropertyWithValue("SQLState", state);
    }

    private void execute(String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private String one(String sql, @Nullable Object... parameters) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int i = 0; i < parameters.length; i++) {
                statement.setObject(i + 1, parameters[i]);
            }
            statement.execute();
            return texts(statement.getResultSet()).get(0);
        }
    }

    private static List<String> texts(ResultSet rows) throws SQLException {
        try (rows) {
            List<String> texts = new ArrayList<>();
            while (rows.next()) {
                texts.add(rows.getString(1));
            }
            return texts;
        }
    }
}
