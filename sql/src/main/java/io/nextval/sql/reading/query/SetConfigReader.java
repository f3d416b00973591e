package io.nextval.sql.reading.query;

import io.nextval.sql.error.Errors;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.error.SqlState;
import io.nextval.sql.model.Identifier;
import io.nextval.sql.reading.term.NameReader;
import io.nextval.sql.statement.Expression;
import io.nextval.sql.statement.SetConfig;
import io.nextval.sql.text.SourceText;

import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlFunction;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlSelect;
import org.jspecify.annotations.Nullable;

/** Finds the SELECT of nothing but set_config in a tree, as pg_dump writes it. */
public final class SetConfigReader {
    private final NameReader names;
    private final ExpressionReader expressions;

    public SetConfigReader(SourceText source, NameReader names) {
        this.names = names;
        this.expressions = new ExpressionReader(source, names);
    }

    /**
     * Returns the setting, or null if the tree is another query.
     *
     * @throws SqlException 42883 if its arguments are not written out
     */
    public @Nullable SetConfig read(SqlNode tree) throws SqlException {
        if (!(tree instanceof SqlSelect select)
                || select.getFrom() != null
                || select.getWhere() != null
                || select.getSelectList().size() != 1) {
            return null;
        }
        SqlNode item = select.getSelectList().get(0);
        String label = SetConfig.FUNCTION;
        if (item.getKind() == SqlKind.AS) {
            label = names.simple((SqlIdentifier) ((SqlCall) item).operand(1));
            item = ((SqlCall) item).operand(0);
        }
        if (!(item instanceof SqlCall call)
                || !(call.getOperator() instanceof SqlFunction)
                || !expressions.functionName(call).equals(SetConfig.FUNCTION)) {
            return null;
        }
        boolean literal =
                call.operandCount() == 3
                        && text(call.operand(0)) instanceof String
                        && isText(call.operand(1))
                        && call.operand(2).getKind() == SqlKind.LITERAL;
        if (!literal) {
            throw Errors.error(
                    SqlState.UNDEFINED_FUNCTION,
                    "function set_config takes the name of a setting, its value and a boolean",
                    "pass literals, as in set_config('search_path', 'shop', false), or use SET",
                    0);
        }
        String name = Identifier.fold(String.valueOf(text(call.operand(0))));
        return new SetConfig(label, name, (String) text(call.operand(1)));
    }

    private boolean isText(SqlNode node) throws SqlException {
        return node.getKind() == SqlKind.LITERAL
                && expressions.read(node) instanceof Expression.Literal literal
                && (literal.value() == null || literal.value() instanceof String);
    }

    private @Nullable Object text(SqlNode node) throws SqlException {
        return isText(node) ? ((Expression.Literal) expressions.read(node)).value() : null;
    }
}
