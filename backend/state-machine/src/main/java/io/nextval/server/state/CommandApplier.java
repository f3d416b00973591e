package io.nextval.server.state;

import io.nextval.server.command.AddGroupCommand;
import io.nextval.server.command.AddKeysCommand;
import io.nextval.server.command.AdmitNodeCommand;
import io.nextval.server.command.AdoptSlotsCommand;
import io.nextval.server.command.AdvanceCommand;
import io.nextval.server.command.AdvanceCountersCommand;
import io.nextval.server.command.AlterCountersCommand;
import io.nextval.server.command.AlterSequenceCommand;
import io.nextval.server.command.AlterUserCommand;
import io.nextval.server.command.AsUserCommand;
import io.nextval.server.command.AssignSlotsCommand;
import io.nextval.server.command.BarrierCommand;
import io.nextval.server.command.BeginMoveCommand;
import io.nextval.server.command.BeginTaskCommand;
import io.nextval.server.command.CheckSequencesCommand;
import io.nextval.server.command.ChunkCommand;
import io.nextval.server.command.ClusterVersion;
import io.nextval.server.command.Command;
import io.nextval.server.command.CommandHandler;
import io.nextval.server.command.CommentSequenceCommand;
import io.nextval.server.command.CompleteTaskCommand;
import io.nextval.server.command.CounterChoice;
import io.nextval.server.command.CounterKeyCommand;
import io.nextval.server.command.CreateSchemaCommand;
import io.nextval.server.command.CreateSequenceCommand;
import io.nextval.server.command.CreateStepCommand;
import io.nextval.server.command.CreateUserCommand;
import io.nextval.server.command.DecideTaskCommand;
import io.nextval.server.command.DropSequenceCommand;
import io.nextval.server.command.DropUserCommand;
import io.nextval.server.command.EndDocumentsCommand;
import io.nextval.server.command.EndNumbersCommand;
import io.nextval.server.command.ExpectHostCommand;
import io.nextval.server.command.Feature;
import io.nextval.server.command.FinishTaskCommand;
import io.nextval.server.command.ForDatabaseCommand;
import io.nextval.server.command.ForgetNodeCommand;
import io.nextval.server.command.ForgetNumbersCommand;
import io.nextval.server.command.FreezeCommand;
import io.nextval.server.command.GrantChange;
import io.nextval.server.command.GrantOnSchemaCommand;
import io.nextval.server.command.GrantOnSchemasCommand;
import io.nextval.server.command.GrantOnSequenceCommand;
import io.nextval.server.command.GroupKind;
import io.nextval.server.command.NextByNameCommand;
import io.nextval.server.command.NextCommand;
import io.nextval.server.command.NumberForCommand;
import io.nextval.server.command.OfferCommand;
import io.nextval.server.command.OnCounterCommand;
import io.nextval.server.command.PlanGroupsCommand;
import io.nextval.server.command.PrepareTaskCommand;
import io.nextval.server.command.RecordNodeCommand;
import io.nextval.server.command.RegisterClientCommand;
import io.nextval.server.command.RememberDropsCommand;
import io.nextval.server.command.RemoveNodeCommand;
import io.nextval.server.command.ReserveCommand;
import io.nextval.server.command.RestoreAccountsCommand;
import io.nextval.server.command.SetBudgetCommand;
import io.nextval.server.command.SetClusterVersionCommand;
import io.nextval.server.command.SetGroupsCommand;
import io.nextval.server.command.SetLeaderZoneCommand;
import io.nextval.server.command.SetMonitorCommand;
import io.nextval.server.command.SetQuotaCommand;
import io.nextval.server.command.SetReplicasCommand;
import io.nextval.server.command.SetSequenceOwnerCommand;
import io.nextval.server.command.SetValueCommand;
import io.nextval.server.command.SplitCommand;
import io.nextval.server.command.StartNodeCommand;
import io.nextval.server.command.Task;
import io.nextval.server.command.UseSequenceCommand;
import io.nextval.server.state.access.AccessRefusals;
import io.nextval.server.state.access.Caller;
import io.nextval.server.state.catalog.Catalog;
import io.nextval.server.state.clients.ClientTable;
import io.nextval.server.state.memory.GroupMemory;
import io.nextval.server.state.memory.MemoryBudget;
import io.nextval.server.state.sequences.AccountCommands;
import io.nextval.server.state.sequences.CounterCommands;
import io.nextval.server.state.sequences.DatabaseCommands;
import io.nextval.server.state.sequences.KeyCommands;
import io.nextval.server.state.sequences.PositionCommands;
import io.nextval.server.state.sequences.SequenceCommands;
import io.nextval.server.state.sequences.SequenceTable;
import io.nextval.server.state.sequences.TaskSteps;

