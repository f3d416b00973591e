package io.nextval.server.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.testkit.Sql;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Stream;

/** The commands that read documents, with exports as users have them. */
@Timeout(120)
final class ExportedDocumentsIT {

    private static final String URL = "jdbc:nextval:mem:ExportedDocumentsIT";
    private static final String YEARLY = "WITH ACCOUNTS PER YEAR FORMAT 'R{YYYY}-{N}'";
    private static final String LINE_ITEMS =
            """
            Customer,Invoice,Order,Issued,Item,Status
            Ash,R2026-1,k1,2/03/2026 09:14,Nails,Paid
            Ash,R2026-1,k1,2/03/2026 09:14,Glue,Paid
            Elm,R2026-2,k2,13/03/2026 23:59,Paint,Voided
            Oak,R2026-3,k3,20/03/2026 08:00,Saws,Open
            Oak,,k4,,Tape,Draft
            """;
    private static final String COLUMNS =
            " --code-column=Invoice --key-column=Order --date-column=Issued";
    private static final String STATES = " --states=Paid=settled,Open=settled,Voided=void";

    @TempDir private Path directory = Path.of("");

    @AfterEach
    void loseTheSequences() {
        StoredState.run(URL, "DROP SEQUENCE IF EXISTS s", "DROP SEQUENCE IF EXISTS credit");
    }

    /** Creates the sequence s, and draws once with each list of arguments. */
    private static void create(String options, String... draws) throws SQLException {
        Sql.execute(URL, "CREATE SEQUENCE s " + options);
        for (String arguments : draws) {
            draw(arguments);
        }
    }

    private static String draw(String arguments) throws SQLException {
        return Sql.rows(
                        URL,
                        "SELECT nextcode('s'" + (arguments.isEmpty() ? "" : ", " + arguments) + ")")
                .get(0);
    }

    private static void createInvoices() throws SQLException {
        create(
                YEARLY,
                "on_date => '2026-03-02', key => 'k1'",
                "on_date => '2026-03-13', key => 'k2'",
                "on_date => '2026-03-20', key => 'k3'");
    }

    private void backUpAndLose() {
        Run.of("dump", URL, "-o", directory.resolve("dump.sql").toString()).done();
        loseTheSequences();
    }

    /** Runs a command line in which FILE has the rows. */
    private Run run(String line, String rows) throws IOException {
        String file = Files.writeString(directory.resolve("rows.csv"), rows).toString();
        String dump = directory.resolve("dump.sql").toString();
        return Run.of(
                Stream.of((line + " " + URL).split(" "))
                        .map(word -> word.replace("FILE", file).replace("DUMP", dump))
                        .toArray(String[]::new));
    }

    private Run restore(String rows, String options) throws IOException {
        return run("restore --dump DUMP --documents s=FILE" + options, rows);
    }

    private Run audit(String rows, String options) throws IOException {
        return run("audit --sequence s --documents FILE" + options, rows);
    }

    private static void assertFails(int exitCode, Run run, String... words) {
        assertThat(run.exitCode()).as(run.out() + run.err()).isEqualTo(exitCode);
        assertThat(run.out() + run.err()).contains(words);
    }

    private static void assertRefused(Run run, String... words) throws SQLException {
        assertFails(1, run, words);
        assertThat(Sql.rows(URL, "SELECT name FROM nextval.sequences")).isEmpty();
    }

    @Test
    void refusesASeriesThatHasLostItsZerosUntilEachDoubtIsAccepted() throws Exception {
        create("WITH SERIES", "series => '001'");
        backUpAndLose();
        String rows = "series,number\n1,1\n1,2\n";

        assertRefused(
                restore(rows, ""),
                "\"1\" is new, and looks like \"001\"",
                "\"001\" has issued numbers up to 1, but has no documents",
                "Likely cause");
        assertRefused(restore(rows, " --accept missing"), "--accept public.s=similar");
        assertThat(restore(rows, " --accept missing --accept public.s=similar").done().out())
                .contains("accepted without evidence: similar (1), missing (1)");
    }

    @Test
    void reconcileRefusesSuchASeriesToo() throws Exception {
        create("WITH SERIES", "series => '001'");
        Sql.execute(URL, "ALTER SEQUENCE s NEW COUNTERS SKIP 10");

        assertFails(
                1,
                run("reconcile --sequence s --documents FILE", "series,number,key\n1,1,k\n"),
                "looks like");
    }

