package io.nextval.server.cli.attach;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.nextval.testkit.Seed;
import io.nextval.testkit.Size;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** With any table, {@code nextval attach --apply} either does no harm, or changes nothing. */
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
        List<String> options = new ArrayList<>(table.options());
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

    private static List<String> invoices(Site site) throws SQLException {
        return site.rows("SELECT " + String.join(", ", COLUMNS) + " FROM invoice ORDER BY id");
    }

    private static List<String> otherTables(Site site) throws SQLException {
        return site.rows("SELECT changes, (SELECT count(*) FROM history) FROM customer");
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
                    assertThat(output).contains("will change the column " + COLUMNS.get(i));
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
