package io.nextval.server.cli.restore;

import static java.util.Objects.requireNonNull;

import io.nextval.server.cli.backup.CounterPages;
import io.nextval.server.cli.backup.CounterPositions;
import io.nextval.server.cli.backup.CounterSettings;
import io.nextval.server.cli.backup.Definitions;
import io.nextval.server.cli.backup.DumpPositions;
import io.nextval.server.cli.backup.LivePositions;
import io.nextval.server.cli.backup.LiveSequence;
import io.nextval.server.cli.backup.PackedKey;
import io.nextval.server.cli.backup.Position;
import io.nextval.server.cli.backup.PositionRule;
import io.nextval.server.cli.backup.RecordBatches;
import io.nextval.server.cli.backup.RecordSink;
import io.nextval.server.cli.backup.RecordSpool;
import io.nextval.server.cli.documents.Continuation;
import io.nextval.server.cli.documents.DocumentMerge;
import io.nextval.server.cli.documents.DocumentSources;
import io.nextval.server.cli.documents.MergeSummary;
import io.nextval.server.cli.documents.Purpose;
import io.nextval.server.cli.documents.Verdict;
import io.nextval.server.command.AccountBatch;
import io.nextval.server.command.AccountEntry;
import io.nextval.server.command.CounterChoice;
import io.nextval.sql.Days;
import io.nextval.sql.QualifiedName;
import io.nextval.sql.SequenceDefinition;
import io.nextval.sql.SqlException;
import io.nextval.sql.statement.AccountCall;
import io.nextval.sql.statement.AddAccounts;
import io.nextval.sql.statement.AddKeys;
import io.nextval.sql.statement.AdvanceCounters;
import io.nextval.sql.statement.AlterCounters;
import io.nextval.sql.statement.AlterCounters.Setting;
import io.nextval.sql.statement.AlterSequence;
import io.nextval.sql.statement.CreateSequence;
import io.nextval.sql.statement.Select;
import io.nextval.sql.statement.Statement;

import org.jspecify.annotations.Nullable;

