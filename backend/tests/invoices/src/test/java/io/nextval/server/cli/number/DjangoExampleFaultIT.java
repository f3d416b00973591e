package io.nextval.server.cli.number;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import io.nextval.server.cli.number.DjangoShop.Program;
import io.nextval.testkit.FreePorts;
import io.nextval.testkit.Size;
import io.nextval.testkit.Sql;
import io.nextval.timeouts.Timeouts;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The Django example. Its README's commands set up the database that the tests then use. */
@Timeout(300)
@SuppressWarnings("NullAway.Init")
final class DjangoExampleFaultIT {
    private static final long SEED = Long.getLong("nextval.seed", 2026);
    private static final String NUMBERED = "FROM invoices_invoice WHERE number <> ''";
    private static final String DUE =
            "FROM invoices_invoice WHERE number = '' AND finalized_at IS NOT NULL";
    private static final String UNRECORDED =
            NUMBERED + " AND id NOT IN (SELECT invoice_id FROM invoices_mailing)";
    private static final String OPEN = "SELECT number FROM nextval.numbers WHERE state = 'open'";
    private static final List<String> STEPS =
            List.of("saw ", "stale save", "admin edit", "cancelled draft", "copy");
    private static final String COMPLETE = "The table lacks nothing.";
    private static final String PARTS =
            """
            SELECT column_name FROM information_schema.columns WHERE table_name = 'invoices_invoice'
            UNION SELECT indexname FROM pg_indexes WHERE tablename = 'invoices_invoice'
            UNION SELECT proname FROM pg_proc WHERE pronamespace = 'public'::regnamespace ORDER BY 1""";

    private static Servers servers;
    private static DjangoShop shop;
    private static String readme;
    private static String printed;

    @BeforeAll
    static void followTheReadme(@TempDir Path directory) throws Exception {
        servers = new Servers(directory);
        shop = DjangoShop.copy(servers);
        String programs = "psql --version && curl --version && python3 -c 'import django'";
        assumeThat(shop.shell(programs + " && echo installed || true")).endsWith("installed\n");
        readme = Files.readString(DjangoShop.EXAMPLE.resolve("README.md"));
        String commands = blocks("sh").replace("127.0.0.1:8000", "127.0.0.1:" + FreePorts.next());
        printed = shop.shell("cd ../..\n" + commands);
    }

    @AfterAll
    static void stop() throws Exception {
        servers.close();
    }

    @Test
    void printsWhatItsReadmeSaysAndPassesItsOwnTests() {
        assertThat(withoutYears(printed))
                .containsSubsequence(withoutYears(blocks("text")).lines().toList())
                .containsPattern("Ran [1-9]\\d* tests in .*\n\nOK\n");
        assertLacksOnlyStrictness(printed);
    }

    /** The guard becomes strict with --apply, after the counters have moved. */
    private static void assertLacksOnlyStrictness(String output) {
        assertThat(output.lines().filter(line -> line.startsWith("Run ")))
                .containsExactly(
                        "Run a step of the migration: The guard refuses every number that the numbering has not stored.");
    }

    @Test
    void itsMigrationIsWhatAttachPrintsAndCanBeReversed(@TempDir Path directory) throws Exception {
        try (Servers fresh = new Servers(directory)) {
            DjangoShop before = DjangoShop.copy(fresh);
            Sql.execute(fresh.database("postgres"), "CREATE DATABASE shop");
            before.shell("python3 manage.py migrate invoices 0002");
            List<String> parts = before.rows(PARTS);
            String options =
                    "--sequence-options=FORMAT 'INV-{YYYY}-{N:4}' TIME ZONE 'Europe/Berlin'";
            String advice = before.nextval("attach", options, "--show-sql");
            checkFile("0003_nextval.sql", section(advice, "Migration"));
            checkFile("0003_nextval_back.sql", section(advice, "The way back"));

            before.shell("python3 manage.py migrate invoices");
            assertLacksOnlyStrictness(before.nextval("attach", options));
            before.shell("python3 manage.py migrate invoices 0002");
            parts.add("nextval_key"); // the way back keeps the keys
            assertThat(before.rows(PARTS)).containsExactlyInAnyOrderElementsOf(parts);
            before.shell("python3 manage.py migrate invoices");
        }
    }

    @Test
    void theGuardOutlastsAnAlterFieldOfTheNumber() throws Exception {
        shop.edit("invoices/models.py", "max_length=20", "max_length=30");
        String made = shop.shell("python3 manage.py makemigrations && python3 manage.py migrate");

        // The name also shows that the earlier migrations matched the models.
        assertThat(made).contains("Applying invoices.0004_alter_invoice_number... OK");
        assertThat(
                        shop.rows(
                                "UPDATE invoices_invoice SET number = '' WHERE id = 1 RETURNING number"))
                .containsExactly("INV-2025-0001");
        assertThat(shop.nextval("attach")).contains(COMPLETE);
    }

