package io.nextval.client.calls;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.client.ClientException;
import io.nextval.client.Deadline;
import io.nextval.client.blocks.BlockServer;
import io.nextval.client.cluster.ClusterIdentity;
import io.nextval.client.cluster.SharedBlocks;
import io.nextval.client.connection.Peer;
import io.nextval.client.sequences.SequenceHandle;
import io.nextval.client.settings.Assurance;
import io.nextval.client.settings.ChannelBindingMode;
import io.nextval.client.settings.ClientSettings;
import io.nextval.client.settings.Endpoint;
import io.nextval.client.settings.Password;
import io.nextval.client.tls.TlsSettings;
import io.nextval.client.tls.TlsSettings.Mode;
import io.nextval.wire.SequenceRef;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/** The clients of a JVM share blocks only if they use the same cluster. */
@Timeout(60)
class SharedBlocksTest {
    private static final UUID ID = UUID.randomUUID();
    private static final Peer A = new Peer("n1", new UUID(1, 1), "key a");
    private static final Peer B = new Peer("n2", new UUID(2, 2), "key b");

    private final List<ScriptedCluster> clusters = new ArrayList<>();
    private final List<Client> clients = new ArrayList<>();

    @AfterEach
    void close() {
        clients.forEach(Client::close);
        clusters.forEach(ScriptedCluster::close);
    }

    private ScriptedCluster cluster() {
        return started(new ScriptedCluster(3));
    }

    private ScriptedCluster started(ScriptedCluster cluster) {
        cluster.create("orders", 100);
        clusters.add(cluster);
        return cluster;
    }

    /** Returns the blocks of a new client whose URL names only this node. */
    private SharedBlocks blocks(ScriptedNode node, String host, String user, int answerMillis)
            throws ClientException {
        return blocks(
                new ClientSettings(
                        List.of(new Endpoint(host, node.port())),
                        null,
                        user,
                        "",
                        2_000,
                        answerMillis,
                        true));
    }

    private SharedBlocks blocks(ClientSettings settings) throws ClientException {
        Client client = new Client(settings);
        clients.add(client);
        client.connect(System.nanoTime() + TimeUnit.SECONDS.toNanos(20));
        String sql = "select nextval('orders')";
        Deadline deadline = Deadline.after(TimeUnit.SECONDS.toNanos(20));
        SequenceHandle orders =
                client.compile("public", sql, List.of(), deadline).sequences().get(0);
        return SharedBlocks.of(orders.cluster(), deadline);
    }

    private static ClusterIdentity identity(Assurance assurance, Peer... peers) {
        return new ClusterIdentity(ID, assurance, Set.of(peers));
    }

    private static void assertSame(boolean same, ClusterIdentity one, ClusterIdentity other) {
        assertThat(one.isSameAs(other)).isEqualTo(same);
        assertThat(other.isSameAs(one)).isEqualTo(same);
    }

    @Test
    void usersHostsAndTimeoutsMakeNoDifference() throws Exception {
        ScriptedCluster cluster = cluster();
        SharedBlocks first = blocks(cluster.node(0), "127.0.0.1", "ann", 400);
        assertThat(blocks(cluster.node(1), "127.0.0.1", "bob", 800)).isSameAs(first);
        assertThat(blocks(cluster.node(0), "localhost", "", 400)).isSameAs(first);
        assertThat(blocks(cluster.settings(100))).isSameAs(first);
        SequenceRef orders = new SequenceRef("public", "orders", 7);
        assertThat(first.cacheOf(orders)).isSameAs(first.cacheOf(orders));
    }

    @Test
    void differentClustersDoNotShareBlocks() throws Exception {
        SharedBlocks first = blocks(cluster().settings(400));
        assertThat(blocks(cluster().settings(400))).isNotSameAs(first);
    }

    @Test
    void aCopiedClusterDoesNotShareBlocksWithTheOriginal() throws Exception {
        ScriptedCluster cluster = cluster();
        SharedBlocks first = blocks(cluster.settings(400));
        assertThat(blocks(started(cluster.copy()).settings(400))).isNotSameAs(first);
    }

    @Test
    void clientsOfDifferentNodesConnectToACommonNodeToShareBlocks() throws Exception {
        ScriptedCluster cluster = cluster();
        cluster.node(2).close();
        SharedBlocks first = blocks(cluster.node(0), "127.0.0.1", "", 400);
        cluster.node(0).close();
        assertThat(blocks(cluster.node(1), "127.0.0.1", "", 400)).isSameAs(first);
    }

