package io.nextval.server.cli.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.cli.backup.SequenceChanges;
import io.nextval.server.cli.backup.position.MarginRule;
import io.nextval.server.cli.documents.source.DocumentSources;
import io.nextval.server.cli.documents.source.PositionSources;
import io.nextval.server.command.AddGroupCommand;
import io.nextval.server.command.AdoptSlotsCommand;
import io.nextval.server.command.AssignSlotsCommand;
import io.nextval.server.command.Batch;
import io.nextval.server.command.BeginMoveCommand;
import io.nextval.server.command.BeginTaskCommand;
import io.nextval.server.command.Command;
import io.nextval.server.command.CompleteTaskCommand;
import io.nextval.server.command.CreateSequenceCommand;
import io.nextval.server.command.DecideTaskCommand;
import io.nextval.server.command.DropSequenceCommand;
import io.nextval.server.command.NumberForCommand;
import io.nextval.server.command.RegisterClientCommand;
import io.nextval.server.command.SetValueCommand;
import io.nextval.server.command.value.NodeRecord;
import io.nextval.server.command.value.Target;
import io.nextval.server.command.value.Task;
import io.nextval.server.consensus.raft.LogEnd;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.TestDefinitions;
import io.nextval.server.state.TransferProtocol;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.value.Slots;
import io.nextval.server.state.view.SequenceInfo;
import io.nextval.server.state.view.TaskInfo;
import io.nextval.server.state.view.TransferExport;
import io.nextval.sql.model.DataType;
import io.nextval.sql.model.Numbering;
import io.nextval.sql.model.SequenceDefinition;
import io.nextval.wire.SlotRun;
import io.nextval.wire.Ticket;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Real group states that record their logs, so that a test can recover from any part of them.
 * Sequence number n starts at n million, so its position identifies it under any name.
 */
final class RecordedCluster implements TransferProtocol.Groups<RuntimeException> {
    static final long RANGE = 1_000_000;
    static final long MARGIN = 1_000;
    static final String SCHEMA = "public";

    private static final int CHUNK_BYTES = 300;

    /**
     * The part of a group's log that a survivor has.
     *
     * @param snapshot how many entries are only in its snapshot
     * @param end how many entries it has in all
     */
    record Cut(int snapshot, int end) {}

    /** An entry, and the last number of each sequence that the group shows after it. */
    private record Entry(Batch batch, Map<Long, Long> shown) {}

    private final List<GroupState> states = new ArrayList<>();
    private final List<List<Entry>> logs = new ArrayList<>();
    private final List<Long> registrations = new ArrayList<>();

    /** The length of every log after each entry of any of them. */
    private final List<List<Integer>> moments = new ArrayList<>();

    private final Map<Long, String> keys = new TreeMap<>();
    private Map<Long, Long> exported = Map.of();
    private long calls;

    /** Starts with a catalog and two groups. */
    RecordedCluster() {
        for (int group = 0; group <= 2; group++) {
            open();
        }
        submit(
                0,
                new AssignSlotsCommand(
                        List.of(new SlotRun(0, 2047, 1), new SlotRun(2048, 4095, 2))));
        submit(1, new AdoptSlotsCommand(0, 2047));
        submit(2, new AdoptSlotsCommand(2048, 4095));
    }

    private void open() {
        int group = states.size();
        states.add(GroupState.empty(group));
        logs.add(new ArrayList<>());
        Answer answer = submit(group, new RegisterClientCommand(0, new UUID(1, group)));
        registrations.add(((Answer.Registered) answer).registration());
    }

    void addGroup() {
        submit(0, new AddGroupCommand(states.size(), List.of("n1")));
        open();
    }

    /** How many sequencer groups there are. */
    int groups() {
        return states.size() - 1;
    }

    @Override
    public Answer submit(int group, Command command) {
        GroupState state = states.get(group);
        Batch batch = new Batch(moments.size(), 1_700_000_000_000L, List.of(command));
        Answer answer = state.apply(batch).get(0);
        Map<Long, Long> shown = positions(state.sequenceInfos().stream());
        if (state.sequences().transfers().hasCompleteCopy()) {
            shown.putAll(exported);
        }
        logs.get(group).add(new Entry(batch, shown));
        moments.add(logs.stream().map(List::size).toList());
        return answer;
    }

    private static Map<Long, Long> positions(Stream<SequenceInfo> sequences) {
        Map<Long, Long> positions = new TreeMap<>();
        sequences.forEach(info -> positions.put(info.lastValue() / RANGE, info.lastValue()));
        return positions;
    }

    @Override
    public @Nullable TransferExport export(int group, long task) {
        GroupState source = states.get(group);
        Task.Transfer transfer = Objects.requireNonNull(source.sequences().transfers().current());
        exported = positions(source.sequenceInfos().stream().filter(info -> takes(transfer, info)));
        return source.export(task);
    }

    private static boolean takes(Task.Transfer transfer, SequenceInfo info) {
        return transfer instanceof Task.MoveSlots move
                ? move.has(slot(info.name()))
                : ((Task.RenameSequence) transfer).from().name().equals(info.name());
    }

    static int slot(String name) {
        return Slots.of(SCHEMA, name);
    }

    List<SlotRun> slots() {
        return states.get(0).slots();
    }

    int owner(String name) {
        return Slots.owner(slots(), slot(name));
    }

