package io.nextval.server.state;

import static io.nextval.server.state.Requests.call;
import static io.nextval.server.state.Requests.createSequence;
import static io.nextval.server.state.Requests.messageOf;
import static io.nextval.server.state.Requests.next;
import static io.nextval.server.state.Requests.one;
import static io.nextval.server.state.Requests.plain;
import static io.nextval.server.state.Requests.readyGroup;
import static io.nextval.server.state.Requests.register;
import static io.nextval.server.state.Requests.sqlStateOf;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.client.ClientLimits;
import io.nextval.server.command.BeginTaskCommand;
import io.nextval.server.command.Command;
import io.nextval.server.command.CompleteTaskCommand;
import io.nextval.server.command.CreateSchemaCommand;
import io.nextval.server.command.CreateUserCommand;
import io.nextval.server.command.DecideTaskCommand;
import io.nextval.server.command.DropSequenceCommand;
import io.nextval.server.command.DropUserCommand;
import io.nextval.server.command.GrantOnSchemasCommand;
import io.nextval.server.command.GrantOnSequenceCommand;
import io.nextval.server.command.NextByNameCommand;
import io.nextval.server.command.NumberForCommand;
import io.nextval.server.command.RegisterClientCommand;
import io.nextval.server.command.value.CommandLimits;
import io.nextval.server.command.value.Finding;
import io.nextval.server.command.value.GrantChange;
import io.nextval.server.command.value.Privileges;
import io.nextval.server.command.value.Target;
import io.nextval.server.command.value.Task;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.value.Answers;
import io.nextval.server.state.value.NoticeText;
import io.nextval.server.state.value.StateLimits;
import io.nextval.wire.Ticket;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

@Timeout(120)
class LimitsTest {
    private static final int WINDOW = StateLimits.ANSWERS_PER_CLIENT_MAX;
    private final GroupState state = readyGroup();

    /** A request whose answer expired while the driver still retries would be executed twice. */
    @Test
    void remembersRequestIdsForTwiceAsLongAsDriversRetry() {
        assertThat(2L * ClientLimits.RETRY_TIMEOUT_MILLIS_MAX)
                .isLessThanOrEqualTo(StateLimits.TICKET_RETENTION_MILLIS);
    }

    @Test
    void refusesACallOfAClientThatAcknowledgesNothing() {
        fillWindow();

        Answer refused = one(state, next(call(WINDOW + 1), "orders", 1));
        assertThat(sqlStateOf(refused)).isEqualTo("54000");
        assertThat(first(one(state, next(call(WINDOW), "orders", 1)))).isEqualTo(WINDOW - 1);
    }

    @Test
    void neverExecutesARefusedCallLater() {
        fillWindow();
        one(state, next(call(WINDOW + 2), "orders", 1));

        Ticket settling = new Ticket(Requests.CLIENT, WINDOW + 3, WINDOW);
        assertThat(first(one(state, next(settling, "orders", 1)))).isEqualTo(WINDOW);
        assertThat(sqlStateOf(one(state, next(call(WINDOW + 2), "orders", 1)))).isEqualTo("54000");
        assertThat(sqlStateOf(one(state, next(call(WINDOW + 1), "orders", 1)))).isEqualTo("54000");
        GroupState restored = GroupState.restore(state.snapshot());
        assertThat(sqlStateOf(one(restored, next(call(WINDOW + 2), "orders", 1))))
                .isEqualTo("54000");
        assertThat(first(one(state, next(call(WINDOW + 4), "orders", 1)))).isEqualTo(WINDOW + 1);
    }

