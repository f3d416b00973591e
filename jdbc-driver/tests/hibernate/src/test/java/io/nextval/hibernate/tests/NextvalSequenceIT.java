package io.nextval.hibernate.tests;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.client.blocks.Restores;

import org.hibernate.SessionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.Timeout;

import java.lang.reflect.Field;
import java.math.BigInteger;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;

import javax.sql.DataSource;

/** Ids of a cluster for rows in PostgreSQL, by every way in which Hibernate inserts. */
@Timeout(120)
@TestInstance(Lifecycle.PER_CLASS)
@Tag("every-version")
final class NextvalSequenceIT {
    private static final int ROWS = 120;

    private Numbers numbers;
    private DataSource database;
    private SessionFactory factory;

    @BeforeAll
    void start() throws SQLException {
        numbers = Numbers.start("NextvalSequenceIT");
        database = Postgres.database("sequence_it");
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
                                Orm.ENTITIES,
                                database,
                                Orm.URL,
                                numbers.url(),
                                Orm.DDL,
                                "create-drop"),
                        Invoice.class,
                        Receipt.class,
                        Vehicle.class,
                        Car.class,
                        IntRow.class,
                        ShortRow.class,
                        TextRow.class,
                        BigRow.class);
    }

    @AfterEach
    void close() {
        factory.close();
    }

    @Test
    void persistsInBatchesWithIdsThatAreKnownBeforeTheInsert() {
        List<Long> known = Inserts.persisted(factory, ROWS);
        assertThat(known).hasSize(ROWS).isSorted().doesNotHaveDuplicates();
        assertThat(Orm.ids(factory, Invoice.class)).isEqualTo(known);
    }

    /**
     * {@code RestoresTest} covers the signs of a restore; a test cannot give one to its own JVM.
     */
    @Test
    void dropsItsBlockWhenTheJvmIsRestoredFromAnImage() throws Exception {
        Inserts.persisted(factory, 1);
        long afterTheBlock = numbers.one("SELECT nextval('invoices')");
        Field restores = Restores.class.getDeclaredField("count");
        restores.setAccessible(true);

        ((AtomicLong) restores.get(Restores.OF_THE_JVM)).incrementAndGet();

        assertThat(Inserts.persisted(factory, 1).get(0)).isGreaterThan(afterTheBlock);
    }

    @Test
    void insertsWithAStatelessSession() {
        Inserts.withAStatelessSession(factory, ROWS);
    }

    @Test
    void insertsValuesByHql() throws SQLException {
        int inserted =
                Inserts.byHql(factory, "insert into Invoice(customer) values ('a'), ('b'), ('c')");
        assertThat(inserted).isEqualTo(3);
        assertThat(Orm.ids(factory, Invoice.class))
                .hasSize(3)
                .doesNotHaveDuplicates()
                .allMatch(id -> id > 0);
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
        assertThat(Orm.ids(factory, Invoice.class))
                .hasSize(2 * ROWS)
                .doesNotHaveDuplicates()
                .allMatch(id -> id > before);
        long after = numbers.one("SELECT nextval('invoices')");
        assertThat(after).as("strict ids leave no gap").isEqualTo(before + 2 * ROWS + 1);
    }

    @Test
    void insertsIntoJoinedTables() {
        Inserts.intoJoinedTables(factory, ROWS);
    }

    @Test
    void drawsEachIdWhenItIsAskedForWithoutBlocks() throws SQLException {
        long last = numbers.one("SELECT nextval('\"Shop\".receipts')");
        List<Long> known = new ArrayList<>();
        factory.inTransaction(
                session -> {
                    for (int i = 0; i < 5; i++) {
                        Receipt receipt = new Receipt();
                        session.persist(receipt);
                        known.add(receipt.id());
                    }
                });
        assertThat(last).isEqualTo(-10);
        assertThat(known).containsExactly(-5L, 0L, 5L, 10L, 15L);
        assertThat(numbers.one("SELECT nextval('\"Shop\".receipts')")).isEqualTo(20);
    }

    @Test
    void givesIdsOfOtherClasses() {
        factory.inTransaction(
                session -> {
                    IntRow intRow = new IntRow();
                    ShortRow shortRow = new ShortRow();
                    TextRow textRow = new TextRow();
                    BigRow bigRow = new BigRow();
                    for (Object row : List.of(intRow, shortRow, textRow, bigRow)) {
                        session.persist(row);
                    }
                    assertThat(
                                    LongStream.of(
                                            intRow.id == null ? 0 : intRow.id,
                                            shortRow.id == null ? 0 : shortRow.id,
                                            Long.parseLong(String.valueOf(textRow.id)),
                                            new BigInteger(String.valueOf(bigRow.id)).longValue()))
                            .doesNotHaveDuplicates()
                            .allMatch(id -> id > 0);
                });
    }
}
