package io.nextval.numbering.inferred;

import static io.nextval.rules.SqlQuotes.literal;

import static java.util.Objects.requireNonNull;

import io.nextval.numbering.Document;
import io.nextval.numbering.DocumentTable;
import io.nextval.numbering.DocumentTable.Dates;
import io.nextval.numbering.Hold;
import io.nextval.numbering.NumberRef;
import io.nextval.numbering.RowKey;
import io.nextval.numbering.Scheduler;
import io.nextval.numbering.SequenceName;
import io.nextval.numbering.inferred.TableNames.Names;
import io.nextval.numbering.inferred.UnstoredDraws.Unstored;
import io.nextval.numbering.ledger.Account;
import io.nextval.numbering.ledger.Ledger.Sequence;
import io.nextval.numbering.numberer.Draw;
import io.nextval.numbering.numberer.Draw.Source;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Decides about rows without a number whose keys already have one. Used by one thread at a time.
 *
 * <p>An open number means that a numbering was interrupted, and a settled one that the row has lost
 * its number. But unless the id is a UUID, either can also mean that another document had this id:
 * in a copy of the database, or before a failover. The row gets the number only if the evidence
 * shows that it is the same document. Otherwise it is held.
 */
final class KnownKeys {
    private static final int NEIGHBOURS = 128;

    private final Sources sources;
    private final DocumentTable table;

    private final Scheduler clock;
    private final UnstoredDraws unstored;
    private final SummarizedKeys summarizedKeys;
    private final RowFinder evidence;

    /**
     * When this instance first saw the young numbers of others, in case a node's clock is wrong.
     */
    private final Map<Object, Seen> young = new HashMap<>();

    /** The accounts of held rows and of lost numbers, which spares a scan at each turn. */
    private final Map<Object, Account> held = new HashMap<>();

    private record Seen(NumberRef number, long nanos) {}

    /** A row with the account of one of its keys. */
    record Known(Document row, Account account) {
        RowKey key() {
            return requireNonNull(RowKey.parse(account.key()));
        }
    }

    sealed interface Verdict {}

    record Store(Draw draw) implements Verdict {}

    /** Another instance is probably about to store the number. */
    record Wait() implements Verdict {}

    record DrawAgain(RowKey key) implements Verdict {}

    /** The check of this row has failed. */
    record Refused(SQLException cause) implements Verdict {}

    record Held(Hold hold) implements Verdict {
        Held(String reason, @Nullable Document earlier, @Nullable RowKey release) {
            this(new Hold(reason, earlier, release));
        }
    }

    KnownKeys(
            Sources sources,
            Scheduler clock,
            UnstoredDraws unstored,
            SummarizedKeys summarizedKeys) {
        this.summarizedKeys = summarizedKeys;
        this.sources = sources;
        this.table = sources.table();

        this.clock = clock;
        this.unstored = unstored;
        this.evidence = new RowFinder(table);
    }

    /** The account because of which a row was held; null if there is none. */
    @Nullable Account heldBy(Document row) {
        Account account = held.get(row.id());
        return account != null && account.series().equals(row.seriesOrEmpty()) ? account : null;
    }

    void forget(Object id) {
        young.remove(id);
        held.remove(id);
    }

    void retain(Predicate<Object> ids) {
        young.keySet().removeIf(ids.negate());
        held.keySet().removeIf(ids.negate());
    }

    /**
     * Returns a verdict for each row. The caller must confirm that a held row still has no number.
     *
     * @param passNanos when the pass began
     */
    Map<Document, Verdict> judge(Sequence sequence, Names names, List<Known> rows, long passNanos)
            throws SQLException {
        Map<Document, Verdict> verdicts = new LinkedHashMap<>();
        Map<List<Object>, List<Account>> attempts = new HashMap<>();
        Map<List<Object>, Neighbours> losses = new HashMap<>();
        for (Known first : rows) {
            Document row = first.row;
            if (first.account.isVoid()) {
                verdicts.put(row, new DrawAgain(first.key().next()));
            } else if (isOwn(sequence, first, passNanos) && hasSameDate(first)) {
                verdicts.put(row, store(first, Source.OWN));
            } else if (!isReleased(first, names) && mustWait(first)) {
                verdicts.put(row, new Wait());
            } else {
                Known last = lastAttempt(first, names, attempts);
                Verdict verdict = judge(sequence, last, names, losses);
                if (!last.account.isOpen() || verdict instanceof Held) {
                    held.put(row.id(), last.account);
                }
                verdicts.put(row, verdict);
            }
        }
        return verdicts;
    }

    private Verdict judge(
            Sequence sequence, Known known, Names names, Map<List<Object>, Neighbours> losses)
            throws SQLException {
        Account account = known.account;
        boolean isUuid = RowKey.isUuid(known.row.id());
        if (account.isVoid()) {
            return new DrawAgain(known.key().next());
        } else if (!isReleased(known, names) && mustWait(known)) {
            return new Wait();
        } else if (!hasSameDate(known)) {
            // Without any number in the table, this is a test that uses one UUID again.
            return isUuid && !names.isProven() && !account.isOpen()
                    ? new DrawAgain(known.key().next())
                    : hold(
                            names,
                            known,
                            "that was drawn for the date "
                                    + account.date()
                                    + " and is "
                                    + stateOf(account));
        } else if (!account.isOpen()) {
            return isUuid
                    ? store(known, Source.RESTORED)
                    : hold(
                            names,
                            known,
                            "that is settled. Either the row has lost its number, or another document had this id");
        } else if (isReleased(known, names)) {
            return store(known, Source.OWN);
        } else if (isUuid) {
            return store(known, Source.RESUMED);
        }
        Boolean hasLost = hasLostNeighbours(sequence, known, names, losses);
        if (hasLost == null) {
            return new Wait();
        } else if (hasLost) {
            return hold(
                    names,
                    known,
                    "that is open. The table lacks other numbers of that time, so another document with this id may have had it");
        }
        return store(known, Source.RESUMED);
    }

