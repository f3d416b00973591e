package io.nextval.sql.statement;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * {@code SELECT settle('s', 17)} and its like: what a sequence's accounts are told or asked.
 *
 * @param label of its column
 * @param numbers expressions without sequence functions, bigint
 * @param reason text; of {@link Function#VOID}, and perhaps of {@link Function#ADVANCE}, else null
 * @param named the series, date, key and code, in the order of the text; each element of an ARRAY
 *     is one item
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

    /** The function that is called. */
    public enum Function {
        /** Records that these numbers are on stored documents. */
        SETTLE(
                "settle takes the name of a sequence and its numbers, or a key, or a code",
                "'name', 17"),

        /** Records that these numbers will never be on a document. */
        VOID(
                "void takes the name of a sequence, its numbers or a key or a code, and the reason",
                "'name', key => 'order 7', reason => 'cancelled'"),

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

    /** Whether it names keys, codes or the numbers of several counters. */
    public boolean namesDocuments() {
        return named.stream()
                .anyMatch(
                        one ->
                                one.name() == NamedArgument.Name.KEY
                                        || one.name() == NamedArgument.Name.CODE
                                        || NamedArgument.all(named, one.name()).size() > 1);
    }

    /** How many numbers, keys or codes it names. */
    public int size() {
        return numbers.size()
                + NamedArgument.all(named, NamedArgument.Name.KEY).size()
                + NamedArgument.all(named, NamedArgument.Name.CODE).size();
    }

    /** The named arguments of each number, key or code. A single value applies to all. */
    public List<List<NamedArgument>> namedByDocument() {
        List<List<NamedArgument>> documents =
                Stream.<List<NamedArgument>>generate(ArrayList::new).limit(size()).toList();
        for (NamedArgument.Name name : NamedArgument.Name.values()) {
            List<NamedArgument> values = NamedArgument.all(named, name);
            for (int i = 0; i < documents.size() && !values.isEmpty(); i++) {
                documents.get(i).add(values.get(values.size() == 1 ? 0 : i));
            }
        }
        return documents;
    }
}
