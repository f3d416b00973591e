package io.nextval.numbering.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.Objects.requireNonNull;

import io.nextval.numbering.RowKey;
import io.nextval.numbering.ledger.Account;
import io.nextval.numbering.simulation.ModelDatabase.Row;

import org.jspecify.annotations.Nullable;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks the five statements of the guarantee for documents. It excuses only what {@code
 * docs/reference/tables-without-a-key.md} lists as undetectable, and counts that.
 */
final class Guarantee {
    /** For reading, waiting for a young number, and a lagging replica. */
    private static final long SLACK = World.seconds(5);

    private static final long YOUNG = World.seconds(10);

    private final World world;
    private final Map<String, Long> counts;

    /** The document that each row has held when it got a number, by database and number. */
    private final Map<List<Object>, Integer> stored = new HashMap<>();

    private final Map<String, Integer> announcedDocuments = new HashMap<>();
    private final Map<Integer, String> announcedNumbers = new HashMap<>();

    /** The numbers that were open while a table that had lost rows showed no sign of that. */
    private final Set<String> openWithoutSign = new HashSet<>();

    /** The names of which a table has lost, or hidden, all numbers. */
    private final Set<String> lostNames = new HashSet<>();

    /** The summarized numbers whose loss has left no evidence for a time. */
    private final Set<String> lostWithoutSign = new HashSet<>();

    private final Set<String> voidedAfterAPause = new HashSet<>();
    private final Set<String> excused = new HashSet<>();
    private long progressNanos;

    /** The operator may then release a row with a new number, which leaves another gap. */
    private boolean isHeldForEarlyGap;

    Guarantee(World world, Map<String, Long> counts) {
        this.world = world;
        this.counts = counts;
    }

    private void violated(String what) {
        world.time.fail(new AssertionError(what));
    }

    private void excuse(String reason, String number) {
        if (excused.add(reason + number)) {
            counts.merge("undetectable: " + reason, 1L, Long::sum);
        }
    }

    @Nullable String announcedNumber(int document) {
        return announcedNumbers.get(document);
    }

    void announced(ModelDatabase database, Object id, String number) {
        Integer document = stored.get(List.of(database, id, number));
        if (document == null) {
            violated(id + " is announced with " + number + ", which it has never had");
            return;
        }
        twoDocuments(number, document, announcedDocuments.putIfAbsent(number, document));
        String earlier = announcedNumbers.putIfAbsent(document, number);
        if (earlier != null && !earlier.equals(number)) {
            if (lostNames.contains(nameOf(earlier)) || lostNames.contains(nameOf(number))) {
                excuse("all numbers of a name were lost", number);
            } else if (world.drawnWithoutAName.contains(number)
                    && !nameOf(earlier).equals(nameOf(number))) {
                excuse("a number was lost while instances disagreed on a new table's name", number);
            } else if (lostWithoutSign.contains(earlier)) {
                excuse("a summarized number was lost without a sign", number);
            } else {
                violated("2: " + id + " is announced with " + earlier + " and " + number);
            }
        }
    }

    private void twoDocuments(String number, int one, @Nullable Integer other) {
        if (other != null && other != one) {
            if (openWithoutSign.contains(number)) {
                excuse("an id was used again while its number was open", number);
            } else {
                violated("1: " + number + " is on two documents");
            }
        }
    }

    private String nameOf(String number) {
        return world.cluster
                .everyAccount()
                .filter(account -> account.code().equals(number))
                .map(Guarantee::name)
                .findFirst()
                .orElseThrow();
    }

    private static String name(Account account) {
        return requireNonNull(RowKey.parse(account.key())).name();
    }

    /** Call it when a table has lost or hidden numbers, or has been copied. */
    void lostNumbers(ModelDatabase database, Collection<Row> before) {
        Set<String> names = namesOf(before.stream());
        names.removeAll(
                namesOf(
                        database.rows().values().stream()
                                .filter(row -> !database.hidden.contains(row.id()))));
        lostNames.addAll(names);
        lostKeys(database);
    }

    /** Call it after a summary. It notes the names of whose numbers no remaining key shows one. */
    void lostKeys(ModelDatabase database) {
        if (world.cluster.summarized().isEmpty()) {
            return;
        }
        Set<String> names = namesOf(database.rows().values().stream());
        names.removeAll(namesOf(withShownKeys(database).stream()));
        lostNames.addAll(names);
    }

    private List<Row> withShownKeys(ModelDatabase database) {
        Set<String> shown =
                world.cluster
                        .everyAccount()
                        .filter(this::showsKey)
                        .map(Account::code)
                        .collect(Collectors.toSet());
        return visible(database).filter(row -> shown.contains(row.number())).toList();
    }

    private boolean showsKey(Account account) {
        return !world.cluster.summarized().contains(account)
                || world.cluster.ranges().stream()
                        .anyMatch(range -> range.lastKey().equals(account.key()));
    }

    private static Stream<Row> visible(ModelDatabase database) {
        return database.rows().values().stream().filter(row -> !database.hidden.contains(row.id()));
    }

