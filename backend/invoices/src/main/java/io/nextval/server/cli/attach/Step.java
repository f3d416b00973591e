package io.nextval.server.cli.attach;

import org.jspecify.annotations.Nullable;

import java.util.List;

/** One step of a migration. The table is usable after each. */
sealed interface Step {
    /** Says what it is for, in one line. */
    String purpose();

    /** None contains an empty line. */
    List<String> statements();

    /** Names the step in a message. */
    default String firstLine() {
        return statements().get(0).lines().findFirst().orElse("");
    }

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
     * @param index null if the step builds none
     */
    record Online(
            String purpose,
            List<String> statements,
            List<String> cleanup,
            @Nullable IndexDefinition index)
            implements Step {}

    /**
     * Gives keys to rows.
     *
     * @param update the statement up to its WHERE
     * @param rows the condition for the rows that need a key
     * @param lacksKey the condition for those that have none
     */
    record Keys(String purpose, String update, String rows, String lacksKey) implements Step {
        String condition() {
            return rows + " AND " + lacksKey;
        }

        @Override
        public List<String> statements() {
            return List.of(update + " WHERE " + condition());
        }
    }
}
