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
import io.nextval.server.command.BeginMoveCommand;
import io.nextval.server.command.BeginTaskCommand;
import io.nextval.server.command.CheckSequencesCommand;
import io.nextval.server.command.ChunkCommand;
import io.nextval.server.command.ClusterVersion;
import io.nextval.server.command.Command;
import io.nextval.server.command.CommentSequenceCommand;
import io.nextval.server.command.CompleteTaskCommand;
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
import io.nextval.server.command.RemoveNodeCommand;
import io.nextval.server.command.ReserveCommand;
import io.nextval.server.command.RestoreAccountsCommand;
import io.nextval.server.command.ReturnBlockCommand;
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
import io.nextval.server.command.SummarizeCommand;
import io.nextval.server.command.TakeBlockCommand;
import io.nextval.server.command.UseSequenceCommand;
import io.nextval.server.command.value.CounterChoice;
import io.nextval.server.command.value.GrantChange;
import io.nextval.server.command.value.Task;
import io.nextval.server.state.access.AccessRefusals;
import io.nextval.server.state.catalog.Catalog;
import io.nextval.server.state.clients.ClientTable;
import io.nextval.server.state.memory.MemoryBudget;
import io.nextval.server.state.sequences.SequenceTable;
import io.nextval.server.state.sequences.commands.AccountCommands;
import io.nextval.server.state.sequences.commands.BlockCommands;
import io.nextval.server.state.sequences.commands.CounterCommands;
import io.nextval.server.state.sequences.commands.DatabaseCommands;
import io.nextval.server.state.sequences.commands.KeyCommands;
import io.nextval.server.state.sequences.commands.PositionCommands;
import io.nextval.server.state.sequences.commands.SequenceCommands;
import io.nextval.server.state.sequences.commands.Summarizing;
import io.nextval.server.state.sequences.tasks.TaskSteps;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.value.Answers;
import io.nextval.server.state.value.Refusals;
import io.nextval.server.state.view.Caller;

import java.util.List;

/**
 * Passes each command to the part of a group's state that it changes. {@link GroupState} has
 * already deduplicated it. The applying thread only.
 */
