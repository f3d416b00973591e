package io.nextval.hibernate.tests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nextval.hibernate.NextvalSequence;

import jakarta.persistence.ElementCollection;
import jakarta.persistence.Embeddable;
import jakarta.persistence.Embedded;
import jakarta.persistence.EmbeddedId;
import jakarta.persistence.Entity;
import jakarta.persistence.FetchType;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.MappedSuperclass;
import jakarta.persistence.OneToOne;

import org.hibernate.Hibernate;
import org.hibernate.MappingException;
import org.hibernate.Session;
import org.hibernate.SessionFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.Timeout;

import java.io.Serializable;
import java.math.BigDecimal;
import java.sql.SQLException;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;

import javax.sql.DataSource;

/** The text that an attribute gives as an idempotency key, for each kind of attribute. */
@Timeout(120)
@TestInstance(Lifecycle.PER_CLASS)
final class KeyTypesIT {
    private Numbers numbers;
    private DataSource database;

    @BeforeAll
    void start() throws SQLException {
        numbers = Numbers.start("KeyTypesIT");
        database = Postgres.database("key_types_it");
    }

    @AfterAll
    void stop() throws SQLException {
        numbers.close();
    }

    private SessionFactory open(Class<?>... entities) {
        return Orm.build(
                Map.of(Orm.ENTITIES, database, Orm.URL, numbers.url(), Orm.DDL, "create-drop"),
                entities);
    }

    /** Inserts the entity in a session of its own, and rolls back. */
    private static <T> T attempt(SessionFactory factory, Function<Session, T> make) {
        try (Session session = factory.openSession()) {
            session.beginTransaction();
            try {
                T entity = make.apply(session);
                session.persist(entity);
                session.flush();
                return entity;
            } finally {
                session.getTransaction().rollback();
            }
        }
    }

    private long numberOf(String sequence, Object key) throws SQLException {
        return numbers.one("SELECT number_for('" + sequence + "', '" + key + "')");
    }

    @Test
    void anAssociationStandsForItsId() throws SQLException {
        try (SessionFactory factory = open(Purchase.class, Bill.class, Parcel.class, Label.class)) {
            Purchase purchase = new Purchase();
            Purchase other = new Purchase();
            factory.inTransaction(
                    session -> {
                        session.persist(purchase);
                        session.persist(other);
                        session.persist(new Parcel(purchase));
                    });

            Bill loaded = attempt(factory, s -> new Bill(s.find(Purchase.class, purchase.id)));
            Bill lazy =
                    attempt(factory, s -> new Bill(s.getReference(Purchase.class, purchase.id)));
            Bill detached = attempt(factory, s -> new Bill(purchase));
            Bill another =
                    attempt(factory, s -> new Bill(s.getReference(Purchase.class, other.id)));
            Label nested =
                    attempt(
                            factory,
                            s ->
                                    new Label(
                                            s.createQuery("from Parcel", Parcel.class)
                                                    .getSingleResult()));

            assertThat(loaded.number).isEqualTo(numberOf("bills", purchase.id));
            assertThat(lazy.number).isEqualTo(loaded.number);
            assertThat(Hibernate.isInitialized(lazy.purchase)).isFalse();
            assertThat(detached.number).isEqualTo(loaded.number);
            assertThat(another.number).isEqualTo(numberOf("bills", other.id)).isEqualTo(2);
            assertThat(nested.number).isEqualTo(numberOf("labels", purchase.id));

            assertThatThrownBy(() -> attempt(factory, s -> new Bill(new Purchase())))
                    .satisfies(e -> assertThat(Messages.of(e)).contains("has no id yet"));
            assertThat(numberOf("bills", "next")).as("the refusal drew nothing").isEqualTo(3);
        }
    }

    @Test
    void valuesKeepTheirText() throws SQLException {
        try (SessionFactory factory = open(Values.class)) {
            Values row = attempt(factory, session -> new Values());

            assertThat(row.byUuid)
                    .isEqualTo(numberOf("vals", "a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11"));
            assertThat(row.byBytes).isEqualTo(numberOf("vals", "\\x0a1b"));
            assertThat(row.byAmount).isEqualTo(numberOf("vals", "7.50"));
            assertThat(row.byDate).isEqualTo(numberOf("vals", "2026-01-31"));
            assertThat(row.byWeekday).isEqualTo(numberOf("vals", "MONDAY"));
            assertThat(row.byCode).isEqualTo(numberOf("vals", "Code[region=eu, serial=7]"));
        }
    }

    @Test
    void aTypeWithoutAStableTextIsRefusedAtStartUp() {
        for (List<Class<?>> entities :
                List.<List<Class<?>>>of(
                        List.of(ByEmbedded.class),
                        List.of(ByChars.class),
                        List.of(ByDate.class),
                        List.of(ByList.class),
                        List.of(ByRecordOfBytes.class),
                        List.of(ByCompositeId.class, Composite.class))) {
            assertThatThrownBy(() -> open(entities.toArray(Class<?>[]::new)).close())
                    .as("%s", entities)
                    .isInstanceOf(MappingException.class)
                    .hasMessageContaining("the key \"source\"")
                    .hasMessageContaining("no stable text form");
        }
    }

