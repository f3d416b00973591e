package io.nextval.server.cli.attach;

import static java.util.Objects.requireNonNullElse;

import io.nextval.numbering.sql.catalog.TableCatalog;
import io.nextval.numbering.sql.catalog.TableCatalog.Field;
import io.nextval.numbering.sql.catalog.TableCatalog.Index;
import io.nextval.numbering.sql.catalog.TableCatalog.Relation;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The constraints, indexes and generated columns that depend on the number. One thread. */
final class ConstraintCatalog {
    /** Lists the name, the kind and the SQL, also for the partitions and the number's domain. */
    private static final String POSTGRES =
            """
            WITH RECURSIVE types (oid) AS (SELECT atttypid FROM pg_attribute WHERE attrelid = to_regclass(%1$s) AND attname = %2$s \
            UNION SELECT typbasetype FROM pg_type JOIN types USING (oid) WHERE typtype = 'd'), \
            tables AS (SELECT to_regclass(%1$s) AS oid UNION SELECT relid FROM pg_partition_tree(to_regclass(%1$s))) \
            SELECT conname, CASE WHEN contype = 'x' THEN 'EXCLUSION' WHEN contype = 'f' OR 0 = ANY (conkey) OR EXISTS (SELECT 1 \
            FROM pg_depend JOIN pg_proc p ON p.oid = refobjid AND refclassid = to_regclass('pg_proc') \
            WHERE objid = c.oid AND (provolatile <> 'i' OR cardinality(conkey) > 1)) THEN 'OPAQUE' ELSE 'CONDITION' END, \
            CASE WHEN 0 = ANY (conkey) THEN quote_ident(%2$s) WHEN contype = 'f' THEN split_part(pg_get_constraintdef(c.oid), ' REFERENCES ', 1) \
            WHEN conrelid = 0 THEN regexp_replace(pg_get_expr(conbin, 0), '\\mVALUE\\M', quote_ident(%2$s), 'g') ELSE pg_get_expr(conbin, conrelid) END \
            FROM pg_constraint c WHERE contype IN ('c', 'f', 'x') AND conparentid = 0 \
            AND (conrelid IN (TABLE tables) OR (conrelid = 0 AND contypid IN (TABLE types))) \
            UNION SELECT typname, 'CONDITION', quote_ident(%2$s) || ' IS NOT NULL' FROM pg_type JOIN types USING (oid) WHERE typnotnull \
            UNION SELECT conname, 'OPAQUE', quote_ident(attname) FROM pg_constraint JOIN pg_attribute ON attrelid = confrelid AND attnum = ANY (confkey) \
            WHERE confrelid IN (TABLE tables) AND conparentid = 0 \
            UNION SELECT 'partitioning', 'OPAQUE', pg_get_partkeydef(oid) FROM tables ORDER BY 1""";

    // These queries list the foreign keys that refer to a table, and the referenced columns.
    private static final String MYSQL_REFERENCES =
            "SELECT constraint_name, referenced_column_name FROM information_schema.key_column_usage WHERE referenced_table_name = %s AND referenced_table_schema = %s";
    private static final String SQLITE_REFERENCES =
            "SELECT m.name || '_fkey', k.\"to\" FROM sqlite_master m, pragma_foreign_key_list(m.name) k WHERE m.type = 'table' AND lower(k.\"table\") = lower(%s)";

    private static final String QUOTED = "\"[^\"]*+\"|`[^`]*+`|\\[[^]]*+]";
    private static final Pattern MYSQL_TEXT = Pattern.compile("'(?:[^'\\\\]|\\\\.)*+'|" + QUOTED);
    private static final Pattern SQLITE_TEXT =
            Pattern.compile("(?s)'[^']*+'|" + QUOTED + "|(--[^\\n]*+|/\\*.*?\\*/)");
    private static final Pattern CLAUSE =
            Pattern.compile(
                    "(?i)(?:\\bCONSTRAINT\\s++(\\S++)\\s++)?\\b(?:(CHECK|FOREIGN\\s++KEY|AS)\\s*+\\(|REFERENCES\\b)");
    private static final Pattern CHANGING_ACTION =
            Pattern.compile("ON (?:DELETE|UPDATE) SET (?:NULL|DEFAULT)|ON UPDATE CASCADE");

