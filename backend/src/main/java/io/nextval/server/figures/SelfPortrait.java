package io.nextval.server.figures;

import io.nextval.server.cluster.ClusterView;
import io.nextval.server.config.ServerVersion;
import io.nextval.server.figures.NodeFigures.Follower;
import io.nextval.server.figures.NodeFigures.Membership;
import io.nextval.server.raft.GroupMember;
import io.nextval.server.tls.ServerTls;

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

/** How this node is, whenever somebody wants to know. Any thread; it reads what is there. */
final class SelfPortrait {
    private static final Logger LOG = LoggerFactory.getLogger(SelfPortrait.class);

    private final ClusterView view;
    private final Recorder recorder;
    private final LongSupplier connections;
    private final ServerTls tls;

    SelfPortrait(ClusterView view, Recorder recorder, LongSupplier connections, ServerTls tls) {
        this.view = view;
        this.recorder = recorder;
        this.connections = connections;
        this.tls = tls;
    }

    NodeFigures now() {
        long free = -1;
        long size = -1;
        try {
            FileStore disk = Files.getFileStore(view.config().data());
            free = disk.getUsableSpace();
            size = disk.getTotalSpace();
        } catch (IOException e) {
            LOG.debug("the disk does not say how full it is", e);
        }
        return new NodeFigures(
                ServerVersion.current(),
                connections.getAsLong(),
                free,
                size,
                view.diskOverdue(),
                tls.certificateEnds(),
                tls.certificateBegan(),
                view.members().stream().map(this::membership).toList(),
                recorder.seconds());
    }

    private Membership membership(GroupMember member) {
        String leader = member.leader();
        List<Follower> followers = new ArrayList<>();
        Set<String> heard = member.heard();
        if (leader.equals(view.nodeId()) && heard != null) {
            Stream.concat(member.members().stream(), member.learners().stream())
                    .filter(node -> !node.equals(leader))
                    .forEach(node -> followers.add(follower(member, node, heard.contains(node))));
        }
        return new Membership(
                member.group(),
                leader,
                member.term(),
                recorder.numbersPerSecond(member.group()),
                followers);
    }

    private Follower follower(GroupMember member, String node, boolean heard) {
        long behind = member.behind(node);
        long seconds =
                behind <= 0
                        ? 0
                        : recorder.secondsSince(member.group(), member.committed() - behind);
        return new Follower(node, heard, behind, seconds);
    }
}
