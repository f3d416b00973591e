package io.nextval.server.cli.documents;

import io.nextval.numbering.NumberRef;
import io.nextval.server.auditreport.ReportedAccount;
import io.nextval.server.state.view.Account;

import java.util.stream.Stream;

/** Tells from its reason what a skipped range of numbers stands for. */
public final class Takeover {
    /** The reason with which {@code nextval attach} skips the numbers that a table already has. */
    public static final String REASON = "taken over by nextval attach";

    private Takeover() {}

    /** Whether {@code nextval attach} has skipped these numbers. */
    public static boolean isRecordedIn(ReportedAccount account) {
        return account.state() == Account.State.SKIPPED && account.reason().equals(REASON);
    }

    /** Whether a user has voided this number because an earlier system has given it. */
    public static boolean isTaken(ReportedAccount account) {
        return account.state() == Account.State.VOID
                && account.reason().equals(NumberRef.TAKEN_REASON);
    }

    /** Whether a command has skipped the numbers because a cluster may have issued them. */
    public static boolean isMargin(String reason) {
        return coversLostNumbers(reason) || reason.startsWith("margin of an import");
    }

    /**
     * Whether the range stands for numbers that a restore or a recovery has lost. Any other has the
     * numbers of another system, whose documents no listener must get.
     */
    public static boolean coversLostNumbers(String reason) {
        return Stream.of("margin of a restore", "margin of nextval recover", "on no document at ")
                .anyMatch(reason::startsWith);
    }
}
