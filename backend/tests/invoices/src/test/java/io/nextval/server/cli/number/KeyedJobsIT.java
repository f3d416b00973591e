package io.nextval.server.cli.number;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.nextval.server.cli.number.Shop.Outcome;
import io.nextval.testkit.FreePorts;
import io.nextval.testkit.Sql;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.stream.IntStream;

/** The modes of {@code nextval number} that end by themselves, on tables with a key column. */
@Timeout(120)
@SuppressWarnings("NullAway.Init")
final class KeyedJobsIT {
    private static Servers servers;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        servers = new Servers(directory);
    }

    @AfterAll
    static void stop() throws Exception {
        servers.close();
    }

    @Test
    void aDryRunPrintsTheWarningsOfAStartAndStillSucceeds() throws Exception {
        Shop shop = KeyedShops.create(servers, "warned", "");
        assertThat(run(shop, 0, "--dry-run")).contains("WARNING: ", "guard", "nextval attach");
    }

    @Test
    void eachWarningNamesItsDatabaseWithoutThePassword() throws Exception {
        Shop eu = KeyedShops.create(servers, "named_eu", "");
        Shop us = KeyedShops.create(servers, "named_us", "");
        String options =
                "--database="
                        + servers.database("named_us")
                        + "&password=hush --table=named_us=invoice --number-column=code --key-column=uid --series-column=tenant --date-column=issued_on";
        String[] both = options.split(" ", -1);
        us.insert("acme", "2026-03-02", 1);

        assertWarningsNameBoth(run(eu, 0, (options + " --dry-run").split(" ", -1)));
        try (Copy service = new Copy(eu, both)) {
            await().atMost(Duration.ofMinutes(2))
                    .untilAsserted(() -> assertWarningsNameBoth(service.log()));
        }
    }

    private static void assertWarningsNameBoth(String output) {
        assertThat(output).doesNotContain("hush");
        assertThat(output.lines().filter(line -> line.contains("has no guard")))
                .satisfiesExactlyInAnyOrder(
                        line -> assertThat(line).contains("/named_eu: invoice has no guard"),
                        line -> assertThat(line).contains("/named_us: invoice has no guard"));
    }

    @Test
    void theFirstStartRefusesACounterThatIsBehindTheOldNumbers() throws Exception {
        Shop shop = KeyedShops.create(servers, "behind", "");
        shop.insert("acme", "2026-03-02", 2);
        shop.execute("UPDATE invoice SET code = 'INV-2026-1' WHERE id = 1");

        assertThat(run(shop, 2, "--once")).contains("behind the table", "Run nextval attach");
        assertThat(shop.accounts()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"behind_first, true, 0", "behind_last, false, 0", "behind_later, false, 1"})
    void aCounterThatIsBehindOneTableStopsAllTablesOfItsSequence(
            String name, boolean isFirst, int issued) throws Exception {
        Shop eu = KeyedShops.create(servers, name, "");
        Shop us = sibling(eu);
        Shop unrelated = KeyedShops.create(servers, name + "_other", "");
        eu.insert("acme", "2026-03-02", issued);
        run(eu, 0, "--once");
        insertNumbered(eu, issued + 1);
        us.insert("acme", "2026-03-02", 1);
        unrelated.insert("acme", "2026-03-02", 1);
        Shop first = isFirst ? eu : us;
        String[] options = {
            "--table-file=" + (isFirst ? us : eu).file(),
            "--table-file=" + unrelated.file(),
            "--once"
        };

        assertThat(run(first, 2, options)).contains("behind the table", "--take-over-again");
        assertThat(us.codes()).containsExactly("");
        assertThat(unrelated.codes()).containsExactly("INV-2026-1");

        advance(eu, issued + 1);
        run(first, 0, options);
        assertThat(us.codes()).containsExactly("INV-2026-" + (issued + 2));
    }

    @Test
    void aServiceWaitsUntilTheCounterHasMovedAndIgnoresADatabaseThatIsDown() throws Exception {
        Shop eu = KeyedShops.create(servers, "gated", "");
        Shop us = sibling(eu);
        Path down = servers.directory().resolve("gated_down.table");
        Files.writeString(
                down,
                Files.readString(eu.file())
                        .replace(":" + servers.postgresPort(), ":" + FreePorts.next()));
        insertNumbered(eu, 1);
        us.insert("acme", "2026-03-02", 1);

        try (Copy copy = new Copy(us, "--table-file=" + down, "--table-file=" + eu.file())) {
            Duration limit = Duration.ofSeconds(60);
            await().atMost(limit).until(() -> copy.log().contains("behind the table"));
            assertThat(us.codes()).containsExactly("");
            advance(eu, 1);
            await().atMost(limit).until(() -> !us.codes().contains(""));
        }
        assertThat(us.codes()).containsExactly("INV-2026-2");
    }

    @Test
    void aCounterThatIsBehindStopsNoOtherSeries() throws Exception {
        Shop eu = KeyedShops.create(servers, "moved", "");
        Shop us = sibling(eu);
        String[] both = {"--table-file=" + eu.file(), "--once"};
        eu.insert("acme", "2026-03-02", 1);
        run(us, 0, both);
        eu.execute("UPDATE invoice SET tenant = 'bolt'");
        us.insert("bolt", "2026-03-02", 1);
        us.insert("cord", "2026-03-02", 2500);

        assertThat(run(us, 2, both)).containsSubsequence("correct the row", "nextval attach");
        assertThat(us.codes()).containsOnlyOnce("").contains("INV-2026-2500");

        eu.execute("UPDATE invoice SET tenant = 'acme'");
        run(us, 0, both);
        assertThat(us.codes()).doesNotContain("");
    }

    @Test
    void aServiceResumesASeriesOnceItsRowIsCorrected() throws Exception {
        Shop eu = KeyedShops.create(servers, "resumed", "");
        Shop us = sibling(eu);
        eu.insert("acme", "2026-03-02", 1);
        run(eu, 0, "--once");
        eu.execute("UPDATE invoice SET tenant = 'bolt'");
        us.insert("bolt", "2026-03-02", 1);
        us.insert("cord", "2026-03-02", 1);

        try (Copy copy = new Copy(us, "--table-file=" + eu.file())) {
            Duration limit = Duration.ofSeconds(60);
            await().atMost(limit).until(() -> us.codes().contains("INV-2026-1"));
            assertThat(us.codes()).as(copy.log()).containsExactly("", "INV-2026-1");
            eu.execute("UPDATE invoice SET tenant = 'acme'");
            await().atMost(limit).until(() -> !us.codes().contains(""));
        }
    }

    @Test
    void aTableThatCannotBeComparedIsReportedAndStopsNothing() throws Exception {
        Shop shop = KeyedShops.create(servers, "doubted", "");
        insertNumbered(shop, 1);
        shop.insert("bolt", "2026-03-02", 1);
        shop.execute(
                """
                CREATE FUNCTION series_of(tenant text) RETURNS text LANGUAGE plpgsql AS
                'BEGIN IF tenant = ''acme'' THEN RAISE ''archived''; END IF; RETURN tenant; END'
                """);
        shop.edit("series-column = tenant", "series-column = series_of(tenant)");

        assertThat(run(shop, 1, "--once")).contains("could not be compared", "archived");
        assertThat(shop.codes()).containsExactly("INV-2026-1", "INV-2026-1");
    }

    @Test
    void theComparisonNeedsOnlyUsageOnASequenceWithoutCounters() throws Exception {
        Shop eu = KeyedShops.create(servers, "plain", "");
        Sql.execute(servers.cluster(), "CREATE SEQUENCE receipts WITH ACCOUNTS");
        Sql.execute(servers.cluster(), "CREATE USER clerk PASSWORD 'a-long-secret'");
        Sql.execute(servers.cluster(), "GRANT USAGE ON SEQUENCE receipts TO clerk");
        Shop us = sibling(eu);
        for (Shop each : List.of(eu, us)) {
            each.edit("sequence = plain", "sequence = receipts");
            each.edit("series-column = tenant", "");
            each.edit("date-column = issued_on", "");
        }
        Path password = Files.writeString(servers.directory().resolve("clerk"), "a-long-secret");
        String[] options = {
            "--table-file=" + eu.file(), "--user=clerk", "--password-file=" + password, "--once"
        };
        eu.insert("acme", "2026-03-02", 1);
        run(us, 0, options);
        run(us, 0, options);

        eu.execute("INSERT INTO invoice (code) VALUES ('2')");
        us.insert("acme", "2026-03-02", 1);
        assertThat(run(us, 2, options)).contains("behind the table");
        assertThat(us.codes()).containsExactly("");
    }

    /** Another database for the same sequence. */
    private static Shop sibling(Shop first) throws Exception {
        Shop other = KeyedShops.create(servers, first.name() + "_us", "");
        other.edit("sequence = " + other.name(), "sequence = " + first.name());
        return other;
    }

    private static void insertNumbered(Shop shop, int number) throws Exception {
        shop.execute(
                "INSERT INTO invoice (tenant, issued_on, code) VALUES ('acme', '2026-03-02', 'INV-2026-%s')"
                        .formatted(number));
    }

    private static void advance(Shop shop, int number) throws Exception {
        Sql.execute(
                servers.cluster(),
                "SELECT advance('%s', %s, series => 'acme', on_date => '2026-03-02')"
                        .formatted(shop.name(), number));
    }

    @Test
    void theStartRefusesDatesThatNoRowCanBeNumberedWith() throws Exception {
        Shop shop = KeyedShops.create(servers, "zoneless", "TIME ZONE 'Europe/Berlin'");
        shop.execute("ALTER TABLE invoice ALTER issued_on TYPE timestamp");

        assertThat(run(shop, 2, "--once")).contains("Set timestamp-zone");
        try (Copy copy = new Copy(shop)) {
            assertThat(copy.awaitExit()).as(copy.log()).isEqualTo(2);
            assertThat(copy.log()).contains("Set timestamp-zone");
        }
        shop.edit("date-column", "timestamp-zone = UTC\ndate-column");
        run(shop, 0, "--once");
    }

    @Test
    void aDryRunCountsOnlyTheDraftsOfItsOwnKind() throws Exception {
        Shop shop = KeyedShops.create(servers, "drafts", "");
        shop.edit(
                "table = invoice",
                "table = invoice\nplaceholder = /\nwhere = customer = 'c'\nwhen = issued_on IS NOT NULL");
        shop.execute(
                """
                INSERT INTO invoice (tenant, customer, issued_on, code) VALUES
                    ('a', 'c', NULL, '/'), ('b', 'c', NULL, '/'), ('c', 'c', NULL, NULL),
                    ('d', 'other', NULL, NULL), ('e', 'c', '2026-03-02', '/')
                """);
        assertThat(run(shop, 0, "--dry-run")).contains("1 row is due", "leaves out: 3\n");
    }

    @Test
    void aDryRunForetellsThatTheSecondRowWithAKeyIsHeld() throws Exception {
        Shop shop = KeyedShops.create(servers, "twins", "");
        shop.insert("acme", "2026-03-02", 2);
        shop.execute("UPDATE invoice SET uid = (SELECT uid FROM invoice WHERE id = 1)");
        assertThat(run(shop, 1, "--dry-run")).contains("held: 1", "1 number, INV-2026-1\n");
        assertThat(run(shop, 1, "--once")).contains("held: 1");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    native | uuid     | uid                                  | [-0-9a-f]{36}
                    digits | char(32) | upper(replace(uid::text, '-', ''))   | [0-9A-F]{32}
                    bytes  | bytea    | uuid_send(uid)                       | .x[0-9a-f]{32}
                    """)
    void releasesACopiedRowWithANewKeyOfTheSameForm(
            String name, String type, String conversion, String form) throws Exception {
        Shop shop = KeyedShops.create(servers, "copied_" + name, "");
        shop.insert("acme", "2026-03-02", 1);
        shop.execute(
                "ALTER TABLE invoice ALTER uid DROP DEFAULT, ALTER uid TYPE %s USING %s"
                        .formatted(type, conversion));
        run(shop, 0, "--once");
        shop.execute(
                "INSERT INTO invoice (uid, tenant, issued_on) SELECT uid, tenant, issued_on FROM invoice");

        assertThat(run(shop, 1, "--held")).contains("id 2: its key", "another row has that key");
        assertThat(run(shop, 1, "--release=2", "--as=same")).contains("nothing was released");
        assertThat(run(shop, 0, "--release=2", "--as=new")).contains("invoice 2 has the new key");
        run(shop, 0, "--once");
        assertThat(shop.codes()).containsExactly("INV-2026-1", "INV-2026-2");
        assertThat(Sql.rows(servers.database(shop.name()), "SELECT uid::text FROM invoice"))
                .doesNotHaveDuplicates()
                .allMatch(key -> key.matches(form));
    }

    @Test
    void releasesRedatedRowsAsTheSameOrAsANewDocument() throws Exception {
        Shop shop = KeyedShops.create(servers, "redated", "");
        shop.insert("acme", "2026-03-02", 2);
        run(shop, 0, "--once");
        shop.execute("UPDATE invoice SET code = NULL, issued_on = '2027-01-05'");
        shop.execute(
                """
                CREATE FUNCTION strict_guard() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
                    ASSERT current_setting('nextval.numbering', true) = 'on'; RETURN NULL; END $$;
                CREATE TRIGGER strict_guard AFTER UPDATE OF code ON invoice
                    FOR EACH ROW EXECUTE FUNCTION strict_guard()
                """);

        assertThat(run(shop, 1, "--held")).contains("2 rows are held", "its date is 2027-01-05");
        assertThat(run(shop, 0, "--release=1", "--as=same")).contains("INV-2026-1 again");
        run(shop, 0, "--release=2", "--as=new");
        run(shop, 0, "--once");
        assertThat(
                        Sql.rows(
                                servers.database("redated"),
                                "SELECT code, issued_on FROM invoice ORDER BY id"))
                .containsExactly("INV-2026-1|2026-03-02", "INV-2027-1|2027-01-05");
    }

    @ParameterizedTest
    @ValueSource(strings = {"postgresql", "sqlite"})
    void releasesRowsOfAGuardedTable(String product) throws Exception {
        Shop shop = KeyedShops.create(servers, "guarded_" + product, "");
        boolean isSqlite = product.equals("sqlite");
        String url =
                isSqlite
                        ? "jdbc:sqlite:" + servers.directory().resolve("guarded.db")
                        : servers.database(shop.name());
        if (isSqlite) {
            Sql.execute(
                    url,
                    "CREATE TABLE invoice (id integer PRIMARY KEY, tenant text, issued_on date, code text)");
            Files.writeString(
                    shop.file(),
                    Files.readString(shop.file())
                            .replaceFirst("jdbc:.*", Matcher.quoteReplacement(url)));
        }
        List<String> attach = shop.arguments("--apply", "--accept-begin-immediate");
        attach.set(0, "attach");
        Outcome attached = Shop.launch(attach);
        assertThat(attached.code()).as(attached.text()).isZero();
        Sql.execute(
                url,
                "INSERT INTO invoice (tenant, issued_on) VALUES ('a', '2026-03-02'), ('a', '2026-03-02')");
        run(shop, 0, "--once");
        try (Connection database = DriverManager.getConnection(url);
                Statement statement = database.createStatement()) {
            database.setAutoCommit(false);
            statement.execute(
                    isSqlite
                            ? "INSERT INTO nextval_correction DEFAULT VALUES"
                            : "SET LOCAL nextval.correction = 'on'");
            statement.execute("UPDATE invoice SET code = NULL, issued_on = '2027-01-05'");
            if (isSqlite) {
                statement.execute("DELETE FROM nextval_correction");
            }
            database.commit();
        }

        run(shop, 0, "--release=1", "--as=same");
        run(shop, 0, "--release=2", "--as=new");
        run(shop, 0, "--once");
        assertThat(Sql.rows(url, "SELECT code FROM invoice ORDER BY id"))
                .containsExactly("INV-2026-1", "INV-2027-1");
        assertThatThrownBy(() -> Sql.execute(url, "UPDATE invoice SET code = 'x' || id"))
                .hasMessageContaining("Nextval guard");
    }

    @Test
    void doesNotVouchForARowWhoseAccountMayHaveBeenDeleted() throws Exception {
        Shop shop = KeyedShops.create(servers, "forgotten", "");
        shop.insert("acme", "2026-03-02", 1);
        run(shop, 0, "--once");
        Sql.execute(
                servers.cluster(),
                "SELECT forget('forgotten', 1, series => 'acme', on_date => '2026-03-02')");
        shop.execute("UPDATE invoice SET code = NULL");

        assertThat(run(shop, 1, "--once")).contains("held: 1");
        assertThat(run(shop, 1, "--held")).contains("because accounts were deleted", "--once");
        assertThat(run(shop, 1, "--release=1", "--as=new")).contains("accounts were deleted");
        shop.execute("UPDATE invoice SET code = 'INV-2026-1'");
        run(shop, 0, "--held");
    }

    @Test
    void doesNotChangeAKeyThatIsTheId() throws Exception {
        Shop shop = KeyedShops.create(servers, "key_is_id", "");
        shop.edit("key-column", "id-column = uid\nkey-column");
        shop.insert("acme", "2026-03-02", 1);
        run(shop, 0, "--once");
        shop.execute("UPDATE invoice SET code = NULL, issued_on = '2027-01-05'");
        String id = Sql.rows(servers.database("key_is_id"), "SELECT uid FROM invoice").get(0);

        assertThat(run(shop, 1, "--release=" + id, "--as=new")).contains("its key is its id");
        run(shop, 0, "--release=" + id, "--as=same");
    }

    @Test
    void tablesThatShareDatesInOrderAreNumberedByDate() throws Exception {
        assertNumberedByDate("two_tables", 4);
    }

    @Test
    @Tag("nightly")
    void theOrderHoldsWhenTheTablesTakeManyTurns() throws Exception {
        assertNumberedByDate("many_turns", 60);
    }

    /** The second table has the first day, and every other day after it. */
    private static void assertNumberedByDate(String name, int days) throws Exception {
        Shop shop = KeyedShops.create(servers, name, "WITH DATES IN ORDER");
        shop.execute("CREATE TABLE refund (LIKE invoice INCLUDING ALL)");
        String insert =
                "INSERT INTO %s (tenant, issued_on) SELECT 'acme', DATE '2026-01-01' + n FROM generate_series(%d, %d, 2) n";
        shop.execute(insert.formatted("invoice", 2, days));
        shop.execute(insert.formatted("refund", 1, days));
        Path refund = servers.directory().resolve(name + "-refund.table");
        Files.writeString(refund, Files.readString(shop.file()).replace("= invoice", "= refund"));

        run(shop, 0, "--table-file=" + refund, "--once");
        assertThat(
                        Sql.rows(
                                servers.database(name),
                                "SELECT code FROM (TABLE invoice UNION TABLE refund) r ORDER BY issued_on"))
                .isEqualTo(IntStream.rangeClosed(1, days).mapToObj(n -> "INV-2026-" + n).toList());
    }

    @Test
    void aWrongTableDoesNotStopAnotherOfItsSequence() throws Exception {
        Shop shop = KeyedShops.create(servers, "one_wrong", "WITH DATES IN ORDER");
        shop.insert("acme", "2026-03-02", 1);
        Path absent = servers.directory().resolve("absent.table");
        Files.writeString(absent, Files.readString(shop.file()).replace("= invoice", "= absent"));
        assertThat(run(shop, 2, "--table-file=" + absent, "--once")).contains("table absent");
        assertThat(shop.codes()).containsExactly("INV-2026-1");
    }

    /** Checks the exit code, and returns the output. */
    private static String run(Shop shop, int code, String... options) {
        Outcome outcome = shop.run(options);
        assertThat(outcome.code()).as(outcome.text()).isEqualTo(code);
        return outcome.text();
    }
}
