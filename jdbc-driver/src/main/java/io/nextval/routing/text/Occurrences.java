package io.nextval.routing.text;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Determines whether each call is evaluated exactly once, so that a number can replace it.
 *
 * <p>Each pair of parentheses is a level, which may hold a query or another statement. A call is
 * evaluated once if no enclosing query has a FROM and the statement is an INSERT with VALUES, a
 * procedure call or a query. An UPDATE evaluates it once per changed row, so the row count is
 * checked at execution. Doubtful cases are rejected: an unused number is only a gap, but a number
 * in two rows is a duplicate. A current value may be read any number of times.
 *
 * <p>A query without FROM has one row unless it calls a set-returning function. Only the database
 * knows those, so the names of adjacent functions are collected for a later check.
 */
final class Occurrences {
    private enum Phase {
        START,
        WITH,
        VALUES,
        SELECT,
        SET,
        WHERE,
        CONFLICT,
        RETURNING
    }

    private static final class Level {
        final @Nullable Level parent;
        final Phase parentPhase;
        final boolean isCommonTable;
        int row;
        String verb = "";
        Phase phase = Phase.START;
        boolean query;
        boolean columns; // between SELECT and what follows its columns
        boolean from;
        boolean recursive;
        boolean output;
        int rows;
        final Map<Level, String> functions = new LinkedHashMap<>(); // called in its rows

        Level(@Nullable Level parent, boolean isCommonTable) {
            this.parent = parent;
            this.parentPhase = parent == null ? Phase.START : parent.phase;
            this.isCommonTable = isCommonTable;
            this.row = parent == null ? 0 : parent.row;
        }

        /** Returns the enclosing statement or query. */
        Level statement() {
            Level at = this;
            while (at.parent != null && (at.verb.isEmpty() || at.verb.equals("-"))) {
                at = at.parent;
            }
            return at;
        }

        boolean isWithin(Level other) {
            return this == other || (parent != null && parent.isWithin(other));
        }
    }

    private record Place(SequenceCall call, Level level, Phase phase, int row, boolean column) {}

    private final SqlText sql;
    private final Map<Integer, SequenceCall> calls = new HashMap<>();
    private final List<Place> places = new ArrayList<>();
    private Level level = new Level(null, false);
    private int lastRow;

    private Occurrences(SqlText sql, List<SequenceCall> calls) {
        this.sql = sql;
        for (SequenceCall call : calls) {
            this.calls.put(call.first(), call);
        }
    }

    static List<Occurrence> of(SqlText sql, List<SequenceCall> calls) {
        Occurrences occurrences = new Occurrences(sql, calls);
        occurrences.walk();
        List<Occurrence> found = new ArrayList<>();
        for (Place place : occurrences.places) {
            found.add(occurrences.occurrence(place));
        }
        return found;
    }

    private void walk() {
        int index = 0;
        while (index < sql.size()) {
            SequenceCall call = calls.get(index);
            if (call != null) {
                places.add(new Place(call, level, level.phase, level.row, level.columns));
                index = call.last() + 1;
                continue;
            }
            if (sql.isSymbol(index, "(")) {
                open(index);
            } else if (sql.isSymbol(index, ")")) {
                level = level.parent == null ? level : level.parent;
            } else if (sql.isSymbol(index, "{") && level.verb.isEmpty()) {
                level.verb = "call";
            } else if (sql.is(index, Token.Kind.WORD)) {
                word(index);
            }
            index++;
        }
    }

    private void open(int index) {
        boolean commonTable =
                level.phase == Phase.WITH
                        && (sql.isWord(index - 1, "as") || sql.isWord(index - 1, "materialized"));
        boolean row =
                level.phase == Phase.VALUES
                        && !level.verb.equals("select")
                        && (sql.isSymbol(index - 1, ",")
                                || sql.isWord(index - 1, "values")
                                || sql.isWord(index - 1, "value")
                                || sql.isWord(index - 1, "row"));
        Level inner = new Level(level, commonTable);
        if (row) {
            level.rows++;
            inner.row = ++lastRow;
        }
        Level statement = level.statement();
        boolean inRow = statement.phase == Phase.VALUES || statement.phase == Phase.SELECT;
        if (inRow
                && !row
                && sql.vendor().hasSetReturningFunctions()
                && sql.isIdentifier(index - 1)) {
            statement.functions.put(inner, sql.identifier(index - 1));
        }
        level = inner;
    }

