package io.nextval.server.cli.ranges;

import io.nextval.server.cli.tables.PrimaryCheck;

import org.jspecify.annotations.Nullable;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Sends many queries to a database in one round trip, because it may be far away. Each has its own
 * transaction, so that their locks cannot deadlock with a migration. One thread.
 */
final class Batch {
    /** Together they end within the network timeout. A slower query is repeated by itself. */
    private static final int QUERIES_MAX = 50;

    private static final String SETTINGS =
            "SET LOCAL statement_timeout = 500; SET LOCAL row_security = off; ";

    private final Map<Database, List<Call<?>>> calls = new LinkedHashMap<>();

    interface Parser<T> {
        T parse(Results results) throws SQLException;
    }

    /**
     * @param sql statements that each return one row
     * @param table of which it must see all rows; null for none
     */
    record Query<T>(String sql, @Nullable String table, Parser<T> parser) {}

    private record Call<T>(Query<T> query, Consumer<T> success, Consumer<SQLException> failure) {
        Runnable parse(Results results) throws SQLException {
            T result = query.parser().parse(results);
            return () -> success.accept(result);
        }
    }

    /** The results of a script's queries, in their order. */
    static final class Results {
        private final Statement statement;
        private boolean hasUnread;

        private Results(Statement statement, String script) throws SQLException {
            this.statement = statement;
            this.hasUnread = statement.execute(script);
        }

        /** Returns the row of the next query. */
        ResultSet next() throws SQLException {
            while (!hasUnread && !statement.getMoreResults()) {
                if (statement.getUpdateCount() < 0) {
                    throw new SQLException("the database has not answered a query");
                }
            }
            hasUnread = false;
            ResultSet rows = statement.getResultSet();
            if (!rows.next()) {
                throw new SQLException("it was changed or dropped while the command read it");
            }
            return rows;
        }
    }

    <T> void add(
            Database database,
            Query<T> query,
            Consumer<T> success,
            Consumer<SQLException> failure) {
        calls.computeIfAbsent(database, key -> new ArrayList<>())
                .add(new Call<>(query, success, failure));
    }

    /** Runs the queries, and tells each one's consumer. */
    void run() {
        calls.forEach(
                (database, all) -> {
                    for (int i = 0; i < all.size(); i += QUERIES_MAX) {
                        List<Call<?>> part = all.subList(i, Math.min(all.size(), i + QUERIES_MAX));
                        try {
                            database.use(statement -> together(statement, part))
                                    .forEach(Runnable::run);
                        } catch (SQLException e) {
                            part.forEach(call -> alone(database, call));
                        }
                    }
                });
    }

    private static List<Runnable> together(Statement statement, List<Call<?>> part)
            throws SQLException {
        String script =
                part.stream()
                        .map(call -> SETTINGS + call.query().sql())
                        .collect(
                                Collectors.joining(
                                        "; COMMIT AND CHAIN; ", Database.READ_ONLY, "; COMMIT"));
        Results results = new Results(statement, script);
        List<Runnable> outcomes = new ArrayList<>();
        for (Call<?> call : part) {
            outcomes.add(call.parse(results));
        }
        return outcomes;
    }

    private static void alone(Database database, Call<?> call) {
        String table = call.query().table();
        try {
            database.read(
                            statement -> {
                                if (table != null) {
                                    PrimaryCheck.requireAllRows(
                                            statement.getConnection(), "SELECT 1 FROM " + table);
                                }
                                return call.parse(new Results(statement, call.query().sql()));
                            })
                    .run();
        } catch (SQLException e) {
            call.failure().accept(e);
        }
    }
}