final class CommandApplier {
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
                        ? apply(command)
                        : applyAs(command, Caller.ANYBODY);
        // The leader counts the values of a block when it issues them.
        issued += command instanceof TakeBlockCommand ? 0 : issuedBy(answer);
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
        } else if (command.feature() == Feature.SUMMARIES) {
            sequences.setKnowsSummaries();
        } else if (command.feature() == Feature.LEADER_BLOCKS) {
            sequences.setKnowsLeaderBlocks();
        }
        return apply(command);
    }

    /** The switch has no default, so the compiler requires a case for each new tag. */
    private Answer apply(Command command) {
        return switch (command.tag()) {
            case NEXT -> commands.next((NextCommand) command, choice, caller, now);
            case NEXT_BY_NAME ->
                    commands.nextByName((NextByNameCommand) command, choice, asCode, caller, now);
            case RESERVE -> commands.reserve((ReserveCommand) command, caller, now);
            case CREATE_SEQUENCE, CREATE_SEQUENCE_IN ->
                    commands.create((CreateSequenceCommand) command, caller, now);
            case DROP_SEQUENCE -> commands.drop((DropSequenceCommand) command, caller, now);
            case ALTER_SEQUENCE -> commands.alter((AlterSequenceCommand) command, caller, now);
            case SET_VALUE -> positions.setValue((SetValueCommand) command, choice, caller, now);
            case ADVANCE -> positions.advance((AdvanceCommand) command, choice, caller, now);
            case COMMENT_SEQUENCE -> commands.comment((CommentSequenceCommand) command, caller);
            case GRANT_ON_SEQUENCE -> commands.grant((GrantOnSequenceCommand) command, caller, now);
            case SET_SEQUENCE_OWNER ->
                    commands.setOwner((SetSequenceOwnerCommand) command, caller, now);
            case SET_QUOTA -> commands.setQuota((SetQuotaCommand) command, caller);
            case ON_COUNTER -> onCounter((OnCounterCommand) command);
            case COUNTER_KEY -> counterKey((CounterKeyCommand) command);
            case ALTER_COUNTERS -> counters.alter((AlterCountersCommand) command, caller, now);
            case ADVANCE_COUNTERS ->
                    counters.advance((AdvanceCountersCommand) command, caller, now);
            case FOR_DATABASE -> databases.execute((ForDatabaseCommand) command, caller, now);
            case USE_SEQUENCE -> databases.use((UseSequenceCommand) command, caller, now);
            case NUMBER_FOR -> numberFor((NumberForCommand) command);
            case ADD_KEYS -> keys.addKeys((AddKeysCommand) command, caller, now);
            case END_NUMBERS -> accounts.end((EndNumbersCommand) command, choice, caller);
            case END_DOCUMENTS -> accounts.end((EndDocumentsCommand) command, caller, now);
            case FORGET_NUMBERS -> accounts.forget((ForgetNumbersCommand) command, choice, caller);
            case ADD_ACCOUNTS -> accounts.add((RestoreAccountsCommand) command, caller, now);
            case SUMMARIZE -> new Summarizing(sequences, (SummarizeCommand) command, now).run();
            case TAKE_BLOCK -> BlockCommands.take(sequences, (TakeBlockCommand) command, now);
            case RETURN_BLOCK -> BlockCommands.giveBack(sequences, (ReturnBlockCommand) command);
            case ADOPT_SLOTS -> adoptSlots((AdoptSlotsCommand) command);
            case REMEMBER_DROPS -> rememberDrops();
            // The first command of its feature has the same effect, so applyAs does the work.
            case CHECK_SEQUENCES -> Answers.DONE;
            // A group has a version once it knows that version's features: see applyAs.
            case SET_CLUSTER_VERSION -> Answers.DONE;
            case PREPARE_TASK, PREPARE_TASK_AS, PREPARE_TASK_GRANT ->
                    steps.prepare((PrepareTaskCommand) command, now);
            case FINISH_TASK -> steps.finish((FinishTaskCommand) command, now);
            case CREATE_STEP -> steps.create((CreateStepCommand) command, now);
            case REGISTER_CLIENT -> registerClient((RegisterClientCommand) command);
            case BARRIER, NAMED_BARRIER -> Answers.DONE;
            case SET_BUDGET -> setBudget((SetBudgetCommand) command);
            case AS -> asUser((AsUserCommand) command);
            case CREATE_SCHEMA -> catalog.createSchema((CreateSchemaCommand) command, caller);
            case GRANT_ON_SCHEMA -> grantOnSchema((GrantOnSchemaCommand) command);
            case GRANT_ON_SCHEMAS -> grantOnSchemas((GrantOnSchemasCommand) command);
            case CREATE_USER -> catalog.createUser((CreateUserCommand) command, caller);
            case ALTER_USER -> catalog.users().alter((AlterUserCommand) command, caller);
            case SET_MONITOR -> setMonitor((SetMonitorCommand) command);
            case DROP_USER ->
                    catalog.users()
                            .drop((DropUserCommand) command, caller, catalog.schemas().list());
            case BEGIN_TASK -> beginTask((BeginTaskCommand) command);
            case DECIDE_TASK, DECIDE_TASK_MORE, DECIDE_TASK_GRANT ->
                    decideTask((DecideTaskCommand) command);
            case COMPLETE_TASK -> completeTask((CompleteTaskCommand) command);
            case ASSIGN_SLOTS -> assignSlots((AssignSlotsCommand) command);
            case FREEZE -> withTransfers(steps.transfers().freeze((FreezeCommand) command, now));
            case OFFER ->
                    withTransfers(steps.transfers().offer((OfferCommand) command, now, entry));
            case CHUNK -> withTransfers(steps.transfers().chunk((ChunkCommand) command, now));
            case BEGIN_MOVE -> beginMove((BeginMoveCommand) command);
            case ADD_GROUP -> addGroup((AddGroupCommand) command);
            case PLAN_GROUPS -> planGroups((PlanGroupsCommand) command);
            case SPLIT -> split((SplitCommand) command);
            case SET_GROUPS -> setGroups((SetGroupsCommand) command);
            case SET_LEADER_ZONE -> setLeaderZone((SetLeaderZoneCommand) command);
            case RECORD_NODE -> recordNode((RecordNodeCommand) command);
            case ADMIT_NODE -> admitNode((AdmitNodeCommand) command);
            case START_NODE -> catalog.nodes().start((StartNodeCommand) command);
            case REMOVE_NODE -> removeNode((RemoveNodeCommand) command);
            case FORGET_NODE -> forgetNode((ForgetNodeCommand) command);
            case SET_REPLICAS -> setReplicas((SetReplicasCommand) command);
            case EXPECT_HOST -> expectHost((ExpectHostCommand) command);
        };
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

    /** The answer to {@code setval} contains a number, but does not issue it. */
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

    private Answer onCounter(OnCounterCommand command) {
        choice = command.choice();
        asCode = command.asCode();
        return apply(command.command());
    }

    private Answer counterKey(CounterKeyCommand command) {
        choice = command.choice();
        asCode = command.asCode();
        return apply(command.command());
    }

    private Answer numberFor(NumberForCommand command) {
        sequences.accountBook().askedBy(command.userId());
        return keys.numberFor(command, choice, asCode, now);
    }

    private Answer adoptSlots(AdoptSlotsCommand command) {
        return sequences.adopt(command.firstSlot(), command.lastSlot(), entry);
    }

    private Answer rememberDrops() {
        sequences.droppedNumbers().remember();
        return Answers.DONE;
    }

    private Answer registerClient(RegisterClientCommand command) {
        return clients.register(command.userId(), command.clientId(), now);
    }

    private Answer setBudget(SetBudgetCommand command) {
        memory.set(
                new MemoryBudget(
                        command.heapBytes(),
                        command.dataBytes(),
                        command.sideBytes(),
                        command.ceilingBytes()));
        sequences.keys().sweepAhead(now);
        return Answers.DONE;
    }

    private Answer asUser(AsUserCommand command) {
        Caller user =
                group == GroupState.CATALOG_GROUP ? catalog.caller(command) : Caller.of(command);
        return user == null
                ? AccessRefusals.unknownCaller(command.userId())
                : applyAs(command.command(), user);
    }

    private Answer grantOnSchema(GrantOnSchemaCommand command) {
        GrantChange change =
                new GrantChange(command.revoke(), command.privileges(), command.userIds());
        return catalog.grant(List.of(command.schema()), change, caller);
    }

    private Answer grantOnSchemas(GrantOnSchemasCommand command) {
        return catalog.grant(command.schemas(), command.change(), caller);
    }

    private Answer setMonitor(SetMonitorCommand command) {
        return catalog.users().setMonitor(command.names(), command.member(), caller);
    }

    private Answer beginTask(BeginTaskCommand command) {
        Answer answer = catalog.tasks().begin(command.task(), caller, now);
        return command.task() instanceof Task.Transfer ? withTransfers(answer) : answer;
    }

    private Answer decideTask(DecideTaskCommand command) {
        return catalog.tasks().decide(command.task(), command.findings(), now);
    }

    private Answer completeTask(CompleteTaskCommand command) {
        return catalog.tasks().complete(command.task(), now);
    }

    private Answer assignSlots(AssignSlotsCommand command) {
        return catalog.placement().assign(command.runs());
    }

    /** Records that the state may now need the snapshot version that supports transfers. */
    private Answer withTransfers(Answer answer) {
        sequences.transfers().setKnown();
        return answer;
    }

    private Answer beginMove(BeginMoveCommand command) {
        return withTransfers(catalog.tasks().begin(command.move(), now));
    }

    private Answer addGroup(AddGroupCommand command) {
        return withTransfers(catalog.placement().addGroup(command.group(), command.voters()));
    }

    private Answer planGroups(PlanGroupsCommand command) {
        return withTransfers(catalog.placement().plan(command.groups()));
    }

    private Answer split(SplitCommand command) {
        return withTransfers(catalog.placement().split(command.groups(), command.reason()));
    }

    private Answer setGroups(SetGroupsCommand command) {
        return withTransfers(
                catalog.placement().setGroups(command.groups(), command.fixed(), caller));
    }

    private Answer setLeaderZone(SetLeaderZoneCommand command) {
        return withTransfers(catalog.placement().setLeaderZone(command.zone(), caller));
    }

    private Answer recordNode(RecordNodeCommand command) {
        return catalog.nodes().record(command.node());
    }

    private Answer admitNode(AdmitNodeCommand command) {
        return catalog.nodes().admit(command.node(), command.zone());
    }

    private Answer removeNode(RemoveNodeCommand command) {
        return catalog.nodes().remove(command.node(), caller);
    }

    private Answer forgetNode(ForgetNodeCommand command) {
        return catalog.nodes().forget(command.node(), command.incarnation());
    }

    private Answer setReplicas(SetReplicasCommand command) {
        return catalog.nodes().setReplicas(command.replicas(), caller);
    }

    private Answer expectHost(ExpectHostCommand command) {
        return catalog.nodes().expect(command.host(), caller);
    }
}
