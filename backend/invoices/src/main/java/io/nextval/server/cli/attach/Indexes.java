package io.nextval.server.cli.attach;

import io.nextval.numbering.sql.catalog.IndexRules;
import io.nextval.numbering.sql.catalog.TableCatalog;
import io.nextval.numbering.sql.catalog.TableCatalog.Field;
import io.nextval.numbering.sql.catalog.TableCatalog.Index;
import io.nextval.numbering.sql.catalog.TableCatalog.Relation;
import io.nextval.numbering.sql.columns.TableDescription;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Plans the three indexes of a table, and reuses those that it has. One thread. */
final class Indexes {
    private static final String TOO_STRICT =
            "the unique index %s would refuse a number that another series or period also has. Drop it or its constraint, or give the sequence a FORMAT that shows both";

    private final TargetTable target;
    private final TableCatalog catalog;
    private final Dialect dialect;
    private final IndexRules rules;
    private final NameAllocator names;
    private final Findings findings;
    private final List<Step> steps = new ArrayList<>();
    private final List<String> wayBack = new ArrayList<>();

    private interface Source {
        /** Returns null if the index cannot be built. */
        @Nullable IndexDefinition get() throws SQLException;
    }

    /**
     * An index that is needed.
     *
     * @param role is in the name of every index that the command has made for this purpose
     * @param version follows the role, and changes with the description
     * @param serves whether an index of the application does the same
     */
    private record Wanted(
            String purpose, String role, String version, Predicate<Index> serves, Source source) {}

    Indexes(TargetTable target, NameAllocator names, Findings findings) {
        this.target = target;
        this.catalog = target.catalog();
        this.dialect = target.dialect();
        this.rules = new IndexRules(catalog, target.description());
        this.names = names;
        this.findings = findings;
    }

    List<Step> steps() {
        return steps;
    }

    /** Drops the command's indexes that the table has, and those that the steps will add. */
    List<String> wayBack() {
        return wayBack.stream().distinct().toList();
    }

    private void undoExisting(String role) {
        for (Relation leaf : catalog.leaves()) {
            leaf.indexes().stream()
                    .filter(index -> isOwn(index, role))
                    .forEach(index -> wayBack.addAll(drop(leaf, index.name())));
        }
    }

    /**
     * MySQL drops the index that it has made for a foreign key as soon as another index begins with
     * its columns, and then refuses to drop that one. The command's indexes begin with the number
     * or the key; those of releases up to 0.8.0 also with the series. Call it before the other
     * plans.
     */
    void ofForeignKeys() throws SQLException {
        if (!(dialect instanceof MySqlDialect mySql)) {
            return;
        }
        for (Map.Entry<String, List<String>> key : mySql.foreignKeys(target).entrySet()) {
            List<String> columns = key.getValue();
            Optional<String> present =
                    catalog.relation().indexes().stream()
                            .filter(index -> !index.name().startsWith("nextval_"))
                            .filter(
                                    index ->
                                            Collections.indexOfSubList(index.parts(), columns) == 0)
                            .map(Index::name)
                            .findFirst();
            String add = mySql.addIndex(target, present.orElse(key.getKey()), columns);
            Field first = catalog.field(columns.get(0));
            if (target.number().equals(first) || target.key().equals(first)) {
                wayBack.add(add);
            } else if (present.isEmpty()) {
                wayBack.add(add);
                steps.add(
                        new Step.Online(
                                "The foreign key gets its own index back.",
                                List.of(add),
                                List.of(),
                                null));
            }
        }
    }

    /** Plans the index of the key, which the way back keeps if another guard uses the column. */
    void ofKey(boolean isShared) throws SQLException {
        String key = target.keySql();
        int kept = wayBack.size();
        plan(
                new Wanted(
                        "Two rows cannot have the same key.",
                        "_key_" + NameAllocator.digest(target.key().name()),
                        "",
                        index -> rules.isOnKey(index, key),
                        () -> new IndexDefinition(true, List.of(key), key + " IS NOT NULL", true)));
        if (isShared) {
            wayBack.subList(kept, wayBack.size()).clear();
        }
    }

    /** Returns the index that a trigger must stand in for; null if there is none. */
    @Nullable IndexDefinition ofNumber(UniqueNumbers unique, Request.Accepted accepted)
            throws SQLException {
        for (Index index :
                catalog.leaves().stream().flatMap(leaf -> leaf.indexes().stream()).toList()) {
            if (rules.isOnNumber(index) && unique.isTooStrict(index)) {
                findings.addOfConstraint(
                        findings.doubts,
                        TOO_STRICT.formatted(index.name()),
                        index.name(),
                        accepted);
            }
        }
        IndexDefinition plain = unique.definition();
        undoExisting(role("number"));
        if (plain == null) {
            return null;
        }
        Wanted wanted =
                new Wanted(
                        "Two documents cannot have the same number.",
                        role("number"),
                        NameAllocator.digest(plain.create("", "")),
                        index ->
                                rules.isOnNumber(index)
                                        && rules.weakness(index) == null
                                        && !unique.isTooStrict(index),
                        () -> unique.withoutOldDuplicates(plain));
        if (doesHarm(wanted, unique, plain)) {
            for (Index index : catalog.relation().indexes()) {
                if (isOwn(index, wanted.role)) {
                    replace(catalog.relation(), index, false);
                }
            }
            return plain;
        }
        plan(wanted);
        if (catalog.isPartitioned()) {
            findings.notes.add(
                    "a unique index that the command adds covers one partition. Run the command again after you add a partition");
        }
        return null;
    }

