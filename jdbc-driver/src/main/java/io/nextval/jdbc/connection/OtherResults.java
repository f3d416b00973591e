package io.nextval.jdbc.connection;

import io.nextval.jdbc.results.NextvalResultSet;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * The results of a text with several statements besides the current one: those to come, and those
 * that were left open. Thread-safe.
 */
final class OtherResults {
    /** A result set or an update count. */
    record Result(@Nullable NextvalResultSet rows, long count) {}

    private final Deque<Result> following = new ArrayDeque<>();
    private final List<NextvalResultSet> kept = new ArrayList<>();

    synchronized void add(Result result) {
        following.add(result);
    }

    synchronized void keep(NextvalResultSet open) {
        kept.add(open);
    }

    /** The next result, or null after the last. */
    synchronized @Nullable Result next() {
        return following.poll();
    }

    synchronized boolean hasOpen() {
        return kept.stream().anyMatch(StatementBase::isOpen)
                || following.stream().anyMatch(result -> StatementBase.isOpen(result.rows()));
    }

    synchronized void closeKept() {
        kept.forEach(NextvalResultSet::markClosed);
        kept.clear();
    }

    synchronized void closeAll() {
        closeKept();
        for (Result result : following) {
            if (result.rows() != null) {
                result.rows().markClosed();
            }
        }
        following.clear();
    }
}
