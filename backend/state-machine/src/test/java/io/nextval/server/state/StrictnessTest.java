package io.nextval.server.state;

import static io.nextval.sql.model.Strictness.CACHED;
import static io.nextval.sql.model.Strictness.ORDERED;
import static io.nextval.sql.model.Strictness.STRICT;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.Objects.requireNonNull;

import io.nextval.server.command.AlterSequenceCommand;
import io.nextval.server.command.Batch;
import io.nextval.server.command.BatchCodec;
import io.nextval.server.command.ClusterVersion;
import io.nextval.server.command.Feature;
import io.nextval.server.command.SetClusterVersionCommand;
import io.nextval.server.command.TakeBlockCommand;
import io.nextval.server.state.model.History;
import io.nextval.server.state.model.ModelCluster;
import io.nextval.server.state.snapshot.SnapshotFormat;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.value.Answers;
import io.nextval.server.state.value.SequenceName;
import io.nextval.server.state.view.SequenceInfo;
import io.nextval.sql.Parser;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.model.SequenceDefinition;
import io.nextval.sql.model.SequenceOptions;
import io.nextval.sql.model.Strictness;
import io.nextval.sql.statement.AlterSequence;
import io.nextval.sql.statement.CreateSequence;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.stream.IntStream;

/** Which commands make a sequence ordered, and that it keeps its kind wherever it goes. */
@Timeout(60)
final class StrictnessTest {
    private static final String BLOCKS = "CACHE 50 ORDER";

    private final ModelCluster cluster = new History(1, History.Kind.RELEASED, 0).cluster();
    private String name = nameIn(1, "s");

    @BeforeEach
    void beginWithThePreviousVersion() {
        for (int group = 0; group <= ModelCluster.GROUPS; group++) {
            cluster.submit(group, new SetClusterVersionCommand(ClusterVersion.V0_5));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "'', STRICT",
        "CACHE 50, CACHED",
        "CACHE 50 ORDER, ORDERED",
        "CACHE 1 ORDER, STRICT",
        "CACHE 50 ORDER WITH ACCOUNTS, STRICT",
        "CACHE 50 ORDER LOADING, STRICT",
    })
    void createGivesTheKind(String options, Strictness kind) throws SqlException {
        upgrade(1);
        create(options);

        assertThat(kind()).isEqualTo(kind);
    }

    @ParameterizedTest
    @CsvSource({
        "'', CACHE 50 ORDER, ORDERED",
        "CACHE 50, CACHE 50 ORDER, ORDERED",
        "CACHE 50, ORDER, STRICT",
        "LOADING, CACHE 50 ORDER, ORDERED",
        "WITH ACCOUNTS, CACHE 50 ORDER, STRICT",
        "WITH ACCOUNTS, CACHE 50 ORDER WITHOUT ACCOUNTS, ORDERED",
        "CACHE 50 ORDER WITH ACCOUNTS, WITHOUT ACCOUNTS, STRICT",
        "CACHE 50 ORDER, INCREMENT 5, ORDERED",
        "CACHE 50 ORDER, CACHE 7, ORDERED",
        "CACHE 50 ORDER, NO CACHE, STRICT",
        "CACHE 50 ORDER, NO ORDER, CACHED",
        "CACHE 50 ORDER, WITH ACCOUNTS, STRICT",
    })
    void alterGivesTheKind(String created, String altered, Strictness kind) throws SqlException {
        upgrade(1);
        create(created);

        assertThat(alter(altered)).isNotInstanceOf(Answer.Rejected.class);

        assertThat(kind()).isEqualTo(kind);
    }

    @ParameterizedTest
    @CsvSource({"WITH SERIES", "PER YEAR", "FORMAT 'A{N}'"})
    void aNumberingExcludesTheOrderedKind(String numbering) throws SqlException {
        upgrade(1);
        create(numbering);
        assertThat(alter(BLOCKS)).isInstanceOf(Answer.Rejected.class);

        name = nameIn(1, "ordered");
        create(BLOCKS);
        assertThat(alter(numbering)).isInstanceOf(Answer.Rejected.class);
    }

    @Test
    void theNoticeNamesTheKindThatTheStatementHasGiven() throws SqlException {
        SequenceName qualified = new SequenceName("public", name);
        assertThat(create(BLOCKS).notices()).containsExactly(Answers.servedStrictly(qualified, 50));
        upgrade(1);

        assertThat(((Answer.Done) alter(BLOCKS)).notices())
                .containsExactly(Answers.servedByLeader(qualified, 50));
        assertThat(alter("CACHE 60 ORDER")).isEqualTo(Answers.DONE);
    }

