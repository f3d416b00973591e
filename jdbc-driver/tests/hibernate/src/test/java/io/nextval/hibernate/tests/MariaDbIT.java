package io.nextval.hibernate.tests;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.hibernate.NextvalDocuments;
import io.nextval.mariadb.MariaDb;

import org.hibernate.SessionFactory;
import org.hibernate.dialect.MariaDBDialect;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Ids from a cluster for rows in MariaDB. MariaDB's own sequences must not be used, and HQL inserts
 * with another strategy than on PostgreSQL.
 */
@Timeout(120)
@EnabledOnOs(value = OS.LINUX, architectures = "amd64")
@TestInstance(Lifecycle.PER_CLASS)
final class MariaDbIT {
    @RegisterExtension static final MariaDb MARIADB = new MariaDb("shop");

    private static final int ROWS = 120;

    private Numbers numbers;
    private SessionFactory factory;

    @BeforeAll
    void start() throws SQLException {
        numbers = Numbers.start("MariaDbIT");
    }

    @AfterAll
    void stop() throws SQLException {
        numbers.close();
    }

    @BeforeEach
    void open() {
        factory =
                Orm.build(
                        Map.of(
                                "hibernate.connection.url",
                                MARIADB.url(),
                                Orm.URL,
                                numbers.url(),
                                Orm.DDL,
                                "create-drop"),
                        Invoice.class,
                        Vehicle.class,
                        Car.class,
                        AfterCommitIT.Bill.class);
    }

    @AfterEach
    void close() {
        factory.close();
    }

    @Test
    void numbersAfterTheCommit() {
        AfterCommitIT.Bill bill = new AfterCommitIT.Bill();
        factory.inTransaction(session -> session.persist(bill));
        assertThat(NextvalDocuments.await(factory, bill, Duration.ofSeconds(60))).isTrue();
        assertThat(
                        factory.fromSession(
                                        session -> session.find(AfterCommitIT.Bill.class, bill.id))
                                .code)
                .isEqualTo("26-1");
    }

    @Test
    void persistsInBatchesWithIdsOfTheClusterAndNoSequenceInTheDatabase() throws SQLException {
        assertThat(factory.unwrap(SessionFactoryImplementor.class).getJdbcServices().getDialect())
                .isInstanceOf(MariaDBDialect.class);
        long before = numbers.one("SELECT nextval('invoices')");
        List<Long> known = Inserts.persisted(factory, ROWS);
        assertThat(known)
                .hasSize(ROWS)
                .isSorted()
                .doesNotHaveDuplicates()
                .allMatch(id -> id > before);
        assertThat(Orm.ids(factory, Invoice.class)).isEqualTo(known);
        assertThat(numbers.one("SELECT nextval('invoices')")).isGreaterThan(known.get(ROWS - 1));
        assertThat(sequencesInTheDatabase()).isZero();
    }

    @Test
    void insertsWithAStatelessSession() {
        Inserts.withAStatelessSession(factory, ROWS);
    }

    @Test
    void insertsValuesByHql() throws SQLException {
        long before = numbers.one("SELECT nextval('invoices')");
        assertThat(
                        Inserts.byHql(
                                factory,
                                "insert into Invoice(customer) values ('a'), ('b'), ('c')"))
                .isEqualTo(3);
        assertThat(Orm.ids(factory, Invoice.class))
                .hasSize(3)
                .doesNotHaveDuplicates()
                .allMatch(id -> id > before);
    }

    @Test
    void insertsWhatIsSelectedByHql() throws SQLException {
        long before = numbers.one("SELECT nextval('invoices')");
        Inserts.persisted(factory, ROWS);
        assertThat(
                        Inserts.byHql(
                                factory,
                                "insert into Invoice(customer) select i.customer from Invoice i"))
                .isEqualTo(ROWS);
        List<Long> ids = Orm.ids(factory, Invoice.class);
        assertThat(ids).hasSize(2 * ROWS).doesNotHaveDuplicates().allMatch(id -> id > before);
        assertThat(numbers.one("SELECT nextval('invoices')")).isGreaterThan(ids.get(2 * ROWS - 1));
    }

    @Test
    void insertsWhatIsSelectedIntoJoinedTables() {
        Inserts.intoJoinedTables(factory, ROWS);
    }

    private long sequencesInTheDatabase() {
        return factory.fromSession(
                session ->
                        session.createNativeQuery(
                                        "select count(*) from information_schema.tables"
                                                + " where table_type = 'SEQUENCE'",
                                        Long.class)
                                .getSingleResult());
    }
}
