package io.nextval.server.state.sequences;

import io.nextval.server.state.memory.HeapBytes;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.value.NoticeText;
import io.nextval.server.state.value.Refusals;
import io.nextval.server.state.value.SequenceName;
import io.nextval.server.state.value.StateLimits;
import io.nextval.server.state.view.Account;
import io.nextval.sql.error.SqlState;
import io.nextval.sql.model.Days;
import io.nextval.sql.model.Numbering;

import org.jspecify.annotations.Nullable;

/** The refusals of sequences that keep accounts. */
public final class AccountAnswers {

    private AccountAnswers() {}

    private static String shown(SequenceName name) {
        return "sequence \"" + name.name() + '"';
    }

    public static Answer notDrawn(SequenceName name, long number) {
        return Refusals.rejected(
                SqlState.INVALID_PARAMETER_VALUE,
                "number " + number + " was not drawn from " + shown(name),
                "It is not among the numbers that were drawn since it keeps accounts.",
                "nextval.numbers shows them; nextval reconcile adds earlier ones.");
    }

    public static Answer forgotten(SequenceName name, long number) {
        return Refusals.rejected(
                SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
                "the account of number " + number + " of " + shown(name) + " was forgotten",
                "All numbers up to it were settled or void.",
                "");
    }

    /**
     * Refuses to change a number that is already settled or void.
     *
     * @param reason why the number is void; null if it is settled
     */
    public static Answer contradicted(SequenceName name, long number, @Nullable String reason) {
        return reason == null
                ? Refusals.rejected(
                        SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
                        "number " + number + " of " + shown(name) + " is settled",
                        "What has this number is stored.",
                        "Cancel it by a document of its own, with a number of its own.")
                : Refusals.rejected(
                        SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
                        "number " + number + " of " + shown(name) + " is void",
                        "The reason that was given: " + reason,
                        "Draw another number, with a new key if you use number_for.");
    }

    public static Answer stillOpen(SequenceName name, long number) {
        return Refusals.rejected(
                SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
                "number " + number + " of " + shown(name) + " is still open",
                "Accounts are forgotten only when all numbers before are settled or void.",
                "Settle it or make it void first, or forget only the numbers before it.");
    }

    public static Answer wouldGoBack(SequenceName name, @Nullable Long last) {
        return Refusals.rejected(
                SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
                shown(name)
                        + " keeps accounts, so it can not go back: "
                        + last
                        + " was drawn or skipped",
                "No number may have two accounts.",
                "Choose a value after "
                        + last
                        + ". Going back needs ALTER SEQUENCE "
                        + name.display()
                        + " WITHOUT ACCOUNTS, which deletes all its accounts.");
    }

    public static Answer tooManyAtOnce(SequenceName name, long count) {
        return Refusals.rejected(
                SqlState.PROGRAM_LIMIT,
                count
                        + " numbers are more than "
                        + shown(name)
                        + ", which keeps accounts, gives at once",
                "The limit is " + StateLimits.ACCOUNTS_PER_DRAW_MAX + '.',
                "Draw them in several statements, or skip numbers with advance.");
    }

    public static Answer full() {
        return Refusals.rejected(
                SqlState.PROGRAM_LIMIT,
                "there is no room for more accounts: all of a group may take "
                        + StateLimits.ACCOUNT_BYTES_PER_GROUP_MAX
                        + " bytes",
                "Nothing was done.",
                "Ask an operator to free memory: nextval.sequence_usage shows what each sequence holds.");
    }

    public static NoticeText voidKey(SequenceName name, Account account) {
        return new NoticeText(
                Answer.VOID_KEY,
                "the key has number "
                        + account.number()
                        + " of "
                        + shown(name)
                        + ", which is void ("
                        + account.reason()
                        + "); use a new key for a new number");
    }

    /** The warning if a key's number is of another period than the call's date; otherwise null. */
    public static @Nullable NoticeText otherPeriod(
            Sequence sequence, long number, int keyDay, int askedDay) {
        Numbering numbering = sequence.definition().numbering();
        if (askedDay == Days.NONE
                || numbering.periodStart(askedDay) == numbering.periodStart(keyDay)) {
            return null;
        }
        return new NoticeText(
                SqlState.OTHER_PERIOD,
                "the key has number "
                        + number
                        + " of "
                        + shown(sequence.name())
                        + " for "
                        + Days.text(keyDay)
                        + ", which is in another period than "
                        + Days.text(askedDay)
                        + "; store the first date, and settle or void the number by its key");
    }

    public static Answer reasonTooLong() {
        return Refusals.rejected(
                SqlState.PROGRAM_LIMIT,
                "no room for a long reason: the memory for accounts and its reserve are used up",
                "Nothing was changed.",
                "Give a reason of at most "
                        + HeapBytes.PREPAID_REASON
                        + " bytes, which always fits.");
    }
}
