package io.nextval.server.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.testkit.SourceTree;
import io.nextval.timeouts.Timeouts;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The files that {@code nextval-backup} leaves over many runs. The test sets the clock, and a
 * script writes the dumps; {@link ScheduledBackupIT} runs the real command.
 */
@Timeout(240)
final class BackupNamesIT {
    /** Defines {@code at TIME...}, which takes a backup at each time, and {@code list GLOB}. */
    private static final String SET_UP =
            """
            mkdir bin dumps offsite
            cp "$1" bin/
            cat > bin/nextval <<'END'
            #!/bin/sh
            umask 077
            case $3 in *.gz) pack=gzip ;; *) pack=cat ;; esac
            echo "-- End of the Nextval dump: $NOW" | $pack > "$3"
            END
            printf '#!/bin/sh\\necho "${NOW}0000Z"\\n' > bin/date
            chmod +x bin/*
            PATH=$PWD/bin:$PATH
            at() { for NOW; do NOW=$NOW nextval-backup dumps > log; done; }
            list() { echo $(ls $1 | sed 's/.*nextval-//; s/0000Z//'); }
            """;

    @TempDir Path root;

    private List<String> run(String script) throws Exception {
        Path output = root.resolve("output");
        Path backup = SourceTree.ASSEMBLY.resolve("bin/nextval-backup");
        Process process =
                new ProcessBuilder(
                                "sh",
                                "-ec",
                                SET_UP + script,
                                "sh",
                                backup.toAbsolutePath().toString())
                        .directory(root.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(output.toFile())
                        .start();
        try {
            assertThat(process.waitFor(Timeouts.seconds(100), TimeUnit.SECONDS)).isTrue();
            assertThat(process.exitValue()).as(Files.readString(output)).isZero();
            return Files.readAllLines(output);
        } finally {
            process.destroyForcibly();
        }
    }

    @Test
    void jobsThatCopyEitherSuffixGetEveryNewDump() throws Exception {
        assertThat(
                        run(
                                """
                        echo old > dumps/nextval-20260301T000000Z.sql
                        echo old | gzip > dumps/nextval-20260301T010000Z.sql.gz
                        at 20260301T02 20260301T03
                        cp dumps/nextval-*.sql offsite/
                        list offsite; rm offsite/*
                        cp dumps/nextval-*.sql.gz offsite/
                        list offsite
                        cat dumps/*T030000Z.sql
                        gzip -dc dumps/*T030000Z.sql.gz
                        sed 's/ .*nextval-/ /' log
                        """))
                .containsExactly(
                        "20260301T00.sql 20260301T02.sql 20260301T03.sql",
                        "20260301T01.sql.gz 20260301T02.sql.gz 20260301T03.sql.gz",
                        "-- End of the Nextval dump: 20260301T03",
                        "-- End of the Nextval dump: 20260301T03",
                        "wrote 20260301T030000Z.sql.gz");
        assertThat(
                        Files.getPosixFilePermissions(
                                root.resolve("dumps/nextval-20260301T030000Z.sql")))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }

    @Test
    void twoFilesCountAsOneDumpAndOnlyTheLatestKeepTheirCopy() throws Exception {
        assertThat(
                        run(
                                """
                        export NEXTVAL_BACKUP_KEEP=2 NEXTVAL_BACKUP_KEEP_DAILY=9
                        echo old > dumps/nextval-20260227T000000Z.sql
                        at 20260228T00
                        echo damaged > dumps/nextval-20260228T000000Z.sql.gz
                        at 20260301T00 20260302T00 20260302T01 20260302T02
                        list 'dumps/*.sql'; list 'dumps/*.gz'
                        """))
                .containsExactly(
                        "20260227T00.sql 20260228T00.sql 20260302T01.sql 20260302T02.sql",
                        "20260228T00.sql.gz 20260301T00.sql.gz 20260302T01.sql.gz 20260302T02.sql.gz");
    }

    @Test
    void aSettingChoosesOneFormat() throws Exception {
        assertThat(
                        run(
                                """
                        export NEXTVAL_BACKUP_FORMAT=sql; at 20260301T00
                        export NEXTVAL_BACKUP_FORMAT=sql.gz; at 20260301T01
                        NEXTVAL_BACKUP_FORMAT=zip nextval-backup dumps || echo "exit $?"
                        list dumps; cat dumps/*.sql
                        """))
                .containsExactly(
                        "nextval-backup: NEXTVAL_BACKUP_FORMAT is 'zip'; set it to sql.gz, sql or both",
                        "exit 2",
                        "20260301T00.sql 20260301T01.sql.gz",
                        "-- End of the Nextval dump: 20260301T00");
    }

    @Test
    void dumpsFromTheFutureDisplaceNoOthersAndAreReported() throws Exception {
        assertThat(
                        run(
                                """
                        export NEXTVAL_BACKUP_KEEP=2 NEXTVAL_BACKUP_FORMAT=sql.gz
                        at 20270301T00 20270301T01
                        at 20260302T00 20260302T01 20260302T02 2> warnings
                        list dumps
                        grep -c 'dated in the future, up to nextval-20270301T01' warnings
                        """))
                .containsExactly(
                        "20260302T01.sql.gz 20260302T02.sql.gz 20270301T00.sql.gz 20270301T01.sql.gz",
                        "3");
    }

    @Test
    void aClockThatIsBehindCostsNoDump() throws Exception {
        assertThat(
                        run(
                                """
                        export NEXTVAL_BACKUP_KEEP=1 NEXTVAL_BACKUP_KEEP_DAILY=2 NEXTVAL_BACKUP_FORMAT=sql
                        at 20260301T00 20260302T00
                        at 19700101T00 19700102T00 19700103T00 2> warnings
                        list dumps
                        """))
                .containsExactly("19700102T00.sql 19700103T00.sql 20260301T00.sql 20260302T00.sql");
    }
}
