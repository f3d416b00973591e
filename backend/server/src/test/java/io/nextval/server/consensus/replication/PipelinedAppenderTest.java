package io.nextval.server.consensus.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.server.consensus.transport.PlayedFollower;

import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Runs the scenarios in {@code appender.txt} with a real leader, over real connections to scripted
 * followers. A scenario ends at the first line whose outcome differs.
 */
@Timeout(60)
@Tag("thorough")
final class PipelinedAppenderTest {
    private static final Duration LIMIT = Duration.ofSeconds(10);
    private static final int PATIENT_MILLIS = 60_000;
    private static final List<CompletableFuture<Void>> ends = new ArrayList<>();

    /**
     * @param lines each has an action and, optionally after a bar, the appender's expected progress
     */
    record Story(String title, int timeoutMillis, List<String> lines) {
        @Override
        public String toString() {
            return title;
        }
    }

    @TempDir static Path directory;

    static List<Story> stories() throws IOException {
        try (InputStream in = PipelinedAppenderTest.class.getResourceAsStream("appender.txt")) {
            byte[] text = Objects.requireNonNull(in).readAllBytes();
            List<Story> stories = new ArrayList<>();
            for (String story : new String(text, StandardCharsets.UTF_8).split("(?m)^== ", -1)) {
                List<String> lines = story.lines().filter(line -> !line.isBlank()).toList();
                if (!story.startsWith("#")) {
                    stories.add(story(lines));
                }
            }
            return stories;
        }
    }

    private static Story story(List<String> lines) {
        Matcher waits =
                Pattern.compile("leader waits (\\d+) ms for an answer").matcher(lines.get(1));
        return waits.matches()
                ? new Story(
                        lines.get(0),
                        Integer.parseInt(waits.group(1)),
                        lines.subList(2, lines.size()))
                : new Story(lines.get(0), PATIENT_MILLIS, lines.subList(1, lines.size()));
    }

    @ParameterizedTest
    @MethodSource("stories")
    void followsTheScenario(Story story) throws Exception {
        PlayedFollower n2 = new PlayedFollower();
        PlayedFollower n3 = new PlayedFollower();
        Path own = Files.createTempDirectory(directory, "n1");
        LiveLeader leader = new LiveLeader(own, story.timeoutMillis, n2.port(), n3.port());
        try {
            // n3's reply commits the leader's first entry, so n3 is not spare.
            n3.next();
            n3.confirm(0);
            leader.awaitReady();
            n2.next();
            n2.confirm(0);
            String ready = "has 0, next 1, 0 under way";
            assertThat(progress(leader, "n2", ready)).isEqualTo(ready);

            List<String> happened = new ArrayList<>();
            for (String line : story.lines) {
                String came = tell(line, leader, line.startsWith("n2") ? n2 : n3);
                happened.add(came);
                if (!came.equals(line)) {
                    break;
                }
            }
            assertThat(String.join("\n", happened)).isEqualTo(String.join("\n", story.lines));
            assertThat(n3.hasNext()).as("n3 has an unexpected request").isFalse();
        } finally {
            ends.add(CompletableFuture.runAsync(() -> closeAll(leader, n2, n3)));
        }
    }

    private static void closeAll(Closeable... all) {
        try {
            for (Closeable each : all) {
                each.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A leader takes a second to close, so the next scenarios run meanwhile. */
    @AfterAll
    static void end() {
        CompletableFuture.allOf(ends.toArray(CompletableFuture[]::new)).join();
    }

    /** Runs a line, and returns it with the actual outcome. */
    private static String tell(String line, LiveLeader leader, PlayedFollower follower)
            throws Exception {
        int bar = line.indexOf('|');
        if (bar < 0) {
            return play(line, leader, follower);
        }
        String came = play(line.substring(0, bar).strip(), leader, follower);
        String expected = line.substring(bar + 1).strip();
        return "%-44s| %s".formatted(came, progress(leader, "n3", expected));
    }

    /** Waits for the expected progress and returns it; after a timeout, returns the actual one. */
    private static String progress(LiveLeader leader, String follower, String expected) {
        try {
            await().atMost(LIMIT)
                    .pollInterval(Duration.ofMillis(1))
                    .until(() -> leader.progress(follower).equals(expected));
            return expected;
        } catch (ConditionTimeoutException e) {
            return leader.progress(follower);
        }
    }

    /** Performs a line's action, and returns a line that describes what actually happened. */
    private static String play(String line, LiveLeader leader, PlayedFollower follower)
            throws Exception {
        String name = line.substring(0, 2);
        long[] n =
                Pattern.compile("\\b\\d+")
                        .matcher(line)
                        .results()
                        .mapToLong(number -> Long.parseLong(number.group()))
                        .toArray();
        switch (line.replaceAll("\\b\\d+", "#")) {
            case "leader writes #", "leader writes # to #" -> leader.writeTo(n[n.length - 1]);
            case "leader has committed #" -> leader.awaitCommitted(n[0]);
            case "leader keeps only a snapshot up to #" -> leader.snapshot();
            case "n2 has #", "n3 has #" -> follower.confirm(n[0]);
            case "n3 refuses #, wants #, committed #" -> follower.refuse(n[0], n[1], n[2]);
            case "n3 hangs up" -> follower.hangUp();
            case "n2 gets # to # one by one", "n3 gets # to # one by one" -> {
                for (long entry = n[0]; entry <= n[1]; entry++) {
                    String next = follower.next();
                    if (!next.equals(entry + " after " + (entry - 1))) {
                        return name + " gets " + next;
                    }
                }
            }
            default -> {
                assertThat(line).contains(" gets ");
                return name + " gets " + follower.next();
            }
        }
        return line;
    }
}
