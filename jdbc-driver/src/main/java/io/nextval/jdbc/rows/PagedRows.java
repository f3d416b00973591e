package io.nextval.jdbc.rows;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** Rows that come in pages, each of which is asked for when the one before is nearly read. */
public final class PagedRows implements Rows {
    /** Where the pages come from. */
    public interface Pages {
        /** The next page; an empty one is the last. */
        List<List<@Nullable Object>> next() throws SQLException;
    }

    private final Pages pages;
    private final List<List<@Nullable Object>> rows = new ArrayList<>();
    private boolean complete;

    public PagedRows(Pages pages) {
        this.pages = pages;
    }

    /** Fetches pages until this many rows are loaded, or none are left. */
    public void reach(long count) throws SQLException {
        while (!complete && rows.size() < count) {
            List<List<@Nullable Object>> page = pages.next();
            rows.addAll(page);
            complete = page.isEmpty();
        }
    }

    /** The number of rows loaded so far. */
    @Override
    public long count() {
        return rows.size();
    }

    @Override
    public @Nullable Object object(long row, int column) {
        return rows.get((int) row).get(column);
    }
}
