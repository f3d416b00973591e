package io.nextval.routing.handler;

import org.jspecify.annotations.Nullable;

import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.SQLWarning;

/** The callbacks of a statement that draws numbers, so that another thread can cancel the draw. */
interface Interruptible {
    /** Registers the cluster statement before it runs, and returns it. */
    PreparedStatement started(PreparedStatement statement) throws SQLException;

    /** Receives the warnings of that statement, or null if it has none. */
    void warned(@Nullable SQLWarning first);

    void ended();

    /** The database's lastval(). */
    long lastLocally() throws SQLException;
}
