package io.nextval.hibernate.tests;

import static io.nextval.hibernate.tests.Shop.rows;
import static io.nextval.hibernate.tests.Shop.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.util.Objects.requireNonNull;

import io.nextval.hibernate.NextvalDocuments;
import io.nextval.hibernate.NextvalSequence;
import io.nextval.hibernate.NextvalSequence.Period;
import io.nextval.jdbc.DocumentNumberer;
import io.nextval.testkit.FreePorts;

import jakarta.persistence.Cacheable;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.FetchType;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import jakarta.persistence.Inheritance;
import jakarta.persistence.InheritanceType;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.MappedSuperclass;
import jakarta.persistence.Version;

import org.hibernate.Session;
import org.hibernate.SessionFactory;
import org.hibernate.annotations.CreationTimestamp;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * {@code afterCommit} with Hibernate's features. DocumentNumbererIT has the faults of the numbering
 * itself.
 */
@Timeout(180)
@Tag("every-version")
final class AfterCommitIT {
    private static final Set<String> HEARD = ConcurrentHashMap.newKeySet();

    @RegisterExtension final Shop shop = new Shop();

    public static final class Mailer implements DocumentNumberer.Listener {
        @Override
        public void numbered(DocumentNumberer.Numbered document) {
            HEARD.add(document.id() + " " + document.number());
        }
    }

    @Entity(name = "Bill")
    @Cacheable
    static class Bill {
        @Id @GeneratedValue @Nullable UUID id;
        @Version @Nullable Integer version;
        @CreationTimestamp @Nullable Instant created;
        String shop = "a";
        LocalDate issuedOn = Settled.DAY;
        boolean posted = true;
        String remark = "";

        @NextvalSequence(
                value = "bills",
                series = "shop",
                date = "issuedOn",
                when = "posted",
                per = Period.YEAR,
                format = "{YY}-{N}",
                afterCommit = true,
                listener = Mailer.class)
        @Nullable String code;
    }

    private static <T> T numbered(SessionFactory factory, T entity) {
        assertThat(NextvalDocuments.await(factory, entity, Shop.LONG)).isTrue();
        return entity;
    }

    @Test
    void onlyCommittedFinalDocumentsGetNumbers() throws SQLException {
        SessionFactory factory = shop.open(Bill.class);
        Shop.rollBack(factory, new Bill());
        Bill draft = new Bill();
        draft.posted = false;
        draft.code = " ";
        store(factory, draft);
        assertThatThrownBy(() -> numbered(factory, draft)).hasMessageContaining("is a draft");
        Bill imported = new Bill();
        imported.code = "old";
        store(factory, imported);
        assertThat(numbered(factory, store(factory, new Bill())).code).isEqualTo("26-1");

        factory.inTransaction(session -> session.find(Bill.class, draft.id).posted = true);
        Shop.awaitStates("settled", "settled");
        factory.inStatelessTransaction(session -> session.insert(new Bill()));
        Shop.awaitStates("settled", "settled", "settled");
        assertThat(HEARD).contains(draft.id + " 26-2");
        assertThat(rows("SELECT code FROM Bill ORDER BY code"))
                .containsExactly("26-1", "26-2", "26-3", "old");
        assertThatThrownBy(
                        () ->
                                factory.inTransaction(
                                        session ->
                                                session.find(Bill.class, draft.id).issuedOn =
                                                        Settled.DAY.plusYears(1)))
                .hasStackTraceContaining("keep the date");
    }

    @Test
    void aSessionThatHoldsTheOnlyConnectionCanWaitAndContinue() throws SQLException {
        SessionFactory factory = shop.open(Shop.HOLDING, Bill.class);
        try (Session session = factory.openSession()) {
            Bill bill = new Bill();
            session.beginTransaction();
            session.persist(bill);
            session.flush();
            assertThatThrownBy(() -> numbered(factory, bill))
                    .hasMessageContaining("outside the transaction");
            session.getTransaction().commit();
            assertThat(numbered(factory, bill).code).isEqualTo("26-1");

            session.beginTransaction();
            bill.remark = "sent";
            session.getTransaction().commit();
            assertThat(rows("SELECT code, version, remark FROM Bill"))
                    .containsExactly("26-1|1|sent");

            session.beginTransaction();
            bill.code = "26-9";
            assertThatThrownBy(session.getTransaction()::commit)
                    .hasStackTraceContaining("only Nextval assigns");
        }
    }

