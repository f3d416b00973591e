package io.nextval.server.cli.attach;

import static io.nextval.server.cli.attach.Site.YEARLY;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.testkit.FreePorts;
import io.nextval.testkit.Sql;

import org.junit.jupiter.api.Test;

import java.sql.SQLException;

/** What MySQL and MariaDB have in common. */
abstract class AbstractMySqlAttachIT extends AbstractAttachIT {
    final int port = FreePorts.next();

    abstract String url(String database, String user);

    @Override
    final String createDatabase(String name) throws SQLException {
        Sql.execute(url("", "root"), "CREATE DATABASE " + quoted(name));
        return url(name, "root");
    }

    @Override
    final String[] corrected(String update) {
        return new String[] {
            "BEGIN",
            "SET @nextval_correction = 1",
            update,
            "SET @nextval_correction = NULL",
            "COMMIT"
        };
    }

    @Override
    final String caselessText(Site site) {
        return "varchar(40) CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci";
    }

    @Override
    final String timestamp() {
        return "datetime(6)";
    }

    @Override
    final String quoted(String name) {
        return '`' + name + '`';
    }

    @Test
    void takesABinaryKeyAndLongTextsAndCompletesHalfAGuard() throws Exception {
        Site site = site("bytes", "code text, uid binary(16)");
        site.execute(
                "ALTER TABLE invoice MODIFY tenant char(9) NOT NULL",
                INSERT + "(1, 'acme', 'open', '2026-01-02', NULL)");
        site.apply(YEARLY, "--key-column=uid");
        String onInsert =
                "SELECT trigger_name FROM information_schema.triggers WHERE trigger_schema = 'bytes' AND event_manipulation = 'INSERT'";
        site.execute("DROP TRIGGER " + site.rows(onInsert).get(0));
        site.apply("--key-column=uid");
        site.execute("INSERT INTO invoice VALUES (2, 'acme', 'open', '2026-01-02', NULL, NULL)");
        site.number();
        assertThat(site.codes()).containsExactly("INV-2026-1", "INV-2026-2");
        assertThat(site.apply("--key-column=uid")).contains("The table lacks nothing");
    }
}