    @Test
    void refusesAllClientsWhenUnacknowledgedAnswersFillTheGroup() {
        one(state, createSequence(call(1), "orders", plain()));
        int clients = StateLimits.ANSWERS_PER_GROUP_MAX / WINDOW;
        for (int client = 2; client <= clients + 1; client++) {
            one(state, register(client));
            long registration = Requests.registration(client, client);
            for (int call = 1;
                    call <= WINDOW
                            && state.clients().recordedAnswers()
                                    < StateLimits.ANSWERS_PER_GROUP_MAX;
                    call++) {
                one(state, next(new Ticket(registration, call, 1), "none", 1));
            }
        }
        assertThat(sqlStateOf(one(state, next(call(2), "orders", 1)))).isEqualTo("54000");
        one(
                state,
                next(new Ticket(Requests.registration(2, 2), WINDOW + 1, WINDOW + 1), "orders", 1));
        assertThat(first(one(state, next(call(3), "orders", 1)))).isEqualTo(2);
    }

    @Test
    void refusesANewClientRatherThanForgetALiveOne() {
        for (int client = 2; client <= StateLimits.CLIENTS_PER_GROUP_MAX; client++) {
            one(state, register(client));
        }
        assertThat(sqlStateOf(one(state, register(0)))).isEqualTo("53300");
        assertThat(one(state, register(1))).isEqualTo(new Answer.Registered(Requests.CLIENT));
        assertThat(one(state, StateLimits.TICKET_RETENTION_MILLIS + 1, register(0)))
                .isInstanceOf(Answer.Registered.class);
        assertThat(state.clients().size()).isEqualTo(1);
    }

    /** Holds however many clients a user starts, and even if several users do the same. */
    @Test
    void leavesCapacityForTheClientsOfOtherUsers() {
        for (long user = 1; user <= 3; user++) {
            Answer answer = one(state, new RegisterClientCommand(user, new UUID(user, 0)));
            for (int i = 1; answer instanceof Answer.Registered; i++) {
                answer = one(state, new RegisterClientCommand(user, new UUID(user, i)));
            }
            assertThat(sqlStateOf(answer)).isEqualTo("53300");
        }
        assertThat(state.clients().size()).isGreaterThan(StateLimits.CLIENTS_PER_GROUP_MAX / 2);
        for (int i = 0; i < 5_000; i++) {
            assertThat(one(state, new RegisterClientCommand(4, new UUID(4, i))))
                    .isInstanceOf(Answer.Registered.class);
        }
    }

    /** Every node stores the answers. If they overflowed its heap, a replay would do so again. */
    @Test
    @Tag("thorough")
    void limitsTheAnswersOfOneUserAndServesTheOthers() {
        one(state, createSequence(call(1), "orders", plain()));
        for (int client = 0; client < 70; client++) {
            long hostile = registration(5, client);
            for (int call = 1; call <= WINDOW; call++) {
                one(state, missing(new Ticket(hostile, call, 0)));
            }
        }
        assertThat(state.snapshot().length).isLessThan(64 << 20);
        Ticket more = new Ticket(registration(5, 70), 1, 0);
        assertThat(sqlStateOf(one(state, next(more, "orders", 1)))).isEqualTo("54000");
        long other = registration(6, 1);
        for (int call = 1; call <= WINDOW; call++) {
            assertThat(first(one(state, next(new Ticket(other, call, 0), "orders", 1))))
                    .isEqualTo(call);
        }
        GroupState restored = GroupState.restore(state.snapshot());
        assertThat(restored.snapshot()).isEqualTo(state.snapshot());
    }

    /** A refused call is never executed, and acknowledging answers frees capacity. */
    @Test
    void keepsNoMoreAnswersOfAClientThanFit() {
        long client = registration(0, 2);
        int call = 0;
        String sqlState;
        do {
            call++;
            sqlState = sqlStateOf(one(state, missing(new Ticket(client, call, 0))));
        } while (sqlState.equals("42P01"));
        assertThat(sqlState).isEqualTo("54000");
        assertThat(call).isGreaterThan(256).isLessThan(WINDOW);
        one(state, createSequence(call(1), "orders", plain()));
        assertThat(sqlStateOf(one(state, next(new Ticket(client, call, call), "orders", 1))))
                .isEqualTo("54000");
        Ticket later = new Ticket(client, call + 1, call);
        assertThat(first(one(state, next(later, "orders", 1)))).isEqualTo(1);
    }

