package io.nextval.integrations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;

import io.nextval.hibernate.NextvalDocuments;
import io.nextval.hibernate.NextvalSequence;
import io.nextval.jdbc.DocumentNumberer;
import io.nextval.mariadb.MariaDb;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;

import org.hibernate.JDBCException;
import org.hibernate.MappingException;
import org.hibernate.SessionFactory;
import org.hibernate.cfg.Configuration;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;

/** Hibernate and plain JDBC on MariaDB through the wrapping driver. */
@Timeout(120)
@EnabledOnOs(value = OS.LINUX, architectures = "amd64")
@Tag("nightly")
final class HibernateMariaDbIT {
    private static final String NEXTVAL = "jdbc:nextval:mem:HibernateMariaDbIT";
    private static final String LOCAL =
            "SELECT count(*) FROM information_schema.tables WHERE table_type = 'SEQUENCE'";
    private static final int ROWS = 120;

    @RegisterExtension static final MariaDb MARIADB = new MariaDb("shop");

    private final HikariDataSource pool =
            Pools.open(MARIADB.wrappedUrl("mem:HibernateMariaDbIT", "orders,parcel_ids"));

    @BeforeEach
    void dropEverything() throws SQLException {
        Sql.execute(MARIADB.url(), "DROP TABLE IF EXISTS customer_orders, parcels");
        Sql.execute(NEXTVAL, "DROP SEQUENCE IF EXISTS orders, parcel_ids");
    }

    @AfterEach
    void close() {
        pool.close();
    }

    @Test
    void createsTheSequenceInTheClusterAndPersistsInBatches() throws SQLException {
        try (SessionFactory factory = Hibernate.boot(pool, "create", Order.class)) {
            assertThat(Hibernate.persistOrders(factory, ROWS))
                    .containsExactlyElementsOf(LongStream.rangeClosed(1, ROWS).boxed().toList());
        }
        assertThat(Sql.numbers(MARIADB.url(), "SELECT count(*) FROM customer_orders"))
                .containsExactly((long) ROWS);
        assertThat(Sql.numbers(MARIADB.url(), LOCAL)).containsExactly(0L);
        Hibernate.nextBehindTheReserve(NEXTVAL, "orders", 200);
    }

