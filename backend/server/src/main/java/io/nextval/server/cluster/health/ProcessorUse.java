package io.nextval.server.cluster.health;

/**
 * How busy a node has been in the last seconds, in percent.
 *
 * @param all of the processors that it may use, counting other programs that share them
 * @param thread of one processor, by the busiest thread that serves calls
 * @param clients of the time of the node's Java threads, by those that read requests and answer
 */
public record ProcessorUse(int all, int thread, int clients) {
    /** Reported by a node without load, which takes no measurements. */
    public static final ProcessorUse IDLE = new ProcessorUse(0, 0, 0);
}
