package io.nextval.server.cli.ids;

import io.nextval.server.cli.backup.live.Definitions;
import io.nextval.server.cli.backup.live.LiveSequence;
import io.nextval.sql.model.QualifiedName;
import io.nextval.sql.model.SequenceDefinition;
import io.nextval.sql.statement.AdvanceCounters;
import io.nextval.wire.optimizers.IdOptimizer;
import io.nextval.wire.optimizers.OptimizerList;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Moves the sequences of a running cluster past their stored ids. It only calls {@code advance}, so
 * it is safe beside clients that draw, and safe to repeat. One thread.
 */
public final class IdRepair {
    private final Connection cluster;
    private final IdColumns ids;

    private record Move(QualifiedName name, boolean isNeeded, IdEvidence to) {}

    public IdRepair(Connection cluster, IdColumns ids) {
        this.cluster = cluster;
        this.ids = ids;
    }

    /** Reads all columns, and then moves the sequences that are behind. */
    public void run(boolean dryRun, Consumer<String> report) throws SQLException, IOException {
        List<Move> moves = new ArrayList<>();
        for (QualifiedName name : ids.sequences()) {
            moves.add(plan(name));
        }
        for (Move move : moves) {
            String name = move.name().toSql();
            if (move.isNeeded() && !dryRun) {
                advance(move);
            }
            report.accept(
                    move.isNeeded()
                            ? "%s %s past its stored ids, and continues after %s."
                                    .formatted(
                                            name,
                                            dryRun ? "would be moved" : "was moved",
                                            move.to().lastValue())
                            : name + " is already past its stored ids.");
            move.to().columns().forEach(column -> report.accept("  " + column));
        }
        if (!dryRun && moves.stream().anyMatch(Move::isNeeded)) {
            report.accept(
                    "Restart the applications that hold blocks of ids, as Hibernate's optimizers do.");
        }
    }

    /** Whether a sequence of the cluster could repeat a stored id. */
    public boolean mayRepeatStoredId(QualifiedName name) throws SQLException, IOException {
        return plan(name).isNeeded();
    }

    private Move plan(QualifiedName name) throws SQLException, IOException {
        SequenceDefinition definition = Definitions.of(cluster, name);
        if (definition == null) {
            throw ids.line(name)
                    .refusal(
                            "the cluster has no sequence "
                                    + name.toSql()
                                    + "; correct the name, or create the sequence first");
        }
        ids.requirePlain(name, definition);
        LiveSequence live = new LiveSequence(cluster, name, definition);
        List<IdOptimizer> recorded = OptimizerList.of(ClusterMark.comment(cluster, name)).optimizers();
        IdColumns.Reading found =
                ids.read(name, new IdRule(definition, recorded, definition.start(), false));
        // Clients may be drawing, so only a position that is read after the ids can be behind them.
        AdvanceCounters.Position now = live.ownPosition();
        IdRule rule = new IdRule(definition, recorded, now.value(), now.called());
        if (rule.mayRepeat(found.stored()) && rule.exhausts(found.stored())) {
            throw ids.line(name)
                    .refusal(
                            "the ids of %s reach its %s (%s). Change that bound, or name a view that has only this sequence's ids"
                                    .formatted(
                                            name.toSql(),
                                            rule.boundInSql(),
                                            String.join("; ", found.report())));
        }
        IdEvidence to = rule.after(found.stored(), found.report());
        return new Move(name, rule.mayRepeat(found.stored()), to);
    }

    private void advance(Move move) throws SQLException {
        try (PreparedStatement call = cluster.prepareStatement("SELECT advance(?, ?)")) {
            call.setString(1, move.name().toSql());
            call.setLong(2, move.to().lastValue());
            call.executeQuery().close();
        }
    }
}
