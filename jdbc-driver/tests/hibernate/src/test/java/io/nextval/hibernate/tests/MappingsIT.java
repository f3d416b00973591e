package io.nextval.hibernate.tests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.nextval.hibernate.NextvalSequence;
import io.nextval.hibernate.NextvalSequence.Period;

import jakarta.persistence.CascadeType;
import jakarta.persistence.Column;
import jakarta.persistence.Embeddable;
import jakarta.persistence.Embedded;
import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import jakarta.persistence.JoinColumn;
import jakarta.persistence.OneToMany;
import jakarta.persistence.SecondaryTable;

import org.hibernate.PropertyAccessException;
import org.hibernate.Session;
import org.hibernate.SessionFactory;
import org.hibernate.Version;
import org.hibernate.annotations.Immutable;
import org.hibernate.annotations.NaturalId;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.Timeout;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

import javax.sql.DataSource;

/** Lifecycles of the mappings that do not fit the table of {@link LifecycleIT}. */
@Timeout(60)
@TestInstance(Lifecycle.PER_CLASS)
@Tag("every-version")
final class MappingsIT {
    /** Whether Hibernate generates values in records and nested embeddables. */
    private static final boolean FULL_EMBEDDABLES =
            Version.getVersionString().matches("(7\\.4|8)\\..*");

    private Numbers numbers;
    private DataSource database;
    private SessionFactory factory;

    @BeforeAll
    void start() throws SQLException {
        numbers = Numbers.start("MappingsIT");
        database = Postgres.database("mappings_it");
        List<Class<?>> entities =
                new ArrayList<>(
                        List.of(
                                Folder.class,
                                Sheet.class,
                                Keyed.class,
                                Named.class,
                                Frozen.class,
                                Split.class,
                                ByGetters.class,
                                Upserted.class,
                                Sealed.class));
        if (FULL_EMBEDDABLES) {
            entities.add(Nested.class);
        }
        factory =
                Orm.build(
                        Map.of(
                                Orm.ENTITIES,
                                database,
                                Orm.URL,
                                numbers.url(),
                                Orm.DDL,
                                "create-only"),
                        entities.toArray(Class<?>[]::new));
    }

    @AfterAll
    void stop() throws SQLException {
        factory.close();
        numbers.close();
    }

    @Test
    void childrenOfACollectionKeepTheirNumbers() throws SQLException {
        Folder folder = new Folder();
        folder.sheets.add(new Sheet());
        persist(
                folder,
                session -> {
                    folder.sheets.add(new Sheet());
                    folder.sheets.forEach(sheet -> sheet.total++);
                });
        assertThat(column("SELECT code FROM Sheet ORDER BY id"))
                .containsExactly("1", "2")
                .isEqualTo(folder.sheets.stream().map(sheet -> sheet.code).toList());
    }

    @Test
    void theDrawUsesTheKeyAndTheDateOfTheFlush() throws SQLException {
        Keyed bill = new Keyed();
        persist(
                bill,
                session -> {
                    bill.purchase = "order 1";
                    bill.issued = LocalDate.of(2027, 1, 1);
                });
        assertThat(bill.code).isEqualTo("2027-1");
        assertThat(column("SELECT code || ' ' || number || ' ' || issued FROM Keyed"))
                .containsExactly("2027-1 1 2027-01-01");
    }

    @Test
    void aNaturalIdKeepsItsNumber() throws SQLException {
        Named named = new Named();
        persist(
                named,
                session -> {
                    named.total++;
                    session.flush();
                    assertThat(session.bySimpleNaturalId(Named.class).load("1")).isSameAs(named);
                    named.total++;
                });
        assertThat(column("SELECT code FROM Named"))
                .containsExactly("1")
                .containsExactly(named.code);
    }

    @Test
    void anImmutableEntityTakesANumberOnlyBeforeItsInsert() throws SQLException {
        Frozen early = new Frozen();
        persist(early, session -> early.code = "early");
        Frozen late = new Frozen();
        assertThatThrownBy(
                        () ->
                                persist(
                                        late,
                                        session -> {
                                            session.flush();
                                            late.code = "late";
                                        }))
                .hasMessageContaining("Frozen.code was changed from 1 to late");
        assertThat(column("SELECT code FROM Frozen")).containsExactly("early");
    }

    @Test
    void aSecondaryTableKeepsItsNumber() throws SQLException {
        Split split = new Split();
        persist(split, session -> split.note = "changed");
        assertThat(split.code).isEqualTo("1");
        assertThat(column("SELECT code || ' ' || note FROM split_extra"))
                .containsExactly("1 changed");
    }

    @Test
    void anEntityWithPropertyAccessKeepsItsNumber() throws SQLException {
        ByGetters entity = new ByGetters();
        persist(entity, session -> entity.setTotal(1));
        assertThat(entity.getCode()).isEqualTo("1");
        assertThat(column("SELECT code FROM ByGetters")).containsExactly("1");
    }

    @Test
    void aSecondMergeOfTheSameObjectKeepsTheNumberAlsoBehindAProxy() throws SQLException {
        Upserted original = new Upserted(1);
        factory.inTransaction(
                session -> {
                    session.merge(original);
                    session.flush();
                    session.clear();
                    Upserted proxy = session.getReference(Upserted.class, 1L);
                    original.total++;
                    assertThat(session.merge(original)).isSameAs(proxy);
                    assertThat(proxy.code()).isEqualTo("1");
                });
        assertThat(column("SELECT code || ' ' || total FROM Upserted WHERE id = 1"))
                .containsExactly("1 1");
    }

