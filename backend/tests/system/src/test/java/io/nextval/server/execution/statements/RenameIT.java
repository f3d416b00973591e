package io.nextval.server.execution.statements;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.nextval.server.cluster.memory.BudgetController;
import io.nextval.server.endpoint.binary.ClientInfo;
import io.nextval.server.endpoint.binary.Replies;
import io.nextval.server.execution.LiveNode;
import io.nextval.server.security.auth.SessionUser;
import io.nextval.server.state.SlotPlan;
import io.nextval.server.state.value.Slots;
import io.nextval.wire.Execute;
import io.nextval.wire.Failure;
import io.nextval.wire.Frame;
import io.nextval.wire.Register;
import io.nextval.wire.Registered;
import io.nextval.wire.Result;
import io.nextval.wire.Ticket;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.StringJoiner;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.LongStream;

/** RENAME TO and SET SCHEMA within a group and between groups, on one node with two groups. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RenameIT {
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final int CALLERS = 3;
    private static final int RENAMES = 6;

    private LiveNode node;
    private BudgetController budget;
    private Connection connection;
    private int names;

    @BeforeAll
    void start(@TempDir Path directory) throws SQLException {
        node = new LiveNode(directory, "", 1_000);
        budget = new BudgetController(node.view());
        connection = node.connect("test");
        run("CREATE USER ann");
        run("CREATE USER bob");
        run("ALTER CLUSTER SET GROUPS 2");
        await().atMost(LIMIT).until(() -> SlotPlan.moves(node.view().slots(), 2).isEmpty());
    }

    @AfterAll
    void stop() throws SQLException {
        connection.close();
        budget.close();
        node.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void keepsAllStateOfTheSequence(int group) throws SQLException {
        String from = nameIn(1);
        String to = nameIn(group);
        run("CREATE SEQUENCE " + from + " START 100 WITH ACCOUNTS");
        run("COMMENT ON SEQUENCE " + from + " IS 'receipts'");
        run("ALTER SEQUENCE " + from + " OWNER TO ann");
        run("GRANT USAGE ON SEQUENCE " + from + " TO bob");
        run("ALTER SEQUENCE " + from + " QUOTA KEYS 2");
        run("SELECT number_for('" + from + "', 'a')");
        run("SELECT number_for('" + from + "', 'b')");
        run("SELECT void('" + from + "', 100, 'cancelled')");
        List<String> before = state(from);

        run("ALTER SEQUENCE " + from + " RENAME TO " + to);

        assertThat(state(to)).isEqualTo(before);
        assertThat(String.join("\n", before)).contains("receipts", "ann", "bob", "cancelled");
        assertThat(run("SELECT number_for('" + to + "', 'b')")).containsExactly("101");
        assertFails("SELECT number_for('" + to + "', 'c')", "54000");
        assertThat(run("SELECT nextval('" + to + "')")).containsExactly("102");
        assertFails("SELECT number_for('" + from + "', 'b')", "42P01");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void keepsCountersAndLeavesNoTimeZoneWithTheOldName(int group) throws SQLException {
        String from = nameIn(1);
        String to = nameIn(group);
        String code = "SELECT nextcode('%s', series => 'x', on_date => '2026-03-01')";
        run(
                "CREATE SEQUENCE "
                        + from
                        + " WITH SERIES PER YEAR TIME ZONE 'Asia/Tokyo' FORMAT '{YY}-{N:3}'");
        run(code.replace("%s", from));
        run("SELECT nextcode('" + from + "', series => 'today', key => 'k')");

        run("ALTER SEQUENCE " + from + " RENAME TO " + to);
        run("CREATE SEQUENCE " + from + " START 7");

        assertThat(run(code.replace("%s", to))).containsExactly("26-002");
        assertThat(run("SELECT number_for('" + to + "', 'k', series => 'today')"))
                .containsExactly("1");
        assertThat(run("SELECT number_for('" + from + "', 'k')")).containsExactly("7");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void keepsTheCurrentValueOfACachedSequenceInTheRenamingSession(int group) throws SQLException {
        String from = nameIn(1);
        String to = nameIn(group);
        run("CREATE SEQUENCE " + from + " CACHE 10");
        for (int i = 0; i < 3; i++) {
            run("SELECT nextval('" + from + "')");
        }
        assertThat(run("SELECT currval('" + from + "')")).containsExactly("3");

        run("ALTER SEQUENCE " + from + " RENAME TO " + to);

        assertThat(run("SELECT currval('" + to + "')")).containsExactly("3");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void concurrentDrawsGetEveryNumberOnce(int group) throws Exception {
        List<String> both = List.of(nameIn(1), nameIn(group));
        run("CREATE SEQUENCE " + both.get(0));
        Queue<Long> drawn = new ConcurrentLinkedQueue<>();
        AtomicBoolean stop = new AtomicBoolean();
        ExecutorService threads = Executors.newFixedThreadPool(CALLERS);
        List<Future<Boolean>> callers = new ArrayList<>();
        try {
            for (int i = 0; i < CALLERS; i++) {
                callers.add(threads.submit(() -> draw(both, drawn, stop), true));
            }
            for (int i = 0; i < RENAMES; i++) {
                run("ALTER SEQUENCE " + both.get(i % 2) + " RENAME TO " + both.get(1 - i % 2));
                int count = drawn.size();
                await().pollInterval(Duration.ofMillis(5))
                        .atMost(LIMIT)
                        .until(() -> drawn.size() > count + CALLERS);
            }
        } finally {
            stop.set(true);
            threads.shutdown();
        }
        for (Future<Boolean> caller : callers) {
            caller.get();
        }
        assertThat(drawn.stream().sorted().toList())
                .isEqualTo(LongStream.rangeClosed(1, drawn.size()).boxed().toList());
    }

    /** Draws from whichever of the two names exists. */
    private void draw(List<String> both, Queue<Long> drawn, AtomicBoolean stop) {
        int current = 0;
        while (!stop.get()) {
            try (Connection own = node.connect("test")) {
                drawn.add(
                        Long.valueOf(
                                rows(own, "SELECT nextval('" + both.get(current) + "')").get(0)));
            } catch (SQLException e) {
                assertThat(e.getSQLState()).as(e.toString()).isEqualTo("42P01");
                current = 1 - current;
            }
        }
    }

    @Test
    void noCachedBlockIsServedUnderTheOldName() throws SQLException {
        String from = nameIn(1);
        String to = nameIn(2);
        run("CREATE SEQUENCE " + from + " CACHE 1000");
        long last = 0;
        for (int i = 0; i < 5; i++) {
            last = Long.parseLong(run("SELECT nextval('" + from + "')").get(0));
        }

        run("ALTER SEQUENCE " + from + " RENAME TO " + to);

        assertFails("SELECT nextval('" + from + "')", "42P01");
        assertThat(Long.parseLong(run("SELECT nextval('" + to + "')").get(0))).isGreaterThan(last);
    }

    @Test
    void aRetryGetsTheFirstAnswerAfterTheSchemaWasDropped() throws Exception {
        run("CREATE SCHEMA brief");
        run("CREATE SEQUENCE visitor");
        long registration = ((Registered) ask(new Register(0, UUID.randomUUID()))).registration();
        String sql = "ALTER SEQUENCE visitor SET SCHEMA brief";
        Execute first = new Execute(0, new Ticket(registration, 1, 1), "public", sql, List.of());
        assertThat(ask(first)).isInstanceOf(Result.class);
        run("ALTER SEQUENCE brief.visitor SET SCHEMA public");
        run("DROP SCHEMA brief");

        assertThat(ask(first)).isInstanceOf(Result.class);
        assertThat(ask(new Execute(0, new Ticket(registration, 2, 1), "public", sql, List.of())))
                .isInstanceOfSatisfying(
                        Failure.class,
                        failure -> assertThat(failure.sqlState()).isEqualTo("3F000"));
        assertThat(run("SELECT nextval('visitor')")).containsExactly("1");
    }

    private Frame ask(Frame request) throws Exception {
        CompletableFuture<Frame> reply = new CompletableFuture<>();
        node.ask(
                request,
                1,
                new Replies() {
                    @Override
                    public ClientInfo client() {
                        return new ClientInfo(2, SessionUser.nobody("anna"), "", "");
                    }

                    @Override
                    public void reply(int requestId, Frame frame) {
                        reply.complete(frame);
                    }
                });
        return reply.get();
    }

    /** What the catalog shows of a sequence, without its name. */
    private List<String> state(String name) throws SQLException {
        List<String> state = new ArrayList<>();
        state.addAll(run("SELECT * FROM pg_sequences WHERE sequencename = '" + name + "'"));
        state.addAll(run("SELECT comment FROM nextval.sequences WHERE name = '" + name + "'"));
        state.addAll(run("SHOW GRANTS ON SEQUENCE " + name));
        state.addAll(
                run(
                        "SELECT * FROM nextval.numbers WHERE sequence_name = '"
                                + name
                                + "' ORDER BY number"));
        return state.stream().map(row -> row.replace(name, "")).toList();
    }

    private String nameIn(int group) {
        while (true) {
            String name = "seq" + names++;
            if (Slots.owner(node.view().slots(), Slots.of("public", name)) == group) {
                return name;
            }
        }
    }

    private void assertFails(String sql, String sqlState) {
        assertThatThrownBy(() -> run(sql))
                .isInstanceOfSatisfying(
                        SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo(sqlState));
    }

    private List<String> run(String sql) throws SQLException {
        return rows(connection, sql);
    }

    private static List<String> rows(Connection session, String sql) throws SQLException {
        List<String> rows = new ArrayList<>();
        try (Statement statement = session.createStatement()) {
            ResultSet result = statement.execute(sql) ? statement.getResultSet() : null;
            while (result != null && result.next()) {
                StringJoiner row = new StringJoiner("|");
                for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
                    row.add(result.getString(i));
                }
                rows.add(row.toString());
            }
        }
        return rows;
    }
}
