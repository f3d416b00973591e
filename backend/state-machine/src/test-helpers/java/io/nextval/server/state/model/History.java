package io.nextval.server.state.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.rules.Durations;
import io.nextval.rules.Per;
import io.nextval.server.command.AdvanceCountersCommand;
import io.nextval.server.command.AlterSequenceCommand;
import io.nextval.server.command.AsUserCommand;
import io.nextval.server.command.BeginTaskCommand;
import io.nextval.server.command.ClusterVersion;
import io.nextval.server.command.Command;
import io.nextval.server.command.CounterKeyCommand;
import io.nextval.server.command.EndDocumentsCommand;
import io.nextval.server.command.NumberForCommand;
import io.nextval.server.command.OnCounterCommand;
import io.nextval.server.command.SetValueCommand;
import io.nextval.server.command.value.CounterChoice;
import io.nextval.server.command.value.NewSequence;
import io.nextval.server.command.value.Target;
import io.nextval.server.command.value.Task;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.Requests;
import io.nextval.server.state.TestDefinitions;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.view.SequenceInfo;
import io.nextval.sql.model.DataType;
import io.nextval.sql.model.Days;
import io.nextval.sql.model.Numbering;
import io.nextval.sql.model.SequenceDefinition;
import io.nextval.sql.model.SequenceOptions;
import io.nextval.sql.statement.AdvanceCounters;
import io.nextval.wire.Ticket;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A seeded history of commands, restarts, renames and slot moves on a {@link ModelCluster}. */
public final class History {

    /** What a history is for. */
    public enum Kind {
        /** Everything, checked against the model after each step. */
        ALL,
        /** A state for a real node: no keys that expire soon, no budgets and no other nodes. */
        STORED,
        /** As {@link #ALL}, with only what release 0.4.0 has. */
        WITHOUT_SUMMARIES,
        /** The rules of release 0.2.0, which break the invariants. There is no model of those. */
        RELEASED
    }

    private static final long SUMMARIZE_SECONDS = 4;

    private final long seed;
    private final Kind kind;
    private final SplittableRandom random;
    private final Choices choose;
    private final ModelCluster cluster = new ModelCluster();
    private final Model model = new Model(cluster);
    private final SequenceCalls sequenceCalls;
    private final ClusterCalls clusterCalls;
    private final BlockModel blocks;
    private final List<String> names = new ArrayList<>();
    private final List<Supplier<String>> steps = new ArrayList<>();
    private int renames;
    private int oldKeys;

    /** Starts a history of so many sequences. */
    public History(long seed, Kind kind, int sequences) {
        this.seed = seed;
        this.kind = kind;
        random = new SplittableRandom(seed);
        choose = new Choices(random, kind != Kind.STORED, kind != Kind.RELEASED);
        sequenceCalls =
                new SequenceCalls(
                        random, choose, cluster, model, kind != Kind.RELEASED, summarizes());
        clusterCalls = new ClusterCalls(random, choose, cluster);
        blocks = new BlockModel(random, cluster, model, step -> steps.add(step::toString));
        IntStream.range(0, sequences).forEach(i -> names.add("s" + i + "_" + random.nextInt(100)));
        if (kind != Kind.RELEASED) {
            cluster.check(summarizes() ? ClusterVersion.CURRENT : ClusterVersion.V0_4);
        }
    }

    private boolean summarizes() {
        return kind == Kind.ALL || kind == Kind.STORED;
    }

    public ModelCluster cluster() {
        return cluster;
    }

    public Model model() {
        return model;
    }

    /** The names that its sequences have or may get. */
    public List<String> names() {
        return names;
    }

