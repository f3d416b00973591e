package io.nextval.server.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.cluster.consistency.Finding;
import io.nextval.server.command.value.NodeRecord;
import io.nextval.server.security.tls.CertificateStatus;
import io.nextval.server.state.view.KnownNode;
import io.nextval.server.status.ClusterReport.GroupReport;
import io.nextval.server.status.ClusterReport.NodeReport;
import io.nextval.server.status.NodeStatus.Follower;
import io.nextval.server.status.NodeStatus.Membership;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.time.Instant;
import java.util.List;
import java.util.UUID;

@Timeout(30)
class HealthChecksTest {
    private static final Instant NOW = Instant.parse("2026-01-02T03:04:05Z");
    private static final long GB = 1L << 30;
    private static final long DAY = 86_400;
    private static final Follower WELL = new Follower("n2", true, 3, 0);

    private static NodeReport node(String id, boolean up, @Nullable NodeStatus nodeStatus) {
        NodeRecord record = new NodeRecord(id, new UUID(0, 1), "h:7651", "h", 7650, "");
        return new NodeReport(new KnownNode(record, false, "", false, 1), up, -1, nodeStatus);
    }

    private static NodeStatus nodeStatus(
            String leader, long free, long size, long certificateSeconds, Finding... findings) {
        return new NodeStatus(
                "0.1.0",
                1,
                free,
                size,
                false,
                new CertificateStatus(
                        certificateSeconds == 0 ? 0 : NOW.getEpochSecond() + certificateSeconds,
                        NOW.getEpochSecond() - DAY * 300,
                        "",
                        ""),
                List.of(new Membership(1, leader, 1, 0, List.of())),
                List.of(),
                List.of(findings),
                List.of(),
                List.of());
    }

    private static NodeReport healthy(String id) {
        return node(id, true, nodeStatus("n1", 100 * GB, 200 * GB, 0));
    }

    private static GroupReport group(String leader, int slots, Follower... followers) {
        return new GroupReport(
                1, leader, 1, List.of("n1", "n2"), List.of("n3"), slots, 0, List.of(followers));
    }

    private static List<String> problems(List<NodeReport> nodes, GroupReport... groups) {
        return HealthChecks.of(nodes, List.of(groups), NOW).stream().map(Problem::text).toList();
    }

    @Test
    void aHealthyClusterHasNoProblems() {
        NodeReport older = node("n3", true, null);
        assertThat(problems(List.of(healthy("n1"), healthy("n2"), older), group("n1", 4096, WELL)))
                .isEmpty();
    }

    @Test
    void namesNodesThatAreDownAndGroupsWithoutLeader() {
        assertThat(problems(List.of(node("n2", false, null)), group("", 0)))
                .containsExactly("node n2 does not answer", "group 1 has no leader");
    }

    @Test
    void reportsNodesThatDoNotHearFromTheLeader() {
        NodeReport cutOff = node("n2", true, nodeStatus("", GB * 100, GB * 100, 0));
        assertThat(problems(List.of(healthy("n1"), cutOff), group("n1", 0, WELL)))
                .containsExactly("node n2 hears no leader of group 1", "group 1 has no slots yet");
    }

    @Test
    void reportsLaggingFollowersButNotLearners() {
        GroupReport group =
                group(
                        "n1",
                        4096,
                        new Follower("n2", true, 12_345, 61),
                        new Follower("n3", true, 99_999, 300));
        assertThat(problems(List.of(healthy("n1")), group))
                .containsExactly(
                        "node n2 is 12,345 entries behind in group 1 and has lagged for 61 seconds");
        GroupReport busy = group("n1", 4096, new Follower("n2", true, 12_345, 59));
        assertThat(problems(List.of(healthy("n1")), busy)).isEmpty();
    }

    @Test
    void reportsDisksThatAreNearlyFullForTheirSize() {
        assertThat(disk(GB - 1, 1000 * GB))
                .containsExactly("the disk of node n1 has only 1,023 MB left");
        assertThat(disk(GB, 1000 * GB)).isEmpty();
        assertThat(disk(GB / 5, GB)).isEmpty();
        assertThat(disk(GB / 11, GB)).hasSize(1);
        assertThat(disk(-1, -1)).isEmpty();
    }

