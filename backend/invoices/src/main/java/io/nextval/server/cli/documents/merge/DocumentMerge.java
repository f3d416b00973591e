package io.nextval.server.cli.documents.merge;

import static java.util.Objects.requireNonNull;

import io.nextval.server.auditreport.ReportedAccount;
import io.nextval.server.cli.backup.position.CounterPositions;
import io.nextval.server.cli.backup.position.PositionRule;
import io.nextval.server.cli.backup.records.PackedKey;
import io.nextval.server.cli.backup.records.RecordBatches;
import io.nextval.server.cli.backup.records.RecordSink;
import io.nextval.server.cli.documents.Acceptance;
import io.nextval.server.cli.documents.DocumentJoin;
import io.nextval.server.cli.documents.Doubt;
import io.nextval.server.cli.documents.FirstAccounts;
import io.nextval.server.cli.documents.KnownNames;
import io.nextval.server.cli.documents.NumberedDocument;
import io.nextval.server.cli.documents.OldestEvents;
import io.nextval.server.cli.documents.Purpose;
import io.nextval.server.cli.documents.Takeover;
import io.nextval.server.cli.documents.source.DocumentSources;
import io.nextval.server.cli.documents.source.Documents;
import io.nextval.server.command.value.AccountBatch;
import io.nextval.server.command.value.AccountEntry;
import io.nextval.server.command.value.CounterChoice;
import io.nextval.server.command.value.Summary;
import io.nextval.server.config.StartupException;
import io.nextval.server.instruments.LogText;
import io.nextval.server.state.value.Grid;
import io.nextval.server.state.view.Account;
import io.nextval.sql.model.Days;
import io.nextval.sql.model.Numbering;
import io.nextval.sql.model.QualifiedName;
import io.nextval.sql.model.SequenceDefinition;
import io.nextval.sql.statement.AddAccounts;
import io.nextval.sql.statement.AddKeys;
import io.nextval.sql.statement.AdvanceCounters;
import io.nextval.sql.statement.AdvanceCounters.Position;
import io.nextval.sql.statement.Statement;

import org.jspecify.annotations.Nullable;

