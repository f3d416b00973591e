package io.nextval.server.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.command.Command;
import io.nextval.server.command.CompleteTaskCommand;
import io.nextval.server.command.DecideTaskCommand;
import io.nextval.server.command.value.Finding;
import io.nextval.server.command.value.NewSequence;
import io.nextval.server.command.value.Target;
import io.nextval.server.command.value.Task;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.value.Answers;
import io.nextval.server.state.view.TaskInfo;
import io.nextval.wire.SlotRun;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;

/**
 * Creates several sequences in two groups. Whichever nodes crash, and however the steps of two
 * coordinators interleave, exactly the sequences before the first failing one are created.
 */
@Timeout(120)
class CreationTaskTest {
    private static final int STEPS = 12;
    private static final List<SlotRun> SLOTS =
            List.of(new SlotRun(0, 2047, 1), new SlotRun(2048, 4095, 2));
    private static final List<String> LEFT = namesIn(1);
    private static final List<String> RIGHT = namesIn(2);
    private static final String THERE = RIGHT.get(3);

    /** The last two names follow an existing sequence, and belong to different groups. */
    private static final List<String> ASKED =
            List.of(LEFT.get(0), RIGHT.get(0), LEFT.get(1), THERE, LEFT.get(2), RIGHT.get(1));

    private static final int CREATED = ASKED.indexOf(THERE);

    /** A coordinator that applies the commands of {@link TaskCommands}, one log entry at a time. */
    private static final class Node {
        private final TaskWorld world;
        private final Deque<Map.Entry<Integer, Command>> left = new ArrayDeque<>();
        private final List<Finding> findings = new ArrayList<>();
        private @Nullable TaskInfo task;

        Node(TaskWorld world) {
            this.world = world;
        }

        void step() {
            TaskInfo now = task;
            if (now == null) {
                now = world.current();
                if (now == null) {
                    return;
                }
                task = now;
                findings.clear();
                left.clear();
                left.addAll(
                        (now.decided()
                                        ? TaskCommands.finishCommands(now, SLOTS)
                                        : TaskCommands.prepareCommands(now, SLOTS))
                                .entrySet());
            }
            Map.Entry<Integer, Command> next = left.poll();
            if (next == null) {
                world.catalog(
                        now.decided()
                                ? new CompleteTaskCommand(now.id())
                                : new DecideTaskCommand(now.id(), findings));
                task = null;
                return;
            }
            byte[] sent = StepAnswers.encode(world.group(next.getKey(), next.getValue()));
            Answer answer = StepAnswers.decode(sent);
            if (answer instanceof Answer.Prepared prepared) {
                findings.add(prepared.finding());
            } else if (!(answer instanceof Answer.Done)) {
                task = null; // the other coordinator is ahead
            }
        }
    }

    private static TaskWorld world() {
        TaskWorld world = TaskWorld.empty();
        assertThat(world.create("public", THERE, 0)).isEqualTo(Answers.DONE);
        return world;
    }

    private static Task task(List<String> names, long schemaId) {
        return new Task.CreateSequences(
                0,
                names.stream()
                        .map(n -> new Target("public", n))
                        .map(t -> new NewSequence(t, schemaId, Requests.plain()))
                        .toList());
    }

    private static void finish(TaskWorld world) {
        Node last = new Node(world);
        for (int steps = 0; world.current() != null; steps++) {
            assertThat(steps).as("steps").isLessThan(30);
            last.step();
        }
    }

    private static void assertEnd(TaskWorld world, long task) {
        assertThat(world.outcome(task)).isEqualTo(new Answer.Created(CREATED));
        for (String name : ASKED) {
            boolean there = ASKED.indexOf(name) <= CREATED;
            assertThat(world.exists("public", name)).as(name).isEqualTo(there);
            Answer again = world.create("public", name, 0);
            assertThat(again instanceof Answer.Rejected).as("%s: %s", name, again).isEqualTo(there);
            assertThat(world.next("public", name)).isInstanceOf(Answer.Granted.class);
        }
    }

    @Test
    void createsTheSequencesBeforeTheFirstExistingOneDespiteCrashes() {
        for (int first = 0; first <= STEPS; first++) {
            for (int second = 0; second <= STEPS; second++) {
                TaskWorld world = world();
                long task = world.start(task(ASKED, 0));
                for (int died : new int[] {first, second}) {
                    Node node = new Node(world);
                    for (int i = 0; i < died; i++) {
                        node.step();
                    }
                    world = world.copy(); // everything restarts from snapshots
                }
                finish(world);
                assertEnd(world, task);
            }
        }
    }

    /** A client that can draw from one sequence never finds an earlier one missing. */
    @Test
    void createsTheSameInEveryOrderOfTheStepsOfTwoNodes() {
        for (int order = 0; order < 1 << STEPS; order++) {
            TaskWorld world = world();
            long task = world.start(task(ASKED, 0));
            Node[] nodes = {new Node(world), new Node(world)};
            for (int step = 0; step < STEPS; step++) {
                nodes[(order >> step) & 1].step();
                if (order % 64 == 0) {
                    assertNoneIsMissingBeforeOneThatServes(world.copy());
                }
            }
            finish(world);
            assertEnd(world, task);
        }
    }

    private static void assertNoneIsMissingBeforeOneThatServes(TaskWorld world) {
        boolean served = false;
        for (int i = CREATED - 1; i >= 0; i--) {
            Answer next = world.next("public", ASKED.get(i));
            served |= next instanceof Answer.Granted;
            assertThat(served && next instanceof Answer.Rejected).as("%s", next).isFalse();
        }
    }

    @Test
    void createsNothingInASchemaThatIsGoneNorTheSameNameTwice() {
        TaskWorld world = world();
        long gone = world.start(task(ASKED, 7));
        assertThat(world.outcome(gone)).isEqualTo(new Answer.Created(0));
        long twice = world.start(task(List.of(LEFT.get(0), LEFT.get(0), RIGHT.get(0)), 0));
        finish(world);
        assertThat(world.outcome(twice)).isEqualTo(new Answer.Created(1));
        assertThat(world.exists("public", RIGHT.get(0))).isFalse();
    }

    private static List<String> namesIn(int group) {
        List<String> names = new ArrayList<>();
        for (int i = 0; names.size() < 4; i++) {
            if (TaskWorld.groupOf("public", "s" + i) == group) {
                names.add("s" + i);
            }
        }
        return names;
    }
}
