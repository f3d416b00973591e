package io.nextval.server.state.value;

import io.nextval.sql.model.SequenceDefinition;

import java.util.Arrays;
import java.util.stream.Collectors;

/**
 * Messages that the state stores as a code with arguments. A recorded answer is replicated state,
 * so its bytes can never change; the English that {@link #render} gives it can. Thread-safe.
 *
 * <p>The stored form is U+0001, the code, and each argument after another U+0001. A code and the
 * order of its arguments are part of the format. Only the last argument may be a user's text.
 */
public enum CodedText {
    /** The age in seconds, KEEP KEYS in seconds, and whether the sequence keeps accounts. */
    BAD_SUMMARY_AGE(1, 3),
    /** The first and the last number of a restored summary, and the sequence. */
    SUMMARY_CONFLICT(2, 3),
    /** A restored void number, and the sequence. */
    VOID_IN_SUMMARY(3, 2),

    /** The CACHE of a sequence with leader blocks, and the sequence. */
    SERVED_BY_LEADER(4, 2),

    /** The CACHE that has made a strict sequence cached, and the sequence. */
    LOSES_ORDER(5, 2);

    private static final String MARK = "\u0001";

    private final int code;
    private final int arity;

    CodedText(int code, int arity) {
        this.code = code;
        this.arity = arity;
    }

    /** The stored form. */
    public String with(Object... arguments) {
        return Arrays.stream(arguments)
                .map(String::valueOf)
                .collect(Collectors.joining(MARK, prefix(), ""));
    }

    private String prefix() {
        return MARK + code + MARK;
    }

    /** A stored message in English. Any other text is returned unchanged. */
    public static String render(String text) {
        for (CodedText each : values()) {
            if (text.startsWith(each.prefix())) {
                String[] arguments = text.substring(each.prefix().length()).split(MARK, each.arity);
                return arguments.length == each.arity ? each.english(arguments) : text;
            }
        }
        return text;
    }

    private String english(String[] arguments) {
        Object[] values = arguments;
        return switch (this) {
            case BAD_SUMMARY_AGE ->
                    String.valueOf(
                            SequenceDefinition.problemOfSummaries(
                                    Long.parseLong(arguments[0]),
                                    Long.parseLong(arguments[1]),
                                    Boolean.parseBoolean(arguments[2])));
            case SUMMARY_CONFLICT ->
                    "conflict in sequence \"%3$s\": the summary of the numbers %1$s to %2$s does not match their accounts here; nothing was added"
                            .formatted(values);
            case SERVED_BY_LEADER ->
                    "sequence \"%2$s\" is served from the leader's memory, so a leader's failure can skip up to %1$s values; specify NO CACHE ORDER if it must have no gaps"
                            .formatted(values);
            case LOSES_ORDER ->
                    "sequence \"%2$s\" is now cached, so its values are no longer in order across clients; specify CACHE %1$s ORDER to keep the order"
                            .formatted(values);
            case VOID_IN_SUMMARY ->
                    "conflict in sequence \"%2$s\": number %1$s is settled and summarized here, and void there; nothing was added"
                            .formatted(values);
        };
    }
}
