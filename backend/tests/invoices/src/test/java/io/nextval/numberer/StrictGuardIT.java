package io.nextval.numberer;

import static io.nextval.numberer.Lab.OFTEN;
import static io.nextval.numberer.Lab.SEQUENCE;
import static io.nextval.numberer.Lab.awaitRows;
import static io.nextval.numberer.Lab.cluster;
import static io.nextval.numberer.Lab.execute;
import static io.nextval.numberer.Lab.number;
import static io.nextval.numberer.Lab.paste;
import static io.nextval.numberer.Lab.statement;
import static io.nextval.testkit.Sql.rows;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;

import io.nextval.integrations.Postgres;
import io.nextval.jdbc.DocumentNumberer;
import io.nextval.mariadb.MariaDb;
import io.nextval.numberer.Engines.Engine;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.EnumSource.Mode;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;

/** A trigger can tell the UPDATE statements of the numbering from all others. */
@Timeout(120)
final class StrictGuardIT {
    private static final String COLUMNS =
            "id int PRIMARY KEY, code varchar(20), total int DEFAULT 1, CHECK (code IS NULL OR total > 0)";

    @RegisterExtension static final Postgres POSTGRES = new Postgres("strict_guard");
    @RegisterExtension static final MariaDb MARIADB = new MariaDb("shop");
    @RegisterExtension static final Engines ENGINES = new Engines(POSTGRES, MARIADB);
    @RegisterExtension final Lab lab = new Lab();

    /** Creates the sequence and a guarded table, and returns the database's URL. */
    private static String create(Engine engine) throws Exception {
        cluster(SEQUENCE);
        String url = ENGINES.create(engine, COLUMNS);
        switch (engine) {
            case POSTGRESQL ->
                    execute(
                            url,
                            "CREATE OR REPLACE FUNCTION guard() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN IF current_setting('nextval.numbering', true) IS DISTINCT FROM 'on' THEN RAISE 'foreign number'; END IF; RETURN NULL; END $$",
                            "CREATE TRIGGER guard AFTER UPDATE ON invoice FOR EACH ROW WHEN (NEW.code IS NOT NULL) EXECUTE FUNCTION guard()");
            case SQLITE ->
                    execute(
                            url,
                            "CREATE TABLE IF NOT EXISTS nextval_correction (id INTEGER PRIMARY KEY)",
                            "CREATE TRIGGER guard BEFORE UPDATE ON invoice WHEN NEW.code IS NOT NULL AND NOT EXISTS (SELECT 1 FROM nextval_correction) BEGIN SELECT RAISE(ABORT, 'foreign number'); END");
            default ->
                    execute(
                            url,
                            "CREATE TRIGGER guard BEFORE UPDATE ON invoice FOR EACH ROW IF NEW.code IS NOT NULL AND NOT (@nextval_numbering <=> 1) THEN SIGNAL SQLSTATE '45000' SET MESSAGE_TEXT = 'foreign number'; END IF");
        }
        return url;
    }

    private static void assertGuarded(Connection connection) throws SQLException {
        try (Statement update = connection.createStatement()) {
            assertThatThrownBy(() -> update.execute("UPDATE invoice SET code = 'X' WHERE id = 1"))
                    .hasMessageContaining("foreign number");
        }
    }

    @ParameterizedTest
    @EnumSource(mode = Mode.EXCLUDE, names = "H2")
    void theNumberingPassesAndLeavesItsConnectionGuarded(Engine engine) throws Exception {
        String url = create(engine);
        HikariDataSource pool = lab.pool(url);
        pool.setMaximumPoolSize(1);
        DocumentNumberer numberer = lab.start(DocumentNumberer.of(pool, "invoice", "id", "code"));

        execute(url, "INSERT INTO invoice (id) VALUES (1)");
        assertThat(number(numberer, 1)).isEqualTo("INV-1");
        try (Connection used = pool.getConnection()) {
            assertGuarded(used);
        }

        execute(url, "INSERT INTO invoice (id, total) VALUES (2, 0)");
        assertThatThrownBy(() -> number(numberer, 2)).hasMessageContaining("refuses the number");
        try (Connection used = pool.getConnection()) {
            assertGuarded(used);
        }
    }

    @ParameterizedTest
    @EnumSource(mode = Mode.EXCLUDE, names = "H2")
    void theStatementForAHeldRowPassesAndLeavesItsSessionGuarded(Engine engine) throws Exception {
        String url = create(engine);
        execute(url, "INSERT INTO invoice (id) VALUES (1), (2)");
        try (DocumentNumberer first = lab.start(lab.invoices(url))) {
            assertThat(number(first, 2)).isEqualTo("INV-2");
            Lab.awaitStates("settled|2");
        }
        cluster("SELECT forget('inv', 2)");
        lab.start(lab.invoices(url).searchInterval(OFTEN));
        execute(url, "UPDATE invoice SET code = NULL WHERE id = 2");

        try (Connection session = DriverManager.getConnection(url)) {
            paste(session, statement(lab.awaitLogged("invoice 2 is held"), "the database"));
            assertThat(rows(url, "SELECT code FROM invoice WHERE id = 2")).containsExactly("INV-2");
            assertGuarded(session);
        }
    }

    /** A view has no row versions, so the numbering needs a transaction of several statements. */
    @Test
    void theNumberingOfAViewPasses() throws Exception {
        String url = create(Engine.POSTGRESQL);
        execute(url, "CREATE VIEW shown AS TABLE invoice", "INSERT INTO invoice VALUES (1)");
        assertThat(number(lab.start(DocumentNumberer.of(lab.pool(url), "shown", "id", "code")), 1))
                .isEqualTo("INV-1");
    }

    @Test
    void aServerThatRefusesTheSettingIsNumberedWithoutIt() throws Exception {
        cluster(SEQUENCE);
        String url = ENGINES.create(Engine.POSTGRESQL, COLUMNS);
        execute(
                url,
                "CREATE SCHEMA other",
                "CREATE FUNCTION other.set_config(text, text, boolean) RETURNS text LANGUAGE plpgsql AS $$ BEGIN IF $1 LIKE '%.%' THEN RAISE 'unknown setting'; END IF; RETURN $2; END $$",
                "INSERT INTO invoice VALUES (1)");
        lab.start(lab.invoices(url + "&currentSchema=other,public,pg_catalog"));
        awaitRows(url, "SELECT code FROM invoice", "INV-1");
    }
}
