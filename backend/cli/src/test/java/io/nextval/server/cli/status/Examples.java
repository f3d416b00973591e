package io.nextval.server.cli.status;

import io.nextval.server.cli.status.ClusterStatus.Activity;
import io.nextval.server.cli.status.ClusterStatus.Ending;
import io.nextval.server.cli.status.ClusterStatus.Event;
import io.nextval.server.cli.status.ClusterStatus.Group;
import io.nextval.server.cli.status.ClusterStatus.Member;
import io.nextval.server.cli.status.ClusterStatus.Moves;
import io.nextval.server.cli.status.ClusterStatus.Node;
import io.nextval.server.cli.status.ClusterStatus.Problem;
import io.nextval.server.cli.status.ClusterStatus.Rates;
import io.nextval.server.status.PlannerStatus;

import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Sample cluster statuses. */
final class Examples {
    static final String CLUSTER = "7862a40b-86b2-47ab-b892-7a892ffcc47d";

    private Examples() {}

    /** A healthy node. */
    static Node node(String id, String zone, String numbers) {
        BigDecimal rate = new BigDecimal(numbers);
        boolean idle = rate.signum() == 0;
        Rates rates =
                new Rates(
                        rate,
                        idle ? BigDecimal.ZERO : new BigDecimal("1234.5"),
                        idle ? null : new BigDecimal("0.812"),
                        idle ? null : new BigDecimal("13.107"));
        Activity activity =
                new Activity(
                        "0.1.0",
                        rates,
                        12L,
                        1L << 40,
                        1L << 41,
                        Instant.ofEpochSecond(1 << 30),
                        id.equals("n1") ? null : new BigDecimal("80.250"));
        return new Node(id, address(id), "", zone, false, false, 0L, activity, "");
    }

    static Node silent(String id) {
        return new Node(
                id, address(id), "Connection refused", "west", false, false, null, null, "");
    }

    static Node learner(String id, long behind, boolean leaving) {
        Activity activity = new Activity("0.1.0", null, null, null, null, null, null);
        return new Node(id, address(id), "", "", true, leaving, behind, activity, "");
    }

    private static String address(String id) {
        return id.replace("n", "db") + ":7650";
    }

    static Group group(int id, String leader, @Nullable String numbers, Member... members) {
        return new Group(
                id,
                id == 0 ? 0 : 4096,
                leader,
                numbers == null ? null : new BigDecimal(numbers),
                List.of(members));
    }

    static Member member(String node, String role, long behind) {
        return new Member(node, role, behind, 0L);
    }

    /** Three nodes, of which one is down, and a new one. */
    static ClusterStatus limping() {
        Member first = member("n1", "leader", 0);
        Member third = member("n3", "member", 3);
        Member down = new Member("n2", "member", null, null);
        Member learns = member("n4", "learner", 48_211);
        return withoutMoves(
                CLUSTER,
                "n1",
                List.of(
                        node("n1", "east", "12345.6"),
                        silent("n2"),
                        node("n3", "west", "0"),
                        learner("n4", 48_211, false)),
                List.of(
                        group(0, "n1", "0.0", first, down, third, learns),
                        group(1, "n1", "12345.6", first, down, third, learns)),
                ticks(),
                List.of(),
                List.of(),
                List.of(
                        new Problem(
                                "node_down",
                                "node n2",
                                "node n2 does not answer",
                                "look whether it runs")));
    }

    /** Five minutes of rising throughput. */
    /** Creates a status without slot moves or actions. */
    static ClusterStatus withoutMoves(
            String cluster,
            String seenBy,
            List<Node> nodes,
            List<Group> groups,
            List<Long> history,
            List<Ending> endings,
            List<Event> events,
            List<Problem> problems) {
        return new ClusterStatus(
                cluster,
                seenBy,
                nodes,
                groups,
                history,
                endings,
                events,
                problems,
                Moves.NONE,
                PlannerStatus.NONE);
    }

    static List<Long> ticks() {
        List<Long> ticks = new ArrayList<>();
        for (long i = 300; i > 0; i--) {
            ticks.add(i * 40L);
        }
        return ticks;
    }
}
