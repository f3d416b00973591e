package io.nextval.server.state;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.Objects.requireNonNull;

import io.nextval.server.command.AddGroupCommand;
import io.nextval.server.command.AdoptSlotsCommand;
import io.nextval.server.command.AssignSlotsCommand;
import io.nextval.server.command.Batch;
import io.nextval.server.command.BatchCodec;
import io.nextval.server.command.BeginTaskCommand;
import io.nextval.server.command.Command;
import io.nextval.server.command.CompleteTaskCommand;
import io.nextval.server.command.FinishTaskCommand;
import io.nextval.server.command.FreezeCommand;
import io.nextval.server.command.RegisterClientCommand;
import io.nextval.server.command.RememberDropsCommand;
import io.nextval.server.command.value.Task;
import io.nextval.server.state.memory.MemoryUsage;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.value.SlotRuns;
import io.nextval.server.state.value.Slots;
import io.nextval.server.state.view.SequenceInfo;
import io.nextval.server.state.view.TaskInfo;
import io.nextval.server.state.view.TransferExport;
import io.nextval.wire.SlotRun;
import io.nextval.wire.Ticket;

import org.jspecify.annotations.Nullable;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * A catalog and three groups with unrelated log times, a coordinator, and a network that loses and
 * delays messages. Beside them, one group that owns all slots executes each call once: whatever
 * moves, a client must get the answer that this reference gives.
 */
final class TransferWorld implements TransferProtocol.Groups<TransferWorld.Lost> {
    static final int GROUPS = 3;
    private static final long[] LOG_TIME_OFFSETS = {77, 1_000_000_000, 5_000_000, 0};
    private static final long WALL_MILLIS = 1_800_000_000_000L;
    private static final int CHUNK_BYTES = 400;

    /** The coordinator has crashed, or has not heard the answer. */
    static final class Lost extends Exception {
        private static final long serialVersionUID = 1L;
    }

    enum Fault {
        NONE,
        LOST_REQUEST,
        LOST_ANSWER,
        DELAYED_REQUEST,
        DUPLICATE,
        RESTART,
        SECOND_COORDINATOR,
        ABORT
    }

    final Random random;
    final GroupState[] groups = new GroupState[GROUPS + 1];
    final GroupState reference = GroupState.empty(1);

    /** Messages that arrive at some later time. */
    final List<Runnable> delayed = new ArrayList<>();

    /** The fault of the coordinator's n-th message. */
    IntFunction<Fault> faults = step -> Fault.NONE;

    /** Runs before each message of the coordinator. */
    Runnable meanwhile = () -> {};

    int steps;
    long now;
    private final long[] registrations = new long[GROUPS + 1];
    private final long referenceRegistration;
    private long calls;
    private long renamed;
    private boolean nested;

    TransferWorld(long seed) {
        random = new Random(seed);
        for (int group = 0; group <= GROUPS; group++) {
            groups[group] = GroupState.empty(group);
            registrations[group] =
                    registration(apply(group, new RegisterClientCommand(0, new UUID(1, 1))));
        }
        referenceRegistration =
                registration(onReference(new RegisterClientCommand(0, new UUID(1, 1))));
        onReference(new RememberDropsCommand());
        onReference(new AdoptSlotsCommand(0, 4095));
        apply(
                0,
                new AssignSlotsCommand(
                        List.of(new SlotRun(0, 2047, 1), new SlotRun(2048, 4095, 2))));
        for (SlotRun run : slots()) {
            apply(run.group(), new RememberDropsCommand());
            apply(run.group(), new AdoptSlotsCommand(run.firstSlot(), run.lastSlot()));
        }
        apply(0, new AddGroupCommand(3, List.of("n1")));
    }

    private static long registration(Answer answer) {
        return ((Answer.Registered) answer).registration();
    }

    List<SlotRun> slots() {
        return groups[0].slots();
    }

    int owner(String name) {
        return Slots.owner(slots(), Slots.of("public", name));
    }

    /** A new request id. The group keeps the answers of many earlier ones. */
    Ticket ticket(int group) {
        calls++;
        return new Ticket(registrations[group], calls, Math.max(1, calls - 1_000));
    }

    Ticket referenceTicket() {
        calls++;
        return new Ticket(referenceRegistration, calls, calls);
    }

    /** Applies a command as a log would carry it. A held answer names real time. */
    Answer apply(int group, Command command) {
        Answer answer = apply(groups[group], now + LOG_TIME_OFFSETS[group], command);
        if (group == 0) {
            renameReference();
        }
        return answer instanceof Answer.Held held
                ? new Answer.Held(held.untilLogMillis() - LOG_TIME_OFFSETS[group], held.answer())
                : answer;
    }

    Answer onReference(Command command) {
        return apply(reference, now, command);
    }

    private Answer apply(GroupState state, long logTime, Command command) {
        byte[] entry = BatchCodec.encode(new Batch(logTime, WALL_MILLIS + now, List.of(command)));
        return state.apply(BatchCodec.decode(ByteBuffer.wrap(entry))).get(0);
    }

    /** Runs a command without faults, at its owner and at the reference. */
    Answer run(String name, Function<Ticket, Command> command) {
        Answer answer = apply(owner(name), command.apply(ticket(owner(name))));
        assertAgrees(answer, onReference(command.apply(referenceTicket())));
        return answer;
    }

    /** An answer may be held for longer than the reference holds it, never for less. */
    static void assertAgrees(Answer answer, Answer expected) {
        assertThat(told(answer)).isEqualTo(told(expected));
        if (expected instanceof Answer.Held held) {
            assertThat(answer)
                    .as("an answer while drivers have blocks")
                    .isInstanceOf(Answer.Held.class);
            assertThat(((Answer.Held) answer).untilLogMillis())
                    .isGreaterThanOrEqualTo(held.untilLogMillis());
        }
    }

