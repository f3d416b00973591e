package io.nextval.server.cli.audit;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.cli.backup.Run;
import io.nextval.server.cli.backup.StoredState;
import io.nextval.server.config.ServerVersion;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.stream.Stream;

/** The verdict of an audit claims no more than was compared, and the report names its sources. */
@Timeout(120)
final class AuditVerdictIT {
    private static final String URL = "jdbc:nextval:mem:AuditVerdictIT";
    private static final String AGREE = "The documents agree with the accounts.";

    private static Connection keptOpen;
    @TempDir private static Path directory = Path.of("");

    @BeforeAll
    static void start() throws SQLException {
        keptOpen = DriverManager.getConnection(URL);
        StoredState.run(
                URL,
                "CREATE SEQUENCE inv WITH ACCOUNTS PER YEAR FORMAT 'R{YYYY}-{N}'",
                "SELECT nextcode('inv', on_date => '2026-03-17', key => 'k')",
                "SELECT settle('inv', key => 'k')");
    }

    @AfterAll
    static void stop() throws SQLException {
        keptOpen.close();
    }

    private static Path file(String rows) throws IOException {
        return Files.writeString(directory.resolve("rows.csv"), rows);
    }

    private static Run audit(String sequence, String... options) {
        return Run.of(
                Stream.concat(Stream.of("audit", URL, "--sequence=" + sequence), Stream.of(options))
                        .toArray(String[]::new));
    }

    private static Run compare(String rows) throws IOException {
        return audit("inv", "--documents=" + file(rows));
    }

