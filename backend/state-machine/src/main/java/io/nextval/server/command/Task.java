package io.nextval.server.command;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * Work on several groups that is done as a whole or not at all: the package {@code state.catalog}
 * tells its way. Immutable; made by any thread. A constructor that is given more than a log entry
 * can carry throws {@link CommandFormatException}.
 */
public sealed interface Task {

    /**
     * DROP SEQUENCE of one or more.
     *
     * @param sequences in the order in which they were named; at least one
     * @param ifExists whether those that are missing are passed over with a notice
     */
    record DropSequences(List<Target> sequences, boolean ifExists) implements Task {
        public DropSequences {
            sequences = List.copyOf(sequences);
            checkTargets(sequences);
        }
    }

    /**
     * DROP SCHEMA of one or more.
     *
     * @param schemas in the order in which they were named; at least one
     * @param ifExists whether those that are missing are passed over with a notice
     * @param cascade whether the sequences in them are dropped too
     */
    record DropSchemas(List<String> schemas, boolean ifExists, boolean cascade) implements Task {
        public DropSchemas {
            schemas = List.copyOf(schemas);
            checkNames("schema name", schemas);
        }
    }

    /**
     * GRANT or REVOKE on several sequences.
     *
     * @param sequences in the order in which they were named; at least one
     * @param change privileges of sequences
     */
    record GrantOnSequences(List<Target> sequences, GrantChange change) implements Task {
        public GrantOnSequences {
            sequences = List.copyOf(sequences);
            checkTargets(sequences);
            change = change.within(Privileges.ON_SEQUENCE);
        }
    }

    /**
     * GRANT or REVOKE on all sequences in one schema or more.
     *
     * @param schemas in the order in which they were named; at least one
     * @param change privileges of sequences
     */
    record GrantInSchemas(List<String> schemas, GrantChange change) implements Task {
        public GrantInSchemas {
            schemas = List.copyOf(schemas);
            checkNames("schema name", schemas);
            change = change.within(Privileges.ON_SEQUENCE);
        }
    }

    /**
     * CREATE SEQUENCE of one or more, as if one had been created after the other: from the first on
     * as many as can be without anything to tell of, and none behind one that cannot.
     *
     * @param owner who owns them; 0 for nobody
     * @param sequences in the order in which they are asked for; at least one
     */
    record CreateSequences(long owner, List<NewSequence> sequences) implements Task {
        public CreateSequences {
            sequences = List.copyOf(sequences);
            checkTargets(sequences.stream().map(NewSequence::target).toList());
        }
    }

    /** Takes sequences with all their state from one group to another. */
    sealed interface Transfer extends Task {}

    /**
     * Gives the slots {@code firstSlot} to {@code lastSlot} of group {@code from} to group {@code
     * to}.
     */
    record MoveSlots(int firstSlot, int lastSlot, int from, int to) implements Transfer {
        public MoveSlots {
            if (firstSlot < 0
                    || firstSlot > lastSlot
                    || lastSlot >= CommandLimits.SLOT_RUNS_MAX
                    || from < 1
                    || to < 1
                    || from == to) {
                throw new CommandFormatException(
                        "slots "
                                + firstSlot
                                + "…"
                                + lastSlot
                                + " cannot move from group "
                                + from
                                + " to group "
                                + to);
            }
        }

        public boolean has(int slot) {
            return firstSlot <= slot && slot <= lastSlot;
        }

        public int slots() {
            return lastSlot - firstSlot + 1;
        }
    }

    /**
     * RENAME TO or SET SCHEMA. The new name has another slot, so the sequence gets another id, and
     * often another group.
     *
     * @param schemaId the id of the schema of {@code to}
     * @param setsSchema whether the statement is SET SCHEMA, for which the names may be equal
     */
    record RenameSequence(
            Target from, Target to, long schemaId, boolean ifExists, boolean setsSchema)
            implements Transfer {}

    /** The sequences that are named; none if schemas are. */
    default List<Target> namedSequences() {
        if (this instanceof DropSequences drop) {
            return drop.sequences();
        } else if (this instanceof CreateSequences create) {
            return create.sequences().stream().map(NewSequence::target).toList();
        } else if (this instanceof RenameSequence rename) {
            return List.of(rename.from());
        }
        return this instanceof GrantOnSequences grant ? grant.sequences() : List.of();
    }

    /** The schemas that are named; none if sequences are. */
    default List<String> namedSchemas() {
        if (this instanceof DropSchemas drop) {
            return drop.schemas();
        }
        return this instanceof GrantInSchemas grant ? grant.schemas() : List.of();
    }

    /** What is changed on the sequences; null unless the task is about privileges. */
    default @Nullable GrantChange grant() {
        if (this instanceof GrantOnSequences grant) {
            return grant.change();
        }
        return this instanceof GrantInSchemas grant ? grant.change() : null;
    }

    private static void checkTargets(List<Target> sequences) {
        int bytes = 0;
        for (Target sequence : sequences) {
            bytes += Texts.bytes(sequence.schema()) + Texts.bytes(sequence.name());
        }
        checkSize(sequences.size(), bytes);
    }

    /** Refuses names that a log entry cannot carry, each or together. */
    static void checkNames(String what, List<String> names) {
        int bytes = 0;
        for (String name : names) {
            Texts.check(what, name, CommandLimits.NAME_BYTES_MAX);
            bytes += Texts.bytes(name);
        }
        checkSize(names.size(), bytes);
    }

    private static void checkSize(int names, int bytes) {
        if (names < 1 || names > CommandLimits.TASK_NAMES_MAX) {
            throw new CommandFormatException(
                    names
                            + " names in one statement are not within 1…"
                            + CommandLimits.TASK_NAMES_MAX);
        }
        if (bytes > CommandLimits.TASK_BYTES_MAX) {
            throw new CommandFormatException(
                    "the names in one statement take "
                            + bytes
                            + " bytes of UTF-8, more than the limit of "
                            + CommandLimits.TASK_BYTES_MAX);
        }
    }
}
