package io.nextval.server.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.testkit.Sql;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;

/** Documents of summarized numbers, in a restore and in a reconciliation. */
@Timeout(120)
@Tag("thorough")
final class SummarizedDocumentsIT {
    private static final String SOURCE = "jdbc:nextval:mem:SummarizedDocumentsIT";
    private static final String TARGET = SOURCE + "-target";
    private static final String NUMBERS = "SELECT * FROM nextval.numbers";

    /** The year 2025 is closed, and number 7 of 2026 was drawn in a second attempt. */
    private static final String DOCUMENTS =
            """
            on_date,number,key,state
            2025-12-30,1,z,settled
            2026-01-10,1,a,settled
            2026-01-12,3,b,settled
            2026-01-14,5,c,settled
            2026-01-16,7,d,settled
            2026-02-01,9,e,settled
            2026-02-02,11,f,settled
            """;

    @TempDir private static Path directory = Path.of("");

    @BeforeAll
    static void summarize() throws SQLException {
        Sql.execute(
                SOURCE,
                "CREATE SEQUENCE s INCREMENT 2 WITH ACCOUNTS PER YEAR KEEP KEYS '1 second' PROTECTED");
        for (String row : DOCUMENTS.lines().skip(1).toList()) {
            String[] cells = row.replace(",d,", ",d [attempt 2],").split(",", -1);
            String date = ", on_date => '" + cells[0] + "')";
            Sql.execute(SOURCE, "SELECT nextval('s', key => '" + cells[2] + "'" + date);
            Sql.execute(SOURCE, "SELECT settle('s', " + cells[1] + date);
        }
        Sql.execute(SOURCE, "ALTER SEQUENCE s CLOSE BEFORE '2026-01-01'");
        Sql.execute(SOURCE, "ALTER SEQUENCE s SUMMARIZE AFTER '1 second'");
        await().atMost(Duration.ofSeconds(60))
                .until(() -> Sql.rows(SOURCE, NUMBERS + " WHERE state <> 'summarized'").isEmpty());
        assertThat(Sql.rows(SOURCE, "SELECT count FROM nextval.numbers"))
                .containsExactlyInAnyOrder("1", "4", "2");
        Run.of("dump", SOURCE, "-o", directory.resolve("dump.sql").toString()).done();
    }

    @AfterEach
    void dropTarget() throws SQLException {
        drop(TARGET);
    }

    @AfterAll
    static void dropSource() throws SQLException {
        drop(SOURCE);
    }

    private static void drop(String url) throws SQLException {
        Sql.execute(url, "ALTER SEQUENCE IF EXISTS s NO PROTECTED");
        Sql.execute(url, "DROP SEQUENCE IF EXISTS s");
    }

    @Test
    void theyAddNothingAndNeedNoMargin() throws Exception {
        for (int i = 0; i < 2; i++) {
            assertThat(restore(DOCUMENTS).done().out())
                    .doesNotContain("without a document", "another date");
            assertUnchanged(TARGET);
        }
        assertThat(Sql.rows(TARGET, "SELECT nextval('s', on_date => '2026-03-01')"))
                .containsExactly("13");
        assertThat(Sql.failure(TARGET, "DROP SEQUENCE s").getMessage())
                .containsIgnoringCase("protected");
    }

    @Test
    void aReconciliationAddsNothing() throws Exception {
        List<String> before = Sql.rows(SOURCE, NUMBERS);
        Run run = reconcile(DOCUMENTS).done();

        assertThat(run.out() + run.err()).contains("new keys loaded: 0; already known: 7");
        assertThat(Sql.rows(SOURCE, NUMBERS)).isEqualTo(before);
        assertUnchanged(SOURCE);
        assertThat(reconcile(DOCUMENTS.replace(",b,", ",x,")).err())
                .contains("nothing was loaded", "1 to 7", "other keys");
    }

    @Test
    void theOldestMayBeArchived() throws Exception {
        assertThat(restore(DOCUMENTS.replaceAll(".*,[zab],.*\n", "")).done().out())
                .contains("settled numbers without a document: 3");
        assertUnchanged(TARGET);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    .*,b,.*\\n    | ''         | has settled number 3, which is on no document
                    .*,d,.*\\n    | ''         | has settled number 7, which is on no document
                    .*,e,.*\\n    | ''         | has settled number 9, which is on no document
                    .*,f,.*\\n    | ''         | has issued number 11, but its documents end at 9
                    2026.*\\n     | ''         | has issued numbers up to 11, but has no documents
                    ,b,           | ,x,        | numbers 1 to 7 of the period 2026 were drawn with other keys
                    2026-01-12    | 2026-01-13 | numbers 1 to 7 of the period 2026 were drawn for other dates
                    2026-01-12    | 2026-01-20 | is dated 2026-01-20, but its number was drawn for a date from 2026-01-10 to 2026-01-16
                    b,settled     | b,void     | is settled in the sequence, and void here
                    ,3,b          | ,4,b       | lies between two steps
                    ,3,b          | ,5,b       | has number 5 too
                    """)
    void aRestoreRefusesDamage(String pattern, String replacement, String message)
            throws Exception {
        Run run = restore(DOCUMENTS.replaceAll(pattern, replacement));

        assertThat(run.exitCode()).as(run.out() + run.err()).isOne();
        assertThat(run.err()).contains("nothing was written", message);
        assertThat(Sql.rows(TARGET, NUMBERS)).isEmpty();
    }

    private static void assertUnchanged(String url) throws SQLException {
        assertThat(Sql.rows(url, NUMBERS)).hasSize(3).hasSameElementsAs(Sql.rows(SOURCE, NUMBERS));
        assertThat(Sql.rows(url, "SELECT keys FROM nextval.sequence_usage")).containsExactly("0");
    }

    private static Run restore(String documents) throws IOException {
        return Run.of(
                "restore",
                TARGET,
                "--dump",
                directory.resolve("dump.sql").toString(),
                "--documents=s=" + write(documents));
    }

    private static Run reconcile(String documents) throws IOException {
        return Run.of("reconcile", SOURCE, "--sequence=s", "--documents=" + write(documents));
    }

    private static Path write(String documents) throws IOException {
        return Files.writeString(directory.resolve("s.csv"), documents);
    }
}
