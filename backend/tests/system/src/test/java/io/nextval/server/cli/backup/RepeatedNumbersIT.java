package io.nextval.server.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.testkit.Sql;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.stream.Stream;

/** Rows with one number are two documents, unless they are evidently line items or said to be. */
@Timeout(120)
final class RepeatedNumbersIT {
    private static final String URL = "jdbc:nextval:mem:RepeatedNumbersIT";
    private static final String OPTION = "--line-items";

    private static Connection keptOpen;
    @TempDir private static Path directory = Path.of("");

    @BeforeAll
    static void start() throws SQLException {
        keptOpen = DriverManager.getConnection(URL);
        StoredState.run(
                URL,
                "CREATE SEQUENCE s WITH ACCOUNTS PER YEAR FORMAT 'R{YY}-{N}'",
                "SELECT nextcode('s', on_date => '2026-03-02', key => 'k')",
                "SELECT settle('s', key => 'k')");
        Run.of("dump", URL, "-o", directory.resolve("dump.sql").toString()).done();
    }

    @AfterAll
    static void stop() throws SQLException {
        keptOpen.close();
    }

    /** Runs a command on rows that are separated by a tilde. */
    private static Run run(String rows, String... command) throws IOException {
        Path file = Files.writeString(directory.resolve("s.csv"), rows.replace('~', '\n') + "\n");
        return Run.of(
                Stream.concat(Stream.of(command), Stream.of(URL, "--documents=s=" + file))
                        .toArray(String[]::new));
    }

    private static String refusal(Run run) {
        assertThat(run.exitCode()).as(run.out() + run.err()).isEqualTo(1);
        assertThat(run.out() + run.err()).contains("has number 1 too");
        return run.out() + run.err();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "code,date,total~R26-1,2026-03-02,250~R26-1,2026-03-02,999",
                "code,item~R26-1,Nails~R26-1,Glue",
                "code~R26-1~R26-1",
                "code,key~R26-1,k~R26-1,k",
                "code,key,total~R26-1,k,250~R26-1,k,999",
                "code,id,total~R26-1,7,250~R26-1,7,999",
                "code,key,item~R26-1,k,Nails~R26-1,k,Glue~R26-1,k,Glue"
            })
    void rowsInDoubtAreDuplicatesUntilTheUserSaysOtherwise(String rows) throws IOException {
        assertThat(refusal(run(rows, "audit"))).contains(OPTION);
        run(rows, "audit", OPTION).done();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "id,code,date,total~2,R26-1,2026-03-02,250~9,R26-1,2026-03-02,999 | another id",
                "Invoice ID,code,key,item~2,R26-1,k,Nails~9,R26-1,k,Glue | another id",
                "issued_on,code~2026-03-02,R26-1~2026-09-15,R26-1 | another date",
                "code,key,customer,item~R26-1,k,Ash,Nails~R26-1,k,Elm,Glue | another customer",
                "code,date~R26-1,2026-03-02 9:00~R26-1,2026-03-02 9:05 | another date or time"
            })
    void rowsOfTwoDocumentsAreDuplicatesEvenWithTheOption(String rows, String why)
            throws IOException {
        assertThat(refusal(run(rows, "audit"))).contains(why).doesNotContain(OPTION);
        assertThat(refusal(run(rows, "audit", OPTION))).contains(why);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "code,key,Item~R26-1,k,Nails~R26-1,k,Glue",
                "invoice_id,code,line_no~7,R26-1,1~7,R26-1,2"
            })
    void differentItemsOfOneKeyOrIdAreOneDocument(String rows) throws IOException {
        assertThat(run(rows, "audit").done().out()).contains("line items of its document: 1");
    }

    @Test
    void restoreAndReconcileFollowTheSameRule() throws Exception {
        String rows = "code,key,total~R26-1,k,250~R26-1,k,999";
        String dump = "--dump=" + directory.resolve("dump.sql");

        assertThat(refusal(run(rows, "reconcile"))).contains(OPTION);
        run(rows, "reconcile", OPTION).done();
        Sql.execute(URL, "DROP SEQUENCE s");
        Run refused = run(rows, "restore", dump);
        run(rows, "restore", dump, OPTION).done();
        assertThat(refusal(refused)).contains(OPTION);
    }
}
