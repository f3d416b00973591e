package io.nextval.sql.reading.query;

import io.nextval.sql.error.Errors;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.error.SqlLimits;
import io.nextval.sql.error.SqlState;
import io.nextval.sql.reading.term.NameReader;
import io.nextval.sql.reading.term.Positions;
import io.nextval.sql.statement.Expression;
import io.nextval.sql.statement.ExpressionText;
import io.nextval.sql.statement.RowSource;
import io.nextval.sql.statement.Select;
import io.nextval.sql.statement.SelectItem;
import io.nextval.sql.text.SourceText;

import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlOrderBy;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlSelectKeyword;
import org.apache.calcite.sql.SqlWith;
import org.apache.calcite.sql.SqlWithItem;
import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Reads a SELECT or VALUES that needs no engine: rows of generate_series or one row, of values that
 * {@link ExpressionReader} reads. A computed one may also select from one subquery or sequence
 * function. Anything else is 0AX00.
 */
public final class SelectReader {
    private static final String SERIES = "generate_series";

    /** The tables of one row that Oracle and DB2 select from when they need none. */
    private static final Set<List<String>> ONE_ROW_TABLES =
            Set.of(List.of("dual"), List.of("sys", "dual"), List.of("sysibm", "sysdummy1"));

    private final SourceText source;
    private final NameReader names;
    private final ExpressionReader expressions;

    private @Nullable SqlWithItem with;
    private List<SelectItem> subquery = List.of();

    /** A reader for one query; see {@link ExpressionReader} for {@code computed}. */
    public SelectReader(SourceText source, NameReader names, boolean computed) {
        this.source = source;
        this.names = names;
        this.expressions = new ExpressionReader(source, names, computed);
    }

    public Select query(SqlNode tree) throws SqlException {
        if (tree instanceof SqlWith query && expressions.readsComputed() && with == null) {
            refuse("WITH of several queries", query.withList.size() > 1 ? query.withList : null);
            with = (SqlWithItem) query.withList.get(0);
            return query(query.body);
        }
        return switch (tree.getKind()) {
            case SELECT -> select((SqlSelect) tree);
            case VALUES -> values((SqlCall) tree);
            case ORDER_BY -> limited((SqlOrderBy) tree);
            default ->
                    throw Errors.notSupported(
                            tree.getKind().name().replace('_', ' '), Positions.of(tree, source));
        };
    }

    /** Without a sequence, the query engine applies the limit. */
    private Select limited(SqlOrderBy query) throws SqlException {
        refuse("ORDER BY", query.orderList.isEmpty() ? null : query.orderList);
        refuse("OFFSET", query.offset);
        if (query.fetch == null || !(expressions.readsComputed() || SequenceCalls.isIn(query))) {
            throw Errors.notSupported(
                    "LIMIT", query.fetch == null ? 0 : Positions.of(query.fetch, source));
        }
        return limited(query(query.query), query.fetch);
    }

    private Select select(SqlSelect select) throws SqlException {
        refuse("DISTINCT", select.isDistinct() ? select : null);
        refuse("STREAM", select.isKeywordPresent(SqlSelectKeyword.STREAM) ? select : null);
        RowSource rows = rows(select.getFrom());
        refuse("WHERE", select.getWhere());
        refuse("GROUP BY", select.getGroup());
        refuse("HAVING", select.getHaving());
        refuse("WINDOW", select.getWindowList().isEmpty() ? null : select.getWindowList());
        refuse("QUALIFY", select.getQualify());
        refuse("ORDER BY", select.getOrderList());
        refuse("OFFSET", select.getOffset());
        refuse("LIMIT", select.getFetch());
        SqlNodeList list = select.getSelectList();
        checkCount(list.size(), list);
        List<SelectItem> items = new ArrayList<>();
        for (SqlNode node : list) {
            List<Expression> all =
                    node instanceof SqlIdentifier star && star.isStar()
                            ? expressions.star(star)
                            : List.of();
            all.forEach(column -> items.add(new SelectItem(ExpressionText.label(column), column)));
            if (all.isEmpty()) {
                items.add(item(node));
            }
            checkCount(items.size(), list);
        }
        return checked(merged(items, rows), list);
    }

    /** A query that only passes on the columns of its subquery is that subquery. */
    private Select merged(List<SelectItem> items, RowSource rows) {
        List<SelectItem> passed = new ArrayList<>();
        for (SelectItem item : items) {
            if (item.expression() instanceof Expression.Column column
                    && column.index() == passed.size()) {
                passed.add(new SelectItem(item.label(), subquery.get(column.index()).expression()));
            }
        }
        return passed.size() == items.size() && passed.size() == subquery.size()
                ? new Select(passed, rows, source.parameterCount())
                : new Select(items, rows, source.parameterCount(), subquery);
    }

