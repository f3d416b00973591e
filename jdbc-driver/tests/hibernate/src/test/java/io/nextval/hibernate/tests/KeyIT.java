package io.nextval.hibernate.tests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nextval.hibernate.NextvalSequence;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;

import org.hibernate.HibernateException;
import org.hibernate.MappingException;
import org.hibernate.SessionFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.Timeout;

import java.sql.SQLException;
import java.util.List;
import java.util.Map;

import javax.sql.DataSource;

/** An entity gets the same number again by its key, even if it was never inserted. */
@Timeout(60)
@TestInstance(Lifecycle.PER_CLASS)
final class KeyIT {
    private Numbers numbers;
    private DataSource database;

    @BeforeAll
    void start() throws SQLException {
        numbers = Numbers.start("KeyIT");
        database = Postgres.database("key_it");
    }

    @AfterAll
    void stop() throws SQLException {
        numbers.close();
    }

    @Test
    void theSameKeyGetsTheSameNumberAfterARollback() {
        try (SessionFactory factory = open(Bill.class)) {
            Bill lost = new Bill("a", "order 1");
            assertThatThrownBy(
                            () ->
                                    factory.inTransaction(
                                            session -> {
                                                session.persist(lost);
                                                session.flush();
                                                throw new IllegalStateException("died");
                                            }))
                    .hasMessage("died");
            Bill other = new Bill("b", "order 2");
            Bill again = new Bill("c", "order 1");
            factory.inTransaction(session -> session.persist(other));
            factory.inTransaction(session -> session.persist(again));

            assertThat(lost.number).isEqualTo(1);
            assertThat(other.number).isEqualTo(2);
            assertThat(again.number).isEqualTo(1);
            assertThat(again.id).isEqualTo(lost.id);
            assertThatThrownBy(
                            () ->
                                    factory.inTransaction(
                                            session -> session.persist(new Bill("d", null))))
                    .isInstanceOf(HibernateException.class)
                    .hasMessageContaining("the key attribute \"order\" must not be null");
        }
    }

    @Test
    void anHqlInsertMustGiveAKeyedId() {
        try (SessionFactory factory = open(Voucher.class)) {
            for (String rows : List.of("values ('a')", "values ('a'), ('b')", "select 'a'")) {
                assertThatThrownBy(
                                () -> Inserts.byHql(factory, "insert into Voucher(buyer) " + rows))
                        .as(rows)
                        .isInstanceOf(HibernateException.class)
                        .hasMessageContainingAll("Voucher.id", "HQL INSERT", "its key");
            }
            Inserts.byHql(factory, "insert into Voucher(id, buyer) values (7, 'a')");
            assertThat(Orm.ids(factory, Voucher.class)).containsExactly(7L);
        }
    }

    @Test
    void refusesAKeyThatIsNoAttribute() {
        assertThatThrownBy(() -> open(Wrong.class))
                .isInstanceOf(MappingException.class)
                .hasMessageContaining("the key \"nothing\" is not an attribute of");
    }

    private SessionFactory open(Class<?>... entities) {
        return Orm.build(
                Map.of(Orm.ENTITIES, database, Orm.URL, numbers.url(), Orm.DDL, "create-drop"),
                entities);
    }

    @Entity(name = "Bill")
    static class Bill {
        @Id
        @NextvalSequence(value = "bill_ids", key = "order")
        @Nullable Long id;

        @NextvalSequence(value = "bills", key = "order")
        @Nullable Long number;

        @jakarta.persistence.Column(name = "of_order")
        @Nullable String order;

        @Nullable String text;

        Bill() {}

        Bill(String text, @Nullable String order) {
            this.text = text;
            this.order = order;
        }
    }

    @Entity(name = "Voucher")
    static class Voucher {
        @Id
        @NextvalSequence(value = "vouchers", key = "buyer")
        @Nullable Long id;

        @Nullable String buyer;
    }

    @Entity(name = "Wrong")
    static class Wrong {
        @Id @Nullable Long id;

        @NextvalSequence(value = "wrong", key = "nothing")
        @Nullable Long number;
    }
}
