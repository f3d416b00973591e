package io.nextval.server.status;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nextval.server.cluster.consistency.Finding;
import io.nextval.server.instruments.ClientActivity;
import io.nextval.server.instruments.DurationHistogram;
import io.nextval.server.security.tls.CertificateStatus;
import io.nextval.server.status.NodeStatus.Follower;
import io.nextval.server.status.NodeStatus.Membership;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.util.List;

@Timeout(30)
class NodeStatusCodecTest {
    private static final int BUCKETS = DurationHistogram.boundsNanos().length + 1;

    private static ActivitySecond second(long numbers, int bucket, long calls) {
        long[] durations = new long[BUCKETS];
        durations[bucket] = calls;
        return new ActivitySecond(numbers, durations);
    }

    @Test
    void readsTheCertificateOfAnEarlierRelease() throws IOException {
        assertThat(NodeStatusCodec.parse("certificate 9 7\n").certificate())
                .isEqualTo(new CertificateStatus(9, 7, "", ""));
    }

    @Test
    void aStatusSurvivesARoundTrip() throws IOException {
        List<Follower> followers =
                List.of(new Follower("n2", true, 0, 0), new Follower("n3", false, 48_211, 31));
        NodeStatus said =
                new NodeStatus(
                        "0.1.0",
                        12,
                        1L << 40,
                        1L << 41,
                        true,
                        new CertificateStatus(
                                1_800_000_000, 1_700_000_000, "CN=a CA", "two\nlines"),
                        List.of(
                                new Membership(0, "", 7, 0, List.of()),
                                new Membership(1, "n1", 9, 1234.5, followers)),
                        List.of(
                                second(Long.MAX_VALUE, 3, 17),
                                ActivitySecond.IDLE,
                                ActivitySecond.IDLE,
                                second(1, BUCKETS - 1, 1)),
                        List.of(new Finding(Finding.Kind.TWO_LEADERS, 1, "in several words")),
                        List.of(
                                new ActionStatus(
                                        1,
                                        "n1",
                                        "new_kind",
                                        "a b+c %zz",
                                        "zone \"é😀\"\r\nidle 3",
                                        " - "),
                                new ActionStatus(0, "n1", "slots", "move slots", "", "")),
                        List.of(
                                new ClientActivity.Rate(
                                        new ClientActivity.Client(
                                                "jdbc", "billing", "a b\n%", "10.0.0.7"),
                                        2,
                                        1.5)));

        NodeStatus read = NodeStatusCodec.parse(NodeStatusCodec.of("n1", said));

        assertThat(read).usingRecursiveComparison().isEqualTo(said);
        assertThat(read.seconds().get(1)).isSameAs(ActivitySecond.IDLE);
    }

    @Test
    void skipsWhatLaterVersionsAdd() throws IOException {
        NodeStatus read =
                NodeStatusCodec.parse(
                        """
                        weather fine
                        finding new_kind 1 text
                        version 9.0 beta
                        group 1 n1 2 3.5 more
                        second 5 51000:2
                        action 1 n1 k a b  more
                        """);

        assertThat(read.version()).isEqualTo("9.0");
        assertThat(read.findings()).isEmpty();
        assertThat(read.actions()).containsExactly(new ActionStatus(1, "n1", "k", "a", "b", ""));
        assertThat(read.diskFree()).isEqualTo(-1);
        assertThat(read.groups()).containsExactly(new Membership(1, "n1", 2, 3.5, List.of()));
        assertThat(read.seconds().get(0).calls()).isEqualTo(2);
        assertThat(read.seconds().get(0).medianNanos()).isBetween(50_000L, 60_000L);
    }

    @Test
    void rejectsMalformedText() {
        for (String text :
                List.of(
                        "disk full",
                        "follower n1 heard 1 1",
                        "second 5 x",
                        "group",
                        "action 1 n1")) {
            assertThatThrownBy(() -> NodeStatusCodec.parse(text)).isInstanceOf(IOException.class);
        }
    }

    @Test
    void keepsNoMoreSecondsThanItsOwnLimit() throws IOException {
        assertThat(NodeStatusCodec.parse("idle 2000000000\n").seconds())
                .hasSize(ActivityRecorder.SECONDS);
    }

    @Test
    void recognizesTheStatusOfAnotherNode() {
        assertThat(NodeStatusCodec.isFromOtherThan("n1", "node n10\nversion 0.3.0\n")).isTrue();
        assertThat(NodeStatusCodec.isFromOtherThan("n1", "node n1\nversion 0.3.0\n")).isFalse();
        assertThat(NodeStatusCodec.isFromOtherThan("n1", "version 0.2.0\n")).isFalse();
    }
}
