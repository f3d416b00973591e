package io.nextval.server.state;

import io.nextval.server.command.Batch;
import io.nextval.server.command.ClusterVersion;
import io.nextval.server.command.Command;
import io.nextval.server.command.Feature;
import io.nextval.server.command.value.CounterChoice;
import io.nextval.server.command.value.NodeRecord;
import io.nextval.server.command.value.Replicas;
import io.nextval.server.command.value.Task;
import io.nextval.server.state.catalog.Catalog;
import io.nextval.server.state.clients.ClientRecord;
import io.nextval.server.state.clients.ClientRefusals;
import io.nextval.server.state.clients.ClientTable;
import io.nextval.server.state.clients.SecretNumber;
import io.nextval.server.state.sequences.CounterAccess;
import io.nextval.server.state.sequences.Locks;
import io.nextval.server.state.sequences.Sequence;
import io.nextval.server.state.sequences.SequenceTable;
import io.nextval.server.state.sequences.commands.PositionCommands;
import io.nextval.server.state.sequences.commands.SequenceCommands;
import io.nextval.server.state.sequences.reads.CounterReads;
import io.nextval.server.state.sequences.reads.ListedSequences;
import io.nextval.server.state.sequences.reads.OrderedReads;
import io.nextval.server.state.sequences.reads.SequenceListing;
import io.nextval.server.state.sequences.tasks.OfflineTransfers;
import io.nextval.server.state.sequences.tasks.TaskSteps;
import io.nextval.server.state.sequences.tasks.TransferWriter;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.value.Answers;
import io.nextval.server.state.value.BrokenStateException;
import io.nextval.server.state.value.Refusals;
import io.nextval.server.state.value.SequenceName;
import io.nextval.server.state.view.CounterReader;
import io.nextval.server.state.view.DamagedSequence;
import io.nextval.server.state.view.DumpedKeys;
import io.nextval.server.state.view.GroupSize;
import io.nextval.server.state.view.KnownNode;
import io.nextval.server.state.view.OrderedReader;
import io.nextval.server.state.view.PlacementInfo;
import io.nextval.server.state.view.SchemaInfo;
import io.nextval.server.state.view.SequenceInfo;
import io.nextval.server.state.view.SequenceList;
import io.nextval.server.state.view.TaskInfo;
import io.nextval.server.state.view.TransferExport;
import io.nextval.server.state.view.UserInfo;
import io.nextval.wire.SlotRun;
import io.nextval.wire.Ticket;
import io.nextval.wire.codec.ByteReader;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;

/**
 * The replicated state of one group: a pure function of the entries that were applied to it. Used
 * by the one thread that applies the group's log, except for the methods that are marked as
 * thread-safe. An exception from {@link #apply} means that the state is broken, and must stop the
 * node.
 *
 * <p><b>Exactly once.</b> The first command with a request id is executed, and its answer is stored
 * until the client acknowledges it. Every later command with that id gets the same answer and
 * changes nothing. Forgetting an answer that is requested again could break this. An answer is
 * forgotten in two cases. Either the client has acknowledged it; the request id is then refused
 * with NV003. Or the client session has been idle for longer than any client retries; the session
 * is then unknown for good, see {@link SecretNumber}. In neither case is a command executed twice.
 *
 * <p>{@link Answer.Busy} and {@link Answer.NeedsDate} are not stored: the client retries with the
 * same request id, and the first attempt that gets another answer counts. After {@link
 * Answer.Moved}, the client asks the slot's owner with a new request id. A group that takes part in
 * transfers stores that answer, because the slot may arrive before a delayed copy of the request.
 */
public final class GroupState implements OfflineTransfers.Group {
    /** The number of the catalog group. */
    public static final int CATALOG_GROUP = 0;

    private final int group;
    private final Catalog catalog = new Catalog();
    private final Locks locks = new Locks();
    private final SequenceTable sequences;

    private final CommandApplier applier;
    private final TaskSteps steps;
    private final ClientTable clients = new ClientTable();
    private final GroupMemory memory;
    private volatile long logTimeMillis;
    private volatile long appliedEntries;
    private volatile int keyCount;

