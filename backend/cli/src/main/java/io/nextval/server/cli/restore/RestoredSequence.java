package io.nextval.server.cli.restore;

import io.nextval.rules.SqlQuotes;
import io.nextval.server.cli.backup.DumpPositions;
import io.nextval.server.cli.backup.live.CounterPages;
import io.nextval.server.cli.backup.live.Definitions;
import io.nextval.server.cli.backup.live.LivePositions;
import io.nextval.server.cli.backup.live.LiveSequence;
import io.nextval.server.cli.backup.position.CounterPositions;
import io.nextval.server.cli.backup.position.CounterSettings;
import io.nextval.server.cli.backup.position.Margin;
import io.nextval.server.cli.backup.position.MarginRule;
import io.nextval.server.cli.backup.position.MissingMargins;
import io.nextval.server.cli.backup.position.Position;
import io.nextval.server.cli.backup.position.PositionRule;
import io.nextval.server.cli.backup.position.RateNote;
import io.nextval.server.cli.backup.records.PackedKey;
import io.nextval.server.cli.backup.records.RecordBatches;
import io.nextval.server.cli.backup.records.RecordSink;
import io.nextval.server.cli.backup.records.RecordSpool;
import io.nextval.server.cli.documents.Purpose;
import io.nextval.server.cli.documents.merge.Continuation;
import io.nextval.server.cli.documents.merge.DocumentMerge;
import io.nextval.server.cli.documents.merge.MergeSummary;
import io.nextval.server.cli.documents.merge.RestoreVerdict;
import io.nextval.server.cli.documents.source.DocumentSources;
import io.nextval.server.cli.documents.source.PositionSources;
import io.nextval.server.cli.ids.IdColumns;
import io.nextval.server.cli.ids.IdEvidence;
import io.nextval.server.command.value.AccountBatch;
import io.nextval.server.command.value.AccountEntry;
import io.nextval.server.command.value.CounterChoice;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.model.Days;
import io.nextval.sql.model.QualifiedName;
import io.nextval.sql.model.SequenceDefinition;
import io.nextval.sql.model.SequenceOptions;
import io.nextval.sql.statement.AccountCall;
import io.nextval.sql.statement.AddAccounts;
import io.nextval.sql.statement.AddKeys;
import io.nextval.sql.statement.AdvanceCounters;
import io.nextval.sql.statement.AlterCounters;
import io.nextval.sql.statement.AlterCounters.Setting;
import io.nextval.sql.statement.AlterSequence;
import io.nextval.sql.statement.CommentOnSequence;
import io.nextval.sql.statement.CreateSequence;
import io.nextval.sql.statement.Select;
import io.nextval.sql.statement.Statement;
import io.nextval.wire.optimizers.RangeMark;

import org.jspecify.annotations.Nullable;