    @ParameterizedTest
    @ValueSource(strings = {"acme", "acme    "})
    void readsAPaddedSeriesAsTheApplicationPassesIt(String series) throws Exception {
        create("WITH SERIES", "series => '" + series + "'");
        backUpAndLose();

        restore("series,number\nacme    ,1\nacme    ,2\nbeta    ,1\n", "").done();

        assertThat(draw("series => '" + series + "'")).isEqualTo("3");
        assertThat(draw("series => '" + series.replace("acme", "beta") + "'")).isEqualTo("2");
    }

    @Test
    void refusesNoDocumentsAndOldOnes() throws Exception {
        create("START 100", "", "");
        backUpAndLose();

        assertRefused(restore("number\n", ""), "rows.csv has no documents");
        assertRefused(
                restore("number\n100\n", ""),
                "has issued number 101, but its documents end at 100");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Elm Ltd", "Elm Ltd,k2,", "Elm Ltd,k2,10"})
    void refusesAFileThatEndsWithinARow(String rest) throws Exception {
        create("WITH ACCOUNTS START 1001");
        backUpAndLose();

        assertRefused(restore("customer,key,number\nAsh,k1,1001\n" + rest, ""), "rows.csv:3");
    }

    @Test
    void aLastRowWithoutALineEndingIsADoubtIfItLacksCells() throws Exception {
        create("WITH ACCOUNTS");
        backUpAndLose();
        String rows = "number,key,customer,amount\n1,k1,Ash,10\n2,k2,El";

        assertRefused(restore(rows, ""), "rows.csv:3 is incomplete");
        assertThat(verdict(restore(rows + "m,1", ""))).contains("rows.csv:3 has no line ending");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Ash,R2026-1,\"Freight\nElm,R2026-2,Pipe 12\"\n",
                "\",R2026-2,Wax\n\",R2026-1,Wax\n"
            })
    void refusesStrayQuotesThatSwallowARow(String rows) throws Exception {
        create(YEARLY);
        backUpAndLose();

        assertFails(2, restore("customer,code,item\n" + rows, ""), "rows.csv:2", "stray quote");
        restore("customer,code,item\n\"Ash, Ltd\n1, High St\",R2026-1,\"Wax\nR2026-9\"\n", "")
                .done();
        assertThat(draw("on_date => '2026-05-05'")).isEqualTo("R2026-2");
    }

    @Test
    void aRowWithoutANumberMustBeADraft() throws Exception {
        create(YEARLY);
        backUpAndLose();
        String rows = "code,status,item\nR2026-1,Paid,Wax\n";
        String states = " --states=Paid=settled";

        assertFails(2, restore(rows + ",Paid,Wax\n", states), "rows.csv:3", "means settled");
        assertFails(2, restore(rows + ",R2026-2,Paid\n", states), "rows.csv:3", "another column");
        assertFails(2, restore(rows, " --states=s=Paid=settled"), "takes no SEQUENCE=");
        assertThat(verdict(restore(rows + ",Draft,Wax\n", states)))
                .contains("which must be drafts or wait for one: 1 (line 3)");
    }

    @Test
    void theVerdictNamesTheLastDocumentsOfTheLatestCounters() throws Exception {
        create("WITH SERIES PER YEAR");
        backUpAndLose();
        StringBuilder rows = new StringBuilder("series,number,date\n");
        for (int day : new int[] {4, 7, 1, 6, 3, 5, 2}) {
            rows.append(
                    "shop %c,1,2026-03-01\nshop %<c,2,2026-03-0%d\n"
                            .formatted('a' + day * 3 % 7, day));
        }

        List<String> lines = verdict(restore(rows.toString(), "")).lines().toList();

        assertThat(lines.subList(3, 9))
                .map(
                        line ->
                                line.replaceAll(
                                        " +number 2 of .* dated 2026-03-0|; next number: 3", ""))
                .containsExactly(
                        "7", "6", "5", "4", "3", "    and the documents of further counters: 2");
    }

    private static String verdict(Run run) {
        return run.done().out().substring(run.out().indexOf("Verdict:"));
    }

