package io.nextval.numbering.sql.database;

import java.sql.Connection;
import java.sql.SQLException;

import javax.sql.DataSource;

/** Lends connections to the application's database, outside its transactions. Thread-safe. */
public interface Connections {
    /** Work with a connection, which it must not close. */
    interface Work<T> {
        T with(Connection connection) throws SQLException;
    }

    <T> T lend(Work<T> work) throws SQLException;

    static Connections of(DataSource source) {
        return new Connections() {
            @Override
            public <T> T lend(Work<T> work) throws SQLException {
                try (Connection connection = source.getConnection()) {
                    return work.with(connection);
                }
            }
        };
    }
}
