package io.nextval.server.state.view;

/**
 * How fast the accounts of a sequence have grown recently, as their own times show.
 *
 * @param drawsPerDay the recent rate of new accounts
 * @param burstDrawsPerDay the rate of the last minutes, if their draws took much memory; else 0
 * @param settledBytes what an average draw adds until it is summarized, including its key
 * @param lastingBytes what it adds that no summary frees: counters, and void or long open numbers
 * @param summaryBytes what it would add to the summaries
 * @param firstSettledMillis when the oldest settled account that is still whole was settled; {@link
 *     Long#MAX_VALUE} if there is none
 * @param summarizedBytes roughly what the existing summaries take
 */
public record AccountRate(
        double drawsPerDay,
        double burstDrawsPerDay,
        double settledBytes,
        double lastingBytes,
        double summaryBytes,
        long firstSettledMillis,
        long summarizedBytes) {
    public static final AccountRate NONE = new AccountRate(0, 0, 0, 0, 0, Long.MAX_VALUE, 0);

    /** The rate if the burst goes on. */
    public AccountRate inBurst() {
        return new AccountRate(
                Math.max(drawsPerDay, burstDrawsPerDay),
                burstDrawsPerDay,
                settledBytes,
                lastingBytes,
                summaryBytes,
                firstSettledMillis,
                summarizedBytes);
    }
}
