package io.nextval.server.shards;

import io.nextval.testkit.Sql;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The oracle: the ids of a table that two origins have issued. It reads only the stored rows. A row
 * that was copied with its database keeps its origin, and so is no duplicate.
 */
final class Duplicates {
    private static final String RUNS =
            """
            SELECT min(id - span + 1), max(id), origin FROM (
                SELECT *, id - sum(span) OVER (PARTITION BY origin ORDER BY id) AS run FROM %s) ids
            GROUP BY origin, run
            """;

    /** Consecutive ids, with both ends. */
    record Run(long first, long last, String origin) {}

    private Duplicates() {}

    static List<Run> of(Table table, List<Shard> shards) throws SQLException {
        List<Run> runs = new ArrayList<>();
        for (Shard shard : shards) {
            for (String row : Sql.rows(shard.database().url(), RUNS.formatted(table))) {
                String[] cells = row.split("\\|", -1);
                runs.add(new Run(Long.parseLong(cells[0]), Long.parseLong(cells[1]), cells[2]));
            }
        }
        runs.sort(Comparator.comparingLong(Run::first));
        List<Run> shared = new ArrayList<>();
        List<Run> open = new ArrayList<>();
        for (Run run : runs) {
            open.removeIf(earlier -> earlier.last < run.first);
            for (Run earlier : open) {
                if (!earlier.origin.equals(run.origin)) {
                    long last = Math.min(earlier.last, run.last);
                    shared.add(new Run(run.first, last, earlier.origin + " and " + run.origin));
                }
            }
            open.add(run);
        }
        return shared;
    }
}
