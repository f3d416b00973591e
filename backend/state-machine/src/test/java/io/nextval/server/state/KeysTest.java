package io.nextval.server.state;

import static io.nextval.server.state.Requests.call;
import static io.nextval.server.state.Requests.createSequence;
import static io.nextval.server.state.Requests.one;
import static io.nextval.server.state.Requests.readyGroup;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.command.AddKeysCommand;
import io.nextval.server.command.AlterSequenceCommand;
import io.nextval.server.command.BarrierCommand;
import io.nextval.server.command.Command;
import io.nextval.server.command.NumberForCommand;
import io.nextval.server.command.SetValueCommand;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.value.Answers;
import io.nextval.server.state.value.SequenceName;
import io.nextval.server.state.view.DumpedKeys;
import io.nextval.sql.model.DataType;
import io.nextval.sql.model.SequenceDefinition;
import io.nextval.sql.model.SequenceOptions;
import io.nextval.wire.Ticket;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.List;

/** The numbers of idempotency keys, and their expiry. */
@Timeout(60)
class KeysTest {
    private static final long DAY_MILLIS = 86_400_000;
    private static final long SWEEPS = 5_000;

    private GroupState state = readyGroup();
    private long registration = Requests.CLIENT;

    @BeforeEach
    void create() {
        one(state, createSequence(call(1), "s", kept(10 * 86_400)));
    }

    private static SequenceDefinition kept(long seconds) {
        return TestDefinitions.of(
                DataType.BIGINT, 1, 1, 1, Long.MAX_VALUE, false, 1, true, seconds, false);
    }

    private static SequenceOptions keep(long seconds) {
        return SequenceOptions.builder().keepKeysSeconds(seconds).build();
    }

    private long numberFor(String key) {
        Answer answer = one(state, new NumberForCommand(0, false, "public", "s", key, false));
        return ((Answer.Granted) answer).first();
    }

    /** Opens a new client session after the old one has expired. */
    private void register() {
        Answer answer = one(state, Requests.register(1));
        registration = ((Answer.Registered) answer).registration();
    }

    private void alter(long call, SequenceOptions options, boolean restart) {
        one(
                state,
                new AlterSequenceCommand(
                        new Ticket(registration, call, 1),
                        "public",
                        "s",
                        false,
                        options,
                        restart,
                        null));
    }

    private void pass(long millis) {
        one(state, state.logTimeMillis() + millis, new BarrierCommand(1, 1));
    }

    @Test
    void aKeyKeepsItsNumberForTheKeepKeysDuration() {
        assertThat(numberFor("a")).isEqualTo(1);
        pass(10 * DAY_MILLIS);
        assertThat(numberFor("a")).isEqualTo(1);
        assertThat(numberFor("b")).isEqualTo(2);
        pass(1_000);
        assertThat(numberFor("a")).isEqualTo(3);
        register();
        alter(1, keep(30 * 86_400), false);
        pass(20 * DAY_MILLIS);
        assertThat(numberFor("a")).isEqualTo(3);
        assertThat(numberFor("b")).isEqualTo(2);
        register();
        alter(1, keep(86_400), false);
        assertThat(numberFor("a")).isEqualTo(4);
    }

    @Test
    void theSweepGraduallyRemovesEndedAndExpiredKeys() {
        for (int i = 0; i < 1_000; i++) {
            assertThat(numberFor("key " + i)).isEqualTo(i + 1);
        }
        assertThat(state.keyCount()).isEqualTo(1_000);
        alter(2, SequenceOptions.NONE, true);
        assertThat(numberFor("key 7")).isEqualTo(1);
        for (int i = 0; i < SWEEPS; i++) {
            pass(1_000);
        }
        assertThat(state.keyCount()).isEqualTo(1);
        pass(11 * DAY_MILLIS);
        for (int i = 0; i < SWEEPS; i++) {
            pass(1);
        }
        assertThat(state.keyCount()).isZero();
        assertThat(GroupState.restore(state.snapshot()).snapshot()).isEqualTo(state.snapshot());
    }

    @Test
    void onlyKnownKeysGetTheirNumberAtCapacity() {
        assertThat(numberFor("a")).isEqualTo(1);
        Command known = new NumberForCommand(0, false, "public", "s", "a", true);
        Command fresh = new NumberForCommand(0, false, "public", "s", "b", true);

        assertThat(one(state, known)).isInstanceOf(Answer.Granted.class);
        assertThat(one(state, fresh))
                .isInstanceOfSatisfying(
                        Answer.Rejected.class,
                        refused -> assertThat(refused.sqlState()).isEqualTo("54000"));
        assertThat(numberFor("b")).isEqualTo(2);
    }

    @Test
    void aDumpCopiesKeysExceptThoseWhoseNumbersAreStillToBeIssued() {
        for (int i = 0; i < 700; i++) {
            assertThat(numberFor("key " + i)).isEqualTo(i + 1);
        }
        GroupState from = state;
        state = readyGroup();
        one(state, createSequence(call(1), "other", kept(1)));
        one(state, createSequence(call(2), "s", kept(86_400)));
        one(state, new SetValueCommand(call(3), "public", "s", 650, true));
        long call = 4;
        for (int part = 0; part < DumpedKeys.PARTS; part++) {
            List<DumpedKeys> some = from.dumpedKeys(part);
            for (DumpedKeys keys : some) {
                assertThat(keys.sequence()).isEqualTo(new SequenceName("public", "s"));
                Command add = new AddKeysCommand(call(call++), "public", "s", keys.packed());
                assertThat(one(state, add)).isEqualTo(Answers.DONE);
            }
        }
        assertThat(state.keyCount()).isEqualTo(650);
        assertThat(numberFor("key 649")).isEqualTo(650);
        assertThat(numberFor("key 650")).isEqualTo(651);
        assertThat(numberFor("key 0")).isEqualTo(1);
    }
}
