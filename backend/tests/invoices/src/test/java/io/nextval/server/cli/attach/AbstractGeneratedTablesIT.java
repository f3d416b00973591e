package io.nextval.server.cli.attach;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.nextval.testkit.Seed;
import io.nextval.testkit.Size;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * With any table, the inspection only reads, and {@code --apply} does no harm or changes nothing.
 */
abstract class AbstractGeneratedTablesIT extends AttachFixture {
    private static final List<String> COLUMNS =
            List.of(
                    "id",
                    "tenant",
                    "status",
                    "kind",
                    "issued_on",
                    "code",
                    "reference",
                    "customer",
                    "total",
                    "note",
                    "updated_at");

    abstract boolean isPostgres();

    /** A query for the definitions of all tables, columns, indexes and triggers. */
    abstract String catalog();

    /** Queries for what no rollback undoes: the sequences, and the binary log if there is one. */
    abstract List<String> positions();

    @TestFactory
    Stream<DynamicTest> attachesWithoutHarmOrChangesNothing() {
        Random random = new Random(Seed.next(getClass().getSimpleName()));
        int count = Integer.getInteger("attach.tables", Size.of(20, 100));
        Set<Boolean> outcomes = new HashSet<>();
        return Stream.concat(
                IntStream.range(0, count)
                        .mapToObj(
                                i -> {
                                    GeneratedTable table = GeneratedTable.of(random, isPostgres());
                                    return dynamicTest(
                                            "table " + i,
                                            () -> {
                                                try {
                                                    outcomes.add(
                                                            check(empty("generated" + i), table));
                                                } catch (AssertionError | SQLException e) {
                                                    throw new AssertionError(
                                                            table + "\n" + e.getMessage(), e);
                                                }
                                            });
                                }),
                Stream.of(
                        dynamicTest("both outcomes occur", () -> assertThat(outcomes).hasSize(2))));
    }

    /** Returns whether the table was attached. */
    private boolean check(Site site, GeneratedTable table) throws SQLException {
        site.execute(table.statements().toArray(String[]::new));
        List<String> definitions = site.rows(catalog());
        List<String> rows = invoices(site);
        List<String> others = otherTables(site);
        List<String> due =
                site.rows(
                        "SELECT id FROM invoice WHERE kind = 'invoice' AND (code IS NULL OR code = "
                                + table.blank()
                                + ")");
        String inspection = inspectBesideTheApplication(site, table);
        if (table.namesNumber()) {
            assertThat(inspection).contains("names the column code");
        }
        if (table.locksRows()) {
            assertThat(inspection).contains("may refuse an UPDATE");
            return false;
        }
        List<String> options = new ArrayList<>(table.options());
        if (table.namesNumber() && !table.isHostile()) {
            options.add("--accept-triggers");
        }
        options.addAll(List.of("--apply", "--write-table-file=" + site.file()));

        Site.Result result = site.attempt("attach", site.invoice(options.toArray(String[]::new)));
        String output = result.text();
        if (result.code() != 0) {
            assertThat(table.isHostile()).as(output).isTrue();
            assertThat(output).contains("Nothing was changed");
            assertThat(site.rows(catalog())).isEqualTo(definitions);
            assertThat(invoices(site)).isEqualTo(rows);
            assertThat(otherTables(site)).isEqualTo(others);
            assertUnchanged(site);
            return false;
        }
        assertAnnounced(rows, invoices(site), due, output);
        if (!output.contains("runs the table's UPDATE triggers")) {
            assertThat(otherTables(site)).isEqualTo(others);
        }
        assertWorks(site, table.blank());
        return true;
    }

    /** Returns the output. The writer fails if it has to wait for a lock. */
    private String inspectBesideTheApplication(Site site, GeneratedTable table)
            throws SQLException {
        List<List<String>> before = state(site);
        Site.Result result;
        try (Connection reader = DriverManager.getConnection(site.database());
                Connection writer = DriverManager.getConnection(site.database());
                Statement reads = reader.createStatement();
                Statement writes = writer.createStatement()) {
            String noWait =
                    isPostgres()
                            ? "SET lock_timeout = 1"
                            : "SET lock_wait_timeout = 0, innodb_lock_wait_timeout = 0";
            reads.execute(noWait);
            writes.execute(noWait);
            reader.setAutoCommit(false);
            writer.setAutoCommit(false);
            CompletableFuture<Site.Result> inspection =
                    CompletableFuture.supplyAsync(
                            () ->
                                    site.attempt(
                                            "attach",
                                            site.invoice(table.options().toArray(String[]::new))));
            do {
                reads.execute("SELECT * FROM invoice");
                writes.execute("SELECT * FROM invoice FOR UPDATE");
                writes.execute("UPDATE invoice SET note = 'edited' WHERE status = 'draft'");
                writer.rollback();
                reader.rollback();
            } while (!inspection.isDone());
            result = inspection.join();
        }
        assertThat(result.code())
                .as(result.text())
                .isBetween(0, table.isHostile() || table.namesNumber() ? 1 : 0);
        assertThat(state(site)).isEqualTo(before);
        assertUnchanged(site);
        return result.text();
    }

    private List<List<String>> state(Site site) throws SQLException {
        List<List<String>> all =
                new ArrayList<>(List.of(site.rows(catalog()), invoices(site), otherTables(site)));
        for (String query : positions()) {
            all.add(site.rows(query));
        }
        return all;
    }

    private static List<String> invoices(Site site) throws SQLException {
        return site.rows("SELECT " + String.join(", ", COLUMNS) + " FROM invoice ORDER BY id");
    }

    private static List<String> otherTables(Site site) throws SQLException {
        return site.rows(
                "SELECT changes, (SELECT count(*) FROM history), (SELECT count(*) FROM receipt) FROM customer");
    }

    private static void assertAnnounced(
            List<String> before, List<String> after, List<String> due, String output) {
        assertThat(after).hasSameSizeAs(before);
        for (int row = 0; row < before.size(); row++) {
            String[] old = before.get(row).split("\\|", -1);
            String[] now = after.get(row).split("\\|", -1);
            for (int i = 0; i < old.length; i++) {
                if (!old[i].equals(now[i])) {
                    assertThat(due).contains(old[0]);
                    assertThat(COLUMNS.get(i)).isEqualTo("updated_at");
                    assertThat(output).contains("runs the table's UPDATE triggers");
                }
            }
        }
    }

    private static void assertWorks(Site site, String blank) throws SQLException {
        site.execute(
                GeneratedTable.insert(101, "acme", "open", "invoice", 2026, blank),
                GeneratedTable.insert(102, "acme", "open", "invoice", 2026, blank),
                GeneratedTable.insert(103, "beta", "draft", "invoice", 2026, blank),
                "UPDATE invoice SET total = 20, status = 'open' WHERE id = 103");
        site.run(0, "number", site.option(), "--once");
        site.execute("UPDATE invoice SET note = 'sent', code = " + blank + " WHERE id > 100");
        assertThat(
                        site.rows(
                                "SELECT id FROM invoice WHERE kind = 'invoice' AND status <> 'draft' AND (code IS NULL OR code = "
                                        + blank
                                        + ")"))
                .isEmpty();
        assertThat(
                        site.rows(
                                "SELECT code FROM invoice WHERE code <> %s GROUP BY tenant, extract(YEAR FROM issued_on), code HAVING count(*) > 1"
                                        .formatted(blank.equals("NULL") ? "'0'" : blank)))
                .isEmpty();
        site.audit(0);
    }
}
