package io.nextval.server.state.model;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.Objects.requireNonNull;

import io.nextval.server.command.AdoptSlotsCommand;
import io.nextval.server.command.AsUserCommand;
import io.nextval.server.command.AssignSlotsCommand;
import io.nextval.server.command.Batch;
import io.nextval.server.command.BatchCodec;
import io.nextval.server.command.BeginMoveCommand;
import io.nextval.server.command.BeginTaskCommand;
import io.nextval.server.command.CheckSequencesCommand;
import io.nextval.server.command.ClusterVersion;
import io.nextval.server.command.Command;
import io.nextval.server.command.CommandTag;
import io.nextval.server.command.CompleteTaskCommand;
import io.nextval.server.command.CounterKeyCommand;
import io.nextval.server.command.CreateStepCommand;
import io.nextval.server.command.CreateUserCommand;
import io.nextval.server.command.DecideTaskCommand;
import io.nextval.server.command.FinishTaskCommand;
import io.nextval.server.command.ForDatabaseCommand;
import io.nextval.server.command.OnCounterCommand;
import io.nextval.server.command.PrepareTaskCommand;
import io.nextval.server.command.RegisterClientCommand;
import io.nextval.server.command.RememberDropsCommand;
import io.nextval.server.command.SetClusterVersionCommand;
import io.nextval.server.command.value.Finding;
import io.nextval.server.command.value.Target;
import io.nextval.server.command.value.Task;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.TransferProtocol;
import io.nextval.server.state.sequences.commands.DueSummaries;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.value.Slots;
import io.nextval.server.state.view.CounterInfo;
import io.nextval.server.state.view.SequenceInfo;
import io.nextval.server.state.view.TaskInfo;
import io.nextval.server.state.view.TransferExport;
import io.nextval.wire.SlotRun;
import io.nextval.wire.Ticket;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;

/** A catalog and two sequencer groups, with a coordinator of tasks that never fails. */
public final class ModelCluster implements TransferProtocol.Groups<RuntimeException> {

    public static final int GROUPS = 2;

    /** The users have the ids 1 to this one. */
    static final int USERS = 3;

    private static final long WALL_MILLIS = 1_780_000_000_000L;
    private static final int CHUNK_BYTES = 300;

    private final GroupState[] groups = new GroupState[GROUPS + 1];
    private final long[] registrations = new long[GROUPS + 1];
    private final Set<CommandTag> tags = EnumSet.noneOf(CommandTag.class);
    private final List<Entry> log = new ArrayList<>();
    private long calls;
    private int transfers;
    private long nowMillis = 1_000;

    /** A log entry of a group. */
    public record Entry(int group, Batch batch) {}

    ModelCluster() {
        for (int group = 0; group <= GROUPS; group++) {
            groups[group] = GroupState.empty(group);
            Answer answer = submit(group, new RegisterClientCommand(0, new UUID(1, 1)));
            registrations[group] = ((Answer.Registered) answer).registration();
        }
        submit(
                0,
                new AssignSlotsCommand(
                        List.of(new SlotRun(0, 2047, 1), new SlotRun(2048, 4095, 2))));
        for (SlotRun run : groups[0].slots()) {
            submit(run.group(), new RememberDropsCommand());
            submit(run.group(), new AdoptSlotsCommand(run.firstSlot(), run.lastSlot()));
        }
        for (int user = 1; user <= USERS; user++) {
            submit(0, new CreateUserCommand(ticket(0), "user" + user, false, null));
        }
    }

    /** The state of a group; 0 is the catalog. */
    public GroupState group(int group) {
        return groups[group];
    }

    /** The group that has a name of the schema public. */
    public int owner(String name) {
        return Slots.owner(groups[0].slots(), Slots.of("public", name));
    }

    public @Nullable SequenceInfo info(String name) {
        return groups[owner(name)].sequenceInfo("public", name);
    }

    /** The counters of a sequence; none if it has no series and needs no dates. */
    public List<CounterInfo> counters(String name) {
        List<CounterInfo> all = new ArrayList<>();
        groups[owner(name)]
                .sequenceList()
                .counters(each -> each.name().equals(name))
                .forEach(list -> list.from(0).forEachRemaining(all::add));
        return all;
    }

    /** The commands that were applied, wrapped ones included. */
    public Set<CommandTag> tags() {
        return tags;
    }

    /** The entries of all groups, in the order in which they were applied. */
    public List<Entry> log() {
        return log;
    }

    long nowMillis() {
        return nowMillis;
    }

    long wallMillis() {
        return WALL_MILLIS + nowMillis;
    }

    /** How many renames and slot moves were begun. */
    int transfers() {
        return transfers;
    }

    void pass(long millis) {
        nowMillis += millis;
    }

    /** A new request id. */
    public Ticket ticket(int group) {
        calls++;
        return new Ticket(registrations[group], calls, calls);
    }

    /** Runs a command in the group that has the name; a held answer is given at once. */
    public Answer run(String name, Function<Ticket, Command> command) {
        return submit(owner(name), command.apply(ticket(owner(name))));
    }

