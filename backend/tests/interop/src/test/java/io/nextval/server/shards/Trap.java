package io.nextval.server.shards;

import java.util.concurrent.Callable;

/**
 * A fault that waits for a point in a command's conversation with its databases. There is a point
 * before each statement and before each answer. Thread-safe.
 */
final class Trap {
    /** Counts from the first statement. */
    static final String START = "";

    /** Counts from the first statement that changes or locks a sequence. */
    static final String MOVE = "ALTER SEQUENCE";

    private final String countFrom;
    private final int point;
    private final Callable<Boolean> fault;
    private boolean counting;
    private int passed;
    private volatile boolean cut;

    /**
     * Creates a trap that fires once.
     *
     * @param fault runs while the conversation waits, and returns whether the command loses all its
     *     connections, and can open no others
     */
    Trap(String countFrom, int point, Callable<Boolean> fault) {
        this.countFrom = countFrom;
        this.point = point;
        this.fault = fault;
    }

    static Trap never() {
        return new Trap(START, Integer.MAX_VALUE, () -> false);
    }

    synchronized void sees(String statement) {
        counting |= statement.contains(countFrom);
    }

    void pass() throws Exception {
        if (reached() && fault.call()) {
            cut = true;
        }
    }

    private synchronized boolean reached() {
        return counting && ++passed == point;
    }

    synchronized int passed() {
        return passed;
    }

    boolean hasFired() {
        return passed() >= point;
    }

    boolean hasCut() {
        return cut;
    }

    @Override
    public String toString() {
        return "point " + point + " from '" + countFrom + "'";
    }
}
