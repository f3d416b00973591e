package io.nextval.server.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.testkit.Sql;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;

/** {@code nextval restore} and {@code nextval import} into a cluster that has sequences. */
@Timeout(120)
final class RestoreInUseIT {
    private static final String URL = "jdbc:nextval:mem:RestoreInUseIT";
    private static final String OTHER = "jdbc:nextval:mem:RestoreInUseIT-other";
    private static final String DAY = "2026-12-30";

    @TempDir private Path directory = Path.of("");
    private Invoices invoices = new Invoices(directory);

    @BeforeEach
    void backUp() throws SQLException {
        invoices = new Invoices(directory);
        StoredState.run(
                URL,
                Invoices.CREATE + " PROTECTED",
                "CREATE SEQUENCE ids",
                "CREATE SEQUENCE idle INCREMENT 50",
                "SELECT nextval('ids')");
        invoices.issue(URL, "acme", DAY);
        invoices.dump(URL);
        invoices.issue(URL, "acme", DAY);
    }

    @AfterEach
    void dropAll() throws SQLException {
        Invoices.dropAll(URL, OTHER);
    }

    @ParameterizedTest
    @ValueSource(strings = {"margin", "documents", "import"})
    void leavesAloneWhatTheClusterHasKept(String way) throws Exception {
        StoredState.run(
                URL,
                "DROP SEQUENCE ids",
                "ALTER SEQUENCE idle INCREMENT 1",
                "ALTER SEQUENCE inv FORMAT 'FA{YYYY}-{N}' FROM '2027-01-01'");

        Run run =
                switch (way) {
                    case "margin" -> invoices.restore(URL);
                    case "documents" -> invoices.restore(URL, invoices.documents(false));
                    default -> Run.of("import", "--from", invoices.dumpFile(), "--to", URL);
                };

        assertThat(run.done().out())
                .containsPattern("public.inv .*left alone: this cluster has kept it");
        assertThat(invoices.issue(URL, "acme", DAY)).isEqualTo("INV-2026-0003");
        assertThat(invoices.issue(URL, "beta", DAY)).isEqualTo("INV-2026-0001");
        assertThat(Sql.next(URL, "idle")).isEqualTo(1);
        assertThat(Sql.next(URL, "ids")).isEqualTo(10_000_002);
    }

    @Test
    void theVerdictSaysFirstWhetherThereIsAnythingToDo() {
        assertThat(Invoices.verdict(invoices.restore(URL).done()))
                .startsWith("Verdict: no action is needed.");

        Run run = invoices.restore(OTHER, "--margin=*=1000").done();

        assertThat(Invoices.verdict(run)).startsWith("Verdict: action is needed");
        assertThat((run.out() + run.err()).lines().map(String::strip))
                .filteredOn(line -> line.matches("(?i)(warning|action):.*"))
                .isNotEmpty()
                .allMatch(
                        line ->
                                line.matches(
                                        "(?i)(warning|action): (check|load|set|if clients) .*"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "DROP SEQUENCE ids; CREATE SEQUENCE ids START 5",
                "ALTER SEQUENCE ids RESTART",
                "ALTER SEQUENCE ids LOADING"
            })
    void aSequenceThatIsAnotherOneOrBehindOrUnfinishedIsNotKept(String statements)
            throws Exception {
        StoredState.run(URL, statements.split("; ", -1));

        invoices.restore(URL).done();

        assertThat(Sql.next(URL, "ids")).isEqualTo(10_000_002);
    }

    /** No dump up to release 0.4.0 has ids, so those depend on the same rule. */
    @Test
    void recognizesTheFirstSequenceOfASlotWithoutItsId() throws Exception {
        StoredState.run(URL, "CREATE SEQUENCE stays", "CREATE SEQUENCE replaced");
        // With any other margin, every sequence of ids has a line.
        Run.of("dump", URL, "-o", invoices.dumpFile(), "--margin=0").done();
        assertThat(Files.readString(Path.of(invoices.dumpFile())))
                .doesNotContain("-- Sequence: public stays", "-- Sequence: public replaced");
        StoredState.run(URL, "DROP SEQUENCE replaced", "CREATE SEQUENCE replaced");

        invoices.restore(URL, "--margin=500").done();

        assertThat(Sql.next(URL, "stays")).isEqualTo(1);
        assertThat(Sql.next(URL, "replaced")).isEqualTo(501);
    }

    @Test
    void anotherClusterHasKeptNothingAlthoughItsSequenceHasTheSameId() throws Exception {
        String name = "only_here";
        for (String url : new String[] {URL, OTHER}) {
            StoredState.run(url, "CREATE SEQUENCE " + name, "SELECT nextval('" + name + "')");
        }
        invoices.dump(URL);

        invoices.restore(OTHER, "--margin=*=1000").done();

        assertThat(Sql.next(OTHER, name)).isEqualTo(10_000_002);
    }

    @Test
    void aSequenceThatIsBehindItsDocumentsIsNotLeftAlone() throws Exception {
        Sql.execute(URL, "SELECT nextval('ids')");
        Path rows = Files.writeString(directory.resolve("ids.csv"), "number\n1\n2\n3\n");

        invoices.restore(URL, "--documents=ids=" + rows).done();

        assertThat(Sql.next(URL, "ids")).isEqualTo(4);
    }

    @Test
    void theTextOfAnEarlierSystemDoesNotCountAgainstAKeptSequence() throws Exception {
        Path rows =
                Files.writeString(
                        directory.resolve("old.csv"),
                        "series,on_date,code\nacme,2019-01-02,OLD 7\n");

        Run run = invoices.restore(URL, invoices.documents(false), "--documents=inv=" + rows);

        assertThat(Invoices.verdict(run.done())).startsWith("Verdict: no action is needed.");
    }

    @Test
    void restoresOnlyTheSequencesThatAreNamed() throws Exception {
        invoices.restore(OTHER, "--include=id*", "--schema=public").done();

        assertThat(Sql.rows(OTHER, "SELECT name FROM nextval.sequences"))
                .containsExactlyInAnyOrder("ids", "idle");
        assertThat(invoices.restore(OTHER, "--include=idz").err())
                .contains("select no sequence of the dump");
        assertThat(invoices.restore(OTHER, "--exclude=inv", invoices.documents(true)).err())
                .contains("public.inv has documents, but");

        invoices.restore(OTHER, "--include=inv", invoices.documents(true)).done();

        assertThat(invoices.issue(OTHER, "acme", DAY)).isEqualTo("INV-2026-0003");
    }

    @Test
    void theVerdictHasThePositionsOfTheCluster() throws Exception {
        String documents = invoices.documents(true);
        assertThat(Invoices.verdict(invoices.restore(OTHER, documents).done()))
                .contains("continues without a margin", "next number: 3");
        Invoices.dropAll(OTHER);
        invoices.restore(OTHER, "--margin=*=1000").done();
        Sql.execute(OTHER, "ALTER SEQUENCE inv NEW COUNTERS SKIP 0");

        for (Run run :
                new Run[] {
                    invoices.restore(OTHER, documents, "--dry-run"),
                    invoices.restore(OTHER, documents)
                }) {
            assertThat(Invoices.verdict(run.done()))
                    .contains("series \"acme\" in 2026: the next number is 1002, not 3");
            assertThat(run.out()).doesNotContain("without a margin", "continues directly");
        }
        assertThat(invoices.issue(OTHER, "acme", DAY)).isEqualTo("INV-2026-1002");
    }
}
