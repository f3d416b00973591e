package io.nextval.hibernate.tests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.nextval.hibernate.NextvalSequence;
import io.nextval.hibernate.tests.Settled.ById;
import io.nextval.hibernate.tests.Settled.Draft;
import io.nextval.hibernate.tests.Settled.Keyed;
import io.nextval.hibernate.tests.Settled.Unkeyed;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.OptimisticLockException;
import jakarta.persistence.Version;

import org.hibernate.Session;
import org.hibernate.SessionFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.stream.Stream;

import javax.sql.DataSource;

/** {@code settle} and {@code when} with each way in which a transaction can end. */
@Timeout(180)
final class SettleIT {
    private static final String INTERVAL = "nextval.settleInterval";

    private static Numbers numbers;
    private static DataSource database;

    /** Runs after each real commit of the database, before Hibernate learns of it. */
    private volatile Callable<?> afterCommit = () -> null;

    private SessionFactory factory;

    @BeforeAll
    static void start() throws SQLException {
        numbers = Numbers.start("SettleIT");
        database = Postgres.database("settle_it");
    }

    @AfterAll
    static void stop() throws SQLException {
        numbers.close();
    }

    @BeforeEach
    void open() throws SQLException {
        numbers.execute("DROP SEQUENCE IF EXISTS keyed, unkeyed, by_id, drafts");
        factory = open("create", 0);
    }

    @AfterEach
    void close() {
        factory.close();
    }

    private SessionFactory open(String ddl, int sweepSeconds) {
        return Orm.build(
                Map.of(
                        Orm.ENTITIES,
                        observed(DataSource.class, database),
                        Orm.URL,
                        numbers.url(),
                        Orm.DDL,
                        ddl,
                        INTERVAL,
                        sweepSeconds),
                Keyed.class,
                Unkeyed.class,
                ById.class,
                Draft.class);
    }

