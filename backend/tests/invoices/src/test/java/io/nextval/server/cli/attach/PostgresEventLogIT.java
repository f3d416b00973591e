package io.nextval.server.cli.attach;

import static io.nextval.server.cli.attach.Site.YEARLY;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.server.postgres.SharedPostgres;
import io.nextval.testkit.Sql;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;

/** Event logs in PostgreSQL, and the tables whose UPDATE would fail there. */
@Tag("nightly")
@SuppressWarnings("NullAway.Init")
final class PostgresEventLogIT extends AttachFixture {
    private static final String EVENT = "INSERT INTO outbox (part) VALUES (%d)";
    private static final String WAITS = "an event without a number cannot be deleted";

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

    private Site log() throws SQLException {
        Site site = empty("log" + ++sites);
        site.execute("CREATE TABLE outbox (id bigserial PRIMARY KEY, part int, number bigint)");
        return site;
    }

    private Site partitioned() throws SQLException {
        Site site = empty("log" + ++sites);
        site.execute(
                "CREATE TABLE outbox (id bigserial, part int, number bigint) PARTITION BY LIST (part)",
                "CREATE TABLE one PARTITION OF outbox FOR VALUES IN (1)",
                "CREATE TABLE two PARTITION OF outbox FOR VALUES IN (2)");
        return site;
    }

