package io.nextval.server.cli.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.server.cli.importing.ImportRun;
import io.nextval.testkit.Sql;
import io.nextval.timeouts.Timeouts;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Summarizing does not change the verdict of an audit. Each kind of table exists twice with the
 * same rows, and only the accounts of one twin are summarized.
 *
 * <p>The rows 1 to 30 are dated in March, and the rows 31 to 60 in April, except that row 35 is
 * dated back to March. The rows 61 to 90 have generated dates from May on, some back-dated and one
 * post-dated. Each row has the number of its id, up to row 60.
 */
@Timeout(300)
final class SummaryVerdictIT {
    private static final String CLUSTER = "jdbc:nextval:mem:SummaryVerdictIT";
    private static final String DATABASE = "jdbc:h2:mem:SummaryVerdictIT;DB_CLOSE_DELAY=-1";
    private static final long SEED = Long.getLong("nextval.seed", 1);
    private static final int CASES = Integer.getInteger("nextval.cases", 25);
    private static final int ROWS = 90;
    private static final LocalDate MARCH = LocalDate.of(2025, 3, 1);
    private static final String[] APRIL = {"--from=2025-04-01", "--to=2025-04-30"};
    private static final String UNDAMAGED = "SELECT 1";
    private static final String REPLACED =
            "UPDATE @ SET id = 500, token = '" + token(500) + "' WHERE id = 40";

    @TempDir private static Path directory = Path.of("");

    private enum Kind {
        KEYED(0),
        UNKEYED(ROWS),
        SWITCHED(45);

        /** The rows up to this id are numbered without a key. */
        final int keyless;

        Kind(int keyless) {
            this.keyless = keyless;
        }

        /** The name of both the table and its sequence. */
        String twin(boolean summarized) {
            return name().toLowerCase(Locale.ROOT) + (summarized ? "_summarized" : "_whole");
        }
    }

    /** How the audit gets the rows of a twin. */
    private interface Source {
        List<String> options(Kind kind, String twin) throws IOException;
    }

    private static final Source TABLE =
            (kind, twin) -> List.of(describe(twin, kind != Kind.UNKEYED));
    private static final Source KEYS_AND_IDS =
            query("COALESCE(token, CAST(id AS VARCHAR))", "TRUE");
    private static final Source EXPORT = SummaryVerdictIT::export;

    /** The prefix of the first keys of the switched table, which its summaries do not show. */
    private static String lostPrefix = "";

    private static List<String> export(Kind kind, String twin) throws IOException {
        List<String> options = new ArrayList<>(KEYS_AND_IDS.options(kind, twin));
        if (kind == Kind.SWITCHED) {
            options.add("--key-prefix=" + lostPrefix);
        }
        return options;
    }

    private static Source query(String key, String condition) {
        return (kind, twin) ->
                List.of(
                        "--sequence=" + twin,
                        "--documents=" + DATABASE,
                        "--query=SELECT code, issued AS on_date, %s AS \"key\" FROM %s WHERE %s"
                                .formatted(key, twin, condition));
    }

    @BeforeAll
    static void numberAndSummarize() throws Exception {
        for (Kind kind : Kind.values()) {
            number(kind, kind.twin(true), " KEEP KEYS '1 second'");
            if (kind == Kind.SWITCHED) {
                String first =
                        "SELECT key FROM nextval.numbers WHERE number = 1 AND sequence_name = '%s'";
                lostPrefix =
                        Sql.rows(CLUSTER, first.formatted(kind.twin(true)))
                                .get(0)
                                .replaceFirst(":1$", "");
            }
            Sql.execute(
                    CLUSTER, "ALTER SEQUENCE " + kind.twin(true) + " SUMMARIZE AFTER '1 second'");
        }
        for (Kind kind : Kind.values()) {
            number(kind, kind.twin(false), "");
        }
        String whole =
                "SELECT number FROM nextval.numbers WHERE state <> 'summarized' AND sequence_name LIKE '%summarized'";
        await().atMost(Duration.ofSeconds(Timeouts.seconds(90)))
                .until(() -> Sql.rows(CLUSTER, whole).isEmpty());
    }

