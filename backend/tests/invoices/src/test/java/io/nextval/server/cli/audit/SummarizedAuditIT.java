package io.nextval.server.cli.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import static java.util.Objects.requireNonNull;

import io.nextval.server.auditreport.AuditReport;
import io.nextval.server.auditreport.ReportFormat;
import io.nextval.server.auditreport.ReportScope;
import io.nextval.server.cli.backup.Run;
import io.nextval.server.cli.backup.StoredState;
import io.nextval.server.cli.backup.live.Definitions;
import io.nextval.server.cli.documents.source.DocumentColumns;
import io.nextval.server.cli.documents.source.DocumentSource;
import io.nextval.server.cli.documents.source.DocumentSources;
import io.nextval.server.cli.terminal.Streams;
import io.nextval.sql.error.SqlState;
import io.nextval.sql.model.Days;
import io.nextval.sql.model.QualifiedName;
import io.nextval.sql.model.SequenceDefinition;
import io.nextval.testkit.Sql;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Reader;
import java.io.StringWriter;
import java.io.Writer;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * {@code nextval audit} on summarized accounts. The sequence inv has the ranges 1 to 9 and 11 to 30
 * in March, and 31 to 60 in April, where number 40 is dated back to March. The sequence whole has
 * the same accounts without summaries.
 */
@Timeout(120)
final class SummarizedAuditIT {
    private static final String URL = "jdbc:nextval:mem:SummarizedAuditIT";
    private static final String SUMMARIZE = " KEEP KEYS '1 second' SUMMARIZE AFTER '1 second'";
    private static final String YEARLY = " WITH ACCOUNTS PER YEAR FORMAT '{YY}-{N}'";
    private static final String HEADER = "code,date,key\n";
    private static final String UUID = "A0EEBC99-9C0B-4EF8-BB6D-6BB9BD380A1";
    private static final String AGREE = "The documents agree with the accounts";

    private static Connection keptOpen;
    @TempDir private static Path directory = Path.of("");

    @BeforeAll
    static void start() throws Exception {
        keptOpen = DriverManager.getConnection(URL);
        StoredState.run(
                URL,
                "CREATE SEQUENCE inv" + YEARLY + SUMMARIZE,
                "CREATE SEQUENCE whole" + YEARLY,
                "CREATE SEQUENCE ordered" + YEARLY + " WITH DATES IN ORDER" + SUMMARIZE,
                "CREATE SEQUENCE daily WITH ACCOUNTS PER YEAR FORMAT '{YY}{MM}{DD}-{N}'"
                        + SUMMARIZE,
                "CREATE SEQUENCE down WITH ACCOUNTS INCREMENT -5 MAXVALUE 100 START 100"
                        + SUMMARIZE,
                "CREATE SEQUENCE back" + YEARLY + " KEEP KEYS '1 second'");
        for (String sequence : List.of("inv", "whole")) {
            for (int number = 1; number <= 60; number++) {
                String key = number == 11 ? "k11 [attempt 2]" : "k" + number;
                draw(sequence, date(number), key);
                run(
                        number == 10
                                ? "SELECT void('"
                                        + sequence
                                        + "', key => 'k10', reason => 'cancelled')"
                                : settle(sequence, key));
            }
        }
        for (int number = 1; number <= 20; number++) {
            for (String sequence : List.of("ordered", "daily")) {
                draw(sequence, date(number), "k" + number);
                run(settle(sequence, "k" + number));
            }
        }
        for (int i = 0; i < 4; i++) {
            run("SELECT nextcode('down', key => '" + UUID + i + "')");
            run(settle("down", UUID + i));
        }
        restoreWithAndWithoutDates();
        for (String sequence : List.of("inv", "ordered", "daily", "down", "back")) {
            awaitSummaries(sequence);
        }
    }

    /** Numbers 1 and 2 are drawn, 3 and 4 reconciled with their dates, and 5 and 6 without. */
    private static void restoreWithAndWithoutDates() throws Exception {
        for (int number = 1; number <= 2; number++) {
            draw("back", date(number), "k" + number);
            run(settle("back", "k" + number));
        }
        run("SELECT advance('back', 6, 'lost', on_date => '2026-03-02')");
        for (String rows :
                List.of(HEADER + row(3) + row(4), "code,key,item\n26-5,k5,Glue\n26-6,k6,Glue\n")) {
            Run.of("reconcile", URL, "--sequence=back", "--documents", file(rows)).done();
        }
        run("ALTER SEQUENCE back SUMMARIZE AFTER '1 second'");
    }

