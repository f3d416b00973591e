package io.nextval.server.cli.number;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.nextval.numbering.Batches;
import io.nextval.numbering.RowKey;
import io.nextval.numbering.SequenceName;
import io.nextval.numbering.ledger.Account;
import io.nextval.numbering.ledger.AccountCalls;
import io.nextval.server.auditreport.Counts;
import io.nextval.server.cli.backup.live.Definitions;
import io.nextval.server.cli.number.LogHoles.Hole;
import io.nextval.server.cli.tables.InvoiceTable;
import io.nextval.server.cli.terminal.Streams;
import io.nextval.server.config.StartupException;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * {@code nextval number --void-lost}: voids the open numbers of an event log whose rows are gone.
 * One thread.
 *
 * <p><b>Why no row gets a void number.</b> A number is drawn only for a committed row, and the
 * accounts are read before the tables. So a key that no primary has belongs to a row that is gone.
 * An application may insert it again, and therefore the tables are locked against that from the
 * last look at the keys until the numbers are void. A row that commits later finds its number void,
 * and draws another.
 *
 * <p><b>Why no table is left out.</b> Nothing lists the tables of a sequence. But such a table has
 * settled numbers, which then seem to lack their events. So do those that a failover has lost, and
 * only the operator can tell the two apart, and must name each loss by itself. One loss leaves one
 * hole, so the command proposes no confirmation of several.
 */
public final class LostEvents {
    private static final String REASON = "its event was lost or deleted";

    private final Resources resources;
    private final Streams streams;
    private final SequenceName sequence;
    private final AccountCalls accounts;
    private final List<LogDatabase> databases = new ArrayList<>();

    public LostEvents(Resources resources, Streams streams) {
        this.resources = resources;
        this.streams = streams;
        this.sequence = resources.tables().get(0).sequenceName();
        this.accounts = resources.accounts();
    }

    /**
     * Returns the exit code. Call it once.
     *
     * @param confirmed the spans in which settled numbers may lack their events
     */
    public int run(List<Span> confirmed, boolean isDryRun) throws SQLException {
        try (Connection cluster = resources.cluster().open()) {
            requireOneLog(cluster);
            List<Account> open = new ArrayList<>();
            accounts.open(sequence, open::addAll);
            open.sort(Comparator.comparingLong(Account::number));
            connect();
            List<Hole> holes = new LogHoles(cluster, sequence, databases).find();
            List<Account> lost = new ArrayList<>();
            List<Account> doubted = new ArrayList<>();
            for (List<Account> batch : Batches.of(open)) {
                sort(batch, lost, doubted);
            }
            streams.report(sequence.readable() + ": " + Counts.of(open.size(), "open number"));
            resources.tables().forEach(table -> streams.report("  compared with " + table));
            report(
                    "left to the numbering, because their rows exist",
                    without(without(open, lost), doubted));
            report(
                    "left to you, because no row's key was used, or another row has the number; see docs/incidents/held-documents.md#a-number-that-stays-open",
                    doubted);
            report("lost, because no table has their events", lost);
            boolean isDone = areConfirmed(holes, confirmed) && (isDryRun || voidAll(lost));
            if (isDryRun) {
                streams.report("This was a dry run: nothing was voided.");
            }
            return isDone && doubted.isEmpty()
                    ? StartupException.EXIT_OK
                    : StartupException.EXIT_FAILURE;
        } finally {
            databases.forEach(LogDatabase::close);
        }
    }

    private void requireOneLog(Connection cluster) throws SQLException {
        for (InvoiceTable table : resources.tables()) {
            if (!table.isEventLog()) {
                throw usage(
                        "applies only to an event log, and the description of %s lacks event-log = true. A lost document may have been sent; see docs/reference/disasters.md#the-database-was-restored"
                                .formatted(table));
            } else if (!table.sequenceName().equals(sequence)) {
                throw usage("applies to one sequence; give all its tables, and no other");
            }
        }
        var definition = Definitions.of(cluster, resources.tables().get(0).sequence());
        if (definition == null || !definition.accounts()) {
            throw usage(
                    "needs the accounts of %s, which does not exist or keeps none; check its name"
                            .formatted(sequence.readable()));
        } else if (definition.increment() != 1) {
            throw usage(
                    "requires INCREMENT BY 1; void each number by hand, see docs/incidents/held-documents.md#a-number-that-stays-open");
        }
    }

    private static StartupException usage(String problem) {
        return StartupException.usage("--void-lost " + problem);
    }

    private void connect() {
        Map<DatabasePool, List<InvoiceTable>> byPool =
                resources.tables().stream()
                        .collect(
                                Collectors.groupingBy(
                                        resources::pool, LinkedHashMap::new, Collectors.toList()));
        byPool.forEach(
                (pool, own) -> databases.add(LogDatabase.open(pool, own, resources.tables())));
    }

