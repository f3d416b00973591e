package io.nextval.integrations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;

import io.nextval.routing.url.GlobalSequences;
import io.nextval.testkit.Clusters;
import io.nextval.testkit.NodeProcess;
import io.nextval.testkit.TestCluster;

import org.hibernate.SessionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;

/** The cluster falls silent after it has passed the probe of an application's start. */
@Timeout(240)
@Tag("thorough")
@Tag("nightly")
final class LateOutageFaultIT {
    @RegisterExtension static final Postgres POSTGRES = new Postgres("late_outage");
    @RegisterExtension final Clusters clusters = new Clusters();

    private final AtomicBoolean paused = new AtomicBoolean();

    @Test
    void hibernateStartsWithoutWaitingForItsQueryOfTheSequences() throws Exception {
        TestCluster cluster = clusters.start(1);
        NodeProcess node = cluster.nodes().get(0);
        String hosts = cluster.url().replace("jdbc:nextval://", "").replace("/public", "");
        try (HikariDataSource pool =
                new HikariDataSource() {
                    @Override
                    public Connection getConnection() throws SQLException {
                        return pausing(super.getConnection(), node);
                    }
                }) {
            pool.setJdbcUrl(POSTGRES.wrappedUrl(hosts, "ticket_*"));
            long start = System.nanoTime();
            try (SessionFactory factory = Hibernate.boot(pool, "update", Ticket.class)) {
                assertThat(paused).isTrue();
                assertThat(factory.isOpen()).isTrue();
                assertThat(Duration.ofNanos(System.nanoTime() - start))
                        .isLessThan(Duration.ofSeconds(50));
            } finally {
                node.resume();
            }
        }
    }

    /** Lets a probe succeed when Hibernate is about to list the sequences, and pauses the node. */
    private Connection pausing(Connection real, NodeProcess node) {
        return (Connection)
                Proxy.newProxyInstance(
                        getClass().getClassLoader(),
                        new Class<?>[] {Connection.class},
                        (proxy, method, args) -> {
                            if (method.getName().endsWith("Statement")
                                    && isListingSequences()
                                    && !paused.getAndSet(true)) {
                                GlobalSequences global = real.unwrap(GlobalSequences.class);
                                await().atMost(Duration.ofSeconds(60))
                                        .until(() -> global.outage() == null);
                                node.pause();
                            }
                            try {
                                return method.invoke(real, args);
                            } catch (InvocationTargetException e) {
                                throw e.getCause();
                            }
                        });
    }

    private static boolean isListingSequences() {
        return StackWalker.getInstance()
                .walk(
                        frames ->
                                frames.anyMatch(
                                        each ->
                                                each.getClassName()
                                                        .contains("SequenceInformationExtractor")));
    }
}
