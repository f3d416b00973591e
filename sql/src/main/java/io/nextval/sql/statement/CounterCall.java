package io.nextval.sql.statement;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Locale;

/**
 * {@code SELECT nextcode('s', series => 'acme', on_date => '2026-03-31')} and its like: a call that
 * returns a formatted number, or names a counter. The server executes it.
 *
 * @param label of its column
 * @param values of {@link Function#SETVAL}, the value and whether it counts as issued; else empty
 * @param named in the order of the text; the key of {@code number_for} and the code of {@code
 *     number_of} are among them
 * @param around the column, with an {@link Expression.Column} in the place of the call; null if the
 *     call is the whole column
 */
public record CounterCall(
        Function function,
        String label,
        SequenceReference sequence,
        List<Expression> values,
        List<NamedArgument> named,
        @Nullable Expression around,
        int parameterCount)
        implements Statement {

    /** The function that is called. */
    public enum Function {
        NEXTCODE("'name', series => 'acme', on_date => '2026-03-31', key => 'order 7'"),
        PEEKCODE("'name', series => 'acme', on_date => '2026-03-31'"),
        NEXTVAL("'name', series => 'acme', on_date => '2026-03-31'"),
        NUMBER_FOR("'name', 'key', series => 'acme', on_date => '2026-03-31'"),
        SETVAL("'name', 42, series => 'acme', on_date => '2026-03-31'"),
        NUMBER_OF("'name', 'INV-2026-48291375', series => 'acme'"),
        SECRET_OF("'name'");

        private final String example;

        Function(String example) {
            this.example = example;
        }

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }

        /** How it is called, for errors. */
        public String hint() {
            return "write SELECT "
                    + word()
                    + '('
                    + example
                    + "), without the arguments that do not apply";
        }

        /** Whether it returns the formatted text, and not the number. */
        public boolean returnsCode() {
            return this == NEXTCODE || this == PEEKCODE;
        }

        /** Whether any node answers it, because it changes nothing. */
        public boolean onlyReads() {
            return this == PEEKCODE || this == NUMBER_OF || this == SECRET_OF;
        }

        /** The function of this name, null if there is none. */
        public static @Nullable Function of(String word) {
            for (Function function : values()) {
                if (function.word().equals(word)) {
                    return function;
                }
            }
            return null;
        }
    }

    public CounterCall {
        values = List.copyOf(values);
        named = List.copyOf(named);
    }

    /** The idempotency key; null if there is none. */
    public @Nullable Expression key() {
        return NamedArgument.find(named, NamedArgument.Name.KEY);
    }
}