    private static String verdict(Run run) {
        return run.out().lines().skip(1).findFirst().orElse(run.err());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"Invoice Date", "*InvoiceDate", "issued_on", "Date of issue", "Belegdatum"})
    void comparesTheDatesUnderAUsualHeader(String header) throws IOException {
        Run run = compare("Due Date," + header + ",code\n2026-03-17,2027-01-04,R2026-1\n");

        assertThat(run.out()).contains("different date", "dated 2027-01-04");
        assertThat(run.exitCode()).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Due Date,code\n2027-01-04,R2026-1\n",
                "Invoice Date,Belegdatum,code\n2026-03-17,2027-01-04,R2026-1\n",
                "issued,code\nyes,R2026-1\n"
            })
    void saysInTheVerdictThatItFoundNoDates(String rows) throws IOException {
        assertThat(verdict(compare(rows).done()))
                .contains("Not compared: the dates of 1 document")
                .doesNotContain(AGREE);
    }

    @Test
    void leavesOutTheDraftsOfAnExportThatHaveAPlaceholder() throws IOException {
        String rows = "code,date,customer\n%s,,Birch Ltd\nR2026-1,2026-03-17,Alder Ltd\n";
        String leftOut = "rows without a number, such as drafts";

        assertThat(compare(rows.formatted("/")).done().out()).contains(leftOut);
        String drafts = "--documents=" + file(rows.formatted("New"));
        assertThat(audit("inv", drafts).exitCode()).isEqualTo(2);
        assertThat(audit("inv", drafts, "--placeholder=New").done().out()).contains(leftOut);
        String bare = "--documents=" + file("number,date\n0,\n1,2026-03-17\n");
        assertThat(audit("inv", bare, "--placeholder='0'").done().out()).contains(leftOut);
        assertThat(audit("inv", "--placeholder=New").err()).contains("applies only to");
    }

    @Test
    void namesEverythingElseThatItDidNotCompare() throws IOException {
        assertThat(verdict(compare("code,date,key,state\nR2026-1,2026-03-17,k,settled\n").done()))
                .isEqualTo("No gaps: 1 settled. " + AGREE);
        Path rows = file("number,date\n1,2026-03-17\n1,2026-03-17\n,2026-03-18\n");

        assertThat(verdict(audit("inv", "--documents=" + rows, "--line-items").done()))
                .contains(
                        "the texts of 1 document",
                        "the keys of 1 document",
                        "the states of the rows",
                        "1 row without a number",
                        "1 row that only --line-items tells from a duplicate")
                .doesNotContain(AGREE, "dates");
    }

    @Test
    void theHelpListsTheOrdinaryOptionsFirst() {
        assertThat(Run.of("audit", "--help").done().out())
                .containsSubsequence(
                        "Common options:",
                        "--table-file",
                        "--from",
                        "--output",
                        "Other options:",
                        "--all");
    }

    @Test
    void aGreaterIncrementHidesNoGap() {
        StoredState.run(
                URL,
                "CREATE SEQUENCE g WITH ACCOUNTS",
                "SELECT nextval('g') FROM generate_series(1, 2)",
                "ALTER SEQUENCE g INCREMENT 50",
                "SELECT nextval('g') FROM generate_series(1, 2)",
                "SELECT settle('g', 1, 2, 52, 102)");

        Run run = audit("g").done();

        assertThat(verdict(run))
                .startsWith("Not every number is accounted for: 4 settled; unrecorded jumps: 1.")
                .contains("steps of 50");
        assertThat(run.out()).contains("no account between 2 and 52");
    }

    @Test
    void aSmallerIncrementHidesNoGapWithinARange() {
        StoredState.run(
                URL,
                "CREATE SEQUENCE r WITH ACCOUNTS INCREMENT 10",
                "SELECT advance('r', 21, 'paper')",
                "ALTER SEQUENCE r INCREMENT 1");

        assertThat(audit("r").done().out())
                .contains("unrecorded jumps: 1", "from 1 to 21 are in steps of 10");
    }

    @ParameterizedTest
    @ValueSource(strings = {"text", "csv", "html"})
    void everyFormatDisclosesARestoreAndItsSources(String format) throws Exception {
        String name = "restored_" + format;
        String dump = directory.resolve(name + ".sql").toString();
        StoredState.run(
                URL,
                "CREATE SEQUENCE " + name + " WITH ACCOUNTS FORMAT 'A{N}'",
                "SELECT nextcode('" + name + "')",
                "SELECT settle('" + name + "', 1)");
        Run.of("dump", URL, "-o", dump).done();
        Path rows = file("code\nA1\nA2\nA3\n");
        String documents = "--documents=" + name + "=" + rows;
        String target = URL + "-" + format;
        try (Connection restored = DriverManager.getConnection(target)) {
            Run.of("restore", target, "--dump", dump, documents, "--margin=*=1000").done();

            assertThat(Run.of("audit", target, documents, "--format=" + format).done().out())
                    .contains(
                            "No gaps: 3 settled.",
                            "The accounts of 2 numbers come from documents",
                            format.equals("csv")
                                    ? "restored,,,,,2,3,2,"
                                    : "Numbers whose accounts come from documents",
                            "SHA-256 "
                                    + HexFormat.of()
                                            .formatHex(
                                                    MessageDigest.getInstance("SHA-256")
                                                            .digest(Files.readAllBytes(rows))),
                            "Format: 'A{N}'",
                            "User: ",
                            "nextval " + ServerVersion.current(),
                            "node of version " + restored.getMetaData().getDatabaseProductVersion())
                    .containsPattern("Cluster: \\p{XDigit}{8}-\\p{XDigit}{4}-");
        }
    }

    /** The cluster itself serves as the database. */
    @Test
    void statesItsQueryAndNamesARowByItsIdOrContent() {
        String rows = " 'R2026-' || (number + 4) AS code FROM nextval.numbers WHERE key = 'k'";

        assertThat(audit("inv", "--documents=" + URL, "--query=SELECT 42 AS id," + rows).out())
                .contains("SELECT 42 AS id," + rows, "(id=42): the number was not drawn");
        assertThat(audit("inv", "--documents=" + URL, "--query=SELECT 7 AS total," + rows).out())
                .contains("(code=R2026-5, total=7): the number was not drawn");
    }
}