    private static List<String> disk(long free, long size) {
        return problems(List.of(node("n1", true, nodeStatus("n1", free, size, 0))));
    }

    @Test
    void reportsCertificatesThatExpireWithinTwoWeeks() {
        assertThat(certificate(14 * DAY)).isEmpty();
        assertThat(certificate(14 * DAY - 1))
                .containsExactly("the certificate of node n1 expires in 13 days");
        assertThat(certificate(DAY)).containsExactly("the certificate of node n1 expires in 1 day");
        assertThat(certificate(DAY - 1))
                .containsExactly("the certificate of node n1 expires within a day");
        assertThat(certificate(-1)).containsExactly("the certificate of node n1 has expired");
    }

    @Test
    void namesTheCaThatExpiresFirst() {
        long ends = NOW.getEpochSecond() + DAY;
        assertThat(certificate(new CertificateStatus(ends, 0, "CN=root", "")))
                .containsExactly("the CA certificate CN=root of node n1 expires in 1 day");
    }

    @Test
    void reportsAShortLivedCertificateOnlyNearItsExpiry() {
        long now = NOW.getEpochSecond();
        assertThat(certificate(now + DAY / 2, now - DAY / 2)).isEmpty();
        assertThat(certificate(now + DAY / 5, now - DAY * 4 / 5)).hasSize(1);
    }

    private static List<String> certificate(long ends, long began) {
        return certificate(new CertificateStatus(ends, began, "", ""));
    }

    private static List<String> certificate(CertificateStatus certificate) {
        NodeStatus nodeStatus =
                new NodeStatus(
                        "0.1.0",
                        1,
                        -1,
                        -1,
                        false,
                        certificate,
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of());
        return problems(List.of(node("n1", true, nodeStatus)));
    }

    private static List<String> certificate(long seconds) {
        return problems(List.of(node("n1", true, nodeStatus("n1", GB * 100, GB * 100, seconds))));
    }

    @Test
    void givesTheObstacleOfABlockedBootstrapAsAdvice() {
        assertThat(noSlotsAdvice("bootstrap", "start n3")).isEqualTo("start n3");
        assertThat(noSlotsAdvice("bootstrap", "")).startsWith("wait;");
        assertThat(noSlotsAdvice("leadership", "start n3")).startsWith("wait;");
    }

    private static String noSlotsAdvice(String kind, String obstacle) {
        ActionStatus action = new ActionStatus(0, "n1", kind, "act", "reason", obstacle);
        NodeStatus status =
                new NodeStatus(
                        "0.3.0",
                        1,
                        -1,
                        -1,
                        false,
                        CertificateStatus.NONE,
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(action),
                        List.of());
        return HealthChecks.of(List.of(node("n1", true, status)), List.of(group("n1", 0)), NOW)
                .get(0)
                .advice();
    }

    @Test
    void ignoresAGroupThatTheSlotMapGivesNoSlots() {
        GroupReport created = new GroupReport(2, "", 0, List.of(), List.of(), 0, 0, List.of());
        GroupReport spare = new GroupReport(3, "n1", 1, List.of("n1"), List.of(), 0, 0, List.of());
        assertThat(problems(List.of(healthy("n1")), group("n1", 4096, WELL), created, spare))
                .isEmpty();
    }

    @Test
    void reportsEachFindingOnce() {
        Finding leaders = new Finding(Finding.Kind.TWO_LEADERS, 1, "two leaders");
        Finding unreachable = new Finding(Finding.Kind.GROUP_UNREACHABLE, 1, "unreachable");
        NodeReport stuck =
                node("n1", true, nodeStatus("n1", 100 * GB, 200 * GB, 0, leaders, unreachable));
        NodeReport cutOff =
                node("n2", true, nodeStatus("", 100 * GB, 200 * GB, 0, leaders, unreachable));

        assertThat(problems(List.of(stuck, cutOff), group("n1", 4096, WELL)))
                .containsExactly(
                        "two leaders", "unreachable", "node n2 hears no leader of group 1");
    }
}
