package io.nextval.server.state.model;

import static java.util.Objects.requireNonNull;

import io.nextval.rules.Per;
import io.nextval.server.command.AddKeysCommand;
import io.nextval.server.command.AdvanceCommand;
import io.nextval.server.command.AdvanceCountersCommand;
import io.nextval.server.command.AlterCountersCommand;
import io.nextval.server.command.AlterSequenceCommand;
import io.nextval.server.command.AsUserCommand;
import io.nextval.server.command.Command;
import io.nextval.server.command.CommentSequenceCommand;
import io.nextval.server.command.CounterKeyCommand;
import io.nextval.server.command.CreateSequenceCommand;
import io.nextval.server.command.DropSequenceCommand;
import io.nextval.server.command.EndDocumentsCommand;
import io.nextval.server.command.EndNumbersCommand;
import io.nextval.server.command.ForDatabaseCommand;
import io.nextval.server.command.ForgetNumbersCommand;
import io.nextval.server.command.GrantOnSequenceCommand;
import io.nextval.server.command.NextByNameCommand;
import io.nextval.server.command.NextCommand;
import io.nextval.server.command.NumberForCommand;
import io.nextval.server.command.OnCounterCommand;
import io.nextval.server.command.ReserveCommand;
import io.nextval.server.command.RestoreAccountsCommand;
import io.nextval.server.command.SetQuotaCommand;
import io.nextval.server.command.SetSequenceOwnerCommand;
import io.nextval.server.command.SetValueCommand;
import io.nextval.server.command.UseSequenceCommand;
import io.nextval.server.command.value.AccountBatch;
import io.nextval.server.command.value.AccountEntry;
import io.nextval.server.command.value.CounterChoice;
import io.nextval.server.command.value.PackedKeys;
import io.nextval.server.command.value.Privileges;
import io.nextval.server.command.value.Summary;
import io.nextval.server.state.value.CounterKeys;
import io.nextval.server.state.value.KeyId;
import io.nextval.server.state.view.CounterInfo;
import io.nextval.server.state.view.SequenceInfo;
import io.nextval.sql.model.Days;
import io.nextval.sql.model.Numbering;
import io.nextval.sql.model.SequenceDefinition;
import io.nextval.sql.statement.AdvanceCounters;
import io.nextval.sql.statement.AlterCounters;
import io.nextval.wire.Ticket;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;

/** Generates the commands on one sequence. It looks at the state, so that most of them succeed. */
final class SequenceCalls {

    private final SplittableRandom random;
    private final Choices choose;
    private final ModelCluster cluster;
    private final Model model;
    private final boolean mayLoad;
    private final boolean summarizes;
    private int restoredKeys;

    // The call that is being generated.
    private String name = "";
    private CounterChoice counter = CounterChoice.NONE;
    private long position;

    SequenceCalls(
            SplittableRandom random,
            Choices choose,
            ModelCluster cluster,
            Model model,
            boolean mayLoad,
            boolean summarizes) {
        this.summarizes = summarizes;
        this.random = random;
        this.choose = choose;
        this.cluster = cluster;
        this.model = model;
        this.mayLoad = mayLoad;
    }

    /** A command on the sequence with this name, or its creation. */
    Command next(String sequence, Ticket ticket) {
        name = sequence;
        SequenceInfo info = cluster.info(name);
        Command command;
        if (info == null) {
            command =
                    new CreateSequenceCommand(
                            ticket, "public", name, choose.definition(mayLoad), false, 0);
        } else {
            select(info);
            command = random.nextInt(100) < 84 ? onCounter(ticket, info) : onSequence(ticket, info);
        }
        boolean shared =
                command instanceof CreateSequenceCommand
                        || command instanceof DropSequenceCommand
                        || command instanceof AlterSequenceCommand
                        || command instanceof SetValueCommand;
        if (shared && choose.oneIn(10)) {
            command = new ForDatabaseCommand("db" + random.nextInt(2), (Command.Ticketed) command);
        }
        return command instanceof Command.Ticketed ticketed && choose.oneIn(8)
                ? new AsUserCommand(user(), !choose.oneIn(3), ticketed)
                : command;
    }

    /** Prefers a counter that exists, so that commands hit the same counter. */
    private void select(SequenceInfo info) {
        Numbering numbering = info.definition().numbering();
        List<CounterInfo> counters = info.counters() == null ? List.of() : cluster.counters(name);
        counter = choose.counter(numbering);
        position = info.lastValue();
        if (!counters.isEmpty() && !choose.oneIn(4)) {
            CounterInfo known = choose.of(counters);
            boolean inPeriod =
                    counter.day() != Days.NONE
                            && numbering.periodStart(counter.day()) == known.periodStart();
            counter =
                    new CounterChoice(
                            known.series(),
                            inPeriod || numbering.per() == Per.NONE
                                    ? counter.day()
                                    : known.periodStart());
            position = known.lastValue();
        }
    }