    /**
     * Whether the index needs a virtual column that does harm. In MariaDB, any such column ends the
     * instant ADD COLUMN. If its value depends on the session, writes corrupt the index.
     */
    private boolean doesHarm(Wanted wanted, UniqueNumbers unique, IndexDefinition plain)
            throws SQLException {
        List<Index> all = catalog.relation().indexes();
        if (!(dialect instanceof MySqlDialect mySql)
                || all.stream()
                        .anyMatch(
                                index -> !isOwn(index, wanted.role) && wanted.serves.test(index))) {
            return false;
        }
        return unique.dependsOnSession(plain)
                || (mySql.isMariaDb()
                        && all.stream().noneMatch(index -> isCurrent(index, wanted))
                        && !(plain.isPlain()
                                && Optional.ofNullable(wanted.source.get())
                                        .filter(IndexDefinition::isPlain)
                                        .isPresent()));
    }

    private static boolean isCurrent(Index index, Wanted wanted) {
        return isOwn(index, wanted.role)
                && index.isValid()
                && index.name().endsWith(wanted.role + wanted.version);
    }

    /** The index has the condition and the order of the numbering's search. */
    void ofDueRows() throws SQLException {
        TableDescription table = target.description();
        String date = target.columns().date();
        List<String> order = new ArrayList<>();
        if (date != null) {
            order.add(date);
        }
        Arrays.stream(table.orderBy().split(",", -1)).map(String::strip).forEach(order::add);
        boolean isPartial = !(dialect instanceof MySqlDialect);
        List<String> parts = new ArrayList<>(isPartial ? List.of() : List.of(table.number().sql()));
        order.stream()
                .takeWhile(
                        part -> catalog.field(part.replaceFirst("(?i)\\s+(asc|desc)$", "")) != null)
                .distinct()
                .forEach(parts::add);
        if (parts.isEmpty()) {
            parts.add(table.number().sql());
        }
        StringBuilder predicate = new StringBuilder(table.lacksNumber());
        for (String condition : List.of(target.columns().where(), target.columns().when())) {
            if (!condition.equals(TableDescription.ALL) && TargetTable.isPlain(condition)) {
                predicate.append(" AND (").append(condition).append(')');
            }
        }
        IndexDefinition due =
                new IndexDefinition(false, parts, isPartial ? predicate.toString() : "", true);
        plan(
                new Wanted(
                        "The search finds the due rows without reading the others.",
                        role("due"),
                        NameAllocator.digest(due.create("", "")),
                        index -> rules.servesSearch(index) && matches(index, due),
                        () -> due));
    }

    /** Whether an index begins like another, and selects its rows by no further columns. */
    private boolean matches(Index index, IndexDefinition due) {
        int count = Math.min(due.parts().size(), due.predicate().isEmpty() ? 2 : 1);
        for (int i = 0; i < count; i++) {
            Field field = catalog.field(due.parts().get(i));
            if (i >= index.parts().size()
                    || field == null
                    || !field.equals(catalog.field(index.parts().get(i)))) {
                return false;
            }
        }
        return catalog.mentioned(due.predicate()).equals(catalog.mentioned(index.predicate()));
    }

    private String role(String name) {
        return '_'
                + name
                + '_'
                + NameAllocator.digest(target.described().sequenceName().readable());
    }

    private void plan(Wanted wanted) throws SQLException {
        undoExisting(wanted.role);
        IndexDefinition definition = null;
        for (Relation leaf : catalog.leaves()) {
            List<Index> own =
                    leaf.indexes().stream().filter(index -> isOwn(index, wanted.role)).toList();
            Index current =
                    own.stream().filter(index -> isCurrent(index, wanted)).findFirst().orElse(null);
            List<String> create = new ArrayList<>();
            List<String> cleanup = List.of();
            if (current == null
                    && leaf.indexes().stream()
                            .filter(index -> !own.contains(index))
                            .noneMatch(wanted.serves)) {
                definition = definition == null ? wanted.source.get() : definition;
                if (definition == null) {
                    return;
                }
                String name = names.free(leaf, wanted.role + wanted.version);
                List<String> drop = dialect.dropIndex(target, leaf, name, !definition.isPlain());
                create.addAll(dialect.createIndex(target, leaf, name, definition));
                cleanup = drop;
                wayBack.addAll(drop);
            }
            if (!create.isEmpty()) {
                steps.add(new Step.Online(wanted.purpose, create, cleanup, definition));
            }
            for (Index outdated : own) {
                if (!outdated.equals(current)) {
                    replace(leaf, outdated, !create.isEmpty());
                }
            }
        }
    }

    /** An index goes only once its successor exists, so both belong to one step. */
    private void replace(Relation leaf, Index outdated, boolean hasSuccessor) {
        List<String> drop = drop(leaf, outdated.name());
        if (!hasSuccessor) {
            steps.add(new Step.Online("This index is invalid or outdated.", drop, List.of(), null));
        } else if (steps.remove(steps.size() - 1) instanceof Step.Online last) {
            List<String> all = new ArrayList<>(last.statements());
            all.addAll(outdated.isValid() ? all.size() : 0, drop);
            steps.add(new Step.Online(last.purpose(), all, last.cleanup(), last.index()));
        }
    }

    private static boolean isOwn(Index index, String role) {
        return index.name().startsWith("nextval_") && index.name().contains(role);
    }

    private List<String> drop(Relation leaf, String name) {
        return dialect.dropIndex(target, leaf, name, catalog.field(dialect.quoted(name)) != null);
    }
}
