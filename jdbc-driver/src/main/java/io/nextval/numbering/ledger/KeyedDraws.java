package io.nextval.numbering.ledger;

import io.nextval.client.ClientException;
import io.nextval.client.calls.KeyOutcome;
import io.nextval.client.calls.KeyedStatement;
import io.nextval.numbering.Batches;
import io.nextval.numbering.Log;
import io.nextval.numbering.SequenceName;
import io.nextval.numbering.SqlStates;
import io.nextval.rules.Attempts;
import io.nextval.wire.Execute;
import io.nextval.wire.Notice;

import org.jspecify.annotations.Nullable;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.logging.Level;

/** Draws for many idempotency keys of one sequence at once. Thread-safe. */
public final class KeyedDraws {
    /** Callers read the account of a known key, which tells more than these warnings. */
    private static final Set<String> ABOUT_KNOWN_KEYS = Set.of("01NV3", "01NV6");

    private final Connector cluster;
    private final Log log;

    /** The arguments of one draw; null for those that the call leaves out. */
    public record Call(String key, @Nullable String series, @Nullable String date) {
        /**
         * The call for the same document after the number of its key has become unusable. Counts
         * from 1.
         */
        public Call attempt(int attempt) {
            return attempt == 1 ? this : new Call(Attempts.key(key, attempt), series, date);
        }

        /** The key of the first attempt. */
        static String firstKey(String key) {
            return Attempts.withoutSuffix(key);
        }

        /** Whether an account's key is this one, or that of a later attempt. */
        public static boolean isAttemptOf(String key, String ofAccount) {
            return key.equals(ofAccount) || key.equals(firstKey(ofAccount));
        }

        public String seriesOrEmpty() {
            return series == null ? "" : series;
        }

        private List<@Nullable Object> parameters() {
            List<@Nullable Object> given = new ArrayList<>(Arrays.asList(key, series, date));
            given.removeIf(Objects::isNull);
            return given;
        }

        private boolean hasFormOf(Call other) {
            return (series == null) == (other.series == null)
                    && (date == null) == (other.date == null);
        }
    }

    /**
     * The outcome of one call.
     *
     * @param value the text or the digits; empty after a refusal
     * @param isNew false if the key may have had this number before
     */
    public record Drawn(String value, boolean isNew, @Nullable SQLException refusal) {}

    public KeyedDraws(Connector cluster, Log log) {
        this.cluster = cluster;
        this.log = log;
    }

    /**
     * Returns an outcome for each call. New numbers follow the order of the calls.
     *
     * @param timeoutSeconds 0 for the driver's
     * @throws SQLException for any error other than the refusal of one call; some keys may have got
     *     their numbers
     */
    public List<Drawn> draw(
            SequenceName sequence, boolean asText, List<Call> calls, int timeoutSeconds)
            throws SQLException {
        List<Drawn> drawn = new ArrayList<>();
        try (Connection connection = cluster.open()) {
            while (drawn.size() < calls.size()) {
                int from = drawn.size();
                Call first = calls.get(from);
                if (from > 0 && wouldOvertake(first, calls.get(from - 1), drawn.get(from - 1))) {
                    drawn.add(drawn.get(from - 1));
                    continue;
                }
                List<List<@Nullable Object>> alike =
                        calls.subList(from, calls.size()).stream()
                                .limit(Batches.ROWS_MAX)
                                .takeWhile(first::hasFormOf)
                                .map(Call::parameters)
                                .toList();
                try (PreparedStatement statement =
                        connection.prepareStatement(sql(sequence, asText, first))) {
                    statement.setQueryTimeout(timeoutSeconds);
                    if (statement.isWrapperFor(KeyedStatement.class)) {
                        for (KeyOutcome outcome :
                                statement.unwrap(KeyedStatement.class).drawEach(alike)) {
                            drawn.add(drawn(outcome));
                        }
                    } else {
                        drawn.add(drawOne(statement, alike.get(0)));
                    }
                }
            }
        }
        return drawn;
    }

    /** The quota may have room again by the next request, so the call shares the refusal. */
    private static boolean wouldOvertake(Call call, Call previous, Drawn ofPrevious) {
        return ofPrevious.refusal != null
                && SqlStates.isFull(ofPrevious.refusal)
                && Objects.equals(call.series, previous.series)
                && Objects.equals(call.date, previous.date);
    }

    private static String sql(SequenceName sequence, boolean asText, Call call) {
        return (asText ? "SELECT nextcode(%s, key => ?" : "SELECT number_for(%s, ?")
                        .formatted(sequence.literal())
                + (call.series == null ? "" : ", series => ?")
                + (call.date == null ? "" : ", on_date => ?")
                + ") AS "
                + Execute.NEW_KEY_LABEL;
    }

    private Drawn drawn(KeyOutcome outcome) throws SQLException {
        if (outcome instanceof KeyOutcome.Answered answered) {
            return drawn(
                    String.valueOf(answered.result().rows().get(0).get(0)),
                    answered.result().notices());
        }
        ClientException error = ((KeyOutcome.Failed) outcome).error();
        return refused(
                new SQLException(
                        error.getMessage() + (error.hint().isEmpty() ? "" : ". " + error.hint()),
                        error.sqlState(),
                        error));
    }

    /** For a data source of another driver, such as PostgreSQL's. */
    private Drawn drawOne(PreparedStatement statement, List<@Nullable Object> parameters)
            throws SQLException {
        for (int i = 0; i < parameters.size(); i++) {
            statement.setObject(i + 1, parameters.get(i));
        }
        try (ResultSet row = statement.executeQuery()) {
            List<Notice> notices = new ArrayList<>();
            for (SQLWarning each = statement.getWarnings();
                    each != null;
                    each = each.getNextWarning()) {
                notices.add(new Notice(each.getSQLState(), String.valueOf(each.getMessage())));
            }
            row.next();
            return drawn(row.getString(1), notices);
        } catch (SQLException e) {
            return refused(e);
        }
    }

    private Drawn drawn(String value, List<Notice> notices) {
        for (Notice notice : notices) {
            if (!notice.equals(Execute.NEW_KEY) && !ABOUT_KNOWN_KEYS.contains(notice.sqlState())) {
                log.write(Level.WARNING, notice.message() + " (" + notice.sqlState() + ")");
            }
        }
        return new Drawn(value, notices.contains(Execute.NEW_KEY), null);
    }

    private static Drawn refused(SQLException error) throws SQLException {
        if (!SqlStates.isRefusal(error)) {
            throw error;
        }
        return new Drawn("", false, error);
    }
}
