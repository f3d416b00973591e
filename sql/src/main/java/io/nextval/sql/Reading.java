package io.nextval.sql;

import io.nextval.sql.statement.Statement;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * A statement, and what its reader should know of how it was understood.
 *
 * @param statement what the text means
 * @param folded what it means if the names of sequences in backticks are in lower case, as those
 *     without quotes are; null if that is the same
 * @param notices what was taken although it has no effect here, or another one than elsewhere; a
 *     sentence each, without a full stop
 * @param computed whether it has expressions around sequence functions
 */
public record Reading(
        Statement statement, @Nullable Statement folded, List<String> notices, boolean computed) {
    public Reading {
        notices = List.copyOf(notices);
    }
}
