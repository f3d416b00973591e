package io.nextval.client.reserve;

import io.nextval.client.ClientException;
import io.nextval.client.Deadline;
import io.nextval.client.calls.Client;
import io.nextval.client.calls.PreparedProgram;
import io.nextval.client.sequences.SequenceHandle;
import io.nextval.wire.Result;

import org.jspecify.annotations.Nullable;

import java.math.BigInteger;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * What the catalog says about a sequence that may get a reserve.
 *
 * @param plain whether it is without CYCLE, keys, accounts, series, periods and a format
 * @param epoch changes when the sequence is altered or moved
 * @param end its MAXVALUE, or its MINVALUE if it descends
 */
record SequenceFacts(boolean plain, long epoch, long increment, long end) {
    /** Of a sequence that the catalog has not shown. */
    static final SequenceFacts UNKNOWN = new SequenceFacts(false, -1, 1, 0);

    /**
     * A restore skips a distance of ten million, or a hundredth of the remaining range if that is
     * less. So it skips the share that ten million have of this range, and a reserve does likewise.
     */
    private static final long FULL_RANGE = 1_000_000_000;

    /** However far the user raises the bound, a reserve takes a hundredth of the range at most. */
    private static final long SHARES_MIN = 100;

    /** Returns the most values that a reserve may hold while the sequence is at this position. */
    long valuesMax(long distanceMax, long position) {
        if (!plain || distanceMax == 0) {
            return 0;
        }
        BigInteger left = BigInteger.valueOf(end).subtract(BigInteger.valueOf(position)).abs();
        return left.divide(BigInteger.valueOf(Math.max(SHARES_MIN, FULL_RANGE / distanceMax)))
                .min(BigInteger.valueOf(distanceMax))
                .divide(BigInteger.valueOf(increment).abs())
                .longValue();
    }

    static SequenceFacts read(Client client, SequenceHandle sequence, Deadline deadline)
            throws ClientException {
        Map<String, Object> row = row(client, "sequences", sequence, deadline);
        if (!(row.get("increment") instanceof Long increment)
                || !(row.get(increment > 0 ? "max_value" : "min_value") instanceof Long end)) {
            return UNKNOWN;
        }
        try {
            row.putAll(row(client, "sequence_usage", sequence, deadline));
        } catch (ClientException e) {
            if (!e.sqlState().equals("42P01")) { // the first releases have no such view
                throw e;
            }
        }
        boolean plain =
                Stream.of("cycle", "with_series").map(row::get).noneMatch(Boolean.TRUE::equals)
                        && Stream.of("per", "format", "accounts").noneMatch(row::containsKey)
                        && !(row.get("keys") instanceof Long keys && keys > 0);
        return new SequenceFacts(
                plain, row.get("epoch") instanceof Long epoch ? epoch : 0, increment, end);
    }

    /** Returns the columns that are not null. Older releases have fewer. */
    private static Map<String, Object> row(
            Client client, String view, SequenceHandle sequence, Deadline deadline)
            throws ClientException {
        String sql = "SELECT * FROM nextval." + view + " WHERE \"schema\" = ? AND name = ?";
        PreparedProgram query = client.compile("public", sql, List.of(), deadline);
        Result result =
                client.execute(query, List.of(sequence.schema(), sequence.name()), deadline);
        Map<String, Object> values = new HashMap<>();
        for (List<@Nullable Object> row : result.rows()) {
            for (int i = 0; i < row.size(); i++) {
                Object value = row.get(i);
                if (value != null) {
                    values.put(result.columns().get(i).label(), value);
                }
            }
        }
        return values;
    }
}
