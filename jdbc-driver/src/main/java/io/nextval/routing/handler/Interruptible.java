package io.nextval.routing.handler;

import java.sql.PreparedStatement;
import java.sql.SQLException;

/** An application's statement, whose timeout and cancellation apply to the driver's own. */
interface Interruptible {
    /** Registers the cluster statement before it runs, and returns it. */
    PreparedStatement started(PreparedStatement statement) throws SQLException;

    void ended();
}