    @Test
    void aStaleObjectNeitherFailsNorOverwritesTheNumberInTheRowOrTheCache() throws SQLException {
        SessionFactory factory =
                shop.open(
                        Map.of(
                                "hibernate.cache.region.factory_class",
                                new MapCache(),
                                "hibernate.cache.use_query_cache",
                                true),
                        Bill.class);
        Bill stale = new Bill();
        Supplier<Bill> found = () -> factory.fromSession(other -> other.find(Bill.class, stale.id));
        Supplier<Long> counted =
                () ->
                        factory.fromSession(
                                other ->
                                        other.createQuery(
                                                        "select count(code) from Bill", Long.class)
                                                .setCacheable(true)
                                                .getSingleResult());
        Shop.cluster("ALTER SEQUENCE bills RENAME TO away");
        try (Session session = factory.openSession()) {
            session.beginTransaction();
            session.persist(stale);
            session.getTransaction().commit();
            assertThat(found.get().code).isNull();
            assertThat(counted.get()).isZero();
            Shop.cluster("ALTER SEQUENCE away RENAME TO bills");
            Shop.awaitStates("settled");
            assertThat(found.get().code).isEqualTo("26-1");
            assertThat(factory.getCache().contains(Bill.class, stale.id)).isTrue();
            assertThat(counted.get()).isOne();

            session.beginTransaction();
            stale.remark = "managed";
            session.getTransaction().commit();
        }
        assertThat(found.get().code).isEqualTo("26-1");
        stale.remark = "stateless";
        factory.inStatelessTransaction(session -> session.update(stale));
        assertThat(found.get().code).isEqualTo("26-1");
        stale.remark = "merged";
        assertThat(factory.fromTransaction(session -> session.merge(stale)).code).isEqualTo("26-1");
        assertThat(rows("SELECT code, version, remark FROM Bill")).containsExactly("26-1|3|merged");
    }

    @Test
    void withoutAClusterTransactionsCommitAndAnotherInstanceNumbersThemOldestFirst()
            throws SQLException {
        shop.open(Bill.class).close();
        try (SessionFactory cutOff =
                shop.open(
                        Map.of(
                                Orm.URL,
                                "jdbc:nextval://127.0.0.1:" + FreePorts.next() + "?loginTimeout=1"),
                        Bill.class)) {
            for (int i = 0; i < 5; i++) {
                assertThat(
                                NextvalDocuments.await(
                                        cutOff, store(cutOff, new Bill()), Duration.ofMillis(5)))
                        .isFalse();
            }
        }
        shop.open(Bill.class);
        Shop.awaitStates("settled", "settled", "settled", "settled", "settled");
        assertThat(rows("SELECT code FROM Bill ORDER BY created"))
                .containsExactly("26-1", "26-2", "26-3", "26-4", "26-5");
    }

    @Entity(name = "Firm")
    static class Firm {
        @Id long id = 7;
    }

    @MappedSuperclass
    static class Dated {
        @Id long id;

        @ManyToOne(fetch = FetchType.LAZY)
        @Nullable Firm firm;

        @Column(updatable = false)
        java.sql.@Nullable Date issuedOn;

        String status = "final";

        @NextvalSequence(
                value = "dated",
                series = "firm",
                date = "issuedOn",
                when = "isFinal",
                timeZone = "UTC",
                datesInOrder = true,
                afterCommit = true)
        @Column(name = "`No`")
        @Nullable Integer number;

        boolean isFinal() {
            return status.equals("final");
        }
    }

    @Entity(name = "Joined")
    @Inheritance(strategy = InheritanceType.JOINED)
    static class Joined extends Dated {}

    @Entity(name = "JoinedChild")
    static class JoinedChild extends Joined {}

