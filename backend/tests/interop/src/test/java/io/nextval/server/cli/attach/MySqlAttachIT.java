package io.nextval.server.cli.attach;

import static io.nextval.server.cli.attach.Site.YEARLY;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.nio.file.Path;

/**
 * {@code nextval attach} on the MySQL server in the system property {@code nextval.mysqld}. It has
 * a binary log, with which MySQL refuses some ways to add a default.
 */
@Tag("nightly")
final class MySqlAttachIT extends AbstractMySqlAttachIT {
    @Override
    AutoCloseable startServer(Path in) throws Exception {
        return MySqlServers.mySql(in, port);
    }

    @Override
    String url(String database, String user) {
        return MySqlServers.mySqlUrl(port, database, user);
    }

    @Test
    void theWarningNamesThePrivilegeThatShowsTheGuard() throws Exception {
        Site site = site("hidden");
        site.apply(YEARLY);
        site.execute("CREATE USER clerk", "GRANT SELECT, UPDATE ON invoice TO clerk");
        Site clerk =
                new Site(site.name(), url("hidden", "clerk"), site.cluster(), site.directory());
        String[] dryRun = clerk.invoice("--dry-run", "--key-column=nextval_key");
        assertThat(clerk.run(0, "number", dryRun)).contains("TRIGGER privilege");
        site.execute("GRANT TRIGGER ON invoice TO clerk");
        assertThat(clerk.run(0, "number", dryRun)).doesNotContain("WARNING");
    }
}
