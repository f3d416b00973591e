package io.nextval.server.cli.number;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.nextval.testkit.SourceTree;
import io.nextval.testkit.Sql;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The recipes of docs/develop/orms.md for Django, Rails and TypeORM. Each test shows the faults of
 * an ordinary application, and then cures them with the page's code. {@code .ci/clients} installs
 * the ORMs. The driver's {@code AttachedTableIT} has the recipe for Hibernate.
 */
@Timeout(300)
@Tag("thorough")
@Tag("nightly")
@SuppressWarnings("NullAway.Init")
final class OrmRecipesIT {
    private static final Path PAGE = SourceTree.DOCS.resolve("develop/orms.md");
    private static final String IN_TRANSACTION = "cannot run inside a transaction block";
    private static final String PARTS =
            """
            SELECT 'trigger ' || tgname FROM pg_trigger WHERE tgrelid = 'invoice'::regclass
            UNION SELECT 'index ' || indexname FROM pg_indexes WHERE tablename = 'invoice'
            UNION SELECT concat_ws(' ', 'column', column_name, column_default)
                FROM information_schema.columns WHERE table_name = 'invoice' ORDER BY 1""";

    private Servers servers;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        servers = new Servers(directory);
    }

    @AfterEach
    void stop() throws IOException {
        servers.close();
    }

    @Test
    void djangoLeavesTheNumberingIntact() throws Exception {
        String python = "/usr/bin/python3 ";
        String django = python + "-m django ";
        OrmApplication app = application("django", python + "-c 'import django, psycopg2'");
        List<String> blocks = blocks("python");
        String migration = "shop/migrations/0002_nextval.py";
        app.shell(django + "makemigrations shop\n" + django + "migrate");
        app.writeMigration("shop/migrations/nextval.sql");

        app.write(migration, blocks.get(0));
        app.edit(migration, "atomic = False", "");
        assertThat(app.attempt(django + "migrate").text()).contains(IN_TRANSACTION);
        app.write(migration, blocks.get(0));
        app.shell(django + "migrate");
        app.apply();
        assertThat(app.shell(django + "makemigrations --check")).contains("No changes detected");

        assertThat(app.scenario(python + "scenario.py"))
                .containsExactly(
                        "GET: 304", "refreshed after a stale save: INV-2026-1", "copy: refused");
        addTouchColumn(app);
        app.write("duplicate.py", blocks.get(1));
        assertThat(app.scenario(python + "scenario.py"))
                .containsExactly(
                        "GET: 200", "refreshed after a stale save: INV-2026-2", "copy: draft");
        numberTheCopyAndAudit(app);
    }

    @Test
    void railsLeavesTheNumberingIntact() throws Exception {
        String rake = "/usr/bin/rake ";
        String scenario = "/usr/bin/ruby scenario.rb";
        OrmApplication app = application("rails", "/usr/bin/gem list -ie railties");
        List<String> blocks = blocks("ruby");
        app.shell(rake + "db:migrate VERSION=1");
        app.writeMigration("db/migrate/nextval.sql");

        assertThat(app.attempt(rake + "db:migrate").text()).contains(IN_TRANSACTION);
        app.write("db/migrate/2_attach_nextval.rb", blocks.get(0));
        app.shell(rake + "db:migrate");
        app.apply();

        app.shell("DATABASE=from_ruby " + rake + "db:create db:schema:load");
        assertThat(parts("from_ruby"))
                .anyMatch(part -> part.startsWith("column nextval_key"))
                .noneMatch(part -> part.startsWith("trigger"));
        app.edit("config/application.rb", "\nend", "\n" + blocks.get(1) + "end");
        app.shell(rake + "db:schema:dump");
        app.shell("DATABASE=from_sql " + rake + "db:create db:schema:load");
        assertThat(parts("from_sql")).isEqualTo(parts("shop"));

        assertThat(app.scenario(scenario + " --clear-number"))
                .containsExactly(
                        "found again: no number",
                        "reloaded: INV-2026-1",
                        "GET: 304",
                        "cache key: same",
                        "copy: refused by nextval_invoice_key");
        addTouchColumn(app);
        app.write("app/models/invoice.rb", blocks.get(2));
        assertThat(app.scenario(scenario))
                .containsExactly(
                        "found again: no number",
                        "reloaded: INV-2026-2",
                        "GET: 200",
                        "cache key: new",
                        "copy: draft");
        numberTheCopyAndAudit(app);
    }

    @Test
    void typeOrmLeavesTheNumberingIntact() throws Exception {
        String compile = "node \"$NODE_PATH/typescript/bin/tsc\"\n";
        String typeorm = "node \"$NODE_PATH/typeorm/cli.js\" -d source.js ";
        String generate = typeorm + "migration:generate --check next";
        OrmApplication app =
                application("typeorm", "ls \"$NODE_PATH\"/{pg,typeorm,typescript} && node -v");
        List<String> blocks = blocks("ts");
        app.write("migration.ts", blocks.get(0));
        app.shell(compile + typeorm + "schema:sync");
        app.writeMigration("nextval.sql");

        assertThat(app.attempt(typeorm + "migration:run").text())
                .contains("ForbiddenTransactionModeOverrideError");
        app.edit("source.ts", "\n})", "\n" + quoted("migrationsTransactionMode") + "\n})");
        app.shell(compile + typeorm + "migration:run");
        app.apply();

        assertThat(app.attempt(generate).text())
                .contains("DROP COLUMN \"nextval_key\"")
                .containsPattern("(?s)(DROP INDEX \"public\".\"nextval_invoice_.*){3}");
        assertThat(app.scenario("node scenario.js"))
                .containsExactly(
                        "updated_at: same",
                        "found after a stale save: INV-2026-1",
                        "copy: refused");

        addTouchColumn(app);
        app.edit("invoice.ts", "@Entity()\nexport class Invoice {\n", blocks.get(1));
        app.edit(
                "scenario.ts", "await invoices.save({ ...invoice, id: undefined })", blocks.get(2));
        List<String> attached = parts("shop");
        assertThat(app.shell(compile + generate)).contains("No changes in database schema");
        app.shell(typeorm + "schema:sync");
        assertThat(parts("shop")).isEqualTo(attached);
        assertThat(app.scenario("node scenario.js"))
                .containsExactly(
                        "updated_at: later", "found after a stale save: INV-2026-2", "copy: draft");
        numberTheCopyAndAudit(app);
    }

    /** Skips the test unless the probe finds the ORM. */
    private OrmApplication application(String name, String probe) throws Exception {
        OrmApplication app = OrmApplication.copy(servers, name);
        assumeThat(app.attempt(probe).code()).as("%s is installed", name).isZero();
        return app;
    }

    private static void addTouchColumn(OrmApplication app) throws IOException {
        app.edit("invoice.table", "\nwhen", "\n" + quoted("touch-column") + "\nwhen");
    }

    private void numberTheCopyAndAudit(OrmApplication app) throws SQLException {
        assertThat(app.nextval("number", "--dry-run")).doesNotContain("WARNING");
        app.nextval("number", "--once");
        assertThat(Sql.rows(servers.database("shop"), "SELECT code FROM invoice ORDER BY id"))
                .containsExactly("INV-2026-1", "INV-2026-2", "INV-2026-3");
        assertThat(app.nextval("audit")).contains("3 settled");
    }

    private List<String> parts(String database) throws SQLException {
        return Sql.rows(servers.database(database), PARTS);
    }

    /** Returns the page's code blocks in a language. */
    private static List<String> blocks(String language) throws IOException {
        return matches("(?s)```" + language + "\n(.*?)```");
    }

    /** Returns the page's first inline code that begins with this text. */
    private static String quoted(String start) throws IOException {
        return matches("`(" + start + "[^`]*)`").get(0);
    }

    private static List<String> matches(String regex) throws IOException {
        return Pattern.compile(regex)
                .matcher(Files.readString(PAGE))
                .results()
                .map(match -> match.group(1))
                .toList();
    }
}
