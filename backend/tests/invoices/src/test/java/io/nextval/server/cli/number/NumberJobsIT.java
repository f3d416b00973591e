package io.nextval.server.cli.number;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.cli.number.Shop.Outcome;
import io.nextval.testkit.Sql;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.List;

/** The modes of {@code nextval number} that end by themselves. */
@Timeout(120)
@SuppressWarnings("NullAway.Init")
final class NumberJobsIT {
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
    void aDryRunDrawsNothingAndForetellsTheNumbers() throws Exception {
        Shop shop = Shop.create(servers, "dry");
        shop.insert("acme", "2026-03-02", 300);
        shop.insert("acme", "2025-12-31", 1);
        shop.execute("INSERT INTO invoice VALUES (DEFAULT, 'acme', 'c', 'draft', '2026-03-02')");
        assertThat(shop.run("--dry-run").text())
                .contains(
                        "301 rows are due",
                        "drafts, which the condition status <> 'draft' leaves out: 1\n",
                        "sequence public.dry, series acme, 2025: 1 number, INV-2025-1\n",
                        "series acme, 2026: 300 numbers, INV-2026-1 to INV-2026-300\n");
        shop.edit("'draft'", "'Draft'");
        assertThat(run(shop, 0, "--dry-run")).contains("302 rows are due", "leaves out: 0\n");
        shop.edit("'Draft'", "'draft'");
        assertThat(shop.accounts()).isEmpty();
        assertThat(shop.codes()).containsOnly("");

        assertThat(run(shop, 0, "--once")).contains("nothing is left to do", "numbered: 301");
        assertThat(shop.accounts()).containsExactly("settled|301");
        assertThat(shop.codes()).endsWith("INV-2026-300", "INV-2025-1", "");

        Sql.execute(servers.cluster(), "ALTER SEQUENCE dry NEW COUNTERS SKIP 10");
        shop.insert("acme", "2026-03-03", 2);
        shop.insert("beta", "2026-03-03", 1);
        assertThat(run(shop, 0, "--dry-run"))
                .contains("2 numbers, INV-2026-301 to INV-2026-302", "1 number, INV-2026-11");
        run(shop, 0, "--once");
        assertThat(shop.codes()).endsWith("INV-2026-301", "INV-2026-302", "INV-2026-11");
    }

    @Test
    void aDryRunWarnsOfNumbersThatOlderRowsHave() throws Exception {
        Shop shop = Shop.create(servers, "older");
        shop.insert("acme", "2026-03-02", 4);
        shop.insert("beta", "2026-03-02", 1);
        shop.execute("UPDATE invoice SET code = 'INV-2026-' || id WHERE id IN (1, 3)");
        shop.execute("UPDATE invoice SET code = 'INV-2026-2' WHERE tenant = 'beta'");
        assertThat(run(shop, 1, "--dry-run"))
                .contains(
                        "move the counters forward",
                        "series acme, 2026: id 3 has INV-2026-3, but the next number is 1",
                        "series beta, 2026: id 5 has INV-2026-2");
        Sql.execute(
                servers.cluster(),
                "SELECT advance('older', 3, series => 'acme', on_date => '2026-03-02')");
        assertThat(run(shop, 1, "--dry-run"))
                .contains("series beta, 2026: id 5")
                .doesNotContain("2026: id 3");
        Sql.execute(
                servers.cluster(),
                "SELECT advance('older', 3, series => 'beta', on_date => '2026-03-02')");
        assertThat(run(shop, 1, "--dry-run"))
                .contains("ahead of the table", "the last row has INV-2026-2, and none has 3");
        Sql.execute(
                servers.cluster(),
                "SELECT void('older', 3, 'never issued', series => 'beta', on_date => '2026-03-02')");
        assertThat(run(shop, 0, "--dry-run")).contains("INV-2026-4 to INV-2026-5");

        shop.edit("series-column", "#");
        assertThat(run(shop, 2, "--dry-run")).contains("name their column with series-column");
    }

    @Test
    void twoTablesShareAPlainSequence() throws Exception {
        Shop shop = Shop.create(servers, "plain", "START 10 INCREMENT 5");
        shop.edit("series-column", "#");
        shop.edit("date-column", "#");
        shop.insert("acme", "2026-03-02", 2);
        shop.execute("CREATE TABLE refund (uid uuid, n bigint)");
        shop.execute("INSERT INTO refund VALUES (gen_random_uuid())");
        String[] refund = {
            "--database=" + servers.database("plain"),
            "--table=plain=refund",
            "--id-column=uid",
            "--key-column=uid",
            "--number-column=n",
            "--dry-run"
        };
        assertThat(run(shop, 0, refund)).contains("sequence public.plain: 3 numbers, 10 to 20");
        refund[refund.length - 1] = "--once";
        run(shop, 0, refund);
        assertThat(shop.codes()).containsExactly("10", "15");
        assertThat(Sql.rows(servers.database("plain"), "SELECT n FROM refund"))
                .containsExactly("20");
    }

    @Test
    void usageIsTheOnlyPrivilegeThatItNeeds() throws Exception {
        Shop shop =
                Shop.create(
                        servers,
                        "granted",
                        "WITH SERIES PER YEAR FORMAT '{YYYY}-{X:8}' WITH DATES IN ORDER");
        shop.insert("acme", "2026-03-03", 2);
        shop.insert("acme", "2026-03-02", 1);
        Sql.execute(servers.cluster(), "CREATE USER numbering");
        run(shop, 2, "--user=numbering", "--once");
        Sql.execute(servers.cluster(), "GRANT USAGE ON SEQUENCE granted TO numbering");
        assertThat(run(shop, 0, "--user=numbering", "--dry-run")).contains("3 numbers, 1 to 3");
        String ofOwner = run(shop, 0, "--dry-run");
        run(shop, 0, "--user=numbering", "--once");
        assertThat(ofOwner).contains(shop.codes().get(2) + " to " + shop.codes().get(1));
    }