    @Test
    void refusesATextInTheColumnOfNumbers() throws Exception {
        create("WITH ACCOUNTS PER YEAR FORMAT '{YYYY}{N:4}'");
        backUpAndLose();
        String rows = "number,on_date\n20260001,2026-05-05\n";

        assertRefused(restore(rows, ""), "name the column code");
        restore(rows, " --code-column=s=number").done();
        assertThat(draw("on_date => '2026-05-05'")).isEqualTo("20260002");
    }

    @Test
    void aTotalIsNoDocument() throws Exception {
        create("WITH ACCOUNTS START 1001");
        backUpAndLose();

        Run run =
                restore("\ufeffcustomer;key;number\nAsh;k1;1001\nElm;k2;1002\nTotal;;2003\n", "")
                        .done();

        assertThat(draw("")).isEqualTo("1003");
        assertThat(run.out()).contains("left out: 1 (line 4)");
    }

    @Test
    void thePlanBeginsAndEndsWithTheJumpOfOtherSequencesWithAccounts() throws Exception {
        create("WITH ACCOUNTS");
        Sql.execute(URL, "CREATE SEQUENCE credit " + YEARLY);
        backUpAndLose();

        List<String> plan =
                restore("number\n1\n", " --dry-run --margin=credit=1000")
                        .done()
                        .out()
                        .lines()
                        .toList();

        assertThat(plan.get(0))
                .startsWith("WARNING")
                .contains("public.credit by 1,000", "future periods");
        assertThat(plan.stream().dropWhile(line -> !line.startsWith("Verdict:")).toList())
                .startsWith(
                        "Verdict: action is needed. Do what the following lines say before you start the applications.",
                        plan.get(0).replace("WARNING: ", "  action: "))
                .contains(
                        "  proven: public.s continues without a margin, after number 1; next number: 2.");
    }

    @Test
    void anArchivedPeriodGetsTheMarginAndAClosedOneNothing() throws Exception {
        create(
                YEARLY,
                "on_date => '2019-05-05'",
                "on_date => '2020-05-05'",
                "on_date => '2021-05-05'");
        Sql.execute(URL, "ALTER SEQUENCE s CLOSE BEFORE '2020-01-01'");
        backUpAndLose();

        Run run = restore("code\nR2021-1\n", "").done();

        assertThat(Sql.rows(URL, "SELECT last_value FROM nextval.series ORDER BY period_start"))
                .containsExactly("1", "1001", "1");
        assertThat(
                        Sql.rows(
                                URL,
                                "SELECT number, last_number FROM nextval.numbers WHERE state = 'skipped'"))
                .containsExactly("2|1001");
        assertThat(run.out())
                .contains(
                        "counters of old periods that have no documents, and skip 1,000 values: 1");
    }

    @Test
    void anInventedDocumentInAClosedYearFailsTheAudit() throws Exception {
        create(YEARLY);
        Sql.execute(URL, "ALTER SEQUENCE s CLOSE BEFORE '2025-01-01'");

        assertFails(1, audit("code\nR2024-777\n", ""), "document without an account");
    }