    private void word(int index) {
        String word = sql.word(index);
        if (level.verb.isEmpty()) {
            first(word);
            return;
        }
        if (level.phase == Phase.WITH) {
            if (isStatement(word) && !word.equals("with")) {
                first(word);
            } else {
                level.recursive |= word.equals("recursive");
            }
            return;
        }
        level.columns &= !endsColumns(index);
        switch (word) {
            case "select" -> {
                level.query = true;
                level.columns = true;
                level.phase = Phase.SELECT;
            }
            case "from" -> level.from |= level.query && isClause(index);
            case "connect", "group" -> level.from |= level.query && sql.isWord(index + 1, "by");
            case "union", "except", "intersect", "minus" -> level.row = ++lastRow;
            case "output" -> level.output = sql.vendor() == Vendor.SQLSERVER;
            case "values", "value" -> {
                if (isInsert(level.verb) && level.phase == Phase.START) {
                    level.phase = Phase.VALUES;
                }
            }
            case "all", "first" -> {
                if (level.verb.equals("insert") && sql.isWord(index - 1, "insert")) {
                    level.verb = "insert all"; // Oracle's multi-table insert
                }
            }
            case "set" -> {
                boolean insert = isInsert(level.verb) && level.phase == Phase.START;
                if (insert || (level.verb.equals("update") && level.phase == Phase.START)) {
                    level.phase = Phase.SET;
                }
            }
            case "where" -> level.phase = level.verb.equals("update") ? Phase.WHERE : level.phase;
            case "on" -> level.phase = isInsert(level.verb) ? Phase.CONFLICT : level.phase;
            case "returning" -> {
                if (!level.verb.equals("select")) {
                    level.phase = Phase.RETURNING;
                }
            }
            default -> {}
        }
    }

    private void first(String word) {
        if (level.parent != null && !isStatement(word)) {
            level.verb = "-";
            return;
        }
        level.verb = word;
        switch (word) {
            case "with" -> level.phase = Phase.WITH;
            case "select" -> {
                level.query = true;
                level.columns = true;
                level.phase = Phase.SELECT;
            }
            case "values" -> level.phase = Phase.VALUES;
            default -> level.phase = Phase.START;
        }
    }

    private static boolean isStatement(String word) {
        return switch (word) {
            case "select", "insert", "update", "delete", "merge", "replace", "values", "with" ->
                    true;
            default -> false;
        };
    }

    private static boolean isInsert(String verb) {
        return verb.equals("insert") || verb.equals("replace");
    }

    private boolean endsColumns(int index) {
        return switch (sql.word(index)) {
            case "from" -> !isDistinctFrom(index);
            case "where", "group", "having", "window", "order", "limit", "offset", "fetch" -> true;
            default -> false;
        };
    }

    private boolean isDistinctFrom(int index) {
        return sql.isWord(index - 1, "distinct")
                && (sql.isWord(index - 2, "is") || sql.isWord(index - 2, "not"));
    }

    /** Returns whether this FROM begins a table list that may yield several rows. */
    private boolean isClause(int index) {
        int after = OneRow.after(sql, index + 1);
        boolean oneRow = after > index + 1 && isEndOfTables(after);
        return !isDistinctFrom(index) && !oneRow;
    }

    /** Returns whether the table list ends here, without a join, comma or alias. */
    private boolean isEndOfTables(int index) {
        return switch (sql.word(index)) {
            case "where", "union", "except", "intersect", "minus" -> true;
            case "order", "limit", "fetch", "for", "on", "returning" -> true;
            default -> index >= sql.size() || sql.isSymbol(index, ")") || sql.isSymbol(index, ";");
        };
    }

