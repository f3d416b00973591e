package io.nextval.server.state.value;

import io.nextval.sql.error.SqlState;

/**
 * Refusals that several parts of the state share, in PostgreSQL's wording where it has one. The
 * texts of all refusals are recorded with the answers, so they are part of the replicated state.
 */
public final class Refusals {
    private Refusals() {}

    public static Answer unknownRelation(SequenceName name) {
        return rejected(
                SqlState.UNDEFINED_TABLE,
                "relation \"" + name.display() + "\" does not exist",
                "",
                "");
    }

    public static Answer unknownSequence(SequenceName name) {
        return rejected(
                SqlState.UNDEFINED_TABLE,
                "sequence \"" + name.display() + "\" does not exist",
                "",
                "");
    }

    /** For a request about the accounts of a sequence that keeps none. */
    public static Answer.Rejected noAccounts(SequenceName name) {
        return rejected(
                SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
                "sequence \"" + name.name() + "\" keeps no accounts of its numbers",
                "",
                "ALTER SEQUENCE "
                        + name.display()
                        + " WITH ACCOUNTS has it keep them from the next number on.");
    }

    /** The message of {@link #noMemory}. */
    public static String noMemoryFor(String what) {
        return "no room for " + what + ": the cluster's memory budget is used up";
    }

    /**
     * For a command that would grow the data beyond the {@link
     * io.nextval.server.state.memory.MemoryBudget}.
     */
    public static Answer.Rejected noMemory(String what) {
        return rejected(
                SqlState.PROGRAM_LIMIT,
                noMemoryFor(what),
                "Nothing was changed. The smallest heap in the cluster sets the budget.",
                "Ask an operator to give every node a larger heap, or to free memory:"
                        + " \"nextval status\" names the largest consumers.");
    }

    public static Answer otherKindOfGroup(int group, boolean catalog) {
        return rejected(
                SqlState.WRONG_KIND_OF_GROUP,
                "group " + group + " is " + (catalog ? "" : "not ") + "the catalog group",
                "",
                "");
    }

    public static Answer badSlots(String problem) {
        return rejected(SqlState.INVALID_PARAMETER_VALUE, problem, "", "");
    }

    public static Answer.Rejected rejected(
            String sqlState, String message, String detail, String hint) {
        return new Answer.Rejected(sqlState, message, detail, hint);
    }

    public static Answer superusersOnly(String action) {
        return rejected(
                SqlState.INSUFFICIENT_PRIVILEGE,
                "permission denied: only a superuser may " + action,
                "",
                "");
    }

    /** The refusal of a number of groups that is out of range. */
    public static Answer.Rejected badGroups(long number) {
        return rejected(
                SqlState.INVALID_PARAMETER_VALUE,
                "GROUPS must be between 1 and " + StateLimits.GROUPS_MAX + ", not " + number,
                "",
                "SET GROUPS DEFAULT lets the cluster add groups by itself.");
    }

    /**
     * The refusal of a destructive change to a protected sequence.
     *
     * @param sequence the qualified name, as SQL
     * @param what as in {@code be dropped}
     */
    public static Answer isProtected(String sequence, String what) {
        return rejected(
                SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
                "sequence " + sequence + " is protected, and cannot " + what,
                "Nothing was changed.",
                "If that is intended, its owner can first run ALTER SEQUENCE "
                        + sequence
                        + " NO PROTECTED.");
    }
}
