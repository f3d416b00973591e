package io.nextval.hibernate.tests;

import static java.util.Objects.requireNonNullElseGet;

import io.nextval.hibernate.NextvalSequence;

import jakarta.persistence.CascadeType;
import jakarta.persistence.Column;
import jakarta.persistence.Embeddable;
import jakarta.persistence.Embedded;
import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.Inheritance;
import jakarta.persistence.InheritanceType;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.MappedSuperclass;
import jakarta.persistence.PostPersist;
import jakarta.persistence.PostUpdate;
import jakarta.persistence.PrePersist;
import jakarta.persistence.PreUpdate;
import jakarta.persistence.Transient;
import jakarta.persistence.Version;

import org.hibernate.annotations.DynamicInsert;
import org.hibernate.annotations.DynamicUpdate;
import org.hibernate.annotations.OptimisticLockType;
import org.hibernate.annotations.OptimisticLocking;
import org.hibernate.annotations.UpdateTimestamp;
import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;

/** An entity with a number of each type. Its subclasses differ in id strategy and mapping. */
@MappedSuperclass
abstract class Document {
    /** The value that the tests assign, which no sequence reaches. */
    static final int GIVEN = 30_000;

    /** The attributes that a test changes together. */
    enum Part {
        BASIC(
                "formatted",
                "digits",
                "required",
                "primitive",
                "boxed",
                "small",
                "tiny",
                "huge",
                "exact"),
        NOT_UPDATABLE("fixed"),
        EMBEDDED("stamped");

        @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
        final List<String> columns;

        Part(String... columns) {
            this.columns = List.of(columns);
        }
    }

    /** Identifies the row, whatever the id strategy is. */
    String tag = UUID.randomUUID().toString();

    long total;

    @NextvalSequence(value = "formatted", format = "D-{N}")
    @Nullable String formatted;

    @NextvalSequence("documents")
    @Nullable String digits;

    @Column(nullable = false)
    @NextvalSequence("required")
    @Nullable String required;

    @NextvalSequence("documents")
    long primitive;

    @NextvalSequence("documents")
    @Nullable Long boxed;

    @NextvalSequence("documents")
    int small;

    @NextvalSequence("tiny")
    @Nullable Short tiny;

    @NextvalSequence("documents")
    @Nullable BigInteger huge;

    @NextvalSequence("documents")
    @Nullable BigDecimal exact;

    @Column(updatable = false)
    @NextvalSequence("fixed")
    @Nullable Long fixed;

    @Embedded @Nullable Stamp stamp = new Stamp();

    @ManyToOne(cascade = CascadeType.ALL)
    @Nullable BySequence attachment;

    @Transient Runnable prePersist = () -> {};
    @Transient Runnable postPersist = () -> {};
    @Transient Runnable preUpdate = () -> {};
    @Transient Runnable postUpdate = () -> {};

    static List<Supplier<Document>> kinds() {
        return List.of(
                BySequence::new,
                ByIdentity::new,
                ByUuid::new,
                ByAssignment::new,
                ByCluster::new,
                Dynamic::new,
                Versioned::new,
                LockedByColumns::new,
                Joined::new);
    }

    @PrePersist
    void beforePersist() {
        prePersist.run();
    }

    @PostPersist
    void afterPersist() {
        postPersist.run();
    }

    @PreUpdate
    void beforeUpdate() {
        preUpdate.run();
    }

    @PostUpdate
    void afterUpdate() {
        postUpdate.run();
    }

    String table() {
        return getClass().getSimpleName();
    }

    Stamp stamp() {
        stamp = requireNonNullElseGet(stamp, Stamp::new);
        return stamp;
    }

    void assign(Part part) {
        switch (part) {
            case BASIC -> {
                formatted = digits = required = String.valueOf(GIVEN);
                primitive = small = GIVEN;
                boxed = (long) GIVEN;
                tiny = (short) GIVEN;
                huge = BigInteger.valueOf(GIVEN);
                exact = BigDecimal.valueOf(GIVEN);
            }
            case NOT_UPDATABLE -> fixed = (long) GIVEN;
            case EMBEDDED -> stamp().stamped = String.valueOf(GIVEN);
        }
    }

    /** Gives the attributes each of the values that count as not set. */
    void clear(Part part) {
        switch (part) {
            case BASIC -> {
                formatted = "";
                digits = null;
                required = " ";
                primitive = small = 0;
                boxed = null;
                tiny = null;
                huge = null;
                exact = null;
            }
            case NOT_UPDATABLE -> fixed = null;
            case EMBEDDED -> stamp().stamped = null;
        }
    }

    /** Returns the text of each number by its column; empty for null. */
    Map<String, String> numbers() {
        Map<String, String> numbers = new LinkedHashMap<>();
        numbers.put("formatted", text(formatted));
        numbers.put("digits", text(digits));
        numbers.put("required", text(required));
        numbers.put("primitive", text(primitive));
        numbers.put("boxed", text(boxed));
        numbers.put("small", text(small));
        numbers.put("tiny", text(tiny));
        numbers.put("huge", text(huge));
        numbers.put("exact", text(exact));
        numbers.put("fixed", text(fixed));
        numbers.put("stamped", text(stamp().stamped));
        return numbers;
    }

    static String text(@Nullable Object value) {
        if (value instanceof BigDecimal decimal) {
            return decimal.toBigIntegerExact().toString();
        }
        return value == null ? "" : value.toString();
    }

    @Embeddable
    static class Stamp {
        @NextvalSequence("stamps")
        @Nullable String stamped;

        @Column(updatable = false)
        @Nullable String colour;
    }

    @Entity(name = "BySequence")
    static class BySequence extends Document {
        @Id @GeneratedValue @Nullable Long id;
    }

    @Entity(name = "ByIdentity")
    static class ByIdentity extends Document {
        @Id
        @GeneratedValue(strategy = GenerationType.IDENTITY)
        @Nullable Long id;
    }

    @Entity(name = "ByUuid")
    static class ByUuid extends Document {
        @Id @GeneratedValue @Nullable UUID id;
    }

    @Entity(name = "ByAssignment")
    static class ByAssignment extends Document {
        @Id UUID id = UUID.randomUUID();
    }

    @Entity(name = "ByCluster")
    static class ByCluster extends Document {
        @Id
        @NextvalSequence("document_ids")
        @Nullable Long id;
    }

    @Entity(name = "Dynamic")
    @DynamicInsert
    @DynamicUpdate
    static class Dynamic extends Document {
        @Id @GeneratedValue @Nullable Long id;
    }

    @Entity(name = "Versioned")
    static class Versioned extends Document {
        @Id @GeneratedValue @Nullable Long id;
        @Version @Nullable Integer version;
        @UpdateTimestamp @Nullable Instant updated;
    }

    @Entity(name = "LockedByColumns")
    @DynamicUpdate
    @OptimisticLocking(type = OptimisticLockType.ALL)
    static class LockedByColumns extends Document {
        @Id @GeneratedValue @Nullable Long id;
    }

    @Entity(name = "Parent")
    @Inheritance(strategy = InheritanceType.JOINED)
    static class Parent extends Document {
        @Id @GeneratedValue @Nullable Long id;

        @Override
        String table() {
            return "Parent";
        }
    }

    @Entity(name = "Joined")
    static class Joined extends Parent {
        String annotation = "in a second table";
    }
}