    public GroupState(int group, long logTimeMillis, long appliedEntries) {
        this.group = group;
        this.logTimeMillis = logTimeMillis;
        this.appliedEntries = appliedEntries;
        sequences = new SequenceTable(group, locks);
        SequenceCommands commands = new SequenceCommands(sequences, locks);

        steps = new TaskSteps(sequences, locks);
        memory = new GroupMemory(catalog, sequences, clients);
        applier = new CommandApplier(group, catalog, sequences, commands, steps, clients, memory);
        publishSizes();
    }

    /** The state of a group before its first entry. */
    public static GroupState empty(int group) {
        return new GroupState(group, 0, 0);
    }

    /**
     * Reads a state from its snapshot.
     *
     * @throws io.nextval.server.state.snapshot.SnapshotFormatException if it is not a valid
     *     snapshot of a known version
     */
    public static GroupState restore(byte[] snapshot) {
        return restore(
                (offset, bytesMin) -> ByteBuffer.wrap(snapshot).position((int) offset).slice(),
                snapshot.length);
    }

    /** As {@link #restore(byte[])}, for a snapshot of any size, such as a file. */
    public static GroupState restore(ByteReader.Windows snapshot, long bytes) {
        return SnapshotReader.read(snapshot, bytes);
    }

    /** The state as bytes; states with the same history have the same bytes. */
    public byte[] snapshot() {
        List<byte[]> pieces = new ArrayList<>();
        long size =
                beginSnapshot()
                        .writeTo((bytes, length) -> pieces.add(Arrays.copyOf(bytes, length)));
        ByteBuffer all = ByteBuffer.allocate(Math.toIntExact(size));
        pieces.forEach(all::put);
        return all.array();
    }

    /** Captures a snapshot that another thread can write later, while the state keeps changing. */
    public SnapshotWriter beginSnapshot() {
        return new SnapshotWriter(this);
    }

    /**
     * Applies one entry.
     *
     * @return one answer for each command, in their order
     * @throws BrokenStateException if an invariant does not hold
     */
    public List<Answer> apply(Batch batch) {
        long now = Math.max(logTimeMillis, batch.logTimeMillis());
        long entry = Math.addExact(appliedEntries, 1);
        clients.evictIdle(now);
        sequences.accountBook().at(batch.wallMillis());
        if (batch.wallMillis() != 0) {
            applier.stamp(now);
        }
        sequences.begin(now);
        if (group == CATALOG_GROUP) {
            catalog.forget(now);
            catalog.placement().at(batch.wallMillis());
        }
        List<Command> asked = batch.commands();
        Answer[] answers = new Answer[asked.size()];
        for (int i = 0; i < answers.length; i++) {
            Command command = asked.get(i);
            answers[i] =
                    command instanceof Command.Ticketed ticketed
                            ? applyOnce(ticketed, now, entry)
                            : applier.execute(command, now, entry);
        }
        logTimeMillis = now;
        appliedEntries = entry;
        publishSizes();
        return Collections.unmodifiableList(Arrays.asList(answers));
    }

    @Override
    public void publishSizes() {
        memory.publish();
        keyCount = sequences.keys().table().size();
    }

    private Answer applyOnce(Command.Ticketed command, long now, long entry) {
        Ticket ticket = command.ticket();
        ClientRecord client = clients.find(ticket.registration(), now);
        if (client == null) {
            return Answers.EXPIRED;
        }
        if (group == CATALOG_GROUP) {
            catalog.tasks().acknowledge(client.answers, ticket.answeredBelow());
        }
        clients.acknowledge(client, ticket.answeredBelow());
        long call = ticket.call();
        if (call < client.answeredBelow) {
            return ClientRefusals.ACKNOWLEDGED;
        }
        Answer known = client.answers.find(call);
        if (known != null) {
            return known;
        }
        if (clients.refuses(client, call)) {
            return clients.refusal();
        }
        sequences.accountBook().askedBy(client.userId());
        Answer answer = applier.execute(command, now, entry);
        if ((answer != Answers.MOVED || sequences.transfers().known())
                && answer != Answers.BUSY
                && !(answer instanceof Answer.NeedsDate)) {
            clients.record(client, call, answer);
        }
        return answer;
    }

