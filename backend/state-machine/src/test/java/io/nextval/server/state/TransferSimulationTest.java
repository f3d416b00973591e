package io.nextval.server.state;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.Objects.requireNonNull;

import io.nextval.rules.Per;
import io.nextval.server.command.AdoptSlotsCommand;
import io.nextval.server.command.Command;
import io.nextval.server.command.CommentSequenceCommand;
import io.nextval.server.command.CompleteTaskCommand;
import io.nextval.server.command.CounterKeyCommand;
import io.nextval.server.command.CreateSchemaCommand;
import io.nextval.server.command.CreateSequenceCommand;
import io.nextval.server.command.DecideTaskCommand;
import io.nextval.server.command.DropSequenceCommand;
import io.nextval.server.command.EndNumbersCommand;
import io.nextval.server.command.ForDatabaseCommand;
import io.nextval.server.command.GrantOnSequenceCommand;
import io.nextval.server.command.NextByNameCommand;
import io.nextval.server.command.NextCommand;
import io.nextval.server.command.NumberForCommand;
import io.nextval.server.command.OnCounterCommand;
import io.nextval.server.command.ReserveCommand;
import io.nextval.server.command.SetBudgetCommand;
import io.nextval.server.command.SetQuotaCommand;
import io.nextval.server.command.UseSequenceCommand;
import io.nextval.server.command.value.CounterChoice;
import io.nextval.server.command.value.Privileges;
import io.nextval.server.command.value.Target;
import io.nextval.server.command.value.Task;
import io.nextval.server.state.TransferWorld.Fault;
import io.nextval.server.state.memory.MemoryUsage;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.value.Answers;
import io.nextval.server.state.value.SlotRuns;
import io.nextval.server.state.value.Slots;
import io.nextval.server.state.value.StateLimits;
import io.nextval.server.state.view.DumpedKeys;
import io.nextval.server.state.view.SequenceInfo;
import io.nextval.server.state.view.TaskInfo;
import io.nextval.sql.model.DataType;
import io.nextval.sql.model.Days;
import io.nextval.sql.model.Numbering;
import io.nextval.sql.model.SequenceDefinition;
import io.nextval.wire.SlotRun;
import io.nextval.wire.Ticket;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Slot moves and renames on the real state machines, under load and with faults at every step. */
@Timeout(120)
class TransferSimulationTest {
    private static final int NAMES = 12;
    private static final int DAY = Days.of(LocalDate.of(2026, 3, 31));
    private static final Numbering MONTHLY =
            new Numbering(true, Per.MONTH, 1, "", "{series}/{YYYY}-{MM}-{DD}/{N}");

    private TransferWorld world = new TransferWorld(0);
    private final List<TransferClient> clients = new ArrayList<>();

    /** What a reader last saw of each group: the comments of its sequences, and its balance. */
    private final Map<Integer, Listing> listings = new HashMap<>();

    private record Listing(List<String> comments, long balance) {}

    private static SequenceDefinition definition(int kind) {
        return TestDefinitions.of(
                DataType.BIGINT,
                1,
                1,
                1,
                Long.MAX_VALUE,
                false,
                kind % 4 == 1 ? 20 : 1,
                kind % 4 != 1,
                86_400,
                kind % 4 >= 2,
                kind % 4 == 3 ? MONTHLY : Numbering.NONE);
    }

    private static Command create(Ticket ticket, String name, int kind) {
        return new CreateSequenceCommand(ticket, "public", name, definition(kind), false, 0);
    }

    private static Command key(String name, String key) {
        return new NumberForCommand(0, false, "public", name, key, false);
    }

    private static Task.RenameSequence rename(String from, String to) {
        return new Task.RenameSequence(
                new Target("public", from), new Target("public", to), 0, false, false);
    }

    /** Sequences s0… are never dropped; t0… are created and dropped. */
    private void start(long seed) {
        world = new TransferWorld(seed);
        clients.clear();
        listings.clear();
        for (int i = 0; i < NAMES; i++) {
            int kind = i;
            String name = "s" + i;
            assertThat(world.run(name, ticket -> create(ticket, name, kind)))
                    .isEqualTo(Answers.DONE);
            world.run(name, ticket -> new CommentSequenceCommand(ticket, "public", name, name));
        }
        IntStream.range(0, 6).forEach(i -> clients.add(new TransferClient(world)));
        world.meanwhile = this::load;
        IntStream.range(0, 40).forEach(i -> load());
    }

