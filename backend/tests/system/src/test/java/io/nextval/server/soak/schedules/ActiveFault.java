package io.nextval.server.soak.schedules;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.BiPredicate;

/**
 * The fault of one point. It starts in two steps. The proxy's thread cuts links at the very
 * message, which also hides from the other nodes how long the next step takes. The schedule's
 * thread then kills or pauses the node.
 */
final class ActiveFault {
    private final LocalCluster cluster;
    private final Plan.Point point;
    private final Random random;
    private volatile Runnable reconnect = () -> {};
    private volatile String victim = "";
    private volatile String description = "";
    private volatile String apart = "";
    private volatile long cutNanos = Long.MAX_VALUE;
    private long repairedNanos = Long.MAX_VALUE;
    private Runnable revive = () -> {};

    ActiveFault(LocalCluster cluster, Plan.Point point, long seed) {
        this.cluster = cluster;
        this.point = point;
        this.random = new Random(seed);
    }

    /** The first step. */
    void cut(String sender, String receiver) {
        cutNanos = System.nanoTime();
        victim = point.fault().name().endsWith("SENDER") ? sender : receiver;
        description = point + ", from " + sender + " to " + receiver;
        BiPredicate<String, String> between =
                switch (point.fault()) {
                    case CUT_ALL_LINKS -> (a, b) -> true;
                    case PARTITION -> partition(sender, receiver);
                    case CUT_THIS_LINK -> (a, b) -> a.equals(sender) && b.equals(receiver);
                    default -> (a, b) -> a.equals(victim);
                };
        reconnect = cluster.cut(between, point.loses() || kills());
    }

    private BiPredicate<String, String> partition(String sender, String receiver) {
        List<String> others =
                new ArrayList<>(cluster.running().stream().map(LocalNode.Running::id).toList());
        others.removeAll(List.of(sender, receiver));
        Collections.shuffle(others, random);
        List<String> side =
                new ArrayList<>(others.subList(0, (others.size() + random.nextInt(2)) / 2));
        side.add(sender);
        apart = ", apart: " + side;
        return (a, b) -> side.contains(a) && !side.contains(b);
    }

    /** The second step. */
    void strike() {
        LocalNode node = cluster.node(victim);
        if (kills() && node.running().isPresent()) {
            node.stop();
            repair(); // of the links, so that the other nodes find the port closed
            repairedNanos = Long.MAX_VALUE;
            revive = node::start;
        } else if (point.fault().name().startsWith("PAUSE")) {
            revive = node.pause();
        }
    }

    private boolean kills() {
        return point.fault().name().startsWith("KILL");
    }

    /** Ends the fault. Does nothing the second time. */
    void repair() {
        revive.run();
        reconnect.run();
        repairedNanos = Math.min(repairedNanos, System.nanoTime());
        revive = () -> {};
        reconnect = () -> {};
    }

    /** Whether the fault was in effect at some time between these two. */
    boolean overlaps(long fromNanos, long untilNanos) {
        return cutNanos <= untilNanos && repairedNanos >= fromNanos;
    }

    @Override
    public String toString() {
        return description + apart;
    }
}
