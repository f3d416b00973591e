package io.nextval.jdbc.rows;

import io.nextval.client.ClientException;
import io.nextval.wire.SequenceRef;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/**
 * The draws and changes that a statement has made so far. Each sequence gets its own request, so a
 * failure does not undo the earlier ones, and its error must not claim that the whole statement can
 * be retried at no cost. Confined to the executing thread.
 */
public final class Progress {
    private final Map<SequenceRef, Long> drawn = new LinkedHashMap<>();
    private final Set<SequenceRef> set = new LinkedHashSet<>();

    public void drew(SequenceRef sequence, long count) {
        drawn.merge(sequence, count, Long::sum);
    }

    void set(SequenceRef sequence) {
        set.add(sequence);
    }

    /** Resets the progress, after the caller has received the numbers. */
    void clear() {
        drawn.clear();
        set.clear();
    }

    /** The error of the part that failed, as one of the whole statement. */
    public ClientException explain(ClientException e) {
        StringBuilder done = new StringBuilder();
        for (SequenceRef sequence : set) {
            separate(done).append("set ").append(name(sequence));
        }
        drawn.forEach(
                (sequence, count) ->
                        separate(done)
                                .append("drawn ")
                                .append(count)
                                .append(count == 1 ? " number of " : " numbers of ")
                                .append(name(sequence)));
        return done.isEmpty() ? e : e.after("the statement had already " + done);
    }

    private static StringBuilder separate(StringBuilder list) {
        return list.append(list.isEmpty() ? "" : ", ");
    }

    private static String name(SequenceRef sequence) {
        return sequence.schema() + '.' + sequence.name();
    }
}
