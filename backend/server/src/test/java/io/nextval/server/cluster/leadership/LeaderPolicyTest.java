package io.nextval.server.cluster.leadership;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.testkit.Seed;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;

/** Counts leadership transfers in simulated clusters under noisy loads. */
@Timeout(120)
final class LeaderPolicyTest {
    private static final double BUSY = 5_000;
    private static final double[] EVEN = {0, BUSY, BUSY, BUSY, BUSY, BUSY, BUSY};

    /** Groups 1 and 2 of six prefer n2. */
    private static final double[] TWO_ON_N2 = {0, BUSY, BUSY};

    private final Random random = new Random(Seed.next("LeaderPolicyTest"));
    private final SimulatedLeaders three = new SimulatedLeaders(random, "aaa", 6, 3);
    private final List<String> layout = three.leaders();

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void returnsToTheLayoutWhenIdleOrEvenlyLoaded(boolean loaded) {
        double[] rates = loaded ? EVEN : new double[0];
        assertThat(three.run(300, rates)).isZero();
        for (int group = 0; group <= 6; group++) {
            three.elect(group, "n" + (1 + random.nextInt(3)));
        }

        assertThat(three.run(10, rates)).isLessThanOrEqualTo(7);

        assertThat(three.leaders()).isEqualTo(layout);
    }

    @Test
    void leavesOneHotGroupWhereItIs() {
        assertThat(three.run(900, 100, 10 * BUSY, BUSY / 5, 200, 200)).isZero();
    }

    @Test
    void separatesTwoBusyGroupsUntilTheLoadHasEnded() {
        assertThat(three.run(40, TWO_ON_N2)).isOne();
        assertThat(three.leaders().get(1)).isNotEqualTo(three.leaders().get(2));
        assertThat(three.run(900, TWO_ON_N2)).isZero();

        assertThat(three.run(420)).isOne();
        assertThat(three.leaders()).isEqualTo(layout);
    }

    @Test
    void ignoresShortBurstsAndFollowsLongOnesOnce() {
        int transfers = 0;
        for (int i = 0; i < 10; i++) {
            transfers += three.run(5, 0, 20 * BUSY, 20 * BUSY) + three.run(30);
        }
        assertThat(transfers).isZero();

        for (int i = 0; i < 6; i++) {
            transfers += three.run(60, TWO_ON_N2) + three.run(180);
        }
        assertThat(transfers).isOne();
    }

    @Test
    void twoOverloadedNodesDoNotPickTheSameIdleNode() {
        SimulatedLeaders five = new SimulatedLeaders(random, "aaaaa", 10, 5);
        assertThat(five.run(600, 0, BUSY, BUSY, BUSY, BUSY)).isEqualTo(2);
        assertThat(five.leaders().subList(1, 5)).doesNotHaveDuplicates();
    }

    @Test
    void settlesUnderRandomLoadsWithOrWithoutADeadNode() {
        for (int run = 0; run < 10; run++) {
            SimulatedLeaders five = new SimulatedLeaders(random, "aaaaa", 8, 5);
            double[] rates = random.doubles(9).map(x -> x * x * x * 2 * BUSY).toArray();
            if (run % 2 == 0) {
                five.stop("n2");
            }

            assertThat(five.run(900, rates)).as(Arrays.toString(rates)).isLessThanOrEqualTo(6);

            Map<String, Double> byNode = new HashMap<>();
            for (int group = 0; group < rates.length; group++) {
                byNode.merge(five.leaders().get(group), rates[group], Double::sum);
            }
            double unavoidable =
                    Math.max(
                            Arrays.stream(rates).max().orElseThrow(),
                            Arrays.stream(rates).sum() / 4);
            assertThat(Collections.max(byNode.values())).isLessThan(1.9 * unavoidable + 1_000);
        }
    }

    @Test
    void aLeavingNodeHandsOverWhateverTheLoad() {
        SimulatedLeaders five = new SimulatedLeaders(random, "aaaaa", 10, 5);
        five.run(60, TWO_ON_N2);
        String leaving =
                five.leaders().get(1).equals("n2") ? five.leaders().get(2) : five.leaders().get(1);
        five.setZone("a");
        five.remove(leaving);

        five.run(10, TWO_ON_N2);

        assertThat(five.leaders()).doesNotContain(leaving);
    }

    @Test
    void theLeaderZoneLeadsEvenlyForAsLongAsOneOfItsNodesCan() {
        SimulatedLeaders five = new SimulatedLeaders(random, "aaabb", 6, 5);
        List<String> withoutZone = five.leaders();
        five.setZone("a");
        five.run(10);
        assertThat(groupsByLeader(five)).isEqualTo(Map.of("n1", 2L, "n2", 2L, "n3", 2L));
        assertThat(five.leaders().get(0)).isIn("n1", "n2", "n3");

        five.stop("n1");
        five.run(20);
        assertThat(groupsByLeader(five)).isEqualTo(Map.of("n2", 3L, "n3", 3L));
        five.start("n1");
        five.setZone("b");
        five.run(20);
        assertThat(groupsByLeader(five)).isEqualTo(Map.of("n4", 3L, "n5", 3L));

        five.stop("n4");
        five.stop("n5");
        five.run(30);
        assertThat(groupsByLeader(five)).isEqualTo(Map.of("n1", 2L, "n2", 2L, "n3", 2L));
        assertThat(five.run(300)).isZero();

        five.start("n4");
        five.start("n5");
        five.setZone("");
        five.run(20);
        assertThat(five.leaders()).isEqualTo(withoutZone);
    }

    @Test
    void loadNeverTakesAGroupOutOfTheLeaderZone() {
        SimulatedLeaders zoned = new SimulatedLeaders(random, "abb", 6, 3);
        zoned.setZone("a");
        zoned.run(10);

        assertThat(zoned.run(300, EVEN)).isZero();
        assertThat(zoned.leaders()).containsOnly("n1");
    }

    /** The condition that docs/scaling.md states, and a cluster that does not meet it. */
    @Test
    void everyGroupHasAVoterInALargestZoneUnlessThereAreMoreZonesThanVoters() {
        for (String zones : List.of("aabc", "aabbc", "aabbcc", "aaabbbccc", "aaaabb", "aabbcd")) {
            SimulatedLeaders cluster = new SimulatedLeaders(random, zones, zones.length(), 3);
            cluster.setZone("a");
            cluster.run(10);

            long inZone = zones.chars().filter(zone -> zone == 'a').count();
            assertThat(cluster.leaders().stream().allMatch(n -> n.compareTo("n" + inZone) <= 0))
                    .as(zones)
                    .isEqualTo(!zones.contains("d"));
        }
    }

    private static Map<String, Long> groupsByLeader(SimulatedLeaders cluster) {
        return cluster.leaders().stream()
                .skip(1)
                .collect(Collectors.groupingBy(node -> node, Collectors.counting()));
    }
}