    private static Command missing(Ticket ticket) {
        String name = "x".repeat(CommandLimits.NAME_BYTES_MAX);
        return new NextByNameCommand(ticket, name, name, 1, false);
    }

    private long registration(long user, int client) {
        Answer answer = one(state, new RegisterClientCommand(user, new UUID(user, client)));
        return ((Answer.Registered) answer).registration();
    }

    @Test
    @Tag("thorough")
    @Tag("nightly")
    void refusesASequenceBeyondTheLimitAndRestoresAsManyAsTheLimit() {
        int limit = StateLimits.SEQUENCES_PER_GROUP_MAX;
        for (int i = 1; i <= limit; i++) {
            Ticket settling = new Ticket(Requests.CLIENT, i, i);
            one(state, createSequence(settling, "s" + i, plain()));
        }
        assertThat(state.sequences().size()).isEqualTo(limit);
        Ticket ticket = new Ticket(Requests.CLIENT, limit + 1, limit + 1);
        assertThat(sqlStateOf(one(state, createSequence(ticket, "more", plain()))))
                .isEqualTo("54000");
        assertThat(GroupState.restore(state.snapshot()).sequences().size()).isEqualTo(limit);
    }

    @Test
    void refusesAGrantBeyondTheLimitOfOneSequence() {
        one(state, createSequence(call(1), "orders", plain()));
        List<Long> users = LongStream.rangeClosed(1, CommandLimits.GRANTS_MAX).boxed().toList();
        assertThat(one(state, grant(2, users))).isEqualTo(Answers.DONE);

        Answer refused = one(state, grant(3, List.of(0L)));
        assertThat(sqlStateOf(refused)).isEqualTo("54000");
        assertThat(messageOf(refused))
                .isEqualTo("too many grants on sequence orders: the limit is 1000");
        assertThat(one(state, grant(4, users))).isEqualTo(Answers.DONE);
        byte[] snapshot = state.snapshot();
        assertThat(GroupState.restore(snapshot).snapshot()).isEqualTo(snapshot);
    }

    @Test
    void refusesAGrantBeyondTheLimitOfTheGroup() {
        List<Long> users = LongStream.rangeClosed(1, CommandLimits.GRANTS_MAX).boxed().toList();
        int full = StateLimits.GRANTS_PER_GROUP_MAX / CommandLimits.GRANTS_MAX;
        for (int i = 0; i <= full; i++) {
            long call = 2L * i + 1;
            one(state, createSequence(new Ticket(Requests.CLIENT, call, call), "s" + i, plain()));
            Answer granted = one(state, grantAll(call + 1, "s" + i, users));
            assertThat(granted instanceof Answer.Done).isEqualTo(i < full);
        }
        long call = 2L * full + 3;
        int left = StateLimits.GRANTS_PER_GROUP_MAX % CommandLimits.GRANTS_MAX;
        String last = "s" + full;
        assertThat(one(state, grantAll(call, last, users.subList(0, left))))
                .isEqualTo(Answers.DONE);
        Answer refused = one(state, grantAll(call + 1, last, List.of(0L)));
        assertThat(messageOf(refused))
                .isEqualTo("too many grants in group 1: the limit is 4194304");
        one(
                state,
                new DropSequenceCommand(
                        new Ticket(Requests.CLIENT, call + 2, 1), "public", "s0", false));
        assertThat(one(state, grantAll(call + 3, last, List.of(0L)))).isEqualTo(Answers.DONE);
    }

    private static Command grantAll(long call, String name, List<Long> users) {
        return new GrantOnSequenceCommand(
                new Ticket(Requests.CLIENT, call, call), "public", name, false, 1, users);
    }