    /** The numbering takes waiting rows by date, so a row is out of order only in a later run. */
    private static void number(Kind kind, String twin, String options) throws Exception {
        Sql.execute(
                CLUSTER,
                "CREATE SEQUENCE %s PER YEAR FORMAT 'INV-{YYYY}-{N}' WITH ACCOUNTS%s"
                        .formatted(twin, options));
        Sql.execute(
                DATABASE,
                "CREATE TABLE %s (id BIGINT PRIMARY KEY, token VARCHAR(36), issued DATE, code VARCHAR(20))"
                        .formatted(twin));
        Random random = new Random(SEED);
        for (int id = 1; id <= ROWS; id++) {
            boolean keyed = id > kind.keyless;
            Sql.execute(
                    DATABASE,
                    "INSERT INTO %s VALUES (%d, NULLIF('%s', ''), '%s', NULL)"
                            .formatted(twin, id, keyed ? token(id) : "", date(id, random)));
            boolean endsRun = List.of(34, 45, 60, 70, 80, ROWS).contains(id);
            if (endsRun && !keyed) {
                KeylessHistory.number(
                        CLUSTER, Path.of(describe(twin, false).replace("--table-file=", "")));
            } else if (endsRun) {
                ImportRun run =
                        ImportRun.command("number", CLUSTER, "--once", describe(twin, keyed));
                assertThat(run.exitCode()).as(run.out() + run.err()).isZero();
            }
        }
        Sql.execute(DATABASE, "CREATE TABLE %1$s_intact AS SELECT * FROM %1$s".formatted(twin));
    }

    private static LocalDate date(int id, Random random) {
        if (id == 35 || id == 70) {
            return id == 35 ? LocalDate.of(2025, 3, 31) : LocalDate.of(2025, 12, 20);
        } else if (id <= 60) {
            return MARCH.plusDays(id <= 30 ? id - 1 : id);
        }
        return MARCH.plusDays(61 + Math.max(0, 3L * (id - 61) - (random.nextInt(6) == 0 ? 20 : 0)));
    }

    private static String token(int id) {
        return new UUID(1, id).toString();
    }

    private static String describe(String twin, boolean keyed) throws IOException {
        return "--table-file="
                + Files.write(
                        directory.resolve(twin + ".table"),
                        List.of(
                                "database = " + DATABASE,
                                "sequence = " + twin,
                                "table = " + twin,
                                "number-column = code",
                                "date-column = issued",
                                keyed ? "key-column = token" : ""));
    }

    @AfterAll
    static void drop() throws SQLException {
        Sql.execute(DATABASE, "DROP ALL OBJECTS");
        for (String name : Sql.rows(CLUSTER, "SELECT name FROM nextval.sequences")) {
            Sql.execute(CLUSTER, "DROP SEQUENCE " + name);
        }
    }

    /** Runs a statement on the intact rows of a twin, for whose table {@code @} stands. */
    private static void damage(String twin, String statement) throws SQLException {
        Sql.execute(
                DATABASE,
                ("DELETE FROM @; INSERT INTO @ SELECT * FROM @_intact; " + statement)
                        .replace("@", twin));
    }

    private static ImportRun audit(
            Kind kind, boolean summarized, Source source, String damage, String... options)
            throws Exception {
        String twin = kind.twin(summarized);
        damage(twin, damage);
        return ImportRun.command(
                Stream.of(
                                List.of("audit", CLUSTER, "--waiting-seconds=0"),
                                source.options(kind, twin),
                                List.of(options))
                        .flatMap(List::stream)
                        .toArray(String[]::new));
    }

