package io.nextval.server.soak;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.soak.faults.FaultKind;
import io.nextval.server.soak.testbed.LeaderEvent;
import io.nextval.server.soak.testbed.NodeLogs;
import io.nextval.server.soak.testbed.SlotHistory;
import io.nextval.testkit.history.Silence;
import io.nextval.wire.SlotRun;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The logs are those of a run in which n2, the leader of group 1, was killed while n1 replayed. */
@Timeout(30)
class ExplainerTest {
    private static final Path LOGS = Path.of("src/test/resources/io/nextval/server/soak/replay");
    private static final Instant ORIGIN = Instant.parse("2027-01-03T01:21:00Z");

    private final SlotHistory slots = new SlotHistory();
    private final Explainer explainer =
            new Explainer(
                    new NodeLogs(LOGS, List.of("n1", "n2", "n3", "n4")).events(),
                    List.of(
                            new Schedule.Event(
                                    FaultKind.PAUSE,
                                    "n3",
                                    nanos(1),
                                    nanos(2),
                                    nanos(2),
                                    Optional.empty()),
                            new Schedule.Event(
                                    FaultKind.KILL,
                                    "n2",
                                    nanos(21.5),
                                    nanos(26.5),
                                    nanos(38.5),
                                    Optional.empty())),
                    slots,
                    ORIGIN);

    @Test
    void saysWhoLedWhenItWasElectedAndWhenItHadAppliedItsLog() {
        allSlotsIn(1, 0);

        assertThat(explainer.explain(List.of(silence("orders", 21.5, 23.3))))
                .singleElement()
                .extracting(Explainer.Explained::text)
                .isEqualTo(
                        """
                        orders was silent for 1.8 s, from 2027-01-03T01:21:21.500Z until +1.8 s
                          fault: kill (n2), from +0.0 s, repaired at +5.0 s, recovered at +17.0 s
                          group 1:
                            -48.4 s n2 was elected in term 2, with 1 of its entries left to apply
                            -47.9 s n2 had applied its log, and began to serve
                            -1.1 s n1 followed n2 in term 2, with 400 of its entries left to apply
                            +0.7 s n3 was elected in term 3, with 1 of its entries left to apply
                            +1.0 s n1 followed n3 in term 3, with 418 of its entries left to apply
                            +1.7 s n3 had applied its log, and began to serve""");
    }

    @Test
    void namesBothGroupsOfASequenceThatMovedAndSaysIfTheLeaderStayed() {
        allSlotsIn(2, 0);
        allSlotsIn(1, 10);
        allSlotsIn(3, 16);

        assertThat(explainer.explain(List.of(silence("orders", 14, 15))).get(0).text())
                .contains("no fault was in effect", "group 1:", "group 3:")
                .contains("-3.2 s n3 was elected in term 2", "no node logged a change of leader")
                .doesNotContain("group 2", "catalog");
    }

    @Test
    void keepsTheLongestOfSimultaneousSilencesInAGroup() {
        allSlotsIn(1, 0);
        Silence longest = silence("b", 21, 24);
        Silence earlier = silence("a", 14, 15);

        assertThat(explainer.explain(List.of(earlier, silence("a", 22, 23), longest)))
                .extracting(Explainer.Explained::silence)
                .containsExactly(longest, earlier);
    }

    @Test
    void correctsAClockJumpAndWaitsForTheEndOfALine(@TempDir Path directory) throws IOException {
        String line = "2027-01-03T01:21:00.000Z INFO  [n1] GroupReplica: group 1: leading\n";
        Path file = Files.writeString(directory.resolve("n1.err"), line);
        NodeLogs logs = new NodeLogs(directory, List.of("n1"));

        logs.clockJumps("n1", Duration.ofHours(-1));
        Files.writeString(file, line.strip(), StandardOpenOption.APPEND);
        assertThat(logs.events()).hasSize(1);
        Files.writeString(file, "\n", StandardOpenOption.APPEND);

        assertThat(logs.events())
                .extracting(LeaderEvent::time)
                .containsExactly(ORIGIN, ORIGIN.plus(Duration.ofHours(1)));
    }

    private void allSlotsIn(int group, double second) {
        slots.note(nanos(second), List.of(new SlotRun(0, 4095, group)));
    }

    private static Silence silence(String sequence, double from, double until) {
        return new Silence(
                sequence, nanos(from), nanos(until), Duration.ofNanos(nanos(until) - nanos(from)));
    }

    private static long nanos(double seconds) {
        return Math.round(seconds * 1e9);
    }
}