import java.util.List;

/**
 * Passes each command to the part of a group's state that it changes. {@link GroupState} has
 * deduplicated it before. The applying thread only.
 */
final class CommandApplier implements CommandHandler<Answer> {
    private final int group;
    private final Catalog catalog;
    private final SequenceTable sequences;
    private final SequenceCommands commands;
    private final PositionCommands positions;
    private final DatabaseCommands databases;
    private final AccountCommands accounts;
    private final KeyCommands keys;
    private final CounterCommands counters;
    private final TaskSteps steps;
    private final ClientTable clients;
    private final GroupMemory memory;
    private long issued;

    // The context of the command that is being applied.
    private Caller caller = Caller.ANYBODY;
    private CounterChoice choice = CounterChoice.NONE;
    private boolean asCode;
    private long now;
    private long entry;

    CommandApplier(
            int group,
            Catalog catalog,
            SequenceTable sequences,
            SequenceCommands commands,
            TaskSteps steps,
            ClientTable clients,
            GroupMemory memory) {
        this.group = group;
        this.catalog = catalog;
        this.sequences = sequences;
        this.commands = commands;
        this.databases = new DatabaseCommands(sequences, commands);
        this.positions = new PositionCommands(sequences);
        this.accounts = new AccountCommands(sequences);
        this.keys = new KeyCommands(sequences, commands);
        this.counters = new CounterCommands(sequences);
        this.steps = steps;
        this.clients = clients;
        this.memory = memory;
    }

    /** Executes a command of log entry number {@code entry}, at log time {@code now}. */
    Answer execute(Command command, long now, long entry) {
        this.now = now;
        this.entry = entry;
        choice = CounterChoice.NONE;
        asCode = false;
        Answer answer =
                command instanceof AsUserCommand
                        ? command.accept(this)
                        : applyAs(command, Caller.ANYBODY);
        issued += issuedBy(answer);
        return answer;
    }

    private Answer applyAs(Command command, Caller user) {
        caller = user;
        if (command.feature() == Feature.STAMPS) {
            stamp(now);
        }
        boolean isCatalog = group == GroupState.CATALOG_GROUP;
        if (command.groupKind() == (isCatalog ? GroupKind.SEQUENCER : GroupKind.CATALOG)) {
            return Refusals.otherKindOfGroup(group, isCatalog);
        } else if (command.feature().version() >= ClusterVersion.V0_3
                && (!isCatalog
                        || command instanceof SetClusterVersionCommand
                        || command instanceof SplitCommand)
                && (!sequences.damage().enforced() || command instanceof CheckSequencesCommand)) {
            stamp(now);
            sequences.damage().checkAll(now);
        }
        if (command.feature() == Feature.PROTECTION) {
            sequences.setKnowsProtection();
        }
        return command.accept(this);
    }

    /** Notes that from here on every replica reads entries with the wall-clock time. */
    void stamp(long logTimeMillis) {
        if (!sequences.stamped()) {
            sequences.setStamped();
            sequences.keyOwners().restoreFromAccounts(logTimeMillis);
        }
    }

    /** How many numbers the commands have issued since this object was created. */
    long issued() {
        return issued;
    }

    /** The answer to {@code setval} names a number, but issues none. */
    private static long issuedBy(Answer answer) {
        if (answer instanceof Answer.Granted granted) {
            return granted.increment() == 0 ? 0 : granted.count();
        } else if (answer instanceof Answer.Coded coded) {
            return issuedBy(coded.value());
        } else if (answer instanceof Answer.Warned warned) {
            return issuedBy(warned.value());
        }
        return answer instanceof Answer.Reserved reserved ? reserved.count() : 0;
    }

    @Override
    public Answer apply(NextCommand command) {
        return commands.next(command, choice, caller, now);
    }

    @Override
    public Answer apply(NextByNameCommand command) {
        return commands.nextByName(command, choice, asCode, caller, now);
    }

