package io.nextval.server.query.plan;

import io.nextval.server.query.function.Functions;
import io.nextval.server.query.function.SetFunction;

import org.apache.calcite.sql.SqlBasicCall;
import org.apache.calcite.sql.SqlBasicTypeNameSpec;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlDataTypeSpec;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlUnresolvedFunction;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.type.SqlTypeName;
import org.apache.calcite.sql.util.SqlBasicVisitor;
import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** Resolves the calls of {@link SetFunction}s in a tree, and the fields of their records. */
final class SetCalls extends SqlBasicVisitor<@Nullable Void> {
    private final Set<SetFunction> found = EnumSet.noneOf(SetFunction.class);
    private final List<SqlBasicCall> fields = new ArrayList<>();

    private SetCalls() {}

    /** Changes the tree in place, and returns whether it has such a call. */
    static boolean resolve(SqlNode tree) {
        SetCalls calls = new SetCalls();
        tree.accept(calls);
        if (calls.found.contains(SetFunction.EXPAND)) {
            calls.fields.forEach(SetCalls::resolveField);
        }
        return !calls.found.isEmpty();
    }

    @Override
    public @Nullable Void visit(SqlCall call) {
        if (call.getKind() == SqlKind.COLLECTION_TABLE) {
            return null; // these are table functions
        } else if (call instanceof SqlBasicCall basic && call.getKind() == SqlKind.DOT) {
            fields.add(basic);
        } else if (call instanceof SqlBasicCall basic
                && call.getOperator() instanceof SqlUnresolvedFunction unresolved) {
            SetFunction function = SetFunction.named(unresolved.getName());
            if (function != null) {
                found.add(function);
                SqlParserPos position = call.getParserPosition();
                SqlNode known = Functions.call(function.operatorName(), position, List.of());
                basic.setOperator(((SqlCall) known).getOperator());
            }
        }
        return super.visit(call);
    }

    /** Turns {@code (record).x} and {@code (record).n} into casts of the record's elements. */
    private static void resolveField(SqlBasicCall dot) {
        String field = dot.operand(1) instanceof SqlIdentifier name ? name.toString() : "";
        int index = List.of("x", "n").indexOf(field) + 1;
        if (index == 0) {
            return;
        }
        SqlParserPos position = dot.getParserPosition();
        SqlNode subscript = SqlLiteral.createExactNumeric(Integer.toString(index), position);
        SqlTypeName type = index == 1 ? SqlTypeName.VARCHAR : SqlTypeName.INTEGER;
        dot.setOperand(
                0, Functions.call(Functions.ELEMENT, position, List.of(dot.operand(0), subscript)));
        dot.setOperand(1, new SqlDataTypeSpec(new SqlBasicTypeNameSpec(type, position), position));
        dot.setOperator(SqlStdOperatorTable.CAST);
    }
}
