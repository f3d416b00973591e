package io.nextval.server.soak.faults;

import io.nextval.server.soak.testbed.Patience;
import io.nextval.server.soak.testbed.Testbed;
import io.nextval.server.soak.wire.MessageKind;
import io.nextval.server.soak.wire.Trigger;
import io.nextval.testkit.Link;
import io.nextval.testkit.NodeProcess;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.stream.Stream;

/**
 * Faults that hit a server process at a particular Raft message. The schedule search does the same
 * far more often, but without processes, the catalog or the driver.
 */
final class TriggeredFaults {
    private static final List<MessageKind> MESSAGES =
            List.of(
                    MessageKind.LEADERSHIP_TRANSFER,
                    MessageKind.VOTE_REQUEST,
                    MessageKind.VOTE,
                    MessageKind.FIRST_ENTRY_OF_TERM);
    private static final Duration MESSAGE_LIMIT = Duration.ofSeconds(3);

    private enum Blow {
        CUT,
        KILL,
        PAUSE
    }

    private TriggeredFaults() {}

    /** Stops a leader, and cuts off, kills or pauses a node in the middle of the succession. */
    static Optional<Injection> duringSuccession(Testbed bed, Random random) {
        List<NodeProcess> nodes = List.copyOf(bed.cluster().nodes());
        NodeProcess leader = bed.cluster().findLeader(0).orElse(null);
        if (leader == null
                || nodes.size() < 3
                || bed.victims().unclaimed().size() < nodes.size()
                || nodes.stream().anyMatch(bed.quorum()::isImpaired)) {
            return Optional.empty();
        }
        MessageKind message = MESSAGES.get(random.nextInt(MESSAGES.size()));
        Blow blow = Blow.values()[random.nextInt(Blow.values().length)];
        boolean preferSender = random.nextBoolean();
        CompletableFuture<NodeProcess> hit = new CompletableFuture<>();
        Trigger trigger =
                new Trigger(
                        message,
                        1,
                        random.nextBoolean(),
                        (sender, receiver) -> {
                            boolean hitsSender =
                                    receiver.equals(leader.id())
                                            || (preferSender && !sender.equals(leader.id()));
                            hit.complete(bed.cluster().node(hitsSender ? sender : receiver));
                            directions(bed, nodes, hit.join()).forEach(Link.Direction::block);
                        });
        bed.wire().arm(trigger);
        bed.victims().claim(List.of(leader));
        Future<Integer> stopped = Patience.inBackground(leader::terminate);
        trigger.await(MESSAGE_LIMIT);
        List<NodeProcess> victims =
                bed.victims().claim(trigger.cancel() ? List.of(hit.join()) : List.of());
        for (NodeProcess victim : victims) {
            switch (blow) {
                case KILL -> victim.kill();
                case PAUSE -> victim.pause();
                case CUT -> {}
            }
        }
        Patience.result(stopped);
        return Injection.of(
                Stream.concat(Stream.of(leader), victims.stream()).toList(),
                () -> {
                    bed.start(leader);
                    victims.forEach(victim -> repair(bed, nodes, victim, blow));
                },
                () -> {
                    ProcessFaults.awaitBack(bed, List.of(leader));
                    ProcessFaults.awaitBack(bed, blow == Blow.KILL ? victims : List.of());
                    return victims.stream().findAny().map(victim -> blow + " at " + message);
                });
    }

    private static void repair(
            Testbed bed, List<NodeProcess> nodes, NodeProcess victim, Blow blow) {
        directions(bed, nodes, victim).forEach(Link.Direction::unblock);
        switch (blow) {
            case KILL -> bed.start(victim);
            case PAUSE -> victim.resume();
            case CUT -> {}
        }
        bed.victims().release(blow == Blow.KILL ? List.of() : List.of(victim));
    }

    private static List<Link.Direction> directions(
            Testbed bed, List<NodeProcess> nodes, NodeProcess of) {
        return NetworkFaults.directions(NetworkFaults.bothWays(bed, List.of(of), nodes));
    }
}
