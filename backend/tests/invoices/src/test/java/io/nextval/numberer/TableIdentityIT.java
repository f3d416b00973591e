package io.nextval.numberer;

import static io.nextval.numberer.Lab.CLUSTER;
import static io.nextval.numberer.Lab.OFTEN;
import static io.nextval.numberer.Lab.SEQUENCE;
import static io.nextval.numberer.Lab.awaitRows;
import static io.nextval.numberer.Lab.awaitStates;
import static io.nextval.numberer.Lab.cluster;
import static io.nextval.numberer.Lab.execute;
import static io.nextval.numberer.Lab.number;
import static io.nextval.testkit.Sql.rows;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.nextval.integrations.Postgres;
import io.nextval.jdbc.DocumentNumberer;
import io.nextval.postgres.PostgresServer;
import io.nextval.testkit.Distribution;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

import javax.sql.DataSource;

/** A table keeps its name in the keys, and no other table gets it. */
@Timeout(180)
final class TableIdentityIT {
    private static final String TABLE =
            "CREATE TABLE invoice (id bigserial PRIMARY KEY, code text UNIQUE)";
    private static final String NAMES =
            "SELECT DISTINCT regexp_replace(key, ':.*', '') FROM nextval.numbers";
    private static final DocumentNumberer.Listener FAILING =
            row -> {
                throw new IOException("the number stays open");
            };

    @RegisterExtension static final Postgres POSTGRES = new Postgres("identity");
    @RegisterExtension static final Postgres OTHER = new Postgres("identity_other");
    @RegisterExtension final Lab lab = new Lab();

    @BeforeEach
    void create() throws SQLException {
        POSTGRES.execute("DROP TABLE IF EXISTS invoice, bill", TABLE);
        OTHER.execute("DROP TABLE IF EXISTS invoice", TABLE);
        cluster(SEQUENCE);
    }

    @Test
    void twoServersWithOneSystemIdentifierGetDifferentNumbers(@TempDir Path images)
            throws Exception {
        Path east = images.resolve("east");
        Path west = images.resolve("west");
        try (EmbeddedPostgres image = server(east)) {
            execute(image.getJdbcUrl("postgres", "postgres"), TABLE);
        }
        assertThat(
                        new ProcessBuilder("cp", "-a", east.toString(), west.toString())
                                .start()
                                .waitFor())
                .isZero();
        List<String> numbers = new ArrayList<>();
        try (EmbeddedPostgres one = server(east);
                EmbeddedPostgres two = server(west)) {
            Set<String> identifiers = new HashSet<>();
            for (EmbeddedPostgres server : List.of(one, two)) {
                String url = server.getJdbcUrl("postgres", "postgres");
                identifiers.addAll(rows(url, "SELECT system_identifier FROM pg_control_system()"));
                execute(url, "INSERT INTO invoice SELECT generate_series(1, 20)");
                try (DocumentNumberer numberer =
                        lab.invoices(url).listener(FAILING).start(CLUSTER, "inv")) {
                    number(numberer, 20);
                }
                numbers.addAll(rows(url, "SELECT code FROM invoice"));
            }
            assertThat(identifiers).hasSize(1);
        }
        assertThat(numbers).hasSize(40).doesNotHaveDuplicates();
        awaitStates("open|40");
    }

    private static EmbeddedPostgres server(Path directory) throws IOException {
        return EmbeddedPostgres.builder()
                .setDataDirectory(directory)
                .setCleanDataDirectory(false)
                .setPort(PostgresServer.freePort())
                .setPGStartupWait(Duration.ofSeconds(60))
                .start();
    }

    @Test
    void aTableKeepsItsNameWhenItIsMovedAndRenamed() throws SQLException {
        POSTGRES.execute("INSERT INTO invoice VALUES (1), (2)");
        try (DocumentNumberer before =
                lab.invoices(POSTGRES.url()).listener(FAILING).start(CLUSTER, "inv")) {
            assertThat(number(before, 2)).isEqualTo("INV-2");
        }
        OTHER.execute(
                "DROP TABLE IF EXISTS bill",
                "CREATE TABLE bill (id bigint PRIMARY KEY, no text)",
                "INSERT INTO bill VALUES (1, 'INV-1'), (2, 'INV-2'), (3, NULL)");

        assertThat(
                        number(
                                lab.start(
                                        DocumentNumberer.of(
                                                lab.pool(OTHER.url()), "bill", "id", "no")),
                                3))
                .isEqualTo("INV-3");
        awaitStates("settled|3");
        assertThat(rows(CLUSTER, NAMES)).hasSize(1);
    }

