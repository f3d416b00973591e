package io.nextval.server.soak.testbed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.testkit.NodeAddress;
import io.nextval.testkit.NodeProcess;
import io.nextval.testkit.Spread;
import io.nextval.testkit.TestCluster;
import io.nextval.testkit.WireClient;
import io.nextval.wire.GetTopology;
import io.nextval.wire.Topology;

import java.io.IOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Sets the number of groups, and follows the slot moves that the cluster then makes. Thread-safe.
 */
public final class SlotMoves {
    /** For {@link #setGroups}: the cluster keeps its groups, and may add more. */
    public static final int AUTOMATIC = 0;

    private static final Duration ASK_LIMIT = Duration.ofSeconds(1);

    private final Testbed bed;
    private final List<NodeAddress> addresses;
    private final AtomicInteger turn = new AtomicInteger();

    /** The state of each decided move by its number. The view keeps only the latest ones. */
    private final Map<Long, String> decided = new ConcurrentHashMap<>();

    private final SlotHistory history = new SlotHistory();

    private volatile boolean automatic = true;

    /** The number that was set last; 0 before that. */
    private volatile int groups;

    SlotMoves(Testbed bed, List<NodeAddress> addresses) {
        this.bed = bed;
        this.addresses = addresses;
    }

    /** Does not wait for the moves. */
    public void setGroups(Connection connection, int number) {
        String sql = "ALTER CLUSTER SET GROUPS " + (number == AUTOMATIC ? "DEFAULT" : number);
        TestCluster.onceAllAreSeen(
                () -> {
                    try (Statement statement = connection.createStatement()) {
                        return statement.execute(sql);
                    }
                });
        automatic = number == AUTOMATIC;
        groups = automatic ? groups : number;
    }

    /** The answers that {@link #spread} has had. */
    public SlotHistory history() {
        return history;
    }

    public boolean isAutomatic() {
        return automatic;
    }

    /** Asks the nodes in turn; empty if none answers. */
    public Optional<Spread> spread() {
        for (int i = 0; i < addresses.size(); i++) {
            NodeAddress node = addresses.get(turn.getAndIncrement() % addresses.size());
            try (WireClient client = WireClient.connect(node, ASK_LIMIT)) {
                if (client.request(new GetTopology()) instanceof Topology topology
                        && !topology.slots().isEmpty()) {
                    history.note(System.nanoTime(), topology.slots());
                    return Optional.of(new Spread(topology));
                }
            } catch (IOException e) {
                // The node is down or paused.
            }
        }
        return Optional.empty();
    }

    /** Whether the slots are where the last {@link #setGroups} wants them. */
    public boolean isFinal(Spread spread) {
        return spread.isEvenOver(groups == 0 ? spread.slotsByGroup().size() : groups);
    }

    /** Notes the moves that were decided, and returns how many are still planned or under way. */
    public int refresh(Connection connection) throws SQLException {
        int open = 0;
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery("SELECT move, state FROM nextval.moves")) {
            while (rows.next()) {
                String state = rows.getString(2);
                if (state.equals("done") || state.equals("aborted")) {
                    String before = decided.put(rows.getLong(1), state);
                    assertThat(before)
                            .as("earlier state of move %d", rows.getLong(1))
                            .isIn(null, state);
                } else {
                    open++;
                }
            }
        }
        return open;
    }

    /** Waits until no move is left to do. The test's thread, while all nodes run. */
    public void awaitFinished() {
        await("the slots are spread over the wanted number of groups")
                .atMost(Testbed.RECOVERY_LIMIT)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(250))
                .untilAsserted(
                        () -> {
                            for (NodeProcess node : bed.cluster().nodes()) {
                                Spread spread = Spread.at(node);
                                assertThat(isFinal(spread))
                                        .as("%s at %s", spread, node.id())
                                        .isTrue();
                            }
                            try (Connection connection = bed.connect()) {
                                assertThat(refresh(connection)).as("open moves").isZero();
                            }
                        });
    }

    /** The moves as of the last {@link #refresh}, including automatic ones. */
    public Tally tally() {
        List<String> states = List.copyOf(decided.values());
        return new Tally(
                Collections.frequency(states, "done"), Collections.frequency(states, "aborted"));
    }
}
