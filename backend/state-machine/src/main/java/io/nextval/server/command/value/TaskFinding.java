package io.nextval.server.command.value;

import java.util.List;

/**
 * What one group has found when it prepared a {@link Task}: one record for each kind of task, with
 * the same name. The group builds the record and sends it as a {@link Finding}, and the catalog
 * reads it back with {@code of}. Log entries hold findings, so a record must never change which
 * field of the finding it uses for what.
 *
 * <p>In each record, {@code heldMillis} is the time until the leases on the locked sequences
 * expire.
 */
public sealed interface TaskFinding {

    /** Returns the form that log entries and messages between nodes hold. */
    Finding stored();

    /**
     * The finding of DROP SEQUENCE.
     *
     * @param missing the named sequences that do not exist
     * @param notOwned the named sequences that the caller does not own
     * @param protectedSequence the name, as SQL, of a sequence that must not be dropped; empty if
     *     there is none
     */
    record DropSequences(
            List<Target> missing, List<Target> notOwned, long heldMillis, String protectedSequence)
            implements TaskFinding {
        public static DropSequences of(Finding stored) {
            return new DropSequences(
                    stored.names(), stored.notOwned(), stored.heldMillis(), stored.limit());
        }

        @Override
        public Finding stored() {
            return new Finding(
                    missing.size(), missing, notOwned, heldMillis, List.of(), protectedSequence);
        }
    }

    /**
     * The finding of DROP SCHEMA.
     *
     * @param sequences how many sequences the schemas contain
     * @param firstSequences the first few of them
     * @param protectedSequence the name, as SQL, of a sequence that must not be dropped; empty if
     *     there is none
     */
    record DropSchemas(
            long sequences, List<Target> firstSequences, long heldMillis, String protectedSequence)
            implements TaskFinding {
        public static DropSchemas of(Finding stored) {
            return new DropSchemas(
                    stored.count(), stored.names(), stored.heldMillis(), stored.limit());
        }

        @Override
        public Finding stored() {
            return new Finding(
                    sequences, firstSequences, List.of(), heldMillis, List.of(), protectedSequence);
        }
    }

    /**
     * The finding of GRANT or REVOKE on named sequences.
     *
     * @param missing the named sequences that do not exist
     * @param denied those on which the caller has no privilege at all
     * @param passedOver those on which the caller has a privilege, but may not change the grants
     * @param exceededLimit the limit on grants that the change would exceed; empty if there is none
     */
    record GrantOnSequences(
            List<Target> missing,
            List<Target> denied,
            List<Target> passedOver,
            long heldMillis,
            String exceededLimit)
            implements TaskFinding {
        public static GrantOnSequences of(Finding stored) {
            return new GrantOnSequences(
                    stored.names(),
                    stored.notOwned(),
                    stored.passedOver(),
                    stored.heldMillis(),
                    stored.limit());
        }

        @Override
        public Finding stored() {
            return new Finding(
                    missing.size(), missing, denied, heldMillis, passedOver, exceededLimit);
        }
    }

    /**
     * The finding of GRANT or REVOKE on all sequences in schemas.
     *
     * @param passedOver the number of sequences on which the caller has a privilege, but may not
     *     change the grants
     * @param firstPassedOver the first few of them
     * @param firstDenied the first few sequences on which the caller has no privilege at all
     * @param exceededLimit the limit on grants that the change would exceed; empty if there is none
     */
    record GrantInSchemas(
            long passedOver,
            List<Target> firstPassedOver,
            List<Target> firstDenied,
            long heldMillis,
            String exceededLimit)
            implements TaskFinding {
        public static GrantInSchemas of(Finding stored) {
            return new GrantInSchemas(
                    stored.count(),
                    stored.names(),
                    stored.notOwned(),
                    stored.heldMillis(),
                    stored.limit());
        }

        @Override
        public Finding stored() {
            return new Finding(
                    passedOver, firstPassedOver, firstDenied, heldMillis, List.of(), exceededLimit);
        }
    }

    /**
     * The finding of the creation of several sequences.
     *
     * @param free the sequences whose creation would neither fail nor give a notice
     */
    record CreateSequences(List<Target> free, long heldMillis) implements TaskFinding {
        public static CreateSequences of(Finding stored) {
            return new CreateSequences(stored.names(), stored.heldMillis());
        }

        @Override
        public Finding stored() {
            return new Finding(free.size(), free, List.of(), heldMillis);
        }
    }

    /**
     * The finding of a slot move.
     *
     * @param copiedSequences how many sequences the source has sent; 0 in the target's finding
     * @param refusal why the group refuses the move; empty if it agrees
     */
    record MoveSlots(long copiedSequences, String refusal) implements TaskFinding {
        public static MoveSlots of(Finding stored) {
            return new MoveSlots(stored.count(), stored.limit());
        }

        @Override
        public Finding stored() {
            return new Finding(copiedSequences, List.of(), List.of(), 0, List.of(), refusal);
        }
    }

    /**
     * The finding of a rename. Each list is empty or has one name.
     *
     * @param missing the old name, if no sequence has it
     * @param notOwned the old name, if the caller does not own the sequence
     * @param taken the new name, if a sequence has it already
     * @param refusal any other reason why the group refuses the rename; empty if there is none
     */
    record RenameSequence(
            List<Target> missing,
            List<Target> notOwned,
            List<Target> taken,
            long heldMillis,
            String refusal)
            implements TaskFinding {
        public static RenameSequence of(Finding stored) {
            return new RenameSequence(
                    stored.names(),
                    stored.notOwned(),
                    stored.passedOver(),
                    stored.heldMillis(),
                    stored.limit());
        }

        /** The finding of a group that agrees to the rename. */
        public static RenameSequence allowed(long heldMillis) {
            return new RenameSequence(List.of(), List.of(), List.of(), heldMillis, "");
        }

        /** The finding of a group in which a sequence has the new name already. */
        public static RenameSequence nameTaken(Target name) {
            return new RenameSequence(List.of(), List.of(), List.of(name), 0, "");
        }

        @Override
        public Finding stored() {
            return new Finding(missing.size(), missing, notOwned, heldMillis, taken, refusal);
        }
    }
}
