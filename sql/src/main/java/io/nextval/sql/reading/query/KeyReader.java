package io.nextval.sql.reading.query;

import io.nextval.sql.error.SqlException;
import io.nextval.sql.model.Identifier;
import io.nextval.sql.model.KeyText;
import io.nextval.sql.reading.term.NameReader;
import io.nextval.sql.reading.term.Positions;
import io.nextval.sql.statement.Expression;
import io.nextval.sql.statement.KeyArgument;
import io.nextval.sql.text.SourceText;

import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlDataTypeSpec;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlUnknownLiteral;
import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Set;

/** Reads the key of {@code number_for}: an expression, with the casts that type it. */
final class KeyReader {
    private static final Set<String> PLAIN_TYPES =
            Set.of("int2", "int4", "int8", "numeric", "text", "bool");

    private final SourceText source;
    private final NameReader names;
    private final ExpressionReader expressions;

    KeyReader(SourceText source, NameReader names, ExpressionReader expressions) {
        this.names = names;
        this.source = source;
        this.expressions = expressions;
    }

    /**
     * Returns the key, or null if the argument cannot be one.
     *
     * @throws SqlException as {@link KeyText#of} for a literal that is not of its type
     */
    @Nullable Expression read(SqlNode argument) throws SqlException {
        Expression key = typed(argument);
        Expression value = key;
        while (value instanceof Expression.Cast cast && isKeyType(cast.typeName())) {
            value = cast.operand();
        }
        if (key != null
                && value instanceof Expression.Literal literal
                && (literal.value() instanceof String || literal.value() instanceof Long)) {
            String unused = KeyArgument.text(key, List.of(), Positions.of(argument, source));
            return key;
        }
        if (key == null || value instanceof Expression.Parameter) {
            return key;
        }
        return expressions.readsComputed() && !(value instanceof Expression.Literal)
                ? expressions.constant(key, "an idempotency key", argument)
                : null;
    }

    private static boolean isKeyType(String type) {
        return PLAIN_TYPES.contains(type) || type.equals("uuid") || type.equals("bytea");
    }

    private @Nullable Expression typed(SqlNode node) throws SqlException {
        if (node instanceof SqlUnknownLiteral literal && literal.tag.equalsIgnoreCase("uuid")) {
            return new Expression.Cast(new Expression.Literal(literal.getValue(), "text"), "uuid");
        }
        if (node instanceof SqlCall cast && cast.getKind() == SqlKind.CAST) {
            String type = type(cast.operand(1));
            if (type != null) {
                Expression operand = typed(cast.operand(0));
                return operand == null ? null : new Expression.Cast(operand, type);
            }
        }
        return switch (node.getKind()) {
            case LITERAL, MINUS_PREFIX, PLUS_PREFIX, DYNAMIC_PARAM, CAST -> expressions.read(node);
            default -> expressions.readsComputed() ? expressions.read(node) : null;
        };
    }

    /** Only keys have the types uuid and bytea. */
    private @Nullable String type(SqlNode type) throws SqlException {
        String name = "";
        if (type instanceof SqlDataTypeSpec spec) {
            SqlIdentifier written = spec.getTypeName();
            name =
                    written.isSimple()
                            ? Identifier.fold(written.getSimple())
                            : String.join(".", names.parts(written));
        }
        return switch (name) {
            case "uuid", "pg_catalog.uuid" -> "uuid";
            case "bytea", "pg_catalog.bytea" -> "bytea";
            default -> CastTypes.of(type, false);
        };
    }
}
