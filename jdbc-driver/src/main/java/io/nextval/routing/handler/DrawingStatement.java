package io.nextval.routing.handler;

import org.jspecify.annotations.Nullable;

import java.sql.SQLWarning;

/** The callbacks of a statement of the database for which the driver draws numbers. */
interface DrawingStatement extends Interruptible {
    /** Receives the warnings of a draw, or null if it has none. */
    void warned(@Nullable SQLWarning first);
}
