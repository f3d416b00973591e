package io.nextval.server.status;

import io.nextval.server.cluster.ClusterView;
import io.nextval.server.config.ServerVersion;
import io.nextval.server.consensus.raft.GroupReplica;
import io.nextval.server.security.tls.ServerTls;
import io.nextval.server.status.NodeStatus.Follower;
import io.nextval.server.status.NodeStatus.Membership;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Builds this node's {@link NodeStatus} from its current state, for itself and for peers.
 * Thread-safe.
 */
final class LocalStatusCollector {
    private static final Logger LOG = LoggerFactory.getLogger(LocalStatusCollector.class);

    private final ClusterView view;
    private final ActivityRecorder activityRecorder;
    private final LongSupplier connections;
    private final ServerTls tls;

    LocalStatusCollector(
            ClusterView view,
            ActivityRecorder activityRecorder,
            LongSupplier connections,
            ServerTls tls) {
        this.view = view;
        this.activityRecorder = activityRecorder;
        this.connections = connections;
        this.tls = tls;
    }

    NodeStatus now() {
        long free = -1;
        long size = -1;
        try {
            FileStore disk = Files.getFileStore(view.config().data());
            free = disk.getUsableSpace();
            size = disk.getTotalSpace();
        } catch (IOException e) {
            LOG.debug("cannot read the disk usage", e);
        }
        return new NodeStatus(
                ServerVersion.current(),
                connections.getAsLong(),
                free,
                size,
                view.diskOverdue(),
                tls.certificate(),
                view.replicas().stream().map(this::membership).toList(),
                activityRecorder.seconds(),
                view.consistency().findings(),
                view.actions().stream()
                        .map(action -> ActionStatus.of(view.nodeId(), action))
                        .toList(),
                activityRecorder.clients());
    }

    private Membership membership(GroupReplica replica) {
        String leader = replica.leader();
        List<Follower> followers = new ArrayList<>();
        Set<String> heard = replica.heard();
        if (leader.equals(view.nodeId()) && heard != null) {
            Stream.concat(replica.members().stream(), replica.learners().stream())
                    .filter(node -> !node.equals(leader))
                    .forEach(node -> followers.add(follower(replica, node, heard.contains(node))));
        }
        return new Membership(
                replica.group(),
                leader,
                replica.term(),
                activityRecorder.numbersPerSecond(replica.group()),
                followers);
    }

    private Follower follower(GroupReplica replica, String node, boolean heard) {
        long behind = replica.behind(node);
        long seconds =
                behind <= 0
                        ? 0
                        : activityRecorder.secondsSince(
                                replica.group(), replica.committed() - behind);
        return new Follower(node, heard, behind, seconds);
    }
}
