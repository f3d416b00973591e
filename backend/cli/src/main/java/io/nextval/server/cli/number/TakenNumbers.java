package io.nextval.server.cli.number;

import io.nextval.numbering.Document;
import io.nextval.numbering.inferred.SqlHistory;
import io.nextval.numbering.sql.SqlTable;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * The rows of one table that already have numbers which a dry run would give again, because a
 * counter is behind them.
 *
 * @param examples the first few, each with its id and its number
 */
record TakenNumbers(long count, List<String> examples) {
    private static final int PAGE_ROWS = 5_000;
    private static final int EXAMPLES_MAX = 5;

    /** Reads every numbered row, unless the sequence would give no number. */
    static TakenNumbers find(SqlTable table, Forecast forecast) throws SQLException {
        SqlHistory history = new SqlHistory(table);
        long count = 0;
        List<String> examples = new ArrayList<>();
        List<Document> page =
                forecast.draws(table.sequence()) ? history.numbered(null, PAGE_ROWS) : List.of();
        while (!page.isEmpty()) {
            for (Document row : page) {
                if (forecast.repeats(table.sequence(), table.shape().storesText(), row)
                        && count++ < EXAMPLES_MAX) {
                    examples.add("id " + row.id() + " has " + row.number());
                }
            }
            page = history.numbered(page.get(page.size() - 1).id(), PAGE_ROWS);
        }
        return new TakenNumbers(count, examples);
    }
}
