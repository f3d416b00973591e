package io.nextval.server.state;

import static io.nextval.server.state.Requests.MAX;
import static io.nextval.server.state.Requests.bounded;
import static io.nextval.server.state.Requests.createSequence;
import static io.nextval.server.state.Requests.dropSequence;
import static io.nextval.server.state.Requests.next;
import static io.nextval.server.state.Requests.one;
import static io.nextval.server.state.Requests.plain;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.command.Command;
import io.nextval.server.command.CreateSequenceCommand;
import io.nextval.server.command.FinishTaskCommand;
import io.nextval.server.command.NextByNameCommand;
import io.nextval.server.command.PrepareTaskCommand;
import io.nextval.server.command.RememberDropsCommand;
import io.nextval.server.command.value.SchemaRef;
import io.nextval.server.command.value.Target;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.value.Answers;
import io.nextval.server.state.value.StateLimits;
import io.nextval.sql.model.DataType;
import io.nextval.sql.model.SequenceDefinition;
import io.nextval.wire.Ticket;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.ArrayList;
import java.util.List;

/** What a group remembers of sequences that were dropped by accident. */
@Timeout(60)
class DroppedNumbersTest {
    private GroupState state = Requests.readyGroup();
    private long registration = Requests.CLIENT;
    private long calls;

    @Test
    void reportsTheLastNumberAndHowToContinueAfterIt() {
        one(state, new RememberDropsCommand());
        drop("orders", plain(), 4711);

        assertThat(create("orders", plain()))
                .containsExactly(
                        "sequence \"orders\" begins at 1, but one of this name that was dropped had"
                                + " come to 4711; to go on behind it: ALTER SEQUENCE public.orders"
                                + " RESTART WITH 4712");
        assertThat(create("invoices", plain())).isEmpty();
    }

    @Test
    void quotesNamesThatNeedIt() {
        one(state, new RememberDropsCommand());
        drop("Mixed \"Case\"", plain(), 1);

        assertThat(create("Mixed \"Case\"", plain()).get(0))
                .endsWith("ALTER SEQUENCE public.\"Mixed \"\"Case\"\"\" RESTART WITH 2");
    }

    @Test
    void remembersNothingBeforeTheLogEnablesIt() {
        drop("orders", plain(), 4711);
        one(state, new RememberDropsCommand());

        assertThat(create("orders", plain())).isEmpty();
    }

    @Test
    void givesNoNoticeIfTheDroppedSequenceIssuedNothing() {
        one(state, new RememberDropsCommand());
        drop("orders", plain(), 0);

        assertThat(create("orders", plain())).isEmpty();
    }

    /** Tools create and drop missing sequences again, which must not erase the furthest value. */
    @Test
    void remembersTheFurthestValueOfAllSequencesWithTheName() {
        one(state, new RememberDropsCommand());
        drop("orders", plain(), 4711);
        drop("orders", plain(), 3);
        drop("orders", plain(), 0);
        assertThat(create("orders", plain()).get(0)).endsWith("RESTART WITH 4712");
        one(state, next(ticket(), "orders", 5000));
        one(state, dropSequence(ticket(), "orders"));

        assertThat(create("orders", plain()).get(0)).endsWith("RESTART WITH 5001");
    }

    @Test
    void givesNoNoticeIfNoNumberCanRepeat() {
        one(state, new RememberDropsCommand());
        drop("orders", plain(), 100);

        assertThat(create("orders", bounded(101, 1, 1, MAX, false))).isEmpty();
        drop("orders", plain(), 0);
        assertThat(create("orders", bounded(-1, -1, -1000, -1, false))).isEmpty();
    }

    /** An application that draws every 50th number generates those in between locally. */
    @Test
    void suggestsARestartAfterTheLongerStep() {
        one(state, new RememberDropsCommand());
        drop("orders", plain(), 100);
        assertThat(create("orders", bounded(1, 50, 1, MAX, false)).get(0))
                .endsWith("RESTART WITH 150");

        drop("down", bounded(1000, -50, 1, 1000, false), 2);
        assertThat(create("down", bounded(1000, -1, 1, 1000, false)).get(0))
                .contains("had come to 950")
                .endsWith("RESTART WITH 900");
    }

    @Test
    void offersNoNumberThatTheNewSequenceCanNotHave() {
        one(state, new RememberDropsCommand());
        drop("orders", plain(), MAX);
        assertThat(create("orders", plain()))
                .containsExactly(
                        "sequence \"orders\" begins at 1, but one of this name that was dropped had"
                                + " come to 9223372036854775807");
    }

