package io.nextval.server.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.config.NodeConfig;
import io.nextval.server.fixtures.ThreeNodes;
import io.nextval.testkit.Sql;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.text.Normalizer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** The margin and the verdict of the commands that load a dump, a cluster or a stopped node. */
@Timeout(240)
final class RestoreMarginIT {
    private static final String DAY = "2026-05-01";

    @TempDir private static Path shared = Path.of("");
    private static final List<LocalNode> nodes = new ArrayList<>();
    private static String old = "";
    private static String fresh = "";

    @TempDir private Path own = Path.of("");
    private Invoices app = new Invoices(Path.of(""));

    @BeforeAll
    static void start() throws Exception {
        nodes.add(LocalNode.start(shared.resolve("old")));
        nodes.add(LocalNode.start(shared.resolve("fresh")));
        old = nodes.get(0).url();
        fresh = nodes.get(1).url();
    }

    @AfterAll
    static void stop() {
        nodes.forEach(LocalNode::close);
    }

    @BeforeEach
    void empty() throws SQLException {
        Invoices.dropAll(old, fresh);
        app = new Invoices(own);
    }

    private static String draws(String sequence, int count) {
        return "SELECT nextval('%s') FROM generate_series(1, %d)".formatted(sequence, count);
    }

    private List<String> issue(String url, String series, int count) throws SQLException {
        List<String> codes = new ArrayList<>();
        while (codes.size() < count) {
            codes.add(app.issue(url, series, DAY));
        }
        return codes;
    }

    private String changes(String sql) throws IOException {
        return "--changes=" + Files.writeString(own.resolve("changes.sql"), sql);
    }

    @ParameterizedTest
    @ValueSource(strings = {"restore", "import"})
    void everyCommandSkipsTheSameDefault(String command) throws Exception {
        StoredState.run(
                old,
                "CREATE SEQUENCE orders",
                draws("orders", 200),
                "CREATE SEQUENCE shard INCREMENT 50 START 3",
                "CREATE SEQUENCE down INCREMENT -1",
                "CREATE SEQUENCE short MAXVALUE 500001",
                "CREATE SEQUENCE keyed",
                "SELECT number_for('keyed', 'k')",
                "CREATE SEQUENCE busy WITH ACCOUNTS",
                draws("busy", 3_000));
        Run.of("dump", old, "-o", app.dumpFile(), "--margin=3000").done();

        (command.equals("restore")
                        ? app.restore(fresh, "--margin=keyed=3000", "--margin=busy=3000")
                        : Run.of("import", "--from", app.dumpFile(), "--to", fresh))
                .done();

        assertThat(Sql.next(fresh, "orders")).isEqualTo(10_000_201);
        assertThat(Sql.next(fresh, "shard")).isEqualTo(10_000_003);
        assertThat(Sql.next(fresh, "down")).isEqualTo(-10_000_001);
        assertThat(Sql.next(fresh, "short")).isEqualTo(5_001);
        assertThat(Sql.next(fresh, "keyed")).isEqualTo(3_002);
        assertThat(Sql.next(fresh, "busy")).isEqualTo(6_001);
    }

    @Test
    void recoverSkipsTheSameDefaultAndTheChosenMargins() throws Exception {
        try (ThreeNodes three = new ThreeNodes(own, NodeConfig::asEmbedded)) {
            String url = "jdbc:nextval://" + three.node(1).clientAddress();
            StoredState.run(
                    url,
                    "CREATE SEQUENCE orders",
                    "CREATE SEQUENCE busy FORMAT 'B{N}'",
                    draws("busy", 3_000),
                    Invoices.CREATE);
            issue(url, "acme", 3);
        }
        app.loseLast();
        String data = "--data=" + own.resolve("n1");

        assertThat(Run.of("recover", data, "--yes", app.documents(true)).err())
                .contains("--margin public.busy=10000");
        String busy = "--margin=busy=3000";
        Run refused = Run.of("recover", data, "--yes", app.documents(true), busy);
        assertThat(refused.exitCode()).isEqualTo(1);
        assertThat(refused.err()).contains("add --lost-rows");
        assertThat(
                        Run.of(
                                        "recover",
                                        data,
                                        "--yes",
                                        app.documents(true),
                                        "--lost-rows",
                                        busy,
                                        "--margin=*=1000")
                                .done()
                                .out())
                .contains(
                        "estimated: public.orders skips 10,000,000 values",
                        "estimated: public.busy skips 3,000 values",
                        "estimated: public.inv skips 1,000 values");

        try (LocalNode node = LocalNode.start(own.resolve("n1"))) {
            assertThat(Sql.next(node.url(), "orders")).isEqualTo(10_000_001);
            assertThat(Sql.next(node.url(), "busy")).isEqualTo(6_001);
            assertThat(issue(node.url(), "acme", 1)).containsExactly("INV-2026-1004");
            assertThat(issue(node.url(), "lost", 1)).containsExactly("INV-2026-1001");
            assertThat(
                            Sql.rows(
                                    node.url(),
                                    "SELECT number, last_number, reason FROM nextval.numbers WHERE series = 'acme' AND state = 'skipped'"))
                    .containsExactly(
                            "4|1003|margin of nextval recover; the database has lost rows");
        }
    }

