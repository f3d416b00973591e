package io.nextval.server.command;

import static io.nextval.server.state.Requests.one;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.rules.Per;
import io.nextval.server.command.EndDocumentsCommand.By;
import io.nextval.server.command.EndDocumentsCommand.Document;
import io.nextval.server.command.value.AccountBatch;
import io.nextval.server.command.value.AccountEntry;
import io.nextval.server.command.value.CommandFormatException;
import io.nextval.server.command.value.CommandLimits;
import io.nextval.server.command.value.CounterChoice;
import io.nextval.server.command.value.Finding;
import io.nextval.server.command.value.GrantChange;
import io.nextval.server.command.value.NewSequence;
import io.nextval.server.command.value.Privileges;
import io.nextval.server.command.value.Summary;
import io.nextval.server.command.value.Target;
import io.nextval.server.command.value.Task;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.Requests;
import io.nextval.server.state.TestDefinitions;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.value.Slots;
import io.nextval.server.state.value.StateLimits;
import io.nextval.server.state.view.DumpedKeys;
import io.nextval.sql.model.CodeFormat;
import io.nextval.sql.model.DataType;
import io.nextval.sql.model.Days;
import io.nextval.sql.model.Numbering;
import io.nextval.sql.model.Secret;
import io.nextval.sql.model.SequenceDefinition;
import io.nextval.sql.model.SequenceOptions;
import io.nextval.sql.statement.AdvanceCounters;
import io.nextval.wire.SlotRun;
import io.nextval.wire.Ticket;

import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BinaryOperator;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** No valid command blocks the applying thread, and thus all other callers, for long. */
@Timeout(300)
@Tag("thorough")
class LargestCommandsTest {
    /** CPU time, with a margin for a slow machine and for code that is not compiled yet. */
    private static final Duration LIMIT = Duration.ofSeconds(1);

    private static final int DAY = Days.of(LocalDate.of(2050, 1, 1));
    private static final CounterChoice COUNTER = new CounterChoice("s".repeat(63), DAY);
    private static final String REASON = "r".repeat(CommandLimits.REASON_BYTES_MAX);

    private final GroupState group = Requests.readyGroup();
    private final GroupState catalog = GroupState.empty(GroupState.CATALOG_GROUP);
    private final Map<CommandTag, Duration> applied = new EnumMap<>(CommandTag.class);
    private final SoftAssertions softly = new SoftAssertions();
    private long calls;
    private long task;

    @Test
    void theLargestInstanceOfEveryCommandAppliesQuickly() {
        one(catalog, Requests.register(1));
        one(catalog, new SetClusterVersionCommand(ClusterVersion.CURRENT));
        one(group, new SetClusterVersionCommand(ClusterVersion.CURRENT));
        definitions();
        numbers();
        summaries();
        leaderBlocks();
        tasks();
        cluster();
        for (Command sample : SampleCommands.all()) {
            if (!applied.containsKey(sample.tag()) && hasFixedSize(sample)) {
                var unused =
                        timed(sample.groupKind() == GroupKind.CATALOG ? catalog : group, sample);
            }
        }

        System.out.println(applied);
        softly.assertAll();
        assertThat(applied)
                .as("a command that can grow needs its largest instance here")
                .containsOnlyKeys(CommandTag.values());
        assertThat(applied)
                .allSatisfy((tag, time) -> assertThat(time).as("%s", tag).isLessThan(LIMIT));
    }

    private void definitions() {
        apply(group, Requests.createSequence(ticket(), "codes", longestFormats('A')));
        apply(
                group,
                new CreateSequenceCommand(ticket(), "app", "codes", longestFormats('A'), false, 7));
        apply(
                group,
                new AlterSequenceCommand(
                        ticket(),
                        "app",
                        "codes",
                        false,
                        SequenceOptions.of(longestFormats('a')),
                        false,
                        null));
        apply(
                group,
                new AsUserCommand(
                        9,
                        true,
                        new CreateSequenceCommand(
                                ticket(), "public", "own", longestFormats('A'), false, 0)));
        apply(
                group,
                new ForDatabaseCommand(
                        "d".repeat(63),
                        new CreateSequenceCommand(
                                ticket(), "public", "shared", Requests.cached(), false, 0)));
        apply(group, new ReserveCommand(ticket(), "public", "shared", Long.MAX_VALUE / 2, 1));
        apply(
                group,
                largest(
                        n ->
                                new GrantOnSequenceCommand(
                                        ticket(),
                                        "public",
                                        "codes",
                                        false,
                                        Privileges.USAGE,
                                        ids(n))));
    }

