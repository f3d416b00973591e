package io.nextval.sql.statement;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Locale;

/**
 * {@code SELECT settle('s', 17)} and its like: what a sequence's accounts are told or asked.
 *
 * @param label of its column
 * @param numbers expressions without sequence functions, bigint
 * @param reason text; of {@link Function#VOID}, and perhaps of {@link Function#ADVANCE}, else null
 * @param named the series and the date of a counter, in the order of the text
 */
public record AccountCall(
        Function function,
        String label,
        SequenceReference sequence,
        List<Expression> numbers,
        @Nullable Expression reason,
        List<NamedArgument> named,
        int parameterCount)
        implements Statement {

    /** What is called. */
    public enum Function {
        /** Says that what has these numbers is stored. */
        SETTLE("settle takes the name of a sequence and its numbers", "'name', 17"),

        /** Says that nothing will ever have these numbers. */
        VOID(
                "void takes the name of a sequence, its numbers and the reason",
                "'name', 17, 'customer cancelled'"),

        /** Asks up to where all numbers are settled or void. */
        SETTLED("settled takes the name of a sequence", "'name'"),

        /** Forgets the accounts of all numbers up to this one. */
        FORGET("forget takes the name of a sequence and the last number to forget", "'name', 17"),
        /** Moves the sequence forward past a number, and never back; it need not keep accounts. */
        ADVANCE(
                "advance takes the name of a sequence, a number and an optional reason",
                "'name', 1000");

        private final String rule;
        private final String example;

        Function(String rule, String example) {
            this.rule = "function " + rule;
            this.example = example;
        }

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }

        /** What it takes, for errors. */
        public String rule() {
            return rule;
        }

        /** How it is called, for errors. */
        public String hint() {
            return "write SELECT " + word() + '(' + example + ')';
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

    public AccountCall {
        numbers = List.copyOf(numbers);
        named = List.copyOf(named);
    }
}
