package io.nextval.server.command;

import java.util.List;

/**
 * The result of a group's prepare step in a task.
 *
 * @param count for sequences, how many of the named ones are missing; for schemas, how many
 *     sequences they contain, or for a grant how many of those are skipped
 * @param names all missing sequences; for schemas, the first few of those counted
 * @param notOwned the named sequences that the caller does not own; for a grant, those on which the
 *     caller has no privilege at all (for schemas, only the first few)
 * @param heldMillis the time from now until the leases on the locked sequences expire
 * @param passedOver the named sequences whose grants the caller may not change; for a rename, the
 *     new name if it is taken
 * @param limit the grant limit that would be exceeded, a protected sequence that the task would
 *     drop, or why a transfer is refused; otherwise empty
 */
public record Finding(
        long count,
        List<Target> names,
        List<Target> notOwned,
        long heldMillis,
        List<Target> passedOver,
        String limit) {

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

    /** A finding with only the missing sequences, or only the contents of schemas. */
    public Finding(long count, List<Target> names) {
        this(count, names, List.of(), 0);
    }

    /** A finding without the fields that grants need. */
    public Finding(long count, List<Target> names, List<Target> notOwned, long heldMillis) {
        this(count, names, notOwned, heldMillis, List.of(), "");
    }

    /** The finding that aborts a {@link Task.Transfer} for this reason. */
    public static Finding refusal(String reason) {
        return new Finding(0, List.of(), List.of(), 0, List.of(), reason);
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
    static Form form(List<Finding> findings) {
        Form longest = Form.NAMES;
        for (Finding finding : findings) {
            Form form = finding.form();
            longest = form.compareTo(longest) > 0 ? form : longest;
        }
        return longest;
    }
}
