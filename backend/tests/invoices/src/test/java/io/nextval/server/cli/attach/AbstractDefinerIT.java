package io.nextval.server.cli.attach;

import static io.nextval.server.cli.attach.Site.YEARLY;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

import java.sql.SQLException;

/** The user as whom the triggers run, on a MySQL or a MariaDB that checks privileges. */
interface AbstractDefinerIT {
    /** Creates the table {@code invoice}, on a server that lets any user create triggers. */
    Site siteWithoutSuper(String name) throws SQLException;

    /** Creates a user with the site's name, and returns the site as that user sees it. */
    private static Site user(Site site, String grant) throws SQLException {
        site.execute(
                "CREATE USER " + site.name() + "@localhost",
                "GRANT " + grant + " TO " + site.name() + "@localhost");
        String url = site.database().replace("user=root", "user=" + site.name());
        return new Site(site.name(), url, site.cluster(), site.directory());
    }

    @Test
    default void aUserWithColumnGrantsDoesNotBecomeTheDefiner() throws Exception {
        Site site = siteWithoutSuper("by_column");
        site.execute("CREATE INDEX due ON invoice (code, issued_on)");
        site.apply(YEARLY);
        site.insertDue();
        Site user = user(site, "SELECT, UPDATE (code), TRIGGER ON invoice");
        user.apply();

        assertThat(user.run(1, "attach", user.invoice("--apply", "--when=status = 'open'")))
                .contains("would run as by_column@localhost, who lacks UPDATE ON invoice");
        site.execute("UPDATE invoice SET status = 'paid'");
    }

    @Test
    default void replacesTriggersWhoseDefinerIsGone() throws Exception {
        Site site = siteWithoutSuper("departed");
        user(site, "ALL ON departed.*").apply(YEARLY);
        site.execute("DROP USER departed@localhost");
        assertThatThrownBy(site::insertDue).hasMessageContaining("definer");

        site.apply();
        site.insertDue();
        site.number();
        assertThatThrownBy(() -> site.insertOld("acme", 2))
                .hasMessageContaining("only the numbering");
        site.execute("DELETE FROM invoice");
    }
}
