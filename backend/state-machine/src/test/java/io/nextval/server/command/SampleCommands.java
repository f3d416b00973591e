package io.nextval.server.command;

import io.nextval.rules.Durations;
import io.nextval.rules.Per;
import io.nextval.server.command.value.AccountBatch;
import io.nextval.server.command.value.AccountEntry;
import io.nextval.server.command.value.CounterChoice;
import io.nextval.server.command.value.Finding;
import io.nextval.server.command.value.GrantChange;
import io.nextval.server.command.value.NewSequence;
import io.nextval.server.command.value.NodeRecord;
import io.nextval.server.command.value.Privileges;
import io.nextval.server.command.value.SchemaRef;
import io.nextval.server.command.value.Summary;
import io.nextval.server.command.value.Target;
import io.nextval.server.command.value.Task;
import io.nextval.server.command.value.TransferSize;
import io.nextval.server.state.TestDefinitions;
import io.nextval.sql.model.DataType;
import io.nextval.sql.model.Days;
import io.nextval.sql.model.Numbering;
import io.nextval.sql.model.NumberingOptions;
import io.nextval.sql.model.Secret;
import io.nextval.sql.model.SequenceDefinition;
import io.nextval.sql.model.SequenceOptions;
import io.nextval.sql.model.SequenceOptions.Bound;
import io.nextval.sql.statement.AdvanceCounters;
import io.nextval.sql.statement.AlterCounters;
import io.nextval.wire.SlotRun;
import io.nextval.wire.Ticket;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** One or two instances of every command, with boundary values. */
final class SampleCommands {
    private static final Ticket FIRST = new Ticket(1, 1, 1);
    private static final Ticket EXTREME = new Ticket(Long.MAX_VALUE, Long.MIN_VALUE, -1);
    private static final SequenceDefinition ODD =
            TestDefinitions.of(
                    DataType.SMALLINT, -1, Long.MIN_VALUE, -32768, -1, true, 1000, false);

    private SampleCommands() {}

    static List<Command> all() {
        List<Command> all = new ArrayList<>(early());
        all.addAll(later());
        all.addAll(access());
        all.addAll(grants());
        all.addAll(databases());
        all.addAll(members());
        all.addAll(keys());
        all.addAll(creations());
        all.add(new SetBudgetCommand(1, 0, Long.MAX_VALUE, 7));
        Ticket ticket = new Ticket(1, 2, 1);
        all.add(new SetMonitorCommand(ticket, List.of("prometheus"), true));
        all.add(new AdvanceCommand(ticket, "public", "bills", -5, "migrated"));
        all.add(new SetQuotaCommand(ticket, "public", "bills", null, -1L));
        all.add(
                new RestoreAccountsCommand(
                        ticket,
                        "public",
                        "bills",
                        new AccountBatch(
                                        false,
                                        CounterChoice.NONE,
                                        List.of(AccountEntry.stored(1, "ä")))
                                .pack()
                                .get(0)));
        all.addAll(counters());
        all.add(new CheckSequencesCommand());
        all.add(new SetClusterVersionCommand(ClusterVersion.V0_3));
        all.add(new SetClusterVersionCommand(ClusterVersion.V0_4));
        all.add(new SetClusterVersionCommand(ClusterVersion.V0_5));
        all.add(
                new SummarizeCommand(
                        4_096,
                        1_780_000_000_000L,
                        List.of(new SummarizeCommand.Page(new CounterChoice("ü", Days.MAX), -7))));
        SequenceOptions summarized =
                SequenceOptions.builder().summarizeAfterSeconds(86_400L).build();
        all.add(
                new AlterSequenceCommand(
                        ticket, "public", "bills", false, summarized, false, null));
        AccountEntry range = AccountEntry.summarized(1, 7, 2, 5, 9, Summary.of(7, Days.MAX, "ä"));
        all.add(
                new RestoreAccountsCommand(
                        ticket,
                        "public",
                        "bills",
                        new AccountBatch(false, CounterChoice.NONE, List.of(range)).pack().get(0)));
        for (EndDocumentsCommand.By by : EndDocumentsCommand.By.values()) {
            all.add(
                    new EndDocumentsCommand(
                            ticket,
                            "public",
                            "bills",
                            by,
                            List.of(
                                    new EndDocumentsCommand.Document(CounterChoice.NONE, "1"),
                                    new EndDocumentsCommand.Document(
                                            new CounterChoice("ü", Days.MIN), "-2")),
                            by == EndDocumentsCommand.By.CODE ? "cancelled" : null));
        }
        all.add(
                new AlterSequenceCommand(
                        ticket,
                        "public",
                        "bills",
                        false,
                        SequenceOptions.NONE.withLoading(false),
                        false,
                        null));
        all.add(
                new CreateSequenceCommand(
                        ticket,
                        "public",
                        "bills",
                        new SequenceDefinition(
                                DataType.BIGINT,
                                1,
                                1,
                                1,
                                9,
                                false,
                                1,
                                true,
                                60,
                                false,
                                Numbering.NONE,
                                true,
                                false,
                                0,
                                false),
                        false,
                        0));
        all.add(
                new AlterSequenceCommand(
                        ticket,
                        "public",
                        "bills",
                        false,
                        SequenceOptions.NONE.withProtection(true),
                        false,
                        null));
        Secret secret = new Secret("0f".repeat(32));
        NumberingOptions later =
                new NumberingOptions(
                        null,
                        Per.YEAR,
                        4,
                        6,
                        null,
                        null,
                        List.of(new Numbering.Change(Days.MAX, "{X:8}")),
                        secret,
                        secret,
                        false);
        all.add(
                new AlterSequenceCommand(
                        FIRST,
                        "public",
                        "a",
                        false,
                        SequenceOptions.builder().numbering(later).build(),
                        false,
                        null));
        all.addAll(transfers());
        all.addAll(leaderBlocks());
        return all;
    }

