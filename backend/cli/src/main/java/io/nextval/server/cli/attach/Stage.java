package io.nextval.server.cli.attach;

import io.nextval.numbering.sql.database.Connections;

import java.sql.SQLException;
import java.util.List;
import java.util.Set;

/** Where a rehearsal runs, so that nothing of it lasts. One thread. */
sealed interface Stage permits RolledBackStage, ScratchStage {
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
}
