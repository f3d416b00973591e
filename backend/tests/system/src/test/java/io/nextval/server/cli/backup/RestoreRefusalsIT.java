package io.nextval.server.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nextval.server.config.NodeConfig;
import io.nextval.server.fixtures.ThreeNodes;
import io.nextval.testkit.Sql;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Follows the advice in the refusals of {@code nextval restore} and {@code nextval recover}. */
@Timeout(120)
final class RestoreRefusalsIT {
    private static final String SOURCE = "jdbc:nextval:mem:RestoreRefusalsIT-source";
    private static final String TARGET = "jdbc:nextval:mem:RestoreRefusalsIT-target";
    private static final String NEW_FORMAT =
            "ALTER SEQUENCE inv FORMAT 'FA{YYYY}-{N:6}' FROM '2027-01-01'";

    @TempDir private Path directory = Path.of("");
    private Invoices invoices = new Invoices(directory);

    @BeforeEach
    void begin() {
        invoices = new Invoices(directory);
    }

    @AfterEach
    void dropAll() throws SQLException {
        Invoices.dropAll(SOURCE, TARGET);
    }

    private static String advised(Run refused, String pattern) {
        assertThat(refused.exitCode()).as(refused.out()).isNotZero();
        assertThat(refused.err()).doesNotContainIgnoringCase("remove").containsPattern(pattern);
        Matcher advice = Pattern.compile(pattern).matcher(refused.err());
        return advice.results().findFirst().orElseThrow().group(1);
    }

    /** Writes the statements to a file, and returns the option that the refusal names for it. */
    private String changes(Run refused, String kind, String statements) throws IOException {
        return advised(refused, kind + " statement.* to a file, and add (--[a-z-]+) FILE")
                + "="
                + file(statements);
    }

    private Path file(String statements) throws IOException {
        return Files.writeString(directory.resolve("changes.sql"), statements);
    }

    @Test
    void acceptsADoubtOnlyForTheCountersThatTheOptionNames() throws Exception {
        Sql.execute(SOURCE, Invoices.CREATE);
        invoices.issue(SOURCE, "beta", "2026-12-30");
        invoices.issue(SOURCE, "a, b/c", "2026-12-30");
        invoices.issue(SOURCE, "a, b/c", "2026-12-30");
        invoices.loseLast();
        invoices.dump(SOURCE);
        // A newer document shows that the database is not older than the dump.
        invoices.issue(SOURCE, "acme", "2026-12-30");
        String accept =
                advised(invoices.restore(TARGET, invoices.documents(true)), "add --accept (\\S+)");
        assertThat(accept).isEqualTo("public.inv=missing:a%2C%20b%2Fc/2026");
        invoices.restore(TARGET, invoices.documents(true), "--accept", accept, "--dry-run").done();

        invoices.issue(SOURCE, "beta", "2026-12-30");
        invoices.loseLast();
        invoices.dump(SOURCE);
        invoices.issue(SOURCE, "acme", "2026-12-30");
        String documents = invoices.documents(true);
        Run stale = invoices.restore(TARGET, documents, "--accept", accept);

        assertThat(advised(stale, "add --accept (\\S+)")).isEqualTo("public.inv=missing:beta/2026");
        assertThat(stale.err()).doesNotContain("a, b/c");
        for (String both : new String[] {accept + ",beta/2026", "inv=missing", "ahead,missing"}) {
            invoices.restore(TARGET, documents, "--accept", both, "--dry-run").done();
        }
        assertThat(invoices.restore(TARGET, documents, "--accept=inv=missing:").exitCode())
                .isEqualTo(2);
    }

