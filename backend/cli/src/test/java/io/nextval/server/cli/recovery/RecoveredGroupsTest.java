package io.nextval.server.cli.recovery;

import static io.nextval.server.cli.recovery.RecordedCluster.MARGIN;
import static io.nextval.server.cli.recovery.RecordedCluster.RANGE;
import static io.nextval.server.cli.recovery.RecordedCluster.SCHEMA;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nextval.server.cli.recovery.RecordedCluster.Cut;
import io.nextval.server.command.Batch;
import io.nextval.server.command.Command;
import io.nextval.server.command.NumberForCommand;
import io.nextval.server.command.value.Task;
import io.nextval.server.config.StartupException;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.TestDefinitions;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.value.SlotRuns;
import io.nextval.server.state.value.Slots;
import io.nextval.server.state.view.SequenceInfo;
import io.nextval.sql.model.DataType;
import io.nextval.testkit.Seed;
import io.nextval.wire.SlotRun;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Recovers from logs that end at different points of a history of moves and renames. */
@Timeout(600)
final class RecoveredGroupsTest {
    private static final int HISTORIES = Integer.getInteger("nextval.histories", 15);
    private static final int CUTS = 10;
    private static final int NAMES = 12;
    private static final int SEQUENCES = 7;

    /** Names in the slots of group 1 and of group 2. */
    private static final String A = nameIn(0, "a");

    private static final String B = nameIn(2048, "b");

    private final RecordedCluster cluster = new RecordedCluster();

    private static String nameIn(int firstSlot, String prefix) {
        return IntStream.range(0, 100)
                .mapToObj(i -> prefix + i)
                .filter(name -> RecordedCluster.slot(name) / 2048 == firstSlot / 2048)
                .findFirst()
                .orElseThrow();
    }

    /** With the catalog's whole log and no snapshots, nothing is left in doubt. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("thorough")
    void keepsEverySequenceOnceAtItsFurthestPositionOrWarns(boolean gaps) throws IOException {
        Random random = new Random(Seed.next("RecoveredGroupsTest"));
        int repaired = 0;
        for (int history = 0; history < HISTORIES; history++) {
            RecordedCluster recorded = new RecordedCluster();
            for (int number = 1; number <= SEQUENCES; number++) {
                recorded.create("s" + number, number);
            }
            int start = recorded.now();
            for (int step = 0; step < 60; step++) {
                step(recorded, random);
            }
            for (int i = 0; i < CUTS; i++) {
                List<Cut> cuts = cuts(recorded, start, gaps, random);
                RecoveredGroups groups;
                try {
                    groups = recorded.recover(cuts);
                } catch (StartupException e) {
                    assertThat(cuts).anyMatch(cut -> cut.snapshot() > 0);
                    assertThat(e).hasMessageContaining("no data directory has the sequences");
                    continue;
                }
                List<GroupState> states = assertConsistent(groups);
                assertThat(gaps || groups.warnings().isEmpty())
                        .as("%s", groups.warnings())
                        .isTrue();
                if (groups.warnings().isEmpty()) {
                    assertExact(recorded, recorded.shown(cuts), states);
                    repaired += groups.notes().isEmpty() ? 0 : 1;
                }
            }
        }
        System.out.println("recoveries that repaired a transfer without a warning: " + repaired);
        assertThat(repaired).as("recoveries that repaired a transfer exactly").isPositive();
    }

    private static void step(RecordedCluster recorded, Random random) {
        String name = "s" + random.nextInt(NAMES);
        int kind = random.nextInt(20);
        if (kind == 0 && recorded.groups() < 4) {
            recorded.addGroup();
        } else if (kind < 5) {
            int slot = RecordedCluster.slot(name);
            SlotRun run =
                    recorded.slots().stream()
                            .filter(one -> one.firstSlot() <= slot && slot <= one.lastSlot())
                            .findFirst()
                            .orElseThrow();
            int to = 1 + (run.group() + random.nextInt(recorded.groups() - 1)) % recorded.groups();
            recorded.move(
                    new Task.MoveSlots(
                            Math.max(run.firstSlot(), slot - random.nextInt(400)),
                            Math.min(run.lastSlot(), slot + random.nextInt(400)),
                            run.group(),
                            to),
                    random.nextInt(6) != 0);
        } else if (kind < 12) {
            recorded.rename(name, "s" + random.nextInt(NAMES), random.nextInt(6) != 0);
        } else {
            recorded.draw(name);
        }
    }

    /** The logs end within a few transfers of each other, or anywhere in the history. */
    private static List<Cut> cuts(
            RecordedCluster recorded, int start, boolean gaps, Random random) {
        int failure = random.nextInt(start, recorded.now() + 1);
        int lag = List.of(8, 40, 1_000).get(random.nextInt(3));
        List<Cut> cuts = new ArrayList<>();
        for (int group = 0; group <= recorded.groups(); group++) {
            int end = random.nextInt(Math.max(start, failure - lag), failure + 1);
            int snapshot =
                    gaps && random.nextInt(3) == 0 ? Math.max(0, end - random.nextInt(30)) : 0;
            cuts.add(recorded.cut(group, snapshot, gaps || group > 0 ? end : recorded.now()));
        }
        while (cuts.get(cuts.size() - 1).end() == 0) {
            cuts.remove(cuts.size() - 1); // the survivor has not created that group
        }
        return cuts;
    }