    /** Applies a command as a log carries it. The log times of the groups differ. */
    @Override
    public Answer submit(int group, Command command) {
        for (Command each = command; each != null; each = wrapped(each)) {
            tags.add(each.tag());
        }
        Batch batch = new Batch(nowMillis + group * 7_777_777L, wallMillis(), List.of(command));
        log.add(new Entry(group, batch));
        byte[] entry = BatchCodec.encode(batch);
        Answer answer = groups[group].apply(BatchCodec.decode(ByteBuffer.wrap(entry))).get(0);
        return answer instanceof Answer.Held held ? held.answer() : answer;
    }

    /** The command inside another one; null if there is none. */
    static @Nullable Command wrapped(Command command) {
        if (command instanceof AsUserCommand outer) {
            return outer.command();
        } else if (command instanceof OnCounterCommand outer) {
            return outer.command();
        } else if (command instanceof CounterKeyCommand outer) {
            return outer.command();
        }
        return command instanceof ForDatabaseCommand outer ? outer.command() : null;
    }

    @Override
    public @Nullable TransferExport export(int group, long task) {
        return groups[group].export(task);
    }

    /** Makes every group enforce the invariants. */
    public void check() {
        check(ClusterVersion.CURRENT);
    }

    void check(int version) {
        // Either command does that in a sequencer group.
        submit(0, new SetClusterVersionCommand(version));
        submit(1, new SetClusterVersionCommand(version));
        submit(2, new CheckSequencesCommand());
    }

    /** Starts a group again from its snapshot, which must read back as the same state. */
    public void restart(int group) {
        byte[] snapshot = groups[group].snapshot();
        GroupState restored = GroupState.restore(snapshot);
        assertThat(restored.snapshot())
                .as("the snapshot of the restored state")
                .isEqualTo(snapshot);
        assertThat(restored.memory().usage())
                .as("memory after a restart")
                .isEqualTo(groups[group].memory().usage());
        groups[group] = restored;
    }

    /** Applies the summaries that a leader finds due for a sequence. */
    void summarize(String name) {
        long id = requireNonNull(info(name)).id();
        int group = owner(name);
        new DueSummaries()
                .find(groups[group].sequences().view(), wallMillis()).stream()
                        .filter(command -> command.sequenceId() == id)
                        .forEach(command -> submit(group, command));
    }

    /** Moves the slot of a name to the other group; returns whether that was committed. */
    public boolean move(String name) {
        int slot = Slots.of("public", name);
        int from = owner(name);
        return complete(
                new BeginMoveCommand(new Task.MoveSlots(slot, slot, from, from % GROUPS + 1)));
    }

    /** Renames a sequence; returns whether that was committed. */
    public boolean rename(String from, String to) {
        return complete(
                new BeginTaskCommand(
                        ticket(0),
                        new Task.RenameSequence(
                                new Target("public", from),
                                new Target("public", to),
                                0,
                                false,
                                false)));
    }

    /** Starts a task and takes it through all groups; returns whether it was committed. */
    boolean complete(Command begin) {
        submit(0, begin);
        TaskInfo task = groups[0].currentTask();
        if (task == null) {
            return false;
        }
        if (!task.decided()) {
            submit(0, task.task() instanceof Task.Transfer ? prepareTransfer(task) : prepare(task));
        }
        TaskInfo decided = requireNonNull(groups[0].currentTask());
        if (task.task() instanceof Task.Transfer) {
            assertThat(new TransferProtocol<>(this, decided, groups[0].slots()).finish()).isTrue();
        } else {
            for (int group = 1; group <= GROUPS; group++) {
                submit(
                        group,
                        task.task() instanceof Task.CreateSequences create && decided.commit()
                                ? creation(task, create, group).finished()
                                : new FinishTaskCommand(task.id(), decided.commit()));
            }
        }
        submit(0, new CompleteTaskCommand(task.id()));
        return decided.commit();
    }

    /**
     * A target that lacks memory waits for a larger share of the budget, which never grows here.
     */
    private Command prepareTransfer(TaskInfo task) {
        transfers++;
        var protocol = new TransferProtocol<>(this, task, groups[0].slots());
        DecideTaskCommand decide = protocol.prepare(calls, CHUNK_BYTES);
        assertThat(String.valueOf(decide)).doesNotContain("cannot read the copy");
        return decide == null ? protocol.abort("a timeout") : decide;
    }

    private Command prepare(TaskInfo task) {
        List<Finding> findings = new ArrayList<>();
        for (int group = 1; group <= GROUPS; group++) {
            int here = group;
            List<Target> named =
                    task.task().namedSequences().stream()
                            .filter(target -> owner(target.name()) == here)
                            .toList();
            Command step =
                    task.task() instanceof Task.CreateSequences create
                            ? creation(task, create, group)
                            : new PrepareTaskCommand(
                                    task.id(),
                                    named,
                                    task.schemas(),
                                    task.userId(),
                                    task.task().grant());
            findings.add(((Answer.Prepared) submit(group, step)).finding());
        }
        return new DecideTaskCommand(task.id(), findings);
    }

    private CreateStepCommand creation(TaskInfo task, Task.CreateSequences create, int group) {
        return new CreateStepCommand(
                task.id(),
                false,
                create.owner(),
                create.sequences().stream()
                        .filter(one -> owner(one.target().name()) == group)
                        .toList());
    }
}
