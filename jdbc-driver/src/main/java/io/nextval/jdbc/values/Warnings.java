package io.nextval.jdbc.values;

import io.nextval.wire.Notice;

import org.jspecify.annotations.Nullable;

import java.sql.SQLWarning;
import java.util.List;

/** A chain of warnings that does not grow without end. Thread-safe. */
public final class Warnings {
    private static final int COUNT_MAX = 100;

    private @Nullable SQLWarning first;
    private @Nullable SQLWarning last;
    private int count;

    public synchronized @Nullable SQLWarning first() {
        return first;
    }

    public synchronized void clear() {
        first = null;
        last = null;
        count = 0;
    }

    /** Adds one warning for each notice; beyond the limit they are dropped. */
    public synchronized void add(List<Notice> notices) {
        addAll(notices.subList(0, Math.min(notices.size(), Math.max(0, COUNT_MAX - count))));
    }

    /** Adds one warning for each notice, whatever the limit; the caller bounds their number. */
    public synchronized void addAll(List<Notice> notices) {
        for (Notice notice : notices) {
            count++;
            SQLWarning warning = new SQLWarning(notice.message(), notice.sqlState());
            if (last == null) {
                first = warning;
            } else {
                last.setNextWarning(warning);
            }
            last = warning;
        }
    }

    /** All of both, the earlier ones first. */
    public static @Nullable Warnings joined(@Nullable Warnings earlier, @Nullable Warnings later) {
        SQLWarning more = later == null ? null : later.first();
        if (earlier == null || earlier.first() == null) {
            return later;
        }
        if (more != null) {
            earlier.add(more);
        }
        return earlier;
    }

    private synchronized void add(SQLWarning chain) {
        if (first != null && count < COUNT_MAX) {
            count++;
            first.setNextWarning(chain);
        }
    }
}
