package io.nextval.jdbc.rows;

import org.jspecify.annotations.Nullable;

import java.util.List;

/** Rows as a server sent them. */
public record ListedRows(List<List<@Nullable Object>> rows) implements Rows {
    @Override
    public long count() {
        return rows.size();
    }

    @Override
    public @Nullable Object object(long row, int column) {
        return rows.get((int) row).get(column);
    }
}
