package io.nextval.numberer;

import static io.nextval.numberer.Lab.SEQUENCE;
import static io.nextval.numberer.Lab.awaitStates;
import static io.nextval.numberer.Lab.cluster;
import static io.nextval.numberer.Lab.execute;
import static io.nextval.numberer.Lab.number;
import static io.nextval.numberer.PostgresServers.url;
import static io.nextval.testkit.Sql.rows;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;

import io.nextval.jdbc.DocumentNumberer;
import io.nextval.postgres.PostgresServer;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * An application keeps running at one address while its PostgreSQL gets Pgpool-II with a lagging
 * standby, is upgraded, and fails over to a standby that lacks some commits.
 */
@Timeout(300)
@Tag("nightly")
final class PostgresDrillIT {
    @RegisterExtension final Lab lab = new Lab();

    /** The numbers with which each document was announced. */
    private final Map<String, Set<String>> sent = new ConcurrentHashMap<>();

    private final List<DocumentNumberer> instances = new ArrayList<>();
    private final int address = PostgresServer.freePort();
    private int documents;

    @Test
    void noNumberIsLostOrRepeated(@TempDir Path directory) throws Exception {
        cluster(SEQUENCE);
        int primary = PostgresServer.freePort();
        int standby = PostgresServer.freePort();
        try (PostgresServers servers = new PostgresServers(directory)) {
            servers.create("first");
            servers.start("first", primary, "");
            execute(
                    url(primary),
                    "CREATE TABLE invoice (id bigint PRIMARY KEY, document text, code text UNIQUE, "
                            + Lab.KEY
                            + ")");
            servers.startStandby("behind", primary, standby, " -c recovery_min_apply_delay=2s");
            servers.startPgpool(address, primary, standby);
            assertThat(rows(url(address), "SELECT current_setting('port')"))
                    .containsExactly(String.valueOf(standby));
            startInstance();
            issue(1, 100);
            awaitStates("settled|100");

            Stream.of("pgpool", "behind", "first").forEach(servers::stop);
            servers.upgrade("first", "upgraded");
            servers.start("upgraded", address, "");
            startInstance();
            execute(
                    url(address),
                    "INSERT INTO invoice SELECT i, 'imported ' || i FROM generate_series(101, 300) i");
            awaitStates("settled|300");
            assertThat(lab.logged).noneMatch(line -> line.contains("is held"));

            failOver(servers, standby);
            instances.forEach(DocumentNumberer::close);
        }
        assertThat(sent)
                .hasSize(300 + 1 + 4 + 2 + 1)
                .allSatisfy((document, numbers) -> assertThat(numbers).as(document).hasSize(1));
        assertThat(sent.values().stream().flatMap(Set::stream)).doesNotHaveDuplicates();
    }

    /** The standby has row 301 without its number, and lacks the rows 302 to 305. */
    private void failOver(PostgresServers servers, int standby) throws Exception {
        cluster("ALTER SEQUENCE inv QUOTA ACCOUNTS 300");
        execute(url(address), "INSERT INTO invoice VALUES (301, 'unnumbered on the standby')");
        servers.startStandby("promoted", address, standby, "");
        servers.stop("promoted");
        cluster("ALTER SEQUENCE inv QUOTA ACCOUNTS DEFAULT");
        awaitStates("settled|301");
        issue(302, 305);
        awaitStates("settled|305");
        servers.stop("upgraded");
        servers.start("promoted", address, "");
        servers.run("pg_ctl promote -w -D promoted");

        execute(url(address), "INSERT INTO invoice VALUES (302, 'new 302'), (303, 'new 303')");
        awaitStates("settled|307");
        issue(306, 306);
        awaitStates("settled|308");
        assertThat(rows(url(address), "SELECT code FROM invoice WHERE id > 300 ORDER BY id"))
                .containsExactly("INV-301", "INV-306", "INV-307", "INV-308");
    }

    private void startInstance() throws SQLException {
        HikariDataSource pool = lab.pool(url(address));
        pool.setConnectionTimeout(1_000);
        instances.add(
                lab.start(
                        DocumentNumberer.of(pool, "invoice", "id", "code")
                                .searchInterval(Duration.ofSeconds(1))
                                .listener(
                                        row -> {
                                            String document =
                                                    rows(
                                                                    url(address),
                                                                    "SELECT document FROM invoice WHERE id = "
                                                                            + row.id()
                                                                            + " FOR SHARE")
                                                            .get(0);
                                            sent.computeIfAbsent(
                                                            document,
                                                            first -> ConcurrentHashMap.newKeySet())
                                                    .add(row.number());
                                        })));
    }

    private void issue(int from, int to) throws SQLException {
        for (int id = from; id <= to; id++) {
            execute(
                    url(address),
                    "INSERT INTO invoice VALUES (" + id + ", 'order " + ++documents + "')");
            number(instances.get(id % instances.size()), id);
        }
    }
}