    /** The commands for the blocks of ordered sequences. */
    static List<Command> leaderBlocks() {
        return List.of(
                new SetClusterVersionCommand(ClusterVersion.V0_10),
                new TakeBlockCommand(8193, 32, 7),
                new TakeBlockCommand(Long.MAX_VALUE, Long.MIN_VALUE, 0),
                new ReturnBlockCommand(8193, 2, 33, 30),
                new ReturnBlockCommand(Long.MAX_VALUE, -1, Long.MIN_VALUE, Long.MAX_VALUE),
                new BarrierCommand(-1, 5, List.of()),
                new BarrierCommand(
                        7, 6, List.of(new Target("public", "a"), new Target("ü", "数列"))));
    }

    /** The commands for added groups, slot moves and renames. */
    private static List<Command> transfers() {
        Task.MoveSlots move = new Task.MoveSlots(0, 4095, 1, 64);
        Task.Transfer rename =
                new Task.RenameSequence(
                        new Target("public", "a"), new Target("ä", "数列"), 7, true, false);
        return List.of(
                new BeginTaskCommand(FIRST, rename),
                new BeginMoveCommand(move),
                new FreezeCommand(3, rename, 5),
                new OfferCommand(3, move, Long.MIN_VALUE, new TransferSize(1, 2, 3, 4, 5, 6)),
                new ChunkCommand(3, -1, 0, new byte[] {1, -2}, null),
                new ChunkCommand(3, -1, 1, new byte[0], -7),
                new AddGroupCommand(4, List.of("n1", "n2~a")),
                new PlanGroupsCommand(5),
                new SplitCommand(2, "group 1 is full"),
                new SetGroupsCommand(FIRST, 3, false),
                new SetLeaderZoneCommand(EXTREME, "zürich"));
    }

    /** The commands for series, periods and formats. */
    static List<Command> counters() {
        Numbering numbering = new Numbering(true, Per.YEAR, 4, "Asia/Kolkata", "ü/{YY}/{N:6}");
        CounterChoice choice = new CounterChoice("数列", Days.MAX, "UTC");
        NumberingOptions plain = new NumberingOptions(false, Per.NONE, 1, "", "");
        return List.of(
                new CreateSequenceCommand(
                        FIRST,
                        "public",
                        "inv",
                        TestDefinitions.of(
                                DataType.BIGINT, 1, 1, 1, 99, false, 1, true, 60, true, numbering),
                        false,
                        0),
                new AlterSequenceCommand(
                        FIRST,
                        "public",
                        "inv",
                        false,
                        SequenceOptions.builder().numbering(plain).build(),
                        false,
                        null),
                new OnCounterCommand(
                        choice, true, new NextByNameCommand(FIRST, "public", "inv", 1, true)),
                new AsUserCommand(
                        7,
                        false,
                        new OnCounterCommand(
                                CounterChoice.NONE,
                                false,
                                new SetValueCommand(EXTREME, "s", "t", -1, false))),
                new CounterKeyCommand(
                        choice,
                        true,
                        new NumberForCommand(0, false, "public", "inv", "order 7", false)),
                new AlterCountersCommand(
                        FIRST, "public", "inv", AlterCounters.Setting.CLOSE_BEFORE, Days.MIN),
                new AdvanceCountersCommand(
                        FIRST,
                        "public",
                        "inv",
                        List.of(
                                new AdvanceCounters.Position(
                                        "acme", Days.MIN, Long.MIN_VALUE, false),
                                new AdvanceCounters.Position("", Days.NONE, 41, true))));
    }