    @Test
    void guardsEachPartitionAndLetsAnEventMove() throws Exception {
        Site site = partitioned();
        site.applyLog();
        site.execute(EVENT.formatted(1));
        site.number();
        site.execute(EVENT.formatted(1), "UPDATE outbox SET part = 2 WHERE number IS NULL");
        for (String sql :
                List.of(
                        "DELETE FROM outbox",
                        "DELETE FROM two",
                        "TRUNCATE outbox",
                        "TRUNCATE two",
                        EVENT.formatted(1) + "; DELETE FROM one")) {
            assertRefused(site, sql, WAITS);
        }
        assertRefused(
                site, "BEGIN ISOLATION LEVEL REPEATABLE READ; TRUNCATE one", "READ COMMITTED");
        site.execute("TRUNCATE one", "DROP TABLE one");

        site.execute(
                "CREATE TABLE three PARTITION OF outbox FOR VALUES IN (3)", EVENT.formatted(3));
        assertRefused(site, "DELETE FROM three", WAITS);
        String output = site.applyLog();
        assertRefused(site, "TRUNCATE three", WAITS);
        assertThat(site.migration(site.option())).isEmpty();

        site.execute("BEGIN; SET LOCAL nextval.correction = 'on'; TRUNCATE three; COMMIT");
        site.execute("ALTER TABLE outbox DETACH PARTITION three");
        site.runScript(Site.section(output, "The way back"));
        assertThat(site.rows("SELECT tgname FROM pg_trigger")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aPurgeQueuesNoTriggerEvents(boolean hasPlaceholder) throws Exception {
        Site site = log();
        if (hasPlaceholder) {
            site.execute("ALTER TABLE outbox ALTER number SET DEFAULT 0");
            site.applyLog("--placeholder=0");
        } else {
            site.applyLog();
        }
        site.execute(EVENT.formatted(1));
        site.number();
        site.execute(EVENT.formatted(1));
        assertRefused(site, "DELETE FROM outbox", WAITS);

        site.execute(
                "SET track_functions = 'pl'",
                "BEGIN",
                "DELETE FROM outbox WHERE number = 1",
                "CREATE TABLE called AS SELECT funcname FROM pg_stat_xact_user_functions",
                "COMMIT");

        assertThat(site.rows("SELECT funcname FROM called")).isEmpty();
    }

    @Test
    void theNumberColumnIsWidenedWithoutTheTriggerThatTheErrorNames() throws Exception {
        Site site = log();
        site.execute("ALTER TABLE outbox ALTER number TYPE int");
        site.applyLog("--sequence-options=MAXVALUE 2147483647");
        String widen = "ALTER TABLE outbox ALTER number TYPE bigint";
        String trigger =
                site.rows("SELECT tgname FROM pg_trigger WHERE tgname LIKE '%delete%'").get(0);
        assertRefused(site, widen, trigger);

        site.execute("DROP FUNCTION " + trigger + " CASCADE", widen);
        site.applyLog();

        site.execute(EVENT.formatted(1));
        assertRefused(site, "DELETE FROM outbox", WAITS);
    }

    @Test
    void aTestDatabaseCanBeEmptiedWithoutTheNumbering() throws Exception {
        Site site = log();
        site.applyLog();
        String event = EVENT.formatted(1);
        String[] cleanUp = {event, "DELETE FROM outbox", event, "TRUNCATE outbox", event};
        site.execute(event);
        assertRefused(site, "DELETE FROM outbox", "-c nextval.correction=on");
        assertRefused(site, "TRUNCATE outbox", "-c nextval.correction=on");

        site.execute("CREATE USER tester", "GRANT ALL ON outbox, outbox_id_seq TO tester");
        String url = postgres.url("tester", site.name()) + "&options=-c%20nextval.correction=on";
        new Site(site.name(), url, site.cluster(), site.directory()).execute(cleanUp);
        site.execute("ALTER DATABASE " + site.name() + " SET nextval.correction = 'on'");
        site.execute(cleanUp);

        assertThat(site.rows("SELECT count(nextval_key) FROM outbox")).containsExactly("1");
    }

    @Test
    void repeatsAfterAllEventsWereDeletedAndForgotten() throws Exception {
        Site site = log();
        String sequence = site.name() + ".events";
        site.applyLog("--sequence-options=SUMMARIZE AFTER '1 second'");
        site.execute("INSERT INTO outbox (part) SELECT generate_series(1, 600)");
        site.number();
        String states =
                "SELECT DISTINCT state FROM nextval.numbers WHERE sequence_schema = '"
                        + site.name()
                        + "'";
        await().atMost(Duration.ofSeconds(60))
                .until(() -> Sql.rows(site.cluster(), states).equals(List.of("summarized")));
        site.execute("DELETE FROM outbox WHERE number <= 300");
        site.applyLog();

        site.execute("TRUNCATE outbox");
        Sql.execute(site.cluster(), "SELECT forget('" + sequence + "', 600)");
        assertThat(site.applyLog()).contains("for 1 second");
        site.execute(EVENT.formatted(1));
        site.number();
        assertThat(site.rows("SELECT number FROM outbox")).containsExactly("601");

        Sql.execute(site.cluster(), "DROP SEQUENCE " + sequence);
        assertThat(site.run(2, "attach", site.option(), "--apply"))
                .contains("could repeat the numbers of deleted events");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '#',
            quoteCharacter = '`',
            textBlock =
                    """
            KEEP KEYS '30 minutes' SUMMARIZE AFTER '30 minutes' # 30 minutes
            KEEP KEYS '5 minutes' SUMMARIZE AFTER '10 minutes' # 10 minutes
            KEEP KEYS '1 minute' SUMMARIZE AFTER '1 minute' # 15 minutes
            KEEP KEYS '1 hour' SUMMARIZE AFTER '1 hour' # 15 minutes
            KEEP KEYS '10 minutes' # 15 minutes
            """)
    void aConversionKeepsOnlyAgesThatFit(String ages, String kept) throws Exception {
        Site site = log();
        site.run(0, "attach", site.outbox("--sequence-options=" + ages, "--apply"));
        site.applyLog();
        assertThat(
                        Sql.rows(site.cluster(), "SHOW CREATE SEQUENCE " + site.name() + ".events")
                                .get(0))
                .contains("SUMMARIZE AFTER '" + kept + "'")
                .doesNotContain("PROTECTED");
    }

    @Test
    void refusesOptionsAndTablesThatContradictALog() throws Exception {
        Site site = log();
        for (String options :
                List.of("PER DAY TIME ZONE 'UTC'", "INCREMENT -1", "PROTECTED", "NO SUMMARIZE")) {
            assertThat(
                            site.run(
                                    2,
                                    "attach",
                                    site.outbox("--event-log", "--sequence-options=" + options)))
                    .contains("an event log");
        }
        site.applyLog();
        Path other = site.directory().resolve(site.name() + "_other.table");
        Files.writeString(
                other,
                Files.readString(site.file())
                        .replace("outbox", "inbox")
                        .replace("event-log = true", ""));
        assertThat(site.run(2, "number", site.option(), "--table-file=" + other, "--once"))
                .contains("set event-log for all tables of a sequence");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '#',
            quoteCharacter = '`',
            textBlock =
                    """
            ALTER SEQUENCE outbox_id_seq CACHE 20 # Run ALTER SEQUENCE outbox_id_seq CACHE 1 # ALTER SEQUENCE outbox_id_seq CACHE 1
            ALTER TABLE outbox ALTER id DROP DEFAULT, ALTER id ADD GENERATED ALWAYS AS IDENTITY (SEQUENCE NAME own CACHE 5) # with CACHE 5 # ALTER SEQUENCE own CACHE 1
            ALTER SEQUENCE outbox_id_seq INCREMENT 50 # INCREMENT 50 # ALTER SEQUENCE outbox_id_seq INCREMENT 1
            ALTER SEQUENCE outbox_id_seq CYCLE # NO CYCLE # ALTER SEQUENCE outbox_id_seq NO CYCLE
            ALTER TABLE outbox ALTER id SET DEFAULT -nextval('outbox_id_seq') # from a counter # ALTER TABLE outbox ALTER id SET DEFAULT nextval('outbox_id_seq')
            INSERT INTO outbox (id) VALUES (7) # has not given # SELECT setval('outbox_id_seq', 7)
            ALTER TABLE outbox ALTER number TYPE int # above 2147483647 # ALTER TABLE outbox ALTER number TYPE bigint
            ALTER TABLE outbox DROP CONSTRAINT outbox_pkey; CREATE PUBLICATION feed FOR ALL TABLES # replica identity # ALTER TABLE outbox ADD PRIMARY KEY (id)
            CREATE PUBLICATION feed FOR TABLE outbox WHERE (part = 1) # replica identity # ALTER TABLE outbox REPLICA IDENTITY FULL
            ALTER TABLE outbox REPLICA IDENTITY NOTHING; CREATE PUBLICATION feed FOR TABLE outbox # replica identity # ALTER PUBLICATION feed SET (publish = 'insert')
            CREATE RULE frozen AS ON UPDATE TO outbox DO INSTEAD NOTHING # would fail # DROP RULE frozen ON outbox
            """)
    void aFindingEndsWithItsRemedy(String cause, String finding, String remedy) throws Exception {
        Site site = log();
        site.execute(cause);
        assertThat(site.refusedLog("--accept-triggers")).contains(finding);
        site.execute(remedy);
        site.applyLog();
        site.execute(EVENT.formatted(1));
        site.number();
    }

    @Test
    void eachPublishedPartitionNeedsAReplicaIdentity() throws Exception {
        Site site = partitioned();
        site.execute(
                "ALTER TABLE one ADD PRIMARY KEY (id)", "CREATE PUBLICATION feed FOR TABLE outbox");
        assertThat(site.refusedLog()).contains("\"two\"", "replica identity");
    }

    @Test
    void theUserOfAnAttachedTableMustBeAbleToUpdateIt() throws Exception {
        Site site = site("unwritable");
        site.apply(YEARLY);
        site.execute(
                "CREATE USER appender",
                "GRANT SELECT, INSERT, UPDATE (status) ON invoice TO appender");
        Site user =
                new Site(
                        site.name(),
                        postgres.url("appender", site.name()),
                        site.cluster(),
                        site.directory());
        assertThat(user.run(1, "attach", user.invoice("--apply")))
                .contains("a user with SELECT and UPDATE on invoice");
        site.execute("GRANT UPDATE (code) ON invoice TO appender");
        user.apply();
        site.execute("ALTER USER appender SET default_transaction_read_only = on");
        assertThat(user.run(1, "attach", user.invoice("--apply"))).contains("read-only");
    }

    /** The first result is that for invoices, and the second that for an event log. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '#',
            quoteCharacter = '`',
            textBlock =
                    """
            AFTER UPDATE ON outbox # RAISE EXCEPTION 'if only' # 1 # 1
            BEFORE UPDATE ON outbox FOR EACH ROW # RETURN NULL # 1 # 1
            BEFORE UPDATE ON outbox FOR EACH ROW # PERFORM deny() # 1 # 1
            BEFORE INSERT OR UPDATE ON outbox FOR EACH ROW # IF TG_OP IN ('UPDATE', 'DELETE') THEN RAISE 'no'; END IF # 1 # 1
            BEFORE INSERT OR UPDATE ON outbox FOR EACH ROW # IF TG_OP = 'INSERT' THEN RETURN NEW; END IF; RETURN OLD # 1 # 1
            BEFORE UPDATE ON outbox FOR EACH ROW # IF OLD.part > 0 THEN RAISE 'no'; END IF # 1 # 1
            BEFORE UPDATE ON outbox FOR EACH ROW # IF OLD.part = 0 THEN RETURN NEW; END IF; RAISE 'no' # 1 # 1
            BEFORE UPDATE ON outbox FOR EACH ROW WHEN (OLD.* IS DISTINCT FROM NEW.*) # RAISE 'no' # 1 # 1
            BEFORE UPDATE ON outbox FOR EACH ROW # ASSERT current_setting('app.admin', true) = 'on' # 1 # 1
            BEFORE UPDATE ON outbox FOR EACH ROW # IF NEW.part < 0 THEN RAISE 'no'; END IF # 0 # 1
            AFTER UPDATE ON outbox FOR EACH ROW # IF TG_WHEN <> 'AFTER' THEN RAISE 'no'; END IF # 0 # 1
            BEFORE UPDATE ON outbox FOR EACH ROW # IF NEW.part <> OLD.part OR NEW.id IS DISTINCT FROM OLD.id THEN RAISE 'no'; END IF # 0 # 0
            BEFORE UPDATE ON outbox FOR EACH ROW WHEN (OLD.part <> NEW.part) # RAISE 'no' # 0 # 0
            BEFORE UPDATE ON outbox FOR EACH ROW # IF NEW.part <> OLD.part THEN RETURN NEW; ELSE RAISE 'no'; END IF # 1 # 1
            BEFORE UPDATE OR DELETE ON outbox FOR EACH ROW # IF TG_OP = 'DELETE' THEN RAISE 'no'; END IF # 0 # 0
            BEFORE UPDATE OR DELETE ON outbox FOR EACH ROW # IF (TG_OP = 'UPDATE') THEN NULL; ELSE RETURN OLD; END IF # 0 # 0
            BEFORE UPDATE ON outbox FOR EACH ROW # IF NEW IS NOT DISTINCT FROM OLD THEN RETURN NULL; END IF # 0 # 0
            AFTER UPDATE ON outbox FOR EACH ROW # RAISE NOTICE 'raise it'; RETURN NULL # 0 # 0
            BEFORE DELETE ON outbox FOR EACH ROW # RAISE 'no update' # 0 # 0
            """)
    void judgesWhetherATriggerRefusesTheNumber(
            String events, String body, int ofInvoices, int ofLog) throws Exception {
        Site site = log();
        site.execute(
                "CREATE FUNCTION deny() RETURNS void LANGUAGE plpgsql AS $$BEGIN RAISE 'no'; END$$",
                "CREATE FUNCTION f() RETURNS trigger LANGUAGE plpgsql AS $$BEGIN %s; RETURN NEW; END$$"
                        .formatted(body),
                "CREATE TRIGGER own %s EXECUTE FUNCTION f()".formatted(events));
        site.run(ofInvoices, "attach", site.outbox("--sequence-options="));
        String output = site.run(ofLog, "attach", site.outbox("--event-log"));
        assertThat(output.contains("could then not store the number")).isEqualTo(ofLog == 1);
    }
}
