package io.nextval.server.cli.importing.script;

import io.nextval.server.cli.importing.script.lexer.Dialect;
import io.nextval.server.cli.importing.script.lexer.Line;
import io.nextval.server.cli.importing.script.lexer.Unknown;
import io.nextval.server.cli.importing.script.lexer.Words;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** What a file has defined so far, and what its names refer to. */
final class Contents {
    private static final Set<String> SYSTEM_SCHEMAS =
            Set.of("mysql", "sys", "information_schema", "performance_schema", "pg_catalog");

    private final Dialect dialect;
    private final Namespace<Counter> counters;
    private final Namespace<Table> tables;
    private final UnreadCode code = new UnreadCode(this);
    private String database = "";
    private List<String> path;
    private List<String> sessionPath;
    private Line line = new Line("", 0);
    private boolean rows;
    private boolean positions;
    private boolean conditional;

    /** The first statement that may have made sequences that the reader does not know. */
    private @Nullable Unknown more;

    /** The last statement that may have made tables that the reader does not know. */
    private @Nullable Unknown moreTables;

    Contents(Dialect dialect) {
        this.dialect = dialect;
        this.counters = new Namespace<>(dialect, code::alias);
        this.tables = new Namespace<>(dialect, code::alias);
        this.path = List.of(dialect.home());
        this.sessionPath = path;
    }

    Dialect dialect() {
        return dialect;
    }

    Namespace<Counter> counters() {
        return counters;
    }

    Namespace<Table> tables() {
        return tables;
    }

    UnreadCode code() {
        return code;
    }

    /** Sets the current database. */
    void database(String name) {
        database = name;
        path(List.of());
    }

    /** Sets the search path; an empty list means the default. */
    void path(List<String> schemas) {
        path(schemas, false);
    }

    /** Sets the search path. A local path ends with its transaction. */
    void path(List<String> schemas, boolean local) {
        path = schemas.isEmpty() ? List.of(dialect.home()) : schemas;
        sessionPath = local ? sessionPath : path;
    }

    void commit() {
        path = sessionPath;
    }

    void beginStatement(Line firstLine) {
        line = firstLine;
        code.beginStatement();
    }

    /** Sets whether the next statements run only under a condition. */
    void conditional(boolean now) {
        conditional = now;
    }

    boolean isConditional() {
        return conditional;
    }

    /** Takes a second definition with IF NOT EXISTS, which counts if the first did not run. */
    void definedAgain(Named object) {
        if (object.conditional) {
            fail(
                    object,
                    because(
                            "it is defined a second time, and the changeset with the first definition runs only under a condition"));
        }
    }

    /** A reason that refers to the current statement's line. */
    Unknown because(String cause) {
        return new Unknown(line, cause);
    }

    /** Records that the file contains table data. */
    void hasRows() {
        rows = true;
    }

    /** Records that the file gives the position of an auto-increment column. */
    void hasPositions() {
        positions = true;
    }

    /** Where an object of this name is created. */
    Place place(List<String> name) {
        int last = name.size() - 1;
        String in =
                last > 1 && dialect == Dialect.SQL_SERVER && !database.isEmpty()
                        ? name.get(last - 2)
                        : database;
        return new Place(
                List.of(in, last > 0 ? name.get(last - 1) : path.get(0), name.get(last)), null);
    }

    /** The object that the search path finds. */
    <T extends Named> @Nullable T exactly(Namespace<T> among, List<String> name) {
        Place place = place(name);
        for (String schema : name.size() > 1 ? List.of(place.schema()) : path) {
            T found = among.at(place.withSchema(schema));
            if (found != null) {
                return failIfHidden(found, name);
            }
        }
        return null;
    }

    /** Unread code may have defined an object of the same name earlier on the search path. */
    private <T extends Named> T failIfHidden(T found, List<String> name) {
        String first = path.get(0);
        if (more != null
                && name.size() == 1
                && !first.isEmpty()
                && !dialect.key(first).equals(dialect.key(found.place.schema()))) {
            fail(
                    found,
                    because(
                            "the name %s may mean another object, which code that is not evaluated has defined in the schema %s"
                                    .formatted(name.get(0), first)));
        }
        return found;
    }

    /**
     * Looks on the search path, and then in other schemas, because a file need not name its default
     * schema. If several objects match, all of them fail.
     */
    <T extends Named> @Nullable T find(Namespace<T> among, List<String> name) {
        T found = exactly(among, name);
        if (found != null) {
            return found;
        }
        Place place = place(name);
        List<T> candidates =
                among.called(place.object()).stream()
                        .filter(other -> other.place.database().equals(place.database()))
                        .filter(other -> name.size() == 1 || other.place.schema().isEmpty())
                        .toList();
        if (candidates.size() > 1) {
            Unknown why =
                    because(
                            "the name "
                                    + place.object()
                                    + " may mean an object of several schemas");
            candidates.forEach(candidate -> fail(candidate, why));
        }
        return candidates.size() == 1 ? failIfHidden(candidates.get(0), name) : null;
    }

    /** Looks up a sequence, and adds an undefined one if it is missing. */
    Counter counter(List<String> name) {
        Counter known = find(counters, name);
        String object = name.get(name.size() - 1);
        if ((known == null || !known.defined) && code.defines(object)) {
            code.run(
                    Words.of("nextval " + object),
                    because("it is used through the synonym " + object));
        }
        return known != null ? known : counters.add(new Counter(place(name), true, dialect));
    }

