package io.nextval.jdbc.connection;

import java.sql.PreparedStatement;
import java.sql.SQLException;

/** Receives the events of a connection that it created. Implementations must be thread-safe. */
public interface ConnectionOwner {
    /** The owner of the connections that the driver opens for itself. */
    ConnectionOwner NOBODY = () -> {};

    /** The connection was closed, once. */
    void closed();

    /** The connection was aborted, once, instead of being closed. */
    default void aborted() {
        closed();
    }

    /** The connection cannot be used any more. */
    default void failed(SQLException error) {}

    default void closed(PreparedStatement statement) {}

    default void failed(PreparedStatement statement, SQLException error) {}
}
