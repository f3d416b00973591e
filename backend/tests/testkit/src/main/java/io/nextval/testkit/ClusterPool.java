package io.nextval.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;

import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * JUnit extension that leases a cluster of three processes to a test, and keeps it for the next
 * one. Each test gets an empty schema, which {@link TestCluster#url} names. It may kill and pause
 * nodes, but must leave their data, the cluster's members and its settings as they are.
 *
 * <p>After the test, the pool restarts the dead nodes and fails the test unless the cluster becomes
 * healthy. It discards the cluster of a failed test. Used by the test's thread.
 */
public final class ClusterPool implements BeforeEachCallback, AfterEachCallback {
    /** A leased node logs the calls that take longer. */
    public static final Duration SLOW_CALL = Duration.ofMillis(450);

    /** Settings that few tests need, and that disturb no other test. */
    private static final List<String> SHARED =
            List.of("--postgres=127.0.0.1:0", "--slow_call=" + SLOW_CALL.toMillis());

    private static final Duration RECOVERY_LIMIT = Duration.ofSeconds(60);

    private @Nullable ExtensionContext context;
    private @Nullable Kept leased;

    /**
     * What outlives a test. It holds one cluster at most, because an idle one takes a fifth of a
     * core. JUnit closes it after the last class of a run.
     */
    private static final class Kept implements AutoCloseable {
        private Clusters owner = new Clusters();
        private @Nullable TestCluster cluster;
        private List<String> settings = List.of();
        private int leases;

        TestCluster lease(List<String> wanted) throws SQLException {
            if (cluster != null && !settings.equals(wanted)) {
                close();
            }
            if (cluster == null) {
                settings = wanted;
                cluster =
                        owner.start(
                                3,
                                Stream.concat(SHARED.stream(), wanted.stream())
                                        .toArray(String[]::new));
            }
            cluster.awaitLeadersWhereTheyBelong();
            String schema = "lease" + ++leases;
            Sql.execute(cluster.url(), "CREATE SCHEMA " + schema);
            cluster.useSchema(schema);
            cluster.nodes().forEach(NodeProcess::forgetErrors);
            return cluster;
        }

        void takeBack() throws SQLException {
            TestCluster used = Objects.requireNonNull(cluster);
            used.heal();
            String schema = used.schema();
            used.useSchema("public");
            Sql.execute(used.url(), "DROP SCHEMA " + schema + " CASCADE");
            await("the returned cluster is healthy")
                    .atMost(RECOVERY_LIMIT)
                    .pollDelay(Duration.ZERO)
                    .untilAsserted(
                            () ->
                                    assertThat(
                                                    Sql.rows(
                                                            used.url(),
                                                            "SELECT * FROM nextval.problems"))
                                            .isEmpty());
        }

        void discard(@Nullable String failedTest) {
            owner.end(failedTest);
            owner = new Clusters();
            cluster = null;
        }

        @Override
        public void close() {
            discard(null);
        }
    }

    /**
     * The cluster for this test, with each group led by its own node. Tests with equal settings
     * share one.
     *
     * @param settings as for {@link Clusters#start}
     */
    public TestCluster lease(String... settings) throws SQLException {
        if (leased != null) {
            throw new IllegalStateException("a test can lease only one cluster");
        }
        ExtensionContext test =
                Objects.requireNonNull(context, "register the pool as an extension");
        Kept kept =
                test.getRoot()
                        .getStore(Namespace.create(ClusterPool.class))
                        .getOrComputeIfAbsent(Kept.class, type -> new Kept(), Kept.class);
        leased = kept;
        return kept.lease(Clusters.withTiming(List.of(settings), Clusters.hasShortWaits(test)));
    }

    @Override
    public void beforeEach(ExtensionContext test) {
        context = test;
    }

    @Override
    public void afterEach(ExtensionContext test) throws SQLException {
        Kept kept = leased;
        leased = null;
        if (kept == null) {
            return;
        }
        boolean healthy = false;
        try {
            if (test.getExecutionException().isEmpty()) {
                kept.takeBack();
                healthy = true;
            }
        } finally {
            if (!healthy) {
                kept.discard(test.getDisplayName());
            }
        }
    }
}
