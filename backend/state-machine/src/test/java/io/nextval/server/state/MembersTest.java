package io.nextval.server.state;

import static io.nextval.server.state.Requests.as;
import static io.nextval.server.state.Requests.call;
import static io.nextval.server.state.Requests.messageOf;
import static io.nextval.server.state.Requests.one;
import static io.nextval.server.state.Requests.register;
import static io.nextval.server.state.Requests.sqlStateOf;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.command.AdmitNodeCommand;
import io.nextval.server.command.Batch;
import io.nextval.server.command.Command;
import io.nextval.server.command.CreateUserCommand;
import io.nextval.server.command.ExpectHostCommand;
import io.nextval.server.command.ForgetNodeCommand;
import io.nextval.server.command.RecordNodeCommand;
import io.nextval.server.command.RemoveNodeCommand;
import io.nextval.server.command.SetReplicasCommand;
import io.nextval.server.command.StartNodeCommand;
import io.nextval.server.command.value.NodeRecord;
import io.nextval.server.command.value.Replicas;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.value.Answers;
import io.nextval.server.state.value.StateLimits;
import io.nextval.server.state.view.KnownNode;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** Nodes that join the cluster, start, leave and try to return. */
@Timeout(60)
class MembersTest {
    private final GroupState catalog = GroupState.empty(GroupState.CATALOG_GROUP);
    private long calls;

    @BeforeEach
    void aClusterOfTwo() {
        one(catalog, new RecordNodeCommand(node("n1", 1)));
        one(catalog, new RecordNodeCommand(node("n2", 2)));
        one(catalog, register(1));
    }

    @Test
    void recordsWhichNodesJoinedAndTheirZones() {
        assertThat(one(catalog, new AdmitNodeCommand(node("n3", 3), "east")))
                .isEqualTo(Answers.DONE);
        assertThat(one(catalog, new AdmitNodeCommand(node("n2", 2), "west")))
                .isEqualTo(Answers.DONE);
        one(catalog, new RecordNodeCommand(node("n3", 3)));

        assertThat(catalog.knownNodes())
                .containsExactly(
                        new KnownNode(node("n1", 1), false, "", false, 0),
                        new KnownNode(node("n2", 2), false, "west", false, 0),
                        new KnownNode(node("n3", 3), true, "east", false, 0));
        assertThat(catalog.nodes()).hasSize(3);
    }

    @Test
    void refusesASecondDataDirectoryForANodeIdWithAHint() {
        Answer refused = one(catalog, new AdmitNodeCommand(node("n2", 9), ""));

        assertThat(messageOf(refused))
                .isEqualTo("node \"n2\" is still a member of the cluster with another data folder");
        assertThat(((Answer.Rejected) refused).hint())
                .contains("ALTER CLUSTER REMOVE NODE n2 and then let the node join with an empty");
        assertThat(catalog.knownNodes()).hasSize(2);
    }

    @Test
    void removesOneNodeAtATimeAndEachOnce() {
        assertThat(remove("n2")).isEqualTo(Answers.DONE);
        assertThat(leaving()).containsExactly("n2");

        assertThat(remove("n2")).isEqualTo(Answers.unchanged("node \"n2\" is leaving already"));
        assertThat(messageOf(remove("n1")))
                .isEqualTo("node \"n1\" can not be removed while node \"n2\" is leaving");
        one(catalog, new ForgetNodeCommand("n2", uuid(2)));

        assertThat(remove("n2")).isEqualTo(Answers.unchanged("node \"n2\" was removed before"));
        assertThat(messageOf(remove("n1"))).isEqualTo("node \"n1\" is the only one of the cluster");
        assertThat(sqlStateOf(remove("n7"))).isEqualTo("42704");
        assertThat(leaving()).isEmpty();
        assertThat(catalog.nodes()).containsExactly(node("n1", 1));
    }

    @Test
    void neverTakesARemovedDirectoryBack() {
        one(catalog, new ForgetNodeCommand("n2", uuid(2)));

        assertThat(catalog.removed(uuid(2))).isTrue();
        assertThat(catalog.removed(uuid(1))).isFalse();
        for (Command back :
                List.of(
                        new AdmitNodeCommand(node("n2", 2), ""),
                        new RecordNodeCommand(node("n2", 2)),
                        new RecordNodeCommand(node("n5", 2)),
                        start("n2", 2, 99))) {
            assertThat(messageOf(one(catalog, back))).contains("was removed from the cluster");
        }
        assertThat(GroupState.restore(catalog.snapshot()).removed(uuid(2))).isTrue();

        assertThat(one(catalog, new AdmitNodeCommand(node("n2", 3), ""))).isEqualTo(Answers.DONE);
        one(catalog, new ForgetNodeCommand("n2", uuid(2)));
        assertThat(catalog.nodes()).contains(node("n2", 3));
    }

    @Test
    void evictsTheOldestRemovedDirectoryAtTheLimit() {
        List<Command> commands = new ArrayList<>();
        int limit = StateLimits.REMOVED_NODES_MAX;
        for (int i = 0; i <= limit; i++) {
            commands.add(new AdmitNodeCommand(node("n3", 100 + i), ""));
            commands.add(new ForgetNodeCommand("n3", uuid(100 + i)));
        }
        catalog.apply(new Batch(0, commands));

        assertThat(catalog.removed(uuid(100))).isFalse();
        assertThat(catalog.removed(uuid(101))).isTrue();
        assertThat(catalog.removed(uuid(100 + limit))).isTrue();
        byte[] snapshot = catalog.snapshot();
        assertThat(GroupState.restore(snapshot).snapshot()).isEqualTo(snapshot);
    }

