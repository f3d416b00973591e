package io.nextval.server.execution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.server.config.ServerLimits;
import io.nextval.server.endpoint.binary.ClientInfo;
import io.nextval.server.endpoint.binary.Replies;
import io.nextval.server.security.auth.SessionUser;
import io.nextval.wire.Compile;
import io.nextval.wire.Execute;
import io.nextval.wire.Failure;
import io.nextval.wire.Frame;
import io.nextval.wire.Retry;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntFunction;

/** More statements than the threads that parse, plan and run them can take. */
@Timeout(240)
@Tag("thorough")
@Tag("nightly")
class WaitingStatementsIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    /** Takes much longer to parse than to send. */
    private static final String LONG = "SELECT nextval('s'), " + " ".repeat(40_000);

    /** Takes much longer to run than to send. */
    private static final String SLOW =
            "SELECT count(*) FROM information_schema.columns a, information_schema.columns b";

    private static final Execute EXECUTE = new Execute(-1, null, "public", SLOW, List.of());

    /** Takes much longer to plan than to parse. */
    private static final String WIDE =
            "SELECT * FROM information_schema.columns a, information_schema.columns b,"
                    + " information_schema.columns c, information_schema.columns d WHERE a.table_name"
                    + " = b.table_name AND b.table_name = c.table_name AND 0 < ";

    @TempDir private Path directory = Path.of("");
    private final Map<Integer, Frame> answers = new ConcurrentHashMap<>();
    private final Replies replies =
            new Replies() {
                @Override
                public void reply(int requestId, Frame frame) {
                    answers.put(requestId, frame);
                }

                @Override
                public ClientInfo client() {
                    return new ClientInfo(3, SessionUser.nobody(""), "test", "127.0.0.1:1");
                }
            };

    /**
     * Sends all statements at once. Checks that each is answered, that at least {@code limit} are
     * accepted, that the rest are refused with the reason, and that the node then serves normally.
     */
    private void assertRefusesTooMany(
            int count, int limit, IntFunction<Frame> request, String reason) {
        try (LiveNode node = new LiveNode(directory)) {
            for (int i = 0; i < count; i++) {
                node.ask(request.apply(i), i, replies);
            }
            await().atMost(LIMIT).until(() -> answers.size() == count);
            List<Failure> refused =
                    answers.values().stream()
                            .filter(Failure.class::isInstance)
                            .map(Failure.class::cast)
                            .toList();
            assertThat(refused)
                    .isNotEmpty()
                    .allMatch(failure -> failure.sqlState().equals("53000"))
                    .allMatch(failure -> failure.retry() == Retry.SAFE)
                    .allMatch(failure -> failure.message().contains(reason));
            assertThat(count - refused.size()).isGreaterThanOrEqualTo(limit);
            node.ask(request.apply(-1), -1, replies);
            await().atMost(LIMIT).until(() -> answers.containsKey(-1));
            assertThat(answers.get(-1)).isNotInstanceOf(Failure.class);
        }
    }

    private static Frame compile(String sql) {
        return new Compile("public", sql, List.of());
    }

    @Test
    void refusesStatementsBeyondThoseThatMayWaitAndAnswersTheRest() {
        int limit = ServerLimits.STATEMENTS_WAITING.asInt();
        assertRefusesTooMany(4 * limit, limit, i -> compile(LONG + i), "waiting to be parsed");
    }

    @Test
    void refusesQueriesBeyondThoseThatMayRunAndAnswersTheRest() {
        int limit = ServerLimits.QUERIES_RUNNING.asInt();
        assertRefusesTooMany(8 * limit, limit, i -> EXECUTE, limit + " catalog queries");
    }

    @Test
    void refusesQueriesBeyondThoseThatMayWaitForTheirPlans() {
        int limit = ServerLimits.QUERIES_WAITING.asInt();
        assertRefusesTooMany(
                3 * limit, limit, i -> compile(WIDE + (i + 2)), "waiting to be planned");
    }
}
