package io.nextval.routing.text;

import io.nextval.routing.url.GlobalName;
import io.nextval.routing.url.ListedNames;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Chooses and caches the routes of statements for one vendor and list of names. Thread-safe. */
public final class Router {
    private static final int REMEMBERED_MAX = 1_000;
    private static final int REMEMBERED_CHARS_MAX = 8_192;
    private static final int SCHEMAS_MAX = 100;

    private final Vendor vendor;
    private final Vendor naming;
    private final ListedNames listed;
    private final Map<String, Route> known = new ConcurrentHashMap<>();
    private final Map<String, Router> bySchema = new ConcurrentHashMap<>();

    public Router(Vendor vendor, Vendor naming, ListedNames listed) {
        this.vendor = vendor;
        this.naming = naming;
        this.listed = listed;
    }

    public Vendor vendor() {
        return vendor;
    }

    /**
     * Returns the vendor whose rules give a sequence its schema and name on the cluster. The URL
     * alone decides that, also behind another wrapper: other rules would lead to another sequence
     * than the one that an application has used so far.
     */
    public Vendor naming() {
        return naming;
    }

    public ListedNames listed() {
        return listed;
    }

    /** Returns the router for sessions with the given current schema. */
    public Router in(String schema) {
        if (bySchema.size() >= SCHEMAS_MAX) {
            bySchema.clear();
        }
        return bySchema.computeIfAbsent(
                schema, each -> new Router(vendor, naming, listed.in(each)));
    }

    /**
     * Returns the route of a statement.
     *
     * @param tables resolves names that the statement alone does not determine
     * @throws SQLException if a lookup in the database fails
     */
    public Route route(@Nullable String sql, Tables tables) throws SQLException {
        if (sql == null || !Hints.mayUseSequences(sql)) {
            return Route.UNTOUCHED;
        }
        Route route = known.get(sql);
        if (route == null) {
            NameResolver names = new NameResolver(vendor, naming, listed, tables);
            route = find(new SqlText(sql, vendor, naming), names);
            if (known.size() >= REMEMBERED_MAX) {
                known.clear();
            }
            if (sql.length() <= REMEMBERED_CHARS_MAX && !names.asked()) {
                known.put(sql, route);
            }
        }
        return route;
    }

    /** Returns the global sequences that an expression draws from, such as a column's default. */
    public List<GlobalName> drawnBy(@Nullable String expression, Tables tables)
            throws SQLException {
        List<GlobalName> drawn = new ArrayList<>();
        if (expression != null && Hints.mayUseSequences(expression)) {
            SqlText sql = new SqlText("SELECT " + expression, vendor, naming);
            for (SequenceCall call :
                    CallFinder.find(sql, new NameResolver(vendor, naming, listed, tables))) {
                GlobalName sequence = call.sequence();
                if (sequence != null && call.kind() == SequenceCall.Kind.NEXT) {
                    drawn.add(sequence);
                }
            }
        }
        return drawn;
    }

    private Route find(SqlText sql, NameResolver names) throws SQLException {
        Route route = plain(sql, names);
        boolean toCluster = !(route instanceof Route.Local || route instanceof Route.Merged);
        return toCluster && sql.hasCodeInComments()
                ? new Route.Refused(
                        "a global sequence is not supported in a statement with an"
                                + " executable comment (/*! … */); remove the comment")
                : route;
    }

    private Route plain(SqlText sql, NameResolver names) throws SQLException {
        boolean several = isSeveral(sql);
        Route command = SequenceCommand.route(sql.forCluster(), listed);
        if (command != null && !command.equals(Route.UNTOUCHED)) {
            return several ? severalRefused() : command;
        }
        List<SequenceCall> calls = CallFinder.find(sql, names);
        String refusal = UnseenUse.refusal(sql, calls, names);
        if (refusal != null) {
            return new Route.Refused(refusal);
        }
        List<SequenceCall> ours = calls.stream().filter(SequenceCall::isListed).toList();
        if (ours.isEmpty()) {
            Route state = SequenceState.route(sql, names);
            return state == null ? withoutListed(sql, calls) : state;
        }
        GlobalName first = ours.get(0).sequence();
        if (several) {
            return sql.isWord(0, "create") && first != null
                    ? new Route.Refused(UnseenUse.inCode(first))
                    : severalRefused();
        }
        if (ours.stream().anyMatch(call -> setsCounter(sql, call))) {
            return new Route.Refused(
                    "setval with named arguments is not supported for a global sequence, because it could move back a counter that other databases use; call advance, or use a direct connection to the cluster");
        }
        if (ours.size() == calls.size()) {
            String standalone = Standalone.read(sql.forCluster(), ours);
            if (standalone != null) {
                boolean draws = ours.stream().anyMatch(Router::changesLastValue);
                return new Route.ToCluster(
                        standalone,
                        draws,
                        SequenceCall.drawn(sql, ours),
                        SequenceCall.current(ours),
                        null);
            }
            Route set = set(sql, ours);
            if (set != null) {
                return set;
            }
        }
        return numbered(sql, calls);
    }

