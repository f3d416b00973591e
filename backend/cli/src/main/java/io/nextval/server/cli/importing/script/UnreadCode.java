package io.nextval.server.cli.importing.script;

import io.nextval.server.cli.importing.script.lexer.Dialect;
import io.nextval.server.cli.importing.script.lexer.Line;
import io.nextval.server.cli.importing.script.lexer.Unknown;
import io.nextval.server.cli.importing.script.lexer.Words;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Code that the reader does not interpret: procedural blocks, routines, views, triggers and
 * statements of unknown form. When such code runs, whatever it may change becomes unknown. The
 * affected objects are those that it mentions, directly or through the routines that it names.
 */
final class UnreadCode {
    /** With these, code may run any other code. */
    private static final Set<String> DYNAMIC =
            Set.of(
                    "execute",
                    "exec",
                    "perform",
                    "call",
                    "prepare",
                    "sp_executesql",
                    "dblink_exec",
                    "dbms_sql");

    private static final Set<String> WRITES =
            Set.of(
                    "insert", "update", "merge", "upsert", "copy", "load", "import", "replace",
                    "delete", "into");
    private static final Set<String> DRAWS = Set.of("nextval", "setval");
    private static final Set<String> DDL = Set.of("alter", "drop", "rename", "dbcc");
    private static final Set<String> NUMBERING =
            Set.of(
                    "sequence",
                    "serial",
                    "bigserial",
                    "smallserial",
                    "serial2",
                    "serial4",
                    "serial8",
                    "identity",
                    "auto_increment",
                    "autoincrement");

    /** Overloaded routines share one. */
    private static final class Routine extends Named {
        final Words words = new Words();

        Routine(Place place) {
            super(place);
        }
    }

    private final Contents contents;
    private final Namespace<Routine> routines =
            new Namespace<>(Dialect.MYSQL, this::alias); // ignores case

    /**
     * The tables that the current statement has written. Defaults and triggers may write them
     * again.
     */
    private final Set<Table> written = new HashSet<>();

    UnreadCode(Contents contents) {
        this.contents = contents;
    }

    /** Defines a routine, view, domain or synonym. Schemas are not told apart. */
    void define(String name, Words words) {
        Place place = new Place(List.of("", "", name), null);
        Routine routine = routines.at(place);
        (routine == null ? routines.add(new Routine(place)) : routine).words.addAll(words);
    }

    /**
     * Makes one name also refer to another, because a view follows its objects when they are
     * renamed.
     */
    void alias(String name, String meant) {
        define(name, Words.of(meant));
    }

    boolean defines(String name) {
        return !routines.isEmpty() && !routines.called(name).isEmpty();
    }

    /** Whether the routine of this name may draw, as the default of a domain does. */
    boolean draws(String name) {
        return withRoutines(Words.of(name)).hasAny(DRAWS);
    }

    void beginStatement() {
        written.clear();
    }

    void run(Words code, Unknown why) {
        Words words = withRoutines(code);
        boolean draws = words.hasAny(DRAWS) || words.mention("next value for");
        boolean ddl = words.hasAny(DDL);
        List<Counter> sequences = contents.counters().mentionedIn(words);
        if (words.isIncomplete()
                || words.hasAny(DYNAMIC)
                || (draws && (sequences.isEmpty() || words.mention("pg_get_serial_sequence")))) {
            contents.failAll(why);
            return;
        }
        boolean changesNumbering =
                words.hasAny(NUMBERING)
                        || words.hasAny(
                                Set.of(
                                        "rename",
                                        "default",
                                        "checkident",
                                        "column",
                                        "partition",
                                        "inherit",
                                        "transfer"));
        for (Counter sequence : sequences) {
            if (ddl && (changesNumbering || sequence.place.column() == null)) {
                sequence.fail(why);
            } else if (draws) {
                sequence.lose(why);
            }
        }
        for (Table table : contents.tables().mentionedIn(words)) {
            if (ddl && (changesNumbering || words.mention("drop table"))) {
                contents.fail(table, why);
            } else if (words.hasAny(WRITES) && !isOnlyForeignKey(words)) {
                write(table, why);
            }
        }
        if ((ddl || words.mention("create")) && words.hasAny(NUMBERING)) {
            contents.mayHaveMore(why);
        } else if (words.mention("create table")) {
            contents.mayHaveTables(why);
        }
    }

    /** Migration tools wrap {@code ADD CONSTRAINT … ON UPDATE CASCADE} in a block. */
    private static boolean isOnlyForeignKey(Words words) {
        return words.mention("add constraint references")
                && !words.hasAny(
                        Set.of("set", "insert", "merge", "upsert", "copy", "load", "into"));
    }

    /** Rows that the reader cannot see are written to the table. */
    void write(Table table, Unknown why) {
        if (written.add(table)) {
            table.takeUnknownRows(why);
            fireTriggers(table, why.line());
        }
    }

    /** Rows of the table change. If it is a view or a synonym, those of other tables do. */
    void fireTriggers(Table table, Line line) {
        if (!table.ordered && defines(table.place.object())) {
            run(
                    Words.of("insert " + table.place.object()),
                    new Unknown(line, "rows are written through " + table.place.object()));
        }
        for (Table member : table.family()) {
            for (Words trigger : member.triggers) {
                Unknown why =
                        new Unknown(
                                line,
                                "a trigger or rule of "
                                        + member.place.object()
                                        + " runs, and its code is not evaluated");
                run(trigger, why);
                Words words = withRoutines(trigger);
                for (Column column : table.columns) {
                    if (words.mention("new " + column.name)) {
                        column.takeUnknown(why);
                    }
                }
            }
        }
    }

    private Words withRoutines(Words code) {
        Words all = new Words();
        all.addAll(code);
        Set<Routine> added = new HashSet<>();
        for (int before = -1; before < added.size(); ) {
            before = added.size();
            routines.mentionedIn(all).stream()
                    .filter(added::add)
                    .forEach(routine -> all.addAll(routine.words));
        }
        return all;
    }
}
