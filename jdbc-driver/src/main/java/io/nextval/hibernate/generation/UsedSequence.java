package io.nextval.hibernate.generation;

import io.nextval.client.blocks.Restores;
import io.nextval.hibernate.cluster.ClusterErrors;
import io.nextval.hibernate.cluster.NextvalCluster;
import io.nextval.hibernate.mapping.Advice;
import io.nextval.hibernate.mapping.Definition;
import io.nextval.hibernate.mapping.SeriesOptions;
import io.nextval.numbering.SequenceName;
import io.nextval.numbering.ledger.AccountCalls;

import org.hibernate.HibernateException;
import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.util.Objects;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The values of one sequence that are drawn but not yet assigned, for one tenant. Thread-safe.
 *
 * <p>The lock is held during a draw, since all waiting threads need its values. This cannot
 * deadlock: a draw needs a connection to the cluster, and no waiting thread holds one.
 */
final class Block {
    private static final String EXHAUSTED = "2200H";
    private static final long[] NONE = {};

    private final NextvalCluster cluster;
    private final Definition definition;
    private final SequenceName sequence;
    private final ReentrantLock lock = new ReentrantLock();

    /**
     * Null until they are known. A sequence's period and format are fixed once it has been used.
     */
    private volatile @Nullable SeriesOptions options;

    private volatile @Nullable SequenceName withSchema;

    // What follows is guarded by the lock.
    private long[] values = NONE;
    private int given;
    private int size;
    private long restores;
    private boolean claimed;

    /** Makes the block of the definition's sequence, or of a tenant's own. */
    Block(NextvalCluster cluster, Definition definition, SequenceName sequence) {
        this.cluster = cluster;
        this.definition = definition;
        this.sequence = sequence;
        this.size = definition.allocationSize();
    }

    SequenceName sequence() {
        return sequence;
    }

    /** Whether the sequence has a format. Asks the cluster once, unless the annotation has one. */
    boolean isFormatted() throws SQLException {
        return !definition.options().format().isEmpty() || !options().format().isEmpty();
    }

    /** The options in the cluster; none if the draw will report a missing sequence or privilege. */
    SeriesOptions options() throws SQLException {
        if (options == null) {
            options = cluster.options(sequence);
        }
        return Objects.requireNonNullElse(options, SeriesOptions.NONE);
    }

    /** See {@link AccountCalls#withAccounts}. */
    @Nullable SequenceName withSchema() throws SQLException {
        if (withSchema == null) {
            withSchema = cluster.accounts().withAccounts(sequence);
        }
        return withSchema;
    }

    long next() {
        lock.lock();
        try {
            long now = Restores.OF_THE_JVM.count();
            if (given == values.length
                    || now != restores) { // a copy of this JVM has the same values
                values = draw();
                given = 0;
                restores = now;
            }
            return values[given++];
        } finally {
            lock.unlock();
        }
    }

    /**
     * Draws values; as that gives all or nothing, it asks for less and less at a sequence's end.
     */
    private long[] draw() throws HibernateException {
        while (true) {
            try {
                if (!claimed) {
                    cluster.claim(sequence);
                    claimed = true;
                }
                long[] drawn = cluster.draw(definition, sequence, size);
                size = (int) Math.min(definition.allocationSize(), size * 2L);
                Advice.stepOf(drawn)
                        .ifPresent(
                                step -> cluster.advice().compareStep(definition, sequence, step));
                return drawn;
            } catch (SQLException e) {
                if (size == 1 || !EXHAUSTED.equals(e.getSQLState())) {
                    throw ClusterErrors.of("could not draw from sequence " + sequence, e);
                }
                size /= 2;
            }
        }
    }
}