    @Test
    void aVoidNumberIsRefused() throws SQLException {
        numbers.execute("CREATE SEQUENCE notes WITH ACCOUNTS");
        numbers.execute(
                "SELECT void('notes', "
                        + numberOf("notes", "a")
                        + ", 'cancelled\nSEVERE: forged')");
        try (SessionFactory factory = open(Note.class)) {
            assertThat(attempt(factory, session -> new Note("b")).number).isEqualTo(2);
            assertThatThrownBy(() -> attempt(factory, session -> new Note("a")))
                    .hasMessageContainingAll("Note.number", "void", "settle = true")
                    .hasMessageNotContaining("\n");
        }
    }

    @MappedSuperclass
    static class Row {
        @Id
        @GeneratedValue(strategy = GenerationType.IDENTITY)
        long id;
    }

    @Entity(name = "Purchase")
    static class Purchase extends Row {
        @Nullable String text;
    }

    @Entity(name = "Bill")
    static class Bill extends Row {
        @ManyToOne(fetch = FetchType.LAZY)
        @Nullable Purchase purchase;

        @NextvalSequence(value = "bills", key = "purchase")
        @Nullable Long number;

        Bill() {}

        Bill(Purchase purchase) {
            this.purchase = purchase;
        }
    }

    /** Its id is an association. */
    @Entity(name = "Parcel")
    static class Parcel {
        @Id @OneToOne @Nullable Purchase purchase;

        Parcel() {}

        Parcel(Purchase purchase) {
            this.purchase = purchase;
        }
    }

    @Entity(name = "Label")
    static class Label extends Row {
        @ManyToOne @Nullable Parcel parcel;

        @NextvalSequence(value = "labels", key = "parcel")
        @Nullable Long number;

        Label() {}

        Label(Parcel parcel) {
            this.parcel = parcel;
        }
    }

    @Embeddable
    record Code(String region, int serial) {}

    @Entity(name = "Vals")
    static class Values extends Row {
        UUID uuid = UUID.fromString("A0EEBC99-9C0B-4EF8-BB6D-6BB9BD380A11");
        byte[] bytes = {0x0a, 0x1b};
        BigDecimal amount = new BigDecimal("7.50");
        LocalDate issued = LocalDate.of(2026, 1, 31);
        DayOfWeek weekday = DayOfWeek.MONDAY;
        @Embedded Code code = new Code("eu", 7);

        @NextvalSequence(value = "vals", key = "uuid")
        @Nullable Long byUuid;

        @NextvalSequence(value = "vals", key = "bytes")
        @Nullable Long byBytes;

        @NextvalSequence(value = "vals", key = "amount")
        @Nullable Long byAmount;

        @NextvalSequence(value = "vals", key = "issued")
        @Nullable Long byDate;

        @NextvalSequence(value = "vals", key = "weekday")
        @Nullable Long byWeekday;

        @NextvalSequence(value = "vals", key = "code")
        @Nullable Long byCode;
    }

    @MappedSuperclass
    static class Numbered extends Row {
        @NextvalSequence(value = "refused", key = "source")
        @Nullable Long number;
    }

    @Entity(name = "Note")
    static class Note extends Row {
        @Nullable String source;

        @NextvalSequence(value = "notes", key = "source")
        @Nullable Long number;

        Note() {}

        Note(String source) {
            this.source = source;
        }
    }

    @Embeddable
    static class Pair implements Serializable {
        private static final long serialVersionUID = 1L;

        int region;
        int serial;
    }

    @Embeddable
    @SuppressWarnings("ArrayRecordComponent") // the reason for its refusal
    record Digest(byte[] bytes) {}

    @Entity(name = "Composite")
    static class Composite {
        @EmbeddedId @Nullable Pair id;
    }

    @Entity(name = "ByEmbedded")
    static class ByEmbedded extends Numbered {
        @Embedded @Nullable Pair source;
    }

    @Entity(name = "ByChars")
    static class ByChars extends Numbered {
        char[] source = {};
    }

    @Entity(name = "ByDate")
    static class ByDate extends Numbered {
        @Nullable Date source;
    }

    @Entity(name = "ByList")
    static class ByList extends Numbered {
        @ElementCollection List<String> source = new ArrayList<>();
    }

    @Entity(name = "ByRecordOfBytes")
    static class ByRecordOfBytes extends Numbered {
        @Embedded @Nullable Digest source;
    }

    @Entity(name = "ByCompositeId")
    static class ByCompositeId extends Numbered {
        @ManyToOne @Nullable Composite source;
    }
}
