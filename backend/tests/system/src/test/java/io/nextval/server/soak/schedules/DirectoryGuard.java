package io.nextval.server.soak.schedules;

import io.nextval.server.cluster.bootstrap.MemberNotice;
import io.nextval.server.cluster.bootstrap.SoleVoterGuard;
import io.nextval.server.cluster.bootstrap.StaleDataDirectoryGuard;
import io.nextval.server.cluster.directory.DataDirectory;
import io.nextval.server.cluster.directory.NodeIdentity;
import io.nextval.server.config.HostPort;
import io.nextval.server.config.NodeConfig;
import io.nextval.server.config.StartupException;
import io.nextval.server.consensus.raft.GroupReplica;
import io.nextval.server.consensus.raft.RaftNode;
import io.nextval.server.consensus.transport.NoticeSender;
import io.nextval.server.consensus.transport.PeerPort;
import io.nextval.server.security.tls.ServerTls;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The real guards against a stale or lost data directory, around a {@link LocalNode}. The node has
 * no catalog, so it is told which nodes its directory knows to be admitted.
 */
final class DirectoryGuard implements AutoCloseable {
    private final DataDirectory directory;
    private final NodeIdentity identity;
    private final PeerPort port;
    private final SoleVoterGuard soleVoter;
    private final StaleDataDirectoryGuard guard;
    private volatile Map<String, HostPort> admitted;
    private @Nullable NoticeSender notices;

    /** Call it before the groups are opened. Throws if the directory was refused before. */
    DirectoryGuard(
            NodeIdentity identity, Path data, PeerPort port, Consumer<StartupException> stop) {
        this.identity = identity;
        this.port = port;
        this.admitted = identity.peers();
        this.directory = DataDirectory.open(data);
        this.soleVoter =
                new SoleVoterGuard(
                        (state, id) ->
                                admitted.keySet().stream()
                                        .map(DirectoryGuard::idOf)
                                        .anyMatch(id::equals));
        HostPort any = HostPort.parse("127.0.0.1:0");
        NodeConfig config =
                new NodeConfig(identity.id(), data, any, null, port.address(), any, Map.of());
        try {
            this.guard =
                    new StaleDataDirectoryGuard(
                            identity, config, directory, port, ServerTls.OFF, soleVoter, stop);
        } catch (StartupException e) {
            directory.close();
            throw e;
        }
        port.onNotice(text -> soleVoter.received(MemberNotice.parse(text)));
        // Without the sender's own address, which would lead past the proxies.
        port.answerWith(question -> guard.answer(question.replaceFirst(" \\S+$", "")));
    }

    static UUID idOf(String node) {
        return UUID.nameUUIDFromBytes(node.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns once the node may serve. */
    void check(RaftNode raft, GroupReplica replica) {
        soleVoter.opened();
        guard.check(raft, replica, () -> false);
        notices =
                new NoticeSender(
                        this::others,
                        peer ->
                                new MemberNotice(
                                                identity.clusterId(),
                                                peer,
                                                identity.id(),
                                                port.address(),
                                                Stream.concat(
                                                                Stream.of(identity.id()),
                                                                others().keySet().stream())
                                                        .map(DirectoryGuard::idOf)
                                                        .toList())
                                        .toText(),
                        ServerTls.OFF);
    }

    void admitted(Map<String, HostPort> nodes) {
        admitted = nodes;
    }

    private Map<String, HostPort> others() {
        Map<String, HostPort> others = new TreeMap<>(admitted);
        others.remove(identity.id());
        return others;
    }

    @Override
    public void close() {
        if (notices != null) {
            notices.close();
        }
        guard.close();
        directory.close();
    }
}