    @AfterAll
    static void stop() throws SQLException {
        keptOpen.close();
    }

    private static void run(String sql) throws SQLException {
        try (Statement statement = keptOpen.createStatement()) {
            statement.execute(sql);
        }
    }

    private static void draw(String sequence, LocalDate date, String key) throws SQLException {
        run("SELECT nextcode('%s', on_date => '%s', key => '%s')".formatted(sequence, date, key));
    }

    private static String settle(String sequence, String key) {
        return "SELECT settle('%s', key => '%s')".formatted(sequence, key);
    }

    private static void awaitSummaries(String sequence) {
        String sql =
                "SELECT number FROM nextval.numbers WHERE state = 'settled' AND sequence_name = '"
                        + sequence
                        + "'";
        await().atMost(Duration.ofSeconds(60)).until(() -> Sql.rows(URL, sql).isEmpty());
    }

    private static LocalDate date(int number) {
        return number == 40
                ? LocalDate.of(2026, 3, 30)
                : number <= 30 ? LocalDate.of(2026, 3, number) : LocalDate.of(2026, 4, number - 30);
    }

    private static String row(int number) {
        return "26-" + number + "," + date(number) + ",k" + number + "\n";
    }

    private static String rows(int first, int last) {
        return IntStream.rangeClosed(first, last)
                .filter(number -> number != 10)
                .mapToObj(SummarizedAuditIT::row)
                .collect(Collectors.joining("", HEADER, ""));
    }

    private static String file(String text) throws IOException {
        return Files.writeString(directory.resolve("d.csv"), text).toString();
    }

    private static Run report(String sequence, String... options) {
        return Run.of(
                Stream.concat(Stream.of("audit", URL, "--sequence=" + sequence), Stream.of(options))
                        .toArray(String[]::new));
    }

    private static Run audit(String sequence, String documents, String... options)
            throws IOException {
        return report(
                sequence,
                Stream.concat(Stream.of("--documents=" + file(documents)), Stream.of(options))
                        .toArray(String[]::new));
    }

    private static String words(Run run) {
        return run.out().replaceAll(" +", " ");
    }

    /** The problem and the number of each discrepancy in a CSV report. */
    private static List<String> discrepancies(Run run) {
        return run.out()
                .lines()
                .filter(line -> line.startsWith("discrepancy"))
                .map(line -> line.split(",", -1))
                .map(cells -> (cells[3] + " " + cells[5]).strip())
                .sorted()
                .toList();
    }

    private static List<String> totals(Run run) {
        return run.out().lines().filter(line -> line.matches("(summary|undecided),.*")).toList();
    }