    /** Returns the states as a node reads them from their snapshots. */
    private static List<GroupState> assertConsistent(RecoveredGroups groups) {
        List<GroupState> states =
                groups.states().stream()
                        .map(state -> GroupState.restore(state.snapshot()))
                        .toList();
        GroupState catalog = states.get(0);
        List<SlotRun> owned = states.stream().flatMap(s -> s.ownedSlots().stream()).toList();
        assertThat(SlotRuns.sorted(owned)).isEqualTo(catalog.slots());
        assertThat(owned.stream().mapToInt(run -> run.lastSlot() - run.firstSlot() + 1).sum())
                .isEqualTo(Slots.COUNT);
        assertThat(catalog.placement().groups()).isEqualTo(states.size() - 1);
        for (GroupState state : states) {
            assertThat(state.currentTask()).isNull();
            assertThat(state.lockingTask()).isZero();
            assertThat(state.sequences().transfers().current()).isNull();
            assertThat(state.transferBalance()).isZero();
        }
        return states;
    }

    private static void assertExact(
            RecordedCluster recorded, Map<Long, Long> shown, List<GroupState> states) {
        List<Long> found = new ArrayList<>();
        for (GroupState state : states) {
            for (SequenceInfo info : state.sequenceInfos()) {
                long number = info.lastValue() / RANGE;
                long last = Objects.requireNonNull(shown.get(number));
                found.add(number);
                // The margin has an account too.
                assertThat(info.sequenceUsage().accounts()).isEqualTo(last % RANGE + 2);
                for (long value = number * RANGE; value <= last; value++) {
                    assertThat(numberFor(state, info.name(), recorded.key(value))).isEqualTo(value);
                }
                assertThat(numberFor(state, info.name(), "new")).isEqualTo(last + MARGIN + 1);
            }
        }
        assertThat(found).hasSize(SEQUENCES).doesNotHaveDuplicates();
    }

    private static long numberFor(GroupState state, String name, String key) {
        Command command = new NumberForCommand(0, true, SCHEMA, name, key, false);
        Answer answer = state.apply(new Batch(state.logTimeMillis(), List.of(command))).get(0);
        assertThat(answer).isInstanceOf(Answer.Granted.class);
        return ((Answer.Granted) answer).first();
    }

    /** The next number of every sequence, by name. */
    private static Map<String, Long> next(RecoveredGroups groups) {
        Map<String, Long> next = new TreeMap<>();
        for (GroupState state : assertConsistent(groups)) {
            state.sequenceInfos()
                    .forEach(info -> next.put(info.name(), numberFor(state, info.name(), "new")));
        }
        return next;
    }

    private Cut whole(int group) {
        return cluster.cut(group, 0, cluster.now());
    }

    private Cut onlySnapshot(int group) {
        return cluster.cut(group, cluster.now(), cluster.now());
    }

    @Test
    void refusesIfNoDirectoryHasASlotAndTakesItFromAnOlderSurvivor() throws IOException {
        cluster.create(A, 1);
        int before = cluster.now();
        cluster.move(A, 2);
        List<Cut> cuts = List.of(whole(0), onlySnapshot(1), cluster.cut(2, 0, before));

        assertThatThrownBy(() -> cluster.recover(cuts))
                .isInstanceOf(StartupException.class)
                .hasMessageContaining("slots " + RecordedCluster.slot(A) + ":")
                .hasMessageContaining("--with");

        RecoveredGroups groups =
                cluster.recover(cuts, cluster.state(1, cluster.cut(1, 0, before).end()));
        assertThat(next(groups)).isEqualTo(Map.of(A, RANGE + MARGIN + 1));
        assertThat(groups.notes()).singleElement().asString().contains("before their last move");
    }

