package io.nextval.client.calls;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.client.ClientException;
import io.nextval.client.Deadline;
import io.nextval.client.calls.ScriptedNode.Ignore;
import io.nextval.client.calls.ScriptedNode.Obey;
import io.nextval.client.calls.ScriptedNode.Say;
import io.nextval.client.calls.ScriptedNode.Step;
import io.nextval.wire.Execute;
import io.nextval.wire.Failure;
import io.nextval.wire.Retry;
import io.nextval.wire.SequenceRef;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Reads while a node is cut off from its peers. The client still reaches that node, which answers
 * pings, but holds each read and finally refuses it.
 */
@Timeout(60)
class PartitionedNodeTest {
    private static final Step REFUSE =
            new Say(new Failure("57P03", Retry.SAFE, "group 1 did not answer", "", "", 0));
    private static final SequenceRef ORDERS =
            new SequenceRef("public", "orders", ScriptedCompiler.slot("orders"));

    private final ScriptedCluster cluster = new ScriptedCluster(3);
    private Client client = cluster.patientClient();

    @AfterEach
    void close() {
        client.close();
        cluster.close();
    }

    private static Deadline deadline() {
        return Deadline.after(TimeUnit.SECONDS.toNanos(20));
    }

    /** Connects to the first node, which is the leader, and then cuts it off. */
    private void cutOffTheLeader(Step read) throws ClientException {
        cluster.create("orders", 99);
        client.connect(deadline().nanos());
        assertThat(client.identities().of(ORDERS, deadline())).isNotNull();
        cluster.leader(2);
        cluster.node(0).requests().clear();
        cluster.node(0).script(request -> request instanceof Execute ? read : new Obey());
    }

    /** The node refuses this many reads, as it does until the election has ended. */
    private void recoverAfter(int node, int reads) {
        AtomicInteger left = new AtomicInteger(reads);
        cluster.node(node)
                .script(
                        request ->
                                request instanceof Execute && left.getAndDecrement() > 0
                                        ? REFUSE
                                        : new Obey());
    }

    private int reads(int node) {
        return cluster.node(node).requests(Execute.class).size();
    }

    @Test
    void aRetriedLookupStaysWithTheNewLeader() throws ClientException {
        cutOffTheLeader(REFUSE);
        recoverAfter(1, Integer.MAX_VALUE);
        recoverAfter(2, 5);

        assertThat(client.identities().of(ORDERS, deadline())).isNotNull();

        assertThat(reads(0)).isEqualTo(1);
    }

    @Test
    void aHeldLookupMovesToTheNewLeader() throws ClientException {
        client.close();
        client = ScriptedCluster.patientClient(cluster.settings(2_000));
        cutOffTheLeader(new Ignore());
        cluster.node(1).script(request -> request instanceof Execute ? new Ignore() : new Obey());

        assertThat(client.identities().of(ORDERS, deadline())).isNotNull();

        assertThat(reads(0)).isEqualTo(1);
    }

    @Test
    void queriesStayWithTheNodeThatHasAnswered() throws ClientException {
        cutOffTheLeader(REFUSE);
        PreparedProgram query = client.compile("public", "select ?", List.of(), deadline());

        for (long i = 0; i < 10; i++) {
            assertThat(client.execute(query, List.of(i), deadline()).rows())
                    .containsExactly(List.of(i));
        }

        assertThat(reads(0)).isEqualTo(1);
    }

    @Test
    void aQueryTriesEachNodeBeforeItReturnsToOne() throws ClientException {
        cutOffTheLeader(REFUSE);
        recoverAfter(1, 1);
        recoverAfter(2, 1);
        PreparedProgram query = client.compile("public", "select ?", List.of(), deadline());

        assertThat(client.execute(query, List.of(1L), deadline()).rows()).hasSize(1);

        assertThat(reads(0)).isBetween(1, 2);
        assertThat(List.of(reads(1), reads(2))).containsExactlyInAnyOrder(1, 2);
    }
}
