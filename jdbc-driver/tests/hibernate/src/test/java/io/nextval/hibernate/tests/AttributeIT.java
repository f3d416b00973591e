package io.nextval.hibernate.tests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.nextval.hibernate.NextvalSequence;

import jakarta.persistence.Column;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.Embeddable;
import jakarta.persistence.Embedded;
import jakarta.persistence.EmbeddedId;
import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.IdClass;
import jakarta.persistence.MappedSuperclass;
import jakarta.persistence.Transient;
import jakarta.persistence.Version;

import org.hibernate.MappingException;
import org.hibernate.SessionFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.Serializable;
import java.math.BigInteger;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

import javax.sql.DataSource;

/** The annotation on any attribute that may have it, and on those that cannot get a number. */
@Timeout(60)
@TestInstance(Lifecycle.PER_CLASS)
@Tag("every-version")
final class AttributeIT {
    private Numbers numbers;
    private DataSource database;

    @BeforeAll
    void start() throws SQLException {
        numbers = Numbers.start("AttributeIT");
        database = Postgres.database("attribute_it");
    }

    @AfterAll
    void stop() throws SQLException {
        numbers.close();
    }

    @Test
    void givesANumberBesideTheId() {
        try (SessionFactory factory = open(Parcel.class)) {
            Parcel first = new Parcel();
            Parcel given = new Parcel();
            given.number = 4711L;
            Parcel stateless = new Parcel();
            factory.inTransaction(
                    session -> {
                        session.persist(first);
                        session.persist(given);
                    });
            factory.inStatelessTransaction(session -> session.insert(stateless));
            factory.inTransaction(session -> session.merge(first).item = "changed");
            assertThat(
                            factory.<List<Long>>fromSession(
                                    session ->
                                            session.createQuery(
                                                            "select p.number from Parcel p order by"
                                                                    + " p.id",
                                                            Long.class)
                                                    .getResultList()))
                    .containsExactly(first.number, 4711L, stateless.number)
                    .containsExactly(1L, 4711L, 2L);
            assertThat(first.label.code).isEqualTo("100");
            assertThat(first.plain).isEqualTo(1);
            assertThat(first.big).isEqualTo(BigInteger.ONE);
        }
    }

    @Test
    void theAnnotationWinsOverGeneratedValue() {
        try (SessionFactory factory = open(Beside.class)) {
            Beside row = new Beside();
            factory.inTransaction(session -> session.persist(row));
            assertThat(row.id).isEqualTo(500);
        }
    }

    @Test
    void givesAPartOfAnEmbeddedId() {
        try (SessionFactory factory = open(Embedding.class)) {
            Embedding row = new Embedding();
            factory.inTransaction(session -> session.persist(row));
            assertThat(row.key.number).isEqualTo(1);
        }
    }

    @Test
    void givesAPartOfAnIdClassWhereHibernateCan() {
        if (org.hibernate.Version.getVersionString().startsWith("6.")) {
            assertThatExceptionOfType(MappingException.class)
                    .isThrownBy(() -> open(TwoIds.class))
                    .withMessageContaining("use @EmbeddedId");
            return;
        }
        try (SessionFactory factory = open(TwoIds.class)) {
            TwoIds row = new TwoIds();
            row.region = "west";
            factory.inTransaction(session -> session.persist(row));
            assertThat(row.number).isEqualTo(1);
        }
    }

    @Test
    void entitiesOfOneMappedSuperclassShareItsSequence() {
        try (SessionFactory factory = open(Left.class, Right.class)) {
            Left left = new Left();
            Right right = new Right();
            factory.inTransaction(
                    session -> {
                        session.persist(left);
                        session.persist(right);
                    });
            assertThat(left.id).isNotNull().isNotEqualTo(right.id);
            assertThat(left.number).isNotNull().isNotEqualTo(right.number);
        }
    }

    @ParameterizedTest
    @MethodSource("attributes")
    void anAttributeThatCanNotGetANumberIsRefusedAtTheStart(Class<?> entity, String message) {
        assertThatExceptionOfType(MappingException.class)
                .isThrownBy(() -> open(entity).close())
                .satisfies(e -> assertThat(Messages.of(e)).contains(message));
    }

