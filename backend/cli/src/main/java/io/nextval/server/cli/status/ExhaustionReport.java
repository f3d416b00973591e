package io.nextval.server.cli.status;

import io.nextval.server.cli.status.ClusterStatus.Ending;
import io.nextval.server.cli.status.ClusterStatus.Problem;

import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/** Finds the sequences that are nearly exhausted, and reports the urgent ones as problems. */
public final class ExhaustionReport {
    /** The query scans all sequences, which can be slow. */
    private static final int TIMEOUT_SECONDS = 3;

    private static final long WEEK_SECONDS = 7 * 86_400;
    private static final BigDecimal FULL = BigDecimal.valueOf(99);

    private static final String FORECAST =
            "SELECT schema, name, percent_used, seconds_left_by_day_rate AS seconds, ends_in, counters"
                    + " FROM nextval.sequences WHERE NOT cycle AND (percent_used >= 90 OR"
                    + " seconds_left_by_day_rate < 2592000) ORDER BY percent_used DESC LIMIT 10";

    private ExhaustionReport() {}

    /**
     * Reads up to ten sequences that are 90 % used or will be exhausted within 30 days.
     *
     * @throws SQLException if the query fails or times out
     */
    public static List<Ending> read(Connection connection) throws SQLException {
        List<Ending> endings = new ArrayList<>();
        try (Statement statement = connection.createStatement()) {
            statement.setQueryTimeout(TIMEOUT_SECONDS);
            try (ResultSet row = statement.executeQuery(FORECAST)) {
                while (row.next()) {
                    long left = row.getLong("seconds");
                    Long seconds = row.wasNull() ? null : (Long) left;
                    endings.add(
                            new Ending(
                                    row.getString("schema"),
                                    row.getString("name"),
                                    row.getBigDecimal("percent_used"),
                                    seconds,
                                    row.getString("ends_in"),
                                    row.getObject("counters") != null));
                }
            }
        }
        return endings;
    }

    /** One problem for each sequence that is 99 % used or will be exhausted within a week. */
    static List<Problem> problems(List<Ending> endings) {
        List<Problem> problems = new ArrayList<>();
        for (Ending ending : endings) {
            String subject = "sequence " + name(ending);
            String text = text(ending, ending.hasCounters() ? "a counter of " + subject : subject);
            if (text != null) {
                problems.add(
                        new Problem(
                                "sequence_ends",
                                subject,
                                text,
                                "extend its range with ALTER SEQUENCE … MAXVALUE"
                                        + (ending.hasCounters()
                                                ? "; nextval.series lists the counters"
                                                : "")));
            }
        }
        return problems;
    }

    private static @Nullable String text(Ending ending, String subject) {
        Long seconds = ending.seconds();
        if (seconds != null && seconds > 0 && seconds < WEEK_SECONDS) {
            return subject + " will be exhausted in " + ending.endsIn();
        }
        return ending.percentUsed().compareTo(FULL) < 0
                ? null
                : subject + " has used " + percent(ending) + " of its numbers";
    }

    static String name(Ending ending) {
        return ending.schema() + "." + ending.name();
    }

    static String percent(Ending ending) {
        return ending.percentUsed().setScale(1, RoundingMode.DOWN).toPlainString() + " %";
    }
}