    @Test
    void aDocumentThatCannotBeCheckedFailsTheAudit() throws Exception {
        create("WITH ACCOUNTS", "", "");
        StoredState.run(URL, "SELECT settle('s', 1, 2)", "SELECT forget('s', 1)");

        assertFails(1, audit("number\n1\n2\n", ""), "could not be checked: 1", "rows.csv:2");
        audit("number\n2\n", "").done();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " --from=2027-01-01", " --to=2026-12-31"})
    void aDateOfAnotherYearFailsTheAuditOfEitherYear(String scope) throws Exception {
        createInvoices();

        assertFails(1, audit("code,date\nR2026-3,2027-01-04\n", scope), "different date");
    }

    @Test
    void datesOutOfOrderFailTheAuditIfTheSequenceForbidsThem() throws Exception {
        create(YEARLY, "on_date => '2026-03-09'", "on_date => '2026-03-03'");
        String rows = "code,date\nR2026-1,2026-03-09\nR2026-2,2026-03-03\n";

        assertThat(audit(rows, "").done().out())
                .contains("an earlier date than the number before: 1");
        Sql.execute(URL, "ALTER SEQUENCE s WITH DATES IN ORDER");
        assertFails(1, audit(rows, ""), "date out of order");
    }

    @Test
    void theAuditFindsALostKeyAndASecondRestoreAddsIt() throws Exception {
        create("WITH ACCOUNTS", "key => 'k1'");
        backUpAndLose();
        restore("number\n1\n2\n", "").done();
        String rows = "number,key\n1,k1\n2,k2\n";

        assertFails(1, audit(rows, ""), "unknown key");
        restore(rows + "3,k3\n", "").done();
        audit(rows + "3,k3\n", "").done();
        assertThat(draw("key => 'k2'")).isEqualTo("2");
    }

    @Test
    void anUnmappedStatusThatSaysVoidStopsWhatIsFinal() throws Exception {
        createInvoices();
        String rows = "key,code,Status\nk2,R2026-2,Voided\n";

        assertFails(
                2, run("reconcile --sequence s --documents FILE", rows), "rows.csv:2", "--states");
        assertFails(
                2,
                run(
                        "reconcile --documents s=FILE --states=Paid=settled,Voided=void" + COLUMNS,
                        LINE_ITEMS),
                "\"Open\" is not mapped");
        backUpAndLose();
        assertFails(2, restore(rows, ""), "rows.csv:2", "--states");
    }

    @ParameterizedTest
    @ValueSource(strings = {"reconcile", "restore --dump DUMP"})
    void allCommandsTakeTheSameOptions(String command) throws Exception {
        createInvoices();
        if (command.startsWith("restore")) {
            backUpAndLose();
        }
        String options = " --documents s=FILE" + COLUMNS + STATES;

        run(command + options, LINE_ITEMS).done();

        assertThat(Sql.rows(URL, "SELECT state FROM nextval.numbers ORDER BY number"))
                .containsExactly("settled", "void", "settled");
        assertThat(run("audit" + options, LINE_ITEMS).done().out())
                .contains("Documents: 3;", "texts: 3; dates: 3; keys: 3", "left out: 1 (line 6)");
    }

    @Test
    void lineItemsAreOneDocumentUnlessTheirKeyOrDateDiffers() throws Exception {
        createInvoices();
        Sql.execute(URL, "SELECT void('s', key => 'k2', reason => 'cancelled')");

        audit(LINE_ITEMS, COLUMNS).done();
        assertFails(1, audit(LINE_ITEMS, " --code-column=Invoice"), "duplicate", "--line-items");
        audit(LINE_ITEMS, " --code-column=Invoice --line-items").done();
        for (String customer : List.of("customer", "Bill To", "Name")) {
            String rows = "code," + customer + "\nR2026-1,Ash\nR2026-1,Elm\n";
            assertFails(1, audit(rows, " --line-items"), "duplicate");
        }
        assertFails(
                1,
                audit(
                        "code,date,item\nR2026-1,2026-03-02 9:00,A\nR2026-1,2026-03-02 17:45,B\n",
                        " --line-items"),
                "duplicate");
        assertFails(
                1,
                audit(LINE_ITEMS + "Ash,R2026-1,k9,2/03/2026,Wax,Paid\n", COLUMNS),
                "duplicate",
                "another key");
        assertFails(
                1,
                audit(LINE_ITEMS + "Ash,R2026-1,k1,3/03/2026,Wax,Paid\n", COLUMNS),
                "duplicate",
                "another date");
    }

    @Test
    void readsTitlesFootersAndTimes() throws Exception {
        createInvoices();
        String rows =
                "Invoice list,,,,,\n\"March 1-31, 2026\"\n\n"
                        + LINE_ITEMS.replace("Voided", "Paid")
                        + "TOTAL,,,,,\n\nAccrual basis\n";

        assertThat(audit(rows, COLUMNS).done().out())
                .contains("Documents: 3;", "left out: 4 (lines 1, 2, 10, 12)");
    }

    @Test
    void reconcileKnowsTheKeyOfALaterAttempt() throws Exception {
        create("WITH ACCOUNTS", "key => 'k'", "key => 'k [attempt 2]'");
        Sql.execute(URL, "SELECT void('s', 1, 'redated')");

        run("reconcile --sequence s --documents FILE", "k,2\n").done();

        assertThat(Sql.rows(URL, "SELECT state FROM nextval.numbers WHERE number = 2"))
                .containsExactly("settled");
    }

    @Test
    void aDrawDuringAnInterruptedRestoreAdvisesTheRestore() throws Exception {
        create("LOADING");

        assertThat(Sql.failure(URL, "SELECT nextval('s')").getMessage())
                .contains("nextval restore");
    }
}
