package io.nextval.server.cli.attach;

import static io.nextval.server.cli.attach.Site.YEARLY;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.cli.number.PgBouncer;
import io.nextval.server.postgres.SharedPostgres;
import io.nextval.testkit.Sql;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;

/** What the inspection reads from PostgreSQL's catalog, and that it only reads. */
@SuppressWarnings("NullAway.Init")
final class PostgresInspectionIT extends AttachFixture {
    private SharedPostgres postgres;
    private int sites;

    @Override
    AutoCloseable startServer(Path in) throws IOException {
        postgres = SharedPostgres.lease();
        return postgres;
    }

    @Override
    String createDatabase(String name) throws SQLException {
        Sql.execute(postgres.url("postgres", "postgres"), "CREATE DATABASE " + name);
        return postgres.url("postgres", name);
    }

    private Site withTrigger(String events, String body) throws SQLException {
        Site site = site("triggered" + ++sites, "code text, updated_at timestamptz");
        site.insertOld("acme", 1);
        site.execute(
                "CREATE TABLE archive (LIKE invoice)",
                "CREATE TABLE log (entry jsonb, reference text)",
                "CREATE FUNCTION book(bigint) RETURNS void LANGUAGE sql AS 'INSERT INTO log SELECT NULL, code FROM invoice WHERE id = $1'",
                "CREATE FUNCTION f() RETURNS trigger LANGUAGE plpgsql AS $$BEGIN %s; RETURN NEW; END$$"
                        .formatted(body),
                "CREATE TRIGGER own %s EXECUTE FUNCTION f()".formatted(events));
        return site;
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '#',
            quoteCharacter = '`',
            textBlock =
                    """
            BEFORE UPDATE OF status ON invoice FOR EACH ROW WHEN (OLD.status = 'draft') # NEW.code := 'INV-2026-2' # may set code
            AFTER UPDATE ON invoice FOR EACH ROW WHEN (OLD.status = 'draft') # INSERT INTO log VALUES (NULL, NEW.code) # names the column code
            AFTER UPDATE ON invoice FOR EACH ROW WHEN (OLD.status = 'draft') # PERFORM book(NEW.id) # names the column code
            AFTER UPDATE ON invoice FOR EACH ROW WHEN (OLD.code <> NEW.code) # NULL # names the column code
            AFTER DELETE ON invoice FOR EACH ROW # INSERT INTO archive SELECT OLD.* # copies rows
            AFTER DELETE ON invoice FOR EACH ROW # EXECUTE 'INSERT INTO archive SELECT ($1).*' USING OLD # copies rows
            AFTER DELETE ON invoice REFERENCING OLD TABLE AS gone # INSERT INTO archive SELECT * FROM gone # copies rows
            AFTER UPDATE ON invoice FOR EACH ROW # INSERT INTO archive SELECT * FROM json_populate_record(NULL::invoice, row_to_json(NEW)) # copies rows
            AFTER UPDATE ON invoice FOR EACH ROW # INSERT INTO archive SELECT * FROM jsonb_populate_record(NULL::archive, to_jsonb(NEW)) # copies rows
            BEFORE UPDATE ON invoice FOR EACH ROW # IF NEW.status = 'issued' THEN NEW.issued_on := current_date; END IF # sets issued_on
            BEFORE INSERT OR UPDATE ON invoice FOR EACH ROW # SELECT now(), 'x' INTO NEW.updated_at, NEW.tenant # sets tenant
            AFTER UPDATE OF status ON invoice FOR EACH ROW # UPDATE invoice SET updated_at = now(), issued_on = now() WHERE id = NEW.id # sets issued_on
            """)
    void aTriggerOnTheNumberOrTheWholeRowIsAFinding(String events, String body, String finding)
            throws Exception {
        Site site = withTrigger(events, body);
        assertThat(site.run(1, "attach", site.invoice(YEARLY, "--apply")))
                .contains("the trigger own " + finding);
        assertUnchanged(site);
        site.apply(YEARLY, "--accept-triggers");
        site.apply("--notify");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '#',
            quoteCharacter = '`',
            textBlock =
                    """
            BEFORE UPDATE ON invoice FOR EACH ROW WHEN (OLD.* IS DISTINCT FROM NEW.*) # NEW.updated_at := now() /* no code */
            BEFORE UPDATE ON invoice FOR EACH ROW # IF ROW(NEW.*) IS DISTINCT FROM ROW(OLD.*) THEN NEW.updated_at := now(); END IF
            BEFORE INSERT ON invoice FOR EACH ROW # NEW.issued_on := coalesce(NEW.issued_on, current_date)
            AFTER UPDATE ON invoice FOR EACH ROW # UPDATE archive SET issued_on = NEW.issued_on
            AFTER INSERT OR UPDATE ON invoice FOR EACH ROW # INSERT INTO log VALUES (to_jsonb(NEW))
            AFTER INSERT OR UPDATE ON invoice FOR EACH ROW # INSERT INTO log VALUES (row_to_json(NEW.*), TG_TABLE_NAME)
            """)
    void anyOtherTriggerIsListedAsNotChecked(String events, String body) throws Exception {
        Site site = withTrigger(events, body);
        assertThat(site.apply(YEARLY)).contains("Not checked: what these triggers do: own.");
        site.insertDue();
        site.number();
        site.audit(0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"--\n", "----------\n", "--today\n", "/* it's */", "PERFORM E'\\'--';"})
    void noCommentHidesAStatement(String comment) throws Exception {
        String events = "BEFORE UPDATE ON invoice FOR EACH ROW";
        String body =
                comment + "NEW.issued_on := now();" + comment + "INSERT INTO archive SELECT NEW.*";
        Site site = withTrigger(events, body);
        assertThat(site.run(1, "attach", site.invoice(YEARLY)))
                .contains("own sets issued_on", "own copies rows");
    }

