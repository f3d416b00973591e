package io.nextval.server.cluster;

import io.nextval.server.state.view.SequenceGrowth.Limit;
import io.nextval.server.state.view.SequenceInfo;

import java.util.Locale;

/**
 * A limit that refuses draws, or will do so. Each text has a form without the sequence's name, for
 * users who may not see it.
 *
 * @param daysLeft at the recent rate; 0 if draws are refused now
 */
public record CapacityWarning(Limit limit, double daysLeft, CapacityRemedy remedy) {
    private static final int YEAR_DAYS = 365;

    /** The sequence that is refused, or whose growth leads to the refusal. */
    public SequenceInfo sequence() {
        return remedy.growth().sequence();
    }

    /** Whether draws are refused now. */
    public boolean refuses() {
        return daysLeft == 0;
    }

    boolean isOfMemory() {
        return limit == Limit.BUDGET || limit == Limit.DEFAULT_QUOTA;
    }

    boolean isLike(CapacityWarning other) {
        return isOfMemory() ? other.isOfMemory() : sequence().id() == other.sequence().id();
    }

    /** What happens, and when. {@code nextval status} reads the days from this text. */
    public String text(boolean named) {
        String name = named ? "sequence " + sequence().fullName().display() : "a sequence";
        String draws =
                switch (limit) {
                    case BUDGET -> "draws that store a key, an account or a counter";
                    case COUNTERS_QUOTA -> "draws of " + name + " that need a new counter";
                    case KEYS_QUOTA -> "draws of " + name + " with a new key";
                    case ACCOUNTS_QUOTA, DEFAULT_QUOTA ->
                            "draws of "
                                    + name
                                    + (sequence().definition().accounts()
                                            ? ""
                                            : " that store a key or a counter");
                };
        String cause =
                switch (limit) {
                    case BUDGET -> "the memory budget";
                    case DEFAULT_QUOTA ->
                            "its default quota (8/9 of the memory budget that other data leaves)";
                    case KEYS_QUOTA -> "its quota of idempotency keys";
                    case ACCOUNTS_QUOTA -> "its quota of accounts";
                    case COUNTERS_QUOTA -> "its quota of counters";
                };
        if (refuses()) {
            return draws + " are refused: " + cause + " is used up";
        }
        return draws
                + " will be refused "
                + (daysLeft < 1 ? "within a day" : "in " + duration(daysLeft))
                + " at the recent rate: "
                + cause
                + " will be used up";
    }

    /** What an operator can do. */
    public String advice(boolean named) {
        return isOfMemory()
                ? remedy.ofMemory(named)
                : "as a superuser, raise the quota, or end it: " + raiseQuota(named);
    }

    /** The statement of the {@link #advice}; empty if only a larger heap helps. */
    public String statement() {
        return isOfMemory() ? remedy.summarize(true) : raiseQuota(true);
    }

    private String raiseQuota(boolean named) {
        String kind =
                limit == Limit.KEYS_QUOTA
                        ? "KEYS"
                        : limit == Limit.ACCOUNTS_QUOTA ? "ACCOUNTS" : "COUNTERS";
        return remedy.alter(named) + " QUOTA " + kind + " DEFAULT";
    }

    static String duration(double days) {
        if (days >= CapacityForecast.DAYS_MAX) {
            return "more than 100 years";
        } else if (days >= 2 * YEAR_DAYS) {
            return (int) (days / YEAR_DAYS) + " years";
        }
        return String.format(Locale.ROOT, "%d day%s", (int) days, days < 2 ? "" : "s");
    }
}