    /** Looks up a table, and adds an undefined one if it is missing. */
    Table table(List<String> name) {
        Table known = find(tables, name);
        if (known == null) {
            known = tables.add(new Table(place(name)));
            known.unknownRows = moreTables;
        }
        return known;
    }

    /** Why an object that the reader does not know may exist all the same; null if it cannot. */
    @Nullable Unknown mayExist() {
        return moreTables;
    }

    void drop(Table table) {
        for (Table dropped : table.descendants()) {
            tables.remove(dropped);
            dropped.columns.forEach(column -> column.ownedIn(dropped).forEach(counters::remove));
        }
        table.parents.forEach(parent -> parent.children.remove(table));
    }

    /** The sequences that a table owns move to another schema with it. */
    void move(Table table, Place to) {
        for (Column column : table.columns) {
            for (Counter owned : column.ownedIn(table)) {
                if (owned.place.column() != null) {
                    counters.move(owned, to.withColumn(column.name));
                } else {
                    counters.move(owned, owned.place.withSchema(to.schema()));
                }
            }
        }
        tables.move(table, to);
    }

    /** Drops the objects of a schema or database. */
    void dropAll(Predicate<Place> in) {
        tables.all().stream().filter(table -> in.test(table.place)).forEach(tables::remove);
        counters.all().stream().filter(counter -> in.test(counter.place)).forEach(counters::remove);
    }

    void renameSchema(Place old, String name) {
        renameSchema(tables, old, name);
        renameSchema(counters, old, name);
    }

    private static <T extends Named> void renameSchema(Namespace<T> among, Place old, String name) {
        for (T object : among.all()) {
            if (object.place.database().equals(old.database())
                    && object.place.schema().equals(old.schema())) {
                among.move(object, object.place.withSchema(name));
            }
        }
    }

    /** Marks as unknown a sequence, or a table and the sequences of its columns. */
    void fail(Named object, Unknown why) {
        if (object instanceof Counter counter) {
            counter.fail(why);
        } else if (object instanceof Table table) {
            code.write(table, why);
            table.ordered = false;
            for (Column column : table.columns) {
                column.counters().forEach(counter -> counter.fail(why));
            }
        }
    }

    /** Marks all objects as unknown. */
    void failAll(Unknown why) {
        mayHaveMore(why);
        counters.all().forEach(counter -> counter.fail(why));
        for (Table table : tables.all()) {
            table.unknownRows = table.unknownRows == null ? why : table.unknownRows;
            table.columns.forEach(column -> column.takeUnknown(why));
        }
    }

    void mayHaveMore(Unknown why) {
        more = more == null ? why : more;
        mayHaveTables(why);
    }

    void mayHaveTables(Unknown why) {
        moreTables = why;
    }

    /**
     * All that was found, in the order of the file.
     *
     * @param remedy what to do about a sequence that is unknown
     * @param exported see {@link Dialect#isExport}
     * @param columns whether the values of columns count where the file gives a position
     */
    List<Found> found(String remedy, boolean exported, boolean columns) {
        for (Table table : tables.all()) {
            for (Column column : table.temporary ? List.<Column>of() : table.columns) {
                column.sequences().forEach(counter -> counter.values.addAll(column.values));
                Stream.concat(column.sequences().stream(), Stream.ofNullable(column.identity))
                        .forEach(counter -> counter.fills(table, column));
            }
        }
        nameAfterColumns();
        Doubts doubts = new Doubts(dialect, exported, rows, positions);
        List<Counter> wanted =
                counters.all().stream()
                        .filter(
                                counter ->
                                        !counter.temporary
                                                && !SYSTEM_SCHEMAS.contains(counter.place.schema()))
                        .toList();
        boolean several =
                wanted.stream().map(counter -> counter.place.database()).distinct().count() > 1;
        List<Found> found = new ArrayList<>();
        for (Counter counter : wanted) {
            found.add(
                    counter.found(
                            remedy, several ? counter.place.database() : "", doubts, columns));
        }
        if (more != null) {
            found.add(Found.unread(more.describe(remedy)));
        }
        return found;
    }

    /** Oracle and old versions of H2 give the sequences of identity columns generated names. */
    private void nameAfterColumns() {
        for (Table table : tables.all()) {
            for (Column column : table.columns) {
                for (Counter counter : column.sequences()) {
                    if (isMadeUp(counter.place)) {
                        counters.remove(counter);
                        counter.place = table.place.withColumn(column.name);
                        counters.add(counter);
                    }
                }
            }
        }
        boolean columns =
                counters.all().stream().anyMatch(counter -> counter.place.column() != null);
        if (columns && dialect == Dialect.ORACLE) {
            // The definition of the identity column has the position.
            counters.all().stream()
                    .filter(counter -> isMadeUp(counter.place))
                    .forEach(counters::remove);
        }
    }

    private static boolean isMadeUp(Place sequence) {
        String name = sequence.object();
        return sequence.column() == null
                && (name.startsWith("ISEQ$$_") || name.startsWith("SYSTEM_SEQUENCE_"));
    }
}
