package io.nextval.hibernate.tests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.nextval.hibernate.NextvalSequence;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Inheritance;
import jakarta.persistence.InheritanceType;

import org.hibernate.MappingException;
import org.hibernate.SessionFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.Timeout;

import java.io.StringReader;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

import javax.sql.DataSource;

/**
 * The position and increment of a sequence at startup, compared with existing rows and the mapping.
 */
@Timeout(60)
@TestInstance(Lifecycle.PER_CLASS)
final class PlaceIT {
    private static final String SCRIPT = "jakarta.persistence.sql-load-script-source";

    private final Warnings warnings = new Warnings();
    private Numbers numbers;
    private DataSource database;

    @BeforeAll
    void start() throws SQLException {
        numbers = Numbers.start("PlaceIT");
        database = Postgres.database("place_it");
        warnings.attach();
    }

    @AfterAll
    void stop() throws SQLException {
        warnings.detach();
        numbers.close();
    }

    @BeforeEach
    void begin() throws SQLException {
        warnings.texts.clear();
        numbers.execute("DROP SEQUENCE IF EXISTS shelves");
    }

    @Test
    void aNewSequenceStartsAfterTheRowsOfTheLoadScript() throws SQLException {
        try (SessionFactory factory = create("1, 2, 7", Shelf.class)) {
            assertThat(persisted(factory)).isEqualTo(8);
        }
        assertThat(warnings.texts).isEmpty();
    }

    @Test
    void aNewSequenceStartsAfterTheRowsOfEachSubclass() throws SQLException {
        numbers.execute("DROP SEQUENCE IF EXISTS assets");
        Map<String, Object> settings =
                Map.of(
                        Orm.DDL,
                        "create",
                        SCRIPT,
                        new StringReader("insert into Desk(id) values (-41);\n"));
        try (SessionFactory factory = open(settings, Asset.class, Chair.class, Desk.class)) {
            Chair chair = new Chair();
            factory.inTransaction(session -> session.persist(chair));
            assertThat(chair.id).isEqualTo(-43);
        }
        assertThat(warnings.texts).isEmpty();
    }

    @Test
    void aNodeInMemoryMovesItsSequencePastTheRowsOfEarlierTests() throws SQLException {
        numbers.execute("CREATE SEQUENCE shelves");
        try (SessionFactory factory = create("1, 2, 7", Shelf.class)) {
            assertThat(persisted(factory)).isEqualTo(8);
        }
    }

    @Test
    void aSequenceWithAnotherStepIsNamedAtTheStart() throws SQLException {
        numbers.execute("CREATE SEQUENCE shelves INCREMENT BY 50 START WITH 50001");
        try (SessionFactory factory = create("1", Shelf.class)) {
            assertThat(factory.isOpen()).isTrue();
            assertThat(warnings.texts)
                    .singleElement()
                    .asString()
                    .contains("Shelf.id", "ALTER SEQUENCE shelves INCREMENT BY 1", "50");
            assertThat(persisted(factory)).isEqualTo(50001);
        }
        assertThat(warnings.texts).hasSize(1);
    }

    @Test
    void aSequenceWithAnotherStepIsNamedAtTheFirstIdIfNothingIsAskedAtTheStart()
            throws SQLException {
        create("1", Shelf.class).close();
        numbers.execute("DROP SEQUENCE shelves");
        numbers.execute("CREATE SEQUENCE shelves INCREMENT BY 50 START WITH 50001");
        try (SessionFactory factory = open(Map.of(), Shelf.class)) {
            assertThat(warnings.texts).isEmpty();
            assertThat(persisted(factory)).isEqualTo(50001);
            assertThat(persisted(factory)).isEqualTo(50051);
        }
        assertThat(warnings.texts)
                .singleElement()
                .asString()
                .contains("Shelf.id", "ALTER SEQUENCE shelves INCREMENT BY 1");
    }

    @Test
    void optionsOfOneAnnotationApplyToBothUsersOfASequence() throws SQLException {
        try (SessionFactory factory = create("1", Shelf.class, Board.class)) {
            assertThat(persisted(factory)).isEqualTo(1000);
        }
        numbers.execute("DROP SEQUENCE shelves");
        assertThatExceptionOfType(MappingException.class)
                .isThrownBy(() -> create("1", Board.class, Shelf.class, Plank.class))
                .satisfies(
                        e ->
                                assertThat(Messages.of(e))
                                        .contains("Board.id", "Plank.id", "startWith"));
        assertThat(numbers.has("shelves")).isFalse();
    }

    private SessionFactory create(String ids, Class<?>... entities) {
        return open(
                Map.of(
                        Orm.DDL,
                        "create",
                        SCRIPT,
                        new StringReader(
                                "insert into Shelf(id) values ("
                                        + ids.replace(", ", "), (")
                                        + ");\n")),
                entities);
    }

    private SessionFactory open(Map<String, ?> settings, Class<?>... entities) {
        Map<String, Object> all = new HashMap<>(settings);
        all.put(Orm.ENTITIES, database);
        all.put(Orm.URL, numbers.url());
        return Orm.build(all, entities);
    }

    private static long persisted(SessionFactory factory) {
        Shelf shelf = new Shelf();
        factory.inTransaction(session -> session.persist(shelf));
        return shelf.id == null ? 0 : shelf.id;
    }

    @Entity(name = "Shelf")
    static class Shelf {
        @Id
        @NextvalSequence(value = "shelves", allocationSize = 2)
        @Nullable Integer id;
    }

    @Entity(name = "Asset")
    @Inheritance(strategy = InheritanceType.TABLE_PER_CLASS)
    abstract static class Asset {
        @Id
        @NextvalSequence(value = "assets", startWith = -3, incrementBy = -20)
        @Nullable Long id;
    }

    @Entity(name = "Chair")
    static class Chair extends Asset {}

    @Entity(name = "Desk")
    static class Desk extends Asset {}

    @Entity(name = "Board")
    static class Board {
        @Id
        @NextvalSequence(value = "shelves", startWith = 1000)
        @Nullable Integer id;
    }

    @Entity(name = "Plank")
    static class Plank {
        @Id
        @NextvalSequence(value = "shelves", startWith = 2000)
        @Nullable Integer id;
    }

    private static final class Warnings extends Handler {
        private final List<String> texts = new ArrayList<>();
        private final Logger logger = Logger.getLogger("io.nextval.hibernate");

        void attach() {
            logger.addHandler(this);
        }

        void detach() {
            logger.removeHandler(this);
        }

        @Override
        public synchronized void publish(LogRecord entry) {
            if (entry.getLevel().intValue() >= Level.WARNING.intValue()) {
                texts.add(entry.getMessage());
            }
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    }
}