    @Test
    @Tag("thorough")
    void refusesAUserBeyondTheLimitAndRestoresAsManyAsTheLimit() {
        GroupState catalog = GroupState.empty(GroupState.CATALOG_GROUP);
        one(catalog, register(1));
        for (int i = 1; i <= StateLimits.USERS_MAX; i++) {
            assertThat(one(catalog, user(i))).isEqualTo(Answers.DONE);
        }
        Answer refused = one(catalog, user(StateLimits.USERS_MAX + 1));
        assertThat(sqlStateOf(refused)).isEqualTo("54000");
        assertThat(messageOf(refused)).isEqualTo("too many roles: the limit is 10000");
        byte[] snapshot = catalog.snapshot();
        assertThat(GroupState.restore(snapshot).snapshot()).isEqualTo(snapshot);
        assertThat(GroupState.restore(snapshot).users()).hasSize(StateLimits.USERS_MAX);
    }

    @Test
    void refusesASchemaBeyondTheLimitAndRestoresAsManyAsTheLimit() {
        GroupState catalog = GroupState.empty(GroupState.CATALOG_GROUP);
        one(catalog, register(1));
        int created = 0;
        Answer answer = one(catalog, schema(1));
        while (!(answer instanceof Answer.Rejected) && created <= StateLimits.SCHEMAS_MAX) {
            created++;
            answer = one(catalog, schema(created + 1));
        }
        assertThat(sqlStateOf(answer)).isEqualTo("54000");
        assertThat(messageOf(answer)).isEqualTo("too many schemas: the limit is 1024");
        assertThat(catalog.schemas()).hasSize(StateLimits.SCHEMAS_MAX);
        byte[] snapshot = catalog.snapshot();
        assertThat(GroupState.restore(snapshot).schemas()).hasSize(StateLimits.SCHEMAS_MAX);
    }

    /** An answer stays in the state, and in every snapshot, until its client acknowledges it. */
    @Test
    void listsOnlyTheFirstFewOfManyNotices() {
        GroupState catalog = GroupState.empty(GroupState.CATALOG_GROUP);
        one(catalog, register(1));
        List<String> names =
                IntStream.range(0, CommandLimits.TASK_NAMES_MAX).mapToObj(i -> "a" + i).toList();
        one(catalog, new BeginTaskCommand(call(1), new Task.DropSchemas(names, true, true)));

        List<NoticeText> notices = notices(catalog.taskOutcome(1));
        assertThat(notices).hasSize(9);
        assertThat(notices.get(7).message()).isEqualTo("schema \"a7\" does not exist, skipping");
        assertThat(notices.get(8)).isEqualTo(new NoticeText("00000", "and 992 others"));
        assertThat(notices(one(catalog, new DropUserCommand(call(2), names, true)))).hasSize(9);
    }

    @Test
    void limitsTheWarningsForARepeatedName() {
        GroupState catalog = GroupState.empty(GroupState.CATALOG_GROUP);
        one(catalog, register(1));
        one(catalog, new CreateUserCommand(call(1), "root", true, null));
        one(catalog, new CreateUserCommand(call(2), "anna", false, null));
        GrantChange create = new GrantChange(false, Privileges.CREATE, List.of(2L));
        one(catalog, new GrantOnSchemasCommand(call(3), List.of("public"), create));
        List<String> names = Collections.nCopies(CommandLimits.TASK_NAMES_MAX, "public");

        Command again = new GrantOnSchemasCommand(call(4), names, create);
        assertThat(notices(one(catalog, Requests.as(2, again)))).hasSize(9);
    }

    private static List<NoticeText> notices(@Nullable Answer answer) {
        assertThat(answer).isInstanceOf(Answer.Done.class);
        return answer instanceof Answer.Done done ? done.notices() : List.of();
    }

    /** So a client that starts many tasks leaves capacity for the tasks of others. */
    @Test
    void forgetsTheOutcomeOfATaskOnceItIsAcknowledged() {
        GroupState catalog = GroupState.empty(GroupState.CATALOG_GROUP);
        one(catalog, register(1));
        Task nothing = new Task.DropSchemas(List.of("none"), true, true);
        for (int i = 1; i <= StateLimits.TASK_OUTCOMES_MAX + 1; i++) {
            Answer answer =
                    one(catalog, new BeginTaskCommand(new Ticket(Requests.CLIENT, i, i), nothing));
            assertThat(answer).as("task %s", i).isEqualTo(new Answer.Started(i));
        }
        assertThat(catalog.catalog().tasks().outcomes()).hasSize(1);
    }

