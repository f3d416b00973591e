package io.nextval.server.execution.expressions;

import io.nextval.jdbc.functions.Calculator;
import io.nextval.jdbc.functions.value.TypeNames;
import io.nextval.sql.error.Errors;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.error.SqlState;
import io.nextval.wire.program.ColumnSource;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** PostgreSQL's rules for casts, and the types that they give to a statement's parameters. */
final class Coercions {
    private static final Pattern LIMITED =
            Pattern.compile("(varchar|numeric)\\((\\d+)(?:,(-?\\d+))?\\)");

    private final String[] parameterTypes;

    /**
     * @param parameterTypes receives the type of each parameter that is cast
     */
    Coercions(String[] parameterTypes) {
        this.parameterTypes = parameterTypes;
    }

    /** Returns whether a value is cast to the type without a CAST. */
    static boolean isImplicit(Typed value, String type) {
        return value.isUnknown() || TypeNames.isImplicit(value.type(), type);
    }

    /** Returns the type to which all values are cast implicitly; null if there is none. */
    static @Nullable String common(List<Typed> values) {
        String common = Typed.UNKNOWN;
        for (Typed value : values) {
            if (!value.isUnknown()) {
                common =
                        common.equals(Typed.UNKNOWN)
                                ? value.type()
                                : TypeNames.wider(common, value.type());
                if (common == null || value.isArray()) {
                    return null;
                }
            }
        }
        return common.equals(Typed.UNKNOWN) ? "text" : common;
    }

    /** Casts a value that the caller has found to fit the type. */
    ColumnSource to(Typed value, String type) {
        return converted(value, type, Calculator.PARAMETER);
    }

    List<ColumnSource> to(List<Typed> values, String type) {
        return values.stream().map(value -> to(value, type)).toList();
    }

    /** Applies an explicit cast; throws 42846 if PostgreSQL has none. */
    Typed cast(Typed value, String type) throws SqlException {
        Matcher limited = LIMITED.matcher(type);
        if (limited.matches()) {
            ColumnSource size = new ColumnSource.Constant(Long.valueOf(limited.group(2)));
            return limited.group(3) == null
                    ? Typed.call("left", "text", List.of(cast(value, "text").source(), size))
                    : Typed.call(
                            Calculator.NUMERIC,
                            "numeric",
                            List.of(
                                    cast(value, "numeric").source(),
                                    size,
                                    new ColumnSource.Constant(Long.valueOf(limited.group(3)))));
        }
        String from = value.type();
        boolean exists =
                value.isUnknown()
                        || from.equals("text")
                        || type.equals("text")
                        || TypeNames.wider(from, type) != null
                        || (from.equals("int4") && type.equals("bool"))
                        || (from.equals("bool") && type.equals("int4"));
        if (!exists) {
            throw Errors.error(
                    SqlState.CANNOT_CAST,
                    "cannot cast type "
                            + value.displayName()
                            + " to "
                            + TypeNames.displayName(type),
                    "",
                    0);
        }
        return new Typed(converted(value, type, Calculator.CAST), type);
    }

    private ColumnSource converted(Typed value, String type, String ofParameter) {
        ColumnSource source = value.source();
        if (source instanceof ColumnSource.Argument argument && value.isUnknown()) {
            parameterTypes[argument.parameter() - 1] = type;
            return new ColumnSource.Call(ofParameter, type, List.of(source));
        }
        boolean same =
                value.type().equals(type)
                        || ((value.isUnknown() || value.isArray()) && type.equals("text"))
                        || (value.type().equals("int4") && type.equals("int8"));
        return same ? source : new ColumnSource.Call(Calculator.CAST, type, List.of(source));
    }
}