    @Test
    void upsertStoresAnAssignedNumber() throws SQLException {
        Upserted entity = new Upserted(2);
        entity.code = "given";
        Throwable thrown =
                catchThrowable(
                        () -> factory.inStatelessTransaction(session -> session.upsert(entity)));
        if (Version.getVersionString().startsWith("7.2.")) {
            assertThat(thrown).hasMessageContaining("use insert or update");
        } else {
            assertThat(thrown).isNull();
            assertThat(column("SELECT code FROM Upserted WHERE id = 2")).containsExactly("given");
        }
    }

    @Test
    void nestedRecordsKeepTheirNumberOrAreRefusedAtStartup() throws SQLException {
        if (!FULL_EMBEDDABLES) {
            assertThatThrownBy(
                            () ->
                                    Orm.build(
                                            Map.of(Orm.ENTITIES, database, Orm.URL, numbers.url()),
                                            Nested.class))
                    .hasMessageContaining("Hibernate generates no value there");
            return;
        }
        Nested nested = new Nested();
        persist(
                nested,
                session -> {
                    nested.total++;
                    session.flush();
                    nested.envelope = new Envelope(new Seal(null, "red"));
                    nested.total++;
                });
        assertThat(column("SELECT code FROM Nested"))
                .doesNotContainNull()
                .containsExactly(nested.envelope.seal().code());
    }

    @Test
    void aRecordKeepsItsNumberOrIsRefused() throws SQLException {
        Sealed entity = new Sealed();
        Throwable thrown = catchThrowable(() -> persist(entity, session -> entity.total++));
        if (!FULL_EMBEDDABLES) {
            assertThat(thrown).isInstanceOf(PropertyAccessException.class);
        } else {
            assertThat(thrown).isNull();
            assertThat(column("SELECT code FROM Sealed"))
                    .doesNotContainNull()
                    .containsExactly(entity.seal.code());
        }
    }

    private void persist(Object entity, Consumer<Session> then) {
        factory.inTransaction(
                session -> {
                    session.persist(entity);
                    then.accept(session);
                });
    }

    private List<String> column(String query) throws SQLException {
        List<String> values = new ArrayList<>();
        try (Connection connection = database.getConnection();
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(query)) {
            while (rows.next()) {
                values.add(rows.getString(1));
            }
        }
        return values;
    }

    @Entity(name = "Folder")
    static class Folder {
        @Id @GeneratedValue @Nullable Long id;

        @OneToMany(cascade = CascadeType.ALL)
        @JoinColumn(name = "folder")
        List<Sheet> sheets = new ArrayList<>();
    }

    @Entity(name = "Sheet")
    static class Sheet {
        @Id @GeneratedValue @Nullable Long id;
        long total;

        @NextvalSequence("sheets")
        @Nullable String code;
    }

    @Entity(name = "Keyed")
    static class Keyed {
        @Id @GeneratedValue @Nullable Long id;
        @Nullable String purchase;
        LocalDate issued = LocalDate.of(2026, 12, 31);

        @NextvalSequence(
                value = "keyed",
                key = "purchase",
                date = "issued",
                per = Period.YEAR,
                format = "{YYYY}-{N}")
        @Nullable String code;

        @NextvalSequence(value = "keyed", key = "purchase", date = "issued")
        long number;
    }

    @Entity(name = "Named")
    static class Named {
        @Id @GeneratedValue @Nullable Long id;
        long total;

        @NaturalId
        @NextvalSequence("named")
        @Nullable String code;
    }

    @Entity(name = "Frozen")
    @Immutable
    static class Frozen {
        @Id @GeneratedValue @Nullable Long id;

        @NextvalSequence("frozen")
        @Nullable String code;
    }

    @Entity(name = "Split")
    @SecondaryTable(name = "split_extra")
    static class Split {
        @Id @GeneratedValue @Nullable Long id;

        @Column(table = "split_extra")
        @Nullable String note;

        @Column(table = "split_extra")
        @NextvalSequence("splits")
        @Nullable String code;
    }

    @Entity(name = "ByGetters")
    static class ByGetters {
        private long id;
        private long total;
        private String code = "";

        @Id
        @GeneratedValue
        long getId() {
            return id;
        }

        void setId(long id) {
            this.id = id;
        }

        long getTotal() {
            return total;
        }

        void setTotal(long total) {
            this.total = total;
        }

        @NextvalSequence("getters")
        String getCode() {
            return code;
        }

        void setCode(String code) {
            this.code = code;
        }
    }

    @Entity(name = "Upserted")
    static class Upserted {
        @Id long id;
        long total;

        @NextvalSequence("upserted")
        @Nullable String code;

        Upserted() {}

        Upserted(long id) {
            this.id = id;
        }

        @Nullable String code() {
            return code;
        }
    }

    @Embeddable
    record Seal(
            @NextvalSequence("seals") @Nullable String code,
            @Column(updatable = false) String colour) {}

    @Embeddable
    record Envelope(@Embedded Seal seal) {}

    @Entity(name = "Sealed")
    static class Sealed {
        @Id @GeneratedValue @Nullable Long id;
        long total;
        @Embedded Seal seal = new Seal(null, "red");
    }

    @Entity(name = "Nested")
    static class Nested {
        @Id @GeneratedValue @Nullable Long id;
        long total;
        @Embedded Envelope envelope = new Envelope(new Seal(null, "red"));
    }
}
