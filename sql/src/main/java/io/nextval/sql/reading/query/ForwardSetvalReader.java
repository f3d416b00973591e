package io.nextval.sql.reading.query;

import io.nextval.sql.error.SqlException;
import io.nextval.sql.model.Identifier;
import io.nextval.sql.model.QualifiedName;
import io.nextval.sql.reading.term.NameReader;
import io.nextval.sql.statement.Expression;
import io.nextval.sql.statement.ForwardSetval;
import io.nextval.sql.statement.SequenceReference;
import io.nextval.sql.text.SourceText;

import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlFunction;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.util.SqlBasicVisitor;
import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Set;

/** Reads the statements in which {@code setval} depends on a table: see {@link ForwardSetval}. */
public final class ForwardSetvalReader {
    private static final String VALUE = "the value of setval";

    private final SourceText source;
    private final NameReader names;
    private final ExpressionReader expressions;

    public ForwardSetvalReader(SourceText source, NameReader names) {
        this.source = source;
        this.names = names;
        this.expressions = new ExpressionReader(source, names, true);
    }

    /** Returns whether a tree calls setval. */
    public static boolean hasSetval(SqlNode tree) {
        boolean[] found = {false};
        tree.accept(
                new SqlBasicVisitor<@Nullable Void>() {
                    @Override
                    public @Nullable Void visit(SqlCall call) {
                        found[0] |= Identifier.fold(call.getOperator().getName()).equals("setval");
                        return super.visit(call);
                    }
                });
        return found[0];
    }

    /** Returns the statement, or null if the tree has another form. */
    public @Nullable ForwardSetval read(SqlNode tree) throws SqlException {
        SqlNode item = onlyItem(tree);
        String label = "setval";
        if (item != null && item.getKind() == SqlKind.AS) {
            label = names.simple((SqlIdentifier) ((SqlCall) item).operand(1));
            item = ((SqlCall) item).operand(0);
        }
        SqlCall setval = function(item, "setval");
        if (setval == null
                || !isCalled(setval)
                || !(expressions.sequence(
                                setval.operand(0),
                                "function setval takes the name of a sequence",
                                "")
                        instanceof SequenceReference.Named named)) {
            return null;
        }
        QualifiedName name = named.name();
        SqlSelect select = (SqlSelect) tree;
        boolean fromSequence = isSequence(select.getFrom(), name);
        if (select.getFrom() != null && !fromSequence) {
            return null;
        }
        SqlNode where = select.getWhere();
        if (where == null) {
            SqlNode value = beside(function(setval.operand(1), "greatest"), name, fromSequence);
            return value == null
                    ? null
                    : new ForwardSetval(label, name, value(value), null, source.parameterCount());
        }
        int last = where.getKind() == SqlKind.LESS_THAN ? 0 : 1;
        boolean below =
                where.isA(Set.of(SqlKind.LESS_THAN, SqlKind.GREATER_THAN))
                        && isLastValue(((SqlCall) where).operand(last), name, fromSequence);
        return below
                ? new ForwardSetval(
                        label,
                        name,
                        value(setval.operand(1)),
                        value(((SqlCall) where).operand(1 - last)),
                        source.parameterCount())
                : null;
    }

    private Expression value(SqlNode node) throws SqlException {
        return expressions.constant(expressions.read(node), VALUE, node);
    }

    private static boolean isCalled(SqlCall setval) {
        return setval.operandCount() == 2
                || (setval.operandCount() == 3
                        && setval.operand(2) instanceof SqlLiteral flag
                        && Boolean.TRUE.equals(flag.getValue()));
    }

    /** Returns the argument of greatest that stands beside the sequence's last value, or null. */
    private @Nullable SqlNode beside(
            @Nullable SqlCall greatest, QualifiedName name, boolean fromSequence)
            throws SqlException {
        for (int i = 0; greatest != null && greatest.operandCount() == 2 && i < 2; i++) {
            if (isLastValue(greatest.operand(i), name, fromSequence)) {
                return greatest.operand(1 - i);
            }
        }
        return null;
    }

    /** The column {@code last_value} of the statement's FROM, or a subquery that selects it. */
    private boolean isLastValue(@Nullable SqlNode node, QualifiedName name, boolean fromSequence)
            throws SqlException {
        if (node instanceof SqlSelect subquery) {
            return subquery.getWhere() == null
                    && isLastValue(onlyItem(subquery), name, isSequence(subquery.getFrom(), name));
        }
        List<String> parts =
                fromSequence && node instanceof SqlIdentifier column && !column.isStar()
                        ? names.parts(column)
                        : List.of();
        return parts.equals(List.of("last_value"))
                || parts.equals(List.of(name.name(), "last_value"));
    }

    private boolean isSequence(@Nullable SqlNode from, QualifiedName name) throws SqlException {
        return from instanceof SqlIdentifier table && names.qualified(table).equals(name);
    }

    private @Nullable SqlCall function(@Nullable SqlNode node, String name) throws SqlException {
        return node instanceof SqlCall call
                        && call.getOperator() instanceof SqlFunction
                        && call.getFunctionQuantifier() == null
                        && expressions.functionName(call).equals(name)
                ? call
                : null;
    }

    private static @Nullable SqlNode onlyItem(SqlNode tree) {
        return tree instanceof SqlSelect select
                        && select.getSelectList().size() == 1
                        && select.getGroup() == null
                        && select.getHaving() == null
                        && select.getQualify() == null
                ? select.getSelectList().get(0)
                : null;
    }
}
