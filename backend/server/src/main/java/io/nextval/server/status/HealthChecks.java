package io.nextval.server.status;

import io.nextval.server.cluster.consistency.Finding;
import io.nextval.server.cluster.planner.Action;
import io.nextval.server.security.tls.CertificateStatus;
import io.nextval.server.status.ClusterReport.GroupReport;
import io.nextval.server.status.ClusterReport.NodeReport;
import io.nextval.server.status.NodeStatus.Follower;
import io.nextval.server.status.NodeStatus.Membership;
import io.nextval.server.status.Problem.Kind;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TreeSet;

/**
 * Evaluates alert conditions on the cluster's status, for {@link ClusterStatusCollector}. Each
 * threshold is far from what an idle or busy cluster reaches, and from transient conditions.
 */
final class HealthChecks {
    /** A follower that lags this long is too slow or has stopped writing. */
    static final long BEHIND_SECONDS = 60;

    /** More than a node needs for its logs and snapshots. A node exits when its disk is full. */
    static final long DISK_BYTES = 1L << 30;

    /** On a small disk, this fraction (one in so many) of free space is enough. */
    static final int DISK_SHARE = 10;

    private static final long DAY_SECONDS = 86_400;

    static final long CERTIFICATE_SECONDS = 14 * DAY_SECONDS;

    /** Short-lived certificates are renewed when a third or half of their lifetime remains. */
    static final int CERTIFICATE_SHARE = 4;

    private final List<Problem> problems = new ArrayList<>();
    private final Instant now;

    private HealthChecks(Instant now) {
        this.now = now;
    }

    static List<Problem> of(List<NodeReport> nodes, List<GroupReport> groups, Instant now) {
        HealthChecks healthChecks = new HealthChecks(now);
        nodes.forEach(healthChecks::node);
        groups.stream()
                .filter(group -> !group.isIdleAmong(groups))
                .forEach(group -> healthChecks.group(group, nodes));
        return healthChecks.problems.stream().distinct().toList();
    }

    private void add(Kind kind, String subject, String text, String advice) {
        problems.add(new Problem(kind, subject, text, advice));
    }

    private void node(NodeReport node) {
        String name = "node " + node.id();
        NodeStatus nodeStatus = node.nodeStatus();
        if (!node.up()) {
            add(
                    Kind.NODE_DOWN,
                    name,
                    name + " does not answer",
                    "check that the node is running and can reach its peers, then read"
                            + " its log");
        } else if (nodeStatus != null) {
            disk(name, nodeStatus);
            refusal(name, nodeStatus.certificate());
            expiry(name, nodeStatus.certificate());
            nodeStatus.findings().forEach(finding -> finding(name, nodeStatus, finding));
        }
    }

    private void finding(String name, NodeStatus nodeStatus, Finding finding) {
        boolean leaderless =
                nodeStatus.groups().stream()
                        .anyMatch(in -> in.group() == finding.group() && in.leader().isEmpty());
        Kind kind =
                switch (finding.kind()) {
                    case REPLICAS_DIFFER -> Kind.REPLICAS_DIFFER;
                    case TWO_LEADERS -> Kind.TWO_LEADERS;
                    case GROUP_UNREACHABLE -> Kind.GROUP_UNREACHABLE;
                    case WRONG_NODE -> Kind.WRONG_NODE;
                };
        // Several nodes report these with the same text.
        String subject = kind == Kind.TWO_LEADERS || kind == Kind.WRONG_NODE ? "cluster" : name;
        if (kind != Kind.GROUP_UNREACHABLE || !leaderless) { // that is reported without a delay
            add(kind, subject, finding.text(), finding.kind().advice());
        }
    }

    private void disk(String name, NodeStatus nodeStatus) {
        if (nodeStatus.diskOverdue()) {
            add(
                    Kind.DISK_OVERDUE,
                    name,
                    "an fsync on the disk of " + name + " is overdue",
                    "check the disk; the node resumes when the fsync completes");
        }
        long free = nodeStatus.diskFree();
        if (free >= 0 && free < Math.min(DISK_BYTES, nodeStatus.diskSize() / DISK_SHARE)) {
            String left = String.format(Locale.ROOT, "%,d MB", free >> 20);
            add(
                    Kind.DISK_FULL,
                    name,
                    "the disk of " + name + " has only " + left + " left",
                    "free disk space; the node exits when it cannot write");
        }
    }

