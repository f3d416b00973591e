package io.nextval.routing.text;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Finds the sequence calls in a statement, in the syntax of any vendor. */
final class CallFinder {
    /** Keywords after which a name with parentheses is not a call. */
    private static final Set<String> DEFINING =
            Set.of(
                    "function",
                    "procedure",
                    "aggregate",
                    "into",
                    "table",
                    "exists",
                    "references",
                    "index",
                    "key",
                    "as",
                    "with",
                    "recursive");

    /** Functions whose names an application may have too; only their arguments identify them. */
    private static final Set<String> TAKE_SERIES =
            Set.of("advance", "settle", "void", "settled", "forget");

    private final SqlText sql;
    private final NameResolver names;
    private final List<SequenceCall> calls = new ArrayList<>();

    private CallFinder(SqlText sql, NameResolver names) {
        this.sql = sql;
        this.names = names;
    }

    static List<SequenceCall> find(SqlText sql, NameResolver names) throws SQLException {
        CallFinder finder = new CallFinder(sql, names);
        int index = 0;
        while (index < sql.size()) {
            index = finder.step(index);
        }
        return finder.calls;
    }

    /** Records the call at this token, if any, and returns the index of the next token to read. */
    private int step(int index) throws SQLException {
        if (!sql.isIdentifier(index)) {
            return index + 1;
        }
        SequenceCall call = valueFor(index);
        if (call == null) {
            call = function(index);
        }
        if (call == null) {
            call = pseudoColumn(index);
        }
        if (call == null) {
            SqlText.Name name = sql.name(index);
            return name == null ? index + 1 : Math.max(index + 1, name.next());
        }
        calls.add(call);
        return call.arguments() > 0 ? call.arguments() : call.last() + 1;
    }

    /** {@code NEXT VALUE FOR s}, {@code PREVIOUS VALUE FOR s}, {@code NEXTVAL FOR s} … */
    private @Nullable SequenceCall valueFor(int index) {
        String word = sql.word(index);
        boolean two = sql.areWords(index + 1, "value", "for");
        boolean one = sql.isWord(index + 1, "for");
        SequenceCall.Kind kind;
        if ((two && word.equals("next")) || (one && word.equals("nextval"))) {
            kind = SequenceCall.Kind.NEXT;
        } else if ((two && isOne(word, "current", "previous", "prev"))
                || (one && isOne(word, "prevval", "currval"))) {
            kind = SequenceCall.Kind.CURRENT;
        } else {
            return null;
        }
        int start = index + (two ? 3 : 2);
        SqlText.Name name = sql.name(start);
        if (name == null && !sql.isPiece()) {
            return null;
        }
        int next = name == null ? start : name.next();
        return standard(kind, index, next - 1, names.written(sql, start));
    }

    /** {@code s.NEXTVAL}. */
    private @Nullable SequenceCall pseudoColumn(int index) {
        SqlText.Name name = sql.name(index);
        if (name == null) {
            return null;
        }
        int last = name.next() - 1;
        SequenceCall.Kind kind;
        if (sql.isWord(last, "nextval")) {
            kind = SequenceCall.Kind.NEXT;
        } else if (sql.isWord(last, "currval")) {
            kind = SequenceCall.Kind.CURRENT;
        } else {
            return null;
        }
        if (sql.isSymbol(name.next(), "(")) {
            return null;
        }
        if (last == index) { // the name may be at the end of another fragment
            boolean cut = sql.isPiece() && index == 1 && sql.isSymbol(0, ".");
            return cut && sql.vendor().hasPseudoColumns()
                    ? standard(kind, index, last, names.like("*"))
                    : null;
        }
        if (!sql.vendor().hasPseudoColumns() && isColumn(last)) {
            return null;
        }
        String qualifier = last - index >= 4 ? sql.identifier(last - 4) : null;
        String sequence = sql.identifier(last - 2);
        boolean cut = sql.isPiece() && (index == 0 || sql.isSymbol(index - 1, "%"));
        return standard(
                kind,
                index,
                last,
                cut ? names.like('*' + sequence) : names.identifier(qualifier, sequence));
    }

    /**
     * Returns whether {@code x.nextval} is a column, for a vendor without pseudocolumns. It is if x
     * appears elsewhere as a table or alias, or is a built-in row name such as {@code excluded}.
     */
    private boolean isColumn(int last) {
        String table = sql.identifier(last - 2);
        if (isOne(table, "excluded", "new", "old", "inserted", "deleted")) {
            return true;
        }
        boolean ofChangedRow = false; // an INSERT can read its table only after these keywords
        for (int i = 0; i < last; i++) {
            ofChangedRow |= sql.isWord(i, "returning") || sql.isWord(i, "conflict");
        }
        for (int i = 0; i < sql.size(); i++) {
            boolean named =
                    i != last - 2
                            && sql.isIdentifier(i)
                            && !sql.isSymbol(i + 1, ".")
                            && sql.identifier(i).equals(table);
            if (named && (ofChangedRow || !isInserted(i))) {
                return true;
            }
        }
        return false;
    }

    private boolean isInserted(int table) {
        int first = table;
        while (sql.isSymbol(first - 1, ".")) {
            first -= 2;
        }
        return sql.isWord(first - 1, "into");
    }

    private static SequenceCall standard(SequenceCall.Kind kind, int first, int last, Named name) {
        return new SequenceCall(kind, first, last, name, true, 0);
    }