    @Test
    void refusesAStartWithAStaleStartCount() {
        Command third = start("n1", 1, 3);

        assertThat(one(catalog, third)).isEqualTo(Answers.DONE);
        assertThat(one(catalog, third)).as("told again").isEqualTo(Answers.DONE);
        for (long starts : new long[] {3, 2, 0, -1}) {
            Answer refused = one(catalog, start("n1", 1, starts));
            assertThat(messageOf(refused))
                    .isEqualTo("the data folder of node \"n1\" is a copy or was restored");
        }
        assertThat(one(catalog, start("n1", 1, 7))).isEqualTo(Answers.DONE);
        assertThat(sqlStateOf(one(catalog, third))).isEqualTo("NV004");
        assertThat(sqlStateOf(one(catalog, start("n1", 8, 9)))).isEqualTo("NV004");
        assertThat(sqlStateOf(one(catalog, start("n8", 8, 9)))).isEqualTo("42704");
        assertThat(catalog.knownNodes().get(0).starts()).isEqualTo(7);
    }

    @Test
    void setsTheReplicationFactor() {
        assertThat(catalog.replicas()).isEqualTo(5);
        assertThat(setReplicas(7)).isEqualTo(Answers.DONE);
        assertThat(catalog.replicas()).isEqualTo(7);
        assertThat(setReplicas(Replicas.explicit(3))).isEqualTo(Answers.DONE);
        assertThat(catalog.replicas()).isEqualTo(3);
        assertThat(setReplicas(5)).isEqualTo(Answers.DONE);
        assertThat(sqlStateOf(setReplicas(4))).isEqualTo("22023");
        assertThat(sqlStateOf(setReplicas(9))).isEqualTo("22023");
        assertThat(catalog.replicas()).isEqualTo(5);
    }

    @Test
    void expectsAHostUntilANodeJoinsFromIt() {
        expect("DB4.example.");
        expect("db4.example");
        expect("2001:db8::5");
        expect("db6");
        assertThat(catalog.expectedHosts()).containsExactly("db4.example", "2001:db8::5", "db6");
        assertThat(GroupState.restore(catalog.snapshot()).expectedHosts())
                .isEqualTo(catalog.expectedHosts());

        one(catalog, new AdmitNodeCommand(at("n4", 4, "db4.Example:7651"), ""));
        one(catalog, new AdmitNodeCommand(at("n5", 5, "[2001:db8::5]:7651"), ""));
        assertThat(catalog.expectedHosts()).containsExactly("db6");
        one(catalog, new RecordNodeCommand(at("n1", 1, "db6:7651")));
        assertThat(catalog.expectedHosts()).isEmpty();
    }

    @Test
    void evictsTheOldestExpectedHostAtTheLimit() {
        for (int i = 0; i <= StateLimits.EXPECTED_HOSTS_MAX; i++) {
            expect("db" + i);
        }

        assertThat(catalog.expectedHosts())
                .hasSize(StateLimits.EXPECTED_HOSTS_MAX)
                .doesNotContain("db0")
                .endsWith("db" + StateLimits.EXPECTED_HOSTS_MAX);
    }

    @Test
    void letsOnlySuperusersAlterTheCluster() {
        one(catalog, new CreateUserCommand(call(++calls), "root", true, null));
        one(catalog, new CreateUserCommand(call(++calls), "anna", false, null));

        assertThat(sqlStateOf(one(catalog, as(2, new RemoveNodeCommand(call(++calls), "n2")))))
                .isEqualTo("42501");
        assertThat(sqlStateOf(one(catalog, as(2, new SetReplicasCommand(call(++calls), 5)))))
                .isEqualTo("42501");
        assertThat(sqlStateOf(one(catalog, as(2, new ExpectHostCommand(call(++calls), "h")))))
                .isEqualTo("42501");
        assertThat(leaving()).isEmpty();
        assertThat(catalog.expectedHosts()).isEmpty();
        assertThat(one(catalog, as(1, new RemoveNodeCommand(call(++calls), "n2"))))
                .isEqualTo(Answers.DONE);
        assertThat(leaving()).containsExactly("n2");
    }

    @Test
    void writesTheOldSnapshotFormatUntilAMembershipCommand() {
        assertThat(catalog.snapshot()[4]).isEqualTo((byte) 5);
        one(catalog, start("n1", 1, 1));
        assertThat(catalog.snapshot()[4]).isEqualTo((byte) 7);
    }

    private Answer remove(String id) {
        return one(catalog, new RemoveNodeCommand(call(++calls), id));
    }

    private void expect(String host) {
        assertThat(one(catalog, new ExpectHostCommand(call(++calls), host)))
                .isEqualTo(Answers.DONE);
    }

    private Answer setReplicas(int replicas) {
        return one(catalog, new SetReplicasCommand(call(++calls), replicas));
    }

    private List<String> leaving() {
        return catalog.knownNodes().stream()
                .filter(KnownNode::leaving)
                .map(node -> node.record().id())
                .toList();
    }

    private static Command start(String id, long incarnation, long starts) {
        return new StartNodeCommand(id, uuid(incarnation), starts, UUID.randomUUID());
    }

    private static NodeRecord node(String id, long incarnation) {
        return new NodeRecord(id, uuid(incarnation), id + ":7651", id, 7650, "");
    }

    private static NodeRecord at(String id, long incarnation, String address) {
        return new NodeRecord(id, uuid(incarnation), address, id, 7650, "");
    }

    private static UUID uuid(long number) {
        return new UUID(0, number);
    }
}
