package io.nextval.server.cli.attach;

import io.nextval.numbering.sql.database.Connections;

import java.sql.SQLException;
import java.util.List;
import java.util.Set;

/** Where a rehearsal runs, so that nothing of it lasts. One thread. */
sealed interface Stage permits RolledBackStage, ScratchStage {
    /** MySQL's error for a trigger on a server with a binary log. */
    int NEEDS_SUPER = 1419;

    /** The database has refused a step of the migration. */
    final class StepFailure extends SQLException {
        final transient Step step;

        StepFailure(Step step, SQLException cause) {
            super(cause.getMessage(), cause.getSQLState(), cause.getErrorCode(), cause);
            this.step = step;
        }
    }

    /** The writes on one table. */
    interface Scene {
        /**
         * Runs them within a transaction that is rolled back.
         *
         * @param table as SQL
         * @param steps the migration of that table. All but those that give keys have run
         */
        Writes play(String table, List<Step> steps) throws SQLException;
    }

    /**
     * Plays a scene.
     *
     * @param isMigrated false for the table as it is
     * @throws StepFailure if the migration fails. Any other error means that there is no stage
     */
    Writes play(boolean isMigrated, Scene scene) throws SQLException, InterruptedException;

    /** Tries the steps that {@link #play} has left out, or all that it can if that has failed. */
    void tryRest(boolean hasPlayed) throws SQLException;

    /** The application's triggers that do not run in the scenes. */
    Set<String> skippedTriggers();

    /** Runs work in a transaction, and rolls that back. */
    static <T> T rolledBack(Subject subject, Connections.Work<T> work) throws SQLException {
        return subject.rows().database().transaction(false, work);
    }

    /** Whether the user or the server may not write. */
    static boolean isDenied(Subject subject, SQLException e) {
        if (subject.dialect() instanceof PostgresDialect) {
            return String.valueOf(e.getSQLState()).matches("42501|25006");
        }
        return subject.dialect() instanceof MySqlDialect
                ? List.of(1044, 1142, 1143, 1227, 1290, 1792).contains(e.getErrorCode())
                : e.getErrorCode() == 8;
    }
}