import java.io.Closeable;
import java.io.IOException;
import java.sql.SQLException;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Adds documents to the records of a sequence, for a restore, a recovery or a reconciliation. The
 * caller passes the records, calls {@link #merge}, and loads what {@link #writeTo} gives. A
 * sequence without counters is treated as one counter. One thread.
 *
 * <p>No number is issued twice if every number that anyone has seen is on a document, or among the
 * records: each counter moves past all of these, and never back. {@link ContinuationRule} decides
 * whether the documents can be trusted that far. A reconciliation moves no counter, since clients
 * may draw meanwhile; it refuses a number that lies ahead. A summarized number counts as settled,
 * and its document adds neither an account nor a key.
 *
 * <p>The rows of an event log only raise its position, and a margin covers the deleted ones. So a
 * missing event is no doubt. Readers follow {@code settled}, so no event waits to be announced.
 */
public final class DocumentMerge implements RecordSink, Closeable {

    private final QualifiedName name;
    private final SequenceDefinition definition;
    private final Numbering numbering;
    private final Purpose purpose;
    private final boolean moves;
    private final String reason;
    private final long nowMillis = System.currentTimeMillis();
    private final DocumentJoin join;
    private final LatestAccounts accounts;
    private final KeyMerge keys;
    private final Objections objections;
    private final KnownNames known = new KnownNames();
    private final Map<CounterChoice, CounterFacts> counters = new LinkedHashMap<>();
    private final NewRecords added;
    private final MergeSummary summary = new MergeSummary();
    private final FirstAccounts firstAccounts;
    private final Announcements announcements;
    private final EventRanges events;

    /** Null unless the documents are the events of a log. */
    private @Nullable OldestEvents oldest;

    /**
     * @param reason what the accounts record for numbers that are on no document
     */
    public DocumentMerge(
            QualifiedName name, SequenceDefinition definition, Purpose purpose, String reason) {
        this.moves = purpose == Purpose.RESTORE;
        if (definition.cycle() && moves) {
            throw StartupException.usage(
                    "sequence "
                            + name.toSql()
                            + " has CYCLE, so its documents do not show where it continues; omit its --documents");
        }
        this.name = name;
        this.definition = definition;
        this.numbering = definition.numbering();
        this.purpose = purpose;
        this.reason = reason;
        this.join = new DocumentJoin(definition);
        this.accounts = new LatestAccounts(definition, join);
        this.keys = new KeyMerge(name, definition, purpose);
        this.added = new NewRecords(name);
        this.objections = new Objections(name);
        this.firstAccounts = new FirstAccounts(definition);
        this.announcements = new Announcements(name, firstAccounts, known);
        this.events =
                new EventRanges(
                        definition.increment(),
                        nowMillis,
                        this::isAmongOldest,
                        range -> added.add(CounterChoice.NONE, range));
    }

    /** Takes a record. Its positions must be exact, without a margin. */
    @Override
    public void take(Statement record) {
        if (record instanceof AdvanceCounters advance) {
            advance.positions().forEach(this::position);
        } else if (record instanceof AddAccounts add) {
            AccountBatch batch = AccountBatch.unpack(add.packed());
            batch.entries().forEach(entry -> account(batch.counter(), entry));
        } else if (record instanceof AddKeys some) {
            summary.hasKeys = true;
            for (PackedKey key : PackedKey.unpack(some.packed())) {
                keys.add(key);
                known.add(key.hash());
            }
        }
    }

    /** Takes one exact position. */
    public void position(Position at) {
        CounterFacts counter =
                counters.computeIfAbsent(
                        choice(at.series(), at.day()), first -> new CounterFacts(at));
        counter.recorded = at;
        counter.position = at;
        counter.latestDay = at.day();
        known.add(at.series(), "");
        firstAccounts.addCounter(at);
    }

    private CounterChoice choice(String series, int day) {
        return CounterPositions.counter(numbering, series, day);
    }

    /** Takes one entry of a batch. */
    public void account(CounterChoice of, AccountEntry entry) {
        CounterFacts counter = requireNonNull(counters.get(choice(of.series(), of.day())));
        counter.hasAccounts |= entry.kind() != AccountEntry.Kind.MARGIN;
        if (entry.kind() == AccountEntry.Kind.FORGOTTEN) {
            counter.forgotten = entry.number();
        } else if (entry.kind() != AccountEntry.Kind.MARGIN) {
            accounts.add(of, entry);
        }
        Summary range = entry.summary();
        String key = range == null ? entry.key() : range.lastKey();
        firstAccounts.add(
                of, entry, known.addText(of.series(), numbering.periodStart(of.day()), key));
        if (range != null && range.keyDigest() != null) {
            summary.hasKeys = true;
            known.add(of.series(), range.lastKey());
        }
    }

    /**
     * Reads the documents, and compares them with the records.
     *
     * @param rule has the margin for counters whose documents are archived
     * @param beyond the margin that every counter skips beyond its documents
     * @param lostRows whether the newest documents may be missing
     * @throws StartupException if there is a conflict, or a doubt that the user has not accepted
     */
    public MergeSummary merge(
            DocumentSources.Given given, PositionRule rule, long beyond, boolean lostRows)
            throws IOException {
        summary.lostRows = lostRows;
        summary.isEventLog = given.areEventsOf(definition);
        oldest = summary.isEventLog ? new OldestEvents(given.eventTables().size()) : null;
        try (Documents documents = new Documents(lostRows)) {
            documents.read(given, definition, purpose, () -> {});
            OldRows old = new OldRows(firstAccounts, definition, moves, this::add);
            documents.resolve(known, old);
            accounts.flush();
            announcements.survey(documents.unnumbered(), given.sources().size(), join);
            summary.hasExports = documents.unnumbered().size() < given.sources().size();
            summary.remarks.addAll(documents.remarks());
            summary.remarks.addAll(old.remarks());
            summary.withoutNumber = documents.withoutNumber();
            summary.cautions = documents.cautions();
            documents
                    .signsOfLoss()
                    .forEach(
                            sign ->
                                    objections.add(
                                            new Doubt(Doubt.Kind.MISSING, Doubt.SOURCES, sign)));
        }
        Merger merger = new Merger(rule);
        join.visit(merger);
        events.end();
        for (NumberedDocument ahead : merger.unreached.values()) {
            merger.conflict(ahead, Objections.liesAhead(name, ahead, summary.isEventLog));
        }
        summary.newKeys = keys.merge(added::add, objections);
        if (summary.newCounters > 0) {
            summary.newSeries =
                    counters.keySet().stream()
                            .map(CounterChoice::series)
                            .filter(series -> !series.isEmpty() && !known.hasSeries(series))
                            .distinct()
                            .toList();
            ContinuationRule.similar(counters.keySet(), known::hasSeries).forEach(objections::add);
        }
        // Empty tables say nothing about the position, whatever the user accepts.
        boolean isBlind =
                moves
                        && summary.documents == 0
                        && !summary.hasExports
                        && !numbering.hasCounters()
                        && beyond == 0;
        Set<Acceptance> accepted = isBlind ? Set.of() : given.accepted();
        if (moves) {
            counters.forEach((choice, counter) -> merger.judge(choice, counter, accepted, beyond));
        }
        if (isBlind) {
            objections.suggestLostRows();
        }
        objections.requireNone(accepted, purpose);
        summary.remarks.addAll(join.remarks());
        summary.remarks.addAll(objections.lines());
        summary.acceptedDoubts = objections.summary();
        summary.counters = numbering.hasCounters() ? counters.size() : 0;
        summary.margin = rule.margin();
        summary.announcements = announcements.conclude(moves && summary.isEventLog);
        return summary;
    }

    private void add(NumberedDocument document) {
        join.add(document);
        if (oldest != null) {
            oldest.add(document);
        }
    }

    private boolean isAmongOldest(long number) {
        return oldest != null && oldest.precedesSomeTable(number);
    }

    private final class Merger implements DocumentJoin.Visitor {
        private final PositionRule rule;
        private final ContinuationRule evidence;

        /** The furthest document of each counter that a reconciliation would have to move. */
        private final Map<CounterChoice, NumberedDocument> unreached = new LinkedHashMap<>();

        private int firstDay = Integer.MAX_VALUE;

        /** The range whose documents are being visited. */
        private @Nullable RangeMerge range;

        Merger(PositionRule rule) {
            this.rule = rule;
            this.evidence = new ContinuationRule(rule, Days.of(LocalDate.now(ZoneOffset.UTC)));
        }

        @Override
        public void account(ReportedAccount account, boolean hasDocument) {
            CounterFacts counter =
                    requireNonNull(counters.get(choice(account.series(), account.period())));
            events.end();
            counter.hasVoid |= account.state() == Account.State.VOID;
            if (account.state() == Account.State.OPEN) {
                if (hasDocument
                        || !announcements.isAwaited(
                                account, counter.lastDocument != null, summary.withoutNumber)) {
                    counter.lastInUse = account.number();
                    summary.stillOpen += hasDocument || settlesAsPurged(account) ? 0 : 1;
                }
            } else if (account.state() == Account.State.SETTLED) {
                counter.lastInUse = account.number();
                if (!hasDocument && !announcements.returnsToItsRow(account)) {
                    summary.settledWithoutDocument++;
                    counter.lacks(account.number());
                }
            } else if (account.summary() != null) {
                counter.lastInUse = account.last();
                if (hasDocument || !summary.isEventLog) {
                    range(counter, account).end(known, objections);
                }
                range = null;
            }
        }

        /**
         * Settles an open number whose event was numbered and purged after the records were
         * written. No row is left that could end it, and it would hold up the readers for good.
         */
        private boolean settlesAsPurged(ReportedAccount open) {
            if (!moves
                    || !isAmongOldest(open.number())
                    || NumberedDocument.rowKeyOf(open.key()).isEmpty()) {
                return false;
            }
            added.add(CounterChoice.NONE, AccountEntry.stored(open.number(), open.key()));
            return true;
        }

        private RangeMerge range(CounterFacts counter, ReportedAccount account) {
            if (range == null) {
                range = new RangeMerge(numbering, account, counter, evidence, summary);
            }
            return range;
        }

        @Override
        public void duplicate(NumberedDocument document, NumberedDocument first) {
            objections.conflict(document.where() + ": " + document.duplicates(first));
        }

        void conflict(NumberedDocument document, String problem) {
            objections.conflict(
                    document.where()
                            + ": number "
                            + document.number()
                            + (numbering.hasCounters()
                                    ? " of "
                                            + evidence.shown(
                                                    choice(document.series(), document.day()))
                                    : "")
                            + " "
                            + problem);
        }

        @Override
        public void document(NumberedDocument document, @Nullable ReportedAccount account) {
            CounterChoice choice = choice(document.series(), document.day());
            summary.documents++;
            firstDay = Math.min(firstDay, choice.day());
            if (summary.later == 0) {
                summary.newest.add(choice, document);
            }
            CounterFacts counter = counter(choice);
            if (counter == null
                    || (counter.forgotten != null
                            && !evidence.isAfter(document.number(), counter.forgotten))) {
                summary.unchecked++;
                if (!moves) {
                    keys.add(document, false);
                }
            } else if (account == null || account.state() == Account.State.SKIPPED) {
                summary.misdated += document.dateContradictsText() ? 1 : 0;
                addNumber(choice, counter, withNewAccount(counter, document, account));
            } else if (account.summary() != null) {
                range(counter, account)
                        .add(document)
                        .ifPresent(problem -> conflict(document, problem));
            } else {
                summary.misdated += document.hasOtherDateThan(account) ? 1 : 0;
                counter.doubtDate(evidence.misdated(document, account));
                complete(
                        choice,
                        summary.isEventLog
                                ? document
                                : announcements.withAccount(document, account),
                        account);
            }
            if (counter != null) {
                counter.lastDocument = document.number();
            }
        }

        /**
         * Only a number that was drawn after the records were written can lack its announcement.
         */
        private NumberedDocument withNewAccount(
                CounterFacts counter,
                NumberedDocument document,
                @Nullable ReportedAccount skipped) {
            Position recorded = counter.recorded;
            boolean isLost =
                    skipped != null
                            ? Takeover.coversLostNumbers(skipped.reason())
                            : recorded == null
                                    || !CounterPositions.hasPassed(
                                            recorded, document.number(), definition.increment());
            return isLost && definition.accounts() && !summary.isEventLog
                    ? announcements.withLostAccount(
                            document, recorded == null, rule.isClosed(document.day()))
                    : document;
        }

        /** Null if CLOSE BEFORE has freed the counter. */
        private @Nullable CounterFacts counter(CounterChoice choice) {
            if (!counters.containsKey(choice) && !rule.isClosed(choice.day())) {
                summary.newCounters++;
                counters.put(
                        choice,
                        new CounterFacts(
                                moves
                                        ? new Position(
                                                choice.series(),
                                                choice.day(),
                                                definition.start(),
                                                false)
                                        : rule.unlisted(choice.series(), choice.day())));
            }
            return counters.get(choice);
        }

        /** Gives a document an account, and moves the counter past it. */
        private void addNumber(
                CounterChoice choice, CounterFacts counter, NumberedDocument document) {
            long number = document.number();
            Long next = CounterPositions.next(definition, counter.position);
            boolean ahead =
                    !definition.cycle()
                            && !CounterPositions.hasPassed(
                                    counter.position, number, definition.increment());
            if (ahead && rule.isClosed(choice.day())) {
                conflict(document, "was not issued before its period was closed");
            } else if (ahead && !moves) {
                unreached.put(choice, document);
            } else if (moves
                    && (number < definition.minValue()
                            || number > definition.maxValue()
                            || (ahead
                                    && (next == null
                                            || !new Grid(next, definition.increment())
                                                    .has(number))))) {
                conflict(document, "is not a value that the sequence can issue");
            } else if (moves && next != null && !rule.isClosed(choice.day())) {
                boolean fromDocument =
                        !counter.hasAccounts
                                && !ahead
                                && new Grid(number, definition.increment()).has(next);
                // A cluster appends an account much faster than it cuts one out of a range. So the
                // range begins at the first gap, or else in judge(), after the last document.
                if (!ahead || number != next || summary.isEventLog) {
                    skipFrom(choice, counter, fromDocument ? number : next);
                }
                if (ahead) {
                    move(choice, counter, document, next);
                } else if (counter.jump == null) {
                    counter.jump = evidence.early(document);
                }
            }
            if (summary.isEventLog && document.table() != NumberedDocument.EXPORT) {
                events.add(document.number(), document.rowKey());
                return;
            } else if (definition.accounts()) {
                events.end();
                added.add(choice, document.entry(document.key(), 0, nowMillis));
            }
            if (!document.key().isEmpty()) {
                keys.add(document, definition.accounts());
            }
        }

        /** Records a skipped range up to the final position, out of which the documents are cut. */
        private void skipFrom(CounterChoice choice, CounterFacts counter, long first) {
            if (definition.accounts() && !counter.hasRange) {
                counter.hasRange = true;
                added.add(choice, AccountEntry.margin(first, reason));
            }
        }

        private void move(
                CounterChoice choice, CounterFacts counter, NumberedDocument document, long next) {
            boolean isOld =
                    document.table() != NumberedDocument.EXPORT
                            && counter.recorded == null
                            && firstAccounts.seemsOld(document);
            counter.jump =
                    counter.jump != null || isOld || summary.isEventLog
                            ? counter.jump
                            : evidence.jump(choice, counter, document, next);
            if (document.number() != next && !isOld && !summary.mayLackRows()) {
                announcements.skipped(
                        next, document.number() - definition.increment(), evidence.shown(choice));
            }
            counter.moved = true;
            counter.latestDay = Math.max(counter.latestDay, document.day());
            counter.position =
                    new Position(
                            choice.series(),
                            numbering.datesInOrder() ? counter.latestDay : choice.day(),
                            document.number(),
                            true);
            summary.newest = summary.later++ == 0 ? new LastDocuments() : summary.newest;
            summary.newest.add(choice, document);
            summary.laterWithoutKey += document.key().isEmpty() && document.id().isEmpty() ? 1 : 0;
            summary.skipped += (document.number() - next) / definition.increment();
        }

        /** Ends the open account of a document, and gives it the key that it lacks. */
        private void complete(
                CounterChoice choice, NumberedDocument document, ReportedAccount account) {
            boolean ended = document.state() != Account.State.OPEN;
            if (document.hasOtherKeyThan(account)) {
                conflict(
                        document,
                        "was drawn with the key "
                                + LogText.quoted(account.key())
                                + ", not "
                                + LogText.quoted(document.keyOrId()));
                return;
            } else if (ended
                    && account.state() != Account.State.OPEN
                    && account.state() != document.state()) {
                conflict(
                        document,
                        "is "
                                + account.state().word()
                                + " in the sequence, and "
                                + document.state().word()
                                + " here");
                return;
            }
            boolean addsKey =
                    account.key().isEmpty()
                            && !document.key().isEmpty()
                            && document.state() == Account.State.SETTLED;
            if (addsKey || (ended && account.state() == Account.State.OPEN)) {
                added.add(
                        choice,
                        document.entry(
                                addsKey ? document.key() : account.key(),
                                account.drawnMillis(),
                                nowMillis));
            }
            // If the account has the key of a later attempt, the document's own keeps its void
            // number.
            if (!document.key().isEmpty()
                    && (account.key().isEmpty() || account.key().equals(document.key()))) {
                keys.add(document, addsKey);
            }
        }

        void judge(
                CounterChoice choice, CounterFacts counter, Set<Acceptance> accepted, long beyond) {
            Doubt missing = summary.mayLackRows() ? null : evidence.missing(choice, counter);
            boolean isOpen = missing != null && !Acceptance.covers(accepted, missing);
            boolean isArchived = isOpen && evidence.isArchived(choice, counter, firstDay);
            boolean skips = isArchived || (beyond > 0 && !rule.isClosed(choice.day()));
            Long next = CounterPositions.next(definition, counter.position);
            if (next != null && (counter.moved || skips)) {
                // Without a margin, the range is empty unless an earlier restore has moved further.
                skipFrom(choice, counter, next);
                counter.position = skips ? rule.continued(counter.position) : counter.position;
                summary.archivedCounters += isArchived ? 1 : 0;
            }
            objections.add(isArchived ? null : missing);
            if (isOpen && !isArchived && summary.later == 0 && evidence.endsEarly(counter)) {
                objections.suggestLostRows();
            }
            objections.add(evidence.subject(choice), counter.jump);
            objections.add(evidence.subject(choice), counter.misdated);
        }
    }

    /** Where a sequence without counters continues. */
    public Position ownPosition() {
        return requireNonNull(counters.get(CounterChoice.NONE)).position;
    }

    /**
     * Gives the positions, then the new accounts, then the new keys. A reconciliation gets only the
     * positions of new counters, unless their accounts create them.
     */
    public void writeTo(RecordSink to) throws SQLException, IOException {
        List<Position> positions =
                counters.values().stream()
                        .filter(each -> moves || (each.recorded == null && !definition.accounts()))
                        .map(each -> each.position)
                        .toList();
        to.takeAll(RecordBatches.positions(name, positions));
        added.writeTo(to);
    }

    @Override
    public void close() {
        join.close();
        keys.close();
        added.close();
        announcements.close();
    }
}
