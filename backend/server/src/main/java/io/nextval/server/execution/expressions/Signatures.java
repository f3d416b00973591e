package io.nextval.server.execution.expressions;

import io.nextval.jdbc.functions.time.TimeRoutine;
import io.nextval.jdbc.functions.time.TimeRoutines;
import io.nextval.sql.Errors;
import io.nextval.sql.SqlException;
import io.nextval.sql.SqlState;
import io.nextval.sql.statement.Expression;
import io.nextval.wire.program.ColumnSource;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** Chooses the operator or function that takes given argument types, as PostgreSQL does. */
final class Signatures {
    /** The result type, then the parameter types; a parameter with {@code ?} is optional. */
    private static final Map<String, String> FIXED =
            Map.ofEntries(
                    Map.entry("lpad", "text text int4 text?"),
                    Map.entry("rpad", "text text int4 text?"),
                    Map.entry("left", "text text int4"),
                    Map.entry("right", "text text int4"),
                    Map.entry("substr", "text text int4 int4?"),
                    Map.entry("btrim", "text text text?"),
                    Map.entry("ltrim", "text text text?"),
                    Map.entry("rtrim", "text text text?"),
                    Map.entry("upper", "text text"),
                    Map.entry("lower", "text text"),
                    Map.entry("reverse", "text text"),
                    Map.entry("repeat", "text text int4"),
                    Map.entry("replace", "text text text text"),
                    Map.entry("split_part", "text text text int4"),
                    Map.entry("length", "int4 text"),
                    Map.entry("char_length", "int4 text"));

    private final Coercions casts;

    Signatures(Coercions casts) {
        this.casts = casts;
    }

    /**
     * Types a call.
     *
     * @throws SqlException 42883 if nothing of this name takes the types, 42804 for no common type
     */
    Typed call(Expression.Call call, List<Typed> arguments) throws SqlException {
        String name = call.name();
        Typed typed =
                switch (name) {
                    case "||" -> concatenation(arguments);
                    case "+", "-", "*", "/", "%" ->
                            arguments.stream().anyMatch(Typed::isTime)
                                    ? ofTime(name, arguments)
                                    : arithmetic(name, arguments);
                    case "mod" -> arguments.size() == 2 ? arithmetic("%", arguments) : null;
                    case "abs" -> arguments.size() == 1 ? arithmetic(name, arguments) : null;
                    case "=", "<>", "<", "<=", ">", ">=" -> comparison(name, arguments);
                    case "greatest", "least", "coalesce" -> choice(name, arguments);
                    case "concat", "concat_ws", "format" -> variadic(name, arguments);
                    case "round", "trunc", "floor", "ceil" -> rounding(name, arguments);
                    case "to_char" -> toChar(arguments);
                    case "substring" -> substring(arguments);
                    default ->
                            FIXED.containsKey(name)
                                    ? fixed(name, FIXED.get(name), arguments)
                                    : ofTime(name, arguments);
                };
        if (typed == null) {
            throw undefined(call, arguments);
        }
        return typed;
    }

    static SqlException undefined(Expression.Call call, List<Typed> arguments) {
        List<String> types = arguments.stream().map(Typed::displayName).toList();
        String message;
        if (!call.isOperator()) {
            message =
                    "function " + call.name() + '(' + String.join(", ", types) + ") does not exist";
        } else {
            message =
                    "operator does not exist: "
                            + (types.size() == 1 ? "" : types.get(0) + ' ')
                            + call.name()
                            + ' '
                            + types.get(types.size() - 1);
        }
        return Errors.error(
                SqlState.UNDEFINED_FUNCTION,
                message,
                "cast the arguments, as in nextval('name')::text",
                0);
    }

    private @Nullable Typed concatenation(List<Typed> operands) {
        boolean text = operands.stream().anyMatch(operand -> Coercions.isImplicit(operand, "text"));
        return text && operands.stream().noneMatch(Typed::isArray)
                ? Typed.call("||", "text", casts.to(operands, "text"))
                : null;
    }

    private @Nullable Typed arithmetic(String name, List<Typed> operands) {
        String type = Coercions.common(operands);
        if (type == null
                || !Typed.NUMBERS.contains(type)
                || (name.equals("%") && type.equals("float8"))) {
            return null;
        }
        return name.equals("+") && operands.size() == 1
                ? operands.get(0)
                : Typed.call(name, type, casts.to(operands, type));
    }

