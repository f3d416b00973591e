package io.nextval.server.soak.testbed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A sequence whose name changes while clients draw from it. One thread renames it at a time; any
 * thread may ask for its names.
 */
public final class RenamedSequence {
    /** The SQLSTATE for a name that the sequence does not have now. */
    public static final String UNDEFINED = "42P01";

    /** The target group had no capacity, or a group no quorum, in time. Nothing was changed. */
    private static final List<String> ABORTED = List.of("54000", "55000");

    /** Their slots are far apart, so most renames change the group. */
    private static final String FIRST = "public.receipts";

    private static final String MIDDLE = "public.coupons";
    private static final String ARCHIVED = "archive.coupons";

    /** All names that the sequence has between the faults. */
    public static final List<String> NAMES = List.of(FIRST, MIDDLE, ARCHIVED);

    private volatile String name = FIRST;
    private volatile List<String> candidates = List.of(FIRST, MIDDLE);
    private final AtomicLong commits = new AtomicLong();
    private final AtomicLong aborts = new AtomicLong();

    RenamedSequence() {}

    /** The name after the last rename that has returned. */
    public String name() {
        return name;
    }

    /** Which name to try after {@code missing}: the other one of the latest rename. */
    public String otherThan(String missing) {
        List<String> both = candidates;
        return both.get(both.get(1).equals(missing) ? 0 : 1);
    }

    public Tally tally() {
        return new Tally(commits.get(), aborts.get());
    }

    /** Changes the name or the schema. The statement fails if it is executed twice. */
    public void rename(Connection connection, Random random) throws SQLException {
        String to = !name.equals(MIDDLE) ? MIDDLE : random.nextBoolean() ? FIRST : ARCHIVED;
        boolean unused = renameTo(connection, to);
    }

    /** Brings the sequence into the schema public. */
    public void leaveTheArchive(Connection connection) throws SQLException {
        while (name.equals(ARCHIVED)) {
            boolean unused = renameTo(connection, MIDDLE);
        }
    }

    /** Changes either the name or the schema, and returns whether that was committed. */
    public boolean renameTo(Connection connection, String to) throws SQLException {
        String from = name;
        int dot = to.indexOf('.');
        String change =
                from.equals(ARCHIVED) || to.equals(ARCHIVED)
                        ? " SET SCHEMA " + to.substring(0, dot)
                        : " RENAME TO " + to.substring(dot + 1);
        candidates = List.of(from, to);
        try (Statement statement = connection.createStatement()) {
            boolean committed = commits(connection, "ALTER SEQUENCE " + from + change);
            name = committed ? to : from;
            (committed ? commits : aborts).incrementAndGet();
            String gone = committed ? from : to;
            assertThatThrownBy(
                            () -> statement.execute("SELECT nextval('" + gone + "')"),
                            "%s is gone",
                            gone)
                    .isInstanceOfSatisfying(
                            SQLException.class,
                            e -> assertThat(e.getSQLState()).as("%s", e).isEqualTo(UNDEFINED));
            return committed;
        }
    }

    /** Executes a rename of any sequence; false if the cluster has aborted it. */
    public static boolean commits(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
            return true;
        } catch (SQLException e) {
            if (!ABORTED.contains(String.valueOf(e.getSQLState()))) {
                throw e;
            }
            return false;
        }
    }
}