    /** The commands for keys and accounts. */
    static List<Command> keys() {
        SequenceDefinition kept =
                TestDefinitions.of(
                        DataType.BIGINT, 1, 1, 1, 99, false, 1, true, Durations.SECONDS_MAX, true);
        SequenceOptions options =
                SequenceOptions.builder().start(5L).keepKeysSeconds(1L).accounts(false).build();
        return List.of(
                new NumberForCommand(0, false, "public", "orders", "order 4711", false),
                new NumberForCommand(
                        Privileges.USER_ID_MAX, true, "", "数列", "🙂".repeat(256), true),
                new CreateSequenceCommand(FIRST, "public", "orders", kept, false, 0),
                new AlterSequenceCommand(FIRST, "public", "orders", false, options, false, null),
                new EndNumbersCommand(FIRST, "public", "orders", List.of(17L), null),
                new EndNumbersCommand(EXTREME, "s", "t", List.of(-1L, Long.MAX_VALUE), "ü"),
                new ForgetNumbersCommand(FIRST, "public", "orders", 4711));
    }

    /** The commands that create several sequences at once. */
    static List<Command> creations() {
        List<NewSequence> several =
                List.of(
                        new NewSequence(new Target("public", "a"), 0, ODD),
                        new NewSequence(new Target("ü", "数列"), Long.MAX_VALUE, ODD));
        return List.of(
                new BeginTaskCommand(FIRST, new Task.CreateSequences(0, several)),
                new AsUserCommand(
                        7,
                        true,
                        new BeginTaskCommand(
                                EXTREME,
                                new Task.CreateSequences(Privileges.USER_ID_MAX, several))),
                new CreateStepCommand(3, false, 0, List.of()),
                new CreateStepCommand(Long.MAX_VALUE, true, 7, several));
    }

    /** The commands of the first log format. */
    static List<Command> early() {
        Ticket first = FIRST;
        Ticket extreme = EXTREME;
        SequenceDefinition plain =
                TestDefinitions.of(DataType.BIGINT, 1, 1, 1, Long.MAX_VALUE, false, 1, true);
        NodeRecord node =
                new NodeRecord(
                        "n1", uuid(11), "10.0.0.1:7651", "db.example", 7650, "10.0.0.1:7652");
        return List.of(
                new RegisterClientCommand(0, uuid(1)),
                new RegisterClientCommand(Privileges.USER_ID_MAX, new UUID(-1, -1)),
                new NextCommand(first, 8193, 1, false),
                new NextCommand(extreme, Long.MAX_VALUE, 1L << 62, true),
                new NextByNameCommand(first, "public", "orders", 50, false),
                new NextByNameCommand(extreme, "", "数列 🙂 \"x\"", Long.MIN_VALUE, true),
                new CreateSequenceCommand(first, "public", "orders", plain, false, 0),
                new CreateSequenceCommand(extreme, "s", "a".repeat(255), ODD, true, 0),
                new DropSequenceCommand(first, "public", "orders", false),
                new DropSequenceCommand(extreme, "s", "t", true),
                new AdoptSlotsCommand(0, 1364),
                new AdoptSlotsCommand(Integer.MIN_VALUE, Integer.MAX_VALUE),
                new RecordNodeCommand(node),
                new RecordNodeCommand(new NodeRecord("", uuid(12), "", "", 0, "")),
                new AssignSlotsCommand(List.of()),
                new AssignSlotsCommand(
                        List.of(new SlotRun(0, 1364, 1), new SlotRun(1365, 4095, -7))));
    }

