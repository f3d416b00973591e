package io.nextval.jdbc.results;

import io.nextval.jdbc.rows.SteppedRows;

import java.sql.SQLException;
import java.sql.Statement;
import java.time.ZoneId;

/** What a result set needs of the statement that created it. */
public interface ResultOwner extends Statement {
    /** The fetch size with which a new result starts. */
    int fetchSize();

    /** Makes the next rows of a result. */
    void load(SteppedRows rows, int fetchSize) throws SQLException;

    /** The time zone of the statement's session. */
    ZoneId zone();

    /** Called when the application has closed a result. */
    void resultClosed();
}
