package io.nextval.numbering.sql;

import io.nextval.numbering.sql.catalog.Guard;
import io.nextval.numbering.sql.catalog.IndexRules;
import io.nextval.numbering.sql.catalog.TableCatalog;
import io.nextval.numbering.sql.catalog.TableCatalog.Field;
import io.nextval.numbering.sql.catalog.TableCatalog.Index;
import io.nextval.numbering.sql.catalog.TableCatalog.Relation;
import io.nextval.numbering.sql.catalog.Triggers;
import io.nextval.numbering.sql.columns.TableDescription;
import io.nextval.numbering.sql.database.Database;

import org.jspecify.annotations.Nullable;

import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Checks whether a table's database enforces the rules of the numbering. Every start, the dry run
 * and {@code nextval attach} make these checks. Thread-safe.
 */
public final class TableChecks {
    /** A search of fewer rows needs no index. */
    private static final int LARGE_ROWS = 20_000;

    private static final String ATTACH = ". Run nextval attach";

    private final TableDescription table;
    private final Database database;

    public TableChecks(SqlTable rows) {
        this.table = rows.description();
        this.database = rows.database();
    }

    /**
     * Returns a warning with its remedy for each weakness.
     *
     * @throws SQLException only if the connection or the server has failed
     */
    public List<String> warnings() throws SQLException {
        List<String> warnings = new ArrayList<>();
        try {
            TableCatalog catalog = catalog();
            if (table.key() != null) {
                checkGuard(catalog, table.key(), warnings);
            }
            if (catalog != null) {
                checkVisibility(catalog, warnings);
            }
            if (catalog != null && !catalog.isView()) {
                checkIndexes(new IndexRules(catalog, table), warnings);
            }
        } catch (SQLException e) {
            if (Database.isOfServer(e)) {
                throw e;
            }
            warnings.add(
                    "the indexes and triggers of %s could not be checked (%s). Let the database's user read the catalog"
                            .formatted(
                                    table.name(),
                                    String.valueOf(e.getMessage()).replaceAll("\\s+", " ")));
        }
        return warnings;
    }

    private @Nullable TableCatalog catalog() throws SQLException {
        return database.statement(
                        false,
                        connection ->
                                Optional.ofNullable(TableCatalog.read(connection, table.table())))
                .orElse(null);
    }

    /** Whether {@code nextval attach} supports the table, and no guard of its key is visible. */
    boolean awaitsGuard() throws SQLException {
        String key = table.key();
        try {
            TableCatalog catalog = catalog();
            if (key == null || catalog == null || catalog.isView()) {
                return false;
            }
            Triggers.Found found = new Triggers(database, table).read();
            // With {tenant}, a guard names the sequence of one tenant.
            return found.guard() == null
                    ? found.otherScopes().isEmpty()
                    : !found.guard().hasKey(key);
        } catch (SQLException e) {
            if (Database.isOfServer(e)) {
                throw e;
            }
            return false; // one of the warnings says that the catalog is unreadable
        }
    }

    private void checkGuard(@Nullable TableCatalog catalog, String key, List<String> warnings)
            throws SQLException {
        Guard guard = new Triggers(database, table).read().guard();
        Field field = catalog == null || catalog.isView() ? null : catalog.field(key);
        if (guard == null) {
            String remedy =
                    field == null
                            ? ". Make sure that no UPDATE erases a number or a key; nextval attach does that for a table of PostgreSQL, MySQL, MariaDB or SQLite"
                            : database.product().matches("MySQL|MariaDB")
                                    ? ATTACH
                                            + ", or grant this user the TRIGGER privilege, without which it cannot see the guard"
                                    : ATTACH;
            warnings.add(
                    table.name()
                            + " has no guard trigger, so a row that loses a summarized number would get a second one"
                            + remedy);
        } else if (!guard.hasKey(key)) {
            warnings.add(
                    "the guard trigger of %s protects the key column %s, but the numbering uses %s. Correct key-column, or run nextval attach"
                            .formatted(table.name(), guard.key(), key));
        }
        // The guard fills a missing key too, and NOT NULL makes the application fill it.
        if (guard == null && field != null && field.isNullable() && !field.hasDefault()) {
            warnings.add(
                    "the key column %s of %s has no default, so a row may commit without a key%s"
                            .formatted(key, table.name(), ATTACH));
        }
    }

    private void checkVisibility(TableCatalog catalog, List<String> warnings) {
        if (catalog.isView()) {
            warnings.add(
                    table.name()
                            + " is a view, which may hide rows that need a number. Describe its table instead, and select the rows with where");
        } else if (catalog.hasPolicy()) {
            warnings.add(
                    "row-level security may hide rows of %s that need a number. Connect as a user with BYPASSRLS"
                            .formatted(table.name()));
        }
    }

    private void checkIndexes(IndexRules rules, List<String> warnings) throws SQLException {
        TableCatalog catalog = rules.catalog();
        Relation unprotected =
                lacking(catalog, index -> rules.isOnNumber(index) && rules.weakness(index) == null);
        if (unprotected != null
                && catalog.field(table.number().sql()) != null
                && !new Triggers(database, table).read().checksNumbers()) {
            Index weak =
                    unprotected.indexes().stream()
                            .filter(rules::isOnNumber)
                            .findFirst()
                            .orElse(null);
            warnings.add(
                    (weak == null
                                    ? "%s has no unique constraint on its number column %s, so a number that is typed by hand can repeat one"
                                            .formatted(
                                                    name(catalog, unprotected),
                                                    table.number().sql())
                                    : "the unique constraint %s of %s does not keep its numbers unique, because %s"
                                            .formatted(
                                                    weak.name(),
                                                    name(catalog, unprotected),
                                                    rules.weakness(weak)))
                            + ATTACH);
        }
        String key = table.key();
        Relation unkeyed =
                key == null || catalog.field(key) == null
                        ? null
                        : lacking(catalog, index -> rules.isOnKey(index, key));
        if (unkeyed != null) {
            warnings.add(
                    "%s has no unique index on its key column %s, so a copied row can have the key of its original%s"
                            .formatted(name(catalog, unkeyed), key, ATTACH));
        }
        Relation unindexed = lacking(catalog, rules::servesSearch);
        if (unindexed != null && isLarge()) {
            warnings.add(
                    "%s has no index of the rows without a number, so every search reads all its rows%s"
                            .formatted(name(catalog, unindexed), ATTACH));
        }
    }

    private static @Nullable Relation lacking(TableCatalog catalog, Predicate<Index> wanted) {
        return catalog.leaves().stream()
                .filter(leaf -> leaf.indexes().stream().noneMatch(wanted))
                .findFirst()
                .orElse(null);
    }

    private String name(TableCatalog catalog, Relation leaf) {
        return catalog.isPartitioned()
                ? "the partition " + leaf.name() + " of " + table.name()
                : table.name();
    }

    private boolean isLarge() throws SQLException {
        String sql = "SELECT 1 FROM " + table.table() + " LIMIT 1 OFFSET " + LARGE_ROWS;
        return database.statement(
                false,
                connection -> {
                    try (PreparedStatement query = connection.prepareStatement(sql);
                            ResultSet row = query.executeQuery()) {
                        return row.next();
                    }
                });
    }
}
