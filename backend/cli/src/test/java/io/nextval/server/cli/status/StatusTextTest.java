package io.nextval.server.cli.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.cli.status.ClusterStatus.Ending;
import io.nextval.server.cli.status.ClusterStatus.Event;
import io.nextval.server.cli.status.ClusterStatus.Member;
import io.nextval.server.cli.status.ClusterStatus.Problem;
import io.nextval.server.status.ActionStatus;
import io.nextval.server.status.PlannerStatus;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;

@Timeout(30)
class StatusTextTest {

    @Test
    void showsNodesGroupsThroughputAndProblems() {
        assertThat(String.join("\n", StatusText.of(Examples.limping())))
                .isEqualTo(
                        """
                        action needed: node n2 does not answer
                          node n2: look whether it runs

                        cluster 7862a40b-86b2-47ab-b892-7a892ffcc47d, seen by node n1
                        12,346 numbers/s, 1,235 calls/s

                        node  address   state                         numbers/s  p50 ms  p99 ms  clients  rtt ms
                        n1    db1:7650  up, version 0.1.0, zone east     12,346    0.81      13       12       -
                        n2    db2:7650  no answer: Connection refused, zone west
                        n3    db3:7650  up, version 0.1.0, zone west          0       -       -       12      80
                        n4    db4:7650  up, version 0.1.0, learner, 48,211 entries behind

                        group    slots  leader  members   numbers/s  behind
                        catalog  -      n1      n1 n2 n3          -  n4 48,211
                        1        4096   n1      n1 n2 n3     12,346  n4 48,211

                        The catalog is the group that stores the nodes, schemas and users.
                        Slots are a group's share of the sequence names, out of 4096.

                        the cluster cannot tolerate a node failure\
                        """);
    }

    @Test
    void showsWhatOlderNodesReport() {
        Member only = new Member("n1", "leader", null, null);
        ClusterStatus older =
                Examples.withoutMoves(
                        Examples.CLUSTER,
                        "n1",
                        List.of(Examples.learner("n1", 7, true), Examples.learner("n2", 7, false)),
                        List.of(Examples.group(0, "n1", null, only), Examples.group(1, "", null)),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of());

        assertThat(StatusText.of(older))
                .startsWith("healthy: no action is needed", "")
                .contains(
                        "n1    db1:7650  up, version 0.1.0, leaving",
                        "n2    db2:7650  up, version 0.1.0, learner until a third node joins",
                        "catalog  -      n1      n1               -  -",
                        "1        4096   (none)                   -  -")
                .noneMatch(line -> line.contains("numbers/s,") || line.contains("action needed"));
    }

    @Test
    void asksOnlyForPatienceWhileANewClusterAssignsItsSlots() {
        Problem starting = new Problem("no_slots", "group 1", "group 1 has no slots yet", "");
        Problem down = new Problem("node_down", "node n2", "node n2 does not answer", "");

        assertThat(StatusText.of(withProblems(starting)))
                .startsWith("starting, check again shortly: group 1 has no slots yet");
        assertThat(StatusText.of(withProblems(down, starting)))
                .startsWith("action needed: node n2 does not answer; group 1 has no slots yet");
    }

    private static ClusterStatus withProblems(Problem... problems) {
        ClusterStatus one = Examples.limping();
        return Examples.withoutMoves(
                one.cluster(),
                "n1",
                one.nodes(),
                one.groups(),
                List.of(),
                List.of(),
                List.of(),
                List.of(problems));
    }

    @Test
    void listsNearlyExhaustedSequencesAndWarnsOfUrgentOnes() {
        ClusterStatus found =
                Examples.limping()
                        .with(
                                List.of(
                                        ending("done", "100.00", 0L, "ended"),
                                        ending("full", "99.25", null, null),
                                        ending("fast", "92.00", 259_200L, "3 days"),
                                        ending("slow", "92.00", 2_592_000L, "4 weeks")));

        assertThat(StatusText.of(found))
                .contains(
                        "running out     used  time left",
                        "shop.done    100.0 %  ended",
                        "shop.full     99.2 %  -",
                        "shop.slow     92.0 %  4 weeks",
                        "action needed: node n2 does not answer; sequence shop.done has used 100.0 % of"
                                + " its numbers; sequence shop.full has used 99.2 % of its numbers;"
                                + " sequence shop.fast will be exhausted in 3 days");
    }

    private static Ending ending(
            String name, String used, @Nullable Long seconds, @Nullable String endsIn) {
        return new Ending("shop", name, new BigDecimal(used), seconds, endsIn, false);
    }