    @Test
    void aDumpThatFollowsARestoreHasTheRatesAndTheOriginalComment() throws Exception {
        StoredState.run(
                old,
                "CREATE SEQUENCE events FORMAT 'E{N}'",
                "COMMENT ON SEQUENCE events IS 'it''s; busy'",
                draws("events", 8_000));
        app.dump(old);
        app.restore(fresh, "--margin=events=8000").done();
        app.dump(fresh);
        Invoices.dropAll(old);

        assertThat(Files.readString(Path.of(app.dumpFile())))
                .contains("COMMENT ON SEQUENCE public.events IS 'it''s; busy';");
        assertThat(app.restore(old).err()).contains("--margin public.events=16000");
    }

    @Test
    void asksForNoActionIfEveryPositionIsProvenOrHasTheFullDistance() throws Exception {
        StoredState.run(old, Invoices.CREATE, "CREATE SEQUENCE orders");
        issue(old, "acme", 2);
        app.dump(old);
        issue(old, "acme", 1);

        assertThat(Invoices.verdict(app.restore(fresh, app.documents(true), "--dry-run").done()))
                .startsWith("Verdict: no action is needed.")
                .contains(
                        "proven: public.inv continues without a margin, after \"INV-2026-0003\"",
                        "estimated: public.orders skips 10,000,000 values",
                        "the database has lost no rows",
                        "--lost-rows")
                .doesNotContain("action:");

        StoredState.run(
                old,
                "CREATE SEQUENCE small AS smallint",
                "CREATE SEQUENCE medium MAXVALUE 1000001");
        app.dump(old);
        assertThat(
                        Invoices.verdict(
                                        app.restore(
                                                        fresh,
                                                        "--dry-run",
                                                        "--margin=*=1000",
                                                        "--margin=small=1000")
                                                .done())
                                .lines())
                .filteredOn(line -> line.startsWith("  action: "))
                .anyMatch(line -> line.contains("public.medium skips 10,000"))
                .anyMatch(line -> line.contains("public.inv by 1,000"))
                .noneMatch(line -> line.contains("public.orders"));
    }

    @Test
    void skipsBeyondDocumentsOnlyIfTheMarginNamesTheirSequence() throws Exception {
        StoredState.run(old, Invoices.CREATE, "CREATE SEQUENCE orders");
        issue(old, "acme", 2);
        app.dump(old);
        issue(old, "acme", 1);
        String documents = app.documents(true);

        app.restore(fresh, documents, "--margin=50").done();
        assertThat(issue(fresh, "acme", 1)).containsExactly("INV-2026-0004");
        assertThat(issue(fresh, "newco", 1)).containsExactly("INV-2026-0001");
        assertThat(Sql.next(fresh, "orders")).isEqualTo(51);

        Invoices.dropAll(fresh);
        Run misspelled = app.restore(fresh, documents, "--margin=invs=0");
        assertThat(misspelled.exitCode()).isEqualTo(2);
        assertThat(misspelled.err()).contains("public.invs");
        app.restore(fresh, documents, "--margin=50", "--margin=inv=20").done();
        assertThat(issue(fresh, "acme", 1)).containsExactly("INV-2026-0024");
        assertThat(Sql.next(fresh, "orders")).isEqualTo(51);
    }

    @Test
    void aRestoreThatIsRepeatedWithLostRowsRecordsThatReasonAndItsOwnMargin() throws Exception {
        StoredState.run(old, Invoices.CREATE);
        issue(old, "acme", 3);
        Run.of("dump", old, "-o", app.dumpFile(), "--margin=100000").done();
        String documents = app.documents(true);

        app.restore(fresh, documents).done();
        app.restore(fresh, documents, "--lost-rows", "--margin=*=1000").done();

        assertThat(
                        Sql.rows(
                                fresh,
                                "SELECT number, last_number, reason FROM nextval.numbers WHERE state = 'skipped'"))
                .singleElement()
                .asString()
                .startsWith("4|1003|margin of a restore")
                .endsWith("the database has lost rows");
    }