    @Test
    void continuesFromWhereASequenceWasBeforeASetvalAMoveAndARename() throws IOException {
        cluster.create(
                A, TestDefinitions.of(DataType.BIGINT, 1, 1, 1, Long.MAX_VALUE, false, 1, true));
        cluster.setval(A, 9_000);
        cluster.setval(A, 5);
        cluster.move(A, 2);
        cluster.rename(A, B, true);

        RecoveredGroups groups = cluster.recover(List.of(whole(0), whole(1), whole(2)));

        assertThat(next(groups)).isEqualTo(Map.of(B, 9_000 + MARGIN + 1));
        assertThat(groups.moves()).extracting(RecoveryMargin::name).containsExactly("public." + B);
        assertThat(groups.dropped()).isEmpty();
        assertThat(groups.notes()).isEmpty();
        assertThat(groups.warnings()).isEmpty();
    }

    @Test
    void givesNoEarlierPositionToAnotherSequenceThatTookTheNameInASnapshot() throws IOException {
        String other = nameIn(0, "other");
        cluster.create(other, 1);
        cluster.create(B, 2);
        cluster.rename(B, A, true);
        cluster.rename(A, nameIn(0, "last"), true);
        cluster.rename(other, A, true);
        int now = cluster.now();

        RecoveredGroups groups =
                cluster.recover(
                        List.of(
                                cluster.cut(0, now, now),
                                cluster.cut(1, now, now),
                                cluster.cut(2, 0, now)));

        assertThat(numberFor(assertConsistent(groups).get(1), A, "new"))
                .isEqualTo(RANGE + MARGIN + 1);
    }

    /**
     * The slot leaves, two renames that only a snapshot shows exchange its sequence, it returns.
     */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void givesNoEarlierPositionToAnotherSequenceInASlotThatCameBack(boolean renamedAgain)
            throws IOException {
        String other = nameIn(0, "other");
        String gone = nameIn(0, "gone");
        String last = renamedAgain ? nameIn(2048, "last") : B;
        cluster.create(other, 1);
        cluster.create(B, 2);
        cluster.move(B, 1);
        cluster.rename(B, gone, true);
        cluster.rename(other, B, true);
        cluster.move(B, 2);
        if (renamedAgain) {
            cluster.rename(B, last, true);
        }

        RecoveredGroups groups =
                cluster.recover(List.of(onlySnapshot(0), onlySnapshot(1), whole(2)));

        assertThat(next(groups))
                .isEqualTo(Map.of(last, RANGE + MARGIN + 1, gone, 2 * RANGE + MARGIN + 1));
        assertThat(groups.warnings()).isEmpty();
    }

    @Test
    void namesARenamedSequenceThatNoDirectoryHas() throws IOException {
        cluster.create(A, 1);
        int before = cluster.now();
        cluster.rename(A, B, true);

        RecoveredGroups groups =
                cluster.recover(List.of(whole(0), onlySnapshot(1), cluster.cut(2, 0, before)));

        assertThat(next(groups)).isEmpty();
        assertThat(groups.warnings()).singleElement().asString().contains(A, B, "create it again");
    }

    @Test
    void keepsBothNamesAndWarnsIfOnlyASnapshotShowsARename() throws IOException {
        cluster.create(A, 1);
        int before = cluster.now();
        cluster.rename(A, B, true);

        RecoveredGroups groups =
                cluster.recover(
                        List.of(
                                cluster.cut(0, 0, before),
                                cluster.cut(1, 0, before),
                                onlySnapshot(2)));

        assertThat(next(groups)).containsOnlyKeys(A, B);
        assertThat(groups.warnings()).singleElement().asString().contains("both names");
    }

    /** The source is frozen, and no log has the outcome; the name may have been taken. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void readsTheOutcomeOfARenameFromTheBalances(boolean taken) throws IOException {
        cluster.create(A, 1);
        if (taken) {
            cluster.create(B, 2);
        }
        int before = cluster.now();
        cluster.rename(A, B, true);

        RecoveredGroups groups =
                cluster.recover(
                        List.of(
                                cluster.cut(0, 0, before),
                                cluster.cut(1, 0, before + 2),
                                onlySnapshot(2)));

        assertThat(next(groups))
                .isEqualTo(
                        taken
                                ? Map.of(A, RANGE + MARGIN + 1, B, 2 * RANGE + MARGIN + 1)
                                : Map.of(B, RANGE + MARGIN + 1));
        assertThat(groups.warnings()).isEmpty();
    }

    @Test
    void replacesTheSequenceThatALostEntryDroppedBeforeARenameToItsName() throws IOException {
        cluster.create(A, 1);
        cluster.create(B, 2);
        int before = cluster.now();
        cluster.drop(B);
        cluster.rename(A, B, true);

        RecoveredGroups groups =
                cluster.recover(List.of(whole(0), whole(1), cluster.cut(2, 0, before)));

        assertThat(next(groups)).isEqualTo(Map.of(B, 2 * RANGE + MARGIN + 1));
        assertThat(groups.warnings()).singleElement().asString().contains(B + " is replaced");
    }
}