    private void refusal(String name, CertificateStatus certificate) {
        if (!certificate.refusal().isEmpty()) {
            add(
                    Kind.CERTIFICATE_REFUSED,
                    name,
                    "the TLS files of " + name + " are faulty: " + certificate.refusal(),
                    "correct the files before any node restarts; see docs/operate/tls.md#renewing");
        }
    }

    private void expiry(String name, CertificateStatus certificate) {
        long left = certificate.ends() - now.getEpochSecond();
        long life = certificate.ends() - certificate.began();
        if (certificate.ends() == 0
                || left >= Math.min(CERTIFICATE_SECONDS, life / CERTIFICATE_SHARE)) {
            return;
        }
        long days = left / DAY_SECONDS;
        String when =
                left <= 0
                        ? "has expired"
                        : days == 0
                                ? "expires within a day"
                                : "expires in " + (days == 1 ? "1 day" : days + " days");
        String authority = certificate.authority();
        add(
                Kind.CERTIFICATE_ENDS,
                name,
                authority.isEmpty()
                        ? "the certificate of " + name + " " + when
                        : "the CA certificate " + authority + " of " + name + " " + when,
                authority.isEmpty()
                        ? "replace the certificate files; the node reloads them automatically"
                        : "rotate the CA; see docs/operate/tls.md#renewing");
    }

    private void group(GroupReport group, List<NodeReport> nodes) {
        String name = group.name();
        if (group.leader().isEmpty()) {
            add(
                    Kind.NO_LEADER,
                    name,
                    name + " has no leader",
                    "an election takes a few seconds; if this lasts, a majority of its voters must be running and able to reach each"
                            + " other: "
                            + String.join(", ", new TreeSet<>(group.members()))
                            + ". Nodes that do not answer may still serve beyond a network"
                            + " partition, so check each on its own machine. Only if too many are"
                            + " permanently lost, use nextval recover: see"
                            + " docs/incidents/lost-quorum.md");
            return;
        }
        for (NodeReport node : nodes) {
            if (knowsNoLeader(node, group.group())) {
                add(
                        Kind.LEADER_UNHEARD,
                        "node " + node.id(),
                        "node " + node.id() + " hears no leader of " + name,
                        "check that it can reach node " + group.leader());
            }
        }
        if (group.group() != 0 && group.slots() == 0) {
            add(Kind.NO_SLOTS, name, name + " has no slots yet", bootstrapAdvice(nodes));
        }
        group.followers().forEach(follower -> follower(follower, group));
    }

    private static String bootstrapAdvice(List<NodeReport> nodes) {
        return nodes.stream()
                .flatMap(node -> node.actions().stream())
                .filter(
                        action ->
                                action.blocked()
                                        && action.kind().equals(Action.Kind.BOOTSTRAP.label()))
                .map(ActionStatus::obstacle)
                .findFirst()
                .orElse("wait; slots are assigned automatically");
    }

    private static boolean knowsNoLeader(NodeReport node, int group) {
        NodeStatus nodeStatus = node.nodeStatus();
        return nodeStatus != null
                && nodeStatus.groups().stream()
                        .filter(in -> in.group() == group)
                        .map(Membership::leader)
                        .anyMatch(String::isEmpty);
    }

    /**
     * Skips a node that is down, which is reported already, and a learner, which is expected to
     * lag.
     */
    private void follower(Follower follower, GroupReport group) {
        if (follower.heard()
                && follower.behindSeconds() >= BEHIND_SECONDS
                && group.members().contains(follower.node())) {
            add(
                    Kind.NODE_BEHIND,
                    "node " + follower.node(),
                    String.format(
                            Locale.ROOT,
                            "node %s is %,d entries behind in %s and has lagged for %d seconds",
                            follower.node(),
                            follower.behind(),
                            group.name(),
                            follower.behindSeconds()),
                    "check the node's log, disk and load");
        }
    }
}
