package io.nextval.hibernate.tests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.zaxxer.hikari.HikariDataSource;

import io.nextval.hibernate.NextvalSequence;
import io.nextval.hibernate.tests.Document.ByAssignment;
import io.nextval.hibernate.tests.Document.ByIdentity;
import io.nextval.hibernate.tests.Document.BySequence;
import io.nextval.hibernate.tests.Document.LockedByColumns;
import io.nextval.hibernate.tests.Document.Part;
import io.nextval.hibernate.tests.Lifecycles.Lifecycle;
import io.nextval.hibernate.tests.Lifecycles.Outcome;
import io.nextval.hibernate.tests.Lifecycles.Run;

import jakarta.persistence.Embeddable;
import jakarta.persistence.Embedded;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;

import org.hibernate.SessionFactory;
import org.hibernate.Version;
import org.hibernate.annotations.DynamicUpdate;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Whatever happens to a new entity before the commit, its row has the same numbers, or the
 * application gets an error. The tests read the rows with plain JDBC.
 */
@Timeout(60)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("every-version")
final class LifecycleIT {
    private static final String VERSION = Version.getVersionString();
    private static final boolean HIBERNATE_6 = VERSION.startsWith("6.");
    private static final boolean UPSERT_OMITS_COLUMNS = HIBERNATE_6 || VERSION.startsWith("7.2.");

    private Numbers numbers;
    private HikariDataSource database;
    private SessionFactory factory;

    @BeforeAll
    void start() throws SQLException {
        numbers = Numbers.start("LifecycleIT");
        database = new HikariDataSource();
        database.setDataSource(Postgres.database("lifecycle_it"));
        database.setMaximumPoolSize(2);
        factory =
                Orm.build(
                        Map.of(
                                Orm.ENTITIES,
                                database,
                                Orm.URL,
                                numbers.url(),
                                Orm.DDL,
                                "create-only",
                                "hibernate.order_inserts",
                                true,
                                "hibernate.order_updates",
                                true),
                        Stream.concat(
                                        Stream.of(Document.Parent.class),
                                        Document.kinds().stream()
                                                .map(kind -> kind.get().getClass()))
                                .toArray(Class<?>[]::new));
    }

    @AfterAll
    void stop() throws SQLException {
        factory.close();
        database.close();
        numbers.close();
    }

    static List<Lifecycle> lifecycles() {
        return Lifecycles.ALL;
    }