import java.io.Closeable;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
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

    private final boolean isNew;
    private final PositionSources sources;
    private final DocumentSources documents;
    private Margin margin = Margin.NONE;

    /** The margin of the counters for which there is no evidence. */
    private long marginWithoutEvidence;

    private @Nullable IdEvidence ids;
    private @Nullable String comment;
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
            boolean isNew,
            PositionSources sources)
            throws SqlException {
        this.name = name;
        this.create = create;
        this.definition = create.options().resolve();
        this.positions = positions;
        this.sources = sources;
        this.documents = sources.documents();
        this.isNew = isNew;
        this.original = definition;
    }

    private boolean hasCounters() {
        return definition.numbering().hasCounters();
    }

    private PositionRule rule() {
        return new PositionRule(
                original,
                settings.withSkip(Math.max(0, settings.skip() - positions.margin().values())),
                marginWithoutEvidence);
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
        } else if (statement instanceof CommentOnSequence described) {
            comment = described.comment();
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

    /** Reads the stored ids, if there are any, and decides the margin; after {@link #survey}. */
    void decideMargin(Instant now, MissingMargins missing) throws IOException {
        IdColumns columns = sources.idsOf(name);
        if (columns != null) {
            AdvanceCounters.Position own = ownPosition();
            ids = columns.evidence(name, original, comment, own.value(), own.called());
        }
        MarginRule.Known known = known(now);
        MarginRule margins = sources.margins();
        if (documents.has(name)) {
            margin = sources.afterDocuments(name, known);
            marginWithoutEvidence = sources.withoutEvidence(name, known, margin);
        } else if (positions.margin().isExact() && ids == null && !isNew) {
            margin = margins.ofExactDump(name, known);
            marginWithoutEvidence = margin.values();
        } else {
            margin = margins.of(name, known, ids == null ? null : ids.valuesLeft());
            marginWithoutEvidence = margin.values();
        }
        sources.check(name, comment, known, margin, missing);
    }

    static String reason(PositionSources sources, DumpPositions positions) {
        return sources.margins()
                .reason("margin of a restore from the dump of " + positions.taken());
    }

    /** An id file says that the numbers are ids, also if clients draw them with keys. */
    private MarginRule.Known known(Instant now) {
        return positions.known(name, original, knownPosition(), hasKeys && ids == null, now);
    }

    /** The position of a sequence without counters, after its stored ids. */
    private AdvanceCounters.Position knownPosition() {
        return ids == null
                ? ownPosition()
                : new AdvanceCounters.Position("", Days.NONE, ids.lastValue(), ids.called());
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
                            margin.values() == 0
                                    ? "on no document at the restore from the dump of "
                                            + positions.taken()
                                    : reason(sources, positions));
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
    void merge(RestoreVerdict verdict) throws IOException {
        if (merge != null) {
            summary =
                    merge.merge(
                            documents.of(name),
                            rule(),
                            margin.values(),
                            sources.margins().lostRows());
        } else if (ids != null) {
            verdict.add(name, definition, ids, margin, continued());
        } else {
            verdict.add(name, definition, margin);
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
    void rewrite(Statement statement, Instant now, RecordSpool out)
            throws IOException, SQLException {
        if (statement instanceof CreateSequence) {
            if (hasCounters()) {
                out.take(statement);
            } else {
                begin(out);
            }
            String marked = sources.marked(name, comment);
            String noted = RateNote.comment(known(now), marked, now);
            if (noted != null) {
                out.take(new CommentOnSequence(name, noted));
            }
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
            // Complete documents show every counter that was used since the dump, so they add no
            // skip.
            if (alter.setting() == Setting.QUOTA) {
                long skip =
                        merge == null || margin.values() > 0
                                ? rule().newCountersSkip()
                                : rule().settings().skip();
                out.take(alter);
                out.take(new AlterCounters(name, Setting.NEW_COUNTERS_SKIP, skip));
            }
        } else if (statement instanceof AddAccounts accounts && merge != null) {
            // The merge records its own range, except in a period that was closed during the dump.
            AccountBatch batch = AccountBatch.unpack(accounts.packed());
            List<AccountEntry> kept =
                    rule().isClosed(batch.counter().day()) ? batch.entries() : withoutMargin(batch);
            out.takeAll(RecordBatches.accounts(name, batch.counter(), kept));
        } else if (!(statement instanceof CommentOnSequence)) {
            out.take(statement);
        }
    }

    /** Where a sequence without counters continues. A merge has added the margin itself. */
    private Position continued() {
        AdvanceCounters.Position from = merge == null ? knownPosition() : merge.ownPosition();
        return new PositionRule(definition, merge == null ? margin.values() : 0)
                .continued(from.value(), from.called());
    }

    private void begin(RecordSpool out) {
        Position to = continued();
        planned.add(new AdvanceCounters.Position("", Days.NONE, to.value(), to.ended()));
        exhaustedByMargin = margin.values() > 0 && (merge == null ? to.cut() : to.ended());
        Long last =
                to.ended()
                        ? (Long) to.value()
                        : ids == null ? null : ids.lastBefore(to, definition);
        out.take(
                new CreateSequence(
                        create.name(),
                        false,
                        create.options().withStart(last == null ? to.value() : last)));
        if (last != null) {
            // As in a dump, this says that START is used too.
            out.takeSql("SELECT advance(" + SqlQuotes.literal(name.toSql()) + ", " + last + ")");
        }
    }

    private AdvanceCounters.Position skipped(AdvanceCounters.Position dumped) {
        AdvanceCounters.Position exact = exact(dumped);
        exhaustedByMargin |= rule().exhausts(exact);
        return rule().continued(exact);
    }

    /** A dump leaves a sequence with ranges LOADING, so that only a restore can complete it. */
    void endLoading(RecordSink out) throws IOException, SQLException {
        if (RangeMark.isIn(comment)) {
            out.take(new AlterSequence(name, false, SequenceOptions.NONE.withLoading(false), null));
        }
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
                            exhaustedByMargin |=
                                    margin.values() > 0
                                            && advance.positions().stream()
                                                    .anyMatch(
                                                            at ->
                                                                    CounterPositions.next(
                                                                                    definition, at)
                                                                            == null);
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
        SequenceDefinition here =
                merge == null || margin.values() > 0 ? null : Definitions.of(cluster, name);
        if (merge == null || here == null || here.numbering().hasCounters() != hasCounters()) {
            return false;
        } else if (hasCounters()) {
            CounterPages pages = new CounterPages(cluster, name, false);
            pages.next();
            return pages.settings().skip() > rule().settings().skip();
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
    void judge(@Nullable LivePositions live, boolean dryRun, RestoreVerdict verdict) {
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
                                            CounterPositions.hasNotReached(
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
            verdict.add(name, summary, margin, continuation);
        }
        if (exhaustedByMargin) {
            verdict.requireWiderRange(name.toSql());
        }
    }

    /** What the documents show, and how a margin follows from the rate. */
    List<String> report() {
        List<String> lines = new ArrayList<>(summary == null ? List.of() : summary.lines(name));
        if (margin.basis() == Margin.Basis.CHOICE && margin.isNarrow()) {
            lines.add(
                    String.format(
                            Locale.ROOT,
                            "warning: check that this margin is enough: %s skips %,d values, as --margin says. The estimate is %s",
                            name.toSql(),
                            margin.values(),
                            margin.calculation()));
        } else if (margin.basis() == Margin.Basis.RATE && margin.values() > MarginRule.VALUES_MIN) {
            lines.add(
                    String.format(
                            Locale.ROOT,
                            "%s skips %,d values: %s",
                            name.toSql(),
                            margin.values(),
                            margin.calculation()));
        }
        return lines;
    }

    /** Whether this sequence has documents that another one, which has none, could have issued. */
    boolean maySucceed(RestoredSequence other) {
        return merge != null
                && other.merge == null
                && (definition.accounts() || !definition.numbering().isNone())
                && definition.accounts() == other.definition.accounts()
                && definition.numbering().numbersLike(other.definition.numbering());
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