    /** Applies LIMIT to the rows, so that no number is drawn for a row that is left out. */
    private Select limited(Select select, SqlNode limit) throws SqlException {
        Expression count = expressions.number(limit);
        Long most = integer(count);
        if (select.aggregates()) {
            refuse("this LIMIT of an aggregate", most == null || most < 1 ? limit : null);
            return select;
        }
        RowSource rows = select.rows();
        if (count instanceof Expression.Parameter parameter
                && rows instanceof RowSource.SingleRow) {
            return new Select(
                    select.items(),
                    new RowSource.LimitedRow(parameter.index()),
                    select.parameterCount(),
                    select.subquery());
        }
        RowSource.Series series = rows instanceof RowSource.Series given ? given : series(1, 1);
        Long from = integer(series.from());
        Long to = integer(series.to());
        if (most == null
                || most < 0
                || from == null
                || to == null
                || rows instanceof RowSource.LimitedRow) {
            throw Errors.error(
                    SqlState.FEATURE_NOT_SUPPORTED,
                    "this LIMIT is not supported",
                    "set the number of rows with generate_series(1, n)",
                    Positions.of(limit, source));
        }
        // The difference may overflow, but it is right as an unsigned number.
        if (to < from || Long.compareUnsigned(to - from, most) < 0) {
            return select;
        }
        RowSource first = most == 0 ? series(1, 0) : series(from, from + most - 1);
        return checked(
                new Select(select.items(), first, select.parameterCount(), select.subquery()),
                limit);
    }

    private static @Nullable Long integer(@Nullable Expression expression) {
        return expression instanceof Expression.Literal literal
                        && literal.value() instanceof Long value
                ? value
                : null;
    }

    private static RowSource.Series series(long from, long to) {
        return new RowSource.Series(
                Expression.Literal.ofInteger(from), Expression.Literal.ofInteger(to));
    }

    /** A number of a key comes from the cluster as it is, and not row by row. */
    private Select checked(Select select, SqlNode place) throws SqlException {
        List<Expression> calls =
                select.nodes().stream().filter(Expression::isSequenceCall).toList();
        boolean alone =
                calls.size() == 1
                        && select.items().size() == 1
                        && select.subquery().isEmpty()
                        && !select.aggregates()
                        && select.rows() instanceof RowSource.SingleRow;
        if (!alone && calls.stream().anyMatch(Expression.NumberFor.class::isInstance)) {
            throw Errors.error(
                    SqlState.FEATURE_NOT_SUPPORTED,
                    "number_for must be the only expression in the statement",
                    "write SELECT number_for('name', 'key'); use a batch for many keys",
                    Positions.of(place, source));
        }
        return select;
    }

    /** Reads VALUES of one row; PostgreSQL's labels are column1, column2 … */
    private Select values(SqlCall values) throws SqlException {
        if (values.operandCount() != 1) {
            throw Errors.notSupported("VALUES of several rows", Positions.of(values, source));
        }
        SqlCall row = values.operand(0);
        checkCount(row.operandCount(), row);
        List<SelectItem> items = new ArrayList<>();
        for (SqlNode node : row.getOperandList()) {
            SelectItem item = item(node);
            boolean unnamed = item.label().equals(ExpressionText.NO_LABEL);
            items.add(
                    unnamed
                            ? new SelectItem("column" + (items.size() + 1), item.expression())
                            : item);
        }
        return checked(
                new Select(items, new RowSource.SingleRow(), source.parameterCount()), values);
    }

    /** Reads the value of CALL. */
    public Select call(SqlNode value) throws SqlException {
        return checked(
                new Select(
                        List.of(item(value)), new RowSource.SingleRow(), source.parameterCount()),
                value);
    }

    private SelectItem item(SqlNode node) throws SqlException {
        if (node.getKind() == SqlKind.AS) {
            SqlCall as = (SqlCall) node;
            SqlIdentifier alias = as.operand(1);
            return new SelectItem(names.simple(alias), expressions.read(as.operand(0)));
        }
        Expression expression = expressions.read(node);
        boolean timestamp =
                node instanceof SqlIdentifier
                        && expression.equals(new Expression.SessionValue("now"));
        return new SelectItem(
                timestamp ? "current_timestamp" : ExpressionText.label(expression), expression);
    }