    @Test
    void aSecondRestoreKeepsTheMarginOfNewCounters() throws Exception {
        StoredState.run(old, Invoices.CREATE);
        issue(old, "acme", 3);
        app.dump(old);
        String documents = app.documents(true);
        app.restore(fresh, documents, "--lost-rows", "--margin=*=1000").done();
        app.dump(fresh);
        Invoices.dropAll(old);

        app.restore(old, documents).done();
        assertThat(Invoices.verdict(app.restore(old, documents).done()))
                .contains("NEW COUNTERS SKIP");

        assertThat(issue(old, "lost", 1)).containsExactly("INV-2026-1001");
    }

    @Test
    void theAuditDoesNotCallASkipWithoutAReasonExplained() throws Exception {
        StoredState.run(
                old,
                "CREATE SEQUENCE s WITH ACCOUNTS",
                "SELECT nextval('s')",
                "SELECT settle('s', 1)",
                "SELECT advance('s', 5, 'paper forms')");
        assertThat(Run.of("audit", old, "--sequence=s").done().out())
                .contains("Every gap is explained");

        StoredState.run(old, "SELECT setval('s', 4950)");

        assertThat(Run.of("audit", old, "--sequence=s").done().out())
                .contains("Not every number is accounted for", "skipped without a reason: 4,945");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "series,code\nMüller,Müller-1\n",
                "code\nMüller-1\n",
                "series,number\nMüller,1\n"
            })
    void theAuditReadsDecomposedAccentsAsTheSeriesThatExists(String export) throws Exception {
        StoredState.run(
                old,
                "CREATE SEQUENCE s WITH SERIES FORMAT '{series}-{N}' WITH ACCOUNTS",
                "SELECT nextval('s', series => 'Müller')",
                "SELECT settle('s', 1, series => 'Müller')");
        Path file =
                Files.writeString(
                        own.resolve("mac.csv"), Normalizer.normalize(export, Normalizer.Form.NFD));

        assertThat(Run.of("audit", old, "--sequence=s", "--documents=" + file).done().out())
                .contains("The documents agree");
    }

    /** The dump has 6 invoices. Customers hold 10, and one of a tenant that is lost entirely. */
    @ParameterizedTest
    @ValueSource(ints = {8, 4})
    void repeatsNoNumberIfTheDatabaseHasLostRowsToo(int kept) throws Exception {
        StoredState.run(old, Invoices.CREATE);
        issue(old, "acme", 6);
        app.dump(old);
        issue(old, "acme", 4);
        issue(old, "lost", 1);
        for (int rows = 11; rows > kept; rows--) {
            app.loseLast();
        }
        String documents = app.documents(true);
        Run unaware = app.restore(fresh, documents, "--dry-run");
        assertThat(unaware.exitCode()).isEqualTo(kept < 6 ? 1 : 0);
        assertThat(unaware.out() + unaware.err())
                .contains("--lost-rows")
                .doesNotContain("--accept");

        app.restore(fresh, documents, "--lost-rows", "--margin=*=1000").done();
        assertThat(
                        Invoices.verdict(
                                app.restore(fresh, documents, "--lost-rows", "--margin=*=1000")
                                        .done()))
                .startsWith("Verdict: action is needed.")
                .contains("estimated: public.inv skips 1,000 values")
                .doesNotContain("proven:", "Set the counters that are in use");

        int last = Math.max(6, kept);
        assertThat(
                        Sql.rows(
                                fresh,
                                "SELECT number, last_number, reason FROM nextval.numbers WHERE state = 'skipped'"))
                .singleElement()
                .asString()
                .startsWith((last + 1) + "|" + (last + 1_000) + "|margin of a restore")
                .endsWith("the database has lost rows");
        assertThat(issue(fresh, "acme", 1)).containsExactly("INV-2026-" + (last + 1_001));
        assertThat(issue(fresh, "lost", 1)).containsExactly("INV-2026-1001");
        Run audit = Run.of("audit", fresh, "--sequence=inv", app.documents(true));
        assertThat(audit.exitCode()).as(audit.out()).isEqualTo(kept < 6 ? 1 : 0);
        assertThat(audit.out()).contains("the database has lost rows");
    }

    @Test
    void refusesADumpOfAnEmptyCluster() {
        app.dump(old);

        Run run = app.restore(fresh);

        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.err()).contains("has no sequence", "earlier dump");
    }

    @Test
    void refusesToEstimateFromADumpOfTheFuture() throws Exception {
        StoredState.run(old, "CREATE SEQUENCE orders");
        app.dump(old);
        redate(Path.of(app.dumpFile()), Instant.now().plus(Duration.ofDays(365)));

        for (Run run :
                List.of(
                        app.restore(fresh),
                        Run.of("import", "--from", app.dumpFile(), "--to", fresh))) {
            assertThat(run.exitCode()).isEqualTo(1);
            assertThat(run.err()).contains("in the future", "--margin");
        }
        assertThat(Sql.rows(fresh, "SELECT name FROM nextval.sequences")).isEmpty();
        app.restore(fresh, "--margin=5").done();
        assertThat(Sql.next(fresh, "orders")).isEqualTo(6);
    }

    private static void redate(Path dump, Instant taken) throws IOException {
        String text = Files.readString(dump).replaceFirst("taken \\S+;", "taken " + taken + ";");
        ChecksumWriter sum = new ChecksumWriter(new StringWriter());
        sum.write(text.substring(0, text.lastIndexOf(DumpMarks.LAST)));
        Files.writeString(dump, text.replaceFirst("\\p{XDigit}{64}\n$", sum.checksum() + "\n"));
    }

    @Test
    void followsARenameThatIsNewerThanTheDump() throws Exception {
        StoredState.run(
                old,
                Invoices.CREATE,
                "COMMENT ON SEQUENCE inv IS 'kept'",
                "CREATE SEQUENCE a MAXVALUE 2",
                draws("a", 2));
        issue(old, "acme", 3);
        app.dump(old);
        issue(old, "acme", 1);
        String documents = app.documents(true).replace("=inv=", "=invoices=");

        assertThat(app.restore(fresh, documents).err())
                .contains("RENAME TO invoices", "Only if it was created");
        assertThat(app.restore(fresh, changes("ALTER SEQUENCE ins RENAME TO b")).err())
                .contains("changes.sql:1: the dump has no sequence public.ins");
        assertThat(app.restore(fresh, changes("ALTER SEQUENCE inv RENAME TO a")).err())
                .contains("already has sequence public.a");
        String created = changes(Invoices.CREATE.replace(" inv ", " invoices "));
        assertThat(
                        Invoices.verdict(
                                app.restore(
                                                fresh,
                                                documents,
                                                created,
                                                "--dry-run",
                                                "--margin=*=1000")
                                        .done()))
                .contains("action: Check that public.invoices is not public.inv under a new name");

        String renames =
                changes(
                        """
                        ALTER SEQUENCE inv RENAME TO between_names;
                        ALTER SEQUENCE between_names RENAME TO invoices;
                        ALTER SEQUENCE a SET SCHEMA archive;
                        CREATE SEQUENCE a START 7;
                        """);
        app.restore(fresh, documents, renames).done();
        app.restore(fresh, documents, renames).done();

        assertThat(Sql.rows(fresh, "SELECT schema, name FROM nextval.sequences"))
                .containsExactlyInAnyOrder("public|invoices", "archive|a", "public|a");
        assertThat(Sql.rows(fresh, "SELECT number FROM nextval.numbers WHERE state = 'settled'"))
                .containsExactlyInAnyOrder("1", "2", "3", "4");
        assertThat(Sql.failure(fresh, "SELECT nextval('archive.a')").getSQLState())
                .isEqualTo("2200H");
        StoredState.run(fresh, "ALTER SEQUENCE invoices RENAME TO inv");
        assertThat(issue(fresh, "acme", 1)).containsExactly("INV-2026-0005");
    }

    @ParameterizedTest
    @ValueSource(strings = {"restore", "recover", "reconcile"})
    void theHelpBeginsWithTheFewCommonOptions(String command) {
        String help = Run.of(command, "--help").done().out();

        assertThat(help).containsSubsequence("Common options:", "--table-file", "Other options:");
        assertThat(help.substring(help.indexOf("Other options:"))).contains("--code-column");
        assertThat(help.substring(0, help.indexOf("Other options:")).lines())
                .filteredOn(line -> line.startsWith("      --"))
                .hasSizeBetween(2, 8);
    }
}