    @Test
    void behindAnotherWrapperAnEntryWithADatabaseNeedsThatNameInTheStatement() throws SQLException {
        System.setProperty("p6spy.config.appender", "com.p6spy.engine.spy.appender.StdoutLogger");
        String url =
                MARIADB.wrappedUrl("mem:HibernateMariaDbIT", "shop.tickets")
                        .replace(":mariadb:", ":p6spy:mariadb:");
        Sql.execute(NEXTVAL, "CREATE SCHEMA shop", "CREATE SEQUENCE shop.tickets START 5001");
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SELECT NEXT VALUE FOR shop.tickets")) {
            assertThatThrownBy(() -> connection.prepareStatement("SELECT NEXT VALUE FOR tickets"))
                    .hasMessageContaining("name the database in the statement");
            assertThat(row.next()).isTrue();
            assertThat(row.getLong(1)).isEqualTo(5001);
        } finally {
            Sql.execute(NEXTVAL, "DROP SEQUENCE shop.tickets", "DROP SCHEMA shop");
        }
    }

    /** MariaDB shows only the end of its cache, which the import reads too. */
    @Test
    void refusesToRepeatTheNumbersOfTheDatabasesOwnSequence() throws SQLException {
        String url =
                MARIADB.wrappedUrl("mem:HibernateMariaDbIT", "used")
                        + "&nextval.ignoreLocalSequences=";
        Sql.execute(MARIADB.url(), "CREATE SEQUENCE used CACHE 10", "SELECT NEXT VALUE FOR used");
        try {
            assertThatThrownBy(() -> Sql.execute(url, "CREATE SEQUENCE used START WITH 10"))
                    .hasMessageContaining("has reached 10");
            Sql.execute(url, "CREATE SEQUENCE used START WITH 11");
            assertThat(Sql.numbers(url, "SELECT NEXT VALUE FOR used")).containsExactly(11L);
        } finally {
            Sql.execute(MARIADB.url(), "DROP SEQUENCE used");
        }
    }

    @Entity(name = "Voucher")
    static class Voucher {
        @Id long id;

        @NextvalSequence(value = "vouchers", afterCommit = true)
        @Nullable Long code;
    }

    @ParameterizedTest
    @CsvSource({
        "false, create, MariaDB",
        "false, update, MariaDB",
        "true, create-drop, H2",
        "true, update, H2",
        "true, create, PostgreSQL"
    })
    void aGeneratedTableIsNumberedWithoutAnySetUp(boolean inH2, String action, String dialect)
            throws SQLException {
        Sql.execute(MARIADB.url(), "DROP TABLE IF EXISTS Voucher");
        Sql.execute(NEXTVAL, "DROP SEQUENCE IF EXISTS vouchers");
        try (SessionFactory factory =
                new Configuration()
                        .addAnnotatedClass(Voucher.class)
                        .setProperty(
                                "hibernate.connection.url",
                                inH2 ? "jdbc:h2:mem:" + action : MARIADB.url())
                        .setProperty(
                                "hibernate.dialect", "org.hibernate.dialect." + dialect + "Dialect")
                        .setProperty("hibernate.hbm2ddl.auto", action)
                        .setProperty("nextval.url", NEXTVAL)
                        .buildSessionFactory()) {
            Voucher voucher = new Voucher();
            factory.inTransaction(session -> session.persist(voucher));

            assertThat(NextvalDocuments.await(factory, voucher, Duration.ofSeconds(60))).isTrue();
            assertThat(voucher.code).isOne();
        }
    }

    @Test
    void numbersCommittedRows() throws SQLException {
        Sql.execute(NEXTVAL, "CREATE SEQUENCE bills PER YEAR FORMAT '{YY}-{N}' WITH ACCOUNTS");
        Sql.execute(
                MARIADB.url(),
                "CREATE TABLE bill (id char(8) PRIMARY KEY, day date, code char(12), nextval_key char(36) DEFAULT (uuid()) INVISIBLE)",
                "INSERT INTO bill VALUES ('a', '2026-05-02', NULL), ('b', '2026-05-01', NULL)");
        try (DocumentNumberer bills =
                DocumentNumberer.of(pool, "bill", "id", "code")
                        .date("day")
                        .start(NEXTVAL, "bills")) {
            assertThat(bills.await("a", Duration.ofSeconds(60)).orElseThrow().number())
                    .isEqualTo("26-2");
        }
        assertThat(Sql.numbers(NEXTVAL, "SELECT settled('bills', on_date => '2026-05-01')"))
                .containsExactly(2L);
    }

    @Test
    void findsTheSequenceOfTheClusterWhenItValidatesTheSchema() {
        Hibernate.boot(pool, "create", Order.class).close();
        try (SessionFactory factory = Hibernate.boot(pool, "validate", Order.class)) {
            assertThat(Hibernate.persistOrders(factory, 1)).containsExactly(1L);
        }
    }

    @Test
    void doesNotBootWithASequenceOfAnotherIncrement() throws SQLException {
        Hibernate.boot(pool, "create", Order.class).close();
        Sql.execute(NEXTVAL, "ALTER SEQUENCE orders INCREMENT BY 10");
        assertThatExceptionOfType(MappingException.class)
                .isThrownBy(() -> Hibernate.boot(pool, "none", Order.class).close())
                .havingRootCause()
                .isInstanceOf(MappingException.class)
                .withMessageContaining("increment size is [10]");
    }

    @Test
    void insertsByTheQueryLanguageWhatIsOneRowForEachNumber() throws SQLException {
        try (SessionFactory factory = Hibernate.boot(pool, "create", Order.class, Parcel.class)) {
            for (String entity : List.of("Order", "Parcel")) {
                String insert = "insert into " + entity + " (item) ";
                assertThat(Hibernate.execute(factory, insert + "values ('tea')")).isEqualTo(1);
                assertThat(Hibernate.execute(factory, insert + "values ('a'), ('b')")).isEqualTo(2);
            }
            assertThatExceptionOfType(JDBCException.class)
                    .isThrownBy(
                            () ->
                                    Hibernate.execute(
                                            factory,
                                            "insert into Parcel (item) select item from Order"))
                    .withMessageContaining("draw the numbers first");
        }
        assertThat(Sql.numbers(MARIADB.url(), "SELECT id FROM parcels ORDER BY id"))
                .containsExactly(1L, 2L, 3L);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void noFormReachesTheDatabasesOwnSequence(boolean isThere) throws SQLException {
        if (isThere) {
            Sql.execute(MARIADB.url(), "CREATE SEQUENCE 4711_seq", "CREATE SEQUENCE app_seq");
        }
        Sql.execute(NEXTVAL, "DROP SEQUENCE IF EXISTS \"4711_seq\"");
        String url = MARIADB.wrappedUrl("mem:HibernateMariaDbIT", "*");
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE SEQUENCE 4711_seq START WITH 100");
            assertThat(Sql.numbers(connection, "SELECT NEXTVAL(4711_seq)")).containsExactly(100L);
            assertThat(Sql.numbers(connection, "SELECT NEXT VALUE FOR shop.4711_seq"))
                    .containsExactly(101L);
            assertThat(Sql.numbers(connection, "SELECT 1e1 + 0x1F + .5")).hasSize(1);
            for (String sql :
                    List.of(
                            "SELECT /*!50000 NEXTVAL(4711_seq) */",
                            "EXECUTE IMMEDIATE \"SELECT NEXTVAL(4711_seq)\"",
                            "CREATE PROCEDURE p() SELECT NEXTVAL(app_seq)")) {
                assertThatExceptionOfType(SQLFeatureNotSupportedException.class)
                        .as(sql)
                        .isThrownBy(() -> statement.execute(sql));
            }
        }
        assertThat(Sql.numbers(NEXTVAL, "SELECT nextval('\"4711_seq\"')")).containsExactly(102L);
        Sql.execute(MARIADB.url(), "DROP SEQUENCE IF EXISTS 4711_seq, app_seq");
    }

    @Test
    void drawsInTheFormsThatMariaDbHas() throws SQLException {
        Sql.execute(NEXTVAL, "CREATE SEQUENCE orders START 100");
        Sql.execute(
                MARIADB.url(), "CREATE TABLE customer_orders (id bigint PRIMARY KEY, item text)");
        try (Connection connection = pool.getConnection()) {
            assertThat(Sql.numbers(connection, "SELECT NEXTVAL(orders)")).containsExactly(100L);
            assertThat(Sql.numbers(connection, "SELECT NEXT VALUE FOR `orders`"))
                    .containsExactly(101L);
            assertThat(Sql.numbers(connection, "SELECT LASTVAL(orders)")).containsExactly(101L);
            assertThat(Sql.numbers(connection, "SELECT LASTVAL(orders) # the last")).hasSize(1);
            assertThat(Sql.numbers(connection, "# it's\nSELECT # the last\nLASTVAL(orders); # 1"))
                    .containsExactly(101L);
            try (PreparedStatement insert =
                    connection.prepareStatement(
                            "INSERT INTO customer_orders VALUES (NEXT VALUE FOR orders, ?)"
                                    + " RETURNING id")) {
                for (long expected : List.of(102L, 103L)) {
                    insert.setString(1, "it\\'s # nextval(orders)");
                    try (ResultSet row = insert.executeQuery()) {
                        assertThat(row.next()).isTrue();
                        assertThat(row.getLong(1)).isEqualTo(expected);
                    }
                }
            }
        }
        assertThat(Sql.numbers(MARIADB.url(), "SELECT id FROM customer_orders ORDER BY id"))
                .containsExactly(102L, 103L);
    }
}
