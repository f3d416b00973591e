package io.nextval.server.cli.backup.live;

import io.nextval.server.cli.backup.position.CounterSettings;
import io.nextval.server.command.value.AccountBatch;
import io.nextval.server.command.value.AccountEntry;
import io.nextval.sql.model.QualifiedName;
import io.nextval.sql.statement.AdvanceCounters;
import io.nextval.sql.statement.ShowCounters;

import org.jspecify.annotations.Nullable;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Reads the counters of one sequence from a cluster, a page at a time. Requires a superuser. */
public final class CounterPages {
    private final Connection cluster;
    private final QualifiedName name;
    private final boolean withAccounts;
    private @Nullable String cursor = "";
    private CounterSettings settings = CounterSettings.NONE;

    /**
     * A counter with some of its accounts.
     *
     * @param moreAccounts whether the next page has the same counter, with its further accounts
     */
    public record Counter(
            AdvanceCounters.Position position, List<AccountEntry> accounts, boolean moreAccounts) {}

    public CounterPages(Connection cluster, QualifiedName name, boolean withAccounts) {
        this.cluster = cluster;
        this.name = name;
        this.withAccounts = withAccounts;
    }

    /** True before the first page, which may be empty. */
    public boolean hasNext() {
        return cursor != null;
    }

    /**
     * Reads the next page.
     *
     * @throws SQLException 42P01 if there is no such sequence with counters
     */
    public List<Counter> next() throws SQLException {
        String sql = new ShowCounters(name, withAccounts, Objects.requireNonNull(cursor)).toSql();
        List<Counter> page = new ArrayList<>();
        try (java.sql.Statement statement = cluster.createStatement();
                ResultSet rows = statement.executeQuery(sql)) {
            while (rows.next() && rows.getString("series") != null) {
                add(rows, page);
            }
            settings =
                    new CounterSettings(
                            rows.getInt("closed_before"),
                            rows.getLong("new_counters_skip"),
                            rows.getLong("quota"));
            cursor = rows.getString("next");
        }
        return page;
    }

    private static void add(ResultSet row, List<Counter> page) throws SQLException {
        AdvanceCounters.Position position =
                new AdvanceCounters.Position(
                        row.getString("series"),
                        row.getInt("day"),
                        row.getLong("last_value"),
                        row.getBoolean("is_called"));
        if (page.isEmpty() || !page.get(page.size() - 1).position().equals(position)) {
            page.add(new Counter(position, new ArrayList<>(), row.getBoolean("more_accounts")));
        }
        String packed = row.getString("accounts");
        if (!packed.isEmpty()) {
            page.get(page.size() - 1).accounts().addAll(AccountBatch.unpack(packed).entries());
        }
    }

    /** The settings at the time of the last page. */
    public CounterSettings settings() {
        return settings;
    }
}