    static Answer told(Answer answer) {
        return answer instanceof Answer.Held held ? held.answer() : answer;
    }

    /** A rename takes effect when the catalog commits it. */
    private void renameReference() {
        TaskInfo task = groups[0].currentTask();
        if (task != null
                && task.commit()
                && task.id() > renamed
                && task.task() instanceof Task.RenameSequence rename) {
            renamed = task.id();
            Answer frozen = onReference(new FreezeCommand(task.id(), rename, 0));
            assertThat(((Answer.Prepared) frozen).finding().allowsTransfer()).isTrue();
            onReference(new FinishTaskCommand(task.id(), true));
        }
    }

    /** Starts a task, and returns its outcome once a coordinator has completed it. */
    Answer transfer(Task.Transfer transfer) {
        long id = begin(transfer);
        for (int round = 0; groups[0].currentTask() != null; round++) {
            assertThat(round).as("rounds of the coordinator").isLessThan(10_000);
            coordinate();
        }
        return requireNonNull(groups[0].taskOutcome(id));
    }

    long begin(Task task) {
        return ((Answer.Started) apply(0, new BeginTaskCommand(ticket(0), task))).taskId();
    }

    /** One step of a coordinator that knows only what the catalog says. */
    void coordinate() {
        TaskInfo task = groups[0].currentTask();
        if (task == null) {
            return;
        }
        var protocol = new TransferProtocol<>(this, task, slots());
        try {
            Command next =
                    !task.decided()
                            ? protocol.prepare(random.nextLong(), CHUNK_BYTES)
                            : protocol.finish() ? new CompleteTaskCommand(task.id()) : null;
            if (next != null) {
                submit(0, next);
            }
        } catch (Lost e) {
            now += 10; // the next coordinator starts from the logs
        }
    }

    @Override
    public Answer submit(int group, Command command) throws Lost {
        now++;
        meanwhile.run();
        Fault fault = nested ? Fault.NONE : faults.apply(steps++);
        if (fault == Fault.DELAYED_REQUEST || fault == Fault.DUPLICATE) {
            delayed.add(() -> apply(group, command));
        }
        TaskInfo task = groups[0].currentTask();
        if (fault == Fault.LOST_REQUEST || fault == Fault.DELAYED_REQUEST) {
            throw new Lost();
        } else if (fault == Fault.SECOND_COORDINATOR) {
            nested = true;
            IntStream.range(0, 1 + random.nextInt(2)).forEach(i -> coordinate());
            nested = false;
        } else if (fault == Fault.ABORT && task != null) {
            apply(0, new TransferProtocol<>(this, task, slots()).abort("a timeout"));
        }
        Answer answer = apply(group, command);
        if (fault == Fault.RESTART) {
            restart();
        }
        if (fault == Fault.LOST_ANSWER || fault == Fault.RESTART) {
            throw new Lost();
        }
        return group == 0 ? answer : StepAnswers.decode(StepAnswers.encode(answer));
    }

    @Override
    public @Nullable TransferExport export(int group, long task) {
        assertThat(exported(GroupState.restore(groups[group].snapshot()), task))
                .as("replicas compare their exports, also after a restart")
                .isEqualTo(exported(groups[group], task));
        return groups[group].export(task);
    }

    private static byte[] exported(GroupState state, long task) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (TransferExport export = state.export(task)) {
            if (export != null) {
                export.writeTo(CHUNK_BYTES, (chunk, last) -> bytes.writeBytes(chunk));
            }
        }
        return bytes.toByteArray();
    }

    /** Every group starts again from its snapshot. */
    void restart() {
        for (int group = 0; group <= GROUPS; group++) {
            byte[] snapshot = groups[group].snapshot();
            GroupState restored = GroupState.restore(snapshot);
            assertThat(restored.snapshot()).isEqualTo(snapshot);
            assertThat(restored.memory().usage()).isEqualTo(groups[group].memory().usage());
            groups[group] = restored;
        }
    }

    /** Once no task is open, the groups together hold what the reference holds, and no more. */
    void assertSettled() {
        while (!delayed.isEmpty()) {
            delayed.remove(random.nextInt(delayed.size())).run();
        }
        List<SlotRun> owned = new ArrayList<>();
        List<String> contents = new ArrayList<>();
        long balance = 0;
        long accountBytes = 0;
        for (int group = 1; group <= GROUPS; group++) {
            GroupState state = groups[group];
            assertThat(state.lockingTask()).isZero();
            assertThat(state.memory().usage().bytes(MemoryUsage.Kind.TRANSFERS)).isZero();
            owned.addAll(state.ownedSlots());
            contents.addAll(contents(state));
            balance += state.transferBalance();
            accountBytes += state.memory().usage().bytes(MemoryUsage.Kind.ACCOUNTS);
        }
        assertThat(SlotRuns.sorted(owned)).isEqualTo(slots());
        assertThat(contents).containsExactlyInAnyOrderElementsOf(contents(reference));
        assertThat(accountBytes)
                .isEqualTo(reference.memory().usage().bytes(MemoryUsage.Kind.ACCOUNTS));
        assertThat(balance).isZero();
        restart();
    }

    private static List<String> contents(GroupState state) {
        List<String> contents = new ArrayList<>();
        for (SequenceInfo info : state.sequenceInfos()) {
            contents.add(
                    Arrays.asList(
                                    info.id(),
                                    info.name(),
                                    info.definition(),
                                    info.lastValue(),
                                    info.isCalled(),
                                    info.epoch(),
                                    info.comment(),
                                    info.owner(),
                                    info.grants(),
                                    info.sequenceUsage())
                            .toString());
        }
        return contents;
    }
}
