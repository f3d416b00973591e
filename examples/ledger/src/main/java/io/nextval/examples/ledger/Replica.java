package io.nextval.examples.ledger;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Balances, as they are after the entries 1 to n. A transfer that is not covered is refused, so the
 * order decides what the balances are.
 */
final class Replica {
    static final List<String> ACCOUNTS = List.of("alice", "bob", "carol", "dan");
    private static final long AT_FIRST = 100;
    private static final String GAPS =
            """
            SELECT number, last_number, state FROM nextval.numbers
             WHERE sequence_name = 'entry' AND state IN ('void', 'skipped') AND number > ?
            """;

    /** A void number or a skipped range: numbers that have no entry. */
    private record Gap(long last, boolean skipped) {}

    private final Path entries;
    private final Map<String, Long> balances = new TreeMap<>();
    private long applied;
    private int voids;
    private long skipped;
    private int refused;

    Replica(Path entries) {
        this.entries = entries;
        ACCOUNTS.forEach(account -> balances.put(account, AT_FIRST));
    }

    /** Applies all entries up to which nothing can change any more. */
    void catchUp(Connection nextval) throws SQLException, IOException {
        long last = settled(nextval);
        Map<Long, Gap> gaps = gapsAfter(nextval, applied);
        while (applied < last) {
            long number = applied + 1;
            Gap gap = gaps.get(number);
            if (gap == null) {
                apply(Files.readString(entries.resolve(Long.toString(number))));
            } else if (gap.skipped()) {
                skipped += gap.last() - applied;
            } else {
                voids++;
            }
            applied = gap == null ? number : gap.last();
        }
    }

    /** The number up to which none is open; 0 if there is none yet. */
    private static long settled(Connection nextval) throws SQLException {
        try (Statement statement = nextval.createStatement();
                ResultSet row = statement.executeQuery("SELECT settled('entry')")) {
            row.next();
            return row.getLong(1);
        }
    }

    /** The gaps after a number, by their first numbers. */
    private static Map<Long, Gap> gapsAfter(Connection nextval, long number) throws SQLException {
        try (PreparedStatement statement = nextval.prepareStatement(GAPS)) {
            statement.setLong(1, number);
            Map<Long, Gap> gaps = new HashMap<>();
            try (ResultSet row = statement.executeQuery()) {
                while (row.next()) {
                    boolean skipped = row.getString("state").equals("skipped");
                    gaps.put(row.getLong("number"), new Gap(row.getLong("last_number"), skipped));
                }
            }
            return gaps;
        }
    }

    private void apply(String entry) {
        String[] word = entry.split(" ", 4);
        long amount = Long.parseLong(word[3]);
        if (balances.getOrDefault(word[1], 0L) < amount) {
            refused++;
            return;
        }
        balances.merge(word[1], -amount, Long::sum);
        balances.merge(word[2], amount, Long::sum);
    }

    @Override
    public String toString() {
        return "%d numbers, %d void, %d skipped, %d refused, %s"
                .formatted(applied, voids, skipped, refused, balances);
    }
}
