package io.nextval.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.client.calls.ScriptedNode.Drop;
import io.nextval.client.calls.ScriptedNode.Obey;
import io.nextval.wire.Execute;
import io.nextval.wire.Next;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/** What holds for the statements of one text while nodes are slow or fail. */
@Timeout(60)
final class SeveralStatementsTest {
    private static final String THREE_DRAWS =
            "select nextval('a'); select nextval('b'); select nextval('a')";

    private final SqlProbe sql = new SqlProbe();

    @AfterEach
    void close() throws SQLException {
        sql.close();
    }

    @Test
    void drawEachNumberOnceWhenAReplyIsLost() throws SQLException {
        sql.cells("select nextval('a')");
        AtomicInteger draws = new AtomicInteger();
        sql.cluster
                .node(0)
                .script(
                        request ->
                                request instanceof Next && draws.getAndIncrement() == 0
                                        ? new Drop(true)
                                        : new Obey());
        assertThat(sql.statement.execute(THREE_DRAWS)).isTrue();
        assertThat(numbers()).containsExactly(2L, 1L, 3L);
        assertThat(sql.cluster.last("a")).isEqualTo(3);
    }

    @Test
    @Tag("thorough")
    void haveOneQueryTimeoutTogether() throws SQLException {
        sql.cells("select nextval('a')");
        sql.cells("select nextval('b')");
        sql.cluster
                .node(0)
                .script(
                        request -> {
                            if (request instanceof Next) {
                                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1_200));
                            }
                            return new Obey();
                        });
        sql.statement.setQueryTimeout(2);
        sql.assertFails("57014", THREE_DRAWS)
                .hasMessageStartingWith("canceling statement due to statement timeout")
                .hasMessageContaining("the statement before it was executed");
        assertThat(sql.cluster.last("a")).isEqualTo(2);
    }

    @Test
    void stopAfterACancellation() throws SQLException {
        sql.cluster
                .node(0)
                .script(
                        request -> {
                            if (request instanceof Execute) {
                                cancel();
                            }
                            return new Obey();
                        });
        sql.assertFails("57014", "create sequence c; create sequence d");
        assertThat(sql.cluster.node(0).requests(Execute.class)).hasSize(1);
    }

    /**
     * A connection's own time is for one statement, so that a long script does not run out of it.
     */
    @Test
    @Tag("thorough")
    void haveTheNetworkTimeoutEach() throws SQLException {
        sql.connection.setNetworkTimeout(Runnable::run, 1_000);
        sql.cells("select nextval('a')");
        sql.cells("select nextval('b')");
        sql.cluster
                .node(0)
                .script(
                        request -> {
                            if (request instanceof Next) {
                                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(500));
                            }
                            return new Obey();
                        });
        assertThat(sql.statement.execute(THREE_DRAWS)).isTrue();
        assertThat(numbers()).containsExactly(2L, 2L, 3L);
    }

    private void cancel() {
        try {
            sql.statement.cancel();
        } catch (SQLException e) {
            throw new AssertionError(e);
        }
    }

    private List<Long> numbers() throws SQLException {
        List<Long> numbers = new ArrayList<>();
        do {
            ResultSet rows = sql.statement.getResultSet();
            while (rows.next()) {
                numbers.add(rows.getLong(1));
            }
        } while (sql.statement.getMoreResults(Statement.CLOSE_CURRENT_RESULT));
        return numbers;
    }
}
