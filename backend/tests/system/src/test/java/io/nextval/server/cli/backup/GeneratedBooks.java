package io.nextval.server.cli.backup;

import io.nextval.testkit.Sql;

import java.sql.SQLException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;

/**
 * A generated history of the sequence s: an application draws, stores, cancels and loses numbers,
 * and a dump is taken on the way. The history has a closed year, an idle, an unused and a late
 * tenant.
 */
final class GeneratedBooks {

    private static final List<String> TENANTS = List.of("001", "Müller AG", "acme");

    final boolean accounts;
    final boolean series;
    final boolean yearly;
    final boolean codes;
    final boolean keys;

    /** The stored documents, oldest first. */
    final List<Row> rows = new ArrayList<>();

    /** The counters whose last number before the dump was lost, and that stored none after it. */
    final Set<String> endInAGap = new HashSet<>();

    /**
     * The {@link #digits} with which each open counter must continue, by the arguments that select
     * it.
     */
    final Map<String, Long> next = new TreeMap<>();

    private final String cluster;
    private final Random random;
    private boolean dumped;

    /**
     * @param known whether the dump has its number, in a period that is open
     */
    record Row(
            String counter,
            String tenant,
            String text,
            LocalDate date,
            String key,
            boolean known) {}

    /** The bits of {@code kind} choose the options of the sequence, and the columns. */
    GeneratedBooks(String cluster, Random random, int kind, Runnable dump) throws SQLException {
        this.cluster = cluster;
        this.random = random;
        accounts = (kind & 1) == 0;
        series = (kind & 2) == 0;
        yearly = (kind & 4) == 0;
        codes = random.nextBoolean();
        keys = random.nextInt(4) > 0;
        Sql.execute(
                cluster,
                "CREATE SEQUENCE s START "
                        + (random.nextBoolean() ? 1 : 1001)
                        + (accounts ? " WITH ACCOUNTS" : "")
                        + (series ? " WITH SERIES" : "")
                        + (yearly ? " PER YEAR" : "")
                        + (!codes ? "" : yearly ? " FORMAT '{YYYY}{N:4}'" : " FORMAT 'R-{N}'"));
        LocalDate date = LocalDate.of(2025, 12, 1);
        issue("acme", date.minusYears(1));
        issue("idle", date);
        if (yearly) {
            Sql.execute(cluster, "ALTER SEQUENCE s CLOSE BEFORE '2025-01-01'");
        }
        if (series) {
            Sql.execute(
                    cluster, "SELECT setval('s', 5000, false" + arguments("unused", date) + ")");
        }
        int beforeDump = 12 + random.nextInt(8);
        for (int i = 0; i < 30; i++) {
            if (i == beforeDump) {
                dump.run();
                dumped = true;
                issue("007", date);
            }
            issue(TENANTS.get(i < 3 ? i : random.nextInt(3)), date);
            date = date.plusDays(random.nextInt(4));
        }
    }

    /** One number in ten is not stored. With accounts, most of those are voided. */
    private void issue(String tenant, LocalDate date) throws SQLException {
        String key = new UUID(random.nextLong(), random.nextLong()).toString();
        String counter = arguments(tenant, date.withDayOfYear(1));
        String text =
                Sql.rows(
                                cluster,
                                "SELECT nextcode('s'"
                                        + arguments(tenant, date)
                                        + (keys ? ", key => '" + key + "')" : ")"))
                        .get(0);
        String which = "code => '" + text + "'" + (series ? ", series => '" + tenant + "'" : "");
        boolean known = !dumped && !(yearly && date.getYear() < 2025);
        boolean stored = random.nextInt(10) > 0;
        if (known || (dumped && stored)) {
            next.put(counter, digits(text) + 1);
        }
        if (stored) {
            rows.add(new Row(counter, tenant, text, date, key, known));
            endInAGap.remove(counter);
            if (accounts) {
                Sql.execute(
                        cluster, "SELECT settle('s', " + (codes ? which : text + counter) + ")");
            }
            return;
        }
        boolean voided = accounts && random.nextInt(4) > 0;
        if (voided) {
            Sql.execute(
                    cluster,
                    "SELECT void('s', "
                            + (codes
                                    ? which + ", reason => 'cancelled'"
                                    : text + ", 'cancelled'" + counter)
                            + ")");
        }
        if (known && (!voided || rows.stream().noneMatch(row -> row.counter.equals(counter)))) {
            endInAGap.add(counter);
        }
    }

    static long digits(String text) {
        return Long.parseLong(text.replace("R-", ""));
    }

    private String arguments(String tenant, LocalDate date) {
        return (series ? ", series => '" + tenant + "'" : "")
                + (yearly ? ", on_date => '" + date + "'" : "");
    }

    /**
     * The header and the rows. A column that the application does not use has a header that no
     * command reads.
     */
    List<List<String>> table(List<Row> some) {
        List<List<String>> table = new ArrayList<>();
        table.add(
                new ArrayList<>(
                        List.of(
                                "item",
                                series ? "series" : "shop",
                                codes ? "code" : "number",
                                "date",
                                keys ? "key" : "id")));
        some.forEach(
                row ->
                        table.add(
                                new ArrayList<>(
                                        List.of(
                                                "Nails",
                                                row.tenant,
                                                row.text,
                                                row.date.toString(),
                                                row.key))));
        return table;
    }

    /** Whether the dump shows that documents are missing, and not merely archived. */
    boolean dumpReveals(List<Row> kept) {
        for (Row lost : rows) {
            List<Integer> others =
                    kept.stream()
                            .filter(row -> row.counter.equals(lost.counter))
                            .map(rows::indexOf)
                            .toList();
            int at = rows.indexOf(lost);
            if (lost.known
                    && !others.contains(at)
                    && (others.stream().allMatch(i -> i < at)
                            || (accounts && others.stream().anyMatch(i -> i < at)))) {
                return true;
            }
        }
        return false;
    }
}
