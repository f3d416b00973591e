package io.nextval.jdbc.functions.value;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * The signature and implementation of a function whose result depends only on its arguments.
 *
 * @param parameters type names, or the pseudo-types {@code number}, {@code any}, {@code nullable}
 *     (any value or NULL) and {@code ...} (a list of such values)
 * @param required the number of parameters that are not optional
 * @param result a type name, {@link #FIRST}, {@link #COMMON} or {@link #ROUNDED}
 */
public record ValueFunction(List<String> parameters, int required, String result, Body body) {
    /** The result has the type of the first argument. */
    public static final String FIRST = "first";

    /** The result has the common type of all arguments. */
    public static final String COMMON = "common";

    /** The result is numeric or float8, because PostgreSQL converts integers to round them. */
    public static final String ROUNDED = "rounded";

    /** An implementation; no argument is null unless {@link #takesNull}. */
    public interface Body {
        @Nullable Object apply(@Nullable Object[] arguments);
    }

    /** Declares a function. Spaces separate the parameters; {@code ?} makes the last optional. */
    public static ValueFunction of(String parameters, String result, Body body) {
        List<String> types = List.of(parameters.replace("?", "").split(" ", -1));
        int optional = parameters.endsWith("?") ? 1 : 0;
        return new ValueFunction(types, types.size() - optional, result, body);
    }

    public ValueFunction withBody(Body other) {
        return new ValueFunction(parameters, required, result, other);
    }

    public boolean isVariadic() {
        return parameters.contains("...");
    }

    /** Returns whether the body receives NULL arguments; otherwise they make the result NULL. */
    public boolean takesNull() {
        return isVariadic() || parameters.contains("nullable");
    }
}