    @Test
    void correctDocumentsAgreeAndTheReportSaysWhatIsGone() throws IOException {
        assertThat(audit("inv", rows(1, 60)).done().out())
                .contains(
                        "Every gap is explained: 59 settled, 1 void. " + AGREE,
                        "texts: 59; dates: 59; keys: 59.",
                        "Summarized numbers, which count as settled: 59. Who drew")
                .doesNotContain("not compared", "undecided");
        assertThat(audit("inv", rows(1, 60).replaceAll(",.*", "")).done().out())
                .contains(
                        "texts: 59; dates: 0; keys: 0.",
                        "dates were not compared, because documents have no date: 3 (1 to 9 of 2026; 11 to 30 of 2026; 31 to 60 of 2026).",
                        "keys were not compared, because documents have no key: 3");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "26-15,2026-03-15,k15~ | '' | settled number without a document 15 | among the summarized numbers 11 to 30",
                "k15~ | k15~26-15,2026-03-16,other~ | duplicate 15 | has number 15 too",
                "15,2026-03-15 | 15,2026-03-16 | different date 15 | dated 2026-03-16, but the number was drawn for 2026-03-15",
                "15,2026-03-15 | 15,2026-07-01 | different date 15 | dated 2026-07-01, but the number was drawn for 2026-03-15",
                "15,k15~26-16,2026-03-16 | 16,k15~26-16,2026-03-15 | different date | digest of the summarized numbers 11 to 30",
                "k15~ | other~ | different key | digest of the summarized numbers 11 to 30",
                "k60~ | other~ | different key 60 | drawn with the key k60"
            })
    void findsEachKindOfDiscrepancy(String part, String instead, String problem, String detail)
            throws IOException {
        Run run =
                audit(
                        "inv",
                        rows(1, 60).replace(part.replace('~', '\n'), instead.replace('~', '\n')),
                        "--format=csv");
        assertThat(discrepancies(run)).containsExactly(problem);
        assertThat(run.out()).contains(detail);
        assertThat(run.exitCode()).isEqualTo(1);
    }

    @Test
    void namesEachMissingNumberAndEachImpossibleDate() throws IOException {
        Run run = audit("inv", rows(1, 50).replace("2026-04-05", "2026-05-05"), "--format=csv");
        assertThat(discrepancies(run))
                .hasSize(11)
                .contains(
                        "different date 35",
                        "settled number without a document 51",
                        "settled number without a document 60");
        assertThat(run.err())
                .contains(
                        "dates were not compared, because documents are missing: 1 (31 to 60 of 2026)");
    }

    @Test
    @Tag("thorough")
    @Tag("nightly")
    void anyScopeGivesTheResultOfWholeAccountsIfAllDocumentsAreGiven() throws IOException {
        long seed = Long.getLong("nextval.seed", 1);
        Random random = new Random(seed);
        for (int i = 0; i < 40; i++) {
            int number = 11 + random.nextInt(50);
            String changed =
                    row(number)
                            .replace(
                                    date(number).toString(),
                                    date(1).plusDays(random.nextInt(70)).toString());
            String documents =
                    rows(1, 60)
                            .replace(
                                    row(number),
                                    List.of(row(number), "", changed, changed).get(i % 4));
            LocalDate from = date(1).plusDays(random.nextInt(50));
            // A missing document hides the keys of its range, even if it is outside the scope.
            String[] options = {
                "--format=csv",
                "--from=" + from,
                "--to=" + from.plusDays(random.nextInt(40)),
                "--ignore-keys=" + (i % 4 == 1)
            };
            Run whole = audit("whole", documents, options);
            Run summarized = audit("inv", documents, options);
            String what = "seed " + seed + ", " + Arrays.toString(options) + "\n" + documents;
            assertThat(discrepancies(summarized)).as(what).isEqualTo(discrepancies(whole));
            assertThat(summarized.exitCode()).as(what).isEqualTo(whole.exitCode());
            assertThat(totals(summarized)).as(what).isEqualTo(totals(whole));
        }
    }

    @Test
    void aMonthNeedsADocumentThatIsDatedBackIntoAnotherOnlyForTheKeys() throws IOException {
        String april = rows(31, 60).replace(row(40), "");
        Run run = audit("inv", april, "--from=2026-04-01");
        assertThat(run.exitCode()).isOne();
        assertThat(run.out()).contains("keys not compared", "--from 2026-03-30 --to 2026-04-30");
        assertThat(audit("inv", april, "--from=2026-04-01", "--ignore-keys").done().out())
                .contains("No gaps: 29 settled. " + AGREE);
        assertThat(
                        discrepancies(
                                audit(
                                        "inv",
                                        april.replace(row(45), ""),
                                        "--from=2026-04-01",
                                        "--format=csv")))
                .containsExactly("settled number without a document 45");
    }

    @Test
    void numbersThatMayLieOutsideTheScopeFailTheAudit() throws IOException {
        Run run =
                audit(
                        "inv",
                        rows(11, 20).replace(row(15), ""),
                        "--from=2026-03-11",
                        "--to=2026-03-20");
        assertThat(run.exitCode()).isOne();
        assertThat(words(run))
                .contains(
                        "The audit has failed; discrepancies: 0; summarized numbers that are undecided: 11.",
                        "--from 2026-03-11 --to 2026-03-30",
                        "no document 15 15 1 may lie outside",
                        "no document 21 30 10 may lie outside")
                .doesNotContain(AGREE);
        assertThat(run.err()).contains("undecided: 11");
    }

    @Test
    void datesInOrderProveThatAMissingNumberIsInTheScope() throws IOException {
        assertThat(
                        discrepancies(
                                audit(
                                        "ordered",
                                        rows(1, 9).replace(row(5), ""),
                                        "--to=2026-03-09",
                                        "--format=csv")))
                .containsExactly("settled number without a document 5");
    }

    @Test
    void keysThatTheAccountsLackFailWithAndWithoutSummaries() throws Exception {
        run("CREATE SEQUENCE keyless WITH ACCOUNTS KEEP KEYS '1 second'");
        run("SELECT nextval('keyless')");
        run("SELECT settle('keyless', 1)");
        assertThat(discrepancies(audit("keyless", "number,key\n1,k1\n", "--format=csv")))
                .containsExactly("unknown key 1");

        run("ALTER SEQUENCE keyless SUMMARIZE AFTER '1 second'");
        awaitSummaries("keyless");

        assertThat(discrepancies(audit("keyless", "number,key\n1,k1\n", "--format=csv")))
                .containsExactly("unknown key 1");
    }

    @Test
    void aReportWithoutDocumentsShowsRanges() {
        assertThat(words(report("inv").done()))
                .contains("2026 26-1 26-60 1 60 59 1 0 0")
                .doesNotContain("26-31");
        assertThat(report("inv", "--all", "--format=csv").done().out())
                .startsWith(report("whole", "--format=csv").out().lines().findFirst().orElseThrow())
                .containsPattern(
                        "number,,2026-01-01,,26-31,31,60,30,.*,summarized,.*dated 2026-03-30 to 2026-04-30; digest of dates \\p{XDigit}{16}; digest of keys \\p{XDigit}{16}");
        assertThat(report("inv", "--to=2026-03-31", "--format=csv").done().out())
                .contains("undecided,,2026-01-01,partly in the scope,,31,60,30,");
        assertThat(report("inv", "--from=2026-05-01").done().out())
                .contains("There are no numbers in the scope.");
        assertThat(report("inv", "--format=html").done().out()).contains("<dt>summarized");
        assertThat(report("whole", "--format=html").done().out().replace(URL, ""))
                .doesNotContainIgnoringCase("summarized");
    }

    @Test
    void aTextWithADayIsComparedThroughTheDigest() throws IOException {
        String texts =
                IntStream.rangeClosed(1, 20)
                        .mapToObj(n -> (260_300 + n) + "-" + n + "\n")
                        .collect(Collectors.joining("", "code\n", ""));
        assertThat(audit("daily", texts).done().out()).contains("texts: 20;");
        Run run = audit("daily", texts.replace("260307-7", "260308-7"), "--format=csv");
        assertThat(discrepancies(run)).containsExactly("document without an account 7");
        assertThat(run.out()).contains("issued as 260307-7");
        assertThat(audit("daily", "code\n260407-7\n").out())
                .contains("its text is of another date");
    }

    @Test
    void followsTheStepOfARangeAndTheSpellingOfItsKeys() throws IOException {
        String rows =
                IntStream.range(0, 4)
                        .mapToObj(i -> (100 - 5 * i) + "," + UUID + i + "\n")
                        .collect(Collectors.joining("", "number,key\n", ""));
        assertThat(audit("down", rows).done().out())
                .contains("No gaps: 4 settled. " + AGREE, "keys: 4.");
        assertThat(discrepancies(audit("down", rows.replace("\n90,", "\n91,"), "--format=csv")))
                .containsExactly(
                        "document without an account 91", "settled number without a document 90");
        assertThat(audit("down", "number\n1\n", "--to=2020-01-01", "--format=csv").out())
                .doesNotContain("settled number without");
    }

    @Test
    void anAccountThatWasRestoredWithoutADateHasNoDifferentDate() throws IOException {
        assertThat(audit("back", rows(1, 6)).done().out()).contains("No gaps: 6 settled. " + AGREE);
        assertThat(
                        discrepancies(
                                audit(
                                        "back",
                                        rows(1, 6).replace("1,2026-03-01", "1,2026-03-02"),
                                        "--format=csv")))
                .containsExactly("different date 1");
    }

    @Test
    void settledDoesNotAnnounceASummarizedRangeAsSkipped() throws SQLException {
        try (Statement statement = keptOpen.createStatement();
                ResultSet row = statement.executeQuery("SELECT settled('down')")) {
            assertThat(row.next()).isTrue();
            assertThat(row.getLong(1)).isEqualTo(85);
            assertThat((Throwable) statement.getWarnings()).isNull();
        }
    }

    @Test
    void aRangeThatGrowsOverEarlierPagesReplacesTheirAccounts() throws Exception {
        run("CREATE SEQUENCE race" + YEARLY + " KEEP KEYS '1 second'");
        for (int number = 1; number <= 9; number++) {
            draw("race", date(number), "k" + number);
            run(settle("race", "k" + number));
        }
        AtomicInteger queries = new AtomicInteger();
        // Twelve refusals halve the page of 20,000 rows to 4.
        String report =
                auditThrough(
                        "race",
                        rows(1, 9),
                        sql -> {
                            if (sql.contains("FROM nextval.numbers")
                                    && queries.incrementAndGet() <= 12) {
                                throw new SQLException(
                                        "the result is too large", SqlState.PROGRAM_LIMIT);
                            } else if (sql.contains("FROM nextval.numbers")
                                    && queries.get() == 15) {
                                run("ALTER SEQUENCE race SUMMARIZE AFTER '1 second'");
                                awaitSummaries("race");
                                run("ALTER SEQUENCE race NO SUMMARIZE");
                            }
                        });
        assertThat(queries).hasValue(15);
        assertThat(report).contains("No gaps: 9 settled. " + AGREE, "which count as settled: 9.");
    }

    @Test
    void aNumberThatIsSettledAndSummarizedDuringTheAuditIsNotMissing() throws Exception {
        run("CREATE SEQUENCE late" + YEARLY + SUMMARIZE);
        draw("late", date(1), "k1");
        run(settle("late", "k1"));
        String report =
                auditThrough(
                        "late",
                        rows(1, 1),
                        sql -> {
                            if (sql.contains("FROM nextval.numbers")) {
                                draw("late", date(2), "k2");
                                run(settle("late", "k2"));
                                awaitSummaries("late");
                            }
                        });
        assertThat(report)
                .contains("discrepancies: 0;", "undecided: 1.", "run it again")
                .doesNotContain(AGREE);
    }

    private interface BeforeQuery {
        void run(String sql) throws SQLException;
    }

    /** Audits through a connection that lets the test act before each prepared query. */
    private static String auditThrough(String sequence, String documents, BeforeQuery before)
            throws Exception {
        InvocationHandler handler =
                (proxy, method, arguments) -> {
                    if (method.getName().equals("prepareStatement")) {
                        before.run((String) arguments[0]);
                    }
                    try {
                        return method.invoke(keptOpen, arguments);
                    } catch (InvocationTargetException e) {
                        throw requireNonNull(e.getCause());
                    }
                };
        Connection cluster =
                (Connection)
                        Proxy.newProxyInstance(
                                SummarizedAuditIT.class.getClassLoader(),
                                new Class<?>[] {Connection.class},
                                handler);
        QualifiedName name = new QualifiedName("public", sequence);
        SequenceDefinition definition = requireNonNull(Definitions.of(keptOpen, name));
        ReportScope scope =
                new ReportScope(
                        name,
                        definition.numbering(),
                        "",
                        Days.NONE,
                        Days.NONE,
                        ZoneOffset.UTC,
                        false);
        PrintWriter silent = new PrintWriter(Writer.nullWriter());
        Streams streams = new Streams(new BufferedReader(Reader.nullReader()), silent, silent);
        try (Audit audit =
                new Audit(
                        cluster, definition, scope, Duration.ofHours(1), Duration.ZERO, streams)) {
            AuditReport report =
                    audit.run(
                            new DocumentSources.Given(
                                    List.of(
                                            new DocumentSource.File(
                                                    Path.of(file(documents)), null)),
                                    DocumentColumns.USUAL,
                                    Set.of()),
                            KeyOptions.USUAL,
                            false,
                            null);
            StringWriter text = new StringWriter();
            report.write(ReportFormat.TEXT, audit.now(), text);
            return text.toString();
        }
    }
}