    /** Notes the due rows whose summarized numbers look like those of deleted rows. */
    private void noteLossesWithoutSign(ModelDatabase database) {
        for (Row row : database.rows().values()) {
            String earlier = row.isDue() ? announcedNumbers.get(row.document()) : null;
            for (Account lost : earlier == null ? List.<Account>of() : world.cluster.summarized()) {
                if (lost.code().equals(earlier) && leavesNoSign(database, row, lost)) {
                    lostWithoutSign.add(lost.code());
                }
            }
        }
    }

    private boolean leavesNoSign(ModelDatabase database, Row row, Account lost) {
        Map<String, Row> byNumber = new HashMap<>();
        visible(database)
                .filter(each -> each.number() != null)
                .forEach(each -> byNumber.put(each.number(), each));
        List<Account> others =
                world.cluster.summarized().stream()
                        .filter(each -> each.series().equals(lost.series()) && !each.equals(lost))
                        .toList();
        List<Account> present =
                others.stream().filter(each -> byNumber.containsKey(each.code())).toList();
        boolean digestTells =
                present.size() == others.size()
                        && Stream.concat(others.stream(), Stream.of(lost))
                                .allMatch(
                                        each ->
                                                name(each).equals(name(lost))
                                                        && !each.key().endsWith("]"));
        boolean isOldest = present.stream().allMatch(each -> each.number() > lost.number());
        boolean seemsNew =
                row.id() instanceof Long id
                        && present.stream()
                                .allMatch(
                                        each ->
                                                (Long)
                                                                requireNonNull(
                                                                                byNumber.get(
                                                                                        each
                                                                                                .code()))
                                                                        .id()
                                                        < id)
                        && present.stream().anyMatch(each -> each.number() > lost.number());
        return present.isEmpty()
                || hasLeftItsRange(row, lost)
                || (!digestTells && (isOldest || seemsNew));
    }

    private boolean hasLeftItsRange(Row row, Account lost) {
        return world.cluster.ranges().stream()
                .filter(range -> range.series().equals(lost.series()))
                .filter(range -> range.first() <= lost.number() && lost.number() <= range.last())
                .flatMap(range -> Stream.ofNullable(range.dates()))
                .anyMatch(
                        dates ->
                                row.date().isBefore(dates.first())
                                        || row.date().isAfter(dates.last()));
    }

    /** A copy cannot know its original's name if the cluster shows no key of its numbers. */
    void copied(ModelDatabase copy) {
        if (withShownKeys(copy).isEmpty()) {
            lostNames.add(World.MAPPING + '@' + copy.incarnation);
            lostNames.add(World.NEW_MAPPING + '@' + copy.incarnation);
        }
    }

    private Set<String> namesOf(Stream<Row> rows) {
        return rows.map(Row::number)
                .filter(Objects::nonNull)
                .map(this::nameOf)
                .collect(Collectors.toSet());
    }

    /**
     * @param center as the instance has read it, which may be before a pause
     */
    void lookedForLosses(ModelDatabase database, Account center) {
        if (world.hasUuids
                || !(world.events.contains(Event.FAILOVER) || world.events.contains(Event.COPY))) {
            return;
        }
        Set<String> numbers =
                database.rows().values().stream().map(Row::number).collect(Collectors.toSet());
        List<Account> accounts =
                world.cluster
                        .everyAccount()
                        .filter(account -> account.series().equals(center.series()))
                        .map(account -> account.code().equals(center.code()) ? center : account)
                        .toList();
        Set<String> withSign =
                accounts.stream()
                        .filter(
                                account ->
                                        account.state().equals("settled")
                                                && !numbers.contains(account.code()))
                        .map(Guarantee::name)
                        .collect(Collectors.toSet());
        accounts.stream()
                .filter(account -> account.isOpen() && !withSign.contains(name(account)))
                .forEach(account -> openWithoutSign.add(account.code()));
    }

    void voiding(Account account, long pausedNanos) {
        counts.merge("voided", 1L, Long::sum);
        if (pausedNanos > YOUNG / 2) {
            voidedAfterAPause.add(account.code());
        }
    }

    void logged(String message) {
        if (message.contains(" is held: ")) {
            counts.merge(
                    world.isHarmless() ? "held although nothing was wrong" : "held", 1L, Long::sum);
            if (message.contains("summarized")) {
                counts.merge("held for a summarized number", 1L, Long::sum);
            }
            if (world.isHarmless() && hasEarlyGap()) {
                isHeldForEarlyGap = true;
            } else if (world.isHarmless()) {
                violated("nothing is wrong, but " + message);
            }
        } else if (message.contains("has it again")) {
            counts.merge("given back", 1L, Long::sum);
        }
    }

