package io.nextval.numberer;

import static io.nextval.numberer.Lab.execute;
import static io.nextval.numberer.PostgresServers.url;
import static io.nextval.testkit.Sql.rows;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.numbering.SequenceName;
import io.nextval.numbering.sql.SqlTable;
import io.nextval.numbering.sql.database.Connections;
import io.nextval.numbering.sql.database.Connections.Work;
import io.nextval.numbering.sql.database.JdbcColumns;
import io.nextval.postgres.PostgresServer;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

import javax.sql.DataSource;

/** The search of PostgreSQL beside a standby that never sees the waiting row. */
@Tag("nightly")
@Timeout(120)
final class StandbySearchIT {
    @RegisterExtension final Lab lab = new Lab();

    @Test
    void aStandbyNeverAnswersTheSearch(@TempDir Path directory) throws Exception {
        int primary = PostgresServer.freePort();
        int standby = PostgresServer.freePort();
        int pgpool = PostgresServer.freePort();
        try (PostgresServers servers = new PostgresServers(directory)) {
            servers.create("first");
            servers.start("first", primary, "");
            execute(url(primary), "CREATE TABLE invoice (id bigint PRIMARY KEY, code text)");
            servers.startStandby("behind", primary, standby, " -c recovery_min_apply_delay=1h");
            servers.startPgpool(pgpool, primary, standby);
            execute(url(primary), "INSERT INTO invoice VALUES (1)");
            assertThat(rows(url(pgpool), "SELECT id FROM invoice")).isEmpty();

            List<String> sent = new ArrayList<>();
            SqlTable pooled = table(Connections.of(lab.pool(url(pgpool))));
            assertThat(pooled.due(9)).hasSize(1);

            // A proxy that sends only transactions to the primary.
            DataSource reads = lab.pool(url(standby));
            SqlTable split = table(splitting(lab.pool(url(primary)), reads, sent));
            assertThat(split.due(9)).hasSize(1);
            assertThat(split.due(9)).hasSize(1);
            assertThat(sent).filteredOn(sql -> sql.contains("ORDER BY")).hasSize(1);
        }
    }

    private static SqlTable table(Connections connections) throws SQLException {
        return new SqlTable(
                connections,
                new JdbcColumns(
                                "invoice", "id", null, "code", null, null, null, false, null,
                                "1 = 1", "1 = 1", null, null)
                        .describe(connections, new SequenceName("", "inv")),
                sequence -> "");
    }

    /** Notes the statements that it prepares on the standby. */
    private static Connections splitting(
            DataSource primary, DataSource standby, List<String> sent) {
        return new Connections() {
            @Override
            public <T> T lend(Work<T> work) throws SQLException {
                try (Connection writes = primary.getConnection();
                        Connection reads = standby.getConnection()) {
                    InvocationHandler handler =
                            (proxy, method, arguments) -> {
                                if (method.getName().equals("prepareStatement")
                                        && writes.getAutoCommit()) {
                                    sent.add((String) arguments[0]);
                                    return method.invoke(reads, arguments);
                                }
                                return method.invoke(writes, arguments);
                            };
                    return work.with(
                            (Connection)
                                    Proxy.newProxyInstance(
                                            getClass().getClassLoader(),
                                            new Class<?>[] {Connection.class},
                                            handler));
                }
            }
        };
    }
}