    /** The group's number. Thread-safe. */
    public int group() {
        return group;
    }

    /** The log time of the last applied entry; it never decreases. Thread-safe. */
    @Override
    public long logTimeMillis() {
        return logTimeMillis;
    }

    /** How many entries were applied. Thread-safe. */
    @Override
    public long appliedEntries() {
        return appliedEntries;
    }

    /**
     * How many numbers this object has issued, not counting repeated answers. It is a local metric,
     * and not part of the replicated state. The applying thread only.
     */
    public long handedOut() {
        return applier.issued();
    }

    /** How much the group holds. The applying thread only. */
    public GroupSize size() {
        return new GroupSize(sequences.size(), clients.size(), clients.recordedAnswers());
    }

    /** The group's memory budget and its use. Thread-safe. */
    public GroupMemory memory() {
        return memory;
    }

    /** The catalog's nodes, by id; empty in other groups. Thread-safe. */
    public List<NodeRecord> nodes() {
        return catalog.nodes().records();
    }

    /** As {@link #nodes}, with the zone and the membership state of each. Thread-safe. */
    public List<KnownNode> knownNodes() {
        return catalog.nodes().list();
    }

    /** How many voters a sequencer group has if there are enough nodes. Thread-safe. */
    public int replicas() {
        return Replicas.voters(catalog.nodes().replicas());
    }

    /** The stored setting for {@link #replicas}, a value of {@link Replicas}. Thread-safe. */
    public int replicasSetting() {
        return catalog.nodes().replicas();
    }

    /** The hosts that a superuser has announced for joining nodes. Thread-safe. */
    public List<String> expectedHosts() {
        return catalog.nodes().expected().list();
    }

    /** Whether the node with this data directory was removed from the cluster. Thread-safe. */
    public boolean removed(UUID incarnation) {
        return catalog.nodes().removed(incarnation);
    }

    /** The catalog's slot map, by slot; empty before there is one. Thread-safe. */
    public List<SlotRun> slots() {
        return catalog.slots();
    }

    /** The slots that this group owns, by slot; empty before it was given any. Thread-safe. */
    public List<SlotRun> ownedSlots() {
        return sequences.ownedRuns();
    }

    /** The catalog's groups, slot moves and settings for them. Thread-safe. */
    public PlacementInfo placement() {
        return catalog.placement();
    }

    /** Whether this group was ever given or offered slots. Thread-safe. */
    public boolean hadSlots() {
        return sequences.adoptedAtEntry() != 0;
    }

    /**
     * See {@link io.nextval.server.state.sequences.Transfers#balance}. The applying thread only.
     */
    public long transferBalance() {
        return sequences.transfers().balance();
    }

    /** The unfinished transfer that involves this group, or null. The applying thread only. */
    public Task.@Nullable Transfer currentTransfer() {
        return sequences.transfers().current();
    }

    /**
     * Estimates the heap bytes of each slot. The supplier scans all sequences, and is thread-safe.
     */
    public Supplier<long[]> heapBytesBySlot() {
        var view = sequences.view();
        return () -> TransferWriter.heapBytesBySlot(view);
    }

    /**
     * Starts the export of what this task has frozen here; null if nothing. The applying thread
     * only.
     */
    public @Nullable TransferExport export(long task) {
        Task.Transfer transfer = sequences.transfers().current();
        return transfer == null || locks.task() != task
                ? null
                : new TransferWriter(sequences, transfer, logTimeMillis);
    }

    /** Whether the log had a command of {@link Feature#DATABASES}, so all replicas read those. */
    public boolean knowsDatabases() {
        return !sequences.databases().isEmpty();
    }

    /** Whether the log had a command of {@link Feature#MEMBERS}. Thread-safe. */
    public boolean knowsMembers() {
        return remembersDrops() || !catalog.nodes().plain();
    }

    /** Whether the log had a task that creates several sequences. Thread-safe. */
    public boolean knowsCreations() {
        return catalog.tasks().hadCreations();
    }

