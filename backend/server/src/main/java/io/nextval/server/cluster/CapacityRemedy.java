package io.nextval.server.cluster;

import io.nextval.rules.Durations;
import io.nextval.server.state.value.Quota;
import io.nextval.server.state.view.AccountRate;
import io.nextval.server.state.view.SequenceGrowth;
import io.nextval.sql.model.SequenceDefinition;

import java.util.List;

/**
 * Chooses what gives a sequence more memory. Each remedy also works for a PROTECTED sequence.
 *
 * @param freeBytes the part of the memory budget that no group uses
 */
public record CapacityRemedy(SequenceGrowth growth, long freeBytes, long wallMillis) {
    private static final String HEAP = "give every node a larger heap";
    private static final long DAY_SECONDS = 86_400;

    /** The longest that fits is advised. A shorter age is the owner's decision. */
    private static final List<Integer> AGES_DAYS = List.of(400, 180, 90, 60, 30);

    /** The whole accounts should fill at most this share of the room, to allow for growth. */
    private static final double SHARE = 0.75;

    /** The advice for a lack of memory. */
    String ofMemory(boolean named) {
        AccountRate rate = growth.rate();
        String statement = summarize(named);
        if (!growth.sequence().definition().accounts()) {
            return HEAP
                    + (growth.sequence().sequenceUsage().keys() == 0
                            ? ""
                            : ", or keep keys for a shorter time: "
                                    + alter(named)
                                    + " KEEP KEYS '…'");
        } else if (rate.firstSettledMillis() == Long.MAX_VALUE && !growth.summarizes()) {
            return HEAP + "; only settled numbers can be summarized, and the sequence has none";
        } else if (statement.isEmpty()) {
            boolean mayBeLog = growth.sequence().definition().summarizeAfterSeconds() < DAY_SECONDS;
            return HEAP
                    + "; the sequence already summarizes its accounts"
                    + (mayBeLog
                            ? ". If it is an event log, nextval audit --forget --purged-up-to N frees those of its deleted events"
                            : "");
        } else if (fits(age())) {
            return "summarize old accounts with "
                    + statement
                    + " (see docs/operate/summarize.md), or "
                    + HEAP;
        }
        return HEAP
                + "; "
                + statement
                + " also limits the growth, but is not enough by itself (see docs/operate/summarize.md)";
    }

    /** The statement that summarizes more than now; empty if there is none. */
    String summarize(boolean named) {
        SequenceDefinition definition = growth.sequence().definition();
        long age = age();
        return !definition.accounts()
                        || (growth.summarizes() && age >= definition.summarizeAfterSeconds())
                ? ""
                : alter(named) + " SUMMARIZE AFTER '" + Durations.text(age) + "'";
    }

    String alter(boolean named) {
        return "ALTER SEQUENCE " + (named ? growth.sequence().fullName().toSql() : "…");
    }

    /** The longest age in seconds that fits, or else the shortest. None is below KEEP KEYS. */
    private long age() {
        SequenceDefinition definition = growth.sequence().definition();
        long age = 0;
        for (int days : AGES_DAYS) {
            age = Math.max(days * DAY_SECONDS, definition.keepKeysSeconds());
            if (fits(age) && (!growth.summarizes() || age < definition.summarizeAfterSeconds())) {
                break;
            }
        }
        return age;
    }

    /** Whether the accounts level off well below the limit; if it is reached, they must shrink. */
    private boolean fits(long ageSeconds) {
        AccountRate rate = growth.rate();
        double kept = growth.bytes() - growth.wholeBytes();
        double room = (double) growth.bytes() + freeBytes;
        room -= growth.hasDefaultQuota() ? room / (Quota.RESERVE_PART + 1) : 0;
        double lastingInAYear =
                365 * rate.drawsPerDay() * (rate.lastingBytes() + rate.summaryBytes());
        double oldestSeconds = (wallMillis - rate.firstSettledMillis()) / 1_000.0;
        return growth.wholeAccounts(ageSeconds) * rate.settledBytes()
                        <= SHARE * (room - kept - lastingInAYear)
                && (growth.refusal() == null || ageSeconds <= SHARE * oldestSeconds);
    }
}
