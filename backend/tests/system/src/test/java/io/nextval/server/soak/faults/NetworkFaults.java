package io.nextval.server.soak.faults;

import io.nextval.server.soak.testbed.Testbed;
import io.nextval.testkit.Link;
import io.nextval.testkit.Link.Direction;
import io.nextval.testkit.NodeProcess;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;

/** Faults of the network between nodes. Clients always reach every node. */
final class NetworkFaults {
    private static final int DELAY_MILLIS_MIN = 20;
    private static final int DELAY_MILLIS_MAX = 200;

    private NetworkFaults() {}

    /** Two sides that hear nothing of each other. */
    static Optional<Injection> symmetric(Testbed bed, Random random) {
        List<NodeProcess> side = minority(bed, bed.cluster().nodes(), random);
        List<Link> links = bothWays(bed, side, without(bed.cluster().nodes(), side));
        return block(bed, side, "", links, directions(links), random);
    }

    /**
     * One side does not hear the other; or, as behind a firewall, one side cannot use connections
     * of its own to the other, and still answers on those of the other side.
     */
    static Optional<Injection> oneWay(Testbed bed, Random random) {
        List<NodeProcess> side = minority(bed, bed.cluster().nodes(), random);
        List<NodeProcess> rest = without(bed.cluster().nodes(), side);
        boolean outbound = random.nextBoolean();
        boolean firewall = random.nextBoolean();
        List<Link> along = outbound ? links(bed, side, rest) : links(bed, rest, side);
        List<Link> against = outbound ? links(bed, rest, side) : links(bed, side, rest);
        List<Direction> blocked = new ArrayList<>();
        along.forEach(link -> blocked.add(link.requests()));
        (firewall ? along : against).forEach(link -> blocked.add(link.replies()));
        String how =
                (outbound ? ", outbound " : ", inbound ") + (firewall ? "connections" : "data");
        return block(bed, side, how, along, blocked, random);
    }

    /** Two sides that hear nothing of each other, and one node that both sides reach. */
    static Optional<Injection> bridge(Testbed bed, Random random) {
        List<NodeProcess> others = new ArrayList<>(bed.cluster().nodes());
        NodeProcess bridge = others.remove(random.nextInt(others.size()));
        List<NodeProcess> side = minority(bed, others, random);
        List<Link> links = bothWays(bed, side, without(others, side));
        return block(bed, side, ", bridged by " + bridge.id(), links, directions(links), random);
    }

    /** Nodes with slow links still count as healthy. */
    static Optional<Injection> slow(Testbed bed, Random random) {
        List<NodeProcess> nodes = bed.cluster().nodes();
        List<NodeProcess> side = random.nextBoolean() ? nodes : minority(bed, nodes, random);
        List<Direction> slowed = directions(bothWays(bed, side, nodes));
        if (slowed.isEmpty()) {
            return Optional.empty();
        }
        Duration delay = Duration.ofMillis(random.nextInt(DELAY_MILLIS_MIN, DELAY_MILLIS_MAX));
        long before = hits(slowed);
        slowed.forEach(direction -> direction.addDelay(delay));
        return Optional.of(
                new Injection(
                        Injection.ids(side) + ", " + delay.toMillis() + " ms",
                        () -> slowed.forEach(direction -> direction.addDelay(delay.negated())),
                        () -> Injection.counted(hits(slowed) - before, "chunks delayed")));
    }

    /** At the repair, what was held either arrives late or is lost with its connection. */
    private static Optional<Injection> block(
            Testbed bed,
            List<NodeProcess> side,
            String how,
            List<Link> links,
            List<Direction> blocked,
            Random random) {
        if (blocked.isEmpty()) {
            return Optional.empty();
        }
        boolean reset = random.nextBoolean();
        long before = hits(blocked);
        bed.quorum().impair(side);
        blocked.forEach(Direction::block);
        return Optional.of(
                new Injection(
                        Injection.ids(side) + how,
                        () -> {
                            if (reset) {
                                links.forEach(Link::reset);
                            }
                            blocked.forEach(Direction::unblock);
                            bed.quorum().restore(side);
                        },
                        () ->
                                Injection.counted(
                                        hits(blocked) - before,
                                        reset ? "chunks lost" : "chunks held")));
    }

    private static List<NodeProcess> minority(Testbed bed, List<NodeProcess> of, Random random) {
        return bed.victims().choose(of, of.size() / 2, random);
    }

    private static List<NodeProcess> without(List<NodeProcess> all, List<NodeProcess> some) {
        return all.stream().filter(node -> !some.contains(node)).toList();
    }

    private static List<Link> links(Testbed bed, List<NodeProcess> from, List<NodeProcess> to) {
        List<Link> links = new ArrayList<>();
        for (NodeProcess source : from) {
            without(to, List.of(source))
                    .forEach(node -> links.add(bed.network().link(source, node)));
        }
        return links;
    }

    static List<Link> bothWays(Testbed bed, List<NodeProcess> a, List<NodeProcess> b) {
        return Stream.concat(links(bed, a, b).stream(), links(bed, b, a).stream())
                .distinct()
                .toList();
    }

    static List<Direction> directions(List<Link> links) {
        return links.stream().flatMap(link -> Stream.of(link.requests(), link.replies())).toList();
    }

    private static long hits(List<Direction> directions) {
        return directions.stream().mapToLong(Direction::hits).sum();
    }
}