    private void numbers() {
        for (String name : List.of("accounts", "keys", "restored")) {
            SequenceDefinition accounts =
                    TestDefinitions.of(
                            DataType.BIGINT, 1, 1, 1, Long.MAX_VALUE, false, 1, true, 60, true);
            apply(group, Requests.createSequence(ticket(), name, accounts));
        }
        int most = StateLimits.ACCOUNTS_PER_DRAW_MAX;
        Answer.Granted first =
                (Answer.Granted) apply(group, Requests.next(ticket(), "accounts", most));
        apply(group, new NextCommand(ticket(), first.sequenceId(), most, true));
        apply(
                group,
                largest(
                        n ->
                                new EndNumbersCommand(
                                        ticket(), "public", "accounts", ids(n), REASON)));
        apply(
                group,
                new OnCounterCommand(
                        COUNTER,
                        false,
                        new NextByNameCommand(ticket(), "public", "codes", most, true)));
        apply(
                group,
                new CounterKeyCommand(
                        COUNTER,
                        true,
                        new NumberForCommand(
                                0, false, "public", "codes", "k".repeat(1_000), false)));
        Numbering numbering = longestFormats('A').numbering();
        apply(
                group,
                largest(
                        n ->
                                new EndDocumentsCommand(
                                        ticket(),
                                        "public",
                                        "codes",
                                        By.CODE,
                                        list(
                                                n,
                                                i ->
                                                        new Document(
                                                                CounterChoice.NONE,
                                                                numbering.code(
                                                                        COUNTER.series(), DAY, i))),
                                        REASON)));
        apply(
                group,
                largest(
                        n ->
                                new AdvanceCountersCommand(
                                        ticket(),
                                        "public",
                                        "codes",
                                        list(
                                                n,
                                                i ->
                                                        new AdvanceCounters.Position(
                                                                "s" + i, DAY, 5, true)))));
        apply(group, new AdvanceCommand(ticket(), "public", "restored", 10_000, "loaded"));
        apply(
                group,
                largest(
                        n ->
                                new RestoreAccountsCommand(
                                        ticket(),
                                        "public",
                                        "restored",
                                        new AccountBatch(
                                                        false,
                                                        CounterChoice.NONE,
                                                        list(
                                                                n,
                                                                i ->
                                                                        AccountEntry.stored(
                                                                                i, "k" + i)))
                                                .pack()
                                                .get(0))));
        GroupState source = Requests.readyGroup();
        one(source, Requests.createSequence(ticket(), "keys", Requests.plain()));
        list(
                        DumpedKeys.PARTS * CommandLimits.ADDED_KEYS_MAX,
                        i -> new NumberForCommand(0, false, "public", "keys", "k" + i, false))
                .forEach(draw -> one(source, draw));
        apply(group, new AdvanceCommand(ticket(), "public", "keys", 10_000_000, "loaded"));
        String longest =
                IntStream.range(0, DumpedKeys.PARTS)
                        .boxed()
                        .flatMap(part -> source.dumpedKeys(part).stream())
                        .map(DumpedKeys::packed)
                        .max(Comparator.comparing(String::length))
                        .orElseThrow();
        apply(group, new AddKeysCommand(ticket(), "public", "keys", longest));
    }

    private void leaderBlocks() {
        SequenceDefinition ordered =
                TestDefinitions.of(
                        DataType.BIGINT, 1, 1, 1, Long.MAX_VALUE, false, Long.MAX_VALUE, true);
        apply(group, Requests.createSequence(ticket(), "ordered", ordered));
        long id =
                ((Answer.Granted) apply(group, Requests.next(ticket(), "ordered", 1))).sequenceId();
        assertThat(apply(group, new TakeBlockCommand(id, Long.MAX_VALUE, 0)))
                .isInstanceOf(Answer.Granted.class);
        apply(group, new BarrierCommand(1, 1));
        apply(group, largest(n -> new BarrierCommand(1, 1, list(n, i -> new Target("", "s")))));
    }

