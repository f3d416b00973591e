package io.nextval.server.cli.importing;

import io.nextval.jdbc.queries.Jdbc;
import io.nextval.server.cli.backup.live.Definitions;
import io.nextval.server.cli.backup.position.Position;
import io.nextval.server.cli.ids.ClusterMark;
import io.nextval.server.cli.importing.source.SourceSequence;
import io.nextval.sql.error.SqlState;
import io.nextval.sql.model.QualifiedName;
import io.nextval.sql.model.SequenceDefinition;
import io.nextval.sql.model.SequenceOptions;
import io.nextval.sql.statement.AlterSequence;
import io.nextval.sql.statement.AlterSequenceOwner;
import io.nextval.sql.statement.CommentOnSequence;
import io.nextval.sql.statement.CreateSequence;
import io.nextval.sql.statement.Grant;
import io.nextval.sql.statement.Statement;
import io.nextval.wire.optimizers.RangeMark;

import org.jspecify.annotations.Nullable;

import java.math.BigInteger;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * The import of one sequence of Nextval, from a dump or from a running cluster: {@link #bring}
 * before its keys and accounts are copied, and {@link #finish} after that.
 *
 * <p>The sequence is created as LOADING, so it refuses draws until it is complete. That option is
 * also the mark of an unfinished load: an import that finds it continues where the last one ended.
 * Any other sequence that exists only moves forward. Its owner, privileges, quotas and comment come
 * last, so a second import cannot grant a privilege that was revoked in between.
 */
final class SequenceLoad {

    private final SourceSequence source;
    private final QualifiedName name;
    private final SequenceDefinition definition;
    private final Position position;
    private final @Nullable CounterImport counters;
    private final ImportOptions options;
    private final List<Statement> last = new ArrayList<>();
    private final List<Statement> privileges = new ArrayList<>();
    private boolean ends = true;
    private boolean unfinished;
    private boolean isUsed;
    private @Nullable RangeMark mark;
    private Outcome.Kind kind = Outcome.Kind.NOT_TRIED;

    /**
     * Prepares a load.
     *
     * @param label what the sequence is in the source
     * @param definition with the START at which RESTART begins
     * @param position where it continues, the margin included; unused with counters
     * @param dumped its counters; null if it has none
     */
    SequenceLoad(
            String label,
            @Nullable BigInteger lastThere,
            QualifiedName name,
            SequenceDefinition definition,
            Position position,
            @Nullable DumpedCounters dumped,
            ImportOptions options) {
        BigInteger value = BigInteger.valueOf(position.value());
        this.source =
                new SourceSequence(
                        label,
                        name.name(),
                        definition.dataType().sqlName(),
                        BigInteger.valueOf(definition.increment()),
                        BigInteger.valueOf(definition.minValue()),
                        BigInteger.valueOf(definition.maxValue()),
                        definition.cycle(),
                        value,
                        lastThere,
                        value);
        this.name = name;
        this.definition = definition;
        this.position = position;
        this.counters =
                dumped == null ? null : new CounterImport(name, definition, dumped, options);
        this.options = options;
    }

    /** Adds a statement that only a sequence of this import gets, such as its comment. */
    void add(Statement statement) {
        if (statement instanceof CommentOnSequence text && RangeMark.isIn(text.comment())) {
            mark = RangeMark.of(text.comment());
        }
        (statement instanceof Grant || statement instanceof AlterSequenceOwner ? privileges : last)
                .add(statement);
    }

    /** Leaves the sequence LOADING, as it is in the source. */
    void leaveUnfinished() {
        ends = false;
    }

    /** Makes the value before the position count as drawn, unless the sequence is exhausted. */
    void markUsed() {
        isUsed = !position.ended();
    }

    QualifiedName name() {
        return name;
    }

    SequenceDefinition definition() {
        return definition;
    }

    @Nullable CounterImport counters() {
        return counters;
    }

    /** What {@link #bring} did. */
    Outcome.Kind kind() {
        return kind;
    }

    /**
     * Creates the sequence, or advances an existing one to the source's position plus the margin.
     */
    Outcome bring(Connection cluster) throws SQLException {
        Outcome outcome = counters == null ? bringPlain(cluster) : bringCounters(cluster, counters);
        boolean getsKind = unfinished && definition.leaderBlocks() && !options.dryRun();
        return report(getsKind ? makeOrdered(cluster, outcome) : outcome);
    }

    /** A sequence that is created as LOADING is strict, whatever its options say. */
    private Outcome makeOrdered(Connection cluster, Outcome outcome) throws SQLException {
        SequenceOptions ordered =
                SequenceOptions.builder().cache(definition.cache()).ordered(true).build();
        String alter = new AlterSequence(name, false, ordered, null).toSql();
        Jdbc.execute(cluster, alter);
        return Definitions.isOrdered(cluster, name)
                ? outcome
                : outcome.with(
                        "it is strict instead of ordered, because not all nodes of the cluster have been upgraded; afterwards, run "
                                + alter);
    }

    /** Replaces {@link #bring} for a sequence that the cluster has kept since the dump. */
    Outcome leaveAlone() {
        return report(outcome(Outcome.Kind.LEFT_ALONE, "this cluster has kept it since the dump"));
    }

    private Outcome report(Outcome outcome) {
        kind = outcome.kind();
        boolean regrants =
                options.privileges()
                        && !unfinished
                        && !privileges.isEmpty()
                        && kind != Outcome.Kind.FAILED
                        && kind != Outcome.Kind.WOULD_CREATE;
        return regrants ? outcome.with("gets the owner and privileges of the dump") : outcome;
    }

    private Outcome bringCounters(Connection cluster, CounterImport imported) throws SQLException {
        SequenceDefinition here = Definitions.of(cluster, name);
        String problem = imported.problem(cluster, here);
        if (problem != null) {
            return outcome(Outcome.Kind.FAILED, problem);
        } else if (here == null && !options.dryRun() && !create(cluster, definition.start())) {
            return bringCounters(cluster, imported);
        }
        unfinished = here == null || here.loading();
        boolean changed =
                (here != null || !options.dryRun())
                        && imported.advance(cluster, here == null ? definition : here);
        Outcome.Kind done =
                unfinished
                        ? created()
                        : !changed
                                ? Outcome.Kind.LEFT_ALONE
                                : options.dryRun()
                                        ? Outcome.Kind.WOULD_MOVE_ON
                                        : Outcome.Kind.MOVED_ON;
        return outcome(done, imported.remark());
    }

    private Outcome.Kind created() {
        return options.dryRun() ? Outcome.Kind.WOULD_CREATE : Outcome.Kind.CREATED;
    }

    private Outcome bringPlain(Connection cluster) throws SQLException {
        TargetCluster target = new TargetCluster(cluster, Objects.requireNonNull(name.schema()));
        if (!options.dryRun()
                && create(cluster, position.value() - (isUsed ? definition.increment() : 0))) {
            unfinished = true;
            skipLast(target);
            return outcome(created(), "");
        }
        Place place = target.place(name.name());
        SequenceDefinition here = target.definition(name.name());
        if (place == null || here == null) {
            if (options.dryRun()) {
                return outcome(created(), "");
            }
            throw new SQLException(
                    "another client dropped the sequence during the import; run the import again");
        }
        String conflict = NumberingConflict.between(here, definition);
        if (conflict != null) {
            return Outcome.failed(source, place, conflict);
        }
        Outcome outcome =
                new Importer(
                                target,
                                new ImportOptions(0, 1, options.dryRun())
                                        .withReason(options.reason()))
                        .moveOn(source, source.next(), place);
        if (outcome.kind() == Outcome.Kind.FAILED) {
            return outcome;
        } else if (!options.dryRun()) {
            skipLast(target);
        }
        unfinished = here.loading();
        return unfinished && outcome.kind() == Outcome.Kind.LEFT_ALONE
                ? outcome(created(), "")
                : outcome;
    }

    /** Returns false if the sequence exists. */
    private boolean create(Connection cluster, long start) throws SQLException {
        SequenceOptions said = SequenceOptions.of(definition).withStart(start).withLoading(true);
        try {
            Jdbc.execute(cluster, new CreateSequence(name, false, said).toSql());
            return true;
        } catch (SQLException e) {
            if (SqlState.DUPLICATE_TABLE.equals(e.getSQLState())) {
                return false;
            }
            throw e;
        }
    }

    /** Skips up to and including the value that counts as drawn, if there is one. */
    private void skipLast(TargetCluster target) throws SQLException {
        Place place = position.ended() || isUsed ? target.place(name.name()) : null;
        BigInteger past = isUsed ? source.next() : source.next().add(source.increment());
        if (place != null && place.hasNotReached(past)) {
            target.skip(name.name(), place, past, options.reason());
        }
    }

    /** Whether the sequence is in the cluster, so that its keys and accounts can be added. */
    boolean arrived() {
        return kind == Outcome.Kind.CREATED
                || kind == Outcome.Kind.MOVED_ON
                || kind == Outcome.Kind.LEFT_ALONE;
    }

    /** Whether the sequence is LOADING, so that it refuses draws. */
    boolean isUnfinished() {
        return unfinished;
    }

    /** Gives a complete sequence the rest of its statements, and lets it issue numbers. */
    void finish(Connection cluster) throws SQLException {
        List<Statement> statements = new ArrayList<>(unfinished ? last : List.of());
        if (unfinished && counters != null) {
            statements.add(counters.quota());
        }
        statements.addAll(unfinished || options.privileges() ? privileges : List.of());
        if (unfinished) {
            SequenceOptions end = SequenceOptions.NONE.withStart(definition.start());
            statements.add(
                    new AlterSequence(name, false, end.withLoading(ends ? false : null), null));
        }
        for (Statement statement : statements) {
            Jdbc.execute(cluster, statement.toSql());
        }
        unfinished = false;
        if (mark != null && !ClusterMark.isSet(cluster, name)) {
            ClusterMark.set(cluster, name, mark); // An existing sequence has kept its own comment.
        }
    }

    /** A row of the report about this sequence. */
    Outcome outcome(Outcome.Kind done, String detail) {
        boolean plain = counters == null && detail.isEmpty() && done != Outcome.Kind.NOT_TRIED;
        String remark = plain && position.ended() ? "exhausted" : detail;
        String loading = "it is LOADING in the source, and stays so";
        boolean stays =
                !ends && (done == Outcome.Kind.CREATED || done == Outcome.Kind.WOULD_CREATE);
        return new Outcome(
                source.source(),
                name.name(),
                source.last(),
                null,
                plain && !position.ended() ? source.next() : null,
                done,
                null,
                !stays ? remark : remark.isEmpty() ? loading : loading + "; " + remark);
    }

    /** The row about a statement that failed. */
    Outcome failed(String why) {
        return outcome(Outcome.Kind.FAILED, withConsequence(why));
    }

    /** A second row, about a failure after {@link #bring}. */
    Outcome incomplete(String what, String why) {
        return Outcome.remark(
                what + " of sequence " + name.toSql(),
                name.name(),
                Outcome.Kind.FAILED,
                withConsequence(why));
    }

    private String withConsequence(String why) {
        return unfinished
                ? why + "; the sequence is LOADING, and refuses draws until an import completes it"
                : why;
    }
}