    private static boolean setsCounter(SqlText sql, SequenceCall call) {
        return call.kind() == SequenceCall.Kind.CLUSTER_ONLY && call.function(sql).equals("setval");
    }

    private static boolean changesLastValue(SequenceCall call) {
        return call.kind() == SequenceCall.Kind.NEXT || call.kind() == SequenceCall.Kind.SET;
    }

    private Route withoutListed(SqlText sql, List<SequenceCall> calls) {
        if (SequenceCall.readsLast(calls)
                && calls.size() == 1
                && calls.get(0).isSelectedAlone(sql)) {
            return new Route.LastDrawn(sql.whole());
        }
        Route merged = CatalogQuery.route(sql, listed);
        if (merged != null) {
            return SequenceCall.readsLast(calls)
                    ? new Route.Refused(
                            "lastval() is not supported in a query of the sequences' catalog; select it separately")
                    : merged;
        }
        List<Integer> names = new ArrayList<>();
        boolean draws = false;
        for (SequenceCall call : calls) {
            if (call.name().parameter() > 0) {
                names.add(call.name().parameter());
            }
            draws |= changesLastValue(call);
        }
        return new Route.Local(draws, names, LastValueUse.of(sql, calls));
    }

    /** {@code SELECT setval('s', max(id)) FROM t}: the database knows the argument. */
    private static @Nullable Route set(SqlText sql, List<SequenceCall> ours) {
        SequenceCall call = ours.get(0);
        int end = call.last() + 1;
        boolean alone =
                ours.size() == 1
                        && call.kind() == SequenceCall.Kind.SET
                        && call.first() == 1
                        && sql.isWord(0, "select");
        boolean ends = end == sql.size() || (end == sql.size() - 1 && sql.isSymbol(end, ";"));
        GlobalName sequence = call.sequence();
        return alone && (ends || sql.isWord(end, "from")) && sequence != null
                ? new Route.SetFromQuery(
                        sequence,
                        sql.whole().substring(0, sql.start(0))
                                + "SELECT "
                                + sql.text(call.arguments(), call.last())
                                + (ends ? "" : ' ' + sql.text(end, sql.size())))
                : null;
    }

    private static Route numbered(SqlText sql, List<SequenceCall> calls) {
        for (SequenceCall call : calls) {
            if (call.kind() == SequenceCall.Kind.CLUSTER_ONLY && call.isListed()) {
                String function = call.function(sql);
                return new Route.Refused(
                        function
                                + " is not supported in this form; send SELECT "
                                + function
                                + (function.equals("number_for") ? "('name', ?)" : "('name', …)")
                                + " as a separate statement, and bind its result");
            }
        }
        if (calls.stream().anyMatch(call -> call.name().parameter() > 0)) {
            return new Route.Refused(
                    "a sequence name in a bind parameter is not supported in a"
                            + " statement that also calls a global sequence; write the name in"
                            + " the statement");
        }
        if (SequenceCall.readsLast(calls)) {
            return new Route.Refused(
                    "lastval() is not supported in a statement that calls a global sequence; name the sequence in currval");
        }
        List<SequenceCall> numbers = calls.stream().filter(SequenceCall::isListed).toList();
        List<Occurrence> occurrences = Occurrences.of(sql, numbers);
        for (Occurrence occurrence : occurrences) {
            if (!occurrence.isLegal()) {
                SequenceCall call = occurrence.call();
                return new Route.Refused(
                        "the global sequence " + call.sequence() + ' ' + occurrence.refusal());
            }
        }
        if (sql.vendor().hasNumberedParameters()) {
            for (int i = 0; i < sql.size(); i++) {
                if (sql.is(i, Token.Kind.PLACEHOLDER) && sql.text(i).length() > 1) {
                    return new Route.Refused(
                            "a global sequence is not supported in a statement with"
                                    + " numbered parameters (?1); use ? instead");
                }
            }
        }
        return new Route.WithNumbers(NumberedText.of(sql, occurrences));
    }

    private static boolean isSeveral(SqlText sql) {
        for (int i = 0; i < sql.size() - 1; i++) {
            if (sql.isSymbol(i, ";")) {
                return true;
            }
        }
        return false;
    }

    private static Route severalRefused() {
        return new Route.Refused(
                "a global sequence is not supported in a multi-statement string; send"
                        + " the statements one at a time");
    }
}