import java.io.Closeable;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * One sequence of a {@link RestorePlan}. It sees its statements in three passes: {@link #survey},
 * {@link #collect} and {@link #rewrite}.
 */
final class RestoredSequence implements Closeable {
    private final QualifiedName name;
    private final CreateSequence create;
    private final SequenceDefinition definition;
    private final DumpPositions positions;
    private final long margin;
    private final boolean isNew;
    private final DocumentSources documents;
    private @Nullable DocumentMerge merge;
    private @Nullable MergeSummary summary;

    /** With the START of the source; that of {@link #definition} may be the dump's position. */
    private SequenceDefinition original;

    private CounterSettings settings = CounterSettings.NONE;
    private boolean exhaustedInDump;
    private boolean exhaustedByMargin;
    private boolean hasKeys;

    /**
     * The furthest number of a key or an account, which clients may have drawn while the dump was
     * written.
     */
    private @Nullable Long furthest;

    /** The positions that the load should reach. A later one of the same counter counts. */
    private final List<AdvanceCounters.Position> planned = new ArrayList<>(1);

    /**
     * Begins a sequence.
     *
     * @param isNew whether it is newer than the dump, so that its position lacks the dump's margin
     */
    RestoredSequence(
            QualifiedName name,
            CreateSequence create,
            DumpPositions positions,
            long margin,
            boolean isNew,
            DocumentSources documents)
            throws SqlException {
        this.name = name;
        this.create = create;
        this.definition = create.options().resolve();
        this.positions = positions;
        this.documents = documents;
        this.margin = margin;
        this.isNew = isNew;
        this.original = definition;
    }

    private boolean hasCounters() {
        return definition.numbering().hasCounters();
    }

    private PositionRule rule() {
        return new PositionRule(
                original,
                settings.withSkip(Math.max(0, settings.skip() - positions.margin())),
                margin);
    }

    /** A dump draws from a sequence or advances it only to use up its last value. */
    static boolean marksExhausted(Statement statement) {
        return statement instanceof Select || statement instanceof AccountCall;
    }

    void survey(Statement statement) throws SqlException {
        if (marksExhausted(statement)) {
            exhaustedInDump = true;
        } else if (statement instanceof AlterSequence alter && alter.options().start() != null) {
            original = create.options().withStart(alter.options().start()).resolve();
        } else if (statement instanceof AlterCounters alter) {
            settings = settings.with(alter);
        } else if (statement instanceof AddKeys keys) {
            hasKeys = true;
            PackedKey.unpack(keys.packed()).forEach(key -> reach(key.number()));
        } else if (statement instanceof AddAccounts accounts) {
            withoutMargin(AccountBatch.unpack(accounts.packed()))
                    .forEach(entry -> reach(entry.last()));
        }
    }

    private void reach(long number) {
        furthest =
                furthest == null
                        ? number
                        : definition.increment() > 0
                                ? Math.max(furthest, number)
                                : Math.min(furthest, number);
    }

    private static List<AccountEntry> withoutMargin(AccountBatch batch) {
        return batch.entries().stream()
                .filter(entry -> entry.kind() != AccountEntry.Kind.MARGIN)
                .toList();
    }

    /** Gives the merge what the dump knows of the sequence. */
    void collect(Statement statement) {
        if (!documents.has(name)) {
            return;
        } else if (merge == null) {
            merge =
                    new DocumentMerge(
                            name,
                            original,
                            Purpose.RESTORE,
                            "on no document at the restore from the dump of " + positions.taken());
        }
        if (statement instanceof CreateSequence && !hasCounters()) {
            merge.position(ownPosition());
        } else if (statement instanceof AdvanceCounters advance) {
            advance.positions().stream().map(this::exact).forEach(merge::position);
        } else {
            merge.take(statement);
        }
    }

    /** Compares the documents, if there are any, or adds the margin to the verdict. */
    void merge(Verdict verdict) throws IOException {
        if (merge == null) {
            verdict.add(name, definition, margin);
        } else {
            summary = merge.merge(documents.of(name), rule());
        }
    }

    /** The position of a sequence without counters. */
    private AdvanceCounters.Position ownPosition() {
        AdvanceCounters.Position dumped =
                new AdvanceCounters.Position("", Days.NONE, definition.start(), exhaustedInDump);
        AdvanceCounters.Position exact = isNew ? dumped : positions.exact(name, definition, dumped);
        return furthest == null ? exact : rule().past(exact, furthest);
    }

    /** A counter of a closed period has no margin in the dump. */
    private AdvanceCounters.Position exact(AdvanceCounters.Position dumped) {
        return rule().isClosed(dumped.day()) ? dumped : positions.exact(name, definition, dumped);
    }

    /** Writes the statements that replace one of the dump. */
    void rewrite(Statement statement, RecordSpool out) throws IOException, SQLException {
        if (statement instanceof CreateSequence && !hasCounters()) {
            begin(out);
        } else if (statement instanceof AdvanceCounters advance) {
            if (merge == null) {
                List<AdvanceCounters.Position> to =
                        advance.positions().stream().map(this::skipped).toList();
                planned.addAll(to);
                out.takeAll(RecordBatches.positions(name, to));
            }
        } else if (statement instanceof AlterCounters alter
                && alter.setting() != Setting.CLOSE_BEFORE) {
            // Each sequence with counters has the statement about its quota, but not always a skip.
            // Documents show every counter that was used, so a new one then starts at START.
            if (alter.setting() == Setting.QUOTA) {
                long skip = merge == null ? rule().newCountersSkip() : 0;
                out.take(alter);
                out.take(new AlterCounters(name, Setting.NEW_COUNTERS_SKIP, skip));
            }
        } else if (statement instanceof AddAccounts accounts && merge != null) {
            // The merge records its own range, except in a period that was closed during the dump.
            AccountBatch batch = AccountBatch.unpack(accounts.packed());
            List<AccountEntry> kept =
                    rule().isClosed(batch.counter().day()) ? batch.entries() : withoutMargin(batch);
            out.takeAll(RecordBatches.accounts(name, batch.counter(), kept));
        } else {
            out.take(statement);
        }
    }

    private void begin(RecordSpool out) {
        AdvanceCounters.Position from = merge == null ? ownPosition() : merge.ownPosition();
        long skip = merge == null ? margin : 0;
        Position to = new PositionRule(definition, skip).continued(from.value(), from.called());
        planned.add(new AdvanceCounters.Position("", Days.NONE, to.value(), to.ended()));
        exhaustedByMargin = to.cut() && skip > 0;
        out.take(new CreateSequence(create.name(), false, create.options().withStart(to.value())));
        if (to.ended()) {
            // As in a dump, this says that the last value is used too.
            out.takeSql(
                    "SELECT advance('"
                            + name.toSql().replace("'", "''")
                            + "', "
                            + to.value()
                            + ")");
        }
    }

    private AdvanceCounters.Position skipped(AdvanceCounters.Position dumped) {
        AdvanceCounters.Position exact = exact(dumped);
        exhaustedByMargin |= rule().exhausts(exact);
        return rule().continued(exact);
    }

    /** Writes what the documents add, after the accounts of the dump. */
    void writeDocuments(RecordSink out) throws IOException, SQLException {
        if (merge != null) {
            merge.writeTo(
                    record -> {
                        // Without counters, the position is the START that begin() has written.
                        if (!(record instanceof AdvanceCounters advance)) {
                            out.take(record);
                        } else if (hasCounters()) {
                            planned.addAll(advance.positions());
                            out.take(record);
                        }
                    });
        }
    }

    /**
     * Whether the cluster has this sequence with a margin for its counters, or beyond its last
     * document.
     */
    boolean isPastDocuments(Connection cluster) throws SQLException {
        SequenceDefinition here = merge == null ? null : Definitions.of(cluster, name);
        if (merge == null || here == null || here.numbering().hasCounters() != hasCounters()) {
            return false;
        } else if (hasCounters()) {
            CounterPages pages = new CounterPages(cluster, name, false);
            pages.next();
            return pages.settings().skip() > 0;
        }
        Long wanted = CounterPositions.next(definition, merge.ownPosition());
        return wanted != null
                && CounterPositions.hasPassed(
                        new LiveSequence(cluster, name, here).ownPosition(),
                        wanted,
                        definition.increment());
    }

    /**
     * Adds to the verdict where the sequence continues.
     *
     * @param live its positions after the load; null if the cluster lacks it
     * @param dryRun whether the load has yet to move the counters that are behind
     */
    void judge(@Nullable LivePositions live, boolean dryRun, Verdict verdict) {
        Map<CounterChoice, AdvanceCounters.Position> wanted = new HashMap<>();
        planned.forEach(
                at ->
                        wanted.put(
                                CounterPositions.counter(
                                        definition.numbering(), at.series(), at.day()),
                                at));
        Map<CounterChoice, AdvanceCounters.Position> found =
                new HashMap<>(live == null ? Map.of() : live.counters());
        if (dryRun) {
            wanted.forEach(
                    (counter, to) ->
                            found.merge(
                                    counter,
                                    to,
                                    (now, later) ->
                                            CounterPositions.isBehind(
                                                            now, later, definition.increment())
                                                    ? later
                                                    : now));
        }
        Predicate<CounterChoice> closed =
                counter ->
                        rule().isClosed(counter.day())
                                || (live != null && live.isClosed(counter.day()));
        wanted.keySet().removeIf(closed);
        found.keySet().removeIf(closed);
        // Only a counter that the plan has can be behind it.
        found.entrySet()
                .removeIf(
                        each ->
                                !wanted.containsKey(each.getKey())
                                        && !CounterPositions.hasPassed(
                                                each.getValue(),
                                                original.start(),
                                                definition.increment()));
        Continuation continuation = new Continuation(original, wanted, found);
        verdict.verify(name, continuation);
        if (summary != null) {
            verdict.add(name, summary, continuation);
        }
    }

    List<String> report() {
        return requireNonNull(summary).lines(name);
    }

    boolean isExhaustedByMargin() {
        return exhaustedByMargin;
    }

    boolean mayLoseKeys() {
        return hasKeys && merge == null;
    }

    @Override
    public void close() {
        if (merge != null) {
            merge.close();
        }
    }
}
