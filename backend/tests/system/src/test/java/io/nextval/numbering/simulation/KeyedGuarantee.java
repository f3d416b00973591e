package io.nextval.numbering.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.Objects.requireNonNull;

import io.nextval.numbering.Document;
import io.nextval.numbering.RowKey;
import io.nextval.numbering.ledger.Account;
import io.nextval.numbering.simulation.KeyedDatabase.Place;
import io.nextval.numbering.simulation.KeyedDatabase.Row;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;

/**
 * Checks the five statements of guarantee 11 for rows with keys. It counts the two exceptions that
 * {@code docs/concepts/guarantees.md} states, and excuses nothing else.
 */
final class KeyedGuarantee {
    static final String ONE_KEY = "exception: rows with one key were never seen together";
    static final String SUMMARIZED = "exception: a lost number was summarized";
    static final String OTHER_SERIES = "exception: a row changed its series after a loss";

    /** For reading, and a lagging replica. */
    private static final long SLACK = KeyedWorld.seconds(5);

    private final KeyedWorld world;
    private final Map<String, Long> counts;

    /** The row that first had each number, and the rows that have ever had one, by their places. */
    private final Map<String, Row> firstRows = new HashMap<>();

    private final Map<List<Object>, Integer> stored = new HashMap<>();

    private final Map<Integer, String> announced = new HashMap<>();
    private final Set<String> announcedNumbers = new HashSet<>();

    /** The documents of each key that was cloned. */
    private final Map<UUID, Set<Integer>> clones = new HashMap<>();

    /** The keys of which a database has shown one document without any other. */
    private final Set<UUID> seenAlone = new HashSet<>();

    /** The documents that have lacked their number while it was summarized. */
    private final Set<Integer> lackedSummarized = new HashSet<>();

    private final Set<String> reportedOpen = new HashSet<>();
    private final Set<String> counted = new HashSet<>();
    private List<Object> checked = List.of();
    private long progressNanos;

    KeyedGuarantee(KeyedWorld world, Map<String, Long> counts) {
        this.world = world;
        this.counts = counts;
    }

    private void violated(String what) {
        world.time.fail(new AssertionError(what));
    }

    private void count(String what, Object which) {
        if (counted.add(what + which)) {
            counts.merge(what, 1L, Long::sum);
        }
    }

    void cloned(Row clone) {
        clones.computeIfAbsent(clone.key(), first -> new HashSet<>()).add(clone.document());
    }

    /** The document that first had a number; null if none has had it. */
    @Nullable Integer documentWith(String number) {
        return firstRows.containsKey(number) ? firstRows.get(number).document() : null;
    }

    /** The account of a row's key that is not void; null if there is none. */
    @Nullable Account accountOf(Row row) {
        return world.cluster.accounts().stream()
                .filter(each -> !each.isVoid() && each.series().equals(row.series()))
                .filter(each -> row.key().equals(RowKey.uuidOf(each.key())))
                .findFirst()
                .orElse(null);
    }

    /** Statement 2. */
    void announced(KeyedDatabase database, Place place, Document row) {
        String number = requireNonNull(row.number());
        Integer document = stored.get(List.of(database, place, number));
        if (document == null) {
            violated(place + " is announced with " + number + ", which it has never had");
            return;
        }
        announcedNumbers.add(number);
        String earlier = announced.putIfAbsent(document, number);
        if (earlier == null || earlier.equals(number)) {
            return;
        } else if (!requireNonNull(firstRows.get(earlier)).series().equals(row.series())) {
            count(OTHER_SERIES, document);
        } else if (lackedSummarized.contains(document)) {
            count(SUMMARIZED, document);
        } else if (seenAlone.contains(requireNonNull(firstRows.get(earlier)).key())
                && !Objects.equals(documentWith(earlier), document)) {
            count(ONE_KEY, earlier); // the operator has given it a key of its own since
        } else {
            violated("2: " + place + " is announced with " + earlier + " and " + number);
        }
    }

    void logged(String message) {
        String[] words = message.split(" ", -1);
        if (message.contains(" is held: ")) {
            count(
                    message.contains("another row has")
                            ? "held: a clone"
                            : message.contains("its date is")
                                    ? "held: another date"
                                    : "held: other",
                    words[0] + words[1]);
            if (world.isHarmless() && !message.contains("account was deleted")) {
                violated("nothing is wrong, but " + message);
            }
        } else if (message.contains("has it again")) {
            count("given back", message);
        } else if (message.contains(" stays open, because ")) {
            reportedOpen.add(words[2]);
        }
    }

    void check() {
        if (world.time.now() - progressNanos > KeyedWorld.seconds(1) / 10) {
            progressNanos = world.time.now();
            world.nodes.forEach(this::checkProgress);
        }
        // The states are immutable, so an unchanged one needs no second check.
        List<Object> state = new ArrayList<>(List.of(world.cluster.accounts()));
        world.databases.forEach(database -> state.add(database.rows()));
        if (state.size() != checked.size()
                || IntStream.range(0, state.size()).anyMatch(i -> state.get(i) != checked.get(i))) {
            checked = state;
            world.databases.forEach(this::noteExceptions);
            checkNumbers();
        }
    }