    static Stream<Arguments> attributes() {
        return Stream.of(
                Arguments.of(UuidNumber.class, "cannot generate a number of type java.util.UUID"),
                Arguments.of(Versioned.class, "'@Version'"),
                Arguments.of(Forgotten.class, "Forgotten.number"),
                Arguments.of(InGetter.class, "InGetter.getNumber"),
                Arguments.of(
                        NotInserted.class,
                        "NotInserted.number has @NextvalSequence, but its column is not insertable"),
                Arguments.of(Lines.class, "Line.number"));
    }

    private SessionFactory open(Class<?>... entities) {
        return Orm.build(
                Map.of(Orm.ENTITIES, database, Orm.URL, numbers.url(), Orm.DDL, "create-drop"),
                entities);
    }

    @Entity(name = "Parcel")
    static class Parcel {
        @Id @GeneratedValue @Nullable Long id;

        @NextvalSequence("parcel_numbers")
        @Nullable Long number;

        @NextvalSequence(value = "parcel_plain", allocationSize = 1)
        int plain;

        @NextvalSequence("parcel_big")
        @Nullable BigInteger big;

        @Embedded Label label = new Label();
        @Nullable String item;
    }

    @Embeddable
    static class Label {
        @NextvalSequence(value = "labels", startWith = 100)
        @Nullable String code;

        @Column(updatable = false)
        @Nullable String colour;
    }

    @Entity(name = "Beside")
    static class Beside {
        @Id
        @GeneratedValue(strategy = GenerationType.IDENTITY)
        @NextvalSequence(value = "beside", startWith = 500)
        @Nullable Integer id;
    }

    @Embeddable
    static class Key implements Serializable {
        private static final long serialVersionUID = 1L;

        @NextvalSequence("embedded_ids")
        @Nullable Long number;

        String region = "east";

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Key key && region.equals(key.region);
        }

        @Override
        public int hashCode() {
            return region.hashCode();
        }
    }

    @Entity(name = "Embedding")
    static class Embedding {
        @EmbeddedId Key key = new Key();
    }

    record TwoKey(@Nullable Long number, @Nullable String region) implements Serializable {}

    @Entity(name = "TwoIds")
    @IdClass(TwoKey.class)
    static class TwoIds {
        @Id
        @NextvalSequence("two_ids")
        @Nullable Long number;

        @Id @Nullable String region;
    }

    @MappedSuperclass
    static class Common {
        @Id
        @NextvalSequence("common_ids")
        @Nullable Long id;

        @NextvalSequence(value = "common_numbers", allocationSize = 1)
        @Nullable Long number;
    }

    @Entity(name = "LeftRow")
    static class Left extends Common {}

    @Entity(name = "RightRow")
    static class Right extends Common {}

    @Entity(name = "UuidNumber")
    static class UuidNumber {
        @Id @GeneratedValue @Nullable Long id;

        @NextvalSequence("s")
        @Nullable UUID number;
    }

    @Entity(name = "Versioned")
    static class Versioned {
        @Id @GeneratedValue @Nullable Long id;

        @Version
        @NextvalSequence("s")
        @Nullable Long version;
    }

    @Entity(name = "NotInserted")
    static class NotInserted {
        @Id @GeneratedValue @Nullable Long id;

        @Column(insertable = false)
        @NextvalSequence("s")
        @Nullable Long number;
    }

    @Entity(name = "Forgotten")
    static class Forgotten {
        @Id @GeneratedValue @Nullable Long id;

        @Transient
        @NextvalSequence("s")
        @Nullable Long number;
    }

    /** Hibernate reads the fields of this one, as the id is a field. */
    @Entity(name = "InGetter")
    static class InGetter {
        @Id @GeneratedValue @Nullable Long id;
        private @Nullable Long number;

        @NextvalSequence("s")
        @Nullable Long getNumber() {
            return number;
        }

        void setNumber(@Nullable Long number) {
            this.number = number;
        }
    }

    @Embeddable
    static class Line {
        @NextvalSequence("s")
        @Nullable Long number;

        @Nullable String item;
    }

    @Entity(name = "Lines")
    static class Lines {
        @Id @GeneratedValue @Nullable Long id;
        @ElementCollection Set<Line> lines = new HashSet<>();
    }
}