    private void load() {
        Random random = world.random;
        for (TransferClient client : clients) {
            if (client.idle()) {
                String name =
                        (random.nextInt(3) == 0 ? "t" : random.nextInt(4) == 0 ? "r" : "s")
                                + random.nextInt(NAMES);
                client.start(name, call(name, random));
            }
            client.attempt();
        }
        while (!world.delayed.isEmpty()
                && random.nextInt(5) < (world.delayed.size() > 20 ? 4 : 2)) {
            world.delayed.remove(random.nextInt(world.delayed.size())).run();
        }
        list(1 + random.nextInt(TransferWorld.GROUPS));
    }

    private Function<Ticket, Command> call(String name, Random random) {
        int n = random.nextInt(12);
        CounterChoice counter = new CounterChoice("x" + n % 2, DAY + n % 3);
        SequenceInfo known = world.groups[world.owner(name)].sequenceInfo("public", name);
        boolean mayBeDropped = name.startsWith("t");
        return switch (random.nextInt(mayBeDropped ? 14 : 10)) {
            case 0 ->
                    ticket ->
                            new NextCommand(
                                    ticket,
                                    known == null
                                            ? 999L * Slots.COUNT + Slots.of("public", name)
                                            : known.id(),
                                    2,
                                    true);
            case 1, 2 -> ticket -> key(name, "k" + n);
            case 3 ->
                    ticket ->
                            new CounterKeyCommand(
                                    counter, true, (NumberForCommand) key(name, "k" + n));
            case 4 ->
                    ticket ->
                            new OnCounterCommand(
                                    counter,
                                    true,
                                    new NextByNameCommand(ticket, "public", name, 1, true));
            case 5 -> ticket -> new ReserveCommand(ticket, "public", name, 20, 100 + 100 * n);
            case 6 ->
                    ticket ->
                            new EndNumbersCommand(
                                    ticket,
                                    "public",
                                    name,
                                    List.of(n + 1L),
                                    n % 2 == 0 ? null : "spoiled");
            case 7 ->
                    ticket ->
                            new GrantOnSequenceCommand(
                                    ticket,
                                    "public",
                                    name,
                                    n % 2 == 0,
                                    Privileges.USAGE,
                                    List.of(5L + n % 3));
            case 8 -> ticket -> new SetQuotaCommand(ticket, "public", name, 1_000L + n, null);
            case 10 -> ticket -> create(ticket, name, n);
            case 11 -> ticket -> new DropSequenceCommand(ticket, "public", name, false);
            case 12 -> ticket -> new UseSequenceCommand(ticket, "public", name, "db" + n % 2);
            case 13 ->
                    ticket ->
                            new ForDatabaseCommand(
                                    "db0", new DropSequenceCommand(ticket, "public", name, false));
            default -> ticket -> new NextByNameCommand(ticket, "public", name, 1, true);
        };
    }

    /** Groups that were read at different times have each sequence once if their balances agree. */
    private void list(int group) {
        GroupState state = world.groups[group];
        listings.put(
                group,
                new Listing(
                        state.sequenceInfos().stream()
                                .map(SequenceInfo::comment)
                                .filter(Objects::nonNull)
                                .toList(),
                        state.transferBalance()));
        if (listings.size() == TransferWorld.GROUPS
                && listings.values().stream().mapToLong(Listing::balance).sum() == 0) {
            assertThat(listings.values().stream().flatMap(l -> l.comments().stream()))
                    .doesNotHaveDuplicates()
                    .hasSize(NAMES);
        }
    }

