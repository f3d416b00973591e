package io.nextval.routing.handler;

import io.nextval.routing.text.NamedSequence;
import io.nextval.routing.text.NumberedText;
import io.nextval.routing.text.SequenceCall;
import io.nextval.routing.url.GlobalName;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Obtains the values for the sequence calls of a rewritten statement. */
final class Numbers {
    private Numbers() {}

    /**
     * Draws the numbers for all rows of a batch together, one sequence at a time.
     *
     * @return the values, indexed by row and then by call
     */
    static long[][] draw(
            NumberedText text,
            int rows,
            ClusterSession cluster,
            LastDraws lastDraws,
            DrawingStatement by)
            throws SQLException {
        List<NumberedText.Place> numbers = text.numbers();
        Map<GlobalName, Integer> wanted = new LinkedHashMap<>();
        for (int i = 0; i < numbers.size(); i++) {
            SequenceCall call = numbers.get(i).call();
            if (call.kind() == SequenceCall.Kind.NEXT && numbers.get(i).slot() == i) {
                wanted.merge(Objects.requireNonNull(call.sequence()), rows, Math::addExact);
            }
        }
        Session before = new Session(text, cluster, lastDraws);
        Map<GlobalName, long[]> drawn = new HashMap<>();
        for (Map.Entry<GlobalName, Integer> each : wanted.entrySet()) {
            drawn.put(each.getKey(), cluster.next(each.getKey(), each.getValue(), by));
        }
        Map<GlobalName, Integer> used = new HashMap<>();
        long[][] values = new long[rows][numbers.size()];
        for (long[] row : values) {
            fill(row, numbers, drawn, used, before);
        }
        return values;
    }

    private static void fill(
            long[] row,
            List<NumberedText.Place> numbers,
            Map<GlobalName, long[]> drawn,
            Map<GlobalName, Integer> used,
            Session session) {
        for (int i = 0; i < row.length; i++) {
            NumberedText.Place number = numbers.get(i);
            SequenceCall call = number.call();
            GlobalName sequence = call.sequence();
            if (call.kind() != SequenceCall.Kind.NEXT || sequence == null) {
                continue;
            }
            if (number.slot() == i) {
                int at = used.merge(sequence, 1, Integer::sum) - 1;
                row[i] = Objects.requireNonNull(drawn.get(sequence))[at];
            } else {
                row[i] = row[number.slot()];
            }
        }
        for (int i = 0; i < row.length; i++) {
            SequenceCall call = numbers.get(i).call();
            if (call.kind() == SequenceCall.Kind.NEXT) {
                session.drew(Objects.requireNonNull(call.sequence()), row[i]);
            } else {
                row[i] = session.value(numbers, i, row);
            }
        }
    }

    /** Tracks currval while the rows are filled, starting from the session's values. */
    private static final class Session {
        private final Map<GlobalName, Long> current = new HashMap<>();

        Session(NumberedText text, ClusterSession cluster, LastDraws lastDraws)
                throws SQLException {
            List<NumberedText.Place> numbers = text.numbers();
            for (NumberedText.Place number : numbers) {
                SequenceCall call = number.call();
                GlobalName sequence = Objects.requireNonNull(call.sequence());
                if (call.kind() == SequenceCall.Kind.NEXT) {
                    current.putIfAbsent(sequence, 0L);
                } else if (!current.containsKey(sequence)
                        && !(call.standardForm() && isDrawn(numbers, sequence))) {
                    lastDraws.requireNoRange(new NamedSequence(call.name().qualifier(), sequence));
                    current.put(sequence, cluster.current(sequence));
                }
            }
        }

        void drew(GlobalName sequence, long value) {
            current.put(sequence, value);
        }

        /**
         * Returns the value of currval. In the standard syntax, the current value reflects a draw
         * anywhere in the same row.
         */
        long value(List<NumberedText.Place> numbers, int index, long[] row) {
            SequenceCall call = numbers.get(index).call();
            GlobalName sequence = Objects.requireNonNull(call.sequence());
            for (int i = 0; call.standardForm() && i < row.length; i++) {
                SequenceCall other = numbers.get(i).call();
                if (other.kind() == SequenceCall.Kind.NEXT && sequence.equals(other.sequence())) {
                    return row[i];
                }
            }
            return Objects.requireNonNull(current.get(sequence));
        }

        private static boolean isDrawn(
                List<NumberedText.Place> numbers, @Nullable GlobalName sequence) {
            return numbers.stream()
                    .map(NumberedText.Place::call)
                    .anyMatch(
                            call ->
                                    call.kind() == SequenceCall.Kind.NEXT
                                            && Objects.equals(call.sequence(), sequence));
        }
    }
}