    /** What the database demands of a row. */
    enum Kind {
        /** The SQL must not be false. */
        CONDITION,
        /** The SQL must not fail. */
        VALUE,
        /** The SQL is false for a row that another waiting row can conflict with. */
        UNIQUE,
        /** The SQL only names columns. The result depends on other tables, or on a function. */
        OPAQUE
    }

    record Constraint(String name, Kind kind, String sql) {}

    /** A foreign key of MySQL or MariaDB whose referential action changes its columns. */
    record Cascade(String name, Set<Field> columns, String action) {}

    private final TargetTable target;
    private final TableCatalog catalog;
    private final Set<Constraint> all = new LinkedHashSet<>();
    private final Set<String> exclusions = new HashSet<>();
    private final List<Cascade> cascades = new ArrayList<>();

    /** The expressions of the generated columns that depend on the number, in their order. */
    private final Map<Field, String> generated = new LinkedHashMap<>();

    ConstraintCatalog(TargetTable target) throws SQLException {
        this.target = target;
        this.catalog = target.catalog();
        Dialect dialect = target.dialect();
        if (dialect instanceof PostgresDialect) {
            String sql =
                    POSTGRES.formatted(
                            dialect.literal(target.table()),
                            dialect.literal(target.number().name()));
            for (List<String> row : target.session().rows(sql)) {
                if (row.get(1).equals("EXCLUSION")) {
                    exclusions.add(row.get(0));
                } else {
                    all.add(new Constraint(row.get(0), Kind.valueOf(row.get(1)), row.get(2)));
                }
            }
            catalog.fields().forEach(field -> addGenerated(field, field.expression()));
        } else {
            items(target.definition()).forEach(this::readItem);
            Relation table = catalog.relation();
            String schema = table.schema() == null ? "DATABASE()" : dialect.literal(table.schema());
            String sql = dialect instanceof MySqlDialect ? MYSQL_REFERENCES : SQLITE_REFERENCES;
            for (List<String> row :
                    target.session().rows(sql.formatted(dialect.literal(table.name()), schema))) {
                all.add(new Constraint(row.get(0), Kind.OPAQUE, dialect.quoted(row.get(1))));
            }
        }
        for (Relation leaf : catalog.leaves()) {
            leaf.indexes().stream()
                    .filter(index -> !index.name().startsWith("nextval_"))
                    .forEach(index -> addIndex(index, leaf));
        }
        all.removeIf(constraint -> !dependsOnNumber(constraint.sql));
    }

    Set<Constraint> constraints() {
        return all;
    }

    /** Includes those that do not depend on the number. */
    List<Cascade> cascades() {
        return cascades;
    }

    Map<Field, String> generated() {
        return generated;
    }

    boolean dependsOnNumber(String sql) {
        return catalog.mentioned(sql).stream()
                .anyMatch(field -> field.equals(target.number()) || generated.containsKey(field));
    }

    private void addGenerated(@Nullable Field field, @Nullable String sql) {
        if (field != null && sql != null && dependsOnNumber(sql)) {
            generated.put(field, sql);
            Kind kind = field.isNullable() ? Kind.VALUE : Kind.CONDITION;
            all.add(new Constraint(field.name(), kind, '(' + sql + ") IS NOT NULL"));
        }
    }