    private Occurrence occurrence(Place place) {
        SequenceCall call = place.call;
        Phase phase = place.phase;
        boolean oneRow = false;
        boolean updates = false;
        String refusal = sql.isWord(call.last() + 1, "over") ? many() : "";
        boolean draws = call.kind() == SequenceCall.Kind.NEXT;
        Set<String> beside = new LinkedHashSet<>();
        Level at = place.level;
        while (at != null && refusal.isEmpty()) {
            if (draws && at.rows < 2) { // in several rows of VALUES they are an error
                at.functions.forEach(
                        (function, name) -> {
                            if (!place.level.isWithin(function)) {
                                beside.add(name);
                            }
                        });
            }
            refusal = draws || isDefinition(at.verb) ? refusal(at, phase) : "";
            oneRow |= draws && at.verb.equals("update");
            updates |= oneRow || (draws && phase == Phase.CONFLICT);
            if (at.isCommonTable) {
                boolean repeated = at.parent != null && at.parent.recursive;
                boolean other = at.verb.equals("update");
                refusal = refusal.isEmpty() && (repeated || other) ? many() : refusal;
                break;
            }
            phase = at.parentPhase;
            at = at.parent;
        }
        if (call.kind() == SequenceCall.Kind.SET && refusal.isEmpty()) {
            refusal =
                    "is not supported in a setval inside another statement; send the"
                            + " setval as a separate statement";
        }
        boolean value = isValue(call);
        boolean label =
                value
                        && place.column
                        && place.level.parent == null
                        && place.level.verb.equals("select");
        return new Occurrence(
                call,
                refusal,
                place.row,
                value && !place.level.query,
                label,
                oneRow,
                updates,
                beside);
    }

    private static boolean isDefinition(String verb) {
        return verb.equals("create") || verb.equals("alter");
    }

    /** Returns why a call is rejected in this clause of this level; empty if it is allowed. */
    private String refusal(Level at, Phase phase) {
        if (at.query && at.from) {
            return many();
        }
        boolean root = at.parent == null;
        return switch (at.verb) {
            case "", "-", "select", "values" -> "";
            case "insert", "replace" ->
                    switch (phase) {
                        case VALUES, SET, SELECT -> "";
                        case CONFLICT -> at.rows > 1 ? many() : "";
                        default -> elsewhere();
                    };
            case "update" -> phase != Phase.SET ? elsewhere() : at.output ? uncounted() : "";
            case "call", "exec", "execute" -> root ? "" : elsewhere();
            case "create", "alter" ->
                    "is not supported in a default, view or function, because the"
                            + " database evaluates those and only the driver can reach the"
                            + " cluster";
            default -> elsewhere();
        };
    }

    private static String many() {
        return "is not supported where one call is evaluated for many rows (a query"
                + " with FROM, a RETURNING clause, a recursive or data-modifying WITH);"
                + " draw the numbers first with SELECT nextval('s') FROM"
                + " generate_series(1, n), and bind them";
    }

    private static String uncounted() {
        return "is not supported in an UPDATE with OUTPUT, because its rows cannot be"
                + " counted before they are read; remove the OUTPUT clause, or draw the"
                + " number first and bind it";
    }

    private static String elsewhere() {
        return "is not supported where it may be evaluated any number of times; draw"
                + " the number first with SELECT nextval('s'), and bind it";
    }

    /** Returns whether the call is a whole list item or the whole right side of {@code =}. */
    private boolean isValue(SequenceCall call) {
        int before = call.first() - 1;
        int after = call.last() + 1;
        boolean begins =
                sql.isSymbol(before, "(")
                        || sql.isSymbol(before, ",")
                        || sql.isSymbol(before, "=")
                        || sql.isWord(before, "select");
        boolean ends =
                after >= sql.size()
                        || sql.isSymbol(after, ")")
                        || sql.isSymbol(after, ",")
                        || sql.isSymbol(after, ";")
                        || sql.isWord(after, "where")
                        || sql.isWord(after, "from");
        return begins && ends;
    }
}