    private <T> T observed(Class<T> type, T target) {
        InvocationHandler handler =
                (proxy, method, arguments) -> {
                    Object result;
                    try {
                        result = method.invoke(target, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                    if (method.getName().equals("commit")) {
                        afterCommit.call();
                    }
                    return result instanceof Connection connection
                            ? observed(Connection.class, connection)
                            : result;
                };
        return type.cast(
                Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    private static List<String> states(String sequence) throws SQLException {
        return Settled.states(numbers, sequence);
    }

    private static List<String> allStates() throws SQLException {
        return Stream.of(states("keyed"), states("unkeyed"), states("by_id"))
                .flatMap(List::stream)
                .toList();
    }

    private static void persistOneOfEach(Session session) {
        List.of(Keyed.of("a"), new Unkeyed(), new ById()).forEach(session::persist);
        session.flush();
    }

    private void rollBack(Consumer<Session> work) {
        factory.inSession(
                session -> {
                    session.beginTransaction();
                    work.accept(session);
                    session.getTransaction().rollback();
                });
    }

    private long rows(String entity) {
        return factory.fromSession(
                session ->
                        session.createQuery("select count(*) from " + entity, Long.class)
                                .getSingleResult());
    }

    @Test
    @Tag("every-version")
    void settlesOnlyAfterTheCommit() throws SQLException {
        List<String> atCommit = new ArrayList<>();
        afterCommit = () -> atCommit.addAll(allStates());
        factory.inTransaction(SettleIT::persistOneOfEach);
        assertThat(atCommit).containsExactly("open", "open", "open");
        assertThat(allStates()).containsExactly("settled", "settled", "settled");

        factory.inStatelessTransaction(
                session ->
                        List.of(Keyed.of("b"), new Unkeyed(), new ById()).forEach(session::insert));
        assertThat(allStates()).hasSize(6).containsOnly("settled");
    }

    @Test
    void settlesAThousandNumbersOfManyCountersInOneRequest() throws SQLException {
        factory.inTransaction(
                session -> {
                    for (int i = 0; i < 1_000; i++) {
                        Keyed keyed = Keyed.of("purchase " + i);
                        keyed.tenant = "tenant " + i % 7;
                        keyed.issuedOn = Settled.DAY.plusYears(i % 2);
                        session.persist(keyed);
                    }
                });
        assertThat(states("keyed")).hasSize(1_000).containsOnly("settled");
        assertThat(numbers.one("SELECT count(DISTINCT ended_at) FROM nextval.numbers"))
                .isEqualTo(1);
    }

    @Test
    void aRollbackKeepsANumberWithAKeyForTheRetryAndVoidsOthers() throws SQLException {
        rollBack(SettleIT::persistOneOfEach);
        assertThat(allStates()).containsExactly("open", "void", "void");

        Keyed retried = Keyed.of("a");
        retried.issuedOn = Settled.DAY.plusDays(1);
        factory.inTransaction(session -> session.persist(retried));
        assertThat(retried.code).isEqualTo("26-1");
        assertThat(states("keyed")).containsExactly("settled");
    }

    @Test
    void anObjectThatIsRetriedAfterARollbackGetsANewNumber() throws SQLException {
        Unkeyed retried = new Unkeyed();
        rollBack(session -> session.persist(retried));
        retried.id = null;
        factory.inTransaction(session -> session.persist(retried));
        assertThat(retried.number).isEqualTo(2);
        assertThat(states("unkeyed")).containsExactly("void", "settled");
    }

    @Test
    void aVoidNumberIsNeverStored() throws SQLException {
        rollBack(SettleIT::persistOneOfEach);
        numbers.execute(
                "SELECT void('keyed', key => 'a', series => 'acme', reason => 'cancelled')");
        Unkeyed copied = new Unkeyed();
        copied.number = 1;
        assertThatThrownBy(() -> Shop.store(factory, copied)).hasStackTraceContaining("is void");
        assertThat(rows("Unkeyed")).isZero();
        Shop.rollBack(factory, Keyed.of("a"));
        assertThat(Shop.store(factory, Keyed.of("a")).code).isEqualTo("26-2");
        assertThat(states("keyed")).containsExactly("void", "settled");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anUnknownOutcomeStaysOpenUntilItsRowIsFound(boolean atStartup) throws SQLException {
        rollBack(
                session -> {
                    session.persist(Keyed.of("without a row"));
                    session.flush();
                });
        SessionFactory periodic = open("validate", atStartup ? 0 : 1);
        try (periodic) {
            afterCommit =
                    () -> {
                        throw new SQLException("the answer to COMMIT was lost", "08006");
                    };
            assertThatThrownBy(() -> factory.inTransaction(SettleIT::persistOneOfEach))
                    .hasStackTraceContaining("was lost");
            afterCommit = () -> null;
            if (atStartup) {
                assertThat(allStates()).hasSize(4).containsOnly("open");
                open("validate", 3_600).close();
            }
            await().atMost(Duration.ofSeconds(60))
                    .until(
                            SettleIT::allStates,
                            List.of("open", "settled", "settled", "settled")::equals);
        }
    }

    @Test
    void aFailureToSettleDoesNotFailTheTransaction() {
        afterCommit =
                () -> {
                    numbers.execute("DROP SEQUENCE IF EXISTS keyed, unkeyed, by_id");
                    return null;
                };
        factory.inTransaction(SettleIT::persistOneOfEach);
        assertThat(rows("Keyed")).isEqualTo(1);
    }

    @Test
    void aRowThatIsDeletedBeforeTheCommitIsNotSettled() throws SQLException {
        factory.inTransaction(
                session -> {
                    Unkeyed deleted = new Unkeyed();
                    session.persist(deleted);
                    session.remove(deleted);
                });
        assertThat(states("unkeyed")).containsExactly("open");
    }

    @Test
    void aDraftGetsItsNumberOnceWhenItBecomesFinal() throws SQLException {
        Draft draft = new Draft();
        factory.inTransaction(session -> session.persist(draft));
        factory.inTransaction(session -> session.find(Draft.class, draft.id).remark = "edited");
        assertThat(states("drafts")).isEmpty();

        Draft direct = new Draft();
        direct.posted = true;
        factory.inTransaction(session -> session.persist(direct));
        assertThat(direct.code).isEqualTo("D1");

        rollBack(
                session -> {
                    session.find(Draft.class, draft.id).posted = true;
                    session.flush();
                });
        for (boolean posted : List.of(true, false, true)) {
            factory.inTransaction(session -> session.find(Draft.class, draft.id).posted = posted);
            assertThat(
                            factory.<String>fromSession(
                                    session -> session.find(Draft.class, draft.id).code))
                    .isEqualTo("D3");
        }
        assertThat(states("drafts")).containsExactly("settled", "void", "settled");
    }

    @Test
    void ofTwoTransactionsThatPostOneDraftOnlyOneKeepsItsNumber() throws SQLException {
        Draft draft = new Draft();
        factory.inTransaction(session -> session.persist(draft));
        assertThatThrownBy(
                        () ->
                                factory.inTransaction(
                                        slow -> {
                                            slow.find(Draft.class, draft.id).posted = true;
                                            factory.inTransaction(
                                                    fast ->
                                                            fast.find(Draft.class, draft.id)
                                                                            .posted =
                                                                    true);
                                        }))
                .isInstanceOf(OptimisticLockException.class);
        assertThat(factory.<String>fromSession(session -> session.find(Draft.class, draft.id).code))
                .isEqualTo("D1");
        assertThat(states("drafts")).containsExactly("settled", "void");
    }

    @Test
    void aMergedOrStatelessDraftIsNumberedToo() throws SQLException {
        Draft merged = new Draft();
        Draft stateless = new Draft();
        factory.inTransaction(session -> List.of(merged, stateless).forEach(session::persist));
        merged.posted = true;
        stateless.posted = true;
        assertThat(factory.fromTransaction(session -> session.merge(merged)).code).isEqualTo("D1");
        factory.inStatelessTransaction(session -> session.update(stateless));
        assertThat(
                        factory.<String>fromSession(
                                session -> session.find(Draft.class, stateless.id).code))
                .isEqualTo("D2");
        assertThat(states("drafts")).containsExactly("settled", "settled");
    }

    @Test
    void startupRefusesASequenceWithoutAccounts() throws SQLException {
        numbers.execute("ALTER SEQUENCE unkeyed WITHOUT ACCOUNTS");
        assertThatThrownBy(() -> open("validate", 0)).hasMessageContaining("WITH ACCOUNTS");
    }

    @Entity(name = "RequiredDraft")
    static class RequiredDraft {
        @Id long id;
        @Version int version;
        boolean posted;

        @Column(nullable = false)
        @NextvalSequence(value = "drafts", when = "posted")
        @Nullable String code;
    }

    @Test
    void startupRefusesADraftWhoseNumberIsRequired() {
        assertThatThrownBy(
                        () ->
                                Orm.build(
                                        Map.of(Orm.ENTITIES, database, Orm.URL, numbers.url()),
                                        RequiredDraft.class))
                .hasMessageContaining("must allow NULL");
    }
}
