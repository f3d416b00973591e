package io.nextval.server.consensus.peers;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.command.AdmitNodeCommand;
import io.nextval.server.command.Batch;
import io.nextval.server.command.Command;
import io.nextval.server.command.ForgetNodeCommand;
import io.nextval.server.command.RecordNodeCommand;
import io.nextval.server.command.RemoveNodeCommand;
import io.nextval.server.command.ReturnBlockCommand;
import io.nextval.server.command.SetReplicasCommand;
import io.nextval.server.command.StartNodeCommand;
import io.nextval.server.command.value.NodeRecord;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.value.Answer;
import io.nextval.wire.Ticket;

import org.apache.ratis.protocol.Message;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.List;
import java.util.UUID;

/** Which commands a leader accepts from other nodes, and how it replies. */
@Timeout(60)
class PeerRequestsTest {
    private static final UUID DIRECTORY = new UUID(0, 3);
    private static final NodeRecord NODE = new NodeRecord("n3", DIRECTORY, "h:7651", "h", 7650, "");

    @Test
    void acceptsTheRegistrationAdmissionAndStartOfANode() {
        assertThat(acceptable(new RecordNodeCommand(NODE), false)).isTrue();
        assertThat(acceptable(new AdmitNodeCommand(NODE, "east"), true)).isTrue();
        assertThat(acceptable(new StartNodeCommand("n3", DIRECTORY, 2, DIRECTORY), true)).isTrue();
    }

    @Test
    void refusesCommandsThatSomeNodeCannotRead() {
        assertThat(acceptable(new AdmitNodeCommand(NODE, "east"), false)).isFalse();
        assertThat(acceptable(new StartNodeCommand("n3", DIRECTORY, 2, DIRECTORY), false))
                .isFalse();
    }

    @Test
    void refusesLeaderCommandsUserCommandsAndMalformedRequests() {
        assertThat(acceptable(new ForgetNodeCommand("n3", DIRECTORY), true)).isFalse();
        assertThat(acceptable(new RemoveNodeCommand(new Ticket(1, 1, 1), "n3"), true)).isFalse();
        assertThat(acceptable(new SetReplicasCommand(new Ticket(1, 1, 1), 5), true)).isFalse();
        assertThat(acceptable(new ReturnBlockCommand(4096, 0, 33, 32), true)).isFalse();
        assertThat(PeerRequests.command(Message.valueOf("?"), kind -> true)).isNull();
    }

    @Test
    void repliesToARejectedNodeWithTheCauseAndTheRemedy() {
        GroupState catalog = GroupState.empty(GroupState.CATALOG_GROUP);
        Batch admission = new Batch(0, List.of(new AdmitNodeCommand(NODE, "")));
        Batch other =
                new Batch(
                        0,
                        List.of(
                                new RecordNodeCommand(
                                        new NodeRecord("n3", new UUID(0, 9), "", "", 0, ""))));

        assertThat(refusal(admission, catalog.apply(admission))).isEmpty();
        assertThat(refusal(other, catalog.apply(other)))
                .isEqualTo(
                        "node \"n3\" is still a member of the cluster, with another data directory. If that directory is lost, run ALTER CLUSTER REMOVE NODE n3 and then"
                                + " let the node join with an empty one. Otherwise, choose"
                                + " another id.");
    }

    private static boolean acceptable(Command command, boolean allSupport) {
        return command.equals(
                PeerRequests.command(PeerRequests.submit(command), kind -> allSupport));
    }

    private static String refusal(Batch batch, List<Answer> answers) {
        return PeerRequests.refusal(PeerRequests.reply(batch.commands().get(0), answers.get(0)));
    }
}