    private RowSource rows(@Nullable SqlNode from) throws SqlException {
        if (from == null) {
            return new RowSource.SingleRow();
        }
        SqlNode node = from;
        List<SqlNode> aliases = List.of();
        if (node.getKind() == SqlKind.AS) {
            List<SqlNode> operands = ((SqlCall) node).getOperandList();
            aliases = operands.subList(1, operands.size());
            node = operands.get(0);
        }
        String alias = aliases.isEmpty() ? null : names.simple((SqlIdentifier) aliases.get(0));
        List<SqlNode> renamed = aliases.isEmpty() ? aliases : aliases.subList(1, aliases.size());
        if (node.getKind() == SqlKind.COLLECTION_TABLE
                && ((SqlCall) node).operand(0) instanceof SqlCall function) {
            return function(function, alias, renamed);
        } else if (expressions.readsComputed() && node.isA(SqlKind.QUERY)) {
            return subquery(node, alias == null ? "" : alias, renamed);
        } else if (node instanceof SqlIdentifier table) {
            SqlWithItem named = with;
            if (named != null && names.parts(table).equals(names.parts(named.name))) {
                return subquery(
                        named.query,
                        alias == null ? names.simple(table) : alias,
                        renamed.isEmpty() && named.columnList != null ? named.columnList : renamed);
            } else if (ONE_ROW_TABLES.contains(names.parts(table))) {
                return new RowSource.SingleRow();
            }
        }
        throw Errors.notSupported(
                node.getKind() == SqlKind.JOIN ? "a join" : "SELECT from a table",
                Positions.of(node, source));
    }

    /** The one column of a function has the name of the table, unless it has its own. */
    private RowSource function(SqlCall function, @Nullable String alias, List<SqlNode> renamed)
            throws SqlException {
        String name = expressions.functionName(function);
        refuse("more than one column of " + name, renamed.size() > 1 ? renamed.get(1) : null);
        String table = alias == null ? name : alias;
        String column = renamed.isEmpty() ? table : names.simple((SqlIdentifier) renamed.get(0));
        if (expressions.readsComputed() && SequenceCalls.FUNCTIONS.contains(name)) {
            subquery = List.of(new SelectItem(column, expressions.read(function)));
            expressions.setColumns(table, List.of(new Expression.Column(0, column)));
            return new RowSource.SingleRow();
        }
        expressions.setColumns(table, List.of(new Expression.SeriesValue(column)));
        return series(function);
    }

    private RowSource subquery(SqlNode query, String table, List<SqlNode> renamed)
            throws SqlException {
        Select inner = new SelectReader(source, names, true).query(query);
        refuse(
                "a subquery with a subquery or an aggregate",
                !inner.subquery().isEmpty() || inner.aggregates() ? query : null);
        if (renamed.size() > inner.items().size()) {
            throw Errors.error(
                    SqlState.INVALID_COLUMN_REFERENCE,
                    "table \""
                            + table
                            + "\" has "
                            + inner.items().size()
                            + " columns available but "
                            + renamed.size()
                            + " columns specified",
                    "",
                    Positions.of(query, source));
        }
        List<SelectItem> items = new ArrayList<>();
        List<Expression> columns = new ArrayList<>();
        for (SelectItem item : inner.items()) {
            int index = items.size();
            String name =
                    index < renamed.size()
                            ? names.simple((SqlIdentifier) renamed.get(index))
                            : item.label();
            items.add(new SelectItem(name, item.expression()));
            columns.add(new Expression.Column(index, name));
        }
        subquery = items;
        expressions.setColumns(table, columns);
        return inner.rows();
    }

    private RowSource series(SqlCall function) throws SqlException {
        int position = Positions.of(function, source);
        if (!expressions.functionName(function).equals(SERIES)) {
            throw Errors.notSupported("SELECT from a function other than " + SERIES, position);
        }
        if (function.operandCount() == 3) {
            throw Errors.notSupported(SERIES + " with a step", position);
        }
        if (function.operandCount() != 2) {
            throw Errors.error(
                    SqlState.UNDEFINED_FUNCTION,
                    "function " + SERIES + " takes two arguments: from, to",
                    "write generate_series(1, 10)",
                    position);
        }
        return new RowSource.Series(bound(function.operand(0)), bound(function.operand(1)));
    }

    private Expression bound(SqlNode node) throws SqlException {
        Expression bound = expressions.number(node);
        if (bound == null || bound.equals(new Expression.Literal(null, "text"))) {
            throw Errors.notSupported(
                    "a bound of " + SERIES + " other than an integer or a parameter",
                    Positions.of(node, source));
        }
        return bound;
    }

    private void checkCount(int items, SqlNode place) throws SqlException {
        if (items > SqlLimits.SELECT_ITEMS_MAX) {
            throw Errors.error(
                    SqlState.TOO_MANY_COLUMNS,
                    "target lists can have at most " + SqlLimits.SELECT_ITEMS_MAX + " entries",
                    "",
                    Positions.of(place, source));
        }
    }

    private void refuse(String what, @Nullable SqlNode node) throws SqlException {
        if (node != null) {
            throw Errors.notSupported(what, Positions.of(node, source));
        }
    }
}
