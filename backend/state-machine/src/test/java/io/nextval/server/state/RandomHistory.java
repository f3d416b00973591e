package io.nextval.server.state;

import io.nextval.server.command.AdoptSlotsCommand;
import io.nextval.server.command.AlterSequenceCommand;
import io.nextval.server.command.AlterUserCommand;
import io.nextval.server.command.AsUserCommand;
import io.nextval.server.command.AssignSlotsCommand;
import io.nextval.server.command.Batch;
import io.nextval.server.command.BeginTaskCommand;
import io.nextval.server.command.Command;
import io.nextval.server.command.CommentSequenceCommand;
import io.nextval.server.command.CompleteTaskCommand;
import io.nextval.server.command.CreateSchemaCommand;
import io.nextval.server.command.CreateSequenceCommand;
import io.nextval.server.command.CreateUserCommand;
import io.nextval.server.command.DecideTaskCommand;
import io.nextval.server.command.DropSequenceCommand;
import io.nextval.server.command.DropUserCommand;
import io.nextval.server.command.FinishTaskCommand;
import io.nextval.server.command.ForDatabaseCommand;
import io.nextval.server.command.GrantOnSchemaCommand;
import io.nextval.server.command.GrantOnSequenceCommand;
import io.nextval.server.command.NextByNameCommand;
import io.nextval.server.command.NextCommand;
import io.nextval.server.command.NumberForCommand;
import io.nextval.server.command.PrepareTaskCommand;
import io.nextval.server.command.RegisterClientCommand;
import io.nextval.server.command.RememberDropsCommand;
import io.nextval.server.command.ReserveCommand;
import io.nextval.server.command.SetBudgetCommand;
import io.nextval.server.command.SetSequenceOwnerCommand;
import io.nextval.server.command.SetValueCommand;
import io.nextval.server.command.UseSequenceCommand;
import io.nextval.server.command.value.CommandLimits;
import io.nextval.server.command.value.Finding;
import io.nextval.server.command.value.GrantChange;
import io.nextval.server.command.value.Privileges;
import io.nextval.server.command.value.SchemaRef;
import io.nextval.server.command.value.Target;
import io.nextval.server.command.value.Task;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.value.StateLimits;
import io.nextval.sql.model.DataType;
import io.nextval.sql.model.SequenceDefinition;
import io.nextval.wire.SlotRun;
import io.nextval.wire.Ticket;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;

/**
 * Generates batches of client commands from a seed: new calls, retries of earlier ones, idle times,
 * definitions that cycle or end soon, and invalid requests. It learns ids and session numbers from
 * the answers, as clients do.
 */
final class RandomHistory {
    private static final int CLIENTS = 5;
    private static final String[] NAMES = {"a", "b", "c", "d", "e", "Orders", "x y", "ü"};

    private final SplittableRandom random;
    private final List<Command.Ticketed> sent = new ArrayList<>();
    private final List<Long> ids = new ArrayList<>(List.of(0L, -1L, 4096L));
    private final long[] registrations = new long[CLIENTS];
    private final long[] lastCalls = new long[CLIENTS];
    private final long[] settledBelow = new long[CLIENTS];
    private final boolean catalog;
    private long timeMillis = 1_000_000;

    /** The highest task that was started, or that a sequencer group was asked to prepare. */
    private long lastTask;

    private boolean budgeted;

    /** From now on some entries set memory budgets, small enough to be reached. */
    RandomHistory withBudgets() {
        budgeted = true;
        return this;
    }

    RandomHistory(long seed, boolean catalog) {
        random = new SplittableRandom(seed);
        this.catalog = catalog;
    }

