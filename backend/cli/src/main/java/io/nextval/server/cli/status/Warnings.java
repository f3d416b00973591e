package io.nextval.server.cli.status;

import io.nextval.server.cli.status.ClusterStatus.Problem;
import io.nextval.server.status.Problem.Kind;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Decides which problems are only warnings, which leave a cluster healthy.
 *
 * <p>Scripts use the exit code in two ways. Some wait until it is 0, and would wait forever on a
 * forecast of months. Others raise an alarm when it is 1, and need that before draws are refused.
 * So a forecast is a warning until its last week, as for a sequence that runs out of values.
 */
final class Warnings {
    private static final int URGENT_DAYS = 7;

    /** The nodes report the time only in the text. A sequence's name comes before this part. */
    private static final Pattern DAYS_LEFT =
            Pattern.compile(" will be refused in (\\d{1,3}) days at the recent rate: [^:\"]*$");

    private Warnings() {}

    /** A forecast whose time cannot be read counts as urgent. */
    static boolean includes(Problem problem) {
        Matcher days = DAYS_LEFT.matcher(problem.text());
        return problem.kind().equals(Kind.CAPACITY_ENDS.label())
                && days.find()
                && Integer.parseInt(days.group(1)) >= URGENT_DAYS;
    }
}
