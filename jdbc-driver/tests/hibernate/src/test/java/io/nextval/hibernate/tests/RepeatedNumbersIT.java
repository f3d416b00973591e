package io.nextval.hibernate.tests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nextval.hibernate.NextvalSequence;
import io.nextval.hibernate.NextvalSequence.Period;
import io.nextval.hibernate.tests.GlobalIds.Instance;
import io.nextval.hibernate.tests.GlobalIds.Way;
import io.nextval.testkit.ClientRelay.Mode;

import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;

import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.hibernate.SessionFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.sql.SQLException;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** What Hibernate refuses because a number would repeat, and what it must not refuse. */
@Timeout(60)
final class RepeatedNumbersIT {
    private static final String STRICT = "reserveSequences=";
    private static final String NONE = Orm.DDL + "=none";
    private static final String UPDATE = Orm.DDL + "=update";
    private static final String VALIDATE = Orm.DDL + "=validate";

    @RegisterExtension static final GlobalIds ids = new GlobalIds();

    @Entity(name = "Annotated")
    static class Ignoring {
        @Id
        @NextvalSequence(value = "local_seq", ignoreExistingRows = true)
        @Nullable Long id;
    }

    @Entity(name = "Bill")
    static class Coded {
        @Id long id = 9;
        LocalDate issued = LocalDate.of(2026, 12, 20);

        @NextvalSequence(
                value = "local_seq",
                date = "issued",
                per = Period.YEAR,
                format = "F_{YYYY}-{N:3}")
        @Nullable String code;
    }

    @Entity(name = "Annotated")
    static class Odd {
        @Id
        @NextvalSequence(value = "local_seq", incrementBy = 2)
        @Nullable Long id;
    }

    @Entity(name = "Bill")
    static class Today {
        @Id long id = 9;

        @NextvalSequence(
                value = "local_seq",
                per = Period.YEAR,
                timeZone = "UTC",
                format = "{YY}-{N}")
        @Nullable String code;
    }

    @Entity(name = "Bill")
    static class Later {
        @Id long id = 9;

        @NextvalSequence(value = "local_seq", format = "L-{N}", afterCommit = true)
        @Nullable String code;
    }

    @Entity(name = "Bill")
    static class Counted {
        @Id long id = 9;
        LocalDate issued = LocalDate.of(2026, 12, 20);

        @NextvalSequence(value = "local_seq", date = "issued", per = Period.YEAR)
        long turn;
    }

    @Entity(name = "Bill")
    static class Settling {
        @Id long id = 9;
        String purchase = "p";

        @NextvalSequence(value = "local_seq", key = "purchase", settle = true)
        long turn;
    }

    @Entity(name = "Serial")
    static class Serial {
        @Id
        @GeneratedValue(strategy = GenerationType.IDENTITY)
        @Nullable Long id;
    }

    @BeforeEach
    void createTables() throws SQLException {
        ids.sql("DROP TABLE IF EXISTS Bill, Serial");
        ids.sql(
                "CREATE TABLE Bill (id bigint PRIMARY KEY, issued date, code varchar(255), purchase varchar(255), turn bigint, nextval_key uuid DEFAULT gen_random_uuid())");
    }

    @ParameterizedTest
    @ValueSource(strings = {VALIDATE, UPDATE})
    @Tag("every-version")
    void aSequenceBehindTheRowsFailsTheStart(String action) throws SQLException {
        ids.create(Way.ANNOTATION, "");
        ids.sql("INSERT INTO Annotated VALUES (2), (7)");
        assertRefused(
                () -> ids.start(Way.ANNOTATION, action),
                "Annotated.id up to 7",
                "SELECT advance('local_seq', 7)",
                "ignoreExistingRows");
        ids.cluster().execute("SELECT advance('local_seq', 7)");
        assertThat(ids.start(Way.ANNOTATION, action).insert(1)).containsExactly(8L);
    }

    @Test
    @Tag("every-version")
    void withoutASchemaActionItFailsEachInsertUntilItIsAdvanced() throws SQLException {
        ids.sql("INSERT INTO Annotated VALUES (7)");
        Instance instance = ids.start(Way.ANNOTATION, NONE);
        assertRefused(() -> instance.insert(1), "does not exist");
        ids.create(Way.ANNOTATION, "");
        assertRefused(() -> instance.insert(1), "up to 7");
        assertRefused(() -> instance.insert(1), "returns 1 next");
        ids.cluster().execute("SELECT advance('local_seq', 7)");
        assertThat(instance.insert(1)).containsExactly(8L);

        ids.sql("INSERT INTO Annotated VALUES (1000)");
        assertThat(instance.insert(60)).as("an instance that is inserting").hasSize(60);
    }

