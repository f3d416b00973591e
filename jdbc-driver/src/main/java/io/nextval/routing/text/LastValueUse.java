package io.nextval.routing.text;

import java.util.List;
import java.util.stream.IntStream;

/**
 * What a text that the database executes unchanged does with {@code lastval()}.
 *
 * @param reads whether it calls {@code lastval()}
 * @param sets whether it certainly draws from a local sequence. Only a SELECT of one call does,
 *     because the database may not evaluate any other call.
 * @param discards whether it makes the session forget {@code lastval()} and each {@code currval}
 */
public record LastValueUse(boolean reads, boolean sets, boolean discards) {
    static final LastValueUse NONE = new LastValueUse(false, false, false);

    static LastValueUse of(SqlText sql, List<SequenceCall> calls) {
        return new LastValueUse(
                SequenceCall.readsLast(calls),
                calls.size() == 1
                        && calls.get(0).kind() == SequenceCall.Kind.NEXT
                        && calls.get(0).isSelectedAlone(sql),
                IntStream.range(0, sql.size()).anyMatch(i -> beginsDiscard(sql, i)));
    }

    private static boolean beginsDiscard(SqlText sql, int index) {
        return (index == 0 || sql.isSymbol(index - 1, ";"))
                && sql.isWord(index, "discard")
                && (sql.isWord(index + 1, "all") || sql.isWord(index + 1, "sequences"));
    }
}
