package io.nextval.server.execution.expressions;

import io.nextval.jdbc.functions.time.TimeRoutine;
import io.nextval.jdbc.functions.time.TimeRoutines;
import io.nextval.jdbc.functions.value.TypeNames;
import io.nextval.jdbc.functions.value.ValueFunction;
import io.nextval.jdbc.functions.value.ValueFunctions;
import io.nextval.sql.error.Errors;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.error.SqlState;
import io.nextval.sql.statement.Expression;
import io.nextval.wire.program.ColumnSource;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Chooses the operator or function that takes given argument types, as PostgreSQL does. */
final class Signatures {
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
                    case "=", "<>", "<", "<=", ">", ">=" -> comparison(name, arguments);
                    case "coalesce" -> choice(name, arguments);
                    default -> function(name, arguments);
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

    private @Nullable Typed function(String name, List<Typed> arguments) throws SqlException {
        ValueFunction function = ValueFunctions.find(name);
        if (function == null || (name.equals("to_char") && !formatsNumber(arguments))) {
            return ofTime(name, arguments);
        } else if (name.equals("substring")) {
            rejectPattern(arguments);
        }
        return switch (function.result()) {
            case ValueFunction.FIRST -> arguments.size() == 1 ? arithmetic(name, arguments) : null;
            case ValueFunction.COMMON -> choice(name, arguments);
            default ->
                    function.isVariadic()
                            ? variadic(name, function, arguments)
                            : fixed(name, function, arguments);
        };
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
                || !TypeNames.NUMBERS.contains(type)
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
    private @Nullable Typed variadic(String name, ValueFunction function, List<Typed> arguments) {
        List<ColumnSource> sources =
                new ArrayList<>(arguments.stream().map(Typed::source).toList());
        if (function.parameters().get(0).equals("text")) {
            if (!Coercions.isImplicit(arguments.get(0), "text")) {
                return null;
            }
            sources.set(0, casts.to(arguments.get(0), "text"));
        }
        return Typed.call(name, function.result(), sources);
    }

    /** PostgreSQL reads {@code substring(text, text [, text])} as a search for a pattern. */
    private static void rejectPattern(List<Typed> arguments) throws SqlException {
        List<Typed> bounds = arguments.subList(1, arguments.size());
        if (!bounds.isEmpty() && bounds.stream().allMatch(Signatures::isText)) {
            throw Errors.error(
                    SqlState.FEATURE_NOT_SUPPORTED,
                    "substring with a pattern is not supported in this statement",
                    "write positions as integers, without quotes",
                    0);
        }
    }

    private static boolean isText(Typed value) {
        return value.type().equals("text")
                || (value.source() instanceof ColumnSource.Constant constant
                        && constant.value() instanceof String);
    }

    /** A value without a type is a number if the pattern has a place for a digit. */
    private static boolean formatsNumber(List<Typed> arguments) {
        Typed value = arguments.get(0);
        boolean digits =
                arguments.get(arguments.size() - 1).source()
                                instanceof ColumnSource.Constant pattern
                        && String.valueOf(pattern.value()).matches("(?s).*[09].*");
        return value.isNumber() || (value.isUnknown() && digits);
    }

    private @Nullable Typed fixed(String name, ValueFunction function, List<Typed> arguments) {
        List<String> parameters = function.parameters();
        if (arguments.size() < function.required() || arguments.size() > parameters.size()) {
            return null;
        }
        boolean exact = arguments.size() > 1 || arguments.get(0).type().equals("numeric");
        String number = exact ? "numeric" : "float8";
        List<ColumnSource> sources = new ArrayList<>();
        for (Typed argument : arguments) {
            String declared = parameters.get(sources.size());
            String type =
                    switch (declared) {
                        case "number" -> number;
                        case "any" -> argument.isUnknown() ? "numeric" : argument.type();
                        default -> declared;
                    };
            if (!Coercions.isImplicit(argument, type)) {
                return null;
            }
            sources.add(casts.to(argument, type));
        }
        boolean rounds = function.result().equals(ValueFunction.ROUNDED);
        return Typed.call(name, rounds ? number : function.result(), sources);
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
