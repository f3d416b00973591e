package io.nextval.server.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.server.cli.backup.GeneratedBooks.Row;
import io.nextval.testkit.Sql;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Restores and audits generated histories with damaged documents. Whatever the dump can reveal must
 * end in the right result or a refusal. {@code -Dnextval.seed} and {@code -Dnextval.histories}
 * choose the histories.
 */
@Timeout(1_200)
@Tag("thorough")
@Tag("nightly")
final class DamagedDocumentsIT {

    private static final String SOURCE = "jdbc:nextval:mem:DamagedDocumentsIT";
    private static final String TARGET = SOURCE + "-target";

    private final long seed = Long.getLong("nextval.seed", 1);
    private final Map<String, Integer> outcomes = new TreeMap<>();

    private record Export(String csv, List<String> options) {}

    /** The exit code of the audit for each file of the current history. */
    private final Map<Export, Integer> audits = new LinkedHashMap<>();

    @TempDir private Path directory = Path.of("");

    @Test
    void damageEndsInTheRightResultOrARefusal() throws Exception {
        for (long history = seed;
                history < seed + Integer.getInteger("nextval.histories", 8);
                history++) {
            Random random = new Random(new SplittableRandom(history).nextLong());
            GeneratedBooks books =
                    new GeneratedBooks(
                            SOURCE,
                            random,
                            (int) history,
                            () -> Run.of("dump", SOURCE, "-o", path("dump.sql")).done());
            checkUndamaged(books, "seed " + history);
            for (ExportDamage damage : ExportDamage.values()) {
                if (damage.appliesTo(books)) {
                    check(books, damage, random, "seed " + history + ", " + damage);
                }
            }
            if (books.accounts) {
                checkSummarized("seed " + history);
            }
            Sql.execute(SOURCE, "DROP SEQUENCE s");
        }
        outcomes.forEach(
                (outcome, count) ->
                        System.out.println("seed " + seed + ": " + outcome + ": " + count));
        assertThat(outcomes)
                .containsKeys(
                        "harmless damage: exact",
                        "other damage: refused",
                        "duplicate: refused",
                        "audit of other damage: exit 1",
                        "audit of summaries: exit 0",
                        "audit of summaries: exit 1");
    }

    /** Summaries must not change the exit code of any audit. */
    private void checkSummarized(String what) throws Exception {
        Sql.execute(SOURCE, "ALTER SEQUENCE s KEEP KEYS '1 second' SUMMARIZE AFTER '1 second'");
        await().atMost(Duration.ofSeconds(60))
                .until(
                        () ->
                                Sql.rows(
                                                SOURCE,
                                                "SELECT number FROM nextval.numbers WHERE state = 'settled'")
                                        .isEmpty());
        for (Map.Entry<Export, Integer> whole : audits.entrySet()) {
            Files.writeString(directory.resolve("s.csv"), whole.getKey().csv());
            Run run = audit(whole.getKey().options());
            count("audit of summaries: exit " + run.exitCode());
            assertThat(run.exitCode())
                    .as(what + "\n" + whole.getKey() + run.out() + run.err())
                    .isEqualTo(whole.getValue());
        }
        audits.clear();
    }

    private void checkUndamaged(GeneratedBooks books, String what) throws Exception {
        String csv = write(books.table(books.rows));
        String outcome = restore(books, false, List.of());
        count("undamaged: " + outcome);
        // A year without any document counts as archived.
        assertThat(outcome)
                .as(what)
                .isIn(books.endInAGap.isEmpty() ? List.of("exact") : List.of("refused", "margin"));
        if (books.accounts) {
            audits.put(new Export(csv, List.of()), audit(List.of()).done().exitCode());
        }
    }