    /**
     * Creates a sequence whose series x has issued 1 and 11, and which the rules of release 0.2.0
     * then put back to 5.
     */
    public void putCounterBehindAccounts(String name) {
        Numbering series = new Numbering(true, Per.NONE, 1, "", "");
        CounterChoice x = new CounterChoice("x", Days.NONE);
        cluster.run(
                name,
                ticket ->
                        Requests.createSequence(
                                ticket,
                                name,
                                TestDefinitions.of(
                                        DataType.BIGINT,
                                        1,
                                        10,
                                        1,
                                        Long.MAX_VALUE,
                                        false,
                                        1,
                                        true,
                                        SequenceDefinition.KEEP_KEYS_SECONDS,
                                        true,
                                        series)));
        for (String key : List.of("a", "b")) {
            cluster.run(
                    name,
                    ticket ->
                            new CounterKeyCommand(
                                    x,
                                    false,
                                    new NumberForCommand(0, false, "public", name, key, false)));
        }
        cluster.run(
                name,
                ticket ->
                        new OnCounterCommand(
                                x, false, new SetValueCommand(ticket, "public", name, 12, false)));
        cluster.run(
                name,
                ticket ->
                        new AdvanceCountersCommand(
                                ticket,
                                "public",
                                name,
                                List.of(new AdvanceCounters.Position("x", Days.NONE, 5, true))));
    }

    /** Takes more steps. A failure names the seed, and the last steps with their answers. */
    public History run(int count) {
        try {
            for (int i = 0; i < count; i++) {
                step();
            }
            if (kind != Kind.RELEASED) {
                names.forEach(model::verify);
            }
            return this;
        } catch (RuntimeException | AssertionError e) {
            String last =
                    steps.subList(Math.max(0, steps.size() - 80), steps.size()).stream()
                            .map(Supplier::get)
                            .collect(Collectors.joining("\n"));
            throw new AssertionError(
                    "seed "
                            + seed
                            + ": "
                            + e
                            + "\nafter:\n"
                            + last.replaceAll("ticket=Ticket\\[.*?], |schema=public, ", ""),
                    e);
        }
    }

    private void step() {
        int index = random.nextInt(names.size());
        String name = names.get(index);
        cluster.pass(choose.oneIn(12) ? 2_500 : 3);
        int event = random.nextInt(100);
        SequenceInfo info = cluster.info(name);
        if (event < 4 && summarizes() && info != null && info.definition().accounts()) {
            summarize(name, info.definition());
        } else if (event >= 78 && event < 86 && kind == Kind.ALL) {
            block(name, info);
        } else if (event < 86) {
            call(name);
        } else if (event < 89) {
            restart(cluster.owner(name));
        } else if (event < 91) {
            steps.add(() -> "move the slot of " + name);
            cluster.move(name);
        } else if (event < 93) {
            rename(index);
        } else if (event < 94) {
            task(name);
        } else if (event < 97 || kind == Kind.STORED || kind == Kind.RELEASED) {
            steps.add(() -> "change users or privileges");
            clusterCalls.access(names);
        } else {
            steps.add(() -> "change the nodes or a budget");
            clusterCalls.operation();
            restart(0);
        }
        if (kind != Kind.RELEASED) {
            model.verify(names.get(index));
        }
        if (kind == Kind.ALL) {
            assertInvariants(cluster.group(cluster.owner(names.get(index))));
        }
    }

    /** Asserts that the check which a snapshot gets finds nothing new. */
    public static void assertInvariants(GroupState state) {
        state.sequences().damage().checkSnapshot(state.logTimeMillis());
        assertThat(state.sequences().damage().wantsCheck()).as("an invariant is broken").isFalse();
    }

    private void restart(int group) {
        if (kind != Kind.STORED || choose.oneIn(names.size())) {
            steps.add(() -> "restart group " + group);
            cluster.restart(group);
        }
    }

    /** Draws and settles some numbers, lets them grow old, and has them summarized. */
    private void summarize(String name, SequenceDefinition definition) {
        if (definition.summarizeAfterSeconds() != SUMMARIZE_SECONDS) {
            keepDetail(name, SUMMARIZE_SECONDS, SUMMARIZE_SECONDS);
        }
        CounterChoice counter = choose.counter(definition.numbering());
        for (int left = random.nextInt(6); left > 0; left--) {
            String key = "old " + oldKeys++;
            call(
                    name,
                    ticket ->
                            new CounterKeyCommand(
                                    counter,
                                    false,
                                    new NumberForCommand(0, false, "public", name, key, false)));
            cluster.pass(random.nextInt(1_500));
            if (!choose.oneIn(5)) {
                model.expectDocument(counter, key, 0);
                List<EndDocumentsCommand.Document> one =
                        List.of(new EndDocumentsCommand.Document(counter, key));
                call(
                        name,
                        ticket ->
                                new EndDocumentsCommand(
                                        ticket,
                                        "public",
                                        name,
                                        EndDocumentsCommand.By.KEY,
                                        one,
                                        choose.oneIn(6) ? "cancelled" : null));
            }
        }
        cluster.pass(random.nextInt(15_000));
        steps.add(() -> "summarize " + name);
        model.summarize(name);
        if (kind == Kind.STORED) {
            // A real node must neither summarize more nor let keys expire.
            keepDetail(
                    name,
                    SequenceDefinition.KEEP_KEYS_SECONDS,
                    choose.oneIn(2) ? 0 : Durations.SECONDS_MAX);
        }
    }

