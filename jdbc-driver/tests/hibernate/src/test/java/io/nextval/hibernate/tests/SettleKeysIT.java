package io.nextval.hibernate.tests;

import static io.nextval.hibernate.tests.Shop.rows;
import static io.nextval.hibernate.tests.Shop.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.nextval.hibernate.NextvalSequence;
import io.nextval.hibernate.tests.Settled.Keyed;

import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import jakarta.persistence.MappedSuperclass;

import org.hibernate.SessionFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.lang.reflect.Proxy;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.regex.Pattern;

import javax.sql.DataSource;

/** With {@code settle} and {@code key}, a number has one document and fits its date. */
@Timeout(180)
@Tag("every-version")
final class SettleKeysIT {
    @RegisterExtension final Shop shop = new Shop();

    @MappedSuperclass
    static class Paper {
        @Id long id;
        LocalDate issuedOn = Settled.DAY;
        boolean posted = true;

        @NextvalSequence(
                value = "papers",
                key = "id",
                date = "issuedOn",
                when = "posted",
                datesInOrder = true,
                settle = true)
        @Nullable Long number;

        Paper with(long newId, int days) {
            id = newId;
            issuedOn = Settled.DAY.plusDays(days);
            return this;
        }
    }

    @Entity(name = "Sale")
    static class Sale extends Paper {}

    @Entity(name = "Refund")
    static class Refund extends Paper {}

    @Test
    void aSecondDocumentWithTheSameKeyOrNumberFails() throws SQLException {
        SessionFactory factory = shop.open(Keyed.class, Sale.class, Refund.class);
        store(factory, new Sale());
        assertThatThrownBy(() -> store(factory, new Refund()))
                .hasStackTraceContaining("a key of its own");
        Keyed copy = Keyed.of("copy");
        copy.code = store(factory, Keyed.of("a")).code;
        assertThatThrownBy(() -> store(factory, copy))
                .hasStackTraceContaining("clear the attribute");
        assertThatThrownBy(() -> store(factory, Keyed.of("a")))
                .hasStackTraceContaining("a key of its own");
        assertThatThrownBy(
                        () ->
                                factory.inTransaction(
                                        session ->
                                                List.of(Keyed.of("b"), Keyed.of("b"))
                                                        .forEach(session::persist)))
                .hasStackTraceContaining("a key of its own");
        assertThat(rows("SELECT code FROM Keyed")).containsExactly("26-1");
    }

    @Test
    void concurrentDocumentsWithOneKeyAreReportedIfTheConstraintWasDropped() throws SQLException {
        shop.pool.setMaximumPoolSize(2);
        SessionFactory factory = shop.open(Keyed.class);
        Shop.sql("ALTER TABLE Keyed DROP CONSTRAINT one_code");
        factory.inTransaction(
                slow -> {
                    slow.persist(Keyed.of("a"));
                    slow.flush();
                    store(factory, Keyed.of("a"));
                });
        await().atMost(Shop.LONG)
                .until(
                        () ->
                                shop.logged
                                        .toString()
                                        .contains("have committed with the same number 26-1"));
    }

    @Test
    void aRetryWithAContradictingDateFailsUntilItsNumberIsVoided() throws SQLException {
        SessionFactory factory = shop.open(Keyed.class, Sale.class);
        Shop.rollBack(factory, Keyed.of("a"));
        Supplier<Keyed> nextYear =
                () -> {
                    Keyed retry = Keyed.of("a");
                    retry.issuedOn = Settled.DAY.plusYears(1);
                    return store(factory, retry);
                };
        Throwable refused = catchThrowable(nextYear::get);
        assertThat(refused).hasStackTraceContaining("was drawn for 2026-05-01");
        Shop.cluster(
                Pattern.compile("SELECT void.*'\\)")
                        .matcher(Messages.of(refused))
                        .results()
                        .findFirst()
                        .orElseThrow()
                        .group());
        assertThat(nextYear.get().code).isEqualTo("27-1");
        assertThat(Shop.states()).containsExactly("void", "settled");

        Shop.rollBack(factory, new Sale().with(1, 0));
        store(factory, new Sale().with(2, 1));
        assertThatThrownBy(() -> store(factory, new Sale().with(1, 7)))
                .hasStackTraceContaining("Store the first date");
        assertThat(store(factory, new Sale().with(1, 0)).number).isOne();
    }