    Batch nextBatch() {
        timeMillis +=
                switch (random.nextInt(40)) {
                    case 0 -> StateLimits.TICKET_RETENTION_MILLIS + 1;
                    case 1 -> StateLimits.TICKET_RETENTION_MILLIS / 2;
                    case 2 -> -5_000;
                    default -> random.nextInt(100);
                };
        List<Command> commands = new ArrayList<>();
        for (int size = random.nextInt(12); size > 0; size--) {
            commands.add(command());
        }
        return new Batch(
                timeMillis,
                stamped() ? random.nextLong(1, CommandLimits.WALL_MILLIS_MAX) : 0,
                commands);
    }

    /** As after an upgrade: a history with budgets begins with entries of the older format. */
    private boolean stamped() {
        return budgeted && sent.size() > 150;
    }

    /** Learns what a client would learn. */
    void answered(Batch batch, List<Answer> answers) {
        for (int i = 0; i < answers.size(); i++) {
            Command command = batch.commands().get(i);
            if (answers.get(i) instanceof Answer.Registered registered) {
                UUID clientId = ((RegisterClientCommand) command).clientId();
                int client = (int) clientId.getLeastSignificantBits();
                if (registrations[client] != registered.registration()) {
                    registrations[client] = registered.registration();
                    lastCalls[client] = 0;
                    settledBelow[client] = 1;
                }
            } else if (answers.get(i) instanceof Answer.Started started) {
                lastTask = Math.max(lastTask, started.taskId());
            } else if (answers.get(i) instanceof Answer.Granted granted) {
                ids.add(granted.sequenceId());
            } else if (answers.get(i) instanceof Answer.Reserved reserved) {
                ids.add(reserved.sequenceId());
            }
        }
    }

    private Command command() {
        int kind = random.nextInt(100);
        if (random.nextInt(10) == 0) {
            return numberFor();
        } else if (budgeted && random.nextInt(30) == 0) {
            return new SetBudgetCommand(
                    1,
                    random.nextInt(12_000),
                    4_000 + random.nextInt(40_000),
                    random.nextInt(24_000));
        } else if (kind < 6) {
            UUID clientId = new UUID(0, random.nextInt(CLIENTS));
            return new RegisterClientCommand(random.nextInt(2), clientId);
        } else if (kind < 9) {
            return new AdoptSlotsCommand(0, random.nextInt(3000, 4096));
        } else if (kind < 12) {
            return catalogCommand();
        } else if (kind < 16) {
            return step();
        } else if (kind < 35 && !sent.isEmpty()) {
            return sent.get(sent.size() - 1 - random.nextInt(Math.min(sent.size(), 60)));
        }
        Command.Ticketed command = ofDatabase(ticketed(ticket(), kind));
        if (random.nextInt(4) == 0) {
            command = new AsUserCommand(user(), random.nextInt(3) == 0, command);
        }
        sent.add(command);
        return command;
    }

    /** Draws with an idempotency key from a small set, so that keys repeat. */
    private Command numberFor() {
        return new NumberForCommand(
                user() - 1,
                random.nextBoolean(),
                random.nextInt(4) == 0 ? "app" : "public",
                NAMES[random.nextInt(NAMES.length)],
                "key " + random.nextInt(1 << random.nextInt(4)),
                random.nextInt(6) == 0);
    }

    /** Sometimes wraps a command for a database, or replaces a draw by a report of use. */
    private Command.Ticketed ofDatabase(Command.Ticketed command) {
        String database = "db" + random.nextInt(3);
        boolean can =
                command instanceof CreateSequenceCommand
                        || command instanceof DropSequenceCommand
                        || command instanceof AlterSequenceCommand
                        || command instanceof SetValueCommand;
        if (can && random.nextInt(4) == 0) {
            return new ForDatabaseCommand(database, command);
        }
        return command instanceof NextByNameCommand next && random.nextInt(8) == 0
                ? new UseSequenceCommand(next.ticket(), next.schema(), next.name(), database)
                : command;
    }

