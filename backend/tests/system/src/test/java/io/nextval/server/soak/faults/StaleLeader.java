package io.nextval.server.soak.faults;

import io.nextval.server.soak.testbed.Patience;
import io.nextval.server.soak.testbed.Testbed;
import io.nextval.server.soak.workloads.StayingClient;
import io.nextval.testkit.Link;
import io.nextval.testkit.NodeProcess;
import io.nextval.testkit.Workload;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Future;

/**
 * A leader with an open block gets draws after its successor has issued later values. If it were
 * only cut off, it would step down at about the time of the election. So it is also paused until
 * the successor has answered, and finds the draws in its sockets when it resumes.
 */
final class StaleLeader {
    private static final Duration SUCCESSION_LIMIT = Duration.ofSeconds(10);

    /** The time for the clients to write their requests. */
    private static final long SEND_MILLIS = 100;

    /** During the burst of calls at a fault's start, the leader is often between two blocks. */
    private static final long BURST_MILLIS = 700;

    private StaleLeader() {}

    /** Returns when the leader runs again. It stays cut off until the repair. */
    static Optional<Injection> inject(Testbed bed) {
        List<NodeProcess> nodes = List.copyOf(bed.cluster().nodes());
        if (bed.victims().unclaimed().size() < nodes.size()
                || nodes.stream().anyMatch(bed.quorum()::isImpaired)) {
            return Optional.empty();
        }
        return bed.cluster()
                .findLeader(bed.cluster().groupOf(StayingClient.SEQUENCE))
                .map(leader -> inject(bed, nodes, leader));
    }

    private static Injection inject(Testbed bed, List<NodeProcess> nodes, NodeProcess leader) {
        List<Workload.Client> clients = StayingClient.atEachPort(bed, leader);
        Patience.hold(BURST_MILLIS);
        // These draws open the connections, and a block.
        clients.forEach(client -> Patience.result(draw(client)));

        List<NodeProcess> victims = bed.victims().claim(List.of(leader));
        List<Link.Direction> links =
                NetworkFaults.directions(NetworkFaults.bothWays(bed, victims, nodes));
        leader.pause();
        links.forEach(Link.Direction::block);
        long cut = System.nanoTime();
        boolean succeeded =
                Patience.within(
                        SUCCESSION_LIMIT,
                        () -> bed.history().answeredSince(StayingClient.SEQUENCE, cut));
        List<Future<Boolean>> draws = new ArrayList<>();
        clients.forEach(client -> draws.add(draw(client)));
        Patience.hold(SEND_MILLIS);
        long waiting = draws.stream().filter(draw -> !draw.isDone()).count();
        leader.resume();

        return new Injection(
                leader.id(),
                () -> {
                    links.forEach(Link.Direction::unblock);
                    bed.victims().release(victims);
                },
                () -> {
                    draws.forEach(Patience::result);
                    clients.forEach(Workload.Client::close);
                    return Injection.counted(
                            succeeded ? waiting : 0,
                            "draws waited for the leader after its successor had answered");
                });
    }

    private static Future<Boolean> draw(Workload.Client client) {
        return Patience.inBackground(
                () -> {
                    client.call();
                    return true;
                });
    }
}