    @Test
    void aCopyIsHeldWhereItsIdsCollideUntilItHasANameOfItsOwn() throws SQLException {
        POSTGRES.execute("INSERT INTO invoice VALUES (1), (2)");
        assertThat(number(lab.start(lab.invoices(POSTGRES.url())), 2)).isEqualTo("INV-2");
        awaitStates("settled|2");
        OTHER.execute("INSERT INTO invoice VALUES (1, 'INV-1'), (2, NULL)");

        try (DocumentNumberer copy = lab.invoices(OTHER.url()).start(CLUSTER, "inv")) {
            assertThatThrownBy(() -> number(copy, 2))
                    .hasMessageContainingAll("is held", "another document had this id");
        }
        assertThat(number(lab.start(lab.invoices(OTHER.url()).databaseName("copy")), 2))
                .isEqualTo("INV-3");
    }

    @Test
    void anIdThatIsUsedAgainWhileItsNumberIsOpenIsHeldOrReported() throws SQLException {
        POSTGRES.execute("INSERT INTO invoice SELECT generate_series(1, 4)");
        try (DocumentNumberer before =
                lab.invoices(POSTGRES.url()).listener(FAILING).start(CLUSTER, "inv")) {
            assertThat(number(before, 4)).isEqualTo("INV-4");
        }
        POSTGRES.execute("DELETE FROM invoice WHERE id > 2", "INSERT INTO invoice VALUES (3)");
        DocumentNumberer after = lab.start(lab.invoices(POSTGRES.url()));
        assertThatThrownBy(() -> number(after, 3))
                .hasMessageContainingAll("is held", "lacks other numbers");

        // Without a sign of the loss, the row looks as if its instance had died after the draw.
        POSTGRES.execute("INSERT INTO invoice VALUES (4, 'INV-4')");
        assertThat(number(after, 3)).isEqualTo("INV-3");
        lab.awaitLogged("check that no other document had this id");
    }

    @Test
    void theKeysOfRelease040KeepTheirMeaningAndItsInstancesWorkBesideOurs() throws Exception {
        Optional<Distribution> release =
                Distribution.releases().stream()
                        .filter(each -> each.directory().endsWith("nextval-0.4.0"))
                        .findFirst();
        assumeTrue(release.isPresent(), "no released version in -Dnextval.released");
        POSTGRES.execute(
                "ALTER TABLE invoice ADD CONSTRAINT short CHECK (code IS NULL)",
                "INSERT INTO invoice VALUES (1), (2)");
        try (AutoCloseable old = startOld(release.get())) {
            assertThat(old).isNotNull();
            awaitStates("open|2");
        }
        POSTGRES.execute("ALTER TABLE invoice DROP CONSTRAINT short");
        assertThat(number(lab.start(lab.invoices(POSTGRES.url()).searchInterval(OFTEN)), 2))
                .isEqualTo("INV-2");

        lab.closeLater(startOld(release.get()));
        for (int i = 0; i < 10; i++) {
            POSTGRES.execute("INSERT INTO invoice SELECT generate_series(1, 30) + " + (2 + 30 * i));
            awaitRows(POSTGRES.url(), "SELECT id FROM invoice WHERE code IS NULL");
        }
        awaitStates("settled|302");
        assertThat(rows(CLUSTER, NAMES)).hasSize(1);
    }

    /** The released driver reaches this JVM's node through its port. */
    private AutoCloseable startOld(Distribution release) throws Exception {
        lab.closeLater(DriverManager.getConnection(CLUSTER));
        String url =
                "jdbc:nextval://"
                        + rows(CLUSTER, "SELECT client_address FROM nextval.nodes").get(0)
                        + "/public";
        Object builder =
                release.driver()
                        .getClass()
                        .getClassLoader()
                        .loadClass(DocumentNumberer.class.getName())
                        .getMethod("of", DataSource.class, String.class, String.class, String.class)
                        .invoke(null, lab.pool(POSTGRES.url()), "invoice", "id", "code");
        builder.getClass().getMethod("searchInterval", Duration.class).invoke(builder, OFTEN);
        return (AutoCloseable)
                builder.getClass()
                        .getMethod("start", String.class, String.class)
                        .invoke(builder, url, "inv");
    }

    /** Release 0.4.0 took another name after pg_upgrade. */
    @Test
    void aNumberThatWasErasedIsRecognizedUnderAnEarlierName() throws SQLException {
        for (int id = 1; id <= 4; id++) {
            String key = "invoice.code@" + (id <= 2 ? "before" : "after") + ":" + id;
            cluster(
                    "SELECT nextcode('inv', key => '" + key + "')",
                    "SELECT settle('inv', key => '" + key + "')");
        }
        POSTGRES.execute(
                "INSERT INTO invoice VALUES (1, 'INV-1'), (2, NULL), (3, 'INV-3'), (4, 'INV-4'), (5, NULL)");
        DocumentNumberer numberer = lab.start(lab.invoices(POSTGRES.url()));

        assertThat(number(numberer, 5)).isEqualTo("INV-5");
        assertThatThrownBy(() -> number(numberer, 2)).hasMessageContaining("already issued INV-2");
        assertThat(rows(CLUSTER, "SELECT key FROM nextval.numbers WHERE number = 5"))
                .containsExactly("invoice.code@after:5");
    }
}
