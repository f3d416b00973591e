package io.nextval.server.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nextval.server.command.BatchCodec;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.model.History;
import io.nextval.server.state.model.ModelCluster;
import io.nextval.server.state.snapshot.SnapshotFormat;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.value.NoticeText;
import io.nextval.sql.error.SqlState;
import io.nextval.testkit.ReleasedData;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Replays the logs in each release's {@code answers.golden}. The answers and the snapshots must be
 * those of the release, refusals included. Before release 0.3.0, refusals had other words, and
 * snapshots of 0.1.0 other times, so only the SQLSTATE and the values of those answers are
 * compared. Every snapshot must load.
 */
@Timeout(120)
final class ReleasedAnswersTest {
    private static final String FILE = "answers.golden";
    private static final Pattern CONTROL = Pattern.compile("[\\x00-\\x1f]");

    static Stream<ReleasedData> releases() {
        return ReleasedData.all().stream().filter(release -> release.has(FILE));
    }

    @ParameterizedTest
    @MethodSource("releases")
    void aLogGetsTheAnswersOfItsRelease(ReleasedData release) throws Exception {
        List<String> lines = Files.readAllLines(release.file(FILE));

        replay(lines, !release.version().matches("0\\.[12]\\..*"));

        assertThat(lines).anyMatch(line -> line.startsWith("    Rejected"));
    }

    /** Also leaves the file for the next release in {@code target}. */
    @Test
    void theReplayNoticesAnotherAnswerAndAnotherState() throws Exception {
        List<String> lines = new ArrayList<>();
        for (int seed = 1; seed <= 20; seed++) {
            lines.addAll(transcript(seed));
        }
        Files.write(Path.of("target", FILE), lines);
        replay(lines, true);

        List<String> otherAnswer =
                lines.stream().map(line -> line.replace("first=1,", "first=2,")).toList();
        assertThatThrownBy(() -> replay(otherAnswer, true)).hasMessageContaining("first=2,");
        assertThatThrownBy(() -> replay(otherAnswer, false)).hasMessageContaining("first=2,");
        List<String> withoutEntries =
                lines.stream().filter(line -> line.matches("(log|snapshot) .*")).toList();
        assertThatThrownBy(() -> replay(withoutEntries, true))
                .hasMessageContaining("the replayed state");
    }

    /** Returns the lines of a generated log, with the answers of this version. */
    private static List<String> transcript(int seed) {
        List<String> lines = new ArrayList<>(List.of("", "log of seed " + seed));
        List<GroupState> groups = emptyGroups();
        Base64.Encoder base64 = Base64.getEncoder();
        for (ModelCluster.Entry entry :
                new History(seed, History.Kind.ALL, 2).run(60).cluster().log()) {
            String bytes = base64.encodeToString(BatchCodec.encode(entry.batch()));
            String command = oneLine(entry.batch().commands().get(0));
            lines.add("entry %d %s %.160s".formatted(entry.group(), bytes, command));
            lines.add("    " + oneLine(groups.get(entry.group()).apply(entry.batch()).get(0)));
        }
        for (int group = 0; group < groups.size(); group++) {
            byte[] snapshot = groups.get(group).snapshot();
            lines.add("snapshot " + group + " " + base64.encodeToString(snapshot));
        }
        return lines;
    }

    private static void replay(List<String> lines, boolean exact) throws NoSuchAlgorithmException {
        List<GroupState> groups = emptyGroups();
        for (int i = 0; i < lines.size(); i++) {
            String[] words = lines.get(i).split(" ", 4);
            String where = "line " + (i + 1);
            switch (words[0]) {
                case "log" -> groups = emptyGroups();
                case "entry" -> {
                    ByteBuffer entry = ByteBuffer.wrap(Base64.getDecoder().decode(words[2]));
                    Answer answer = group(groups, words).apply(BatchCodec.decode(entry)).get(0);
                    assertAnswer(where, answer, lines.get(i + 1).strip(), exact);
                }
                case "snapshot" -> {
                    byte[] stored = Base64.getDecoder().decode(words[2]);
                    byte[] loaded = GroupState.restore(stored).snapshot();
                    // Format 8 has log times in its accounts, which loading discards.
                    boolean undates = stored[Integer.BYTES] == SnapshotFormat.WITH_KEYS;
                    assertThat(GroupState.restore(loaded).snapshot())
                            .as("%s, the loaded state", where)
                            .isEqualTo(undates ? loaded : stored);
                    if (exact) {
                        assertThat(group(groups, words).snapshot())
                                .as("%s, the replayed state", where)
                                .isEqualTo(stored);
                    }
                }
                case "digest" -> {
                    byte[] snapshot = group(groups, words).snapshot();
                    byte[] digest = MessageDigest.getInstance("SHA-256").digest(snapshot);
                    assertThat(HexFormat.of().formatHex(digest)).as(where).isEqualTo(words[2]);
                }
                default -> assertThat(words[0]).as(where).isIn("", "#");
            }
        }
    }

    private static List<GroupState> emptyGroups() {
        return IntStream.rangeClosed(0, ModelCluster.GROUPS).mapToObj(GroupState::empty).toList();
    }

    private static GroupState group(List<GroupState> groups, String[] words) {
        return groups.get(Integer.parseInt(words[1]));
    }

    private static void assertAnswer(String where, Answer actual, String expected, boolean exact) {
        if (exact) {
            assertThat(oneLine(actual)).as(where).isEqualTo(expected);
        } else {
            assertThat(withoutWording(oneLine(withoutLaterWarning(actual))))
                    .as(where)
                    .isEqualTo(withoutWording(expected));
        }
    }

    private static String oneLine(Object value) {
        return CONTROL.matcher(value.toString())
                .replaceAll(match -> "\\\\u%04x".formatted((int) match.group().charAt(0)));
    }

    private static String withoutWording(String answer) {
        return answer.replaceFirst("^(Rejected\\[sqlState=\\w+),.*", "$1");
    }

    /**
     * Release 0.3.0 added a warning to the number of a known key, an answer that is not recorded.
     */
    private static Answer withoutLaterWarning(Answer answer) {
        if (answer instanceof Answer.Coded coded && isOfOtherPeriod(coded.warning())) {
            return new Answer.Coded(coded.value(), coded.code(), null);
        }
        return answer instanceof Answer.Warned warned && isOfOtherPeriod(warned.warning())
                ? warned.value()
                : answer;
    }

    private static boolean isOfOtherPeriod(@Nullable NoticeText warning) {
        return warning != null && warning.sqlState().equals(SqlState.OTHER_PERIOD);
    }
}