    private Command onCounter(Ticket ticket, SequenceInfo info) {
        SequenceDefinition d = info.definition();
        long count = choose.oneIn(4) ? random.nextInt(2, 5) : 1;
        int kind = random.nextInt(100);
        if (kind < 24) {
            var call =
                    new NumberForCommand(
                            0, false, "public", name, "key " + random.nextInt(8), false);
            return counter.equals(CounterChoice.NONE) && choose.oneIn(2)
                    ? call
                    : new CounterKeyCommand(counter, !choose.oneIn(3), call);
        } else if (kind < 30) {
            return new OnCounterCommand(
                    counter, true, new NextByNameCommand(ticket, "public", name, 1, true));
        } else if (kind < 36) {
            return selected(new NextByNameCommand(ticket, "public", name, count, choose.oneIn(2)));
        } else if (kind < 40) {
            return selected(new NextCommand(ticket, info.id(), count, choose.oneIn(2)));
        } else if (kind < 55) {
            return selected(new SetValueCommand(ticket, "public", name, near(d), choose.oneIn(3)));
        } else if (kind < 62) {
            return selected(new AdvanceCommand(ticket, "public", name, near(d), "moved"));
        } else if (kind < 74 && info.counters() != null) {
            return new AdvanceCountersCommand(
                    ticket,
                    "public",
                    name,
                    List.of(position(d), position(d)).subList(0, choose.oneIn(4) ? 2 : 1));
        } else if (kind < 70) {
            return new AlterSequenceCommand(
                    ticket,
                    "public",
                    name,
                    false,
                    choose.options(info, position, mayLoad),
                    choose.oneIn(4),
                    null);
        } else if (kind < 77 && d.cache() > 1) {
            return new ReserveCommand(ticket, "public", name, count, 50);
        } else if (kind < 80 || (!d.accounts() && !choose.oneIn(8))) {
            return addKey(ticket, d);
        } else if (kind < 85 && mayLoad) {
            return endDocuments(ticket, d);
        } else if (kind < 90) {
            return selected(
                    new EndNumbersCommand(
                            ticket,
                            "public",
                            name,
                            List.of(behind(d), behind(d)).subList(0, choose.oneIn(4) ? 2 : 1),
                            choose.oneIn(3) ? "it's void" : null));
        } else if (kind < 94) {
            return selected(new ForgetNumbersCommand(ticket, "public", name, behind(d)));
        }
        return addAccount(ticket, d);
    }

    private Command endDocuments(Ticket ticket, SequenceDefinition d) {
        EndDocumentsCommand.By by = choose.of(List.of(EndDocumentsCommand.By.values()));
        List<EndDocumentsCommand.Document> documents = new ArrayList<>();
        do {
            long number = behind(d);
            String text =
                    switch (by) {
                        case KEY -> model.someKey(name, counter.series(), random);
                        case CODE ->
                                Objects.requireNonNullElse(
                                        d.numbering()
                                                .codeIfKnown(
                                                        counter.series(),
                                                        counter.day(),
                                                        counter.day(),
                                                        number),
                                        "?");
                        case NUMBER -> Long.toString(number);
                    };
            boolean dated =
                    by == EndDocumentsCommand.By.NUMBER
                            || d.numbering().format().isEmpty()
                            || choose.oneIn(3);
            model.expectDocument(counter, text, number);
            documents.add(
                    new EndDocumentsCommand.Document(
                            dated ? counter : new CounterChoice(counter.series(), Days.NONE),
                            text));
            select(requireNonNull(cluster.info(name)));
        } while (choose.oneIn(4));
        return new EndDocumentsCommand(
                ticket, "public", name, by, documents, choose.oneIn(3) ? "it's void" : null);
    }

    private Command onSequence(Ticket ticket, SequenceInfo info) {
        return switch (random.nextInt(info.counters() == null ? 11 : 16)) {
            case 0 -> new DropSequenceCommand(ticket, "public", name, false);
            case 1 ->
                    new CommentSequenceCommand(
                            ticket,
                            "public",
                            name,
                            choose.oneIn(3) ? null : "a; 'b' COUNTERS ADD ü\n-- c");
            case 2, 3 ->
                    new GrantOnSequenceCommand(
                            ticket,
                            "public",
                            name,
                            choose.oneIn(3),
                            random.nextInt(1, 8),
                            List.of(choose.oneIn(4) ? Privileges.PUBLIC : user()));
            case 4 -> new SetSequenceOwnerCommand(ticket, "public", name, user());
            case 5 ->
                    new SetQuotaCommand(
                            ticket, "public", name, quota(), choose.oneIn(2) ? null : quota());
            case 6 -> new UseSequenceCommand(ticket, "public", name, "db" + random.nextInt(2));
            case 7, 8, 9, 10 -> {
                Long with = choose.oneIn(4) ? (Long) near(info.definition()) : null;
                yield new AlterSequenceCommand(
                        ticket,
                        "public",
                        name,
                        false,
                        choose.options(info, position, mayLoad)
                                .withProtection(
                                        (mayLoad && choose.oneIn(4))
                                                ? (Boolean) random.nextBoolean()
                                                : null),
                        with != null,
                        with);
            }
            case 11 ->
                    new AlterCountersCommand(
                            ticket, "public", name, AlterCounters.Setting.QUOTA, quota());
            case 12 ->
                    new AlterCountersCommand(
                            ticket,
                            "public",
                            name,
                            AlterCounters.Setting.NEW_COUNTERS_SKIP,
                            random.nextInt(4));
            default ->
                    new AlterCountersCommand(
                            ticket,
                            "public",
                            name,
                            AlterCounters.Setting.CLOSE_BEFORE,
                            choose.day());
        };
    }