    private Task.MoveSlots randomMove() {
        SlotRun run = world.slots().get(world.random.nextInt(world.slots().size()));
        int first =
                world.random.nextBoolean()
                        ? run.firstSlot()
                        : world.random.nextInt(run.firstSlot(), run.lastSlot() + 1);
        int to = 1 + (run.group() + world.random.nextInt(2)) % TransferWorld.GROUPS;
        return new Task.MoveSlots(first, run.lastSlot(), run.group(), to);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    @Tag("thorough")
    void randomFaultsChangeNoAnswer(long seed) {
        start(seed);
        Fault[] faults = Fault.values();
        world.faults =
                step ->
                        world.random.nextInt(10) == 0
                                ? faults[world.random.nextInt(faults.length)]
                                : Fault.NONE;
        int renames = 0;
        for (int i = 0; i < 60; i++) {
            int n = world.random.nextInt(NAMES);
            if (world.random.nextBoolean()) {
                world.transfer(randomMove());
            } else {
                boolean back = world.reference.sequenceInfo("public", "s" + n) == null;
                Answer outcome =
                        world.transfer(back ? rename("r" + n, "s" + n) : rename("s" + n, "r" + n));
                renames += TransferWorld.told(outcome) instanceof Answer.Done ? 1 : 0;
            }
        }
        world.assertSettled();
        assertThat(renames).isGreaterThan(10);
        assertThat(world.groups[0].placement().moves())
                .filteredOn(move -> move.committed() && move.sequences() > 0)
                .hasSizeGreaterThan(5);
        assertThat(clients).allMatch(client -> client.redirects > 0 && client.answers > 50);
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
    @Tag("thorough")
    void eachFaultAtEachStepChangesNoAnswer(Fault fault) {
        for (Task.Transfer transfer :
                List.of(
                        new Task.MoveSlots(0, 2047, 1, 3),
                        rename("s2", nameIn(3 - world.owner("s2"))),
                        rename("s3", nameIn(world.owner("s3"))))) {
            start(0);
            world.transfer(transfer);
            int steps = world.steps;
            assertThat(steps).isGreaterThanOrEqualTo(4);
            for (int step = 0; step < steps; step++) {
                int faulty = step;
                start(faulty);
                world.faults = n -> n == faulty ? fault : Fault.NONE;
                world.transfer(transfer);
                assertThat(fault == Fault.ABORT || world.groups[0].placement().transfers() == 1)
                        .isTrue();
                IntStream.range(0, 20).forEach(i -> load());
                world.assertSettled();
            }
        }
    }

    private String nameIn(int group) {
        return IntStream.iterate(0, i -> i + 1)
                .mapToObj(i -> "n" + i)
                .filter(name -> world.owner(name) == group)
                .findFirst()
                .orElseThrow();
    }

    @Test
    void aKeyExpiresAtItsTimeInAGroupWithAnotherLogTime() {
        for (int to = 1; to <= 3; to += 2) {
            world = new TransferWorld(0);
            String name = nameIn(2);
            world.run(name, ticket -> create(ticket, name, 0));
            world.apply(2, key(name, "k"));
            world.now += 300_000;
            world.transfer(new Task.MoveSlots(2048, 4095, 2, to));
            world.now = 86_399_000;
            assertThat(((Answer.Granted) world.apply(to, key(name, "k"))).first()).isEqualTo(1);
            world.now = 86_404_000;
            assertThat(((Answer.Granted) world.apply(to, key(name, "k"))).first()).isEqualTo(2);
        }
    }

    @Test
    void aMoveKeepsEachKeyInItsPartOfADump() {
        start(1);
        world.meanwhile = () -> {};
        List<String> before = keyParts();
        world.transfer(new Task.MoveSlots(0, 2047, 1, 2));
        assertThat(keyParts()).isNotEmpty().containsExactlyInAnyOrderElementsOf(before);
    }

    private List<String> keyParts() {
        List<String> parts = new ArrayList<>();
        for (int part = 0; part < DumpedKeys.PARTS; part++) {
            for (GroupState group : world.groups) {
                for (DumpedKeys keys : group.dumpedKeys(part)) {
                    parts.add(keys.sequence() + " in " + part);
                }
            }
        }
        return parts;
    }

    @Test
    void aNewGroupKnowsTheSchemasThatWereDropped() {
        String name =
                IntStream.iterate(0, i -> i + 1)
                        .mapToObj(i -> "n" + i)
                        .filter(n -> Slots.of("gone", n) < 2048)
                        .findFirst()
                        .orElseThrow();
        world.apply(0, new CreateSchemaCommand(world.ticket(0), "gone", false));
        long id = world.begin(new Task.DropSchemas(List.of("gone"), false, true));
        TaskInfo task = requireNonNull(world.groups[0].currentTask());
        TaskCommands.prepareCommands(task, world.slots()).forEach(world::apply);
        world.apply(0, new DecideTaskCommand(id, List.of()));
        TaskCommands.finishCommands(requireNonNull(world.groups[0].currentTask()), world.slots())
                .forEach(world::apply);
        world.apply(0, new CompleteTaskCommand(id));

        world.transfer(new Task.MoveSlots(0, 2047, 1, 3));

        assertThat(
                        world.apply(
                                3,
                                new CreateSequenceCommand(
                                        world.ticket(3),
                                        "gone",
                                        name,
                                        definition(0),
                                        false,
                                        task.schemas().get(0).id())))
                .isEqualTo(Answers.BUSY);
    }

    @Test
    void aGroupThatWasOfferedSlotsDoesNotAdoptThemEmpty() {
        world.begin(new Task.MoveSlots(0, 2047, 1, 3));
        world.coordinate();
        assertThat(world.slots()).contains(new SlotRun(0, 2047, 3));

        world.apply(3, new AdoptSlotsCommand(0, 2047));

        assertThat(world.groups[3].ownedSlots()).isEmpty();
    }

    @Test
    void aFullTargetRefusesAndTheSourceResumes() {
        start(1);
        world.meanwhile = () -> {};
        List<SlotRun> before = world.slots();
        world.apply(3, new SetBudgetCommand(1 << 30, 2_000, 1 << 20, 2_000));

        world.transfer(new Task.MoveSlots(0, 2047, 1, 3));

        assertThat(world.slots()).isEqualTo(before);
        assertThat(world.groups[0].placement().moves().get(0).refusal()).contains("memory budget");
        world.assertSettled();
    }

    @Test
    void aTargetReservesHalfOfItsFreeMemoryAtATimeUntilItsShareHasGrown() {
        start(1);
        world.meanwhile = () -> {};
        world.apply(3, new SetBudgetCommand(1 << 30, 2_000, 1 << 20, 1 << 20));
        world.begin(new Task.MoveSlots(0, 2047, 1, 3));

        world.coordinate();

        assertThat(world.groups[3].memory().usage().bytes(MemoryUsage.Kind.TRANSFERS))
                .isEqualTo(1_000);
        assertThat(requireNonNull(world.groups[0].currentTask()).decided()).isFalse();
        world.restart();
        world.apply(3, new SetBudgetCommand(1 << 30, 1 << 19, 1 << 20, 1 << 20));
        world.coordinate();
        world.coordinate();
        assertThat(world.slots()).contains(new SlotRun(0, 2047, 3));
        world.assertSettled();
    }

    @Test
    void aRenameIsRefusedAsInPostgres() {
        start(1);
        for (int i = 1; i < NAMES; i++) {
            assertThat(Requests.sqlStateOf(world.transfer(rename("s0", "s" + i))))
                    .isEqualTo("42P07");
        }
        assertThat(Requests.sqlStateOf(world.transfer(rename("s0", "s0")))).isEqualTo("42P07");
        assertThat(Requests.sqlStateOf(world.transfer(rename("none", "s0")))).isEqualTo("42P01");
        world.assertSettled();
    }

    @Test
    void plansSpreadTheSlotsEvenlyAndMoveNoSlotTwice() {
        Random random = new Random(1);
        List<SlotRun> map = List.of(new SlotRun(0, 4095, 1));
        for (int i = 0; i < 200; i++) {
            int groups = 1 + random.nextInt(StateLimits.GROUPS_MAX);
            BitSet moved = new BitSet();
            for (Task.MoveSlots move : SlotPlan.moves(map, groups)) {
                assertThat(moved.get(move.firstSlot(), move.lastSlot() + 1).isEmpty()).isTrue();
                assertThat(Slots.owner(map, move.firstSlot())).isEqualTo(move.from());
                moved.set(move.firstSlot(), move.lastSlot() + 1);
                map = SlotRuns.moved(map, move);
            }
            Map<Integer, Integer> owned = new TreeMap<>();
            map.forEach(
                    run ->
                            owned.merge(
                                    run.group(),
                                    run.lastSlot() - run.firstSlot() + 1,
                                    Integer::sum));
            assertThat(owned.keySet()).hasSize(groups).allMatch(group -> group <= groups);
            assertThat(owned.values()).allMatch(n -> Math.abs(n - 4096.0 / groups) < 1);
            assertThat(SlotPlan.moves(map, groups)).isEmpty();
        }
    }
}
