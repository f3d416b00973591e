package io.nextval.server.cli.documents;

import static java.util.Objects.requireNonNull;

import io.nextval.numbering.KeyedDraws;
import io.nextval.server.cli.backup.CounterPositions;
import io.nextval.server.cli.backup.CounterSettings;
import io.nextval.server.cli.backup.PackedKey;
import io.nextval.server.cli.spill.Codec;
import io.nextval.server.cli.spill.SpillFile;
import io.nextval.server.command.AccountBatch;
import io.nextval.server.command.AccountEntry;
import io.nextval.server.command.AdvanceCountersCommand;
import io.nextval.server.command.CounterChoice;
import io.nextval.server.config.StartupException;
import io.nextval.server.monitoring.instruments.LogText;
import io.nextval.server.monitoring.report.ReportedAccount;
import io.nextval.server.state.Grid;
import io.nextval.server.state.view.Account;
import io.nextval.sql.Days;
import io.nextval.sql.Numbering;
import io.nextval.sql.QualifiedName;
import io.nextval.sql.SequenceDefinition;
import io.nextval.sql.statement.AdvanceCounters.Position;

import org.jspecify.annotations.Nullable;

import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Continues a sequence of a lost cluster directly after its documents. The caller passes what
 * survives of the sequence, calls {@link #merge}, and applies the positions, the accounts and the
 * keys in this order. A sequence without counters is treated as one counter. One thread.
 *
 * <p>No number is issued twice if every number that anyone has seen is on a document, or among the
 * surviving accounts and keys: each counter moves past all of these, and never back.
 */
public final class DocumentMerge implements Closeable {
    private static final int CONFLICTS_KEPT_MAX = 100;
    private static final int BATCH_ITEMS = 6_000;

    /**
     * A mistyped scrambled code is that of a random number, which is almost always further away.
     */
    private static final long SCRAMBLED_GAP_MAX = 10_000;

    private final QualifiedName name;
    private final SequenceDefinition definition;
    private final Numbering numbering;
    private final String reason;
    private final long nowMillis = System.currentTimeMillis();
    private final DocumentJoin join;
    private final KeyMerge keys;
    private final Map<CounterChoice, Counter> counters = new LinkedHashMap<>();
    private final SpillFile<String> accountBatches = new SpillFile<>(Codec.TEXT);
    private final SpillFile<String> keyBatches = new SpillFile<>(Codec.TEXT);
    private final List<String> conflicts = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();
    private long conflictCount;
    private long documentCount;
    private long newCounters;
    private long laterDocuments;
    private long laterWithoutKey;
    private boolean hasKeys;
    private long stillOpen;
    private long settledWithoutDocument;

    private static final class Counter {
        Position position;
        int latestDay;
        boolean hasAccounts;
        boolean hasDocuments;
        @Nullable Long forgotten;

        /** The last settled number, unless a document has it or a later one. */
        @Nullable Long settledAfterDocuments;

        Counter(Position position) {
            this.position = position;
        }
    }

    /**
     * @param reason what the accounts record for numbers that are on no document
     */
    public DocumentMerge(QualifiedName name, SequenceDefinition definition, String reason) {
        if (definition.cycle()) {
            throw new StartupException(
                    StartupException.EXIT_USAGE,
                    "sequence "
                            + name.toSql()
                            + " has CYCLE, so its documents do not show where it continues; omit its --documents");
        }
        this.name = name;
        this.definition = definition;
        this.numbering = definition.numbering();
        this.reason = reason;
        this.join = new DocumentJoin(definition);
        this.keys = new KeyMerge(numbering);
    }

    /** Adds the exact position of a counter, before its accounts. */
    public void add(Position position) {
        Counter counter =
                counters.computeIfAbsent(
                        counterOf(AdvanceCountersCommand.choice(position)),
                        first -> new Counter(position));
        counter.position = position;
        counter.latestDay = position.day();
    }

    /** A dump names a counter whose dates are in order by its latest date. */
    private CounterChoice counterOf(CounterChoice named) {
        return new CounterChoice(
                named.series(), CounterPositions.dayOfCounter(numbering, named.day()));
    }

    public void add(CounterChoice choice, AccountEntry entry) {
        Counter counter = requireNonNull(counters.get(counterOf(choice)));
        counter.hasAccounts = true;
        if (entry.kind() == AccountEntry.Kind.FORGOTTEN) {
            counter.forgotten = entry.number();
        } else {
            join.add(
                    new ReportedAccount(
                            choice.series(),
                            numbering.periodStart(choice.day()),
                            entry.number(),
                            entry.last(),
                            1,
                            Account.State.valueOf(entry.kind().name()),
                            entry.key(),
                            "",
                            entry.day(),
                            "",
                            entry.drawnMillis(),
                            "",
                            entry.endedMillis(),
                            entry.reason()));
        }
    }

    public void add(PackedKey key) {
        hasKeys = true;
        keys.add(key);
    }

    /**
     * Reads the documents, and compares them with the sequence.
     *
     * @param partial whether the documents may lack the last settled number of a counter
     * @throws StartupException if they contradict the sequence or each other
     */
    public void merge(List<DocumentSource> sources, CounterSettings settings, boolean partial)
            throws IOException {
        for (DocumentSource source : sources) {
            try (DocumentTable table =
                    new DocumentTable(source.name(), DocumentColumns.USUAL, false)) {
                source.readInto(table);
                warnings.addAll(table.warnings(numbering));
                if (numbering.needsDate() && !table.hasDates()) {
                    warnings.add(
                            "warning: "
                                    + source.name()
                                    + " has no column on_date, so a later document is dated by the first day that fits its text");
                }
                table.resolve(numbering, join::add);
            }
        }
        Merger merger = new Merger(settings);
        join.visit(merger);
        merger.flush();
        mergeKeys();
        counters.forEach(
                (choice, counter) -> {
                    if (counter.settledAfterDocuments != null
                            && !partial
                            && !settings.isPeriodClosed(numbering, choice.day())) {
                        conflict(
                                "number "
                                        + counter.settledAfterDocuments
                                        + shown(choice)
                                        + " is settled, but the documents end before it, so later ones may be missing too; check the source, or add --partial-documents if such documents were deleted");
                    }
                });
        if (conflictCount > 0) {
            throw new StartupException(
                    StartupException.EXIT_FAILURE,
                    "nothing was written; conflicts in the documents of sequence "
                            + name.toSql()
                            + ": "
                            + conflictCount
                            + "\n"
                            + String.join("\n", conflicts));
        }
    }

    private void mergeKeys() {
        List<PackedKey> unknown = new ArrayList<>();
        Runnable flush =
                () -> {
                    PackedKey.pack(unknown).forEach(keyBatches::add);
                    unknown.clear();
                };
        keys.merge(
                key -> {
                    if (!definition.accounts()
                            && unknown.add(key)
                            && unknown.size() == BATCH_ITEMS) {
                        flush.run();
                    } // accounts bring their keys
                },
                this::conflict);
        flush.run();
    }

    private void conflict(String text) {
        if (conflictCount++ < CONFLICTS_KEPT_MAX) {
            conflicts.add(text);
        }
    }

    private String shown(CounterChoice choice) {
        return (choice.series().isEmpty() ? "" : " of series " + LogText.quoted(choice.series()))
                + (numbering.per() == Numbering.Per.NONE
                        ? ""
                        : " in the period from " + Days.text(choice.day()));
    }

    private final class Merger implements DocumentJoin.Visitor {
        private final CounterSettings settings;
        private final boolean dated = numbering.needsDate();
        private final List<AccountEntry> entries = new ArrayList<>();
        private CounterChoice ofEntries = CounterChoice.NONE;

        Merger(CounterSettings settings) {
            this.settings = settings;
        }

        private CounterChoice choice(String series, int period) {
            return new CounterChoice(series, dated ? Math.max(period, Days.MIN) : Days.NONE);
        }

        @Override
        public void account(ReportedAccount account, boolean hasDocument) {
            if (!hasDocument && account.state() == Account.State.OPEN) {
                stillOpen++;
            } else if (!hasDocument && account.state() == Account.State.SETTLED) {
                settledWithoutDocument++;
                requireNonNull(counters.get(choice(account.series(), account.period())))
                                .settledAfterDocuments =
                        account.number();
            }
        }

        @Override
        public void duplicate(Document document, Document first) {
            conflict(
                    document.where()
                            + ": "
                            + first.where()
                            + " has number "
                            + document.number()
                            + shown(choice(document.series(), join.period(document)))
                            + " too");
        }

        @Override
        public void document(Document document, @Nullable ReportedAccount account) {
            documentCount++;
            CounterChoice choice = choice(document.series(), join.period(document));
            boolean closed = settings.isPeriodClosed(numbering, choice.day());
            Counter counter = counters.get(choice);
            if (counter == null && closed) {
                return;
            } // CLOSE BEFORE has freed it
            else if (counter == null) {
                counter =
                        new Counter(
                                new Position(
                                        choice.series(), choice.day(), definition.start(), false));
                counters.put(choice, counter);
                newCounters++;
            }
            counter.settledAfterDocuments = null;
            if (counter.forgotten != null && !isAfter(document.number(), counter.forgotten)) {
                return;
            }
            String problem =
                    account == null || account.state() == Account.State.SKIPPED
                            ? addNumber(choice, counter, document, closed)
                            : complete(choice, document, account);
            if (problem != null) {
                conflict(
                        document.where()
                                + ": number "
                                + document.number()
                                + shown(choice)
                                + " "
                                + problem);
            } else if (!document.key().isEmpty() && !hasLaterKey(document, account)) {
                keys.add(document);
            }
        }

        /** Then the document's own key has a void number, which it keeps. */
        private static boolean hasLaterKey(Document document, @Nullable ReportedAccount account) {
            return account != null
                    && !account.key().isEmpty()
                    && !account.key().equals(document.key());
        }

        /** Moves the counter past a document without an account, and gives it one. */
        private @Nullable String addNumber(
                CounterChoice choice, Counter counter, Document document, boolean closed) {
            long number = document.number();
            Long next = CounterPositions.next(definition, counter.position);
            boolean ahead = next != null && !isAfter(next, number);
            if (number < definition.minValue()
                    || number > definition.maxValue()
                    || (ahead
                            && !new Grid(requireNonNull(next), definition.increment())
                                    .has(number))) {
                return "is not a value that the sequence can issue";
            } else if (ahead && closed) {
                return "was not issued before its period was closed";
            } else if (ahead
                    && !document.code().isEmpty()
                    && numbering.scrambles()
                    && (number - requireNonNull(next)) / definition.increment()
                            > SCRAMBLED_GAP_MAX) {
                return "is far beyond all others, so its code "
                        + LogText.quoted(document.code())
                        + " is probably mistyped; correct the row, or give the column number instead of code";
            }
            if (!counter.hasDocuments && definition.accounts() && next != null && !closed) {
                // Becomes a skipped range up to the final position, out of which the documents are
                // cut.
                boolean fromDocument =
                        !counter.hasAccounts
                                && !ahead
                                && new Grid(number, definition.increment()).has(next);
                append(choice, AccountEntry.margin(fromDocument ? number : next, reason));
                flush();
            }
            counter.hasDocuments = true;
            if (ahead) {
                laterDocuments++;
                counter.latestDay = Math.max(counter.latestDay, document.day());
                laterWithoutKey += document.key().isEmpty() ? 1 : 0;
                counter.position = new Position(choice.series(), choice.day(), number, true);
            }
            if (definition.accounts()) {
                append(choice, document.entry(nowMillis));
            }
            return null;
        }

        /** Ends the open account of a document. */
        private @Nullable String complete(
                CounterChoice choice, Document document, ReportedAccount account) {
            if (!account.key().isEmpty()
                    && !document.key().isEmpty()
                    && !KeyedDraws.Call.isAttemptOf(document.key(), account.key())) {
                return "was drawn with the key "
                        + LogText.quoted(account.key())
                        + ", not "
                        + LogText.quoted(document.key());
            } else if (account.state() != Account.State.OPEN
                    && document.state() != Account.State.OPEN
                    && account.state() != document.state()) {
                return "is "
                        + account.state().word()
                        + " in the sequence, and "
                        + document.state().word()
                        + " here";
            } else if (account.state() == Account.State.OPEN
                    && document.state() != Account.State.OPEN) {
                append(choice, document.entry(account.key(), account.drawnMillis(), nowMillis));
            }
            return null;
        }

        private boolean isAfter(long number, long other) {
            return definition.increment() > 0 ? number > other : number < other;
        }

        private void append(CounterChoice choice, AccountEntry entry) {
            if (!choice.equals(ofEntries) || entries.size() == BATCH_ITEMS) {
                flush();
            }
            ofEntries = choice;
            entries.add(entry);
        }

        void flush() {
            new AccountBatch(false, ofEntries, entries).pack().forEach(accountBatches::add);
            entries.clear();
        }
    }

    /** Where each counter continues. */
    public List<Position> positions() {
        return counters.values().stream().map(this::position).toList();
    }

    private Position position(Counter counter) {
        Position at = counter.position;
        return numbering.datesInOrder()
                ? new Position(
                        at.series(), Math.max(at.day(), counter.latestDay), at.value(), at.called())
                : at;
    }

    /** The new accounts, as texts of {@link AccountBatch}. */
    public Iterable<String> accountBatches() {
        return accountBatches;
    }

    /** The new keys that no account brings, as texts of {@link PackedKey#pack}. */
    public Iterable<String> keyBatches() {
        return keyBatches;
    }

    /** What the operator should know, line by line. */
    public List<String> report() {
        List<String> lines = new ArrayList<>();
        lines.add(
                String.format(
                                Locale.ROOT,
                                "%s continues directly after its documents. Documents: %,d; beyond the last known position: %,d",
                                name.toSql(),
                                documentCount,
                                laterDocuments)
                        + (numbering.hasCounters()
                                ? String.format(
                                        Locale.ROOT,
                                        "; counters: %,d, of which new: %,d",
                                        counters.size(),
                                        newCounters)
                                : ""));
        if (hasKeys && laterWithoutKey > 0) {
            lines.add(
                    "  warning: the sequence is used with idempotency keys, but later documents have none: "
                            + laterWithoutKey
                            + ". A retry of their requests would get a second number; add the column key, unless they were numbered after their commit");
        }
        if (stillOpen > 0) {
            lines.add(
                    "  numbers that stay open, because no document has them: "
                            + stillOpen
                            + ". nextval audit lists them");
        }
        if (settledWithoutDocument > 0) {
            lines.add(
                    "  warning: settled numbers without a document: "
                            + settledWithoutDocument
                            + ". Check that the source has all documents");
        }
        warnings.forEach(warning -> lines.add("  " + warning));
        return lines;
    }

    @Override
    public void close() {
        join.close();
        keys.close();
        accountBatches.close();
        keyBatches.close();
    }
}
