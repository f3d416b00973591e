package io.nextval.server.cli.attach;

import java.util.List;

/** One step of a migration. The table is usable after each. */
sealed interface Step {
    /** Says what it is for, in one line. */
    String purpose();

    /** None contains an empty line. */
    List<String> statements();

    /**
     * Statements that lock the table for a moment. They share a transaction where DDL has one.
     *
     * @param fallback what runs if the database cannot run the statements in that way
     */
    record Brief(String purpose, List<String> statements, List<String> fallback) implements Step {
        Brief(String purpose, List<String> statements) {
            this(purpose, statements, List.of());
        }
    }

    /**
     * Statements that build or drop an index beside the application's writes. If they fail, the
     * migration goes on.
     *
     * @param cleanup removes what a failure has left
     */
    record Online(String purpose, List<String> statements, List<String> cleanup) implements Step {}

    /**
     * Gives keys to rows.
     *
     * @param update the statement up to its WHERE
     */
    record Keys(String purpose, String update, String condition) implements Step {
        @Override
        public List<String> statements() {
            return List.of(update + " WHERE " + condition);
        }
    }
}