    @Test
    void comesWithOtherNotices() {
        one(state, new RememberDropsCommand());
        drop("orders", plain(), 7);
        SequenceDefinition ordered =
                TestDefinitions.of(DataType.BIGINT, 1, 1, 1, MAX, false, 50, true);

        assertThat(create("orders", ordered)).hasSize(2);
    }

    @Test
    void remembersSequencesThatATaskDropped() {
        one(state, new RememberDropsCommand());
        for (String schema : List.of("app", "public")) {
            for (String name : List.of("a", "b", "c")) {
                one(state, create(schema, name, schema.equals("app") ? 1 : 0));
                one(state, new NextByNameCommand(ticket(), schema, name, 7, true));
            }
        }
        one(state, new PrepareTaskCommand(1, List.of(), List.of(new SchemaRef(1, "app")), 0));
        one(state, new FinishTaskCommand(1, true));
        List<Target> two = List.of(new Target("public", "a"), new Target("public", "b"));
        one(state, new PrepareTaskCommand(2, two, List.of(), 0));
        one(state, new FinishTaskCommand(2, true));

        for (String name : List.of("a", "b", "c")) {
            assertThat(messages(one(state, create("app", name, 2))).get(0))
                    .endsWith("ALTER SEQUENCE app." + name + " RESTART WITH 8");
        }
        assertThat(create("a", plain())).hasSize(1);
        assertThat(create("b", plain())).hasSize(1);
    }

    @Test
    void forgetsAfterThirtyDaysOfLogTime() {
        long month = StateLimits.DROPPED_NUMBERS_RETENTION_MILLIS;
        one(state, new RememberDropsCommand());
        drop("a", plain(), 7);
        long dropped = state.logTimeMillis();
        passTo(dropped + month - 1);
        assertThat(create("a", plain())).hasSize(1);
        one(state, dropSequence(ticket(), "a"));
        passTo(dropped + month);

        assertThat(create("a", plain())).isEmpty();
    }

    @Test
    void evictsTheOldestNameAtTheLimit() {
        one(state, new RememberDropsCommand());
        int limit = StateLimits.DROPPED_NUMBERS_MAX;
        for (int i = 0; i <= limit; i++) {
            drop("s" + i, plain(), 1);
        }

        assertThat(create("s0", plain())).isEmpty();
        assertThat(create("s1", plain())).hasSize(1);
        assertThat(create("s" + limit, plain())).hasSize(1);
    }

    @Test
    void keepsItInSnapshots() {
        one(state, new RememberDropsCommand());
        drop("orders", plain(), 4711);
        byte[] snapshot = state.snapshot();
        state = GroupState.restore(snapshot);

        assertThat(state.snapshot()).isEqualTo(snapshot);
        assertThat(state.remembersDrops()).isTrue();
        assertThat(create("orders", plain())).hasSize(1);
    }

    /** Advances log time, and registers the client again. */
    private void passTo(long logTimeMillis) {
        Answer answer = one(state, logTimeMillis, Requests.register(1));
        registration = ((Answer.Registered) answer).registration();
    }

    /** Creates the sequence, draws this many numbers at once, and drops it. */
    private void drop(String name, SequenceDefinition definition, long numbers) {
        if (state.sequenceInfo("public", name) == null) {
            one(state, createSequence(ticket(), name, definition));
        }
        if (numbers > 0) {
            assertThat(one(state, next(ticket(), name, numbers)))
                    .isInstanceOf(Answer.Granted.class);
        }
        assertThat(one(state, dropSequence(ticket(), name))).isEqualTo(Answers.DONE);
    }

    private List<String> create(String name, SequenceDefinition definition) {
        return messages(one(state, createSequence(ticket(), name, definition)));
    }

    private Command create(String schema, String name, long schemaId) {
        return new CreateSequenceCommand(ticket(), schema, name, plain(), false, schemaId);
    }

    private static List<String> messages(Answer answer) {
        List<String> messages = new ArrayList<>();
        assertThat(answer).isInstanceOf(Answer.Done.class);
        ((Answer.Done) answer).notices().forEach(notice -> messages.add(notice.message()));
        return messages;
    }

    /** The next request id, which acknowledges all earlier calls. */
    private Ticket ticket() {
        calls++;
        return new Ticket(registration, calls, calls);
    }
}