    @Test
    void aConflictDoesNotAdviseRemovingARow() throws Exception {
        Sql.execute(SOURCE, "CREATE SEQUENCE inv WITH ACCOUNTS");
        invoices.dump(SOURCE);
        Path rows = Files.writeString(directory.resolve("rows.csv"), "number,key\n1,a\n2,a\n");

        assertThat(advised(invoices.restore(TARGET, "--documents=inv=" + rows), "conflicts: (.)"))
                .isEqualTo("1");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void restoresAFormatThatIsNewerThanTheDump(boolean withKeys) throws Exception {
        Sql.execute(SOURCE, Invoices.CREATE + " PROTECTED");
        invoices.issue(SOURCE, "acme", "2026-12-30");
        invoices.dump(SOURCE);
        Sql.execute(SOURCE, NEW_FORMAT);
        invoices.issue(SOURCE, "acme", "2026-12-31");
        invoices.issue(SOURCE, "acme", "2027-01-01");
        String documents = invoices.documents(withKeys);

        String changes = changes(invoices.restore(TARGET, documents), "ALTER SEQUENCE", NEW_FORMAT);
        invoices.restore(TARGET, documents, changes).done();
        invoices.restore(TARGET, documents, changes).done();

        assertThat(invoices.issue(TARGET, "acme", "2027-01-01")).isEqualTo("FA2027-000002");
        assertThat(invoices.issue(TARGET, "acme", "2026-12-31")).isEqualTo("INV-2026-0003");
        if (withKeys) {
            assertThat(Invoices.draw(TARGET, "acme", "2027-01-01", "k3"))
                    .isEqualTo("FA2027-000001");
        }
        Run.of("audit", TARGET, invoices.documents(withKeys)).done();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void restoresASequenceThatIsNewerThanTheDump(boolean withKeys) throws Exception {
        Sql.execute(SOURCE, "CREATE SEQUENCE other");
        invoices.dump(SOURCE);
        StoredState.run(SOURCE, Invoices.CREATE, NEW_FORMAT);
        invoices.issue(SOURCE, "acme", "2026-12-30");
        invoices.issue(SOURCE, "acme", "2027-01-01");
        String documents = invoices.documents(withKeys);
        assertThat(Invoices.verdict(invoices.restore(TARGET, "--dry-run").done()))
                .contains("--changes");

        String changes =
                changes(
                        invoices.restore(TARGET, documents),
                        "CREATE SEQUENCE",
                        Invoices.CREATE + ";\n" + NEW_FORMAT);
        invoices.restore(TARGET, documents, changes).done();

        assertThat(invoices.issue(TARGET, "acme", "2026-12-31")).isEqualTo("INV-2026-0002");
        assertThat(invoices.issue(TARGET, "acme", "2027-01-01")).isEqualTo("FA2027-000002");
        assertThat(invoices.issue(TARGET, "beta", "2027-01-01")).isEqualTo("FA2027-000001");
        if (withKeys) {
            assertThat(Invoices.draw(TARGET, "acme", "2026-12-30", "k1"))
                    .isEqualTo("INV-2026-0001");
        }
        Run.of("audit", TARGET, invoices.documents(withKeys)).done();
    }

    @Test
    void aNewerSequenceWithoutDocumentsSkipsTheMargin() throws Exception {
        invoices.dump(SOURCE);
        Path changes =
                file(
                        Invoices.CREATE
                                + "; CREATE SCHEMA shop; CREATE SEQUENCE shop.ids START 5 WITH ACCOUNTS;"
                                + " CREATE SEQUENCE receipts START 5 WITH ACCOUNTS;");
        Path rows = Files.writeString(directory.resolve("rows.csv"), "number\n5\n6\n");

        invoices.restore(
                        TARGET,
                        "--changes=" + changes,
                        "--documents=receipts=" + rows,
                        "--margin=*=1000")
                .done();

        assertThat(Sql.next(TARGET, "receipts")).isEqualTo(7);
        assertThat(Sql.next(TARGET, "shop.ids")).isEqualTo(1005);
        assertThat(
                        Sql.rows(
                                TARGET,
                                "SELECT number, last_number FROM nextval.numbers WHERE state = 'skipped'"))
                .containsExactly("5|1004");
        assertThat(invoices.issue(TARGET, "acme", "2026-12-31")).isEqualTo("INV-2026-1001");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    ALTER SEQUENCE inv FORMAT 'X{YYYY}-{N}' FROM '2026-01-01' | has already issued
                    ALTER SEQUENCE ids FORMAT 'X{N}'                          | has already issued
                    ALTER SEQUENCE inv FORMAT 'X{YYYY}-{X:6}' FROM '2027-01-01' | SECRET
                    ALTER SEQUENCE inv FORMAT 'X{YYYY}-{N}' FROM '2027-02-01' | begin with a period
                    ALTER SEQUENCE inv INCREMENT 5                            | move the sequence forward
                    ALTER SEQUENCE ids RESTART                                | move the sequence forward
                    ALTER SEQUENCE other CACHE 5                              | no sequence public.other
                    ALTER SEQUENCE ids CACHE 5                                | give up the order
                    CREATE SEQUENCE ids                                       | already has
                    DROP SEQUENCE ids                                         | only CREATE SCHEMA
                    CREATE SEQUENZ x                                          | syntax error
                    """)
    void refusesAChangeThatItCannotApply(String statement, String problem) throws Exception {
        StoredState.run(SOURCE, Invoices.CREATE, "CREATE SEQUENCE ids", "SELECT nextval('ids')");
        invoices.issue(SOURCE, "acme", "2026-12-30");
        invoices.dump(SOURCE);

        Run run =
                invoices.restore(
                        TARGET, "--changes=" + file("-- since the dump\n" + statement + ";\n"));

        assertThat(run.exitCode()).as(run.err()).isEqualTo(2);
        assertThat(run.err()).contains("changes.sql:2", problem);
        assertThat(Sql.rows(TARGET, "SELECT name FROM nextval.sequences")).isEmpty();
    }

    @Test
    void aSequenceWhosePeriodIsNewerThanTheDumpIsCreatedAgain() throws Exception {
        Sql.execute(SOURCE, "CREATE SEQUENCE ids");
        invoices.dump(SOURCE);
        String change = "ALTER SEQUENCE ids PER YEAR";

        Run refused = invoices.restore(TARGET, "--changes=" + file(change + ";"));

        advised(refused, "(drop the sequence, create it with its new definition)");
        invoices.restore(TARGET).done();
        assertThatThrownBy(() -> Sql.execute(TARGET, change))
                .hasMessageContaining("after its first use");
        StoredState.run(
                TARGET,
                "DROP SEQUENCE ids",
                "CREATE SEQUENCE ids PER YEAR",
                "ALTER SEQUENCE ids ADVANCE COUNTERS (NULL, '2026-12-30', 17)");
        assertThat(Sql.rows(TARGET, "SELECT nextval('ids', on_date => '2026-12-31')"))
                .containsExactly("18");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("thorough")
    @Tag("nightly")
    void recoverTakesTheSameAdvice(boolean withKeys) throws Exception {
        Path data = directory.resolve("n1");
        try (ThreeNodes nodes = new ThreeNodes(directory, NodeConfig::asEmbedded)) {
            String url = "jdbc:nextval://" + nodes.node(1).clientAddress();
            Sql.execute(url, Invoices.CREATE);
            invoices.issue(url, "acme", "2026-12-30");
            invoices.issue(url, "beta", "2026-12-30");
            invoices.loseLast();
        }
        // The surviving log lacks what follows.
        StoredState.run(SOURCE, Invoices.CREATE, NEW_FORMAT);
        invoices.issue(SOURCE, "acme", "2027-01-01");
        String documents = invoices.documents(withKeys);
        String receipts =
                "--documents=shop.receipts="
                        + Files.writeString(
                                directory.resolve("rows.csv"),
                                withKeys ? "number,key\n1,a\n" : "number\n1\n");

        String changes = changes(recover(data, documents), "ALTER SEQUENCE", NEW_FORMAT);
        String accept =
                "--accept=" + advised(recover(data, documents, changes), "add --accept (\\S+)");
        assertThat(accept).endsWith(":beta/2026");
        changes =
                changes(
                        recover(data, documents, changes, accept, receipts),
                        "CREATE SEQUENCE",
                        NEW_FORMAT + "; CREATE SEQUENCE shop.receipts; CREATE SEQUENCE ids");
        assertThat(Invoices.verdict(recover(data, documents, changes, accept, receipts).done()))
                .contains("\"FA2027-000001\" of series \"acme\", dated 2027-01-01; next number: 2");

        try (LocalNode node = LocalNode.start(data)) {
            assertThat(invoices.issue(node.url(), "acme", "2027-01-01")).isEqualTo("FA2027-000002");
            assertThat(Sql.next(node.url(), "shop.receipts")).isEqualTo(2);
            assertThat(Sql.next(node.url(), "ids")).isEqualTo(10_000_001);
        }
    }

    private static Run recover(Path data, String... options) {
        return Run.of(
                Stream.concat(Stream.of("recover", "--yes", "--data=" + data), Stream.of(options))
                        .toArray(String[]::new));
    }
}