    @Test
    @Tag("nightly")
    void takesMoreRowsThanOneSearchLists() throws Exception {
        Shop shop = Shop.create(servers, "large");
        shop.execute("ALTER TABLE invoice DISABLE TRIGGER USER");
        shop.insert("acme", "2026-03-02", 100_300);
        shop.execute("ANALYZE invoice");
        assertThat(run(shop, 0, "--dry-run"))
                .contains("100300 rows are due", "INV-2026-1 to INV-2026-100300");
    }

    @Test
    void aRowWithoutADateGetsTodays() throws Exception {
        Shop shop = Shop.create(servers, "today", "WITH SERIES PER YEAR TIME ZONE 'UTC'");
        shop.edit("when =", "default-today = true\nwhen =");
        shop.execute("ALTER TABLE invoice ALTER issued_on DROP NOT NULL");
        shop.execute("INSERT INTO invoice (tenant, customer) VALUES ('a', 'c'), ('a', 'c')");
        assertThat(run(shop, 0, "--dry-run")).contains("2 numbers, 1 to 2");
        run(shop, 0, "--once");
        assertThat(Sql.rows(servers.database("today"), "SELECT count(issued_on) FROM invoice"))
                .containsExactly("2");
    }

    @Test
    void listsAndReleasesHeldRowsWithoutNumberingOthers() throws Exception {
        Shop shop = Shop.create(servers, "held");
        shop.insert("acme", "2026-03-02", 4);
        run(shop, 0, "--once");
        assertThat(run(shop, 0, "--held")).contains("no row is held");
        shop.execute("UPDATE invoice SET code = NULL, issued_on = '2026-03-03' WHERE id IN (2, 3)");
        assertThat(run(shop, 1, "--once")).contains("rows that are held: 2");
        shop.insert("acme", "2026-03-02", 1);

        assertThat(run(shop, 1, "--dry-run")).contains("held: 2", "1 number, INV-2026-5");
        assertThat(run(shop, 1, "--held"))
                .contains(
                        "2 rows are held",
                        "id 2: its date is 2026-03-03, but its key has the number INV-2026-2");
        assertThat(run(shop, 1, "--release=2", "--release=5", "--as=same"))
                .contains("nothing was released", "not held");
        assertThat(shop.codes()).containsExactly("INV-2026-1", "", "", "INV-2026-4", "");
        assertThat(shop.accounts()).containsExactly("settled|4");

        assertThat(run(shop, 0, "--release=2", "--as=same")).contains("INV-2026-2 again");
        assertThat(run(shop, 0, "--release=3", "--as=new")).contains("has the new key");
        run(shop, 1, "--release=3", "--as=new");
        assertThat(run(shop, 0, "--dry-run")).contains("2 numbers, INV-2026-5 to INV-2026-6");
        run(shop, 0, "--once");
        assertThat(shop.codes())
                .containsExactly(
                        "INV-2026-1", "INV-2026-2", "INV-2026-6", "INV-2026-4", "INV-2026-5");
        assertThat(shop.accounts()).containsExactly("settled|6");
    }

    @Test
    void exitsWithOneWhileARowIsRefusedOrLocked() throws Exception {
        Shop shop = Shop.create(servers, "closed");
        Sql.execute(servers.cluster(), "ALTER SEQUENCE closed CLOSE BEFORE '2026-01-01'");
        shop.insert("acme", "2026-03-02", 1);
        shop.insert("acme", "2025-03-02", 1);
        assertThat(run(shop, 1, "--dry-run")).contains("invoice 2 cannot be numbered");
        assertThat(run(shop, 1, "--once")).contains("cannot be numbered as they are: 1");
        assertThat(shop.codes()).containsExactly("INV-2026-1", "");

        shop.execute("UPDATE invoice SET issued_on = '2026-03-02'");
        try (Connection other = DriverManager.getConnection(servers.database("closed"));
                Statement lock = other.createStatement()) {
            other.setAutoCommit(false);
            lock.execute("SELECT 1 FROM invoice FOR UPDATE");
            assertThat(run(shop, 1, "--once", "--timeout=0.5")).contains("still wait: 1");
        }
    }

    @Test
    void tellsAWrongSetUpFromAnUnreachableDatabase() throws Exception {
        Shop shop = Shop.create(servers, "wrong");
        for (String option : List.of("--release=1", "--timeout=1", "--interval=0", "--http=:")) {
            run(shop, 2, option);
        }
        run(shop, 2, "--once", "--held");
        shop.edit("sequence = wrong", "sequence = absent");
        assertThat(run(shop, 2, "--once")).contains("CREATE SEQUENCE public.absent WITH SERIES");
        shop.edit("key-column", "#key-column");
        assertThat(run(shop, 2, "--once")).contains("has no key-column", "nextval attach");
        shop.edit("#key-column", "key-column");
        shop.edit("= code", "= cdoe");
        assertThat(run(shop, 2, "--dry-run"))
                .contains("id-column (here id), number-column (here cdoe)");
        shop.edit("/wrong", "/nowhere");
        assertThat(run(shop, 4, "--once")).contains("cannot connect to", "nowhere");
        shop.edit("jdbc:postgresql", "jdbc:unknown");
        assertThat(run(shop, 2, "--once")).contains("--driver-jar");
    }

    /** Checks the exit code, and returns the output. */
    private static String run(Shop shop, int code, String... options) {
        Outcome outcome = shop.run(options);
        assertThat(outcome.code()).as(outcome.text()).isEqualTo(code);
        return outcome.text();
    }
}
