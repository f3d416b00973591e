package io.nextval.server.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.nextval.testkit.Clusters;
import io.nextval.testkit.Distribution;
import io.nextval.testkit.Sql;
import io.nextval.testkit.TestCluster;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Loads dumps with and without summaries into the last release that has none. */
@Timeout(180)
@Tag("thorough")
@Tag("nightly")
final class SummarizedReleaseFaultIT {
    private static final String SOURCE = "jdbc:nextval:mem:SummarizedReleaseFaultIT";

    @RegisterExtension final Clusters clusters = new Clusters();

    @TempDir private Path directory = Path.of("");

    @Test
    void theReleaseLoadsWholeAccountsAndRefusesSummaries() throws Exception {
        Optional<Distribution> release = Distribution.releaseWithoutSummaries();
        assumeTrue(release.isPresent(), "no released version in -Dnextval.released");
        TestCluster cluster = clusters.prepare(1);
        cluster.nodes().forEach(node -> cluster.install(release.get(), node));
        cluster.restartAll();
        String old = cluster.url();
        String dump = directory.resolve("dump.sql").toString();
        StoredState.run(
                SOURCE,
                "CREATE SEQUENCE s WITH ACCOUNTS KEEP KEYS '1 second'",
                "SELECT number_for('s', 'order')",
                "SELECT settle('s', 1)");
        StoredState.run(old, "CREATE SEQUENCE ready WITH ACCOUNTS PROTECTED");

        Run.of("dump", SOURCE, "-o", dump, "--margin=0").done();
        Run.of("sql", old, "-q", "-f", dump).done();
        assertThat(Sql.rows(old, "SELECT number_for('s', 'order')")).containsExactly("1");
        assertThat(Run.of("dump", old).done().out()).contains("ADD ACCOUNTS");
        Sql.execute(old, "DROP SEQUENCE s");

        Sql.execute(SOURCE, "ALTER SEQUENCE s SUMMARIZE AFTER '1 second'");
        await().atMost(Duration.ofSeconds(60))
                .until(
                        () ->
                                Sql.rows(SOURCE, "SELECT state FROM nextval.numbers")
                                        .equals(List.of("summarized")));
        assertRefused(dump, old, "the cluster runs an older release than this command; upgrade it");

        Sql.execute(SOURCE, "ALTER SEQUENCE s NO SUMMARIZE");
        // The second import finds the sequence that the first has left LOADING.
        for (int i = 0; i < 2; i++) {
            assertRefused(dump, old, "releases before 0.5.0 cannot store; upgrade all nodes");
            assertThat(Sql.failure(old, "SELECT nextval('s')").getSQLState()).isEqualTo("55000");
        }
        Sql.execute(SOURCE, "DROP SEQUENCE s");
    }

    private static void assertRefused(String dump, String target, String message) {
        Run.of("dump", SOURCE, "-o", dump, "--margin=0").done();
        Run run = Run.of("import", "--from", dump, "--to", target);
        assertThat(run.exitCode()).as(run.out() + run.err()).isOne();
        assertThat((run.out() + run.err()).replaceAll("\\s+", " ")).contains(message);
    }
}
