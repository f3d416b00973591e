package io.nextval.server.cli.audit;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.cli.backup.Run;
import io.nextval.server.cli.backup.StoredState;
import io.nextval.testkit.Sql;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** {@code nextval audit} and {@code nextval reconcile} on documents in CSV files. */
@Timeout(120)
final class AuditIT {
    private static final String URL = "jdbc:nextval:mem:AuditIT";
    private static final String HOSTILE = "=1+1<script>,\"x\"";
    private static final String DOCUMENTS =
            "series,code\nacme,25-1\nacme,26-1\nacme,26-3\nbeta,26-1\n";

    private static Connection keptOpen;
    @TempDir private Path directory = Path.of("");

    @BeforeAll
    static void start() throws SQLException {
        keptOpen = DriverManager.getConnection(URL);
        StoredState.run(
                URL,
                "CREATE SEQUENCE plain",
                "CREATE SEQUENCE inv WITH ACCOUNTS WITH SERIES PER YEAR FORMAT '{YY}-{N}'",
                draw("acme", "2025-12-31", "a"),
                draw("acme", "2026-01-05", "b"),
                draw("acme", "2026-02-05", "c"),
                draw("acme", "2026-03-05", "d"),
                draw("beta", "2026-01-05", "e"),
                draw("beta", "2026-01-06", "f"),
                "SELECT settle('inv', key => ARRAY['a', 'b', 'd', 'e'], series => ARRAY['acme', 'acme', 'acme', 'beta'])",
                "SELECT void('inv', key => 'c', series => 'acme', reason => '" + HOSTILE + "')",
                "SELECT advance('inv', 10, 'paper forms', series => 'acme', on_date => '2026-01-01')");
    }

    private static String draw(String series, String date, String key) {
        return "SELECT nextcode('inv', series => '%s', on_date => '%s', key => '%s')"
                .formatted(series, date, key);
    }

    @AfterAll
    static void stop() throws SQLException {
        keptOpen.close();
    }

    private static Run audit(String... options) {
        return Run.of(
                Stream.concat(Stream.of("audit", URL, "--sequence=inv"), Stream.of(options))
                        .toArray(String[]::new));
    }

    private String file(String text) throws IOException {
        return Files.writeString(directory.resolve("documents.csv"), text).toString();
    }

    private static List<String> words(Run run) {
        return run.out().lines().map(line -> line.strip().replaceAll(" +", " ")).toList();
    }

    @Test
    void totalsEachCounterAndExplainsEveryGap() {
        Run run = audit().done();
        assertThat(words(run))
                .containsSequence(
                        "series period first text last text first number last number settled void open skipped",
                        "acme 2025 25-1 25-1 1 1 1 0 0 0",
                        "acme 2026 26-1 26-10 1 10 2 1 0 7",
                        "beta 2026 26-1 26-2 1 2 1 0 1 0",
                        "total 4 1 1 7");
        assertThat(run.out())
                .contains(HOSTILE, "paper forms")
                .doesNotContain("26-3", "Discrepancies");
        assertThat(audit("--all").done().out()).contains("26-3");
    }

    @Test
    void reportsASeriesAndARangeOfDates() {
        Run run = audit("--series=acme", "--from=2026-01-01", "--to=2026-02-28").done();
        assertThat(words(run)).contains("acme 2026 26-1 26-2 1 2 1 1 0 0");
        assertThat(run.out()).doesNotContain("beta", "25-1");
    }

    @Test
    void theVerdictTellsNoGapsFromExplainedOnes() throws IOException {
        assertThat(words(audit("--to=2025-12-31", "--documents", file(DOCUMENTS)).done()))
                .contains(
                        "No gaps: 1 settled. The documents agree with the accounts as far as they were compared. Not compared: the dates of 1 document; the keys of 1 document; the states of the rows, which all count as issued.",
                        "Rows outside the scope, which were not compared: 3.");
        assertThat(audit("--series=acme", "--format=html").done().out())
                .containsSubsequence(
                        "Every gap is explained: 3 settled, 1 void, 7 skipped. No documents were compared.",
                        "Summary",
                        "total",
                        "Legend");
        assertThat(audit("--series=beta").done().out())
                .contains("Not every number is accounted for: 1 settled, 1 open.");
    }