    @Test
    @Tag("nightly")
    void anOutageLeavesTheCheckToTheFirstId() throws SQLException {
        ids.create(Way.ANNOTATION, "");
        ids.sql("INSERT INTO Annotated VALUES (7)");
        ids.relay().mode(Mode.BUSY);
        Instance instance = ids.start(Way.ANNOTATION, VALIDATE);
        ids.relay().mode(Mode.PASS);
        assertRefused(() -> instance.insert(1), "up to 7");
    }

    /** Old instances write above the MAXVALUE during a cut-over from MySQL, and on the way back. */
    @ParameterizedTest
    @CsvSource({
        "START WITH 8 MAXVALUE 100, 101, 8",
        "START WITH 2 MAXVALUE 100 CYCLE, 50, 2",
        "START WITH 51 INCREMENT BY 50, 50, 51",
        "START WITH -8 INCREMENT BY -1, -7, -8"
    })
    void rowsThatTheSequenceWillNotRepeatPass(String options, long row, long first)
            throws SQLException {
        ids.cluster().execute("CREATE SEQUENCE local_seq " + options);
        ids.sql("INSERT INTO Annotated VALUES (" + row + ")");
        ids.start(Way.ANNOTATION, VALIDATE);
        assertThat(ids.start(Way.ANNOTATION, NONE, STRICT).insert(1)).containsExactly(first);
    }

    @Test
    void aRestartedSequenceCountsFromItsPosition() throws SQLException {
        ids.create(Way.ANNOTATION, "");
        ids.sql("INSERT INTO Annotated VALUES (7)");
        ids.cluster().execute("ALTER SEQUENCE local_seq RESTART WITH 7");
        assertRefused(() -> ids.start(Way.ANNOTATION, VALIDATE), "returns 7 next");
        ids.cluster().execute("ALTER SEQUENCE local_seq RESTART WITH 8");
        assertThat(ids.start(Way.ANNOTATION, VALIDATE).insert(1)).containsExactly(8L);
    }

    @Test
    void theAnnotationCanIgnoreTheRows() throws SQLException {
        ids.sql("INSERT INTO Annotated VALUES (7)");
        Ignoring row = new Ignoring();
        persist(start(Ignoring.class, UPDATE), row);
        assertThat(row.id).isEqualTo(1);
    }

    @Test
    void aTableThatCannotBeReadStopsNothingAndKeepsTheTransaction() throws SQLException {
        ids.create(Way.ANNOTATION, "");
        ids.sql("DROP TABLE Annotated");
        ids.start(Way.ANNOTATION, NONE)
                .factory()
                .inTransaction(
                        session -> {
                            session.persist(new GlobalIds.Annotated());
                            session.doWork(
                                    connection ->
                                            connection
                                                    .createStatement()
                                                    .execute("CREATE TABLE Annotated (id bigint)"));
                        });
        assertThat(ids.log).anyMatch(line -> line.contains("could not read the existing values"));
    }

    @Test
    void aNewSequenceIsRefusedForTextsOfItsFormatOnly() throws SQLException {
        ids.sql(
                "INSERT INTO Bill (id, code) VALUES (1, 'OLD-7'), (2, 'F_2026-7'), (3, 'FF2026-007'), (4, '')");
        start(Coded.class, UPDATE);
        ids.sql("INSERT INTO Bill (id, code) VALUES (5, 'F_2026-001')");
        assertRefused(() -> start(Coded.class, UPDATE), "F_2026-001", "ADVANCE COUNTERS");
        Instance instance = start(Coded.class, NONE);
        assertRefused(() -> persist(instance, new Coded()), "F_2026-001");

        ids.cluster().execute("ALTER SEQUENCE local_seq ADVANCE COUNTERS (NULL, '2026-01-01', 1)");
        Coded bill = new Coded();
        persist(instance, bill);
        assertThat(bill.code).isEqualTo("F_2026-002");
    }

    @Test
    void earlierYearsDoNotCountIfEveryDocumentIsOfToday() throws SQLException {
        ids.sql("INSERT INTO Bill (id, code) VALUES (1, '19-1')");
        start(Today.class, UPDATE);
        ids.sql(
                "INSERT INTO Bill (id, code) VALUES (2, to_char(now() AT TIME ZONE 'UTC', 'YY-1'))");
        assertRefused(() -> start(Today.class, UPDATE), "ADVANCE COUNTERS");
    }

    @Test
    void theIdsOfAnotherWriterMayLieBetweenThoseOfTheSequence() throws SQLException {
        ids.cluster().execute("CREATE SEQUENCE local_seq INCREMENT BY 2");
        ids.sql("INSERT INTO Annotated VALUES (100)");
        start(Odd.class, VALIDATE);
        ids.sql("INSERT INTO Annotated VALUES (11)");
        assertRefused(() -> start(Odd.class, VALIDATE), "up to 11");
        ids.sql("DELETE FROM Annotated WHERE id = 11");
        ids.cluster().execute("ALTER SEQUENCE local_seq RESTART WITH 50");
        assertRefused(() -> start(Odd.class, VALIDATE), "up to 100");
    }

