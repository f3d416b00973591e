package io.nextval.server.kubernetes;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Draws from sequences of all groups, round after round over one connection, and prints the
 * milliseconds of each round. It ends with an error, or a number that is not the next one.
 */
public final class CountingApplication {
    private static final int SEQUENCES = 12;
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private CountingApplication() {}

    /** Takes a JDBC URL and the password. */
    public static void main(String[] args) throws SQLException {
        try (Connection connection = DriverManager.getConnection(args[0], "nextval", args[1]);
                Statement statement = connection.createStatement()) {
            for (int i = 0; i < SEQUENCES; i++) {
                statement.execute("CREATE SEQUENCE s" + i);
            }
            for (long round = 1; !System.out.checkError(); round++) {
                long begin = System.nanoTime();
                for (int i = 0; i < SEQUENCES; i++) {
                    expect(statement, "s" + i, round);
                }
                System.out.println(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begin));
                LockSupport.parkNanos(PAUSE_NANOS);
            }
        }
    }

    private static void expect(Statement statement, String sequence, long next)
            throws SQLException {
        try (ResultSet row = statement.executeQuery("SELECT nextval('" + sequence + "')")) {
            if (!row.next() || row.getLong(1) != next) {
                throw new AssertionError(sequence + " gave " + row.getLong(1) + " for " + next);
            }
        }
    }
}