    private void summaries() {
        SequenceOptions options = SequenceOptions.builder().summarizeAfterSeconds(60L).build();
        apply(
                group,
                new AlterSequenceCommand(
                        ticket(), "public", "accounts", false, options, false, null));
        int size = CommandLimits.ENDED_NUMBERS_MAX;
        for (long from = size; from < 100_000; from += size) {
            long before = from;
            one(
                    group,
                    new EndNumbersCommand(
                            ticket(), "public", "accounts", list(size, i -> before + i), null));
        }
        long id = Objects.requireNonNull(group.sequenceInfo("public", "accounts")).id();
        List<SummarizeCommand.Page> pages =
                list(
                        SummarizeCommand.PAGES_MAX,
                        i -> new SummarizeCommand.Page(CounterChoice.NONE, 512L * (i + 3)));
        assertThat(apply(group, new SummarizeCommand(id, 1_000_000, pages)))
                .isEqualTo(new Answer.Created(512 * SummarizeCommand.PAGES_MAX));

        // Each of these is compared with 10,000 whole accounts.
        Summary none = Summary.of(1, Days.NONE, null);
        List<String> packed =
                new AccountBatch(
                                false,
                                CounterChoice.NONE,
                                list(
                                        6,
                                        i ->
                                                AccountEntry.summarized(
                                                        30_001L + 10_000L * i,
                                                        40_000L + 10_000L * i,
                                                        1,
                                                        5,
                                                        5,
                                                        none)))
                        .pack();
        assertThat(packed).hasSize(2);
        assertThat(
                        apply(
                                group,
                                new RestoreAccountsCommand(
                                        ticket(), "public", "accounts", packed.get(0))))
                .isEqualTo(new Answer.Created(0));
    }

    /** Each is the first of its kind in the group, and ends before the next. */
    private void tasks() {
        List<NewSequence> created =
                ((CreateStepCommand)
                                largest(
                                        n ->
                                                new CreateStepCommand(
                                                        1,
                                                        false,
                                                        0,
                                                        list(
                                                                n,
                                                                i ->
                                                                        new NewSequence(
                                                                                target(i),
                                                                                0,
                                                                                Requests
                                                                                        .plain())))))
                        .sequences();
        apply(group, new CreateStepCommand(++task, false, 0, created));
        apply(group, new CreateStepCommand(task, true, 0, created));
        GrantChange grant = new GrantChange(false, Privileges.USAGE, ids(CommandLimits.GRANTS_MAX));
        for (int form = 0; form < 3; form++) {
            long user = form == 0 ? 0 : 9;
            GrantChange change = form == 2 ? grant : null;
            task++;
            apply(
                    group,
                    largest(
                            n ->
                                    new PrepareTaskCommand(
                                            task,
                                            list(n, LargestCommandsTest::target),
                                            List.of(),
                                            change == null ? user : 0,
                                            change)));
            apply(group, new FinishTaskCommand(task, change != null));
        }
        var unused = timed(group, largest(n -> new ChunkCommand(++task, 1, 0, new byte[n], null)));
    }

    private void cluster() {
        apply(
                catalog,
                largest(
                        n ->
                                new AssignSlotsCommand(
                                        list(
                                                n,
                                                i ->
                                                        new SlotRun(
                                                                i - 1,
                                                                i == n ? Slots.COUNT - 1 : i - 1,
                                                                1 + i % 2)))));
        for (int i = 1; i <= CommandLimits.GRANTS_MAX; i++) {
            apply(catalog, new CreateUserCommand(ticket(), "u" + i, i == 1, null));
            apply(catalog, new CreateSchemaCommand(ticket(), "s" + i, false));
        }
        apply(catalog, largest(n -> new SetMonitorCommand(ticket(), list(n, i -> "u" + i), true)));
        for (boolean revoke : List.of(false, true)) {
            apply(
                    catalog,
                    largest(
                            n ->
                                    new GrantOnSchemaCommand(
                                            ticket(), "s1", revoke, Privileges.CREATE, ids(n))));
            apply(
                    catalog,
                    largest(
                            n ->
                                    new GrantOnSchemasCommand(
                                            ticket(),
                                            list(n, i -> "s" + i),
                                            new GrantChange(
                                                    revoke,
                                                    Privileges.CREATE,
                                                    ids(CommandLimits.GRANTS_MAX)))));
        }
        apply(
                catalog,
                largest(n -> new DropUserCommand(ticket(), list(n, i -> "u" + (i + 1)), true)));
        for (int form = 0; form < 3; form++) {
            apply(
                    catalog,
                    largest(
                            n ->
                                    new BeginTaskCommand(
                                            ticket(),
                                            new Task.DropSequences(
                                                    list(n, LargestCommandsTest::target), true))));
            long id = Objects.requireNonNull(catalog.currentTask()).id();
            List<Target> all = list(CommandLimits.TASK_NAMES_MAX, LargestCommandsTest::target);
            apply(
                    catalog,
                    new DecideTaskCommand(
                            id,
                            List.of(
                                    new Finding(
                                            all.size(),
                                            all,
                                            List.of(),
                                            form,
                                            form == 2 ? all : List.of(),
                                            ""))));
            apply(catalog, new CompleteTaskCommand(id));
        }
        var unused = timed(catalog, largest(n -> new AddGroupCommand(3, list(n, i -> "n" + i))));
    }

