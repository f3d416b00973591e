package io.nextval.server.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.nextval.testkit.Distribution;
import io.nextval.testkit.SourceTree;
import io.nextval.timeouts.Timeouts;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/** Which dumps {@code nextval-backup} keeps, also on a volume that is full. */
@Timeout(400)
@Tag("thorough")
@Tag("nightly")
final class BackupRetentionIT {
    private static final DateTimeFormatter NAME =
            DateTimeFormatter.ofPattern("'nextval-'uuuuMMdd'T'HHmmss'Z.sql'", Locale.ROOT);

    /** Mounts a volume of 16 pages that only this shell sees, and defines how to fill it. */
    private static final String SMALL_VOLUME =
            """
            mount -t tmpfs -o size=$((16 * $(getconf PAGESIZE))) none dumps
            written=1600000000 # files of one clock tick would have no order
            good() {
                echo '-- End of the Nextval dump: ' | gzip > dumps/nextval-$1Z.sql.gz
                written=$((written + 1))
                touch -d @$written dumps/nextval-$1Z.sql.gz
            }
            fill() { cat /dev/zero > dumps/other 2> /dev/null || true; }
            backup() { bin/nextval-backup dumps && echo 'exit 0' || echo "exit $?"; }
            left() { echo left: $(ls -A dumps); }
            """;

    @TempDir Path root;

    @BeforeEach
    void install() throws IOException {
        Path bin = Files.createDirectory(root.resolve("bin"));
        Files.copy(
                SourceTree.ASSEMBLY.resolve("bin/nextval-backup"),
                bin.resolve("nextval-backup"),
                StandardCopyOption.COPY_ATTRIBUTES);
        Files.createSymbolicLink(
                bin.resolve("nextval"), Distribution.find().directory().resolve("bin/nextval"));
        Files.createDirectory(root.resolve("dumps"));
    }

    private String run(String... command) throws Exception {
        Path output = root.resolve("output");
        ProcessBuilder builder =
                new ProcessBuilder(command)
                        .directory(root.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(output.toFile());
        builder.environment().put("NEXTVAL_URL", "jdbc:nextval:mem:backup");
        builder.environment().put("NEXTVAL_BACKUP_FORMAT", "sql.gz");
        Process process = builder.start();
        try {
            assertThat(process.waitFor(Timeouts.seconds(180), TimeUnit.SECONDS)).isTrue();
            return Files.readString(output);
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
    }

    private String onASmallVolume(String script) throws Exception {
        assumeTrue(
                run("sh", "-c", "unshare -rm mount -t tmpfs none dumps || echo refused").isEmpty(),
                "this user may not mount a private volume");
        return run("unshare", "-rm", "sh", "-ec", SMALL_VOLUME + script);
    }

    @Test
    void keepsTheLatestDumpsAndTheLastOfEachDayAndMonth() throws Exception {
        LocalDateTime last = LocalDateTime.of(2020, 4, 10, 23, 0);
        List<String> expected = new ArrayList<>();
        for (int age = 100 * 24; age >= 0; age--) {
            LocalDateTime time = last.minusHours(age);
            String name = NAME.format(time) + (age < 100 ? ".gz" : "");
            Files.createFile(root.resolve("dumps").resolve(name));
            // The new dump is one of the 48 latest, and the last one of the 31 days.
            if (age < 47
                    || (time.getHour() == 23
                            && (age < 30 * 24 || time.plusHours(1).getDayOfMonth() == 1))) {
                expected.add(name);
            }
        }

        assertThat(run("bin/nextval-backup", "dumps")).contains("wrote ");

        List<String> kept = run("ls", "-A", "dumps").lines().toList();
        assertThat(kept.subList(0, kept.size() - 1)).isEqualTo(expected);
    }

    @Test
    void aFullVolumeCostsTheLeastValuableDumpFirst() throws Exception {
        String output =
                onASmallVolume(
                        """
                        for time in 20200131T230000 20200201T230000 20200202T010000 20200202T020000 20200202T030000; do
                            good $time
                        done
                        fill; backup; left
                        """);

        assertThat(output)
                .contains("No space left", "20200202T010000Z.sql.gz was deleted early", "exit 0")
                .containsPattern(
                        "left: nextval-20200131T\\S+ nextval-20200201T\\S+ nextval-20200202T02\\S+"
                                + " nextval-20200202T03\\S+ nextval-\\S+Z.sql.gz other\n");
    }

    @Test
    void aFullVolumeNeverCostsTheLastGoodDumpAndLeftoversDoNotBlockIt() throws Exception {
        String output =
                onASmallVolume(
                        """
                        good 20200101T000000
                        : > dumps/nextval-20200102T000000Z.sql.gz
                        fill; backup; left
                        mv dumps/other dumps/.nextval-20200103T000000Z.sql.gz.1.part
                        touch -d '1 hour ago' dumps/.*.part
                        backup; left
                        """);

        assertThat(output)
                .contains("has no space for a new dump beside the last good one")
                .contains("exit 1\nleft: nextval-20200101T000000Z.sql.gz other\n")
                .containsPattern("exit 0\nleft: nextval-20200101T000000Z.sql.gz nextval-\\S+\n");
    }

    @Test
    void aFullVolumeCostsCopiesBeforeDumps() throws Exception {
        String output =
                onASmallVolume(
                        """
                        for time in 20200202T010000 20200202T020000 20200202T030000; do
                            good $time
                            gzip -dk dumps/nextval-${time}Z.sql.gz
                        done
                        export NEXTVAL_BACKUP_FORMAT=both
                        fill; backup; left
                        """);

        assertThat(output)
                .contains("20200202T010000Z.sql was deleted early", "exit 0")
                .containsPattern(
                        "left: (nextval-20200202T\\S+gz ){3}(nextval-\\S+Z.sql) \\2.gz other\n");
    }

    @Test
    void aCopyThatDoesNotFitFailsTheJobAndKeepsTheDump() throws Exception {
        String output =
                onASmallVolume(
                        """
                        good 20200101T000000
                        good 20200102T000000
                        export NEXTVAL_BACKUP_FORMAT=both
                        fill; backup; left
                        """);

        assertThat(output)
                .contains("Z.sql is missing", "NEXTVAL_BACKUP_FORMAT=sql.gz")
                .containsPattern(
                        "exit 1\nleft: nextval-20200102T000000Z.sql.gz nextval-\\S+gz other\n");
    }

    @Test
    void aFullVolumeCostsDumpsFromTheFutureBeforeRecentOnes() throws Exception {
        String output =
                onASmallVolume(
                        """
                        for time in 20200101T010000 20200101T020000 29990101T010000 29990101T020000; do
                            good $time
                        done
                        touch -d tomorrow dumps/nextval-29990101T020000Z.sql.gz
                        fill; backup; left
                        """);

        assertThat(output)
                .contains("29990101T010000Z.sql.gz was deleted early", "exit 0")
                .contains("left: nextval-20200101T010000Z.sql.gz nextval-20200101T020000Z.sql.gz");
    }
}