    private Command.Ticketed ticketed(Ticket ticket, int kind) {
        String name = NAMES[random.nextInt(NAMES.length)];
        String schema = random.nextInt(4) == 0 ? "app" : "public";
        if (catalog && random.nextBoolean()) {
            return random.nextBoolean() ? forCatalog(ticket) : forUsers(ticket);
        } else if (stamped() && random.nextInt(5) == 0) {
            return RandomAccounts.later(ticket, schema, name, random);
        } else if (random.nextInt(8) == 0) {
            return RandomAccounts.told(ticket, schema, name, random);
        } else if (kind < 50) {
            return new CreateSequenceCommand(
                    ticket, schema, name, definition(), random.nextBoolean(), schemaId(schema));
        } else if (kind < 56) {
            return new DropSequenceCommand(ticket, schema, name, random.nextBoolean());
        } else if (kind < 64) {
            return new AlterSequenceCommand(
                    ticket,
                    schema,
                    name,
                    random.nextBoolean(),
                    RandomOptions.withAccounts(random),
                    random.nextBoolean(),
                    null);
        } else if (kind < 67) {
            return new SetValueCommand(
                    ticket, schema, name, random.nextInt(-2, 25), random.nextBoolean());
        } else if (kind < 70) {
            String comment = random.nextInt(3) == 0 ? null : "ü".repeat(random.nextInt(3));
            return new CommentSequenceCommand(ticket, schema, name, comment);
        } else if (kind < 74) {
            return random.nextInt(3) == 0
                    ? new SetSequenceOwnerCommand(ticket, schema, name, user())
                    : new GrantOnSequenceCommand(
                            ticket,
                            schema,
                            name,
                            random.nextInt(3) == 0,
                            random.nextInt(1, 8),
                            users());
        } else if (kind < 79) {
            return new ReserveCommand(ticket, schema, name, count(), random.nextInt(1, 60_001));
        } else if (kind < 85) {
            return new NextByNameCommand(ticket, schema, name, count(), random.nextBoolean());
        }
        long id = ids.get(random.nextInt(ids.size()));
        return new NextCommand(ticket, id, count(), random.nextBoolean());
    }

    /** Usually the id of the existing schema, sometimes one that may have been dropped. */
    private long schemaId(String schema) {
        return schema.equals("public") ? 0 : random.nextInt(1, 4);
    }

    private Command.Ticketed forCatalog(Ticket ticket) {
        List<String> schemas = List.of("app", NAMES[random.nextInt(NAMES.length)]);
        return switch (random.nextInt(7)) {
            case 6 -> RandomMembers.asked(ticket, random);
            case 3 -> new BeginTaskCommand(ticket, new Task.GrantOnSequences(targets(), change()));
            case 4 -> new BeginTaskCommand(ticket, new Task.GrantInSchemas(schemas, change()));
            case 0, 1 -> new CreateSchemaCommand(ticket, schemas.get(1), random.nextBoolean());
            case 2 ->
                    new BeginTaskCommand(
                            ticket,
                            new Task.DropSchemas(
                                    schemas, random.nextInt(3) > 0, random.nextBoolean()));
            default ->
                    new BeginTaskCommand(
                            ticket, new Task.DropSequences(targets(), random.nextBoolean()));
        };
    }

    private Command.Ticketed forUsers(Ticket ticket) {
        String name = NAMES[random.nextInt(NAMES.length)];
        String verifier = random.nextBoolean() ? "v" + random.nextInt(9) : null;
        return switch (random.nextInt(6)) {
            case 0, 1 -> new CreateUserCommand(ticket, name, random.nextInt(3) == 0, verifier);
            case 2 ->
                    new AlterUserCommand(
                            ticket,
                            name,
                            random.nextBoolean() ? null : random.nextBoolean(),
                            verifier != null || random.nextBoolean(),
                            verifier);
            case 3 -> new DropUserCommand(ticket, List.of(name, "a"), random.nextBoolean());
            default ->
                    new GrantOnSchemaCommand(
                            ticket,
                            random.nextBoolean() ? "public" : "app",
                            random.nextInt(3) == 0,
                            Privileges.CREATE,
                            users());
        };
    }