    /** As many formats as allowed, of the greatest length, whose texts are hard to tell apart. */
    private static SequenceDefinition longestFormats(char letter) {
        IntFunction<String> format =
                i -> {
                    String tail = "-{N}-{YYYY}{MM}{DD}" + (char) (letter + i);
                    return "{series}"
                            + "1".repeat(CodeFormat.BYTES_MAX - "{series}".length() - tail.length())
                            + tail;
                };
        List<Numbering.Change> changes =
                list(
                        Numbering.CHANGES_MAX,
                        i ->
                                new Numbering.Change(
                                        Days.of(LocalDate.of(2030 + i, 1, 1)), format.apply(i)));
        Numbering numbering =
                new Numbering(
                        true, Per.DAY, 1, 1, "", format.apply(0), changes, Secret.NONE, false);
        return TestDefinitions.of(
                DataType.BIGINT, 1, 1, 1, Long.MAX_VALUE, false, 1, true, 60, true, numbering);
    }

    /** Whether a command consists of a few names and numbers, none of which counts work. */
    private static boolean hasFixedSize(Object value) {
        return Stream.of(value.getClass().getRecordComponents())
                .allMatch(
                        part ->
                                !part.getName().matches("count|packed")
                                        && Stream.of(
                                                        List.class,
                                                        byte[].class,
                                                        Command.class,
                                                        SequenceDefinition.class,
                                                        SequenceOptions.class,
                                                        Task.class)
                                                .noneMatch(
                                                        growing ->
                                                                growing.isAssignableFrom(
                                                                                part.getType())
                                                                        && part.getType()
                                                                                != Task.Transfer
                                                                                        .class
                                                                        && part.getType()
                                                                                != Task.MoveSlots
                                                                                        .class));
    }

    /** The instance of the greatest size that the log accepts. */
    private static Command largest(IntFunction<Command> ofSize) {
        int legal = 1;
        for (int step = 1 << 17; step > 0; step /= 2) {
            try {
                var unused =
                        BatchCodec.decode(
                                ByteBuffer.wrap(
                                        BatchCodec.encode(
                                                new Batch(
                                                        0, List.of(ofSize.apply(legal + step))))));
                legal += step;
            } catch (CommandFormatException | IllegalArgumentException tooLarge) {
                // The next step is smaller.
            }
        }
        return ofSize.apply(legal);
    }

    private Answer apply(GroupState state, Command command) {
        Answer answer = timed(state, command);
        softly.assertThat(answer)
                .as("%s does its work", command.tag())
                .isNotInstanceOfAny(
                        Answer.Rejected.class, Answer.NeedsDate.class, Answer.Busy.class);
        return answer;
    }

    private Answer timed(GroupState state, Command command) {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadCpuTime();
        Answer answer = one(state, command);
        Duration time = Duration.ofNanos(threads.getCurrentThreadCpuTime() - before);
        applied.merge(command.tag(), time, BinaryOperator.maxBy(Comparator.naturalOrder()));
        return answer;
    }

    private Ticket ticket() {
        return new Ticket(Requests.call(1).registration(), ++calls, calls);
    }

    private static Target target(int i) {
        return new Target("public", "t" + i);
    }

    private static List<Long> ids(int count) {
        return list(count, i -> (long) i);
    }

    /** Elements 1 to {@code count}. */
    private static <T> List<T> list(int count, IntFunction<T> element) {
        return IntStream.rangeClosed(1, count).mapToObj(element).toList();
    }
}