    @Override
    public Answer apply(ReserveCommand command) {
        return commands.reserve(command, caller, now);
    }

    @Override
    public Answer apply(CreateSequenceCommand command) {
        return commands.create(command, caller, now);
    }

    @Override
    public Answer apply(DropSequenceCommand command) {
        return commands.drop(command, caller, now);
    }

    @Override
    public Answer apply(AlterSequenceCommand command) {
        return commands.alter(command, caller, now);
    }

    @Override
    public Answer apply(SetValueCommand command) {
        return positions.setValue(command, choice, caller, now);
    }

    @Override
    public Answer apply(AdvanceCommand command) {
        return positions.advance(command, choice, caller, now);
    }

    @Override
    public Answer apply(CommentSequenceCommand command) {
        return commands.comment(command, caller);
    }

    @Override
    public Answer apply(GrantOnSequenceCommand command) {
        return commands.grant(command, caller, now);
    }

    @Override
    public Answer apply(SetSequenceOwnerCommand command) {
        return commands.setOwner(command, caller, now);
    }

    @Override
    public Answer apply(SetQuotaCommand command) {
        return commands.setQuota(command, caller);
    }

    @Override
    public Answer apply(OnCounterCommand command) {
        choice = command.choice();
        asCode = command.asCode();
        return command.command().accept(this);
    }

    @Override
    public Answer apply(CounterKeyCommand command) {
        choice = command.choice();
        asCode = command.asCode();
        return apply(command.command());
    }

    @Override
    public Answer apply(AlterCountersCommand command) {
        return counters.alter(command, caller, now);
    }

    @Override
    public Answer apply(AdvanceCountersCommand command) {
        return counters.advance(command, caller, now);
    }

    @Override
    public Answer apply(ForDatabaseCommand command) {
        return databases.execute(command, caller, now);
    }

    @Override
    public Answer apply(UseSequenceCommand command) {
        return databases.use(command, caller, now);
    }

    @Override
    public Answer apply(NumberForCommand command) {
        sequences.accountBook().askedBy(command.userId());
        return keys.numberFor(command, choice, asCode, now);
    }

    @Override
    public Answer apply(AddKeysCommand command) {
        return keys.addKeys(command, caller, now);
    }

    @Override
    public Answer apply(EndNumbersCommand command) {
        return accounts.end(command, choice, caller);
    }

    @Override
    public Answer apply(EndDocumentsCommand command) {
        return accounts.end(command, caller, now);
    }

    @Override
    public Answer apply(ForgetNumbersCommand command) {
        return accounts.forget(command, choice, caller);
    }

    @Override
    public Answer apply(RestoreAccountsCommand command) {
        return accounts.add(command, caller, now);
    }

    @Override
    public Answer apply(AdoptSlotsCommand command) {
        return sequences.adopt(command.firstSlot(), command.lastSlot(), entry);
    }

    @Override
    public Answer apply(RememberDropsCommand command) {
        sequences.droppedNumbers().remember();
        return Answers.DONE;
    }

    /** The first command of its feature has the same effect, so {@link #applyAs} does the work. */
    @Override
    public Answer apply(CheckSequencesCommand command) {
        return Answers.DONE;
    }

    /** A group has a version once it knows that version's features: see {@link #applyAs}. */
    @Override
    public Answer apply(SetClusterVersionCommand command) {
        return Answers.DONE;
    }

    @Override
    public Answer apply(PrepareTaskCommand command) {
        return steps.prepare(command, now);
    }

    @Override
    public Answer apply(FinishTaskCommand command) {
        return steps.finish(command, now);
    }

    @Override
    public Answer apply(CreateStepCommand command) {
        return steps.create(command, now);
    }

    @Override
    public Answer apply(RegisterClientCommand command) {
        return clients.register(command.userId(), command.clientId(), now);
    }

    @Override
    public Answer apply(BarrierCommand command) {
        return Answers.DONE;
    }

    @Override
    public Answer apply(SetBudgetCommand command) {
        memory.set(
                new MemoryBudget(
                        command.heapBytes(),
                        command.dataBytes(),
                        command.sideBytes(),
                        command.ceilingBytes()));
        sequences.keys().sweepAhead(now);
        return Answers.DONE;
    }

