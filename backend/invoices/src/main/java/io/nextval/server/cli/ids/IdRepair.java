package io.nextval.server.cli.ids;

import io.nextval.jdbc.queries.Jdbc;
import io.nextval.server.cli.backup.live.Definitions;
import io.nextval.server.cli.backup.live.LiveSequence;
import io.nextval.server.cli.backup.position.MarginRule;
import io.nextval.server.cli.backup.position.Rate;
import io.nextval.server.config.StartupException;
import io.nextval.sql.Parser;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.model.QualifiedName;
import io.nextval.sql.model.SequenceDefinition;
import io.nextval.sql.statement.AdvanceCounters;
import io.nextval.sql.statement.CreateSchema;
import io.nextval.sql.statement.CreateSequence;
import io.nextval.wire.optimizers.IdOptimizer;
import io.nextval.wire.optimizers.RangeMark;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Moves the sequences of a running cluster past their stored ids and their ranges. It only calls
 * {@code advance} on an existing sequence, so it is safe beside clients that draw, and safe to
 * repeat. One thread.
 */
public final class IdRepair {
    private final Connection cluster;
    private final IdColumns ids;

    /**
     * @param creation null if the sequence exists
     */
    private record Move(
            QualifiedName name, boolean isNeeded, IdEvidence to, @Nullable String creation) {}

    public IdRepair(Connection cluster, IdColumns ids) {
        this.cluster = cluster;
        this.ids = ids;
    }

    /** Reads all columns, and then moves the sequences that are behind. */
    public void run(boolean dryRun, Consumer<String> report) throws SQLException, IOException {
        List<Move> moves = new ArrayList<>();
        for (QualifiedName name : ids.sequences()) {
            Optional.ofNullable(plan(name)).ifPresent(moves::add);
        }
        for (Move move : moves) {
            String name = move.name().toSql();
            if (!dryRun) {
                apply(move);
            }
            report.accept(
                    move.isNeeded()
                            ? "%s %s past its stored ids, and continues after %s."
                                    .formatted(
                                            name,
                                            (dryRun ? "would be " : "was ")
                                                    + (move.creation() == null
                                                            ? "moved"
                                                            : "created"),
                                            move.to().lastValue())
                            : name + " is already past its stored ids.");
            move.to().columns().forEach(column -> report.accept("  " + column));
        }
        if (!dryRun && moves.stream().anyMatch(Move::isNeeded)) {
            report.accept(
                    "Restart the applications that hold blocks of ids, as Hibernate's optimizers do.");
        }
        requireEveryDatabase();
    }

    /** A partial move is better than none, so this check comes last. */
    private void requireEveryDatabase() throws SQLException {
        List<String> doubtful = new ArrayList<>();
        for (QualifiedName name : ClusterMark.all(cluster)) {
            RangeMark mark = RangeMark.of(ClusterMark.comment(cluster, name));
            if (mark != null && !ids.cover(name, mark)) {
                doubtful.add(name.toSql());
            }
        }
        if (!doubtful.isEmpty()) {
            throw new StartupException(
                    StartupException.EXIT_FAILURE,
                    "%s may still repeat ids, because the file lacks a database that has held ranges. Add it, and run the command again. If the file is complete, an address has changed, or a comment with the record of a range was replaced; run nextval ranges with it"
                            .formatted(String.join(", ", doubtful)));
        }
    }

    /** Whether a sequence of the cluster could repeat a stored id. */
    public boolean mayRepeatStoredId(QualifiedName name) throws SQLException, IOException {
        Move move = plan(name);
        return move == null || move.isNeeded();
    }

    /**
     * Returns null for a sequence that only a pattern selects, and that the cluster need not have.
     */
    private @Nullable Move plan(QualifiedName name) throws SQLException, IOException {
        SequenceDefinition definition = Definitions.of(cluster, name);
        if (definition == null) {
            String creation = ids.creation(name);
            if (creation != null) {
                return planCreation(name, creation);
            } else if (!ids.isNamed(name)) {
                return null;
            }
            throw ids.line(name)
                    .refusal(
                            "the cluster has no sequence "
                                    + name.toSql()
                                    + "; correct the name, or create the sequence first");
        }
        ids.requirePlain(name, definition);
        LiveSequence live = new LiveSequence(cluster, name, definition);
        String comment = ClusterMark.comment(cluster, name);
        List<IdOptimizer> recorded = ids.optimizers(name, comment);
        IdColumns.Reading found =
                ids.read(
                        name, comment, new IdRule(definition, recorded, definition.start(), false));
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
        // If the mark lacks a database, the position is older than its range, even if it is higher.
        boolean lacksDatabase =
                ids.hasRanges(name) && !ids.mark(name, comment).equals(RangeMark.of(comment));
        boolean isNeeded = rule.mayRepeat(found.stored()) || lacksDatabase;
        return new Move(name, isNeeded, isNeeded ? withMargin(name, definition, to) : to, null);
    }

    /** The sequence starts beyond its ranges, because a client may draw from it at once. */
    private Move planCreation(QualifiedName name, String creation) throws IOException {
        SequenceDefinition definition;
        try {
            definition = ((CreateSequence) Parser.parse(creation)).options().resolve();
        } catch (SqlException e) {
            throw ids.line(name).refusal(String.valueOf(e.getMessage()));
        }
        IdEvidence to =
                withMargin(
                        name,
                        definition,
                        ids.evidence(name, definition, null, definition.start(), false));
        return new Move(
                name, true, to, creation + " START " + (to.lastValue() + definition.increment()));
    }

    /**
     * A cluster that is behind a range has also lost the values that it issued after that range.
     * Running applications may hold those, and the next range would contain them.
     */
    private IdEvidence withMargin(
            QualifiedName name, SequenceDefinition definition, IdEvidence to) {
        if (!ids.hasRanges(name)) {
            return to;
        }
        MarginRule.Known known =
                new MarginRule.Known(
                        definition, to.lastValue(), true, false, Rate.NONE, Duration.ZERO, 0);
        long margin = MarginRule.DEFAULT.of(name, known, to.valuesLeft()).values();
        long skipped = Math.min(margin, known.valuesLeft());
        List<String> report = new ArrayList<>(to.columns());
        report.add("a margin for the ids that running applications hold: " + skipped + " values");
        return new IdEvidence(
                to.lastValue() + skipped * definition.increment(), true, null, report);
    }

    private void apply(Move move) throws SQLException {
        if (move.creation() != null) {
            String schema = Objects.requireNonNull(move.name().schema());
            Jdbc.execute(cluster, new CreateSchema(schema, true).toSql());
            Jdbc.execute(cluster, move.creation());
        }
        if (move.isNeeded()) {
            advance(move);
        }
        if (ids.hasRanges(move.name())) {
            ClusterMark.set(
                    cluster,
                    move.name(),
                    ids.mark(move.name(), ClusterMark.comment(cluster, move.name())));
        }
    }

    private void advance(Move move) throws SQLException {
        try (PreparedStatement call = cluster.prepareStatement("SELECT advance(?, ?)")) {
            call.setString(1, move.name().toSql());
            call.setLong(2, move.to().lastValue());
            call.executeQuery().close();
        }
    }
}
