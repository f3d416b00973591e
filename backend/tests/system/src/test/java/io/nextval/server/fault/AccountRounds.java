package io.nextval.server.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.testkit.Sql;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Callers draw, settle and void numbers, and a reader checks that no number is issued below the
 * settled mark. Thread-safe.
 */
final class AccountRounds {
    static final String SEQUENCE = "invoices";

    private static final int WRITERS = 3;

    private final String url;

    /** The numbers that a caller is ending or has ended. Each is added before its request. */
    private final Set<Long> ended = ConcurrentHashMap.newKeySet();

    /** The settled mark that the reader saw last. */
    private final AtomicLong read = new AtomicLong();

    AccountRounds(String url) {
        this.url = url;
    }

    void start(Rounds rounds) throws SQLException {
        Sql.execute(url, "CREATE SEQUENCE invoices WITH ACCOUNTS");
        for (int writer = 0; writer < WRITERS; writer++) {
            String name = "writer " + writer;
            rounds.repeat(name, round -> write(name + ' ' + round, round));
        }
        rounds.repeat("reader", round -> read());
    }

    /** After the rounds have ended: every number is settled or void, and none is missing. */
    void assertComplete() throws SQLException {
        read();
        assertThat(read).hasValue(ended.size());
        assertThat(Sql.next(url, SEQUENCE)).isEqualTo(ended.size() + 1L);
    }

    /** Each number is drawn once and ended once, however often the driver retries. */
    private void write(String key, int round) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url)) {
            long before = read.get();
            long number =
                    round % 2 == 0
                            ? one(connection, "SELECT nextval('invoices')")
                            : one(connection, "SELECT number_for('invoices', ?)", key);
            assertThat(number).as("drawn after %s was read", before).isGreaterThan(before);
            assertThat(ended.add(number)).as("%s is new", number).isTrue();
            long count =
                    round % 5 == 0
                            ? one(connection, "SELECT void('invoices', ?, 'no need')", number)
                            : one(connection, "SELECT settle('invoices', ?)", number);
            assertThat(count).as("%s had not ended", number).isEqualTo(1);
        }
    }

    private void read() throws SQLException {
        try (Connection connection = DriverManager.getConnection(url)) {
            long settled = one(connection, "SELECT settled('invoices')");
            long before = read.get();
            assertThat(settled).isGreaterThanOrEqualTo(before);
            for (long number = before + 1; number <= settled; number++) {
                assertThat(ended).as("up to %s all have ended", settled).contains(number);
            }
            read.set(settled);
        }
    }

    private static long one(Connection connection, String sql, Object... parameters)
            throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int i = 0; i < parameters.length; i++) {
                statement.setObject(i + 1, parameters[i]);
            }
            try (ResultSet row = statement.executeQuery()) {
                assertThat(row.next()).isTrue();
                return row.getLong(1);
            }
        }
    }
}
