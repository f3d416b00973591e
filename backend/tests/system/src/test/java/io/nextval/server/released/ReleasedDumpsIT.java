package io.nextval.server.released;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.cli.backup.Run;
import io.nextval.testkit.ReleasedData;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The dump of every release loads whole, by each command that loads dumps. */
@Timeout(120)
@Tag("thorough")
final class ReleasedDumpsIT {
    /** How many values each of these dumps skips. */
    private static final long MARGIN = 1000;

    private static final String RANGED = "customer_id_seq";

    /** The early build of 0.1.0 has no dump. */
    static Stream<ReleasedData> releases() {
        return ReleasedData.all().stream().filter(each -> !each.version().equals("0.1.0-early"));
    }

    @ParameterizedTest
    @MethodSource("releases")
    void runsAsAScript(ReleasedData release) throws Exception {
        String url = "jdbc:nextval:mem:script-" + release;
        Run script = Run.of("sql", url, "-q", "-f", release.dump().toString());
        if (hasRanges(release)) {
            assertThat(script.exitCode()).isNotZero();
            assertThat(script.err()).contains(RANGED, "nextval restore", "nothing was loaded");
            restore(release, url);
        } else {
            script.done();
        }
        assertLoaded(release, url);
    }

    @ParameterizedTest
    @MethodSource("releases")
    void isImported(ReleasedData release) throws Exception {
        String url = "jdbc:nextval:mem:import-" + release;
        if (hasRanges(release)) {
            restore(release, url, "--include=" + RANGED);
            // From 0.9.0 on, an import asks for the margin of numbers that are not ids.
            Run.of("import", "--from=" + release.dump(), "--to", url, "--margin=1").done();
        } else {
            Run.of("import", "--from=" + release.dump(), "--to", url).done();
        }
        assertLoaded(release, url);
    }

    @ParameterizedTest
    @MethodSource("releases")
    void isRestored(ReleasedData release) throws Exception {
        String url = "jdbc:nextval:mem:restore-" + release;
        restore(release, url);
        assertLoaded(release, url);
    }

    /** Only a restore loads a sequence with ranges, in the release that wrote the dump too. */
    private static boolean hasRanges(ReleasedData release) {
        return release.has("shop.ids");
    }

    private static void restore(ReleasedData release, String url, String... options) {
        List<String> arguments =
                new ArrayList<>(
                        List.of(
                                "restore",
                                url,
                                "--dump=" + release.dump(),
                                "--margin=*=" + MARGIN));
        if (hasRanges(release)) {
            arguments.add("--margin=" + RANGED + "=20000000");
        }
        arguments.addAll(List.of(options));
        Run.of(arguments.toArray(String[]::new)).done();
    }

    private static void assertLoaded(ReleasedData release, String url)
            throws IOException, SQLException {
        Contents contents = Contents.read(release, "cluster.txt");
        contents.assertFacts(url, "not in the dump");
        for (Contents.Position position : contents.positions()) {
            // A sequence of ids gets a greater margin, which depends on the age of the dump.
            assertThat(position.draw(url))
                    .as(position.arguments())
                    .isGreaterThanOrEqualTo(position.next() + MARGIN * position.increment());
        }
    }
}