    /** The keys in one of {@link DumpedKeys#PARTS} parts of the table. The applying thread only. */
    public List<DumpedKeys> dumpedKeys(int part) {
        return sequences.keyOwners().dumped(part, logTimeMillis);
    }

    /** How many keys have a number. Thread-safe. */
    public int keyCount() {
        return keyCount;
    }

    /** See {@link SequenceTable#stamped}. Thread-safe. */
    public boolean stamped() {
        return sequences.stamped();
    }

    /** Whether the log had a command of {@link Feature#KEYS}, so all replicas read those. */
    public boolean knowsKeys() {
        return sequences.knowsKeys();
    }

    /**
     * Whether the log shows that every replica reads this feature: it has had a command of this
     * feature or of a newer one. This must stay true while a client may retry such a command: it
     * would take a refusal for the answer to its first attempt. Thread-safe.
     */
    public boolean knows(Feature feature) {
        // Wall-clock times and budgets both need release 0.2.0, and a budget is set automatically.
        boolean recent = stamped() || memory.budget().isSet();
        return switch (feature) {
            case BASE -> true;
            case DATABASES -> recent || knowsDatabases();
            case MEMBERS -> recent || knowsMembers();
            case KEYS -> recent || knowsKeys();
            case CREATIONS -> recent || knowsCreations();
            case REPLICAS -> recent || replicasSetting() == Replicas.EXPLICIT_THREE;
            case BUDGETS, STAMPS -> recent;
            case INVARIANTS -> sequences.damage().enforced();
            case PROTECTION -> sequences.knowsProtection();
            case SUMMARIES -> sequences.knowsSummaries();
            case LEADER_BLOCKS -> sequences.knowsLeaderBlocks();
        };
    }

    /** The {@link ClusterVersion} that this group's log proves for all nodes. Thread-safe. */
    public int clusterVersion() {
        if (knows(Feature.LEADER_BLOCKS)) {
            return ClusterVersion.V0_10;
        } else if (knows(Feature.SUMMARIES)) {
            return ClusterVersion.V0_5;
        } else if (knows(Feature.PROTECTION)) {
            return ClusterVersion.V0_4;
        } else if (knows(Feature.INVARIANTS)) {
            return ClusterVersion.V0_3;
        } else if (knows(Feature.STAMPS)) {
            return ClusterVersion.V0_2;
        }
        return knows(Feature.MEMBERS) ? ClusterVersion.SECOND : ClusterVersion.UNKNOWN;
    }

    /** Whether the group records the positions of dropped sequences. Thread-safe. */
    public boolean remembersDrops() {
        return sequences.droppedNumbers().remembers();
    }

    /**
     * The sequences that the latest entry took past 80, 90 or 99 % of their range, by a draw or by
     * setting them. Sequences that cycle or have a small range are never listed. The applying
     * thread only.
     */
    public List<SequenceInfo> nearEnds() {
        return sequences.exhaustionMarks().noted();
    }

    /** All sequences of the group, in no order. The applying thread only. */
    public List<SequenceInfo> sequenceInfos() {
        return SequenceListing.infos(sequences, logTimeMillis);
    }

    /**
     * As {@link #sequenceInfos}, as a list that other threads may read. The applying thread only.
     */
    public SequenceList sequenceList() {
        return ListedSequences.of(sequences, logTimeMillis);
    }

    /**
     * Moves a sequence forward and keeps its keys. This is for offline recovery, in which the state
     * is detached from its log. Its accounts record the skipped range, with this reason.
     */
    public Answer moveOn(SequenceName name, long value, boolean called, String reason) {
        Sequence sequence = sequences.find(name);
        return sequence == null
                ? Refusals.unknownRelation(name)
                : new PositionCommands(sequences).moveOn(sequence, value, called, reason);
    }

    /** As {@link #moveOn(SequenceName, long, boolean, String)}, for a counter, which may be new. */
    public Answer moveOn(
            SequenceName name, CounterChoice counter, long value, boolean called, String reason) {
        return sequences.change(
                name,
                sequence ->
                        sequences
                                .counterAccess()
                                .run(
                                        sequence,
                                        counter,
                                        CounterAccess.Use.RECOVER,
                                        one ->
                                                new PositionCommands(sequences)
                                                        .moveOn(one, value, called, reason)));
    }

