package io.nextval.server.cache;

/**
 * One call, as recorded by a driver process; times are those of the machine's monotonic clock.
 *
 * @param sqlState empty if it got the value
 */
record Drawn(String driver, long began, long returned, long value, String sqlState) {
    /**
     * The values after the n-th statement start at n times this, so each value identifies its
     * statement.
     */
    static final long ORDER = 1_000_000_000L;

    /** From a line of {@link DrawingDriver}. */
    static Drawn of(String driver, String line) {
        String[] fields = line.split(" ", 5);
        boolean got = fields[0].equals("got");
        return new Drawn(
                driver,
                Long.parseLong(fields[1]),
                Long.parseLong(fields[2]),
                got ? Long.parseLong(fields[3]) : 0,
                got ? "" : fields[3]);
    }

    boolean hasValue() {
        return sqlState.isEmpty();
    }

    int order() {
        return (int) (value / ORDER);
    }
}
