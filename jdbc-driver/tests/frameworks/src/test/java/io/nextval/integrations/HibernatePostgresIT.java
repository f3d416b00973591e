package io.nextval.integrations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.zaxxer.hikari.HikariDataSource;

import org.hibernate.JDBCException;
import org.hibernate.MappingException;
import org.hibernate.SessionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;

/** Hibernate on PostgreSQL through the wrapping driver. */
@Timeout(60)
final class HibernatePostgresIT {
    private static final String NEXTVAL = "jdbc:nextval:mem:HibernatePostgresIT";
    private static final int ROWS = 120;

    @RegisterExtension static final Postgres POSTGRES = new Postgres("hibernate_orders");

    private final HikariDataSource pool =
            Pools.open(POSTGRES.wrappedUrl("mem:HibernatePostgresIT", "orders,parcel_ids"));

    @BeforeEach
    void dropEverything() throws SQLException {
        POSTGRES.execute("DROP TABLE IF EXISTS customer_orders, parcels, receipts");
        Sql.execute(NEXTVAL, "DROP SEQUENCE IF EXISTS orders, parcel_ids, receipts");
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
            factory.inSession(
                    session ->
                            assertThat(session.find(Order.class, 2L).item()).isEqualTo("item 1"));
        }
        assertThat(Sql.numbers(POSTGRES.url(), "SELECT count(*) FROM customer_orders"))
                .containsExactly((long) ROWS);
        assertThat(Sql.numbers(POSTGRES.url(), "SELECT 1 FROM pg_sequences")).isEmpty();
        assertThat(Sql.numbers(NEXTVAL, "SELECT \"increment\" FROM information_schema.sequences"))
                .containsExactly(50L);
        // Hibernate takes four values: one for the start, and one for each 50 ids.
        Hibernate.nextBehindTheReserve(NEXTVAL, "orders", 200);
    }

    @Test
    void insertsRowsByTheQueryLanguage() throws SQLException {
        try (SessionFactory factory = Hibernate.boot(pool, "create", Order.class, Parcel.class)) {
            for (String entity : List.of("Order", "Parcel")) {
                String insert = "insert into " + entity + " (item) values ";
                assertThat(Hibernate.execute(factory, insert + "('tea')")).isEqualTo(1);
                assertThat(Hibernate.execute(factory, insert + "('a'), ('b')")).isEqualTo(2);
            }
        }
        assertThat(Sql.numbers(POSTGRES.url(), "SELECT id FROM parcels ORDER BY id"))
                .containsExactly(1L, 2L, 3L);
        assertThat(Sql.numbers(POSTGRES.url(), "SELECT id FROM customer_orders ORDER BY id"))
                .containsExactly(1L, 2L, 3L);
    }

    /** Hibernate writes one statement, in which the database would draw for each of its rows. */
    @Test
    void copiesRowsByTheQueryLanguageWithTheAnnotationOnly() throws SQLException {
        Map<String, String> cluster = Map.of("nextval.url", NEXTVAL);
        try (SessionFactory factory =
                Hibernate.boot(pool, "create", cluster, Order.class, Receipt.class)) {
            Hibernate.persistOrders(factory, 3);
            assertThatExceptionOfType(JDBCException.class)
                    .isThrownBy(
                            () ->
                                    Hibernate.execute(
                                            factory,
                                            "insert into Order (item) select item from Order"))
                    .withMessageContaining("draw the numbers first")
                    .satisfies(e -> assertThat(e.getSQLState()).isEqualTo("0AX00"));
            assertThat(
                            Hibernate.execute(
                                    factory, "insert into Receipt (item) select item from Order"))
                    .isEqualTo(3);
        }
        assertThat(Sql.numbers(POSTGRES.url(), "SELECT id FROM receipts ORDER BY id"))
                .containsExactly(1L, 2L, 3L);
    }

    @Test
    void findsTheSequenceOfTheClusterWhenItValidatesTheSchema() throws SQLException {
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
}