    private @Nullable Typed comparison(String name, List<Typed> operands) {
        String type = Coercions.common(operands);
        return type == null ? null : Typed.call(name, "bool", casts.to(operands, type));
    }

    private Typed choice(String name, List<Typed> arguments) throws SqlException {
        String type = Coercions.common(arguments);
        if (type == null) {
            String types =
                    arguments.stream()
                            .map(Typed::displayName)
                            .distinct()
                            .collect(Collectors.joining(" and "));
            throw Errors.error(
                    SqlState.DATATYPE_MISMATCH,
                    name.toUpperCase(Locale.ROOT) + " types " + types + " cannot be matched",
                    "",
                    0);
        }
        return Typed.call(name, type, casts.to(arguments, type));
    }

    /** These functions print values of any type, so a parameter keeps the type of its value. */
    private @Nullable Typed variadic(String name, List<Typed> arguments) {
        List<ColumnSource> sources =
                new ArrayList<>(arguments.stream().map(Typed::source).toList());
        if (!name.equals("concat")) {
            if (!Coercions.isImplicit(arguments.get(0), "text")) {
                return null;
            }
            sources.set(0, casts.to(arguments.get(0), "text"));
        }
        return Typed.call(name, "text", sources);
    }

    private @Nullable Typed rounding(String name, List<Typed> arguments) {
        if (arguments.size() == 2 && (name.equals("round") || name.equals("trunc"))) {
            return fixed(name, "numeric numeric int4", arguments);
        }
        return fixed(
                name,
                arguments.get(0).type().equals("numeric") ? "numeric numeric" : "float8 float8",
                arguments);
    }

    /** PostgreSQL reads {@code substring(text, text [, text])} as a search for a pattern. */
    private @Nullable Typed substring(List<Typed> arguments) throws SqlException {
        List<Typed> bounds = arguments.subList(1, arguments.size());
        if (!bounds.isEmpty() && bounds.stream().allMatch(Signatures::isText)) {
            throw Errors.error(
                    SqlState.FEATURE_NOT_SUPPORTED,
                    "substring with a pattern is not supported in this statement",
                    "write positions as integers, without quotes",
                    0);
        }
        return fixed("substring", "text text int4 int4?", arguments);
    }

    private static boolean isText(Typed value) {
        return value.type().equals("text")
                || (value.source() instanceof ColumnSource.Constant constant
                        && constant.value() instanceof String);
    }

    /** A value without a type is a number if the pattern has a place for a digit. */
    private @Nullable Typed toChar(List<Typed> arguments) {
        Typed value = arguments.get(0);
        boolean digits =
                arguments.get(arguments.size() - 1).source()
                                instanceof ColumnSource.Constant pattern
                        && String.valueOf(pattern.value()).matches("(?s).*[09].*");
        if (value.isNumber() || (value.isUnknown() && digits)) {
            return fixed(
                    "to_char",
                    "text " + (value.isUnknown() ? "numeric" : value.type()) + " text",
                    arguments);
        }
        return ofTime("to_char", arguments);
    }

    private @Nullable Typed fixed(String name, String signature, List<Typed> arguments) {
        String[] types = signature.replace("?", "").split(" ", -1);
        int missing = types.length - 1 - arguments.size();
        if (missing < 0 || missing > (signature.endsWith("?") ? 1 : 0)) {
            return null;
        }
        List<ColumnSource> sources = new ArrayList<>();
        for (Typed argument : arguments) {
            String type = types[sources.size() + 1];
            if (!Coercions.isImplicit(argument, type)) {
                return null;
            }
            sources.add(casts.to(argument, type));
        }
        return Typed.call(name, types[0], sources);
    }

    private @Nullable Typed ofTime(String name, List<Typed> arguments) {
        List<String> types = new ArrayList<>();
        for (Typed argument : arguments) {
            boolean parameter = argument.source() instanceof ColumnSource.Argument;
            types.add(
                    !argument.isUnknown()
                            ? argument.type()
                            : parameter ? TimeRoutines.PARAMETER : TimeRoutines.UNKNOWN);
        }
        TimeRoutine routine = TimeRoutines.find(name, types);
        if (routine == null) {
            return null;
        }
        List<ColumnSource> sources = new ArrayList<>();
        for (Typed argument : arguments) {
            sources.add(casts.to(argument, routine.parameters().get(sources.size())));
        }
        return Typed.call(routine.signature(), routine.result(), sources);
    }
}