    private Ticket ticket(int group) {
        calls++;
        return new Ticket(registrations.get(group), calls, calls);
    }

    /** Creates a sequence with accounts, and draws its first number. */
    void create(String name, long number) {
        SequenceDefinition definition =
                TestDefinitions.of(
                        DataType.BIGINT,
                        number * RANGE,
                        1,
                        1,
                        Long.MAX_VALUE,
                        false,
                        1,
                        true,
                        SequenceDefinition.KEEP_KEYS_SECONDS,
                        true,
                        Numbering.NONE);
        create(name, definition);
        draw(name);
    }

    void create(String name, SequenceDefinition definition) {
        int group = owner(name);
        assertThat(
                        submit(
                                group,
                                new CreateSequenceCommand(
                                        ticket(group), SCHEMA, name, definition, false, 0)))
                .isInstanceOf(Answer.Done.class);
    }

    void drop(String name) {
        int group = owner(name);
        submit(group, new DropSequenceCommand(ticket(group), SCHEMA, name, false));
    }

    void setval(String name, long value) {
        int group = owner(name);
        assertThat(submit(group, new SetValueCommand(ticket(group), SCHEMA, name, value, true)))
                .isInstanceOf(Answer.Granted.class);
    }

    /** Draws with a new key, if the sequence exists. */
    void draw(String name) {
        String key = "key-" + keys.size();
        if (submit(owner(name), new NumberForCommand(0, true, SCHEMA, name, key, false))
                instanceof Answer.Granted granted) {
            keys.put(granted.first(), key);
        }
    }

    /** The key of a number that was drawn. */
    String key(long number) {
        return Objects.requireNonNull(keys.get(number));
    }

    void move(Task.MoveSlots move, boolean commit) {
        submit(0, new BeginMoveCommand(move));
        finishTransfer(commit);
    }

    /** Moves the slot of a name to another group. */
    void move(String name, int to) {
        move(new Task.MoveSlots(slot(name), slot(name), owner(name), to), true);
    }

    void rename(String from, String to, boolean commit) {
        Task task =
                new Task.RenameSequence(
                        new Target(SCHEMA, from), new Target(SCHEMA, to), 0, false, false);
        submit(0, new BeginTaskCommand(ticket(0), task));
        finishTransfer(commit);
    }

    private void finishTransfer(boolean commit) {
        TransferProtocol<RuntimeException> protocol = protocol();
        DecideTaskCommand decide = Objects.requireNonNull(protocol.prepare(1, CHUNK_BYTES));
        submit(0, commit ? decide : protocol.abort("the test aborts it"));
        assertThat(protocol().finish()).isTrue();
        submit(0, new CompleteTaskCommand(task().id()));
    }

    private TransferProtocol<RuntimeException> protocol() {
        return new TransferProtocol<>(this, task(), slots());
    }

    private TaskInfo task() {
        return Objects.requireNonNull(states.get(0).currentTask());
    }

    /** How many entries all groups have applied. */
    int now() {
        return moments.size();
    }

    /** A group's log up to one moment, with a snapshot from an earlier one; 0 for no snapshot. */
    Cut cut(int group, int snapshotMoment, int endMoment) {
        return new Cut(length(group, snapshotMoment), length(group, endMoment));
    }

    private int length(int group, int moment) {
        List<Integer> lengths = moment == 0 ? List.of() : moments.get(moment - 1);
        return group < lengths.size() ? lengths.get(group) : 0;
    }

    /** The furthest number of each sequence that these parts of the logs show. */
    Map<Long, Long> shown(List<Cut> cuts) {
        Map<Long, Long> furthest = new TreeMap<>();
        for (int group = 0; group < cuts.size(); group++) {
            Cut cut = cuts.get(group);
            for (Entry entry :
                    logs.get(group).subList(Math.max(0, cut.snapshot() - 1), cut.end())) {
                entry.shown().forEach((number, last) -> furthest.merge(number, last, Math::max));
            }
        }
        return furthest;
    }

    /** A group's state after some entries, as a snapshot keeps it. */
    GroupState state(int group, int entries) {
        GroupState state = GroupState.empty(group);
        logs.get(group).subList(0, entries).forEach(entry -> state.apply(entry.batch()));
        return GroupState.restore(state.snapshot());
    }

    /** Recovers from these parts of the logs, the catalog's first. */
    RecoveredGroups recover(List<Cut> cuts, GroupState... older) throws IOException {
        TransferHistory history = new TransferHistory();
        List<Replay> replays = new ArrayList<>();
        for (Cut cut : cuts) {
            int group = replays.size();
            Replay.Log log =
                    (snapshot, entries) -> {
                        snapshot.accept(state(group, cut.snapshot()));
                        logs.get(group)
                                .subList(cut.snapshot(), cut.end())
                                .forEach(entry -> entries.accept(entry.batch()));
                        return new LogEnd(1, cut.end());
                    };
            replays.add(Replay.of(log, group, history));
        }
        NodeRecord survivor = new NodeRecord("n1", new UUID(2, 2), "db1:7651", "db1", 0, "");
        return new RecoveredGroups(
                replays,
                List.of(older),
                history,
                survivor,
                new RecoveredMargins(
                        new PositionSources(DocumentSources.NONE, null, MarginRule.exactly(MARGIN)),
                        Map.of(),
                        Instant.EPOCH,
                        true),
                new SequenceChanges());
    }
}