    /** Increases the number of values that new counters of a recovered sequence skip. */
    public void skipInNewCounters(SequenceName name, long more) {
        sequences.counterAccess().skipMore(name, more);
    }

    public OrderedReader ordered() {
        return new OrderedReads(sequences);
    }

    /** Reads single counters. The applying thread only. */
    public CounterReader counters() {
        return new CounterReads(sequences);
    }

    /** The sequence with this id, null if there is none. The applying thread only. */
    public @Nullable SequenceInfo sequenceInfo(long id) {
        Sequence sequence = sequences.look(id);
        return sequence == null ? null : sequence.info(logTimeMillis);
    }

    /** How many sequence ids a slot of this group has assigned. The applying thread only. */
    public long idsAssigned(int slot) {
        return sequences.counter(slot);
    }

    /** The sequence with this name, null if there is none. The applying thread only. */
    public @Nullable SequenceInfo sequenceInfo(String schema, String name) {
        Sequence sequence = sequences.look(new SequenceName(schema, name));
        return sequence == null ? null : sequence.info(logTimeMillis);
    }

    /**
     * The name in the schema that is most similar to this one; null if there is none. A name is
     * similar if it differs only in case, or by at most two edits, or by one edit for a name of
     * three or four letters. A shorter name, or a group with too many sequences to scan, gets no
     * search by edits. The applying thread only.
     */
    public @Nullable String nearestName(String schema, String name) {
        return SequenceListing.nearestName(sequences, schema, name);
    }

    /**
     * The catalog's schemas by name, including public. Other groups have only public. Thread-safe.
     */
    public List<SchemaInfo> schemas() {
        return catalog.schemas().list();
    }

    /** The catalog's users, by name; empty in other groups. Thread-safe. */
    public List<UserInfo> users() {
        return catalog.users().list();
    }

    /** The user with this id, null if there is none or this is not the catalog. Thread-safe. */
    public @Nullable UserInfo user(long id) {
        return catalog.users().byId(id);
    }

    /** The user of this name, null if there is none or this is not the catalog. Thread-safe. */
    public @Nullable UserInfo user(String name) {
        return catalog.users().byName(name);
    }

    /** The task that is running; null if there is none or this is not the catalog. Thread-safe. */
    public @Nullable TaskInfo currentTask() {
        return catalog.tasks().current();
    }

    /**
     * The answer for the client of a task; null while the task is open. It is a refusal if the task
     * does not exist, or ended so long ago that its client no longer retries. The applying thread
     * only.
     */
    public @Nullable Answer taskOutcome(long taskId) {
        return catalog.tasks().outcome(taskId);
    }

    /** The outcome of a task that is aborted but not completed; otherwise null. Thread-safe. */
    public @Nullable Answer abortOutcome(long taskId) {
        return catalog.tasks().abortOutcome(taskId);
    }

    /**
     * The task that has locked something in this group, 0 if there is none. The applying thread
     * only.
     */
    public long lockingTask() {
        return locks.task();
    }

    public Locks locks() {
        return locks;
    }

    @Override
    public TaskSteps steps() {
        return steps;
    }

    @Override
    public Catalog catalog() {
        return catalog;
    }

    /** See {@link SequenceTable#calls}. */
    public int calls(int slot) {
        return sequences.calls(slot);
    }

    @Override
    public SequenceTable sequences() {
        return sequences;
    }

    /** Whether the log had a check of the sequences, so that commands keep the invariants. */
    public boolean enforcesInvariants() {
        return sequences.damage().enforced();
    }

    /** Whether the log should get a check of the sequences. Thread-safe. */
    public boolean wantsCheck() {
        return sequences.damage().wantsCheck();
    }

    /** How many sequences are damaged. Thread-safe. */
    public int damagedCount() {
        return sequences.damage().count();
    }

    /** The first of the damaged sequences, by id. */
    public List<DamagedSequence> damaged(int most, long nowMillis) {
        return sequences.damage().list(most, nowMillis);
    }

    public ClientTable clients() {
        return clients;
    }
}