    @Test
    void theTableOfEachTenantIsChecked() throws SQLException {
        ids.create(Way.ANNOTATION, "");
        Shop.sql(
                "DROP SCHEMA IF EXISTS acme, beta CASCADE; CREATE SCHEMA acme; CREATE SCHEMA beta;"
                        + " CREATE TABLE acme.Annotated (id bigint); CREATE TABLE beta.Annotated AS SELECT 7 AS id");
        Map<String, Object> settings = new HashMap<>(SchemaPerTenant.settings());
        settings.put(Orm.URL, "jdbc:nextval://127.0.0.1:" + ids.relay().port());
        try (SessionFactory factory = Orm.build(settings, GlobalIds.Annotated.class)) {
            Shop.store(factory, "acme", new GlobalIds.Annotated());
            assertRefused(() -> Shop.store(factory, "beta", new GlobalIds.Annotated()), "up to 7");
        }
    }

    @Test
    void aNodeInMemoryAcceptsTheFixturesOfTests() throws SQLException {
        ids.sql("INSERT INTO Bill (id, code) VALUES (5, 'F_2026-001')");
        ids.sql("INSERT INTO Annotated VALUES (" + Long.MAX_VALUE + ")");
        String inMemory = Orm.URL + "=" + ids.cluster().url();
        ids.start(Way.ANNOTATION, List.of(Coded.class), UPDATE, inMemory);
        ids.cluster().execute("DROP SEQUENCE local_seq");
        assertThat(ids.start(Way.ANNOTATION, UPDATE, inMemory).insert(1)).containsExactly(1L);
    }

    @Test
    void newCountersAreRefusedForExistingNumbers() throws SQLException {
        ids.sql("INSERT INTO Bill (id, turn) VALUES (1, 0)");
        start(Counted.class, UPDATE);
        ids.sql("INSERT INTO Bill (id, turn) VALUES (2, 5)");
        assertRefused(() -> start(Counted.class, UPDATE), "such as 5", "ADVANCE COUNTERS");
    }

    @Test
    void numberingAfterTheCommitIsRefusedAtTheStartWithoutASchemaAction() throws SQLException {
        ids.create(Way.ANNOTATION, "FORMAT 'L-{N}' WITH ACCOUNTS");
        ids.sql("INSERT INTO Bill (id, code) VALUES (1, 'L-4')");
        assertRefused(() -> start(Later.class, NONE), "L-4", "advance('local_seq'");
    }

    @ParameterizedTest
    @ValueSource(strings = {"turn", "lower(purchase)"})
    @Tag("every-version")
    void settleNeedsAUniqueConstraintWhichTheMappingNeedNotDeclare(String indexed)
            throws SQLException {
        ids.create(Way.ANNOTATION, "WITH ACCOUNTS");
        assertRefused(() -> start(Settling.class, NONE), "unique constraint");
        ids.sql("CREATE UNIQUE INDEX ON Bill (" + indexed + ")");
        Settling bill = new Settling();
        persist(start(Settling.class, NONE), bill);
        assertThat(bill.turn).isEqualTo(1);
        assertThat(ids.log).noneMatch(line -> line.contains("could not check"));
    }

    @Test
    @Tag("every-version")
    void anIdentityWhoseSequenceIsListedAndOnTheClusterFailsTheStart() throws SQLException {
        ids.sql(
                "CREATE TABLE Serial (id bigint GENERATED BY DEFAULT AS IDENTITY (SEQUENCE NAME local_seq))");
        List<Class<?>> serial = List.of(Serial.class);
        persist(ids.start(Way.WRAPPING_URL, serial), new Serial());

        ids.create(Way.ANNOTATION, "START WITH 1000");
        assertRefused(
                () -> ids.start(Way.WRAPPING_URL, serial),
                "Serial (local_seq)",
                "@NextvalSequence",
                "nextval.sequences");

        ids.sql("ALTER SEQUENCE local_seq RENAME TO unlisted");
        persist(ids.start(Way.WRAPPING_URL, serial), new Serial());
    }

    @Test
    void aPropertyOfTheUrlIsRefusedAsOneOfHibernate() {
        assertRefused(() -> ids.start(Way.ANNOTATION, "nextval.reserveTime=0"), "cluster's URL");
    }

    private static Instance start(Class<?> entity, String action) {
        return ids.start(Way.ANNOTATION, List.of(entity), action, STRICT);
    }

    private static void persist(Instance instance, Object entity) {
        instance.factory().inTransaction(session -> session.persist(entity));
    }

    private static void assertRefused(ThrowingCallable action, String... parts) {
        assertThatThrownBy(action).satisfies(e -> assertThat(Messages.of(e)).contains(parts));
    }
}