    /** Whether this instance has drawn the number, and has not tried to store it with success. */
    private boolean isOwn(Sequence sequence, Known known, long passNanos) {
        Unstored own = unstored.of(known.row.id());
        return known.account.isOpen()
                && (own != null
                        ? !own.mayBeStored() && own.draw().number().equals(known.account.keyRef())
                        : !sequence.reportsNewKeys()
                                && known.account.ageMillis()
                                        <= TimeUnit.NANOSECONDS.toMillis(
                                                clock.nanoTime() - passNanos));
    }

    /** For its first seconds, an open number is left to the instance that has drawn it. */
    private boolean mustWait(Known known) {
        Account account = known.account;
        Unstored own = unstored.of(known.row.id());
        if (!account.isOpen()
                || account.ageMillis() >= TimeUnit.NANOSECONDS.toMillis(Draw.YOUNG_NANOS)
                || (own != null && own.draw().number().equals(account.keyRef()))) {
            return false;
        }
        Seen seen = young.get(known.row.id());
        if (seen == null || !seen.number.equals(account.keyRef())) {
            seen = new Seen(account.keyRef(), clock.nanoTime());
            young.put(known.row.id(), seen);
        }
        return clock.nanoTime() - seen.nanos < Draw.YOUNG_NANOS;
    }

    /** An operator releases a row by drawing with a later key. Driver 0.4.0 did so by itself. */
    private Known lastAttempt(Known first, Names names, Map<List<Object>, List<Account>> attempts)
            throws SQLException {
        Account account = first.account;
        Account before = heldBy(first.row);
        boolean openOnly =
                account.isOpen() || (before != null && before.key().equals(account.key()));
        List<Object> query = List.of(account.series(), openOnly);
        List<Account> later = attempts.get(query);
        if (later == null) {
            later =
                    sources.accounts()
                            .laterAttempts(account.sequence(), account.series(), openOnly);
            attempts.put(query, later);
        }
        Known last = first;
        for (Account each : later) {
            RowKey key = RowKey.parse(each.key());
            if (key != null && key.isOfSameRow(last.key())) {
                Known known = new Known(first.row, each);
                if (isReleased(known, names)) {
                    return known;
                }
                last = key.attempt() > last.key().attempt() ? known : last;
            }
        }
        return last;
    }

    private static boolean isReleased(Known known, Names names) {
        return known.account.isOpen() && known.key().isReleaseAt(names.origin().place());
    }

    /**
     * A database that went back in time, or a copy, lacks the numbers around an open one. Returns
     * null while the summarized ones are still being compared.
     */
    private @Nullable Boolean hasLostNeighbours(
            Sequence sequence, Known known, Names names, Map<List<Object>, Neighbours> losses)
            throws SQLException {
        Account account = known.account;
        List<Object> window =
                List.of(
                        account.series(),
                        account.periodStart(),
                        account.number() / (NEIGHBOURS / 2));
        Neighbours neighbours = losses.get(window);
        if (neighbours == null) {
            List<Account> around = sources.accounts().around(account, NEIGHBOURS);
            neighbours = Neighbours.of(around, evidence.pairs(around), names, table);
            losses.put(window, neighbours);
        }
        boolean lacks = neighbours.showLossTo(known.row);
        if (lacks || !neighbours.haveRanges()) {
            return lacks;
        }
        return summarizedKeys.lacksNeighbours(sequence, names, known.row, account, NEIGHBOURS);
    }

    private static boolean hasSameDate(Known known) {
        LocalDate date = known.row.date();
        return date == null
                || known.account.date().isEmpty()
                || known.account.date().equals(date.toString());
    }

    private Store store(Known known, Source source) {
        Account account = known.account;
        return new Store(
                new Draw(
                        known.row,
                        account.value(table.shape().storesText()),
                        account.keyRef(),
                        known.row.date() != null ? known.row.date() : dateOf(account),
                        source));
    }

    private @Nullable LocalDate dateOf(Account account) {
        return table.shape().dates() == Dates.NONE || account.date().isEmpty()
                ? null
                : LocalDate.parse(account.date());
    }

    private static String stateOf(Account account) {
        return account.isOpen() ? "open" : "settled";
    }

    private Held hold(Names names, Known known, String finding) {
        Document row = known.row;
        Account account = known.account;
        String value = account.value(table.shape().storesText());
        LocalDate drawnFor = dateOf(account);
        Document earlier = row.numbered(value, drawnFor == null ? row.date() : drawnFor);
        RowKey release = known.key().release(names.origin().place());
        return new Held(
                "it has no number, but Nextval has already issued %s for its id, a number %s. If it is the same document, run in the database: %s; If it is another document, run in Nextval: %s; See docs/incidents/held-documents.md"
                        .formatted(
                                value,
                                finding,
                                table.updateStatement(earlier),
                                releaseStatement(account.sequence(), row, release)),
                earlier,
                release);
    }

    /** The statement with which an operator gives a held row a new number. */
    static String releaseStatement(SequenceName sequence, Document row, RowKey release) {
        return "SELECT nextcode(%s, key => %s%s%s)"
                .formatted(
                        literal(sequence.readable()),
                        literal(release.text()),
                        row.series() == null ? "" : ", series => " + literal(row.series()),
                        row.date() == null ? "" : ", on_date => '" + row.date() + "'");
    }
}
