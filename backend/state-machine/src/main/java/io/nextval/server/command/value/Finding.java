package io.nextval.server.command.value;

import java.util.List;

/**
 * The result of a group's prepare step in a task, as log entries and messages between nodes hold
 * it. Only {@code heldMillis} means the same for all tasks. Code outside this package builds and
 * reads the other fields through the task's {@link TaskFinding}, or through the methods here that
 * both kinds of transfer share.
 *
 * @param heldMillis the time from now until the leases on the locked sequences expire
 */
public record Finding(
        long count,
        List<Target> names,
        List<Target> notOwned,
        long heldMillis,
        List<Target> passedOver,
        String limit) {

    /** The finding of a group that has nothing to report, in any task. */
    public static final Finding NOTHING = new Finding(0, List.of());

    /** The encodings of a finding. Each includes the fields of the previous one. */
    public enum Form {
        /** The count and the names. */
        NAMES,
        /** Adds {@code notOwned} and {@code heldMillis}. */
        OWNERS,
        /** Adds {@code passedOver} and {@code limit}. */
        GRANTS
    }

    /**
     * Copies the lists.
     *
     * @throws CommandFormatException if a list is too long, or {@code heldMillis} is out of range
     */
    public Finding {
        names = List.copyOf(names);
        notOwned = List.copyOf(notOwned);
        passedOver = List.copyOf(passedOver);
        int most = Math.max(names.size(), Math.max(notOwned.size(), passedOver.size()));
        if (most > CommandLimits.TASK_NAMES_MAX) {
            throw new CommandFormatException(
                    most
                            + " names in a finding are more than the limit of "
                            + CommandLimits.TASK_NAMES_MAX);
        }
        if (heldMillis < 0 || heldMillis > CommandLimits.HELD_MILLIS_MAX) {
            throw new CommandFormatException(
                    "a finding that holds for "
                            + heldMillis
                            + " ms, which is not within 0…"
                            + CommandLimits.HELD_MILLIS_MAX);
        }
    }

    /** A finding of the form {@link Form#NAMES}. */
    public Finding(long count, List<Target> names) {
        this(count, names, List.of(), 0);
    }

    /** A finding with the fields of the form {@link Form#OWNERS}. */
    public Finding(long count, List<Target> names, List<Target> notOwned, long heldMillis) {
        this(count, names, notOwned, heldMillis, List.of(), "");
    }

    /** The finding that aborts a {@link Task.Transfer} for this reason. */
    public static Finding refusal(String reason) {
        return new Finding(0, List.of(), List.of(), 0, List.of(), reason);
    }

    /** The finding of a transfer's source, once it has sent a copy of this many sequences. */
    public static Finding copied(long sequences, long heldMillis) {
        return new Finding(sequences, List.of(), List.of(), heldMillis);
    }

    /** Whether this finding lets a {@link Task.Transfer} proceed. */
    public boolean allowsTransfer() {
        return names.isEmpty() && notOwned.isEmpty() && passedOver.isEmpty() && limit.isEmpty();
    }

    /** The shortest form that can encode this finding. */
    public Form form() {
        if (!passedOver.isEmpty() || !limit.isEmpty()) {
            return Form.GRANTS;
        }
        return notOwned.isEmpty() && heldMillis == 0 ? Form.NAMES : Form.OWNERS;
    }

    /** The shortest form that can encode each of these findings. */
    public static Form form(List<Finding> findings) {
        Form longest = Form.NAMES;
        for (Finding finding : findings) {
            Form form = finding.form();
            longest = form.compareTo(longest) > 0 ? form : longest;
        }
        return longest;
    }
}
