package io.nextval.wire;

/**
 * Where a grant of a cycling sequence wraps around: after {@code firstRun} values it continues at
 * {@code restart}, and again every {@code cycleLength} values.
 */
public record Wrap(long firstRun, long restart, long cycleLength) {}