    /** Creates an ordered sequence, or often makes this one ordered, and asks for a block. */
    private void block(String name, @Nullable SequenceInfo info) {
        if (info == null) {
            call(name, ticket -> Requests.createSequence(ticket, name, choose.orderedDefinition()));
        } else if (!info.definition().leaderBlocks() && choose.oneIn(2)) {
            SequenceOptions options =
                    SequenceOptions.builder().cache(choose.cache()).ordered(true).build();
            call(
                    name,
                    ticket ->
                            new AlterSequenceCommand(
                                    ticket, "public", name, false, options, false, null));
        }
        SequenceInfo now = cluster.info(name);
        if (now != null) {
            if (now.definition().leaderBlocks() && !choose.oneIn(4)) {
                call(name, ticket -> Requests.next(ticket, name, 1));
            }
            blocks.takeAndReturn(name);
        }
    }

    private void keepDetail(String name, long keySeconds, long accountSeconds) {
        SequenceOptions options =
                SequenceOptions.builder()
                        .keepKeysSeconds(keySeconds)
                        .summarizeAfterSeconds(accountSeconds)
                        .build();
        call(
                name,
                ticket ->
                        new AlterSequenceCommand(
                                ticket, "public", name, false, options, false, null));
    }

    private void call(String name) {
        call(name, ticket -> sequenceCalls.next(name, ticket));
    }

    private void call(String name, Function<Ticket, Command> generator) {
        int group = cluster.owner(name);
        SequenceInfo before = cluster.info(name);
        boolean hadAccounts =
                before != null
                        && (before.sequenceUsage().accounts() > 0
                                || before.sequenceUsage().forgotten() != null);
        boolean hadVersion = BlockModel.hasVersion(cluster, name);
        Command command = generator.apply(cluster.ticket(group));
        steps.add(command::toString);
        Answer answer = cluster.submit(group, command);
        steps.add(() -> "    " + answer);
        if (kind != Kind.RELEASED) {
            model.answered(name, command, answer, hadAccounts);
            SequenceInfo after = cluster.info(name);
            if (before != null && after != null) {
                BlockModel.checkKind(before.definition(), command, after.definition(), hadVersion);
            }
        }
        if (command instanceof Command.Ticketed && choose.oneIn(15)) {
            restart(group);
            assertThat(cluster.submit(group, command))
                    .as("the answer to a retry")
                    .isEqualTo(answer);
        }
    }

    private void rename(int index) {
        String from = names.get(index);
        String to = (choose.oneIn(4) ? "R \"'" : "r") + renames++;
        steps.add(() -> "rename " + from + " to " + to);
        if (cluster.rename(from, to)) {
            names.set(index, to);
            if (kind != Kind.RELEASED) {
                model.renamed(from, to);
                model.verify(from);
            }
        }
    }

    /** Drops or creates the sequence through the catalog, as a statement about several does. */
    private void task(String name) {
        Target target = new Target("public", name);
        SequenceDefinition definition =
                kind == Kind.ALL && choose.oneIn(4)
                        ? choose.orderedDefinition()
                        : choose.definition(false);
        boolean drops = cluster.info(name) != null;
        Task task =
                drops
                        ? new Task.DropSequences(List.of(target), false)
                        : new Task.CreateSequences(
                                0, List.of(new NewSequence(target, 0, definition)));
        steps.add(task::toString);
        BeginTaskCommand begin = new BeginTaskCommand(cluster.ticket(0), task);
        boolean committed =
                cluster.complete(
                        drops && choose.oneIn(3) ? new AsUserCommand(1, false, begin) : begin);
        if (committed && drops) {
            model.dropped(name);
        } else if (committed && cluster.info(name) != null) {
            model.created(name, definition);
        }
    }
}