    private Command selected(Command.Ticketed command) {
        return counter.equals(CounterChoice.NONE)
                ? command
                : new OnCounterCommand(counter, false, command);
    }

    private AdvanceCounters.Position position(SequenceDefinition d) {
        return new AdvanceCounters.Position(
                counter.series(), counter.day(), near(d), !choose.oneIn(3));
    }

    private long near(SequenceDefinition d) {
        return choose.near(d, position);
    }

    /** Usually a number that was drawn recently. */
    private long behind(SequenceDefinition d) {
        long number = choose.oneIn(5) ? near(d) : position - d.increment() * random.nextInt(3);
        return d.numbering().format().isEmpty() ? number : Math.max(0, number);
    }

    private long user() {
        return random.nextLong(1, ModelCluster.USERS + 1);
    }

    private long quota() {
        return random.nextLong(-1, 6);
    }

    /** The cluster cannot find a key by its number, so it relies on the import to look for one. */
    private String keyFor(long number) {
        return model.hasKeyWith(name, counter, number) ? "" : "restored " + restoredKeys++;
    }

    private Command addKey(Ticket ticket, SequenceDefinition d) {
        long number = behind(d);
        String key = keyFor(number);
        Numbering numbering = d.numbering();
        boolean tagged = numbering.hasCounters();
        ByteBuffer bytes = ByteBuffer.allocate(PackedKeys.TAGGED_KEY_BYTES);
        if (!key.isEmpty()
                && numbering.series() != counter.series().isEmpty()
                && (counter.day() != Days.NONE || !numbering.needsDate())) {
            KeyId hash = CounterKeys.keyId(counter.series(), key);
            int day = numbering.needsDate() ? counter.day() : Days.NONE;
            bytes.putLong(hash.high()).putLong(hash.low()).putLong(number).putInt(0);
            if (tagged) {
                bytes.putLong(
                        CounterKeys.tag(
                                CounterKeys.key(counter.series(), numbering.periodStart(day)),
                                day));
            }
            model.expectKey(counter, key, number);
        }
        return new AddKeysCommand(
                ticket,
                "public",
                name,
                tagged
                        ? PackedKeys.writeTagged(bytes.array(), 0, bytes.position())
                        : PackedKeys.write(bytes.array(), 0, bytes.position()));
    }

    private Command addAccount(Ticket ticket, SequenceDefinition d) {
        long number = behind(d);
        String key = keyFor(number);
        int day = d.numbering().needsDate() ? counter.day() : Days.NONE;
        long first = number - d.increment();
        if (summarizes && choose.oneIn(4) && AccountEntry.isRange(first, number, d.increment())) {
            model.expectSummary(name, counter);
            Summary summary = Summary.of(number, Days.NONE, null);
            return add(
                    ticket, AccountEntry.summarized(first, number, d.increment(), 9, 13, summary));
        }
        AccountEntry entry =
                switch (random.nextInt(key.isEmpty() ? 4 : 7)) {
                    case 0 -> AccountEntry.margin(number, "restored");
                    case 1 -> AccountEntry.forgotten(number);
                    case 2 ->
                            new AccountEntry(
                                    AccountEntry.Kind.SKIPPED,
                                    number,
                                    number,
                                    d.increment(),
                                    5,
                                    "old",
                                    "",
                                    5,
                                    "old",
                                    "lost");
                    case 3 ->
                            new AccountEntry(
                                    AccountEntry.Kind.VOID,
                                    number,
                                    number,
                                    0,
                                    9,
                                    "",
                                    "",
                                    13,
                                    "old",
                                    "no",
                                    day);
                    case 4 ->
                            new AccountEntry(
                                    AccountEntry.Kind.OPEN,
                                    number,
                                    number,
                                    0,
                                    9,
                                    "old",
                                    key,
                                    0,
                                    "",
                                    "",
                                    day);
                    default -> AccountEntry.stored(number, key).on(day);
                };
        return add(ticket, entry);
    }

    private Command add(Ticket ticket, AccountEntry entry) {
        return new RestoreAccountsCommand(
                ticket,
                "public",
                name,
                new AccountBatch(choose.oneIn(8), counter, List.of(entry)).pack().get(0));
    }
}