    private void noteExceptions(KeyedDatabase database) {
        for (UUID key : clones.keySet()) {
            if (database.visible(database.rows()).filter(row -> row.key().equals(key)).count()
                    == 1) {
                seenAlone.add(key);
            }
        }
        for (Account account : world.cluster.summarized()) {
            Integer document = documentWith(account.code());
            if (document != null && !lackedSummarized.contains(document)) {
                for (Row row : database.rows().values()) {
                    if (row.document() == document && row.number() == null) {
                        lackedSummarized.add(document);
                    }
                }
            }
        }
    }

    /** Statements 1 and 3. */
    private void checkNumbers() {
        for (KeyedDatabase database : world.databases) {
            for (Row row : database.rows().values()) {
                String number = row.number();
                if (number != null
                        && stored.put(List.of(database, row.place(), number), row.document())
                                == null) {
                    checkNewNumber(row, number);
                }
            }
        }
        for (Account account : world.cluster.accounts()) {
            if (account.isVoid() && firstRows.containsKey(account.code())) {
                violated("3: " + account.code() + " is void, but a document has had it");
            }
        }
    }

    private void checkNewNumber(Row row, String number) {
        Row first = firstRows.computeIfAbsent(number, any -> row);
        if (first.document() != row.document()) {
            if (first.key().equals(row.key()) && seenAlone.contains(row.key())) {
                count(ONE_KEY, number);
            } else {
                violated("1: " + number + " is on two documents");
            }
        }
        if (world.cluster
                .everyAccount()
                .noneMatch(
                        each ->
                                each.code().equals(number)
                                        && each.series().equals(row.series())
                                        && each.date().equals(row.date().toString()))) {
            violated(row + " has a number that was not drawn for its series and date");
        }
    }

    /** Statements 4 and 5, for the time in which nothing has disturbed an instance. */
    private void checkProgress(KeyedWorld.Node node) {
        KeyedDatabase database = node.database();
        String label = node.process().label;
        int overdue = 0;
        for (Row row : database.rows().values()) {
            Place place = row.place();
            if (!row.isDue()
                    || !place.table().equals(node.table())
                    || database.hidden.contains(place)) {
                continue;
            }
            long waited =
                    world.time.now()
                            - Math.max(
                                    node.process().calmSince,
                                    requireNonNull(database.dueSince.get(place)));
            overdue += waited > KeyedWorld.INTERVAL + SLACK ? 1 : 0;
            waited = Math.min(waited, world.time.now() - world.clusterCalmSince);
            String warning = node.warnings().getOrDefault(Long.toString(place.id()), "");
            if (database.locked.contains(place) || database.refused.contains(row.document())) {
                // A lock is reported once it has lasted for an interval.
                if (waited > 2 * KeyedWorld.INTERVAL + SLACK && warning.isEmpty()) {
                    violated("4: " + label + " has not logged why " + place + " waits");
                }
            } else if (waited > KeyedWorld.INTERVAL + SLACK && !warning.contains(" is held: ")) {
                violated("5: " + label + " has not numbered " + place + ", which has no obstacle");
            }
        }
        if (overdue > 0 && node.numberer().summary().waiting() < overdue) {
            violated("4: " + label + " counts fewer than the " + overdue + " waiting documents");
        }
    }

    /** Call it when all obstacles have been gone for a while, and all held rows are released. */
    void checkEnd() {
        for (KeyedDatabase database : world.databases) {
            for (Row row : database.rows().values()) {
                assertThat(row.isDue()).as("4: %s has no number in the end", row).isFalse();
                assertThat(row.number() == null || announcedNumbers.contains(row.number()))
                        .as("5: %s was never announced", row)
                        .isTrue();
            }
        }
        counts.merge("documents", (long) announced.size(), Long::sum);
        for (Account account : world.cluster.accounts()) {
            if (account.isOpen() && !announcedNumbers.contains(account.code())) {
                checkGap(account);
            }
        }
    }

    /** An instance that pauses for longer than the age of summaries can draw for a numbered row. */
    private void checkGap(Account gap) {
        boolean wasSummarized =
                world.cluster.summarized().stream().anyMatch(each -> each.key().equals(gap.key()));
        UUID key = RowKey.uuidOf(gap.key());
        // Without a row, no instance knows whose number it is. The audit reports such a gap: see
        // KeyedDocumentsIT#anOpenNumberWhoseKeyIsOnNoRowIsADiscrepancy.
        if (world.databases.stream()
                .flatMap(database -> database.rows().values().stream())
                .anyMatch(row -> row.key().equals(key))) {
            assertThat(reportedOpen).as("the reported open numbers").contains(gap.code());
            count("gap: reported", gap.code());
        } else {
            count("gap: left to the audit", gap.code());
        }
        assertThat(world.isHarmless() && !wasSummarized)
                .as("%s is a gap without a cause", gap)
                .isFalse();
        count(
                wasSummarized
                        ? "gap: a pause outlasted the age of summaries"
                        : "gap: its document was lost or changed",
                gap.code());
    }
}
