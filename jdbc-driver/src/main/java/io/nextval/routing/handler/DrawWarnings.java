package io.nextval.routing.handler;

import org.jspecify.annotations.Nullable;

import java.sql.SQLWarning;
import java.util.ArrayList;
import java.util.List;

/**
 * The cluster's warnings about numbers that were drawn for a statement of the database. Used by the
 * statement's thread.
 *
 * <p>A Statement batch draws in {@code addBatch}, so a warning is pending until the execution that
 * uses its number.
 */
final class DrawWarnings {
    private List<SQLWarning> pending = List.of();
    private List<SQLWarning> current = List.of();

    /** Adds a chain of warnings to those of the next execution. */
    void add(@Nullable SQLWarning first) {
        for (SQLWarning each = first; each != null; each = each.getNextWarning()) {
            if (pending.isEmpty()) {
                pending = new ArrayList<>();
            }
            pending.add(each);
        }
    }

    /** Replaces the warnings of the previous execution with the pending ones. */
    void publish() {
        current = pending;
        pending = List.of();
    }

    void clear() {
        current = List.of();
    }

    /** Returns a chain of the current warnings, followed by the database's. */
    @Nullable SQLWarning before(@Nullable SQLWarning ofDatabase) {
        SQLWarning chain = ofDatabase;
        for (int i = current.size() - 1; i >= 0; i--) {
            SQLWarning each = current.get(i);
            SQLWarning copy = new SQLWarning(each.getMessage(), each.getSQLState());
            if (chain != null) {
                copy.setNextWarning(chain);
            }
            chain = copy;
        }
        return chain;
    }
}