    /** The commands for schemas, tasks and barriers. */
    static List<Command> later() {
        Bound none = new Bound(null);
        SequenceOptions every =
                SequenceOptions.builder()
                        .dataType(DataType.INTEGER)
                        .start(Long.MIN_VALUE)
                        .increment(-1L)
                        .minValue(new Bound(Long.MIN_VALUE))
                        .maxValue(new Bound(-7L))
                        .cycle(true)
                        .cache(50L)
                        .ordered(true)
                        .build();
        SequenceOptions off =
                SequenceOptions.builder()
                        .minValue(none)
                        .maxValue(none)
                        .cycle(false)
                        .ordered(false)
                        .build();
        List<Target> targets = List.of(new Target("public", "a"), new Target("ü", "数列"));
        List<SchemaRef> schemas = List.of(new SchemaRef(1, "app"), new SchemaRef(1L << 40, ""));
        return List.of(
                new CreateSequenceCommand(FIRST, "app", "t", ODD, true, 7),
                new CreateSequenceCommand(EXTREME, "app", "t", ODD, false, Long.MIN_VALUE),
                alter(FIRST, false, SequenceOptions.NONE, true, null),
                alter(EXTREME, true, every, true, Long.MAX_VALUE),
                alter(FIRST, false, off, false, null),
                new SetValueCommand(FIRST, "public", "orders", 7, true),
                new SetValueCommand(EXTREME, "", "x", Long.MIN_VALUE, false),
                new CommentSequenceCommand(FIRST, "public", "orders", "of the shop 🙂"),
                new CommentSequenceCommand(EXTREME, "s", "t", null),
                new CreateSchemaCommand(FIRST, "app", false),
                new CreateSchemaCommand(EXTREME, "ü", true),
                new BeginTaskCommand(FIRST, new Task.DropSequences(targets, true)),
                new BeginTaskCommand(
                        EXTREME, new Task.DropSchemas(List.of("app", "ü"), false, true)),
                new BarrierCommand(-1, 5),
                new PrepareTaskCommand(3, targets, List.of(), 0),
                new PrepareTaskCommand(Long.MAX_VALUE, List.of(), schemas, 0),
                new FinishTaskCommand(3, true),
                new FinishTaskCommand(-4, false),
                new DecideTaskCommand(3, List.of()),
                new DecideTaskCommand(
                        4, List.of(new Finding(0, List.of()), new Finding(900, targets))),
                new CompleteTaskCommand(3));
    }

    /** The commands for users, privileges and blocks. */
    static List<Command> access() {
        long most = Privileges.USER_ID_MAX;
        List<Target> targets = List.of(new Target("public", "a"), new Target("ü", "数列"));
        String verifier = "SCRAM-SHA-256$4096:c2FsdA==$c3RvcmVk:c2VydmVy";
        Command.Ticketed next = new NextCommand(EXTREME, 8193, 1, true);
        Command.Ticketed drop = new BeginTaskCommand(FIRST, new Task.DropSequences(targets, true));
        return List.of(
                new AsUserCommand(
                        1, false, new SetValueCommand(FIRST, "public", "orders", 7, true)),
                new AsUserCommand(most, true, next),
                new AsUserCommand(7, false, drop),
                new ReserveCommand(FIRST, "public", "orders", 1000, 10_000),
                new ReserveCommand(EXTREME, "", "数列", Long.MIN_VALUE, 60_000),
                new ReserveCommand(FIRST, "s", "t", 1, 1),
                new GrantOnSequenceCommand(
                        FIRST, "public", "orders", false, Privileges.USAGE, List.of(0L)),
                new GrantOnSequenceCommand(EXTREME, "s", "t", true, 7, List.of(3L, 0L, most, 3L)),
                new SetSequenceOwnerCommand(FIRST, "public", "orders", 2),
                new SetSequenceOwnerCommand(EXTREME, "s", "t", most),
                new CreateUserCommand(FIRST, "anna", true, verifier),
                new CreateUserCommand(EXTREME, "数 🙂", false, null),
                new AlterUserCommand(FIRST, "anna", null, true, verifier),
                new AlterUserCommand(EXTREME, "ü", true, true, null),
                new AlterUserCommand(FIRST, "anna", false, false, null),
                new DropUserCommand(FIRST, List.of("anna", "ü"), false),
                new DropUserCommand(EXTREME, List.of(""), true),
                new GrantOnSchemaCommand(FIRST, "app", false, Privileges.CREATE, List.of(1L, 2L)),
                new GrantOnSchemaCommand(EXTREME, "", true, Privileges.CREATE, List.of(0L)),
                new PrepareTaskCommand(3, targets, List.of(), most),
                new DecideTaskCommand(
                        3,
                        List.of(
                                new Finding(0, List.of(), targets, 0),
                                new Finding(2, targets),
                                new Finding(0, List.of(), List.of(), 60_650))));
    }