    @Test
    void aStoredDocumentKeepsADateThatFitsItsText() {
        SessionFactory factory = shop.open(Keyed.class);
        Keyed keyed = Keyed.of("a");
        factory.inTransaction(
                session -> {
                    session.persist(keyed);
                    keyed.issuedOn = Settled.DAY.plusYears(1);
                });
        assertThat(keyed.code).isEqualTo("27-1");
        factory.inTransaction(
                session ->
                        session.find(Keyed.class, keyed.id).issuedOn =
                                keyed.issuedOn.plusMonths(1));
        assertThatThrownBy(
                        () ->
                                factory.inTransaction(
                                        session ->
                                                session.find(Keyed.class, keyed.id).issuedOn =
                                                        Settled.DAY))
                .hasStackTraceContaining("keep the date");
    }

    @Test
    void aFlushDrawsItsNumbersTogetherAndOnlyThoseThatItStores() throws SQLException {
        AtomicInteger requests = new AtomicInteger();
        DataSource counted =
                (DataSource)
                        Proxy.newProxyInstance(
                                getClass().getClassLoader(),
                                new Class<?>[] {DataSource.class},
                                (proxy, method, arguments) -> {
                                    requests.incrementAndGet();
                                    return method.getName().equals("getConnection")
                                            ? DriverManager.getConnection(Shop.CLUSTER)
                                            : method.invoke(this, arguments);
                                });
        SessionFactory factory =
                shop.open(
                        Map.of(Orm.URL, "", Orm.SOURCE, counted, Shop.INTERVAL, 0),
                        Sale.class,
                        Refund.class);
        Shop.sql("INSERT INTO Sale (id, issuedOn, posted) VALUES (999, '2026-05-01', true)");
        requests.set(0);
        factory.inTransaction(
                session -> {
                    for (int id = 1; id <= 600; id++) {
                        Paper sale = new Sale().with(id, 0);
                        sale.posted = id <= 300;
                        session.persist(sale);
                    }
                });
        factory.inTransaction(
                session ->
                        session.createQuery("from Sale order by id", Sale.class)
                                .list()
                                .forEach(sale -> sale.posted = true));
        assertThat(requests).as("a draw and a settle for each flush").hasValue(4);
        assertThat(rows("SELECT id FROM Sale WHERE number IS DISTINCT FROM id"))
                .containsExactly("999");

        factory.inTransaction(
                session ->
                        List.of(
                                        new Sale().with(601, 1),
                                        new Refund().with(602, 2),
                                        new Sale().with(603, 3))
                                .forEach(session::persist));
        assertThat(Shop.states()).hasSize(603).containsOnly("settled");
    }

    @Entity(name = "KeyIsId")
    static class KeyIsId {
        @Id
        @NextvalSequence("ids")
        long id;

        @NextvalSequence(value = "s", key = "id", settle = true)
        long number;
    }

    @MappedSuperclass
    static class Posted {
        @Id @GeneratedValue long id;
        boolean posted;

        @NextvalSequence(value = "s", when = "posted", key = "id", settle = true)
        long number;
    }

    @Entity(name = "Debit")
    static class Debit extends Posted {}

    @Entity(name = "Credit")
    static class Credit extends Posted {}

    /** Release 0.3.0 has accepted this mapping. */
    @Test
    void aGeneratedIdAsTheKeyWorksWithAWarning() {
        Shop.store(shop.open(KeyIsId.class), new KeyIsId());
        Shop.awaitStates("settled");
        assertThat(shop.logged).anyMatch(line -> line.contains("changes at each retry"));
    }

    @Test
    void startupRefusesKeysThatCannotWork() {
        Map<String, String> noTables = Map.of(Orm.DDL, "none");

        assertThatThrownBy(() -> shop.open(noTables, Debit.class, Credit.class))
                .hasStackTraceContaining("two documents would get one number");
    }
}
