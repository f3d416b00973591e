package io.nextval.server.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.rules.Per;
import io.nextval.server.command.CreateSequenceCommand;
import io.nextval.server.command.RegisterClientCommand;
import io.nextval.server.consensus.raft.GroupReplica;
import io.nextval.server.execution.LiveNode;
import io.nextval.server.state.TestDefinitions;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.value.Slots;
import io.nextval.sql.Parser;
import io.nextval.sql.model.Numbering;
import io.nextval.sql.model.SequenceDefinition;
import io.nextval.sql.statement.CreateSequence;
import io.nextval.testkit.Sql;
import io.nextval.wire.Ticket;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.UUID;

/** Sequences whose time zone only a newer Java runtime knows, such as the one that created them. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class UnknownZoneIT {
    private static final String ZONE = "America/Future_City";

    private final Path directory;
    private final LiveNode node;
    private final String url;

    UnknownZoneIT(@TempDir Path directory) throws SQLException {
        this.directory = directory;
        node = new LiveNode(directory.resolve("node"));
        try (Connection connection = node.connect("zones")) {
            url = connection.getMetaData().getURL();
        }
    }

    @AfterAll
    void stop() {
        node.close();
    }

    @Test
    void onlyCallsThatNeedTodaysDateFail() throws Exception {
        create("yearly", Per.YEAR);
        create("undated", Per.NONE);
        for (String call :
                List.of(
                        "nextval('yearly')",
                        "nextcode('yearly')",
                        "peekcode('yearly')",
                        "number_for('yearly', 'k')",
                        "settled('yearly')")) {
            SQLException refusal = Sql.failure(url, "SELECT " + call);
            assertThat(refusal.getSQLState()).as(call).isEqualTo("55000");
            assertThat(refusal.getMessage()).contains(ZONE, "Update Java", "on_date");
        }
        assertThat(Sql.rows(url, "SELECT peekcode('undated')")).containsExactly("1");
        assertThat(Sql.rows(url, "SELECT nextval('yearly', on_date => '2001-01-01')"))
                .containsExactly("1");
        assertThat(Sql.rows(url, "SELECT time_zone FROM nextval.sequences WHERE name = 'yearly'"))
                .containsExactly(ZONE);
        Sql.execute(url, "ALTER SEQUENCE yearly TIME ZONE 'UTC'");
        assertThat(Sql.next(url, "yearly")).isEqualTo(1);
    }

    @Test
    void dumpKeepsTheZoneAndImportRefusesOnlyItsSequence() throws Exception {
        create("dumped", Per.YEAR);
        Sql.execute(url, "CREATE SEQUENCE dumped_too");
        Path dump = directory.resolve("dump.sql");
        Run.of("dump", url, "-o", dump.toString()).done();
        assertThat(Files.readString(dump)).contains("TIME ZONE '" + ZONE + "'");

        Sql.execute(url, "DROP SEQUENCE dumped, dumped_too");
        Run load =
                Run.of(
                        "import",
                        "--from",
                        dump.toString(),
                        "--to",
                        url,
                        "--include",
                        "dumped*",
                        "--margin=0");
        assertThat(load.exitCode()).isEqualTo(1);
        assertThat(load.out() + load.err()).contains(ZONE, "update Java");
        assertThat(Sql.next(url, "dumped_too")).isPositive();
    }

    @Test
    void givenZoneIsRefusedWithTheRemedy() {
        for (String sql :
                List.of(
                        "CREATE SEQUENCE given PER YEAR TIME ZONE '%s'",
                        "SET TIME ZONE '%s'", "SELECT now() AT TIME ZONE '%s'")) {
            SQLException refusal = Sql.failure(url, sql.formatted(ZONE));
            assertThat(refusal.getSQLState()).as(sql).isEqualTo("22023");
            assertThat(refusal.getMessage()).contains(ZONE, "update Java");
        }
    }

    /** Proposes the command that a node with newer time zone data would propose. */
    private void create(String name, Per per) throws Exception {
        SequenceDefinition plain =
                ((CreateSequence) Parser.parse("CREATE SEQUENCE s")).options().resolve();
        SequenceDefinition zoned =
                TestDefinitions.of(
                        plain.dataType(),
                        1,
                        1,
                        1,
                        plain.maxValue(),
                        false,
                        1,
                        plain.ordered(),
                        plain.keepKeysSeconds(),
                        true,
                        new Numbering(false, per, 1, ZONE, ""));
        int group = Slots.owner(node.view().slots(), Slots.of("public", name));
        GroupReplica replica = Objects.requireNonNull(node.view().replica(group));
        Answer client = replica.submit(new RegisterClientCommand(0, UUID.randomUUID())).get();
        Ticket ticket = new Ticket(((Answer.Registered) client).registration(), 1, 1);
        assertThat(
                        replica.submit(
                                        new CreateSequenceCommand(
                                                ticket, "public", name, zoned, false, 0))
                                .get())
                .isInstanceOf(Answer.Done.class);
    }
}