    @Override
    public Answer apply(AsUserCommand command) {
        Caller user =
                group == GroupState.CATALOG_GROUP ? catalog.caller(command) : Caller.of(command);
        return user == null
                ? AccessRefusals.unknownCaller(command.userId())
                : applyAs(command.command(), user);
    }

    @Override
    public Answer apply(CreateSchemaCommand command) {
        return catalog.createSchema(command, caller);
    }

    @Override
    public Answer apply(GrantOnSchemaCommand command) {
        GrantChange change =
                new GrantChange(command.revoke(), command.privileges(), command.userIds());
        return catalog.grant(List.of(command.schema()), change, caller);
    }

    @Override
    public Answer apply(GrantOnSchemasCommand command) {
        return catalog.grant(command.schemas(), command.change(), caller);
    }

    @Override
    public Answer apply(CreateUserCommand command) {
        return catalog.createUser(command, caller);
    }

    @Override
    public Answer apply(AlterUserCommand command) {
        return catalog.users().alter(command, caller);
    }

    @Override
    public Answer apply(SetMonitorCommand command) {
        return catalog.users().setMonitor(command.names(), command.member(), caller);
    }

    @Override
    public Answer apply(DropUserCommand command) {
        return catalog.users().drop(command, caller, catalog.schemas().list());
    }

    @Override
    public Answer apply(BeginTaskCommand command) {
        Answer answer = catalog.tasks().begin(command.task(), caller, now);
        return command.task() instanceof Task.Transfer ? withTransfers(answer) : answer;
    }

    @Override
    public Answer apply(DecideTaskCommand command) {
        return catalog.tasks().decide(command.task(), command.findings(), now);
    }

    @Override
    public Answer apply(CompleteTaskCommand command) {
        return catalog.tasks().complete(command.task(), now);
    }

    @Override
    public Answer apply(AssignSlotsCommand command) {
        return catalog.placement().assign(command.runs());
    }

    /** Notes that the state may hold what only the snapshot version with transfers has. */
    private Answer withTransfers(Answer answer) {
        sequences.transfers().setKnown();
        return answer;
    }

    @Override
    public Answer apply(FreezeCommand command) {
        return withTransfers(steps.transfers().freeze(command, now));
    }

    @Override
    public Answer apply(OfferCommand command) {
        return withTransfers(steps.transfers().offer(command, now, entry));
    }

    @Override
    public Answer apply(ChunkCommand command) {
        return withTransfers(steps.transfers().chunk(command, now));
    }

    @Override
    public Answer apply(BeginMoveCommand command) {
        return withTransfers(catalog.tasks().begin(command.move(), now));
    }

    @Override
    public Answer apply(AddGroupCommand command) {
        return withTransfers(catalog.placement().addGroup(command.group(), command.voters()));
    }

    @Override
    public Answer apply(PlanGroupsCommand command) {
        return withTransfers(catalog.placement().plan(command.groups()));
    }

    @Override
    public Answer apply(SplitCommand command) {
        return withTransfers(catalog.placement().split(command.groups(), command.reason()));
    }

    @Override
    public Answer apply(SetGroupsCommand command) {
        return withTransfers(
                catalog.placement().setGroups(command.groups(), command.fixed(), caller));
    }

    @Override
    public Answer apply(SetLeaderZoneCommand command) {
        return withTransfers(catalog.placement().setLeaderZone(command.zone(), caller));
    }

    @Override
    public Answer apply(RecordNodeCommand command) {
        return catalog.nodes().record(command.node());
    }

    @Override
    public Answer apply(AdmitNodeCommand command) {
        return catalog.nodes().admit(command.node(), command.zone());
    }

    @Override
    public Answer apply(StartNodeCommand command) {
        return catalog.nodes().start(command);
    }

    @Override
    public Answer apply(RemoveNodeCommand command) {
        return catalog.nodes().remove(command.node(), caller);
    }

    @Override
    public Answer apply(ForgetNodeCommand command) {
        return catalog.nodes().forget(command.node(), command.incarnation());
    }

    @Override
    public Answer apply(SetReplicasCommand command) {
        return catalog.nodes().setReplicas(command.replicas(), caller);
    }

    @Override
    public Answer apply(ExpectHostCommand command) {
        return catalog.nodes().expect(command.host(), caller);
    }
}
