package io.nextval.server.auditreport;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/**
 * Finds the places at which a counter's numbers jump without an account. One thread.
 *
 * <p>The cluster does not record earlier values of INCREMENT. A distance is therefore a jump if it
 * exceeds the present increment, which may have been greater before, or if it exceeds the distance
 * before it, because the increment has been raised there. Distances are unsigned.
 */
final class Steps {
    private final int direction;
    private final long increment;
    private @Nullable ReportedAccount previous;

    /** The distance that is no jump at this place of the counter. */
    private long expected;

    /** The first number that has no account, and a sentence about it. */
    record Jump(long number, String reason) {}

    Steps(long increment) {
        this.direction = Long.signum(increment);
        this.increment = direction * increment;
    }

    /** Takes each account in order, and returns the jumps before it and within it. */
    List<Jump> before(ReportedAccount account) {
        ReportedAccount before = previous;
        previous = account;
        List<Jump> jumps = new ArrayList<>(0);
        if (before == null || !before.isOfCounter(account)) {
            expected = increment;
        } else {
            long missing = before.last() + direction * expected;
            if (isJump(direction * (account.number() - before.last()))) {
                jumps.add(
                        new Jump(
                                missing,
                                "no account between "
                                        + before.last()
                                        + " and "
                                        + account.number()));
            }
        }
        if (account.count() > 1) {
            long missing = account.number() + direction * expected;
            long step =
                    Long.divideUnsigned(
                            direction * (account.last() - account.number()), account.count() - 1);
            // The count of a range stops at the greatest long.
            if (account.count() < Long.MAX_VALUE && isJump(step)) {
                jumps.add(
                        new Jump(
                                missing,
                                "the numbers from "
                                        + account.number()
                                        + " to "
                                        + account.last()
                                        + " are in steps of "
                                        + Long.toUnsignedString(step)));
            }
        }
        return jumps;
    }

    private boolean isJump(long distance) {
        boolean jump = Long.compareUnsigned(distance, expected) > 0;
        expected = Long.compareUnsigned(distance, increment) < 0 ? distance : increment;
        return jump;
    }

    /** The sentence of the verdict about an increment that leaves numbers out; otherwise empty. */
    String describe() {
        return increment == 1
                ? ""
                : " The sequence counts in steps of "
                        + (direction * increment)
                        + ", so the numbers between two steps do not count as gaps.";
    }
}
