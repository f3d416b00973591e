package io.nextval.server.state;

import static io.nextval.server.state.Requests.bounded;
import static io.nextval.server.state.Requests.call;
import static io.nextval.server.state.Requests.createSequence;
import static io.nextval.server.state.Requests.next;
import static io.nextval.server.state.Requests.one;
import static io.nextval.server.state.Requests.readyGroup;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.command.ClusterVersion;
import io.nextval.server.command.Command;
import io.nextval.server.command.ForDatabaseCommand;
import io.nextval.server.command.SetClusterVersionCommand;
import io.nextval.server.command.SetValueCommand;
import io.nextval.server.command.UseSequenceCommand;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.value.Answers;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.model.SequenceDefinition;
import io.nextval.sql.model.SequenceOptions;
import io.nextval.wire.Ticket;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;

/** A sequence that applications of several databases draw from, see {@link ForDatabaseCommand}. */
@Timeout(60)
class SharedSequenceTest {
    /** Where the next number would be, after one was drawn: 10 by 5, or 90 by −5. */
    @ParameterizedTest
    @CsvSource({
        "5, 14, false, kept", "5, 15, false, done", "5, 9, true, kept", "5, 10, true, done",
        "-5, 86, false, kept", "-5, 85, false, done", "-5, 91, true, kept", "-5, 90, true, done",
    })
    void setvalMovesASharedSequenceOnlyForward(
            long increment, long value, boolean called, String outcome) {
        GroupState state = readyGroup();
        one(
                state,
                createSequence(
                        call(1),
                        "s",
                        increment > 0
                                ? bounded(10, 5, 1, 100, true)
                                : bounded(90, -5, 1, 100, true)));
        one(state, new UseSequenceCommand(call(2), "public", "s", "b"));
        one(state, next(call(3), "s", 1));
        Command.Ticketed set = new SetValueCommand(call(4), "public", "s", value, called);
        assertThat(one(state, new ForDatabaseCommand("a", set)).toString())
                .matches(outcome.equals("kept") ? ".*01NV1.*set back.*" : "Done\\[notices=\\[]]");
    }

    @Test
    void detectsAMoveBackAtTheLargestValue() {
        GroupState state = readyGroup();
        one(state, createSequence(call(1), "s", Requests.plain()));
        one(state, new UseSequenceCommand(call(2), "public", "s", "b"));
        one(state, new SetValueCommand(call(3), "public", "s", Long.MAX_VALUE, true));
        Command.Ticketed last = new SetValueCommand(call(4), "public", "s", Long.MAX_VALUE, false);
        assertThat(one(state, new ForDatabaseCommand("a", last)).toString()).contains("01NV1");
    }

    /** A log that release 0.9.0 has written must replay with its refusal. */
    @Test
    void aRepeatedCreateIgnoresTheCacheOnlyFromTheClusterVersionOfLeaderBlocks()
            throws SqlException {
        GroupState state = readyGroup();
        SequenceDefinition stored =
                SequenceOptions.builder()
                        .cache(20L)
                        .ordered(true)
                        .build()
                        .resolve()
                        .withLeaderBlocks(false);
        one(state, createFor("a", call(1), stored));
        assertThat(one(state, createFor("b", call(2), Requests.plain())))
                .isInstanceOf(Answer.Rejected.class);

        one(state, new SetClusterVersionCommand(ClusterVersion.V0_10));

        assertThat(one(state, createFor("b", call(3), Requests.plain())))
                .isInstanceOf(Answer.Done.class);
        assertThat(Objects.requireNonNull(state.sequenceInfo("public", "s")).definition())
                .isEqualTo(stored);
    }

    private static Command createFor(
            String database, Ticket ticket, SequenceDefinition definition) {
        return new ForDatabaseCommand(
                database, (Command.Ticketed) createSequence(ticket, "s", definition));
    }

    @Test
    void aStateFromAnOlderSnapshotCanRecordDatabases() throws IOException {
        GroupState state = GroupState.restore(kept("sequencer-blocks.txt"));
        assertThat(state.knowsDatabases()).isFalse();
        Answer registered = one(state, Requests.register(7));
        Ticket ticket = new Ticket(((Answer.Registered) registered).registration(), 1, 1);
        Command use = new UseSequenceCommand(ticket, "public", "a", "db");
        assertThat(one(state, use)).isEqualTo(Answers.DONE);
        byte[] snapshot = state.snapshot();
        assertThat(snapshot[4]).isEqualTo((byte) 6);
        GroupState restored = GroupState.restore(snapshot);
        assertThat(restored.knowsDatabases()).isTrue();
        assertThat(restored.snapshot()).isEqualTo(snapshot);
    }

    private static byte[] kept(String file) throws IOException {
        try (InputStream in = SharedSequenceTest.class.getResourceAsStream(file)) {
            byte[] text = Objects.requireNonNull(in, file).readAllBytes();
            List<String> lines = new String(text, StandardCharsets.UTF_8).lines().toList();
            return GoldenHistory.bytesOf("snapshot", lines).get(0);
        }
    }
}
