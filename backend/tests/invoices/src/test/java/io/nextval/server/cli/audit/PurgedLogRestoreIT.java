package io.nextval.server.cli.audit;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.cli.importing.ImportRun;
import io.nextval.server.config.HostPort;
import io.nextval.server.config.NodeConfig;
import io.nextval.server.node.Node;
import io.nextval.testkit.FreePorts;
import io.nextval.testkit.Sql;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Restores, recoveries and reconciliations of an event log whose oldest events are deleted. */
@Timeout(180)
final class PurgedLogRestoreIT extends EventLogDrill {

    @Test
    void continuesBeyondAFullPurge() throws Exception {
        addInTurns(1);
        drill.dump();
        addInTurns(1);
        both("DELETE FROM outbox");

        assertThat(drill.restore(0)).contains("no action is needed", "estimated: public.events");

        assertThat(nextEvent()).isGreaterThan(20);
        drill.audit(0);
    }

    @Test
    void refusesAnExportOfALog() throws Exception {
        drill.sql("ALTER SEQUENCE events KEEP KEYS '15 minutes' SUMMARIZE AFTER '15 minutes'");
        add(ORDERS, 2);
        drill.dump();
        Path export = Files.writeString(drill.file("export"), "number\n1\n2\n");

        assertThat(drill.restoreWith(2, "--documents=events=" + export))
                .contains("may be an event log", "--table-file");
        assertThat(
                        drill.restoreWith(
                                2,
                                "--documents=events=" + export,
                                "--lost-rows",
                                "--margin=*=1000"))
                .contains("may be an event log");
    }

    @Test
    void continuesBeyondABurstThatOnlyAnEmptiedTableHad() throws Exception {
        addInTurns(1);
        drill.dump();
        add(ORDERS, 1);
        drill.sql("SELECT advance('events', 9000000)");
        add(PAYMENTS, 1);
        db(PAYMENTS, "DELETE FROM outbox");

        drill.restore(0, "--margin=*=1000");

        assertThat(nextEvent()).isGreaterThan(9_000_001);
    }

    @Test
    void summarizesTheNewerEventsSoThatReadersAndTheAuditGoOnAtOnce() throws Exception {
        addInTurns(1);
        drill.dump();
        add(ORDERS, 150);
        addInTurns(2);
        purge(ORDERS, 172);
        purge(PAYMENTS, 10);

        drill.restore(0);

        assertThat(drill.accounts().subList(10, 15))
                .containsExactly(
                        "11|skipped|",
                        "166|summarized|",
                        "171|skipped|",
                        "173|summarized|",
                        "181|skipped|");
        assertThat(ask("SELECT settled('events')")).isGreaterThan(180);
        drill.audit(0);
        db(PAYMENTS, "DELETE FROM outbox WHERE num = 177");
        assertThat(drill.audit(1)).containsPattern("settled number without a document +177 ");
    }

    @Test
    void aNumberThatWasOpenInTheDumpHoldsUpNoReaderAfterItsEventIsPurged() throws Exception {
        db(ORDERS, "INSERT INTO outbox (num) VALUES (NULL), (NULL)");
        for (String token : Sql.rows(url(ORDERS), "SELECT token FROM outbox ORDER BY id")) {
            drill.sql("SELECT number_for('events', 'row@key:" + token + "')");
        }
        drill.dump();
        db(ORDERS, "DELETE FROM outbox WHERE id = 1");

        drill.restore(0);

        assertThat(ask("SELECT settled('events')")).as("the second row still waits").isEqualTo(1);
        nextEvent();
        assertThat(Sql.rows(url(ORDERS), "SELECT num FROM outbox WHERE id = 2"))
                .containsExactly("2");
    }

    @Test
    void namesTheWaitingEventsThatLoseTheirPlace() throws Exception {
        db(ORDERS, "INSERT INTO outbox (num) VALUES (NULL)");
        String token = Sql.rows(url(ORDERS), "SELECT token FROM outbox").get(0);
        drill.sql("SELECT number_for('events', 'row@key:" + token + "')");
        drill.dump();
        db(ORDERS, "INSERT INTO outbox (num) VALUES (2), (NULL)");
        db(PAYMENTS, "INSERT INTO outbox (num) VALUES (NULL)");
        assertThat(drill.restore(0)).contains("no action is needed");

        db(ORDERS, "INSERT INTO outbox (num) VALUES (4), (NULL)");

        assertThat(drill.restore(0))
                .contains("Verdict: action is needed")
                .containsOnlyOnce("out of their order")
                .contains("precede a numbered one: 1 (id=3)");
    }