    private void check(GeneratedBooks books, ExportDamage damage, Random random, String what)
            throws Exception {
        List<Row> kept = damage.keep(books.rows, random);
        List<List<String>> table = books.table(kept);
        damage.apply(table, random);
        String csv = write(table);
        String file = what + "\n" + csv;
        boolean complete = damage.isHarmless() || damage.isDuplicate();
        String outcome = restore(books, complete && !books.endInAGap.isEmpty(), damage.options());
        if (damage.isDuplicate()) {
            count("duplicate: " + outcome);
            assertThat(outcome).as(file).isEqualTo("refused");
        } else if (damage.isHarmless()) {
            count("harmless damage: " + outcome);
            assertThat(outcome).as(file).isEqualTo("exact");
        } else if (kept.size() < books.rows.size() && !books.dumpReveals(kept)) {
            count("lost rows that the dump cannot reveal: " + outcome);
        } else {
            count("other damage: " + outcome);
            assertThat(outcome).as(file).isIn("exact", "refused", "margin");
        }
        if (books.accounts) {
            Run run = audit(damage.options());
            audits.put(new Export(csv, damage.options()), run.exitCode());
            count(
                    "audit of "
                            + (damage.isHarmless() ? "harmless" : "other")
                            + " damage: exit "
                            + run.exitCode());
            assertThat(run.exitCode())
                    .as(file + run.out() + run.err())
                    .isIn(exitCodes(books, damage, table));
        }
    }

    /** Cells in the wrong column may be unreadable, or not be read at all. */
    private static List<Integer> exitCodes(
            GeneratedBooks books, ExportDamage damage, List<List<String>> table) {
        if (damage == ExportDamage.STRAY_QUOTES) {
            return List.of(2);
        } else if (damage.isHarmless()
                || audited(table, books).equals(audited(books.table(books.rows), books))) {
            return List.of(0);
        }
        return switch (damage) {
            case SWAPPED_COLUMNS, SHIFTED_COLUMNS, TEXT_AS_NUMBER -> List.of(1, 2);
            default -> List.of(1);
        };
    }

    private static List<List<String>> audited(List<List<String>> table, GeneratedBooks books) {
        return Stream.of("series", "code", "number", "key", books.yearly ? "date" : "")
                .map(table.get(0)::indexOf)
                .filter(at -> at >= 0)
                .map(at -> table.stream().map(row -> row.get(at)).toList())
                .toList();
    }

    private Run audit(List<String> options) {
        return Run.of(
                Stream.concat(
                                Stream.of(
                                        "audit",
                                        SOURCE,
                                        "--sequence=s",
                                        "--documents",
                                        path("s.csv")),
                                options.stream())
                        .toArray(String[]::new));
    }

    private String restore(GeneratedBooks books, boolean acceptMissing, List<String> options)
            throws SQLException {
        List<String> command =
                new ArrayList<>(
                        List.of(
                                "restore",
                                TARGET,
                                "--dump",
                                path("dump.sql"),
                                "--documents=s=" + path("s.csv")));
        command.addAll(options);
        command.addAll(acceptMissing ? List.of("--accept=missing") : List.of());
        Run run = Run.of(command.toArray(String[]::new));
        if (run.exitCode() != 0) {
            assertThat(run.err()).containsAnyOf("nothing was written", "Nothing was changed");
            assertThat(Sql.rows(TARGET, "SELECT name FROM nextval.sequences")).isEmpty();
            return "refused";
        }
        String outcome = compare(books, run.out().contains("counters of old periods"));
        Sql.execute(TARGET, "DROP SEQUENCE s");
        return outcome;
    }

    /** Draws with each stored key, and looks at the next number of each counter. */
    private static String compare(GeneratedBooks books, boolean marginAnnounced)
            throws SQLException {
        String outcome = marginAnnounced ? "margin" : "exact";
        for (Map.Entry<String, Long> counter : books.next.entrySet()) {
            long next =
                    GeneratedBooks.digits(
                            Sql.rows(TARGET, "SELECT peekcode('s'" + counter.getKey() + ")")
                                    .get(0));
            if (next < counter.getValue()) {
                return "duplicate";
            } else if (next > counter.getValue() && !marginAnnounced) {
                outcome = "jump";
            }
        }
        for (Row row : books.keys && outcome.equals("exact") ? books.rows : List.<Row>of()) {
            if (!Sql.rows(
                            TARGET,
                            "SELECT nextcode('s', key => '" + row.key() + "'" + row.counter() + ")")
                    .equals(List.of(row.text()))) {
                return "lost key";
            }
        }
        return outcome;
    }

    private String write(List<List<String>> table) throws IOException {
        String csv =
                table.stream()
                        .map(row -> String.join(";", row) + "\r\n")
                        .collect(Collectors.joining());
        Files.writeString(directory.resolve("s.csv"), csv);
        return csv;
    }

    private String path(String file) {
        return directory.resolve(file).toString();
    }

    private void count(String outcome) {
        outcomes.merge(outcome, 1, Integer::sum);
    }
}