    /** The commands for applications of several databases. */
    static List<Command> databases() {
        Command.Ticketed drop = new DropSequenceCommand(FIRST, "public", "orders", true);
        Command.Ticketed alter =
                new AlterSequenceCommand(EXTREME, "s", "t", true, SequenceOptions.NONE, true, 7L);
        return List.of(
                new UseSequenceCommand(FIRST, "public", "orders", "db:5432/app"),
                new UseSequenceCommand(EXTREME, "", "数列", "ü".repeat(127)),
                new ForDatabaseCommand("db:5432/app", drop),
                new ForDatabaseCommand("", alter),
                new ForDatabaseCommand(
                        "a", new CreateSequenceCommand(FIRST, "public", "t", ODD, false, 0)),
                new ForDatabaseCommand(
                        "a", new CreateSequenceCommand(FIRST, "app", "t", ODD, true, 7)),
                new AsUserCommand(
                        7,
                        false,
                        new ForDatabaseCommand(
                                "a", new SetValueCommand(FIRST, "public", "t", -7, true))));
    }

    /** The commands for membership changes and for recording dropped sequences. */
    static List<Command> members() {
        NodeRecord node =
                new NodeRecord(
                        "n4", uuid(14), "10.0.0.4:7651", "db.example", 7650, "10.0.0.4:7652");
        return List.of(
                new AdmitNodeCommand(node, "rack 7"),
                new AdmitNodeCommand(new NodeRecord("", uuid(12), "", "", 0, ""), ""),
                new RemoveNodeCommand(FIRST, "n3"),
                new AsUserCommand(7, true, new RemoveNodeCommand(EXTREME, "ü".repeat(127))),
                new ForgetNodeCommand("n3", uuid(13)),
                new ForgetNodeCommand("", new UUID(-1, -1)),
                new SetReplicasCommand(FIRST, 5),
                new AsUserCommand(7, false, new SetReplicasCommand(EXTREME, Integer.MIN_VALUE)),
                new StartNodeCommand("n3", uuid(13), 1, uuid(15)),
                new StartNodeCommand("", new UUID(-1, -1), Long.MIN_VALUE, uuid(0)),
                new RememberDropsCommand(),
                new ExpectHostCommand(FIRST, "db4"),
                new AsUserCommand(7, true, new ExpectHostCommand(EXTREME, "2001:db8::4")));
    }

    /** The commands for grants on several objects. */
    static List<Command> grants() {
        long most = Privileges.USER_ID_MAX;
        List<Target> targets = List.of(new Target("public", "a"), new Target("ü", "数列"));
        List<SchemaRef> schemas = List.of(new SchemaRef(1, "app"), new SchemaRef(1L << 40, ""));
        GrantChange usage = new GrantChange(false, Privileges.USAGE, List.of(0L));
        GrantChange all = new GrantChange(true, 7, List.of(3L, 0L, most, 3L));
        GrantChange create = new GrantChange(true, Privileges.CREATE, List.of(7L, 0L));
        return List.of(
                new BeginTaskCommand(FIRST, new Task.GrantOnSequences(targets, usage)),
                new AsUserCommand(
                        7,
                        false,
                        new BeginTaskCommand(EXTREME, new Task.GrantOnSequences(targets, all))),
                new BeginTaskCommand(
                        FIRST, new Task.GrantInSchemas(List.of("app", "ü", "app"), all)),
                new GrantOnSchemasCommand(EXTREME, List.of("app", "ü"), create),
                new PrepareTaskCommand(3, targets, List.of(), 0, usage),
                new PrepareTaskCommand(Long.MAX_VALUE, List.of(), schemas, most, all),
                new DecideTaskCommand(
                        3,
                        List.of(
                                new Finding(0, List.of(), List.of(), 0, targets, ""),
                                new Finding(2, targets),
                                new Finding(0, List.of(), targets, 60_650, List.of(), "ü"))));
    }

    private static Command alter(
            Ticket ticket,
            boolean ifExists,
            SequenceOptions options,
            boolean restart,
            @Nullable Long restartWith) {
        return new AlterSequenceCommand(
                ticket, "public", "orders", ifExists, options, restart, restartWith);
    }

    private static UUID uuid(long number) {
        return new UUID(0, number);
    }
}