    @Test
    void continuesBeyondAccountsThatWereAllForgotten() throws Exception {
        addInTurns(1);
        both("DELETE FROM outbox");
        drill.audit(0, "--forget", "--purged-up-to=10");
        drill.dump();
        addInTurns(1);
        purge(ORDERS, 20);

        drill.restore(0);

        assertThat(nextEvent()).isGreaterThan(20);
        drill.audit(0);
    }

    @Test
    void refusesAMarginThatANumberColumnCannotHold() throws Exception {
        addInTurns(1);
        drill.dump();
        db(PAYMENTS, "ALTER TABLE outbox ALTER COLUMN num SET DATA TYPE SMALLINT");

        assertThat(drill.restore(1)).contains("bigint", "--margin public.events=N");
        assertThat(drill.restore(0, "--margin=events=100")).contains("action: Check");
        assertThat(nextEvent()).isEqualTo(111);
    }

    @Test
    void withoutTheSettingEmptyTablesCannotBeAccepted() throws Exception {
        describe(false);
        addInTurns(1);
        drill.dump();
        addInTurns(1);
        both("DELETE FROM outbox");

        assertThat(drill.restore(1, "--accept=events=missing"))
                .contains("event-log = true", "--lost-rows")
                .doesNotContain("--accept");
    }

    @Test
    void aReconciliationDoesNotAdviseToContinueDirectlyAfterTheRemainingEvents() throws Exception {
        addInTurns(1);
        drill.dump();
        drill.sql("SELECT advance('events', 5000)");
        addInTurns(1);
        purge(ORDERS, 5002);
        db(PAYMENTS, "DELETE FROM outbox");
        drill.restoreWithMargin();

        assertThat(drill.run(1, "reconcile"))
                .contains("the position of every reader")
                .doesNotContain(", 5005)");
        drill.sql("SELECT advance('events', 1000000, 'margin of a restore')");
        drill.run(0, "reconcile");

        assertThat(drill.accounts()).contains("5003|summarized|");
        assertThat(nextEvent()).isEqualTo(1_000_001);
        drill.audit(0);
    }

    @Test
    @Tag("thorough")
    @Tag("nightly")
    void aRecoveryContinuesBeyondPurgedEventsThatTheSurvivorLacks(@TempDir Path nodes)
            throws Exception {
        HostPort client = free();
        HostPort raft = free();
        HostPort otherRaft = free();
        Map<String, HostPort> peers = Map.of("n1", raft, "n2", otherRaft);
        drill = new DocumentDrill(nodes, () -> "jdbc:nextval://" + client + "/public");
        describe(true);
        CompletableFuture<Node> other =
                CompletableFuture.supplyAsync(
                        () -> start(nodes.resolve("n2"), free(), otherRaft, peers));
        try (Node node = start(nodes.resolve("n1"), client, raft, peers);
                Node lost = other.get()) {
            assertThat(lost.awaitReady(Duration.ofSeconds(90))).isTrue();
            assertThat(node.awaitReady(Duration.ofSeconds(90))).isTrue();
            drill.sql(CREATE);
            addInTurns(1);
        }
        // The lost node has numbered up to 600, and only one of the newer events is left.
        both("DELETE FROM outbox");
        db(ORDERS, "INSERT INTO outbox (num) VALUES (500)");

        ImportRun recovery =
                ImportRun.command(
                        "recover",
                        "--data=" + nodes.resolve("n1"),
                        "--yes",
                        "--table-file=" + drill.file(ORDERS),
                        "--table-file=" + drill.file(PAYMENTS));

        assertThat(recovery.exitCode()).as(recovery.out() + recovery.err()).isZero();
        try (Node recovered = start(nodes.resolve("n1"), client, raft, Map.of())) {
            assertThat(recovered.awaitReady(Duration.ofSeconds(90))).isTrue();
            assertThat(nextEvent()).isGreaterThan(600);
            drill.audit(0);
        }
    }

    private static Node start(
            Path data, HostPort client, HostPort raft, Map<String, HostPort> peers) {
        String id = data.getFileName().toString();
        return Node.start(new NodeConfig(id, data, client, null, raft, free(), peers));
    }

    private static HostPort free() {
        return new HostPort("127.0.0.1", FreePorts.next());
    }
}
