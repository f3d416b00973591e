package io.nextval.server.cluster.health;

/**
 * How busy a node has been in the last seconds, in percent.
 *
 * @param all of the processors that it may use, counting other programs that share them
 * @param thread of one processor, by the busiest thread that serves calls
 */
public record ProcessorUse(int all, int thread) {
    /** That of a node without load, which does not measure. */
    public static final ProcessorUse IDLE = new ProcessorUse(0, 0);
}
