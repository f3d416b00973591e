package io.nextval.server.migration;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

@Timeout(60)
final class ReplicatedTextsTest {
    @Test
    void carriesNamesOverUnchanged() {
        assertThat(
                        ReplicatedTexts.reword(
                                "node \"%s $1 folder\" can not be removed while node \"a\nb\" is leaving"))
                .isEqualTo(
                        "node \"%s $1 folder\" cannot be removed while node \"a\nb\" is leaving");
    }

    @Test
    void leavesATextThatOnlyContainsAStoredOne() {
        String text = "relation \"ticket already settled\" does not exist";
        assertThat(ReplicatedTexts.reword(text)).isEqualTo(text);
    }

    @Test
    void everyRuleIsForATextOfTheStateMachine() throws IOException {
        StringBuilder sources = new StringBuilder();
        try (Stream<Path> files = Files.walk(Path.of("../state-machine/src/main/java"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                sources.append(
                        Files.readString(file)
                                .replaceAll("\"\\s*\\+\\s*\"", "")
                                .replace("\\\"", "\""));
            }
        }
        for (ReplicatedTexts.Rule rule : ReplicatedTexts.RULES) {
            assertThat(rule.stored().split("%s", -1))
                    .allMatch(part -> sources.indexOf(part) >= 0)
                    .hasSameSizeAs(rule.shown().split("%s", -1));
        }
    }
}