    /** Returns the report on the summarized twin. */
    private static String assertBothExitWith(
            int exitCode, Kind kind, Source source, String damage, String... options)
            throws Exception {
        ImportRun whole = audit(kind, false, source, damage, options);
        assertThat(whole.exitCode()).as(whole.out() + whole.err()).isEqualTo(exitCode);
        ImportRun summarized = audit(kind, true, source, damage, options);
        assertThat(summarized.exitCode())
                .as(summarized.out() + summarized.err())
                .isEqualTo(exitCode);
        return summarized.out();
    }

    /**
     * A digest cannot always show where in its range the damage is. If the scope cuts that range,
     * the audit fails although the damage is outside the scope, and names the scope that decides.
     */
    @ParameterizedTest
    @EnumSource
    void generatedDamageGivesTheSameExitCode(Kind kind) throws Exception {
        Random random = new Random(SEED * 31 + kind.keyless);
        List<Integer> agreed = new ArrayList<>();
        for (int i = 0; i < CASES; i++) {
            String damage = anyDamage(random);
            String[] scope = scope(random);
            Source source = random.nextInt(3) == 0 ? EXPORT : TABLE;
            ImportRun whole = audit(kind, false, source, damage, scope);
            ImportRun summarized = audit(kind, true, source, damage, scope);
            String what =
                    "seed %d, case %d: %s %s%n%s%s%s"
                            .formatted(
                                    SEED,
                                    i,
                                    damage,
                                    List.of(scope),
                                    whole.out(),
                                    summarized.out(),
                                    summarized.err());
            if (summarized.exitCode() == whole.exitCode()) {
                assertThat(whole.exitCode()).as(what).isIn(0, damage.equals(UNDAMAGED) ? 0 : 1);
                agreed.add(whole.exitCode());
            } else {
                assertThat(summarized.exitCode()).as(what).isOne();
                assertThat(summarized.out()).as(what).contains("outside the scope;", "--from");
                assertThat(audit(kind, false, source, damage).exitCode()).as(what).isOne();
            }
        }
        assertThat(agreed).as("seed " + SEED).contains(0, 1).hasSizeGreaterThan(CASES * 2 / 3);
    }

    private static String anyDamage(Random random) {
        int id = 1 + random.nextInt(ROWS);
        int other = 1 + random.nextInt(ROWS);
        String where = " WHERE id = " + id;
        return switch (random.nextInt(10)) {
            case 0 -> "DELETE FROM @" + where;
            case 1 -> "DELETE FROM @ WHERE id BETWEEN %d AND %d".formatted(id, id + 4);
            case 2 -> "UPDATE @ SET issued = '" + MARCH.plusDays(other * 2L) + "'" + where;
            case 3 -> "UPDATE @ SET id = 500, token = '" + token(500) + "'" + where;
            case 4 ->
                    "UPDATE @ t SET code = (SELECT code FROM @_intact WHERE id = %d - t.id) WHERE id IN (%d, %d)"
                            .formatted(id + other, id, other);
            case 5 -> "INSERT INTO @ SELECT 500, '" + token(500) + "', issued, code FROM @" + where;
            case 6 -> "UPDATE @ SET code = code || 'a'" + where;
            case 7 -> "UPDATE @ SET code = 'INV-2025-900'" + where;
            default -> UNDAMAGED;
        };
    }

    private static String[] scope(Random random) {
        LocalDate month = MARCH.plusMonths(random.nextInt(5));
        LocalDate day = MARCH.plusDays(random.nextInt(140));
        return switch (random.nextInt(4)) {
            case 0 -> new String[0];
            case 1 -> new String[] {"--from=" + day, "--to=" + day.plusDays(random.nextInt(60))};
            default -> new String[] {"--from=" + month, "--to=" + month.plusMonths(1).minusDays(1)};
        };
    }

    @ParameterizedTest
    @EnumSource
    void eachMonthOfCorrectRowsPasses(Kind kind) throws Exception {
        for (int month = 0; month < 5; month++) {
            String from = "--from=" + MARCH.plusMonths(month);
            String to = "--to=" + MARCH.plusMonths(month + 1).minusDays(1);
            assertThat(assertBothExitWith(0, kind, TABLE, UNDAMAGED, from, to))
                    .contains("The documents agree with the accounts.");
        }
        assertThat(assertBothExitWith(0, kind, EXPORT, UNDAMAGED)).contains("keys: " + ROWS);
    }

