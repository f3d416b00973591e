package io.nextval.sql.statement;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Locale;

/**
 * An argument that is passed by name, as in {@code series => 'acme'}.
 *
 * @param value an expression without sequence functions; a series or a key may have casts, see
 *     {@link io.nextval.sql.model.KeyText}
 */
public record NamedArgument(Name name, Expression value) {
    /** The supported argument names. */
    public enum Name {
        SERIES,
        ON_DATE,
        KEY,
        CODE,
        REASON;

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** The value of the argument with this name; null if there is none. */
    public static @Nullable Expression find(List<NamedArgument> arguments, Name name) {
        for (NamedArgument argument : arguments) {
            if (argument.name() == name) {
                return argument.value();
            }
        }
        return null;
    }

    /** The values of this name: several if the argument is an ARRAY. */
    public static List<NamedArgument> all(List<NamedArgument> arguments, Name name) {
        return arguments.stream().filter(argument -> argument.name() == name).toList();
    }
}
