package io.nextval.server.soak;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nextval.server.soak.faults.FaultKind;
import io.nextval.server.soak.testbed.Equipment;
import io.nextval.server.soak.testbed.Scale;
import io.nextval.server.soak.testbed.Tally;
import io.nextval.testkit.SourceTree;
import io.nextval.testkit.history.Outcome;
import io.nextval.testkit.history.Report;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

@Timeout(30)
final class SituationTest {
    @Test
    void eachFailedRunNamesSituationsThatTwoCoresCanDeal() throws IOException {
        List<String> lines = Files.readAllLines(SourceTree.ROOT.resolve(".ci/failed-seeds"));
        assertThat(lines.stream().filter(line -> line.startsWith("RandomFaultSoak ")))
                .isNotEmpty()
                .allSatisfy(
                        line -> {
                            List<Situation> named =
                                    Situation.parseAll(option(line, "situations", ""));
                            assertThat(named).as("faults.situations").isNotEmpty();
                            Situation.requireDealable(
                                    named,
                                    Integer.parseInt(option(line, "nodes", "none")),
                                    new Scale(Integer.parseInt(option(line, "cores", "2"))));
                        });
    }

    @ParameterizedTest
    @CsvSource({"caller_surge+rolling_restart, 3", "kill+join, 5"})
    void refusesWhatTheCoresRuleOut(String text, int nodes) {
        List<Situation> named = Situation.parseAll(text);
        assertThatThrownBy(() -> Situation.requireDealable(named, nodes, new Scale(2)))
                .hasMessageContaining("faults.cores");
        Situation.requireDealable(named, nodes, new Scale(3));
        assertThat(new Deck(List.of(), nodes, new Scale(3), 1).deal(named.get(0)).cards())
                .map(Deck.Card::kind)
                .isEqualTo(named.get(0).faults());
    }

    @ParameterizedTest
    @CsvSource({
        "kill, HELD",
        "kill+pause, HELD",
        "join, HELD",
        "kill+join, UNKNOWN",
        "remove, UNKNOWN"
    })
    void aRunFailsUnlessWhatItNamesHasFiredInOneEpisode(String named, Report.Verdict verdict) {
        Report held =
                new Report(
                        1,
                        Map.of(Outcome.DEFINITE, 1L),
                        Map.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of());
        Round round =
                new Round(
                        3,
                        0,
                        List.of(),
                        List.of(),
                        List.of(
                                new Schedule.Event(
                                        FaultKind.KILL, "n1", 0, 0, 0, Optional.of("137"))),
                        List.of(Set.of(FaultKind.KILL, FaultKind.PAUSE), Set.of(FaultKind.JOIN)),
                        Tally.NONE,
                        Tally.NONE,
                        List.of(),
                        new LostValues(List.of()),
                        List.of(),
                        held);

        SoakReport report =
                new SoakReport(
                        1,
                        new Scale(2),
                        Equipment.NONE,
                        List.of(),
                        Situation.parseAll(named),
                        List.of(round));

        assertThat(report.verdict()).isEqualTo(verdict);
        assertThat(report.headline().contains("never fired"))
                .isEqualTo(verdict != Report.Verdict.HELD);
    }

    private static String option(String line, String name, String otherwise) {
        Matcher option = Pattern.compile("-Dfaults\\." + name + "=(\\S+)").matcher(line);
        return option.find() ? option.group(1) : otherwise;
    }
}
