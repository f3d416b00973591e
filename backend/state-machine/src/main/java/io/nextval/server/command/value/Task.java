package io.nextval.server.command.value;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * A cross-group transaction: atomic work on several groups. The package {@code state.catalog}
 * describes the protocol. Immutable. A constructor throws {@link CommandFormatException} if the
 * task does not fit into a log entry.
 */
public sealed interface Task {

    /**
     * DROP SEQUENCE for one or more sequences.
     *
     * @param sequences in the order in which they were named; at least one
     * @param ifExists whether missing sequences are skipped with a notice
     */
    record DropSequences(List<Target> sequences, boolean ifExists) implements Task {
        public DropSequences {
            sequences = List.copyOf(sequences);
            checkTargets(sequences);
        }
    }

    /**
     * DROP SCHEMA for one or more schemas.
     *
     * @param schemas in the order in which they were named; at least one
     * @param ifExists whether missing schemas are skipped with a notice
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
     * Creates sequences in order, and stops before the first one that would cause an error or a
     * notice.
     *
     * @param owner the user id of their owner; 0 for no owner
     * @param sequences in the requested order; at least one
     */
    record CreateSequences(long owner, List<NewSequence> sequences) implements Task {
        public CreateSequences {
            sequences = List.copyOf(sequences);
            checkTargets(sequences.stream().map(NewSequence::target).toList());
        }
    }

    /** Moves sequences with all their state from one group to another. */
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

    /** The named sequences; empty if the task names schemas. */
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

    /** The named schemas; empty if the task names sequences. */
    default List<String> namedSchemas() {
        if (this instanceof DropSchemas drop) {
            return drop.schemas();
        }
        return this instanceof GrantInSchemas grant ? grant.schemas() : List.of();
    }

    /** The change of privileges; null unless the task is a GRANT or REVOKE. */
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

    /** Rejects names that exceed the limits of a log entry, individually or in total. */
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