    /** Adds the numbers whose keys no row has to one of the lists. */
    private void sort(List<Account> open, List<Account> lost, List<Account> doubted) {
        Set<UUID> existing = new HashSet<>();
        databases.forEach(each -> existing.addAll(each.existing(keys(open))));
        for (Account account : open) {
            UUID key = RowKey.uuidOf(account.key());
            if (key == null || !existing.contains(key)) {
                (key == null || isStored(account.number()) ? doubted : lost).add(account);
            }
        }
    }

    private boolean isStored(long number) {
        return databases.stream().anyMatch(each -> each.count(number, number) > 0);
    }

    private static List<UUID> keys(List<Account> open) {
        return open.stream()
                .filter(account -> RowKey.uuidOf(account.key()) != null)
                .map(account -> requireNonNull(RowKey.uuidOf(account.key())))
                .toList();
    }

    private static List<Account> without(List<Account> all, List<Account> some) {
        Set<Account> left = Set.copyOf(some);
        return all.stream().filter(account -> !left.contains(account)).toList();
    }

    /** Reports the holes, and returns whether the operator has confirmed each. */
    private boolean areConfirmed(List<Hole> holes, List<Span> confirmed) {
        List<Span> single =
                confirmed.stream()
                        .filter(
                                span ->
                                        holes.stream()
                                                        .map(Hole::span)
                                                        .filter(span::contains)
                                                        .count()
                                                == 1)
                        .toList();
        boolean areAll = holes.size() <= LogHoles.HOLES_MAX;
        for (Hole hole : holes.subList(0, Math.min(LogHoles.HOLES_MAX, holes.size()))) {
            boolean isConfirmed = single.stream().anyMatch(span -> span.contains(hole.span()));
            areAll &= isConfirmed;
            streams.report(
                    describe(hole)
                            + (isConfirmed
                                    ? " Tell the readers that have not reached them to pass them."
                                    : " Either a table file is missing, or they were lost or deleted."));
        }
        if (!areAll) {
            streams.report(
                    "Nothing can be voided while a table may be missing. Add its table file. "
                            + advice(holes));
        }
        return areAll;
    }

    private String describe(Hole hole) {
        return "No table has the events of %s in %s, drawn between %s and %s.%s"
                .formatted(
                        Counts.of(hole.count(), "settled number"),
                        hole.span(),
                        requireNonNullElse(hole.drawnAt(), "an unknown time"),
                        requireNonNullElse(hole.endedAt(), "an unknown time"),
                        hole.suspects().size() == databases.size()
                                ? ""
                                : hole.suspects().stream()
                                        .map(LogDatabase::shown)
                                        .collect(
                                                Collectors.joining(
                                                        " or ",
                                                        " A single loss can only have been in ",
                                                        ".")));
    }

    private static String advice(List<Hole> holes) {
        if (holes.size() == 1) {
            return "If you have given all, and both times fit the loss, run the command with --lost "
                    + holes.get(0).span();
        }
        return "One loss cannot explain these spans, because every database has events between them, so a table file is probably missing. "
                + (holes.size() > LogHoles.HOLES_MAX
                        ? "Further spans follow, which are too many to confirm"
                        : "Only if you know of a separate loss for each span, confirm each with a --lost of its own")
                + "; see docs/incidents/event-log.md#void-the-numbers-of-lost-events";
    }

    /** Returns whether each number is void now, or has its row again. */
    private boolean voidAll(List<Account> lost) throws SQLException {
        long voided = 0;
        List<Account> returned = new ArrayList<>();
        try {
            for (List<Account> batch : Batches.of(lost)) {
                Set<UUID> existing = new HashSet<>();
                databases.forEach(each -> existing.addAll(each.lock(keys(batch))));
                batch.stream()
                        .filter(account -> existing.contains(RowKey.uuidOf(account.key())))
                        .forEach(returned::add);
                voided +=
                        accounts.end(
                                without(batch, returned).stream().map(Account::keyRef).toList(),
                                REASON);
                databases.forEach(LogDatabase::unlock);
            }
        } finally {
            report("left to the numbering, because their rows have been inserted again", returned);
            streams.report("Voided " + Counts.of(voided, "number") + '.');
        }
        boolean isComplete = voided + returned.size() == lost.size();
        if (!isComplete) {
            streams.report(
                    "The others have ended meanwhile, or were refused. Run the command again.");
        }
        return isComplete;
    }

    private void report(String what, List<Account> numbers) {
        List<String> runs = new ArrayList<>();
        for (int from = 0, to = 0; from < numbers.size(); from = ++to) {
            while (to + 1 < numbers.size()
                    && numbers.get(to + 1).number() == numbers.get(to).number() + 1) {
                to++;
            }
            long first = numbers.get(from).number();
            runs.add(
                    from == to ? "" + first : new Span(first, numbers.get(to).number()).toString());
        }
        if (!runs.isEmpty()) {
            streams.report("  " + what + ": " + String.join(", ", runs));
        }
    }
}