    /** Statements 1 and 3. Statement 2 is checked at each announcement. */
    void checkNumbers() {
        Map<String, Integer> present = new HashMap<>();
        for (ModelDatabase database : world.databases) {
            noteLossesWithoutSign(database);
            for (Row row : database.rows().values()) {
                String number = row.number();
                if (number != null) {
                    stored.put(List.of(database, row.id(), number), row.document());
                    twoDocuments(number, row.document(), present.put(number, row.document()));
                    twoDocuments(number, row.document(), announcedDocuments.get(number));
                }
            }
        }
        for (Account account : world.cluster.accounts()) {
            if (account.isVoid()
                    && (present.containsKey(account.code())
                            || announcedDocuments.containsKey(account.code()))) {
                if (voidedAfterAPause.contains(account.code())) {
                    excuse("an instance paused as it voided", account.code());
                } else {
                    violated("3: " + account.code() + " is void, but a document has it");
                }
            }
        }
    }

    /** Its bounds are seconds, so it skips the steps within one tenth of a second. */
    void checkProgress() {
        if (world.time.now() - progressNanos > World.seconds(1) / 10) {
            progressNanos = world.time.now();
            world.instances.forEach(this::checkProgress);
        }
    }

    /** Statements 4 and 5, for the time in which nothing has disturbed an instance. */
    private void checkProgress(Instance instance) {
        ModelDatabase database = instance.database;
        int overdue = 0;
        for (Row row : database.rows().values()) {
            if (!row.isDue() || database.hidden.contains(row.id())) {
                continue;
            }
            long waited =
                    world.time.now()
                            - Math.max(
                                    instance.process.calmSince,
                                    requireNonNull(database.dueSince.get(row.id())));
            overdue += waited > World.INTERVAL + SLACK ? 1 : 0;
            waited = Math.min(waited, world.time.now() - world.clusterCalmSince);
            if (waited > World.INTERVAL + YOUNG + SLACK) {
                String warning = instance.warnings.getOrDefault(row.id().toString(), "");
                boolean hasObstacle =
                        database.locked.contains(row.id())
                                || database.refused.contains(row.document());
                if (hasObstacle && warning.isEmpty()) {
                    violated(
                            "4: "
                                    + instance.process.label
                                    + " has not logged why "
                                    + row.id()
                                    + " waits");
                } else if (!hasObstacle && !warning.contains(" is held: ")) {
                    violated(
                            "5: "
                                    + instance.process.label
                                    + " has not numbered "
                                    + row.id()
                                    + ", which has no obstacle");
                }
            }
        }
        if (overdue > 0 && instance.numberer.summary().waiting() < overdue) {
            violated(
                    "4: "
                            + instance.process.label
                            + " counts fewer than the "
                            + overdue
                            + " waiting documents");
        }
    }

    /** Call it when all obstacles have been gone for a while, and all held rows are released. */
    void checkEnd() {
        Set<String> numbers = new HashSet<>();
        for (ModelDatabase database : world.databases) {
            for (Row row : database.rows().values()) {
                assertThat(row.isDue()).as("4: %s has no number in the end", row).isFalse();
                assertThat(
                                !row.isFinal()
                                        || announcedNumbers.containsKey(row.document())
                                        || excused.stream()
                                                .anyMatch(each -> each.endsWith(row.number())))
                        .as("5: %s was never announced", row)
                        .isTrue();
                numbers.add(row.number());
            }
        }
        counts.merge("documents", (long) announcedNumbers.size(), Long::sum);
        if (world.isHarmless() && !isHeldForEarlyGap) {
            checkGaps(numbers);
        }
    }

    /**
     * Until a table has a number, instances can disagree on its name, for one row at a time. If
     * that row cannot store its number for a while, it can draw again later, and keep the first.
     */
    private void checkGaps(Set<String> numbers) {
        for (Account account : world.cluster.everyAccount().toList()) {
            if (!numbers.contains(account.code())) {
                assertThat(
                                world.drawnWithoutAName.contains(account.code())
                                        || isSecondDrawOfAnEarlyRow(account))
                        .as("%s is a gap", account)
                        .isTrue();
                counts.merge("gaps among a table's first numbers", 1L, Long::sum);
            }
        }
    }

    /** Whether a row has drawn under two names, so that its table seems to have lost a number. */
    private boolean hasEarlyGap() {
        return world.cluster.accounts().stream()
                .filter(
                        account ->
                                account.isOpen()
                                        && world.drawnWithoutAName.contains(account.code()))
                .anyMatch(
                        account ->
                                rowsOfKey(account)
                                        .anyMatch(
                                                row ->
                                                        row.number() != null
                                                                && !row.number()
                                                                        .equals(account.code())));
    }

    private boolean isSecondDrawOfAnEarlyRow(Account gap) {
        return rowsOfKey(gap).anyMatch(row -> world.drawnWithoutAName.contains(row.number()));
    }

    private Stream<Row> rowsOfKey(Account account) {
        return world.databases.stream()
                .filter(database -> account.key().contains('@' + database.label))
                .flatMap(database -> database.rows().values().stream())
                .filter(
                        row ->
                                account.key().endsWith(":" + row.id())
                                        && account.series().equals(row.series()));
    }
}
