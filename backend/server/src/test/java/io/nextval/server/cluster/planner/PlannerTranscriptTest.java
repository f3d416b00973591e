package io.nextval.server.cluster.planner;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Runs the planner's {@link Transcript}s. With {@code -Dnextval.golden.write=true} the actions are
 * written into the files, to be reviewed as a diff.
 */
@Timeout(60)
final class PlannerTranscriptTest {
    private static final Path DIRECTORY = Path.of("src/test/resources/planner");

    static List<Path> transcripts() throws IOException {
        try (Stream<Path> files = Files.list(DIRECTORY)) {
            return files.sorted().toList();
        }
    }

    @ParameterizedTest
    @MethodSource("transcripts")
    void plansTheActionsInTheTranscript(Path file) throws IOException {
        String actual = Transcript.run(Files.readAllLines(file));
        if (Boolean.getBoolean("nextval.golden.write")) {
            Files.writeString(file, actual);
        }
        assertThat(file).as("-Dnextval.golden.write=true rewrites the file").hasContent(actual);
    }
}
