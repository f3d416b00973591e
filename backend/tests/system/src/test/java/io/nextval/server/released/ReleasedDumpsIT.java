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
import java.util.stream.Stream;

/** The dump of every release loads whole, by each command that loads dumps. */
@Timeout(120)
@Tag("thorough")
final class ReleasedDumpsIT {
    /** How many values each of these dumps skips. */
    private static final long MARGIN = 1000;

    /** The early build of 0.1.0 has no dump. */
    static Stream<ReleasedData> releases() {
        return ReleasedData.all().stream().filter(each -> !each.version().equals("0.1.0-early"));
    }

    @ParameterizedTest
    @MethodSource("releases")
    void runsAsAScript(ReleasedData release) throws Exception {
        String url = "jdbc:nextval:mem:script-" + release;
        Run.of("sql", url, "-q", "-f", release.dump().toString()).done();
        assertLoaded(release, url);
    }

    @ParameterizedTest
    @MethodSource("releases")
    void isImported(ReleasedData release) throws Exception {
        String url = "jdbc:nextval:mem:import-" + release;
        Run.of("import", "--from", release.dump().toString(), "--to", url).done();
        assertLoaded(release, url);
    }

    @ParameterizedTest
    @MethodSource("releases")
    void isRestored(ReleasedData release) throws Exception {
        String url = "jdbc:nextval:mem:restore-" + release;
        Run.of("restore", url, "--dump=" + release.dump(), "--margin=*=" + MARGIN).done();
        assertLoaded(release, url);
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