    @Test
    void showsEventsWithoutControlCharacters() {
        ClusterStatus one = Examples.limping();
        Event event = new Event(Instant.EPOCH, "DROP SEQUENCE \"a\033[2J\u009bm\nb\"", "ann");
        ClusterStatus happened =
                Examples.withoutMoves(
                        one.cluster(),
                        "n1",
                        one.nodes(),
                        one.groups(),
                        List.of(),
                        List.of(),
                        Collections.nCopies(9, event),
                        List.of());

        assertThat(StatusText.of(happened))
                .filteredOn(line -> line.endsWith("  DROP SEQUENCE \"a?[2J?m?b\" by ann"))
                .hasSize(5);
        assertThat(ScreenText.of(happened, "", 80, 50)).noneMatch(line -> line.contains("\033"));
    }

    @Test
    void omitsTheLeastImportantColumnsOnANarrowScreen() {
        StatusText narrow = new StatusText(Examples.limping(), 70);

        assertThat(narrow.nodes().get(0)).contains("numbers/s", "p99").doesNotContain("clients");
        assertThat(new StatusText(Examples.limping(), 10).nodes().get(0)).endsWith("numbers/s");
    }

    @Test
    void lowRatesHaveOneDecimalPlace() {
        assertThat(
                        List.of("0", "0.04", "0.4", "9.96", "10.4", "1234567.8").stream()
                                .map(BigDecimal::new)
                                .map(StatusText::amount))
                .containsExactly("0", "0.0", "0.4", "10.0", "10", "1,234,568");
    }

    @Test
    void mergesEqualActionsAndStaysHealthy() {
        ClusterStatus base = Examples.limping();
        List<ActionStatus> actions = new ArrayList<>();
        actions.add(new ActionStatus(0, "n1", "groups", "add group 6", "it is wanted", ""));
        for (int group : List.of(0, 1, 3)) {
            actions.add(
                    new ActionStatus(
                            group,
                            "n" + group,
                            "leadership",
                            "transfer",
                            "zone \033[2J",
                            "n2 is down"));
        }
        actions.add(
                new ActionStatus(2, "n1", "leadership", "transfer", "zone \033[2J", "n3 is slow"));
        ClusterStatus status =
                new ClusterStatus(
                        base.cluster(),
                        "n1",
                        base.nodes(),
                        base.groups(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        ClusterStatus.Moves.NONE,
                        new PlannerStatus("a\nb", List.of(4, 5), Map.of(), actions));

        assertThat(status.healthy()).isTrue();
        assertThat(StatusText.of(status))
                .endsWith(
                        "the leader zone is a?b",
                        "groups 4, 5 are spare: they need no slots",
                        "",
                        "blocked in the catalog and groups 1, 3: transfer (zone ?[2J), but n2 is down",
                        "blocked in group 2: transfer (zone ?[2J), but n3 is slow",
                        "due in the catalog: add group 6 (it is wanted)");
        assertThat(ScreenText.of(status, "", 70, 50)).contains("  but n2 is down");
        assertThat(StatusJson.of(status, Instant.EPOCH))
                .doesNotContain("\033", "\n")
                .contains(
                        "\"leader_zone\": \"a\\nb\", \"spare_groups\": [4, 5], \"actions\": [{\"group_id\": 0,"
                                + " \"node\": \"n1\", \"kind\": \"groups\", \"state\": \"due\","
                                + " \"action\": \"add group 6\", \"reason\": \"it is wanted\", \"obstacle\": null}");
    }

    @Test
    void showsMovesAndToleratesAGroupThatIsBeingCreated() {
        ClusterStatus before = Examples.limping();
        List<ClusterStatus.Group> groups = new ArrayList<>(before.groups());
        groups.add(new ClusterStatus.Group(2, 0, "", null, List.of()));
        ClusterStatus status =
                new ClusterStatus(
                        before.cluster(),
                        "n1",
                        before.nodes(),
                        groups,
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        new ClusterStatus.Moves(2048, "group 2 would exceed its limit on grants"),
                        PlannerStatus.NONE);

        assertThat(StatusText.of(status))
                .endsWith(
                        "the cluster cannot tolerate a node failure",
                        "slots are moving between groups: 2,048 left; the last move was aborted: group 2 would exceed its limit on grants");
        assertThat(StatusJson.of(status, Instant.EPOCH))
                .contains("\"slots_to_move\": 2048, \"move_abort_reason\": \"group 2 would");
    }
}
