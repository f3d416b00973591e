package io.nextval.server.cli.attach;

import io.nextval.numbering.Document;
import io.nextval.numbering.sql.SqlTable;
import io.nextval.numbering.sql.columns.TableDescription;
import io.nextval.server.cli.backup.live.Definitions;
import io.nextval.sql.Parser;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.model.QualifiedName;

import java.sql.SQLException;
import java.util.List;
import java.util.Map;

/** Checks that each row of a table belongs to one description at most. One thread. */
record SharedRows(TargetTable target, Counters counters, Findings findings) {
    /** How many rows outside {@code where} are looked up in the cluster. */
    private static final int OUTSIDE_ROWS = 50;

    /**
     * Compares {@code where} with the conditions in the guards of other sequences.
     *
     * <p>With {@code --take-over-again}, this sequence may replace another, as in a copy.
     *
     * @return whether another sequence certainly claims the same rows
     */
    boolean checkOtherSequences(Request request) throws SQLException {
        boolean isCertain = false;
        String own = target.columns().where();
        for (Map.Entry<String, String> other : target.otherScopes().entrySet()) {
            String theirs = other.getValue();
            boolean replaces = !target.hasScope() || theirs.equals(own);
            // After a rename of the sequence, its guard still has the earlier name.
            if ((replaces && request.takesOverAgain()) || !exists(other.getKey())) {
                continue;
            }
            String both = '(' + own + ") AND (" + theirs + ')';
            Overlap overlap = replaces ? Overlap.CERTAIN : Overlap.of(target, both);
            if (overlap == Overlap.POSSIBLE) {
                findings.add(
                        findings.harms,
                        "the sequence %s numbers the rows with %s, and the command cannot prove that where excludes them. Check that no row can ever meet both conditions"
                                .formatted(other.getKey(), theirs),
                        request.accepted().otherSequences(),
                        "--accept-other-sequences");
            } else if (overlap == Overlap.CERTAIN) {
                isCertain = true;
                String rows =
                        theirs.equals(TableDescription.ALL)
                                ? "every row"
                                : "the rows with " + theirs;
                String or =
                        ". If this sequence replaces it, stop its numbering, and add --take-over-again";
                findings.harms.add(
                        "the sequence %s numbers %s, so two sequences would claim the same rows. Give both descriptions conditions (where) that exclude each other, and attach that of %1$s again first%s"
                                .formatted(other.getKey(), rows, replaces ? or : ""));
            }
        }
        return isCertain;
    }

    private boolean exists(String sequence) throws SQLException {
        try {
            QualifiedName name = Parser.sequenceName(sequence);
            return Definitions.of(counters.cluster().connection(), name) != null;
        } catch (SqlException e) {
            return true;
        }
    }

    /**
     * Looks for rows outside {@code where} that this sequence has numbered. They belong to another
     * description of the table, whose guard this run would replace.
     */
    void checkRowsOutside() throws SQLException {

        String remedy =
                "A table has one description for each sequence, so join the conditions of two with OR";
        SqlTable rows = target.keyedRows();
        String sql = "SELECT " + rows.queries().columns(false) + " FROM " + target.table();
        sql += " WHERE " + rows.description().hasNumber();
        sql += " AND " + target.dialect().hasKey(target.key(), target.keySql());
        sql += " AND CASE WHEN " + rows.description().scope() + " THEN 1 ELSE 0 END = 0";
        sql += " ORDER BY " + target.columns().id() + " DESC LIMIT " + OUTSIDE_ROWS;
        for (Document row :
                rows.queries().select(target.session().connection(), sql, List.of(), 0)) {
            if (row.key() != null && counters.hasDrawnFor(row.key())) {
                findings.harms.add(
                        "the sequence has numbered rows that where leaves out, such as id %s, and they would lose their guard. %s"
                                .formatted(row.id(), remedy));
                return;
            }
        }
        findings.notes.add(
                "the new guard replaces the sequence's earlier one, and protects only the rows of where. "
                        + remedy);
    }
}