    @Test
    void deletedRowsFailTheirMonthAndNoOther() throws Exception {
        String deletion = "DELETE FROM @ WHERE id BETWEEN 40 AND 44";

        assertThat(assertBothExitWith(1, Kind.KEYED, TABLE, deletion, APRIL))
                .contains("discrepancies: 5.", "INV-2025-40", "INV-2025-44");
        assertBothExitWith(0, Kind.KEYED, TABLE, deletion, "--to=2025-03-30");
    }

    @ParameterizedTest
    @EnumSource
    void anotherRowBehindANumberIsADiscrepancy(Kind kind) throws Exception {
        assertThat(assertBothExitWith(1, kind, TABLE, REPLACED))
                .containsPattern(
                        kind == Kind.SWITCHED
                                ? "keys not compared +31 +60"
                                : "different key .* summarized numbers 31 to 60")
                .doesNotContainPattern("different key .*INV-2025-31");
        assertBothExitWith(1, kind, EXPORT, REPLACED);
        assertThat(assertBothExitWith(0, kind, TABLE, REPLACED, "--ignore-keys"))
                .containsPattern("Not compared: .*the keys of");
    }

    @Test
    void anExportOfOneMonthNamesTheScopeThatItLacks() throws Exception {
        Source april = query("token", "MONTH(issued) = 4");

        ImportRun run = audit(Kind.KEYED, true, april, REPLACED, APRIL);

        assertThat(run.exitCode()).as(run.out()).isOne();
        assertThat(run.out()).contains("undecided", "--from 2025-03-31 --to 2025-04-30");
    }

    @Test
    void theIdsOfAKeyedTableAreNoWrongKeys() throws Exception {
        assertThat(assertBothExitWith(0, Kind.KEYED, query("id", "TRUE"), UNDAMAGED))
                .containsPattern("Not compared: .*the keys of");
    }

    @Test
    void idsWhosePrefixIsLostAreUndecided() throws Exception {
        ImportRun run = audit(Kind.SWITCHED, true, KEYS_AND_IDS, UNDAMAGED);

        assertThat(run.exitCode()).as(run.out()).isOne();
        assertThat(run.out()).contains("discrepancies: 0;", "undecided: 60", "--key-prefix");
    }

    @Test
    void aReconciliationComparesTheSameDigestAndWarns() throws Exception {
        String table = describe(Kind.UNKEYED.twin(true), false);
        for (String damage : List.of(UNDAMAGED, REPLACED)) {
            damage(Kind.UNKEYED.twin(true), damage);

            ImportRun run = ImportRun.command("reconcile", CLUSTER, table);

            String text = run.out() + run.err();
            assertThat(run.exitCode()).as(text).isZero();
            assertThat(text.contains("31 to 60 of the period 2025 were drawn with other keys"))
                    .as(text)
                    .isEqualTo(damage.equals(REPLACED));
        }
    }

    @Test
    void aDescriptionWithoutItsKeyColumnProvesNothing() throws Exception {
        Source keyless = (kind, twin) -> List.of(describe(twin, false));

        assertThat(assertBothExitWith(1, Kind.KEYED, keyless, REPLACED)).contains("key-column");
    }

    @Test
    void aRowWithoutAKeyOrADateHidesNoDamage() throws Exception {
        assertBothExitWith(
                1, Kind.KEYED, query("CASEWHEN(id = 41, NULL, token)", "TRUE"), REPLACED);
        assertBothExitWith(1, Kind.KEYED, TABLE, "UPDATE @ SET token = NULL WHERE id = 41");
        assertBothExitWith(1, Kind.KEYED, TABLE, "UPDATE @ SET issued = NULL WHERE id <= 30");
    }
}