    @Test
    void blocksAreKeptUntilTheLastClientCloses() throws Exception {
        ScriptedCluster cluster = cluster();
        SharedBlocks first = blocks(cluster.node(0), "127.0.0.1", "ann", 400);
        assertThat(blocks(cluster.node(0), "127.0.0.1", "bob", 400)).isSameAs(first);
        clients.get(0).close();
        assertThat(blocks(cluster.node(0), "127.0.0.1", "eve", 400)).isSameAs(first);
        clients.forEach(Client::close);
        assertThat(blocks(cluster.node(0), "127.0.0.1", "ann", 400)).isNotSameAs(first);
    }

    /** Through a proxy that terminates TLS, the same servers appear with another key. */
    @Test
    @Tag("thorough")
    void aClientThatVerifiesAProxyDoesNotShareWithOneThatVerifiesTheServers(@TempDir Path folder)
            throws Exception {
        SelfSigned own = SelfSigned.in(folder, "own");
        SelfSigned proxys = SelfSigned.in(folder, "proxy");
        ScriptedCluster cluster = cluster();
        ScriptedCluster proxy = started(cluster.copy());
        for (int i = 0; i < 3; i++) {
            cluster.node(i).secure(own.context());
            proxy.node(i).secure(proxys.context());
            proxy.node(i).pose(cluster.node(i));
        }
        SharedBlocks unchecked = blocks(cluster, new TlsSettings(Mode.REQUIRE, null, null, null));
        assertThat(blocks(cluster, checked(own))).isSameAs(unchecked);
        SharedBlocks proxied = blocks(proxy, checked(proxys));
        assertThat(proxied).isNotSameAs(unchecked);
        assertThat(blocks(proxy, new TlsSettings(Mode.REQUIRE, null, null, null)))
                .isIn(unchecked, proxied);
    }

    private static TlsSettings checked(SelfSigned server) {
        return new TlsSettings(Mode.VERIFY_FULL, server.pem().toString(), null, null);
    }

    private SharedBlocks blocks(ScriptedCluster cluster, TlsSettings tls) throws ClientException {
        return blocks(
                new ClientSettings(
                        cluster.settings(400).endpoints(),
                        null,
                        "",
                        Password.NONE,
                        "",
                        tls,
                        ChannelBindingMode.PREFER,
                        2_000,
                        10_000,
                        400,
                        true));
    }

    @Test
    void theSameClusterRequiresTheSameIdAndACommonServerProcess() {
        assertSame(true, identity(Assurance.NONE, A), identity(Assurance.NONE, A, B));
        assertSame(false, identity(Assurance.NONE, A), identity(Assurance.NONE, B));
        ClusterIdentity other = new ClusterIdentity(UUID.randomUUID(), Assurance.NONE, Set.of(A));
        assertSame(false, identity(Assurance.NONE, A), other);
        ClusterIdentity unknown = new ClusterIdentity(null, Assurance.NONE, Set.of(A));
        assertSame(false, unknown, unknown);
    }

    @Test
    void twoVerifyingClientsMustHaveSeenTheSameServerKey() {
        Peer between = new Peer(A.node(), A.incarnation(), "key of somebody in between");
        ClusterIdentity checked = identity(Assurance.CHECKED, A);
        assertSame(false, checked, identity(Assurance.CHECKED, between));
        assertSame(true, checked, identity(Assurance.CHECKED, between, A));
        assertSame(true, checked, identity(Assurance.ENCRYPTED, between));
    }

    @Test
    void aClientTrustsNoBlockWithWeakerVerification() {
        BlockServer plain =
                new BlockServer(new Peer("n1", A.incarnation(), "open"), Assurance.NONE);
        BlockServer encrypted = new BlockServer(B, Assurance.ENCRYPTED);
        BlockServer checked = new BlockServer(A, Assurance.CHECKED);
        ClusterIdentity wantsAll = identity(Assurance.CHECKED, A);
        assertThat(wantsAll.trusts(plain)).isFalse();
        assertThat(wantsAll.trusts(encrypted)).isFalse();
        assertThat(wantsAll.trusts(new BlockServer(B, Assurance.CHECKED)))
                .as("checked by another one only")
                .isFalse();
        assertThat(wantsAll.trusts(checked)).isTrue();
        ClusterIdentity wantsSome = identity(Assurance.ENCRYPTED, A);
        assertThat(wantsSome.trusts(plain)).isFalse();
        assertThat(wantsSome.trusts(encrypted)).isTrue();
        assertThat(wantsSome.trusts(checked)).isTrue();
        assertThat(identity(Assurance.NONE, A).trusts(plain)).isTrue();
    }

    @Test
    void defaultAndDisabledTlsShareBlocksOnLoopback() throws Exception {
        ScriptedCluster cluster = cluster();
        SharedBlocks unset = blocks(cluster, TlsSettings.UNSET);
        TlsSettings disabled = new TlsSettings(Mode.DISABLE, null, null, null);
        assertThat(blocks(cluster, disabled)).isSameAs(unset);
    }
}
