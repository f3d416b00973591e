package io.nextval.server.cli.attach;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.nio.file.Files;
import java.sql.SQLException;
import java.util.List;

/** Which triggers the command keeps, and which it replaces, in every database. */
abstract class AbstractGuardIT extends AbstractEventLogIT {
    /** The names of the guard's triggers and of its strict part. */
    static List<String> guards(Site site) throws SQLException {
        String all =
                switch (site.database().split(":", -1)[1]) {
                    case "postgresql" -> "SELECT tgname FROM pg_trigger";
                    case "sqlite" -> "SELECT name FROM sqlite_master WHERE type = 'trigger'";
                    default ->
                            "SELECT trigger_name FROM information_schema.triggers WHERE trigger_schema = DATABASE()";
                };
        return site.rows(all + " ORDER BY 1").stream()
                .filter(name -> name.matches(".*_(guard|strict)_.*"))
                .toList();
    }

    @Test
    void keepsTheWorkingGuardOfAnEarlierRelease() throws Exception {
        Site site = empty("kept");
        site.loadTriggersOf070();
        List<String> before = guards(site);

        site.run(0, "attach", site.asIn070("--apply", "--write-table-file=" + site.file()));
        assertThat(guards(site)).isNotEmpty().isEqualTo(before);
        String insert = "INSERT INTO invoice (id, tenant, status, issued_on, kind, code) VALUES ";
        site.execute(insert + "(1, 'acme', 'open', '2026-01-02', 'sale', '')");
        site.number();
        assertThat(site.codes()).containsExactly("INV-2026-1");
        assertRefused(
                site,
                insert + "(2, 'acme', 'open', '2026-01-02', 'sale', 'INV-2026-2')",
                "only the numbering");
    }

    @Test
    void replacesTheGuardOfAnyReleaseIfTheDescriptionChanges() throws Exception {
        Site earlier = empty("redescribed");
        earlier.loadTriggersOf070();
        Site current =
                site("redescribed_now", "code varchar(40) NOT NULL DEFAULT '', kind varchar(9)");
        for (Site site : List.of(earlier, current)) {
            site.execute("ALTER TABLE invoice ADD COLUMN issued date");
            site.run(0, "attach", site.asIn070("--apply", "--write-table-file=" + site.file()));
            String described = Files.readString(site.file());
            assertThat(site.migration(site.option())).doesNotContain("-- The guard fills");
            for (List<String> change :
                    List.of(
                            List.of("lower\\(tenant\\)", "tenant"),
                            List.of("lower", "upper"),
                            List.of("issued_on", "issued"),
                            List.of("'sale'", "'refund'"),
                            List.of("essai", "offre"),
                            List.of("where = .*", ""),
                            List.of("when = .*", ""))) {
                Files.writeString(
                        site.file(), described.replaceFirst(change.get(0), change.get(1)));
                assertThat(site.migration(site.option()))
                        .as("%s", change)
                        .contains("-- The guard fills");
            }
        }
    }

    @Test
    void replacesTheStrictPartIfThePlaceholderOrTheRowsChange() throws Exception {
        Site site = site("strict_rows", "code varchar(40), kind varchar(9)");
        site.apply(Site.YEARLY, "--where=kind = 'sale'");
        String insert = "INSERT INTO invoice (id, tenant, issued_on, kind, code) VALUES ";

        site.apply("--where=kind = 'refund'");
        assertRefused(
                site, insert + "(1, 'acme', '2026-01-02', 'refund', '/')", "only the numbering");
        site.apply("--where=kind = 'refund'", "--placeholder=/");
        site.execute(insert + "(1, 'acme', '2026-01-02', 'refund', '/')");
        site.apply("--placeholder=/");
        assertRefused(
                site, insert + "(2, 'acme', '2026-01-02', 'other', 'x')", "only the numbering");
    }
}
