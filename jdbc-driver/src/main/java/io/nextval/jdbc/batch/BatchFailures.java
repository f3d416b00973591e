package io.nextval.jdbc.batch;

import static java.sql.Statement.EXECUTE_FAILED;

import io.nextval.jdbc.values.Errors;

import java.sql.BatchUpdateException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/**
 * Collects the failures of a batch's last step, and builds the exception. Used by the statement's
 * thread.
 *
 * <p>JDBC allows two forms of update counts. If nothing after the first failure took effect, the
 * counts end before it. Otherwise there is a count for every statement. JDBC has no count for an
 * unknown outcome, so such a statement is EXECUTE_FAILED, and its error becomes that of the whole
 * batch: the SQLSTATE never says "not done" while a statement may have drawn.
 */
public final class BatchFailures {
    /**
     * @param statement the position in the batch as the application added it, counted from 1
     * @param inPart whether the entry follows another statement of the same text
     */
    private record Failure(
            int entry, int statement, boolean inPart, SQLException error, boolean unknown) {
        String message() {
            return Errors.inBatch(statement, inPart, error);
        }
    }

    private final List<StatementBatch.Entry> entries;
    private final long[] counts;
    private final List<Failure> failures = new ArrayList<>();

    /** The number of texts that end before entry {@link #counted}. */
    private int texts;

    private int counted;

    /**
     * @param counts the update count of each entry, which the batch sets as it runs
     */
    public BatchFailures(List<StatementBatch.Entry> entries, long[] counts) {
        this.entries = entries;
        this.counts = counts;
    }

    public boolean isEmpty() {
        return failures.isEmpty();
    }

    /** Records the error of an entry. Entries must be added in their order. */
    public void add(int entry, SQLException error, boolean unknown) {
        for (; counted < entry; counted++) {
            texts += entries.get(counted).isFollowed() ? 0 : 1;
        }
        counts[entry] = EXECUTE_FAILED;
        boolean inPart = entry > 0 && entries.get(entry - 1).isFollowed();
        failures.add(new Failure(entry, texts + 1, inPart, error, unknown));
    }

    /** Returns the exception of a batch that did not attempt the entries from {@code end} on. */
    public BatchUpdateException exception(int end) {
        Arrays.fill(counts, end, counts.length, EXECUTE_FAILED);
        Failure first = failures.get(0);
        boolean continued =
                Arrays.stream(counts, first.entry, end).anyMatch(count -> count != EXECUTE_FAILED)
                        || failures.stream().skip(1).anyMatch(Failure::unknown);
        if (!continued) {
            long[] before = StatementBatch.counts(entries, Arrays.copyOf(counts, first.entry));
            return Errors.batch(first.message(), first.error, before);
        }
        // Frameworks classify the exception by its own SQLSTATE or by that of the next one.
        failures.sort(Comparator.comparing(failure -> !failure.unknown));
        long[] all = StatementBatch.counts(entries, counts);
        Failure main = failures.get(0);
        BatchUpdateException batch = Errors.batch(main.message() + summary(all), main.error, all);
        for (Failure failure : failures) {
            // No SQLTimeoutException: older pools evict a connection if the chain has one.
            batch.setNextException(
                    new SQLException(
                            failure.message(), failure.error.getSQLState(), failure.error));
        }
        return batch;
    }

    private String summary(long[] all) {
        long succeeded = Arrays.stream(all).filter(count -> count != EXECUTE_FAILED).count();
        return "\n  Batch: later statements had already been sent; "
                + succeeded
                + " of the "
                + all.length
                + " statements succeeded"
                + (failures.get(0).unknown ? ", and others have an unknown outcome" : "")
                + "; see the update counts and the generated keys";
    }
}
