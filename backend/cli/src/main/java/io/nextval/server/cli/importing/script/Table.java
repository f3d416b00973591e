package io.nextval.server.cli.importing.script;

import io.nextval.server.cli.importing.script.lexer.Dialect;
import io.nextval.server.cli.importing.script.lexer.Unknown;
import io.nextval.server.cli.importing.script.lexer.Words;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** A table of a file: the order of its columns, and what runs when its rows change. */
final class Table extends Named {
    final List<Column> columns = new ArrayList<>();

    /** Its partitions and the tables that inherit from it. */
    final Set<Table> children = new LinkedHashSet<>();

    final Set<Table> parents = new LinkedHashSet<>();

    /** The words of its triggers and rules. */
    final List<Words> triggers = new ArrayList<>();

    /** False if the file only uses it. */
    boolean defined;

    boolean temporary;

    /** Whether it is an attached partition. A detached one stays among the {@link #children}. */
    boolean partition;

    /** Whether {@link #columns} has all columns, in their order. */
    boolean ordered;

    /** How many rows the file has inserted at most, unless {@link #unknownRows} is set. */
    long rows;

    @Nullable Unknown unknownRows;

    Table(Place place) {
        super(place);
    }

    @Nullable Column find(Dialect dialect, String name) {
        String key = dialect.key(name);
        for (Column column : columns) {
            if (dialect.key(column.name).equals(key)) {
                return column;
            }
        }
        return null;
    }

    /** Looks up a column, and adds it if it is missing. */
    Column column(Dialect dialect, String name) {
        Column column = find(dialect, name);
        if (column == null) {
            column = new Column(name);
            if (unknownRows != null) {
                column.takeUnknown(unknownRows);
            }
            for (Table table : descendants()) {
                if (table.find(dialect, name) == null) {
                    table.columns.add(column);
                }
            }
            column.shared = !children.isEmpty();
        }
        return column;
    }

    /** Marks the table's rows as unknown. */
    void takeUnknownRows(Unknown why) {
        unknownRows = unknownRows == null ? why : unknownRows;
        columns.forEach(column -> column.takeDefaults(why));
    }

    /** Makes a table a child: a query of this table finds its rows too. */
    void adopt(Dialect dialect, Table child) {
        children.add(child);
        child.parents.add(this);
        for (Column column : columns) {
            Column own = child.find(dialect, column.name);
            column.shared = true;
            if (own == null) {
                child.columns.add(column);
            } else if (own != column) {
                column.values.addAll(own.values);
                column.owned.addAll(own.owned);
                own.defaults.forEach(column::addDefault);
                child.descendants()
                        .forEach(
                                table ->
                                        table.columns.replaceAll(
                                                other -> other == own ? column : other));
            }
            if (child.unknownRows != null) {
                column.takeUnknown(child.unknownRows);
            }
        }
    }

    /** It and the tables below it. */
    Set<Table> descendants() {
        return related(false);
    }

    /** It and all tables above and below it. */
    Set<Table> family() {
        return related(true);
    }

    private Set<Table> related(boolean upwards) {
        if (children.isEmpty() && parents.isEmpty()) {
            return Set.of(this);
        }
        Set<Table> found = new LinkedHashSet<>(List.of(this));
        Deque<Table> open = new ArrayDeque<>(found);
        while (!open.isEmpty()) {
            Table table = open.remove();
            Stream.concat(
                            table.children.stream(),
                            upwards ? table.parents.stream() : Stream.empty())
                    .filter(found::add)
                    .forEach(open::add);
        }
        return found;
    }
}
