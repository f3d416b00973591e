package io.nextval.benchmarks.comparison;

import io.nextval.testkit.Sql;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;

/** Pipelines of equal statements over PostgreSQL's protocol, from one connection of pgjdbc. */
final class Pipelines {
    private static final int STATEMENTS = 50;

    private Pipelines() {}

    /** Creates the sequence. */
    static Target target(String url, String sequence, Kind kind) throws SQLException {
        Sql.execute(url, "CREATE SEQUENCE " + sequence + kind.options);
        return new Target(
                "pipelines",
                true,
                () -> {
                    Connection connection = DriverManager.getConnection(url);
                    // pgjdbc sends these as separate statements, followed by one Sync.
                    PreparedStatement all =
                            connection.prepareStatement(
                                    ("SELECT nextval('" + sequence + "');").repeat(STATEMENTS));
                    return Caller.owning(
                            counter -> {
                                if (!all.getMoreResults()) {
                                    all.execute();
                                }
                                return Sql.range(all.getResultSet(), 1).first();
                            },
                            connection);
                });
    }
}
