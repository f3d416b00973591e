package io.nextval.server.cli.ids;

import io.nextval.server.cli.backup.position.Position;
import io.nextval.sql.model.SequenceDefinition;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * The position of a sequence that is past its stored ids. It is never behind the known position.
 *
 * @param called whether {@code lastValue} counts as issued
 * @param room of the narrowest column that the sequence has not passed; null if there is none
 * @param columns what each column holds, for a report
 */
public record IdEvidence(
        long lastValue, boolean called, @Nullable Room room, List<String> columns) {
    /** How many further values of the sequence fit into a column. */
    public record Room(String column, long values) {}

    /** See {@link Room}; null if no column limits the sequence. */
    public @Nullable Long valuesLeft() {
        return room == null ? null : (Long) room.values();
    }

    /**
     * Returns the value that must count as issued if the sequence continues here; null if it is
     * unused. After a larger INCREMENT, the block of a value that only counts as the next one has
     * earlier ids.
     */
    public @Nullable Long lastBefore(Position next, SequenceDefinition definition) {
        return next.ended() || (!called && next.value() == lastValue)
                ? null
                : (Long) (next.value() - definition.increment());
    }
}