    @ParameterizedTest
    @MethodSource("lifecycles")
    void rowAndObjectHaveTheSameNumbers(Lifecycle lifecycle) throws SQLException {
        List<String> failures = new ArrayList<>();
        for (Supplier<Document> kind : Document.kinds()) {
            for (Part part : lifecycle.parts()) {
                Document document = kind.get();
                if (!supports(lifecycle, document)) {
                    continue;
                }
                try {
                    check(lifecycle, document, part);
                } catch (AssertionError e) {
                    failures.add(
                            document.getClass().getSimpleName()
                                    + " "
                                    + part
                                    + ": "
                                    + e.getMessage());
                }
            }
        }
        assertThat(failures).as(lifecycle.steps()).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("batchSizes")
    void changedEntitiesOfOneFlushKeepTheirOwnNumbers(int batchSize) throws SQLException {
        List<Document> documents = new ArrayList<>();
        factory.inTransaction(
                session -> {
                    session.setJdbcBatchSize(batchSize);
                    for (int i = 0; i < 5; i++) {
                        Document.kinds().forEach(kind -> documents.add(kind.get()));
                    }
                    documents.removeIf(
                            each -> each instanceof ByIdentity || each instanceof LockedByColumns);
                    documents.forEach(session::persist);
                    documents.forEach(each -> each.total++);
                });
        for (Document each : documents) {
            assertThat(row(each)).containsAllEntriesOf(each.numbers());
        }
        assertThat(documents)
                .extracting(each -> each.formatted)
                .doesNotContainNull()
                .doesNotHaveDuplicates();
    }

    static List<Integer> batchSizes() {
        return List.of(1, 3, 50);
    }

    @Test
    void upsertOfANewEntityNeedsItsNumbers() throws SQLException {
        Document document = new ByAssignment();
        assertThatThrownBy(
                        () -> factory.inStatelessTransaction(session -> session.upsert(document)))
                .hasMessageContainingAll("Document.", "upsert does not draw a number", "insert");
        assertThat(row(document)).isEmpty();

        Stream.of(Part.values()).forEach(document::assign);
        Throwable thrown =
                catchThrowable(
                        () -> factory.inStatelessTransaction(session -> session.upsert(document)));
        if (UPSERT_OMITS_COLUMNS) {
            assertThat(thrown).hasMessageContaining("is not updatable, so upsert would store");
            assertThat(row(document)).isEmpty();
        } else {
            assertThat(thrown).isNull();
            assertThat(row(document)).containsAllEntriesOf(document.numbers());
        }
    }

    @Embeddable
    static class Visa {
        @NextvalSequence("visas")
        @Nullable String code;

        Timestamp expires = new Timestamp(0);
    }

    @Entity(name = "Passport")
    static class Passport {
        @Id long id = 1;
        @Embedded Visa visa = new Visa();
    }

    @Test
    void anEmbeddableWhoseChangesHibernateWouldLoseFailsTheStart() {
        Map<String, ?> settings =
                Map.of(Orm.ENTITIES, database, Orm.URL, numbers.url(), Orm.DDL, "create-drop");
        if (!HIBERNATE_6) {
            assertThat(Messages.of(catchThrowable(() -> Orm.build(settings, Passport.class))))
                    .contains("visa.expires", "Move", "updatable = false");
            return;
        }
        try (SessionFactory passports = Orm.build(settings, Passport.class)) {
            passports.inTransaction(session -> session.persist(new Passport()));
            passports.inTransaction(
                    session -> session.find(Passport.class, 1L).visa.expires.setTime(5_000));
            Passport stored =
                    passports.fromTransaction(session -> session.find(Passport.class, 1L));
            assertThat(stored.visa.expires.getTime()).isEqualTo(5_000);
        }
    }

    @Test
    void hqlChangesANumberThatTheEntityCannot() throws SQLException {
        Document document = new BySequence();
        factory.inTransaction(
                session -> {
                    session.persist(document);
                    session.flush();
                    session.createMutationQuery(
                                    "update BySequence set formatted = 'x', fixed = -1, stamp.stamped = 'y' where tag = :tag")
                            .setParameter("tag", document.tag)
                            .executeUpdate();
                    session.refresh(document);
                    session.setReadOnly(document, true);
                });
        assertThat(row(document))
                .containsAllEntriesOf(document.numbers())
                .containsAllEntriesOf(Map.of("formatted", "x", "fixed", "-1", "stamped", "y"));
    }

    private void check(Lifecycle lifecycle, Document document, Part part) throws SQLException {
        Run run = new Run(document, part);
        Throwable thrown =
                catchThrowable(
                        () -> {
                            if (lifecycle.isStateless()) {
                                factory.inStatelessTransaction(
                                        session -> run.perform(lifecycle, session));
                            } else {
                                factory.inTransaction(session -> run.perform(lifecycle, session));
                            }
                        });
        Outcome expected = expected(lifecycle, document, part);
        if (expected == Outcome.ERROR) {
            assertThat(thrown).as("the error").isNotNull();
            assertThat(Messages.of(thrown)).contains("tests.Document");
            assertThat(row(document)).isEmpty();
            return;
        }
        assertThat(thrown).isNull();
        for (Document each : run.documents()) {
            assertThat(row(each))
                    .containsAllEntriesOf(each.numbers())
                    .containsEntry("total", Document.text(each.total))
                    .containsEntry("colour", Document.text(each.stamp().colour));
            each.numbers()
                    .forEach(
                            (column, number) ->
                                    assertThat(kindOf(number))
                                            .as("%s = %s", column, number)
                                            .isEqualTo(
                                                    part.columns.contains(column)
                                                            ? expected
                                                            : Outcome.DRAWN));
        }
    }

    private static Outcome kindOf(String number) {
        if (Set.of("", "0").contains(number.strip())) {
            return Outcome.CLEARED_IF_UPDATABLE;
        }
        return number.equals(String.valueOf(Document.GIVEN)) ? Outcome.GIVEN : Outcome.DRAWN;
    }

    private static Outcome expected(Lifecycle lifecycle, Document document, Part part) {
        boolean updatable = HIBERNATE_6 && part != Part.NOT_UPDATABLE;
        String steps = lifecycle.steps();
        Outcome outcome =
                document instanceof ByIdentity
                        ? ofIdentity(lifecycle, updatable)
                        : lifecycle.outcome();
        if (UPSERT_OMITS_COLUMNS && steps.contains("upsert")) {
            return Outcome.ERROR; // because of Document.fixed
        }
        if (steps.startsWith("@PreUpdate assign")
                && part == Part.EMBEDDED
                && document.getClass().isAnnotationPresent(DynamicUpdate.class)) {
            return Outcome.ERROR; // Hibernate has chosen the columns before the callback
        }
        return switch (outcome) {
            case GIVEN_IF_UPDATABLE -> updatable ? Outcome.GIVEN : Outcome.ERROR;
            case CLEARED_IF_UPDATABLE -> updatable ? outcome : Outcome.DRAWN;
            case DRAWN, GIVEN, ERROR -> outcome;
        };
    }

    /**
     * With an IDENTITY column, persist inserts the row, so what follows changes a stored entity.
     */
    private static Outcome ofIdentity(Lifecycle lifecycle, boolean updatable) {
        return switch (lifecycle.steps()) {
            case "persist, assign",
                    "persist, assign, change",
                    "persist, assign, add IDENTITY entity",
                    "@PostPersist assign, persist" ->
                    Outcome.GIVEN_IF_UPDATABLE;
            case "assign, persist, clear" ->
                    updatable ? Outcome.CLEARED_IF_UPDATABLE : Outcome.GIVEN;
            case "persist, new embeddable, change" -> Outcome.CLEARED_IF_UPDATABLE;
            default -> lifecycle.outcome();
        };
    }

    private static boolean supports(Lifecycle lifecycle, Document document) {
        // Locking by columns needs the loaded state, which a stateless session lacks. Hibernate 8
        // fails to bind its parameters if any column is not updatable.
        return !(document instanceof LockedByColumns)
                || !(lifecycle.isStateless() || VERSION.startsWith("8."));
    }

    /** Returns the document's row by column; empty if there is none. */
    private Map<String, String> row(Document document) throws SQLException {
        Map<String, String> columns = new LinkedHashMap<>();
        try (Connection connection = database.getConnection();
                PreparedStatement select =
                        connection.prepareStatement(
                                "SELECT * FROM " + document.table() + " WHERE tag = ?")) {
            select.setString(1, document.tag);
            try (ResultSet row = select.executeQuery()) {
                while (row.next()) {
                    assertThat(columns).as("an earlier row").isEmpty();
                    for (int i = 1; i <= row.getMetaData().getColumnCount(); i++) {
                        columns.put(
                                row.getMetaData().getColumnName(i),
                                Document.text(row.getObject(i)));
                    }
                }
            }
        }
        return columns;
    }
}
