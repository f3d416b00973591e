package io.nextval.server.soak.workloads;

import io.nextval.server.soak.testbed.Testbed;
import io.nextval.server.state.value.Slots;
import io.nextval.testkit.NodeAddress;
import io.nextval.testkit.NodeProcess;
import io.nextval.testkit.WireClient;
import io.nextval.testkit.Workload;
import io.nextval.testkit.history.HistoryRecorder;
import io.nextval.testkit.history.Range;
import io.nextval.wire.Failure;
import io.nextval.wire.Frame;
import io.nextval.wire.GetTopology;
import io.nextval.wire.Granted;
import io.nextval.wire.NextByName;
import io.nextval.wire.Redirect;
import io.nextval.wire.RedirectReason;
import io.nextval.wire.Register;
import io.nextval.wire.Registered;
import io.nextval.wire.Retry;
import io.nextval.wire.Ticket;
import io.nextval.wire.Topology;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;

/**
 * Draws from {@link #SEQUENCE} at one node, whatever that node answers. The driver would leave a
 * leader that is cut off, and so hide that it still issues values. This client speaks the driver's
 * protocol, but follows no redirect and repeats no call. One thread at a time.
 */
public final class StayingClient implements Workload.Client {
    /** An ordered sequence that gets only plain draws, so that its block is nearly always open. */
    public static final String SEQUENCE = "ordered_stay";

    private static final Duration LIMIT = Duration.ofSeconds(Endpoint.TIMEOUT_SECONDS);

    private record Registration(int group, long number) {}

    private final NodeAddress node;
    private final HistoryRecorder history;
    private @Nullable WireClient wire;
    private @Nullable Registration registration;
    private long calls;

    StayingClient(NodeAddress node, HistoryRecorder history) {
        this.node = node;
        this.history = history;
    }

    /** A client for each of the node's ports: the driver's, PostgreSQL's and HTTP. */
    public static List<Workload.Client> atEachPort(Testbed bed, NodeProcess node) {
        return List.of(
                new StayingClient(node.address(), bed.history()),
                through(new PostgresEndpoint(List.of(bed.postgresPort(node))), bed.history()),
                through(new HttpEndpoint(List.of(node.address().httpPort())), bed.history()));
    }

    private static Workload.Client through(Endpoint endpoint, HistoryRecorder history) {
        return new Workload.Client() {
            @Override
            public void call() throws IOException, SQLException {
                endpoint.drawOnce(SEQUENCE, 1, history);
            }

            @Override
            public void close() {
                endpoint.disconnect();
            }
        };
    }

    @Override
    public void call() {
        try {
            if (wire == null) {
                wire = WireClient.connect(node, LIMIT);
            }
            if (registration == null) {
                registration = register(wire);
            }
            if (registration != null) {
                draw(wire, registration);
            }
        } catch (IOException e) {
            close(); // The node is down or silent.
        }
    }

    /** Returns null unless the node leads the sequence's group. */
    private static @Nullable Registration register(WireClient wire) throws IOException {
        if (wire.request(new GetTopology()) instanceof Topology topology
                && !topology.slots().isEmpty()) {
            int group = Slots.owner(topology.slots(), Slots.of("public", SEQUENCE));
            if (wire.request(new Register(group, UUID.randomUUID())) instanceof Registered done) {
                return new Registration(group, done.registration());
            }
        }
        return null;
    }

    /** A refusal is not recorded, because the liveness check would take it for an answer. */
    private void draw(WireClient to, Registration in) throws IOException {
        calls++;
        Ticket ticket = new Ticket(in.number(), calls, calls);
        HistoryRecorder.Call call = history.invoke(SEQUENCE, 1);
        Frame reply;
        try {
            reply = to.request(new NextByName(in.group(), ticket, "public", SEQUENCE, 1, true));
        } catch (IOException e) {
            call.unknown();
            throw e;
        }
        if (reply instanceof Granted granted) {
            call.granted(Range.of(granted.first()));
        } else if (reply instanceof Redirect redirect) {
            // After a refusal as a follower, the slot may move without this node saying so.
            registration = redirect.reason() == RedirectReason.NOT_READY ? in : null;
        } else if (reply instanceof Failure failure && failure.retry() == Retry.NEVER) {
            throw new AssertionError(node.id() + " answered a draw with " + failure);
        } else if (!(reply instanceof Failure failure && failure.retry() == Retry.SAFE)) {
            call.unknown();
        }
    }

    @Override
    public void close() {
        if (wire != null) {
            wire.close();
            wire = null;
        }
    }
}