    @Test
    @Tag("sized")
    void numbersAndMailsEachInvoiceOnceThroughKills() throws Exception {
        System.out.println("seed " + SEED);
        Path script = Shop.FILES.resolve("django-load.py").toAbsolutePath();
        String steps;
        try (Program load = shop.start("exec python3 '%s' %d".formatted(script, SEED))) {
            for (int round = 0, rounds = Size.of(3, 20); round < rounds; round++) {
                workAndKill(load, round % 2 == 0);
            }
            steps = load.finish();
        }
        assertThat(shop.nextval("number", "--once")).doesNotContain("held");
        shop.shell("python3 manage.py mail_invoices --once");

        assertThat(steps.lines().filter(line -> line.startsWith("saw ")))
                .isSubsetOf(shop.rows("SELECT 'saw ' || id || ' ' || number " + NUMBERED));
        assertThat(shop.rows("SELECT id " + DUE)).isEmpty();
        assertThat(shop.rows("SELECT id " + NUMBERED + " AND status = 'CANCELLED'")).isEmpty();
        List<String> numbers =
                shop.rows("SELECT split_part(number, '-', 3)::int " + NUMBERED + " ORDER BY 1");
        assertThat(numbers)
                .isEqualTo(
                        IntStream.rangeClosed(1, numbers.size())
                                .mapToObj(Integer::toString)
                                .toList());
        assertThat(shop.mails())
                .hasSize(numbers.size() - 3)
                .containsExactlyInAnyOrderElementsOf(
                        shop.rows(
                                "SELECT email, number "
                                        + NUMBERED
                                        + " AND email <> 'old@example.com'"));
        assertThat(Sql.rows(servers.cluster(), OPEN)).isEmpty();
        assertThat(shop.nextval("audit"))
                .contains(String.format(Locale.ROOT, "%,d settled, 3 skipped", numbers.size() - 3));
        System.out.printf(
                "%d invoices, %d stale saves over a number%n",
                numbers.size(), steps.lines().filter("stale save"::equals).count());
    }

    /**
     * Starts the numbering and the mailer, lets them work until the load has taken each of its
     * steps, and kills them.
     *
     * @param halfway whether each dies between its two steps; otherwise the moment is arbitrary
     */
    private static void workAndKill(Program load, boolean halfway) throws Exception {
        int goal = shop.rows("SELECT id " + NUMBERED).size() + shop.rows("SELECT id " + DUE).size();
        String number = "exec nextval number \"$URL\" --table-file invoice.table --interval 0.2";
        try (Program numbering = shop.start(number);
                Program mailer = shop.start("exec python3 manage.py mail_invoices")) {
            int more = Size.of(10, 50);
            eventually(
                    () -> {
                        for (Program each : List.of(load, numbering, mailer)) {
                            if (!each.process().isAlive()) {
                                throw new IllegalStateException(each.log());
                            }
                        }
                        return mailer.log().contains("mailed")
                                && STEPS.stream().allMatch(load.log()::contains)
                                && shop.rows("SELECT id " + NUMBERED).size() >= goal + more;
                    });
            if (halfway) {
                killBetweenSendingAndRecording(mailer);
                killBetweenDrawingAndStoring(numbering);
            }
            assertThat(numbering.log()).doesNotContain("held", "refused");
        }
    }

    private static void killBetweenSendingAndRecording(Program mailer) throws Exception {
        try (Connection blocker = DriverManager.getConnection(shop.database())) {
            blockWrites(blocker, "invoices_mailing");
            String unrecorded = "SELECT email, number " + UNRECORDED;
            eventually(() -> !Collections.disjoint(shop.mails(), shop.rows(unrecorded)));
            mailer.close();
        }
    }

    private static void killBetweenDrawingAndStoring(Program numbering) throws Exception {
        try (Connection blocker = DriverManager.getConnection(shop.database())) {
            // The lock stops the checkouts too, so it must find an invoice that is already due.
            eventually(
                    () -> {
                        blockWrites(blocker, "invoices_invoice");
                        if (shop.rows("SELECT id " + DUE).isEmpty()) {
                            blocker.rollback();
                            return false;
                        }
                        return true;
                    });
            List<String> stored = shop.rows("SELECT split_part(number, '-', 3)::int " + NUMBERED);
            eventually(() -> !stored.containsAll(Sql.rows(servers.cluster(), OPEN)));
            numbering.close();
        }
    }

    private static void blockWrites(Connection blocker, String table) throws SQLException {
        blocker.setAutoCommit(false);
        try (Statement lock = blocker.createStatement()) {
            lock.execute("LOCK TABLE " + table + " IN SHARE MODE");
        }
    }

    private static String section(String output, String title) {
        Matcher section =
                Pattern.compile("(?s)== " + title + "\n(.*?;\n)\n(== |Nothing was changed)")
                        .matcher(output);
        assertThat(section.find()).as("%s", output).isTrue();
        return section.group(1);
    }

    /** Compares a file of the migration. {@code -Dnextval.golden.write=true} rewrites it. */
    private static void checkFile(String name, String sql) throws IOException {
        Path file = DjangoShop.EXAMPLE.resolve("invoices/migrations").resolve(name);
        if (Boolean.getBoolean("nextval.golden.write")) {
            Files.writeString(file, sql);
        }
        assertThat(file).content().isEqualTo(sql);
    }

    private static void eventually(Callable<Boolean> condition) {
        await().atMost(Duration.ofSeconds(Timeouts.seconds(40))).until(condition);
    }

    /** Returns the README's code blocks in a language, joined. */
    private static String blocks(String language) {
        return Pattern.compile("(?s)```" + language + "\n(.*?)```")
                .matcher(readme)
                .results()
                .map(block -> block.group(1))
                .collect(Collectors.joining());
    }

    private static String withoutYears(String text) {
        return text.replaceAll("INV-\\d{4}-", "INV-YYYY-");
    }
}
