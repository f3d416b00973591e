package io.nextval.client.reserve;

import io.nextval.client.ClientException;
import io.nextval.client.Deadline;
import io.nextval.client.calls.Client;
import io.nextval.client.calls.PreparedProgram;
import io.nextval.client.sequences.SequenceHandle;
import io.nextval.wire.Result;

import org.jspecify.annotations.Nullable;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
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

    /** How many sequences one query reads at most. */
    static final int BATCH = 20;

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

    /** Returns the facts of up to {@link #BATCH} sequences, in their order. */
    static List<SequenceFacts> read(
            Client client, List<SequenceHandle> sequences, Deadline deadline)
            throws ClientException {
        Map<List<Object>, Map<String, Object>> rows = new HashMap<>();
        query(client, "sequences", sequences, deadline, rows);
        query(client, "sequence_usage", sequences, deadline, rows);
        return sequences.stream()
                .map(each -> of(rows.getOrDefault(List.of(each.schema(), each.name()), Map.of())))
                .toList();
    }

    private static SequenceFacts of(Map<String, Object> row) {
        if (!(row.get("increment") instanceof Long increment)
                || !(row.get(increment > 0 ? "max_value" : "min_value") instanceof Long end)) {
            return UNKNOWN;
        }
        boolean plain =
                Stream.of("cycle", "with_series").map(row::get).noneMatch(Boolean.TRUE::equals)
                        && Stream.of("per", "format", "accounts").noneMatch(row::containsKey)
                        && !(row.get("keys") instanceof Long keys && keys > 0);
        return new SequenceFacts(
                plain, row.get("epoch") instanceof Long epoch ? epoch : 0, increment, end);
    }

    /** Adds the columns that are not null to the row of each name. */
    private static void query(
            Client client,
            String view,
            List<SequenceHandle> sequences,
            Deadline deadline,
            Map<List<Object>, Map<String, Object>> rows)
            throws ClientException {
        List<@Nullable Object> parameters = new ArrayList<>();
        for (SequenceHandle sequence : sequences) {
            parameters.add(sequence.schema());
            parameters.add(sequence.name());
        }
        // A node looks each name up in its group. For OR or IN, it would read all sequences.
        String lookup = "SELECT * FROM nextval." + view + " WHERE \"schema\" = ? AND name = ?";
        String sql = String.join(" UNION ALL ", Collections.nCopies(sequences.size(), lookup));
        PreparedProgram query = client.compile("public", sql, List.of(), deadline);
        Result result = client.execute(query, parameters, deadline);
        for (List<@Nullable Object> row : result.rows()) {
            Map<String, Object> values = new HashMap<>();
            for (int i = 0; i < row.size(); i++) {
                Object value = row.get(i);
                if (value != null) {
                    values.put(result.columns().get(i).label(), value);
                }
            }
            List<Object> name =
                    List.of(values.getOrDefault("schema", ""), values.getOrDefault("name", ""));
            rows.computeIfAbsent(name, unseen -> new HashMap<>()).putAll(values);
        }
    }
}
