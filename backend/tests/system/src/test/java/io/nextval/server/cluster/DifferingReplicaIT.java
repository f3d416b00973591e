package io.nextval.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import static java.util.Objects.requireNonNull;

import io.nextval.server.cluster.reads.LastKnownReads;
import io.nextval.server.consensus.raft.GroupReplica;
import io.nextval.server.fixtures.ThreeNodes;
import io.nextval.server.node.Node;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.value.SequenceName;
import io.nextval.server.state.value.Slots;
import io.nextval.testkit.Sql;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.lang.reflect.Field;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.IntStream;

/**
 * The node that coordinates renames and moves has a wrong position in its memory, as after a fault
 * of the hardware: it has 5 as the last value, although 10 was issued.
 */
@Timeout(240)
class DifferingReplicaIT {
    private static final Duration LIMIT = Duration.ofSeconds(90);

    private ThreeNodes nodes;
    private int odd;
    private int group;
    private String name;

    @BeforeEach
    void drawTenAndCorruptTheCoordinator(@TempDir Path directory) throws Exception {
        nodes = new ThreeNodes(directory);
        await("settled leaders")
                .atMost(LIMIT)
                .until(
                        () ->
                                leader(0) > 0
                                        && IntStream.of(1, 2, 3)
                                                        .map(this::leader)
                                                        .filter(node -> node > 0)
                                                        .distinct()
                                                        .count()
                                                == 3
                                        && Sql.rows(nodes.url(1), "SELECT * FROM nextval.actions")
                                                .isEmpty());
        odd = leader(0);
        group = leader(2) == odd ? 3 : 2;
        name = nameIn(group);
        Sql.execute(url(), "CREATE SEQUENCE " + name);
        Sql.execute(url(), "SELECT nextval('" + name + "') FROM generate_series(1, 10)");
        replica().read(this::setBack).get();
    }

    @AfterEach
    void stop() {
        nodes.close();
    }

    @Test
    void aRenameDoesNotCopyAReplicaThatIsNotMarkedYet() throws Exception {
        String to = nameIn(1);
        Sql.execute(url(), "ALTER SEQUENCE " + name + " RENAME TO " + to);

        assertThat(Sql.next(url(), to)).isEqualTo(11);
        assertThat(replica().diverges()).isTrue();
        assertThat(Sql.rows(url(), "SELECT last_value FROM " + to)).containsExactly("11");
    }

    @Test
    @Tag("thorough")
    @Tag("nightly")
    void aSlotMoveDoesNotCopyAReplicaThatIsNotMarkedYet() throws Exception {
        Sql.execute(url(), "ALTER CLUSTER SET GROUPS 1");
        await().atMost(LIMIT)
                .until(() -> view(odd).slots().stream().allMatch(run -> run.group() == 1));

        assertThat(Sql.next(url(), name)).isEqualTo(11);
    }

    @Test
    @Tag("thorough")
    @Tag("nightly")
    void aMarkedReplicaSuppliesNothingAndStaysMarkedWhenItAgreesAgain() throws Exception {
        replica().markAsDiffering();

        assertThatThrownBy(() -> replica().read(GroupState::size).get())
                .hasMessageContaining("differs");
        assertThatThrownBy(() -> new LastKnownReads(view(odd)).sequences())
                .hasMessageContaining("differs");
        assertThat(view(odd).notReady().get()).contains("differs");
        assertThat(Sql.rows(url(), "SELECT last_value FROM " + name)).containsExactly("10");
        assertThat(Sql.rows(url(), "SELECT last_value FROM pg_sequences")).containsExactly("10");

        String to = nameIn(1);
        Sql.execute(url(), "ALTER SEQUENCE " + name + " RENAME TO " + to);
        assertThat(Sql.next(url(), to)).isEqualTo(11);

        long before = view(odd).consistency().comparisons();
        await("later comparisons")
                .atMost(LIMIT)
                .until(() -> view(odd).consistency().comparisons() >= before + 8);
        assertThat(replica().diverges()).isTrue();
        assertThat(Sql.rows(url(), "SELECT kind FROM nextval.problems"))
                .contains("replicas_differ");
    }

    private String url() {
        return nodes.url(odd) + "/?retryTimeout=90000";
    }

    private GroupReplica replica() {
        return view(odd).replicas().get(group);
    }

    /** The number of the node that leads a group; 0 for none. */
    private int leader(int of) {
        return IntStream.rangeClosed(1, 3)
                .filter(node -> view(node).replicas().get(of).leading())
                .findAny()
                .orElse(0);
    }

    private String nameIn(int owner) {
        return IntStream.iterate(0, n -> n + 1)
                .mapToObj(n -> "s" + n)
                .filter(each -> Slots.owner(view(odd).slots(), Slots.of("public", each)) == owner)
                .findFirst()
                .orElseThrow();
    }

    private boolean setBack(GroupState state) {
        Object sequence = requireNonNull(state.sequences().find(new SequenceName("public", name)));
        try {
            field(sequence.getClass(), "lastValue").setLong(sequence, 5);
            return true;
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(e.getMessage(), e);
        }
    }

    private ClusterView view(int node) {
        try {
            return (ClusterView) requireNonNull(field(Node.class, "view").get(nodes.node(node)));
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(e.getMessage(), e);
        }
    }

    private static Field field(Class<?> type, String name) throws NoSuchFieldException {
        Field field = type.getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }
}
