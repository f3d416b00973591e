package io.nextval.server.cli;

import static org.assertj.core.api.Assertions.assertThat;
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
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** {@code nextval bench} as its users run it; no assertion depends on its speed. */
@Timeout(600)
@Tag("thorough")
final class BenchFaultIT {
    private static final Pattern HEADER =
            Pattern.compile("threads +sequences +when +database +values/s +p50 ms +p99 ms +max ms");

    /** Rate, p50, p99 and max of two threads with two sequences when warm. */
    private static final Pattern FIGURES =
            Pattern.compile(
                    "\\n +2 +2 +warm +nextval +([\\d,]+) +(\\d+\\.\\d{3}) +(\\d+\\.\\d{3})"
                            + " +(\\d+\\.\\d{3})\\R");

    private static final Pattern VERDICT =
            Pattern.compile("nextval: ([\\d,]+) values, 0 duplicates, 0 gaps\\R");

    private static final String KINDS = "--kinds --threads 2 --warmup 0 --first 0 --seconds 1";

    @RegisterExtension final Clusters clusters = new Clusters();

    @TempDir private Path directory = Path.of("");

    @Test
    void printsRateAndLatencyAndThatEveryValueCameOnce() throws Exception {
        String options = "--nodes 1 --threads 2 --warmup 0 --first 1 --seconds 1";
        try (NextvalCommand bench = bench(options + " --sequences 1,2 --rows 3")) {
            assertThat(bench.awaitExit()).as("%s%s", bench.out(), bench.err()).isZero();
            assertThat(bench.out()).containsPattern(HEADER);
            MatchResult figures = only(FIGURES, bench.out());
            assertThat(number(figures, 1)).isPositive();
            assertThat(number(figures, 2)).isPositive().isLessThanOrEqualTo(number(figures, 3));
            assertThat(number(figures, 3)).isLessThanOrEqualTo(number(figures, 4));
            assertThat(number(only(VERDICT, bench.out()), 1)).isPositive();
        }
    }

    @Test
    @Tag("nightly")
    void measuresKeysAndPrintsGroupsAndCallsPerEntry() throws Exception {
        try (NextvalCommand bench =
                bench("--nodes 1 --threads 2 --warmup 1 --first 0 --seconds 2 --keys")) {
            assertThat(bench.awaitExit()).as("%s%s", bench.out(), bench.err()).isZero();
            assertThat(bench.out())
                    .contains(", 1 sequencer group")
                    .containsPattern("number_for has [12]\\.\\d calls per log entry")
                    .containsPattern("number_for: [\\d,]+ values, 0 duplicates, 0 gaps");
        }
    }

    @Test
    @Tag("nightly")
    void measuresAllKindsOnItsOwnNewCluster() throws Exception {
        try (NextvalCommand bench = bench(KINDS)) {
            assertThat(bench.awaitExit()).as("%s%s", bench.out(), bench.err()).isZero();
            assertThat(bench.out())
                    .containsPattern("ordered: [1-9][\\d,]* values, 0 duplicates")
                    .containsPattern("cached: [1-9][\\d,]* values, 0 duplicates");
        }
    }

    @Test
    @Tag("nightly")
    void omitsTheOrderedKindOnAClusterThatLacksIt() throws Exception {
        Optional<Distribution> released = Distribution.released();
        assumeTrue(released.isPresent(), "no released version in -Dnextval.released");
        TestCluster cluster = clusters.prepare(1);
        cluster.install(released.get(), cluster.nodes().get(0));
        cluster.restartAll();
        try (NextvalCommand bench = bench(cluster.url() + " " + KINDS)) {
            assertThat(bench.awaitExit()).as("%s%s", bench.out(), bench.err()).isZero();
            assertThat(bench.err()).contains("cannot create ordered sequences yet");
            assertThat(bench.out()).contains("strict: ", "cached: ").doesNotContain("ordered");
        }
        assertThat(Sql.rows(cluster.url(), "SELECT name FROM nextval.sequences")).isEmpty();
    }

    @Test
    @Tag("nightly")
    void reportsAnInvalidValueAndStartsNothing() throws Exception {
        try (NextvalCommand bench = bench("--threads 1,0")) {
            assertThat(bench.awaitExit()).isEqualTo(2);
            assertThat(bench.err())
                    .contains("bad value '0' for --threads; allowed: 1 to 10000")
                    .doesNotContain("Starting", "\tat ");
        }
        try (NextvalCommand bench = bench("--second 5")) {
            assertThat(bench.awaitExit()).isEqualTo(2);
            assertThat(bench.err()).contains("--second").doesNotContain("Starting", "\tat ");
        }
    }

    private NextvalCommand bench(String options) throws Exception {
        return NextvalCommand.start(directory, Map.of(), ("bench " + options).split(" ", -1));
    }

    private static MatchResult only(Pattern pattern, String text) {
        var found = pattern.matcher(text).results().toList();
        assertThat(found).as("%s in %s", pattern, text).hasSize(1);
        return found.get(0);
    }

    private static double number(MatchResult match, int group) {
        return Double.parseDouble(match.group(group).replace(",", ""));
    }
}