    @Test
    void commandsBeforeTheVersionGiveAStrictSequenceThatStaysStrict() throws SqlException {
        create(BLOCKS);
        assertThat(kind()).isEqualTo(STRICT);
        alter("CACHE 60 ORDER");
        assertThat(kind()).isEqualTo(STRICT);
        assertThat(snapshotVersion(1)).isEqualTo(SnapshotFormat.WITH_SUMMARIES);
        cluster.restart(1);

        upgrade(1);
        upgrade(2);
        cluster.restart(1);
        for (String options : List.of("INCREMENT 2", "CACHE 70", "ORDER")) {
            assertThat(alter(options)).isInstanceOf(Answer.Done.class);
        }
        assertThat(cluster.move(name)).isTrue();
        rename(nameIn(1, "t"));

        assertThat(kind()).isEqualTo(STRICT);
        assertThat(info().definition().cache()).isEqualTo(70);
    }

    @Test
    void theLogEntryOfACreationIsTheSameForOlderNodes() throws SqlException {
        SequenceDefinition ordered = options(BLOCKS).resolve();
        assertThat(ordered.leaderBlocks()).isTrue();

        assertThat(entry(ordered)).isEqualTo(entry(ordered.withLeaderBlocks(false)));
    }

    @Test
    void aSnapshotKeepsEachKindAndTheVersion() throws SqlException {
        upgrade(1);
        create(BLOCKS);
        assertThat(snapshotVersion(1)).isEqualTo(14);

        cluster.restart(1);

        assertThat(kind()).isEqualTo(ORDERED);
        name = nameIn(1, "cached");
        create("CACHE 50");
        cluster.restart(1);
        assertThat(kind()).isEqualTo(CACHED);
        alter(BLOCKS);
        assertThat(kind()).isEqualTo(ORDERED);
    }

    @ParameterizedTest
    @CsvSource({"rename, 1", "rename, 2", "move, 2"})
    void aTransferKeepsTheKindAlsoInAGroupWithoutTheVersion(String how, int group)
            throws SqlException {
        upgrade(1);
        create(BLOCKS);
        cluster.run(name, ticket -> Requests.next(ticket, name, 1));
        cluster.submit(1, new TakeBlockCommand(info().id(), 10, 0));

        if (how.equals("move")) {
            assertThat(cluster.move(name)).isTrue();
        } else {
            rename(nameIn(group, "t"));
        }
        assertThat(cluster.owner(name)).isEqualTo(group);
        assertThat(cluster.group(2).knows(Feature.LEADER_BLOCKS)).isFalse();
        cluster.restart(group);
        alter("INCREMENT 2");

        assertThat(kind()).isEqualTo(ORDERED);
        assertThat(cluster.submit(group, new TakeBlockCommand(info().id(), 10, 0)))
                .isEqualTo(new Answer.Granted(info().id(), 13, 10, 2, null));
    }

    private String nameIn(int group, String prefix) {
        return IntStream.range(0, 100)
                .mapToObj(i -> prefix + i)
                .filter(each -> cluster.owner(each) == group)
                .findFirst()
                .orElseThrow();
    }

    private void upgrade(int group) {
        cluster.submit(group, new SetClusterVersionCommand(ClusterVersion.V0_10));
    }

    private static SequenceOptions options(String text) throws SqlException {
        return ((CreateSequence) Parser.parse("CREATE SEQUENCE s " + text)).options();
    }

    private static byte[] entry(SequenceDefinition definition) {
        return BatchCodec.encode(
                new Batch(0, List.of(Requests.createSequence(Requests.call(1), "s", definition))));
    }

    private Answer.Done create(String options) throws SqlException {
        SequenceDefinition definition = options(options).resolve();
        Answer answer =
                cluster.run(name, ticket -> Requests.createSequence(ticket, name, definition));
        assertThat(answer).isInstanceOf(Answer.Done.class);
        return (Answer.Done) answer;
    }

    private Answer alter(String text) throws SqlException {
        SequenceOptions options =
                ((AlterSequence) Parser.parse("ALTER SEQUENCE s " + text)).options();
        return cluster.run(
                name,
                ticket ->
                        new AlterSequenceCommand(
                                ticket, "public", name, false, options, false, null));
    }

    private void rename(String to) {
        assertThat(cluster.rename(name, to)).isTrue();
        name = to;
    }

    private int snapshotVersion(int group) {
        return cluster.group(group).snapshot()[4];
    }

    private SequenceInfo info() {
        return requireNonNull(cluster.info(name));
    }

    private Strictness kind() {
        return info().definition().strictness();
    }
}
