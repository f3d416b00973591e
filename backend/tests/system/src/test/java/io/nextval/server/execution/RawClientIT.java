package io.nextval.server.execution;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.testkit.WireClient;
import io.nextval.wire.Execute;
import io.nextval.wire.Failure;
import io.nextval.wire.Frame;
import io.nextval.wire.Granted;
import io.nextval.wire.Next;
import io.nextval.wire.NextByName;
import io.nextval.wire.Register;
import io.nextval.wire.Registered;
import io.nextval.wire.Reserve;
import io.nextval.wire.Reserved;
import io.nextval.wire.Result;
import io.nextval.wire.Retry;
import io.nextval.wire.Ticket;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** Raw protocol clients: requests that the protocol allows besides the driver's. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RawClientIT {
    private static final int CATALOG = 0;
    private static final int SEQUENCES = 1;

    private LiveNode node;

    @BeforeAll
    void start(@TempDir Path directory) {
        node = new LiveNode(directory);
    }

    @AfterAll
    void stop() {
        node.close();
    }

    private static long register(WireClient client, int group) throws IOException {
        Frame answer = client.request(new Register(group, UUID.randomUUID()));
        assertThat(answer).isInstanceOf(Registered.class);
        return ((Registered) answer).registration();
    }

    private static Frame command(WireClient client, int group, Ticket ticket, String sql)
            throws IOException {
        return client.request(new Execute(group, ticket, "public", sql, List.of()));
    }

    private static Frame query(WireClient client, String sql) throws IOException {
        return client.request(new Execute(-1, null, "public", sql, List.of()));
    }

    @Test
    void answersTheSameTicketWithTheSameTask() throws IOException {
        try (WireClient client = node.wire()) {
            long registration = register(client, SEQUENCES);
            long ofCatalog = register(client, CATALOG);
            command(client, SEQUENCES, new Ticket(registration, 1, 1), "CREATE SEQUENCE task_a");
            command(client, SEQUENCES, new Ticket(registration, 2, 2), "CREATE SEQUENCE task_b");
            Ticket ticket = new Ticket(ofCatalog, 1, 1);
            String drop = "DROP SEQUENCE task_a, task_b";
            Frame first = command(client, CATALOG, ticket, drop);
            assertThat(first).isInstanceOf(Result.class);
            assertThat(command(client, CATALOG, ticket, drop)).isEqualTo(first);
            assertThat(command(client, CATALOG, new Ticket(ofCatalog, 2, 2), drop))
                    .isInstanceOfSatisfying(
                            Failure.class, f -> assertThat(f.sqlState()).isEqualTo("42P01"));
        }
    }

    /** Otherwise any user with USAGE could exhaust the sequence in one request. */
    @Test
    void givesOutNoMoreValuesInOneRequestThanTheLimit() throws IOException {
        long most = 1_000_000_000;
        try (WireClient boss = node.wire()) {
            long registration = register(boss, SEQUENCES);
            command(boss, SEQUENCES, new Ticket(registration, 1, 1), "CREATE SEQUENCE drained");
            assertThat(boss.request(drained(new Ticket(registration, 2, 2), most + 1)))
                    .isInstanceOfSatisfying(Granted.class, g -> assertThat(g.first()).isEqualTo(1));
            Ticket ofCatalog = new Ticket(register(boss, CATALOG), 1, 1);
            assertThat(command(boss, CATALOG, ofCatalog, "CREATE USER anna"))
                    .isInstanceOf(Result.class);
            String grant = "GRANT USAGE ON SEQUENCE drained TO anna";
            assertThat(command(boss, SEQUENCES, new Ticket(registration, 3, 3), grant))
                    .isInstanceOf(Result.class);
        }
        try (WireClient client = node.wire()) {
            long registration = register(client, SEQUENCES);
            for (long count : new long[] {most + 1, Long.MAX_VALUE}) {
                Ticket ticket = new Ticket(registration, 2, 2);
                assertThat(client.request(drained(ticket, count)))
                        .isInstanceOfSatisfying(
                                Failure.class, f -> assertThat(f.sqlState()).isEqualTo("54000"));
                assertThat(client.request(new Next(SEQUENCES, ticket, 4097, count, false)))
                        .isInstanceOfSatisfying(
                                Failure.class, f -> assertThat(f.sqlState()).isEqualTo("54000"));
            }
            assertThat(client.request(drained(new Ticket(registration, 3, 3), most)))
                    .isInstanceOfSatisfying(
                            Granted.class, g -> assertThat(g.first()).isEqualTo(most + 2));
        }
    }

    private static Frame drained(Ticket ticket, long count) {
        return new NextByName(SEQUENCES, ticket, "public", "drained", count, false);
    }

    @Test
    void reservesNoMoreValuesInOneRequestThanTheLimit() throws IOException {
        try (WireClient client = node.wire()) {
            long registration = register(client, SEQUENCES);
            String create = "CREATE SEQUENCE hoarded CACHE 100";
            command(client, SEQUENCES, new Ticket(registration, 1, 1), create);
            Ticket ticket = new Ticket(registration, 2, 2);
            Frame reserve = new Reserve(SEQUENCES, ticket, "public", "hoarded", Long.MAX_VALUE);
            assertThat(client.request(reserve))
                    .isInstanceOfSatisfying(
                            Reserved.class, r -> assertThat(r.count()).isEqualTo(1_000_000_000));
        }
    }

    @Test
    void runsNoCommandWithoutATicket() throws IOException {
        try (WireClient client = node.wire()) {
            assertThat(query(client, "CREATE SEQUENCE without_ticket"))
                    .isInstanceOfSatisfying(
                            Failure.class, f -> assertThat(f.sqlState()).isEqualTo("08P01"));
        }
    }

    @Test
    void runsNoChangeOfTheSessionAsText() throws IOException {
        try (WireClient client = node.wire()) {
            for (String sql : List.of("BEGIN", "SET search_path = a")) {
                assertThat(query(client, sql))
                        .isInstanceOfSatisfying(
                                Failure.class, f -> assertThat(f.sqlState()).isEqualTo("0AX00"));
            }
        }
    }

    @Test
    void onlyChecksTheSequencesOfASelectThatIsSentAsText() throws IOException, SQLException {
        try (WireClient client = node.wire();
                Connection connection = node.connect("checks");
                var statement = connection.createStatement()) {
            statement.execute("CREATE SEQUENCE checked");
            for (String sql :
                    List.of(
                            "SELECT nextval('checked')",
                            "SELECT setval('checked', 9), currval('checked')",
                            "SELECT nextval('checked'), lastval()")) {
                assertThat(query(client, sql))
                        .isEqualTo(new Result(List.of(), List.of(), 0, List.of()));
            }
            assertThat(state(client, "SELECT nextval('checked'), nextval('nowhere')"))
                    .isEqualTo("42P01");
            assertThat(state(client, "SELECT currval('checked'), nextval('nowhere')"))
                    .isEqualTo("42P01");
            assertThat(state(client, "SELECT currval('checked')")).isEqualTo("55000");
            assertThat(state(client, "SELECT lastval(), nextval('checked')")).isEqualTo("55000");
            try (ResultSet rows = statement.executeQuery("SELECT nextval('checked')")) {
                assertThat(rows.next()).isTrue();
                assertThat(rows.getLong(1)).isEqualTo(1);
            }
        }
    }

    private static String state(WireClient client, String sql) throws IOException {
        return ((Failure) query(client, sql)).sqlState();
    }

    @Test
    void answersEveryQueryOfAFlood() throws IOException {
        try (WireClient client = node.wire()) {
            List<Integer> requests = new ArrayList<>();
            for (int i = 0; i < 300; i++) {
                requests.add(
                        client.send(new Execute(-1, null, "public", "SHOW SEQUENCES", List.of())));
            }
            List<Integer> answered = new ArrayList<>();
            while (answered.size() < requests.size()) {
                var envelope = client.receive();
                answered.add(envelope.requestId());
                if (envelope.frame() instanceof Failure refused) {
                    assertThat(refused.sqlState()).isEqualTo("53000");
                    assertThat(refused.retry()).isEqualTo(Retry.SAFE);
                } else {
                    assertThat(envelope.frame()).isInstanceOf(Result.class);
                }
            }
            assertThat(answered).containsExactlyInAnyOrderElementsOf(requests);
        }
    }
}