    @Test
    void aJumpWithoutAnAccountIsNoCleanVerdict() {
        StoredState.run(
                URL,
                "CREATE SEQUENCE step WITH ACCOUNTS INCREMENT 5",
                "SELECT nextval('step') FROM generate_series(1, 2)",
                "SELECT settle('step', 1, 6)",
                "ALTER SEQUENCE step INCREMENT 1");

        assertThat(Run.of("audit", URL, "--sequence=step").done().out())
                .contains("unrecorded jumps: 1", "no account between 1 and 6");
    }

    @Test
    void textsOfUsersStayTextInCsvAndHtml() throws IOException {
        assertThat(audit("--format=csv").done().out()).contains(",\"'=1+1<script>,\"\"x\"\"\",");
        Path html = directory.resolve("report.html");
        audit("-o", html.toString()).done();
        assertThat(Files.readString(html)).contains("=1+1&lt;script&gt;").doesNotContain("<script");
    }

    @Test
    void matchingDocumentsAndAYoungOpenNumberAreNoDiscrepancy() throws IOException {
        assertThat(audit("--documents", file(DOCUMENTS)).done().out())
                .contains("Documents: 4; discrepancies: 0.");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "acme,26-1 | acme,26-1~acme,26-1 | duplicate",
                "acme,26-1 | acme,26-1~gamma,26-1 | document without an account",
                "acme,26-1 | acme,26-1~acme,26-5 | document without an account",
                "acme,26-1 | acme,26-1~acme,26/1 | document without an account",
                "acme,26-1~ | '' | settled number without a document",
                "acme,26-1 | acme,26-1~acme,26-2 | void number on a document"
            })
    void findsEachKindOfDiscrepancy(String row, String instead, String problem) throws IOException {
        Run run =
                audit(
                        "--format=csv",
                        "--documents",
                        file(
                                DOCUMENTS.replace(
                                        row.replace('~', '\n'), instead.replace('~', '\n'))));
        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.out().lines().filter(line -> line.startsWith("discrepancy")))
                .singleElement()
                .asString()
                .contains("," + problem + ",");
    }

    @Test
    void findsAnOldOpenNumber() throws IOException {
        Run run = audit("--open-minutes=0", "--documents", file(DOCUMENTS));
        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(words(run)).anyMatch(line -> line.startsWith("beta 2026 old open number 26-2"));
    }

    @Test
    void wrongInputIsNoCleanReport() throws IOException {
        Map<String, Run> runs =
                Map.of(
                        "has no series",
                        audit("--series=Acme"),
                        "would overwrite",
                        audit("--documents", file(DOCUMENTS), "-o", file(DOCUMENTS)),
                        ".csv for a spreadsheet",
                        audit("-o", directory.resolve("r.xlsx").toString()),
                        "keeps no accounts",
                        Run.of("audit", URL, "--sequence=plain"),
                        "there is no sequence",
                        Run.of("audit", URL, "--sequence=nothing"),
                        "2026-03-31",
                        audit("--from=31.3.2026"),
                        "cannot read the file",
                        audit("--documents=nothing.csv"),
                        "--query",
                        audit("--documents=jdbc:postgresql://localhost/shop"),
                        "the header series",
                        audit("--documents", file("code\n26-1\n")));
        runs.forEach(
                (words, run) -> {
                    assertThat(run.err()).contains(words);
                    assertThat(run.exitCode()).isEqualTo(2);
                    assertThat(run.out()).isEmpty();
                });
    }

    @Test
    void reconcileBringsBackOpenAndVoidKeys() throws IOException, SQLException {
        StoredState.run(
                URL,
                "CREATE SEQUENCE back WITH ACCOUNTS FORMAT 'R{N}'",
                "SELECT advance('back', 5, 'lost')");
        assertThat(
                        Run.of(
                                        "reconcile",
                                        URL,
                                        "--sequence=back",
                                        "--documents",
                                        file("key,number,state\nc,3,void\n"))
                                .err())
                .contains("add --state-column");
        String rows = file("key,code,status,why\na,R1,settled,\nb,R2,open,\nc,R3,void,cancelled\n");
        for (int i = 0; i < 2; i++) {
            Run.of(
                            "reconcile",
                            URL,
                            "--sequence=back",
                            "--documents",
                            rows,
                            "--state-column=status",
                            "--reason-column=why")
                    .done();
        }
        assertThat(
                        Sql.rows(
                                URL,
                                "SELECT number, key, state, reason FROM nextval.numbers WHERE sequence_name = 'back' ORDER BY number"))
                .containsExactly(
                        "1|a|settled|", "2|b|open|", "3|c|void|cancelled", "4||skipped|lost");
        assertThat(Sql.rows(URL, "SELECT settle('back', key => 'b')")).containsExactly("1");
    }
}
