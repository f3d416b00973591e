package io.nextval.server.command.value;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.List;
import java.util.function.Function;

/** Each task uses the fields of a finding as the logs of released versions do. */
@Timeout(30)
final class TaskFindingTest {
    private static final List<Target> NONE = List.of();
    private static final List<Target> A = List.of(new Target("public", "a"));
    private static final List<Target> B = List.of(new Target("public", "b"));
    private static final List<Target> C = List.of(new Target("public", "c"));

    @Test
    void drops() {
        assertStoredAs(
                new TaskFinding.DropSequences(A, B, 7, "p"),
                new Finding(1, A, B, 7, NONE, "p"),
                TaskFinding.DropSequences::of);
        assertStoredAs(
                new TaskFinding.DropSchemas(9, A, 7, "p"),
                new Finding(9, A, NONE, 7, NONE, "p"),
                TaskFinding.DropSchemas::of);
    }

    @Test
    void grants() {
        assertStoredAs(
                new TaskFinding.GrantOnSequences(A, B, C, 7, "full"),
                new Finding(1, A, B, 7, C, "full"),
                TaskFinding.GrantOnSequences::of);
        assertStoredAs(
                new TaskFinding.GrantInSchemas(9, A, B, 7, "full"),
                new Finding(9, A, B, 7, NONE, "full"),
                TaskFinding.GrantInSchemas::of);
    }

    @Test
    void creations() {
        assertStoredAs(
                new TaskFinding.CreateSequences(A, 7),
                new Finding(1, A, NONE, 7, NONE, ""),
                TaskFinding.CreateSequences::of);
    }

    @Test
    void transfers() {
        assertStoredAs(
                new TaskFinding.MoveSlots(9, ""), Finding.copied(9, 0), TaskFinding.MoveSlots::of);
        assertStoredAs(
                new TaskFinding.MoveSlots(0, "no"),
                Finding.refusal("no"),
                TaskFinding.MoveSlots::of);
        assertStoredAs(
                new TaskFinding.RenameSequence(A, B, C, 7, "no"),
                new Finding(1, A, B, 7, C, "no"),
                TaskFinding.RenameSequence::of);
        assertThat(Finding.copied(9, 7)).isEqualTo(new Finding(9, NONE, NONE, 7, NONE, ""));
    }

    private static void assertStoredAs(
            TaskFinding view, Finding stored, Function<Finding, TaskFinding> read) {
        assertThat(view.stored()).isEqualTo(stored);
        assertThat(read.apply(stored)).isEqualTo(view);
    }
}