    @Entity(name = "United")
    @Inheritance(strategy = InheritanceType.TABLE_PER_CLASS)
    static class United extends Dated {}

    @Entity(name = "UnitedChild")
    static class UnitedChild extends United {}

    @Test
    void entitiesWithEqualIdsShareASequenceThatSetsTheirDates() throws SQLException {
        Class<?>[] entities = {
            Firm.class, Joined.class, JoinedChild.class, United.class, UnitedChild.class
        };
        SessionFactory factory = shop.open(entities);
        Firm firm = store(factory, new Firm());
        LocalDate before = LocalDate.now(ZoneOffset.UTC);
        int count = 0;
        for (Dated each :
                List.of(new Joined(), new JoinedChild(), new United(), new UnitedChild())) {
            each.id = count % 2;
            each.firm = firm;
            assertThat(numbered(factory, store(factory, each)).number).isEqualTo(++count);
            assertThat(requireNonNull(each.issuedOn).toLocalDate())
                    .isBetween(before, LocalDate.now(ZoneOffset.UTC));
        }
        Shop.sql(
                "INSERT INTO United (id, firm_id, status) VALUES (8, 7, 'draft'), (9, 7, 'final')");
        shop.open(entities);
        Shop.awaitStates("settled", "settled", "settled", "settled", "settled");
        assertThat(rows("SELECT id, \"No\" FROM United WHERE issuedOn IS NOT NULL ORDER BY id"))
                .containsExactly("0|3", "9|5");
    }

    public static final class Failing implements DocumentNumberer.Listener {
        @Override
        public void numbered(DocumentNumberer.Numbered document) throws IOException {
            throw new IOException("the number stays open");
        }
    }

    @Entity(name = "Letter")
    static class Letter {
        @Id long id;
    }

    @Entity(name = "Offer")
    static class Offer extends Letter {
        @NextvalSequence(value = "s", afterCommit = true, listener = Failing.class)
        @Nullable Long number;
    }

    @Entity(name = "Reminder")
    static class Reminder extends Letter {
        @NextvalSequence(value = "s", afterCommit = true)
        @Nullable Long number;
    }

    @Test
    void anEntityDoesNotTakeTheRowOfAnotherInItsTableForDeleted() throws SQLException {
        SessionFactory factory = shop.open(Letter.class, Offer.class, Reminder.class);
        assertThat(numbered(factory, store(factory, new Offer())).number).isOne();
        shop.open(Letter.class, Offer.class, Reminder.class).close();
        assertThat(Shop.states()).containsExactly("open");
    }

    @Entity(name = "Primitive")
    static class Primitive {
        @Id long id;

        @NextvalSequence(value = "s", afterCommit = true)
        long number;
    }

    @Entity(name = "OnId")
    static class OnId {
        @Id
        @NextvalSequence(value = "s", afterCommit = true)
        @Nullable Long id;
    }

    @Entity(name = "WithKey")
    static class WithKey {
        @Id long id;

        @NextvalSequence(value = "s", key = "id", afterCommit = true)
        @Nullable Long number;
    }

    @Entity(name = "TwoIds")
    static class TwoIds {
        @Id long id;
        @Id long part;

        @NextvalSequence(value = "s", afterCommit = true)
        @Nullable Long number;
    }

    @Entity(name = "NoTenant")
    static class NoTenant {
        @Id long id;

        @NextvalSequence(value = "s_{tenant}", afterCommit = true)
        @Nullable Long number;
    }

    @Test
    void startupRefusesWhatCannotWork() {
        Map.of(
                        Primitive.class,
                        "must allow NULL",
                        OnId.class,
                        "another attribute",
                        WithKey.class,
                        "remove key",
                        TwoIds.class,
                        "requires an id of the type",
                        NoTenant.class,
                        "does not show its tenant")
                .forEach(
                        (entity, remedy) ->
                                assertThatThrownBy(() -> shop.open(Map.of(Orm.DDL, "none"), entity))
                                        .hasStackTraceContaining(remedy));
    }
}