    @Test
    void findsAnAssignmentInARoutineThatGetsTheRow() throws Exception {
        Site site = withTrigger("BEFORE UPDATE ON invoice FOR EACH ROW", "RETURN stamp(NEW)");
        site.execute(
                "CREATE FUNCTION stamp(i invoice) RETURNS invoice LANGUAGE plpgsql AS 'BEGIN IF true THEN i.issued_on = now(); END IF; RETURN i; END'");
        assertThat(site.run(1, "attach", site.invoice(YEARLY))).contains("own sets issued_on");
    }

    @Test
    void runsNoTriggerOnAMadeUpRow() throws Exception {
        Site site = site("lasting");
        site.execute(
                "CREATE TABLE receipt (id serial)",
                "CREATE FUNCTION f() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN INSERT INTO receipt DEFAULT VALUES; RETURN NULL; END'",
                "CREATE TRIGGER own AFTER INSERT ON invoice FOR EACH ROW EXECUTE FUNCTION f()");
        site.run(0, "attach", site.invoice(YEARLY));
        site.apply(YEARLY);
        site.insertDue();
        assertThat(site.rows("SELECT id FROM receipt")).containsExactly("1");
    }

    /** This lock admits only readers, and the session is read-only, as on a standby. */
    @Test
    void judgesATableWithoutALockOrAWrite() throws Exception {
        Site site = site("locked", "code text CONSTRAINT has_number CHECK (code IS NOT NULL)");
        site.insertOld("acme", 1);
        try (Connection other = DriverManager.getConnection(site.database());
                Statement statement = other.createStatement()) {
            statement.execute("ALTER DATABASE locked SET default_transaction_read_only = on");
            other.setAutoCommit(false);
            statement.execute("LOCK TABLE invoice IN EXCLUSIVE MODE");
            assertThat(site.run(1, "attach", site.invoice(YEARLY)))
                    .contains("has_number refuses", "has locked invoice against writes");
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '#',
            quoteCharacter = '`',
            textBlock =
                    """
            CREATE DOMAIN filled AS text CHECK (VALUE IS NOT NULL); ALTER TABLE invoice ALTER code TYPE filled # filled_check refuses
            CREATE UNIQUE INDEX once ON invoice (tenant, code) NULLS NOT DISTINCT # once can refuse a second row
            CREATE UNIQUE INDEX once ON invoice (coalesce(code, '')) # once can refuse a second row
            ALTER TABLE invoice ADD CONSTRAINT once EXCLUDE (coalesce(code, '') WITH =) # once can refuse a second row
            CREATE TABLE form (code text PRIMARY KEY); ALTER TABLE invoice ADD FOREIGN KEY (code) REFERENCES form # cannot be evaluated
            CREATE FUNCTION ok(text) RETURNS bool LANGUAGE sql AS 'SELECT true'; ALTER TABLE invoice ADD CHECK (ok(code)) # cannot be evaluated
            CREATE FUNCTION ok(text, text) RETURNS bool IMMUTABLE LANGUAGE sql AS 'SELECT true'; ALTER TABLE invoice ADD CHECK (ok(status, code)) # cannot be evaluated
            CREATE RULE frozen AS ON UPDATE TO invoice DO INSTEAD NOTHING # the rule frozen replaces writes
            ALTER TABLE invoice ALTER code TYPE varchar(8) # too short
            """)
    void findsWhatDependsOnTheNumber(String statements, String finding) throws Exception {
        Site site = site("depends" + ++sites);
        site.execute(statements);
        assertThat(site.run(1, "attach", site.invoice(YEARLY, "--apply"))).contains(finding);
        assertUnchanged(site);
    }

    @Test
    void theKeyColumnCannotBeDroppedByAccident() throws Exception {
        Site site = site("dropped");
        site.apply(YEARLY);
        site.insertDue();
        site.number();
        assertRefused(site, "ALTER TABLE invoice DROP nextval_key", "depend");
        site.execute("ALTER TABLE invoice DROP nextval_key CASCADE");
        assertThat(site.run(1, "attach", site.option(), "--apply"))
                .doesNotContain("SET code = NULL");
        site.apply("--accept-old-numbers");
    }

    @Test
    void anOldInvoiceStaysOldInAnotherPartition() throws Exception {
        Site site = empty("moving");
        site.execute(
                table("invoice", "code text").replace(" PRIMARY KEY", "")
                        + " PARTITION BY LIST (status)",
                "CREATE TABLE paid PARTITION OF invoice FOR VALUES IN ('paid')",
                "CREATE TABLE others PARTITION OF invoice DEFAULT");
        site.insertOld("acme", 1);
        site.insertDue();
        site.apply(YEARLY, "--strict-guard");
        site.number();
        site.execute("UPDATE invoice SET status = 'paid'");
        site.audit(0);
    }

    @Test
    void findsAPartialIndexThatRefusesTheNumbersOfANewYear() throws Exception {
        Site site = site("partial", "code int, deleted_at date");
        site.execute("CREATE UNIQUE INDEX live ON invoice (tenant, code) WHERE deleted_at IS NULL");
        assertThat(site.run(1, "attach", site.invoice("--sequence-options=PER YEAR", "--apply")))
                .contains("the unique index live would refuse")
                .doesNotContain("the constraint live");
        assertUnchanged(site);
    }

    /** The pool passes each transaction to the next of its three connections. */
    @Test
    void appliesThroughATransactionPooler() throws Exception {
        Site direct = site("bounced");
        direct.execute(
                "INSERT INTO invoice (id, status) SELECT n, 'draft' FROM generate_series(1, 5000) n");
        try (PgBouncer pooler =
                new PgBouncer(direct.directory(), postgres.port(), "transaction", 3)) {
            String url =
                    "jdbc:postgresql://127.0.0.1:%d/bounced?user=postgres".formatted(pooler.port());
            String plain = url + "&prepareThreshold=0";
            try (Connection one = DriverManager.getConnection(plain);
                    Connection two = DriverManager.getConnection(plain)) {
                for (Connection each : List.of(one, two)) {
                    each.setAutoCommit(false);
                    try (Statement statement = each.createStatement()) {
                        statement.execute("SELECT 1");
                    }
                }
                Sql.execute(plain, "SELECT 1");
                one.commit();
                two.commit();
            }
            new Site(direct.name(), url, direct.cluster(), direct.directory()).apply(YEARLY, WHEN);
        }
        assertThat(direct.rows("SELECT count(nextval_key) FROM invoice")).containsExactly("5000");
    }

    @Test
    void aRestoreReadsATableWhosePoliciesShowAllRows() throws Exception {
        Site site = site("policies");
        site.apply(YEARLY);
        site.insertDue();
        site.number();
        Path file = site.directory().resolve("policies.sql");
        site.run(0, "dump", "-o", file.toString());
        String dump = "--dump=" + file;
        Sql.execute(
                site.cluster(),
                "ALTER SEQUENCE policies.invoices NO PROTECTED; DROP SEQUENCE policies.invoices");
        Files.writeString(
                site.file(),
                Files.readString(site.file()).replace("user=postgres", "user=restorer"));
        site.execute(
                "CREATE USER restorer; GRANT SELECT ON invoice TO restorer; ALTER TABLE invoice ENABLE ROW LEVEL SECURITY",
                "CREATE POLICY everything ON invoice TO restorer USING (true)",
                "CREATE POLICY few ON invoice AS RESTRICTIVE USING (id < 5)");
        assertThat(site.run(2, "restore", dump, "--schema=policies", site.option()))
                .contains("row-level security");
        site.execute("DROP POLICY few ON invoice");
        site.run(0, "restore", dump, "--schema=policies", site.option());
    }

    @Test
    void aTriggerWithTheDateAsItsArgumentIsAFinding() throws Exception {
        Site site = site("argument", "code text, updated_at timestamptz");
        String trigger =
                "CREATE TRIGGER %1$s BEFORE UPDATE ON invoice FOR EACH ROW EXECUTE FUNCTION moddatetime(%1$s)";
        site.execute("CREATE EXTENSION moddatetime", trigger.formatted("updated_at"));
        site.run(0, "attach", site.invoice(YEARLY));
        site.execute(trigger.formatted("issued_on"));
        assertThat(site.run(1, "attach", site.invoice(YEARLY, "--apply")))
                .contains("the trigger issued_on sets issued_on");
        assertUnchanged(site);
    }

    @Test
    void onlyATriggerThatNumbersThisTableStopsTheStrictGuard() throws Exception {
        String events = "AFTER UPDATE OF status ON invoice FOR EACH ROW";
        Site ledger = withTrigger(events, "UPDATE archive SET code = NEW.code");
        ledger.apply(YEARLY, "--accept-triggers", LENIENT);
        ledger.apply("--strict-guard");

        Site own = withTrigger(events, "UPDATE public.invoice i SET code = 'x' WHERE id = NEW.id");
        own.apply(YEARLY, "--accept-triggers", LENIENT);
        assertThat(own.run(1, "attach", own.invoice("--strict-guard"))).contains("may set code");
    }

    @Test
    void aFailedApplyPrintsTheWayBack() throws Exception {
        Site site = withTrigger("BEFORE UPDATE ON invoice FOR EACH ROW", "RAISE 'frozen'");
        site.insertDue();
        Site.Result result =
                site.launch("attach", site.invoice(YEARLY, "--apply", "--accept-triggers"));
        assertThat(result.code()).isNotZero();
        String back = Site.section(result.text(), "The way back");
        site.runScript(back.substring(0, back.lastIndexOf(";\n\n")));
        assertThat(site.rows("SELECT tgname FROM pg_trigger")).containsExactly("own");
    }
}