    @Test
    void keepsNoOutcomeOfATaskWhoseClientHasGivenUp() {
        GroupState catalog = GroupState.empty(GroupState.CATALOG_GROUP);
        one(catalog, register(1));
        Task drop = new Task.DropSequences(List.of(new Target("public", "s")), true);
        one(catalog, new BeginTaskCommand(new Ticket(Requests.CLIENT, 1, 1), drop));
        one(catalog, new BeginTaskCommand(new Ticket(Requests.CLIENT, 2, 2), drop));
        GroupState restored = GroupState.restore(catalog.snapshot());
        for (int task = 1; task <= 2; task++) {
            one(restored, new DecideTaskCommand(task, List.of(new Finding(0, List.of()))));
            one(restored, new CompleteTaskCommand(task));
        }
        assertThat(restored.catalog().tasks().outcomes()).containsOnlyKeys(2L);
    }

    /** The names in queued tasks take memory on every node, and any user may list missing names. */
    @Test
    void queuesNoTaskBeyondTheMemoryLimit() {
        GroupState catalog = GroupState.empty(GroupState.CATALOG_GROUP);
        one(catalog, register(1));
        List<Target> names =
                IntStream.range(0, CommandLimits.TASK_NAMES_MAX)
                        .mapToObj(i -> new Target("public", "a" + i))
                        .toList();
        Task large = new Task.DropSequences(names, true);
        int started = 0;
        while (started <= StateLimits.OPEN_TASKS_MAX
                && one(catalog, new BeginTaskCommand(call(started + 1), large))
                        instanceof Answer.Started) {
            started++;
        }
        assertThat(started).isBetween(100, 400);
        GroupState restored = GroupState.restore(catalog.snapshot());
        assertThat(one(restored, new BeginTaskCommand(call(started + 1), large)))
                .isEqualTo(Answers.BUSY);
        one(restored, new DecideTaskCommand(1, List.of(new Finding(0, List.of()))));
        one(restored, new CompleteTaskCommand(1));
        assertThat(one(restored, new BeginTaskCommand(call(started + 1), large)))
                .isEqualTo(new Answer.Started(started + 1L));
    }

    /** A node sets {@code known} when its groups together hold as many keys as it allows. */
    @Test
    void refusesNewKeysAtCapacityButAnswersKnownOnes() {
        one(state, createSequence(call(1), "orders", plain()));
        assertThat(first(one(state, numberFor("a", false)))).isEqualTo(1);
        assertThat(sqlStateOf(one(state, numberFor("b", true)))).isEqualTo("54000");
        assertThat(first(one(state, numberFor("a", true)))).isEqualTo(1);
        assertThat(first(one(state, numberFor("b", false)))).isEqualTo(2);
    }

    private static Command numberFor(String key, boolean known) {
        return new NumberForCommand(0, false, "public", "orders", key, known);
    }

    private static Command schema(int number) {
        return new CreateSchemaCommand(
                new Ticket(Requests.CLIENT, number, number), "s" + number, false);
    }

    private static Command user(int number) {
        Ticket settling = new Ticket(Requests.CLIENT, number, number);
        return new CreateUserCommand(settling, "u" + number, false, "v".repeat(512));
    }

    private static Command grant(long call, List<Long> users) {
        return new GrantOnSequenceCommand(call(call), "public", "orders", false, 1, users);
    }

    private void fillWindow() {
        one(state, createSequence(call(1), "orders", plain()));
        for (int call = 2; call <= WINDOW; call++) {
            assertThat(first(one(state, next(call(call), "orders", 1)))).isEqualTo(call - 1);
        }
    }

    private static long first(Answer answer) {
        return ((Answer.Granted) answer).first();
    }
}
