package io.nextval.server.cli.documents.merge;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.nio.file.Path;
import java.util.List;

/** Which lines of the report the verdict shows as notes, and which as actions. */
@Timeout(10)
final class AnnouncementReportTest {
    private final AnnouncementReport report = new AnnouncementReport();
    private final MergeSummary summary = new MergeSummary();

    @Test
    void whatTheNumberingCompletesIsANote() {
        report.countOpen();
        report.countAwaited();
        report.countReturning();

        summary.announcements = report.lines(false, List.of());

        assertThat(summary.notes()).hasSize(3).allMatch(line -> line.contains("at its start"));
        assertThat(summary.actions()).isEmpty();
    }

    @Test
    void whatOnlyTheOperatorCanTellIsAnAction() {
        report.countAwaited();
        report.addGap(2, 4, "2026");
        report.nameFile(Path.of("unannounced.csv"), 1);
        report.countOfUnknownOrigin();

        summary.announcements = report.lines(true, List.of("add key-column"));

        assertThat(summary.actions()).hasSize(5).noneMatch(line -> line.contains("at its start"));
        assertThat(summary.notes()).isEmpty();
    }

    @Test
    void namesAtMostTenGaps() {
        for (int number = 1; number <= 12; number++) {
            report.addGap(number, number, "2026");
        }

        assertThat(report.lines(false, List.of()).get(0).text())
                .endsWith("9 of 2026; 10 of 2026; and more.");
    }
}
