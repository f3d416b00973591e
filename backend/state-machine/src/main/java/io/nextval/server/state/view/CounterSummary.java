package io.nextval.server.state.view;

/**
 * The count and the shared settings of a sequence's counters.
 *
 * @param closedBefore the first date that is still open, see {@link io.nextval.sql.model.Days}
 * @param newCountersSkip how many values a new counter skips
 * @param quota how many counters there may be, or {@link
 *     io.nextval.server.state.value.Quota#DEFAULT}
 */
public record CounterSummary(long count, int closedBefore, long newCountersSkip, long quota) {}
