package io.nextval.hibernate.generation;

import io.nextval.client.reserve.GeneratorDraw;
import io.nextval.client.reserve.ReserveUser;
import io.nextval.hibernate.cluster.NextvalCluster;
import io.nextval.hibernate.mapping.Advice;
import io.nextval.hibernate.mapping.Definition;
import io.nextval.hibernate.mapping.SeriesOptions;
import io.nextval.numbering.SequenceName;
import io.nextval.numbering.ledger.AccountCalls;
import io.nextval.wire.Granted;
import io.nextval.wire.optimizers.IdOptimizer;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.util.Map;
import java.util.Objects;

/**
 * The sequence of an attribute, or that of one of its tenants, with what is known of it.
 * Thread-safe.
 */
final class UsedSequence {
    private final NextvalCluster cluster;
    private final Definition definition;
    private final SequenceName sequence;
    private final ReserveUser reserve;

    /**
     * Null until they are known. A sequence's period and format are fixed once it has been used.
     */
    private volatile @Nullable SeriesOptions options;

    private volatile @Nullable SequenceName withSchema;
    private volatile boolean claimed;

    UsedSequence(NextvalCluster cluster, Definition definition, SequenceName sequence) {
        this.cluster = cluster;
        this.definition = definition;
        this.sequence = sequence;
        this.reserve =
                new ReserveUser(
                        IdOptimizer.NONE.toString(),
                        definition.allocationSize(),
                        definition.hasAllocationSize());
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
            options = cluster.fixedOptions(sequence);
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

    /** Returns an id of the reserve, without waiting; null if there is none. */
    @Nullable Long reserved() {
        Granted value = reserve.poll();
        if (value == null) {
            return null;
        }
        Advice.warnings(definition, value.notices());
        return value.first();
    }

    /** Returns an id of the reserve or of a block, or else one in strict order. */
    long next() throws SQLException {
        if (!claimed) {
            cluster.claim(sequence);
            claimed = true;
        }
        if (definition.allocationSize() == 1) {
            GeneratorDraw draw =
                    definition.isRevision()
                            ? GeneratorDraw.withoutReserve()
                            : GeneratorDraw.ordered();
            try (draw) {
                return cluster.number(definition, sequence, Map.of());
            }
        }
        Granted value = cluster.reserved(definition, sequence, reserve);
        cluster.advice().compareStep(definition, sequence, value.increment());
        return value.first();
    }

    /** Gives up the reserve. */
    void leave() {
        reserve.leave();
    }
}