    private long user() {
        return random.nextInt(1, 5);
    }

    private List<Long> users() {
        List<Long> users = new ArrayList<>();
        for (int count = random.nextInt(1, 4); count > 0; count--) {
            users.add((long) random.nextInt(5));
        }
        return users;
    }

    /** A step of a task: usually the next one, sometimes a duplicate or one out of order. */
    private Command step() {
        long task = Math.max(0, lastTask - random.nextInt(4) / 3);
        int kind = random.nextInt(5);
        if (catalog) {
            return kind < 3
                    ? new DecideTaskCommand(task, List.of(finding()))
                    : new CompleteTaskCommand(task);
        } else if (kind < 2) {
            lastTask += random.nextInt(2);
            if (random.nextBoolean()) {
                return random.nextBoolean()
                        ? new PrepareTaskCommand(
                                lastTask, targets(), List.of(), random.nextInt(3), change())
                        : new PrepareTaskCommand(
                                lastTask, List.of(), List.of(app()), random.nextInt(3), change());
            }
            return random.nextBoolean()
                    ? new PrepareTaskCommand(lastTask, targets(), List.of(), random.nextInt(3))
                    : new PrepareTaskCommand(lastTask, List.of(), List.of(app()), 0);
        }
        return new FinishTaskCommand(task, random.nextBoolean());
    }

    private Finding finding() {
        return random.nextBoolean()
                ? new Finding(random.nextInt(3), targets())
                : new Finding(0, List.of(), targets(), random.nextInt(60_000));
    }

    private GrantChange change() {
        return new GrantChange(random.nextBoolean(), random.nextInt(1, 8), users());
    }

    private SchemaRef app() {
        return new SchemaRef(random.nextInt(1, 9), "app");
    }

    private List<Target> targets() {
        List<Target> targets = new ArrayList<>();
        for (int count = random.nextInt(1, 4); count > 0; count--) {
            targets.add(new Target("public", NAMES[random.nextInt(NAMES.length)]));
        }
        return targets;
    }

    private Command catalogCommand() {
        if (!catalog && random.nextBoolean()) {
            return new RememberDropsCommand();
        } else if (!catalog || random.nextBoolean()) {
            int group = random.nextInt(4);
            SlotRun low = new SlotRun(0, random.nextInt(4000), group);
            return new AssignSlotsCommand(List.of(new SlotRun(4001, 4095, 2), low));
        }
        return RandomMembers.told(random);
    }

    private Ticket ticket() {
        int client = random.nextInt(CLIENTS);
        lastCalls[client] += random.nextInt(10) == 0 ? random.nextInt(1, 50) : 1;
        if (random.nextInt(4) == 0) {
            long lag = random.nextInt(30);
            settledBelow[client] = Math.max(settledBelow[client], lastCalls[client] - lag);
        }
        return new Ticket(registrations[client], lastCalls[client], settledBelow[client]);
    }

    private long count() {
        return switch (random.nextInt(8)) {
            case 0 -> 0;
            case 1 -> 1L << 62;
            case 2 -> random.nextInt(1, 100);
            default -> random.nextInt(1, 4);
        };
    }

    private SequenceDefinition definition() {
        long increment = random.nextInt(-3, 4);
        boolean cycle = random.nextInt(4) == 0;
        return switch (random.nextInt(8)) {
            case 5, 6 -> RandomAccounts.definition(increment);
            case 0 -> Requests.bounded(5, increment, 1, 20, cycle);
            case 1 -> Requests.bounded(0, increment, Long.MIN_VALUE, Long.MAX_VALUE, cycle);
            case 2, 3, 4 -> TestDefinitions.of(DataType.SMALLINT, 1, 1, 1, 300, cycle, 50, !cycle);
            default -> Requests.plain();
        };
    }
}
