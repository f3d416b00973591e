package io.nextval.routing.handler;

import org.jspecify.annotations.Nullable;

import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.SQLWarning;

/** Who draws numbers, beside a database, and may be cancelled meanwhile by another thread. */
interface Interruptible {
    /** Told of the statement that draws before it is run; returns it. */
    PreparedStatement started(PreparedStatement statement) throws SQLException;

    /** Receives the warnings of that statement, or null if it has none. */
    void warned(@Nullable SQLWarning first);

    void ended();

    /** The database's lastval(). */
    long lastLocally() throws SQLException;
}