    private void addIndex(Index index, Relation leaf) {
        String isIn = index.predicate().isEmpty() ? "1 = 1" : '(' + index.predicate() + ')';
        List<String> terms = new ArrayList<>(List.of(isIn));
        for (String written : index.parts()) {
            // SQLite shows each expression of an index as the list of all its parts.
            boolean isList = target.dialect() instanceof SqliteDialect && written.startsWith("(");
            for (String item : isList ? items(written) : List.of(written)) {
                String part = item.replaceFirst("(?i)\\s+(asc|desc)$", "");
                if (dependsOnNumber(part) && catalog.field(part) == null) {
                    String value = "CASE WHEN %s THEN %s END".formatted(isIn, part);
                    all.add(new Constraint(index.name(), Kind.VALUE, value));
                }
                if (dependsOnNumber(part)) {
                    String test = index.equatesNulls() ? ") IS NULL OR 1 = 1" : ") IS NOT NULL";
                    terms.add('(' + part + test);
                }
            }
        }
        if ((index.isUnique() || exclusions.contains(index.name()))
                && !hasUniquePart(index, leaf)) {
            String sql = "NOT ((" + String.join(") AND (", terms) + "))";
            all.add(new Constraint(index.name(), Kind.UNIQUE, sql));
        }
    }

    /**
     * Whether the index includes all columns of a unique index that does not depend on the number.
     */
    private boolean hasUniquePart(Index index, Relation leaf) {
        return leaf.indexes().stream()
                .filter(other -> other.isUnique() && other.predicate().isEmpty())
                .filter(other -> !dependsOnNumber(String.join(", ", other.parts())))
                .anyMatch(other -> index.parts().containsAll(other.parts()));
    }

    /** Reads one column or constraint of a CREATE TABLE. */
    private void readItem(String item) {
        String masked = masked(item);
        Field column = catalog.field(item.substring(0, masked.split("\\s", 2)[0].length()));
        Matcher clause = CLAUSE.matcher(masked);
        for (int from = 0; !masked.contains("NOT ENFORCED") && clause.find(from); ) {
            String word = requireNonNullElse(clause.group(2), "").toUpperCase(Locale.ROOT);
            from = word.isEmpty() ? clause.end() : next(masked, clause.end(), ")");
            String sql = item.substring(clause.end(), from);
            String name =
                    clause.group(1) != null
                            ? catalog.storedName(item.substring(clause.start(1), clause.end(1)))
                            : column == null ? null : column.name();
            name = name == null ? "unnamed_" + NameAllocator.digest(sql) : name;
            Matcher action = CHANGING_ACTION.matcher(masked);
            if (word.startsWith("FOREIGN")
                    && target.dialect() instanceof MySqlDialect
                    && action.find()) {
                cascades.add(new Cascade(name, catalog.mentioned(sql), action.group()));
            }
            if (word.equals("AS")) {
                addGenerated(column, sql);
            } else if (!word.isEmpty()) {
                all.add(
                        new Constraint(
                                name, word.equals("CHECK") ? Kind.CONDITION : Kind.OPAQUE, sql));
            } else if (column != null) {
                all.add(new Constraint(name, Kind.OPAQUE, target.dialect().quoted(column.name())));
            }
        }
    }

    /** Splits the list within the first parentheses, and removes SQLite's comments. */
    private List<String> items(String written) {
        String sql =
                texts(written).replaceAll(text -> text.group().matches("(?s)[-/].*") ? " " : "$0");
        String masked = masked(sql);
        List<String> items = new ArrayList<>();
        for (int at = masked.indexOf('(');
                at >= 0 && at < sql.length() && sql.charAt(at) != ')'; ) {
            int end = next(masked, at + 1, ",)");
            items.add(sql.substring(at + 1, end).strip());
            at = end;
        }
        return items;
    }

    /** Returns the position of the next of these characters outside further parentheses. */
    private static int next(String masked, int from, String characters) {
        int at = from;
        for (int depth = 0; at < masked.length(); at++) {
            char c = masked.charAt(at);
            if (depth == 0 && characters.indexOf(c) >= 0) {
                break;
            }
            depth += c == '(' ? 1 : c == ')' ? -1 : 0;
        }
        return at;
    }

    /** Overwrites the literals and the quoted names, and keeps all positions. */
    private String masked(String sql) {
        return texts(sql).replaceAll(text -> "?".repeat(text.group().length()));
    }

    private Matcher texts(String sql) {
        return (target.dialect() instanceof MySqlDialect ? MYSQL_TEXT : SQLITE_TEXT).matcher(sql);
    }
}
