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

    /**
     * All names that the strict sequence has between the faults. Their slots are far apart, so most
     * renames change the group.
     */
    public static final List<String> NAMES =
            List.of("public.receipts", "public.coupons", "archive.coupons");

    /** The same for the ordered sequence. */
    public static final List<String> ORDERED_NAMES =
            List.of("public.parcels", "public.pallets", "archive.pallets");

    private final String first;
    private final String middle;
    private final String archived;
    private volatile String name;
    private volatile List<String> candidates;
    private final AtomicLong commits = new AtomicLong();
    private final AtomicLong aborts = new AtomicLong();

    RenamedSequence(List<String> names) {
        first = names.get(0);
        middle = names.get(1);
        archived = names.get(2);
        name = first;
        candidates = List.of(first, middle);
    }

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
        String to = !name.equals(middle) ? middle : random.nextBoolean() ? first : archived;
        boolean unused = renameTo(connection, to);
    }

    /** Brings the sequence into the schema public. */
    public void leaveTheArchive(Connection connection) throws SQLException {
        while (name.equals(archived)) {
            boolean unused = renameTo(connection, middle);
        }
    }

    /** Changes either the name or the schema, and returns whether that was committed. */
    public boolean renameTo(Connection connection, String to) throws SQLException {
        String from = name;
        int dot = to.indexOf('.');
        String change =
                from.equals(archived) || to.equals(archived)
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
