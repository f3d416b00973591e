package io.nextval.server.state.sequences;

import io.nextval.server.state.value.Answer;
import io.nextval.server.state.value.Refusals;
import io.nextval.server.state.value.SequenceName;
import io.nextval.server.state.value.StateLimits;
import io.nextval.sql.error.SqlState;
import io.nextval.sql.model.SequenceDefinition;

/** The refusals of commands on sequences, in PostgreSQL's wording where it has one. */
public final class SequenceRefusals {
    private SequenceRefusals() {}

    static Answer badCount(long count) {
        return Refusals.rejected(
                SqlState.INVALID_PARAMETER_VALUE, "count must be at least 1, not " + count, "", "");
    }

    public static Answer badDefinition(String problem) {
        return Refusals.rejected(SqlState.INVALID_PARAMETER_VALUE, problem, "", "");
    }

    static Answer exhausted(String name, boolean ascending, long limit) {
        return Refusals.rejected(
                SqlState.SEQUENCE_EXHAUSTED,
                "nextval: reached "
                        + (ascending ? "maximum" : "minimum")
                        + " value of sequence \""
                        + name
                        + "\" ("
                        + limit
                        + ")",
                "",
                "");
    }

    public static Answer exists(SequenceName name) {
        return Refusals.rejected(
                SqlState.DUPLICATE_TABLE,
                "relation \"" + name.name() + "\" already exists",
                "",
                "");
    }

    /**
     * Refuses CREATE SEQUENCE to an application whose definition differs from that of other
     * databases.
     */
    public static Answer existsOtherwise(SequenceName name, String others) {
        return Refusals.rejected(
                SqlState.DUPLICATE_TABLE,
                "relation \"" + name.name() + "\" already exists",
                "It is defined otherwise, and " + others + ".",
                "Give it the definition that it has there.");
    }

    public static Answer.Rejected outOfBounds(
            String function, String name, long value, SequenceDefinition d) {
        return Refusals.rejected(
                SqlState.NUMBER_OUT_OF_RANGE,
                function
                        + ": value "
                        + value
                        + " is out of bounds for sequence \""
                        + name
                        + "\" ("
                        + d.minValue()
                        + ".."
                        + d.maxValue()
                        + ")",
                "",
                "");
    }

    public static Answer unknownId(long sequenceId) {
        return Refusals.rejected(
                SqlState.UNDEFINED_TABLE,
                "sequence with id " + sequenceId + " does not exist",
                "",
                "");
    }

    public static Answer tooManyComments(int group) {
        return Refusals.rejected(
                SqlState.PROGRAM_LIMIT,
                "too many comments in group "
                        + group
                        + ": the limit is "
                        + StateLimits.COMMENT_BYTES_PER_GROUP_MAX
                        + " bytes of all together",
                "",
                "Shorten comments or remove those that are not needed.");
    }

    public static Answer tooManyKeys() {
        return Refusals.rejected(
                SqlState.PROGRAM_LIMIT,
                "there is no room for another key: a group keeps "
                        + StateLimits.KEYS_PER_GROUP_MAX
                        + ", or fewer if a heap is full",
                "No number was drawn. Keys that have a number still get it.",
                "Keep keys for a shorter time, as in ALTER SEQUENCE … KEEP KEYS '7 days', or use"
                        + " nextval.");
    }

    public static Answer tooManySequences(int group) {
        return Refusals.rejected(
                SqlState.PROGRAM_LIMIT,
                "too many sequences in group "
                        + group
                        + ": the limit is "
                        + StateLimits.SEQUENCES_PER_GROUP_MAX,
                "",
                "Drop sequences that are not needed, or add groups.");
    }

    public static Answer slotUsedUp(int slot) {
        return Refusals.rejected(
                SqlState.PROGRAM_LIMIT, "no sequence ids are left in slot " + slot, "", "");
    }

    public static Answer taskIsOver(long task) {
        return Refusals.rejected(
                SqlState.TASK_CONFLICT, "task " + task + " is over in this group", "", "");
    }

    public static Answer otherTask(long task, long holder) {
        return Refusals.rejected(
                SqlState.TASK_CONFLICT,
                "task " + task + " has no turn in this group while task " + holder + " has",
                "",
                "");
    }
}