    /** {@code nextval('s')}, {@code currval}, {@code lastval()}, {@code setval('s', n)}. */
    private @Nullable SequenceCall function(int first) throws SQLException {
        boolean qualified =
                sql.isSymbol(first + 1, ".")
                        && sql.isIdentifier(first + 2)
                        && sql.identifier(first).equals("pg_catalog");
        int index = qualified ? first + 2 : first;
        if (!sql.isSymbol(index + 1, "(") || isDefined(first)) {
            return null;
        }
        String word = sql.identifier(index);
        if (isOne(word, "number_for", "nextcode", "peekcode")
                || (TAKE_SERIES.contains(word) && hasSeriesOrDate(index + 1))
                || (isOne(word, "nextval", "currval", "setval") && hasNamedArgument(index + 1))) {
            return clusterOnly(first, index + 1);
        }
        if (!isOne(word, "nextval", "currval", "lastval", "setval")) {
            return null;
        }
        int close = sql.closing(index + 1);
        boolean cut = close == sql.size();
        if (cut && !sql.isPiece()) {
            return null;
        }
        if (word.equals("lastval") && close == index + 2) {
            return new SequenceCall(SequenceCall.Kind.LAST, first, close, Named.LOCAL, false, 0);
        }
        SequenceCall.Kind kind =
                switch (word) {
                    case "nextval" -> SequenceCall.Kind.NEXT;
                    case "setval" -> SequenceCall.Kind.SET;
                    default -> SequenceCall.Kind.CURRENT;
                };
        boolean set = kind == SequenceCall.Kind.SET;
        int comma = sql.find(index + 2, close, ",");
        boolean schemaFirst = !set && comma > 0 && sql.vendor() == Vendor.H2;
        if (!cut && !schemaFirst && set != comma > 0) {
            return null;
        }
        Named name =
                schemaFirst
                        ? schemaAndName(index + 2, comma, close)
                        : name(index + 2, comma > 0 ? comma : close);
        int last = Math.min(close, sql.size() - 1);
        int arguments = !set ? 0 : comma > 0 ? comma + 1 : last + 1; // a fragment may have none
        return name == null ? null : new SequenceCall(kind, first, last, name, false, arguments);
    }

    /**
     * {@code number_for('s', key)}, {@code nextcode('s')}, {@code nextval('s', series => x)}. No
     * database has these built in, so with any other name than a listed one the call is taken for a
     * function of the application's own. With a series or a date, a computed name counts too.
     */
    private @Nullable SequenceCall clusterOnly(int first, int open) throws SQLException {
        int close = sql.closing(open);
        if (close == sql.size()) {
            return null;
        }
        int comma = sql.find(open + 1, close, ",");
        int end = comma < 0 ? close : comma;
        boolean certain = hasSeriesOrDate(open);
        Named name = certain ? name(open + 1, end) : NameExpression.read(sql, open + 1, end, names);
        if (name == null || (!certain && name.sequence() == null && name.parameter() == 0)) {
            return null;
        }
        return new SequenceCall(
                SequenceCall.Kind.CLUSTER_ONLY,
                first,
                close,
                name,
                false,
                comma < 0 ? close : comma + 1);
    }

    private boolean hasNamedArgument(int open) {
        return !argumentNames(open).isEmpty();
    }

    private boolean hasSeriesOrDate(int open) {
        List<String> named = argumentNames(open);
        return named.contains("series") || named.contains("on_date");
    }

    /** The names in {@code name => value} and {@code name := value}, after the first argument. */
    private List<String> argumentNames(int open) {
        int close = sql.closing(open);
        List<String> found = new ArrayList<>();
        for (int at = sql.find(open + 1, close, ","); at > 0; at = sql.find(at + 1, close, ",")) {
            boolean arrow = sql.isSymbol(at + 2, "=") && sql.isSymbol(at + 3, ">");
            boolean assignment = sql.isSymbol(at + 2, ":") && sql.isSymbol(at + 3, "=");
            if (sql.isIdentifier(at + 1) && (arrow || assignment)) {
                found.add(sql.identifier(at + 1));
            }
        }
        return found;
    }

    /** H2's {@code nextval('SHOP', 'ITEMS')}. */
    private Named schemaAndName(int from, int comma, int close) {
        if (close != comma + 2
                || !sql.is(from, Token.Kind.STRING)
                || !sql.is(comma + 1, Token.Kind.STRING)) {
            return names.like("*");
        }
        Vendor vendor = sql.vendor();
        return names.identifier(
                vendor.fold(sql.literal(from).value(), false),
                vendor.fold(sql.literal(comma + 1).value(), false));
    }

    /** Resolves the first argument; returns null if the call is not a sequence function. */
    private @Nullable Named name(int from, int to) throws SQLException {
        if (from >= to) {
            return sql.isPiece() ? names.like("*") : null;
        }
        SqlText.Name name = sql.vendor() == Vendor.POSTGRESQL ? null : sql.name(from);
        if (name != null && name.next() == to) {
            Named named = names.written(sql, from);
            boolean isColumn = named.equals(Named.LOCAL) && sql.vendor().namesSequencesInTexts();
            return isColumn ? names.like("*") : named;
        }
        Named named = NameExpression.read(sql, from, to, names);
        boolean unknown = named.isUnclear() && !sql.isPiece();
        return unknown && !sql.vendor().namesSequencesInTexts() ? null : named;
    }

    /** Returns whether the name at this token is defined or referenced rather than called. */
    private boolean isDefined(int index) {
        String before = sql.word(index - 1);
        return DEFINING.contains(before) || (before.equals("on") && sql.isWord(0, "create"));
    }

    private static boolean isOne(String word, String... words) {
        for (String each : words) {
            if (each.equals(word)) {
                return true;
            }
        }
        return false;
    }
}
