package io.nextval.numbering.sql;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * Checks whether a table's database enforces the rules of the numbering. Every start, the dry run
 * and {@code nextval attach} make these checks. Thread-safe.
 */
public final class TableChecks {
    private final TableDescription table;
    private final Database database;

    public TableChecks(SqlTable rows) {
        this.table = rows.description();
        this.database = rows.database();
    }

    /** Returns a warning with its remedy for each weakness. */
    public List<String> warnings() throws SQLException {
        List<String> warnings = new ArrayList<>();
        if (table.key() != null && new Triggers(database, table).read().guard() == null) {
            warnings.add(
                    table.name()
                            + " has no guard trigger, so a row that loses a summarized number would get a second one. Run nextval attach");
        }
        return warnings;
    }
}
