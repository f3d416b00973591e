package io.nextval.hibernate.tests;

import static io.nextval.hibernate.tests.Shop.rows;
import static io.nextval.hibernate.tests.Shop.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import static java.util.Objects.requireNonNull;

import io.nextval.hibernate.NextvalDocuments;
import io.nextval.hibernate.NextvalSequence;
import io.nextval.hibernate.NextvalSequence.Period;
import io.nextval.jdbc.DocumentNumberer;
import io.nextval.numbering.numberer.Backlog;
import io.nextval.testkit.Sql;

import jakarta.persistence.Convert;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Inheritance;
import jakarta.persistence.InheritanceType;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.MappedSuperclass;
import jakarta.persistence.Table;
import jakarta.persistence.Version;

import org.hibernate.Session;
import org.hibernate.SessionFactory;
import org.hibernate.annotations.Formula;
import org.hibernate.annotations.SQLRestriction;
import org.hibernate.annotations.SoftDelete;
import org.hibernate.annotations.SoftDeleteType;
import org.hibernate.type.YesNoConverter;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.io.IOException;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;

/** {@code afterCommit} reads the table itself, and draws only what the annotation describes. */
@Timeout(180)
@Tag("every-version")
final class AfterCommitEvidenceIT {
    private static final List<String> SENT = new CopyOnWriteArrayList<>();
    private static final AtomicBoolean MAIL_IS_DOWN = new AtomicBoolean();
    private static final Map<String, Object> OFTEN = Map.of(Shop.INTERVAL, 1);

    @RegisterExtension final Shop shop = new Shop();

    public static final class Mailer implements DocumentNumberer.Listener {
        @Override
        public void numbered(DocumentNumberer.Numbered document) throws IOException {
            if (MAIL_IS_DOWN.get()) {
                throw new IOException("the mail server is down");
            }
            SENT.add(document.number());
        }
    }

    @BeforeEach
    void reset() {
        SENT.clear();
        MAIL_IS_DOWN.set(false);
    }

    private static <T> T numbered(SessionFactory factory, T entity) {
        assertThat(NextvalDocuments.await(factory, store(factory, entity), Shop.LONG)).isTrue();
        return entity;
    }

    private void awaitLogged(String... parts) {
        await().atMost(Shop.LONG)
                .untilAsserted(
                        () ->
                                assertThat(shop.logged)
                                        .anySatisfy(line -> assertThat(line).contains(parts)));
    }

    @Entity(name = "Bill")
    static class OldBill {
        @Id UUID id = UUID.randomUUID();
        @Version int version;
        String remark = "";
        @Nullable String code;
    }

    @MappedSuperclass
    static class Numbered {
        @Id UUID id = UUID.randomUUID();
        @Version int version;
        String remark = "";

        @NextvalSequence(value = "s", afterCommit = true, listener = Mailer.class)
        @Nullable String code;
    }

    @Entity(name = "Bill")
    static class Bill extends Numbered {}

    @Entity(name = "Bill")
    @SQLRestriction("remark <> 'archived'")
    static class RestrictedBill extends Numbered {}

    @Test
    void aNumberThatAnInstanceWithoutTheAnnotationErasesComesBack() throws SQLException {
        shop.open(OFTEN, Bill.class);
        SessionFactory old = shop.open(OldBill.class);
        OldBill stale = store(old, new OldBill());
        Shop.awaitStates("settled");
        stale.remark = "call first";
        old.inTransaction(session -> session.merge(stale));

        await().atMost(Shop.LONG)
                .until(() -> rows("SELECT 1 FROM Bill WHERE code IS NULL").isEmpty());
        assertThat(rows("SELECT code, remark FROM Bill")).containsExactly("1|call first");
        assertThat(Set.copyOf(SENT)).containsOnly("1");
    }

    @Test
    void aNewRestrictionChangesNoKeyAndVoidsNoNumber() throws SQLException {
        MAIL_IS_DOWN.set(true);
        try (SessionFactory before = shop.open(Bill.class)) {
            numbered(before, new Bill());
        }
        Shop.sql(
                "UPDATE Bill SET remark = 'archived'; INSERT INTO Bill (id, version, remark) VALUES (gen_random_uuid(), 0, 'archived')");
        MAIL_IS_DOWN.set(false);

        assertThat(numbered(shop.open(RestrictedBill.class), new RestrictedBill()).code)
                .isEqualTo("2");
        Shop.awaitStates("settled", "settled");
        assertThat(
                        Sql.rows(
                                Shop.CLUSTER,
                                "SELECT DISTINCT regexp_replace(key, ':.*', '') FROM nextval.numbers"))
                .hasSize(1);
        awaitLogged("cannot be numbered", "a restriction or a soft delete hides it");
    }

    @Entity(name = "Company")
    @SoftDelete
    static class Company {
        @Id String id = "a";
    }

    @Entity(name = "Sale")
    @SoftDelete(strategy = SoftDeleteType.ACTIVE, converter = YesNoConverter.class)
    static class Sale {
        @Id long id;
        @ManyToOne @Nullable Company company;

        @NextvalSequence(
                value = "s",
                series = "company",
                afterCommit = true,
                listener = Mailer.class)
        @Nullable String code;
    }

    @Test
    void aSoftDeleteOfTheRowOrItsCompanyLosesNoNumber() throws SQLException {
        MAIL_IS_DOWN.set(true);
        SessionFactory factory = shop.open(OFTEN, Company.class, Sale.class);
        Sale sale = new Sale();
        sale.company = store(factory, new Company());
        numbered(factory, sale);
        Shop.sql(
                "UPDATE Sale SET active = 'N'; UPDATE Company SET deleted = true; INSERT INTO Sale (id, company_id, active) VALUES (1, 'a', 'N'), (2, 'a', 'Y')");
        MAIL_IS_DOWN.set(false);

        Shop.awaitStates("settled", "settled");
        assertThat(rows("SELECT id, code FROM Sale WHERE code > '' ORDER BY id"))
                .containsExactly("0|1", "2|2");
        awaitLogged("Sale 1 cannot be numbered", "soft delete");
    }

    @Entity(name = "Quote")
    @Table(name = "paper")
    @SQLRestriction("kind = 'quote'")
    static class Quote {
        @Id long id = 1;
        String kind = "quote";
    }

    @Entity(name = "Charge")
    @Table(name = "paper")
    @SQLRestriction("kind = 'charge'")
    static class Charge {
        @Id long id = 2;
        String kind = "charge";

        @NextvalSequence(value = "s", afterCommit = true)
        @Nullable Long number;
    }

    @Test
    void theRowsOfAnotherEntityInTheSameTableAreLeftAlone() throws SQLException {
        Shop.sql(
                "CREATE TABLE paper (id bigint PRIMARY KEY, kind text, number bigint UNIQUE, nextval_key uuid DEFAULT gen_random_uuid() UNIQUE); INSERT INTO paper VALUES (1, 'quote')");
        Shop.cluster("CREATE SEQUENCE s WITH ACCOUNTS");
        assertThat(
                        numbered(
                                        shop.open(
                                                Map.of(Orm.DDL, "none"), Quote.class, Charge.class),
                                        new Charge())
                                .number)
                .isOne();
        assertThat(shop.logged).allMatch(line -> line.contains("has no guard trigger"));
    }

    @Entity(name = "Receipt")
    static class Receipt {
        @Id long id;
        @Version int version;
        LocalDate issuedOn = LocalDate.of(2026, 12, 31);

        @NextvalSequence(
                value = "s",
                date = "issuedOn",
                per = Period.YEAR,
                format = "R-{YYYY}-{N}",
                afterCommit = true)
        @Nullable String code;
    }

    @Test
    void withoutSchemaValidationDocumentsWaitUntilTheSequenceMatchesTheAnnotation()
            throws SQLException {
        shop.open(Receipt.class).close();
        Shop.cluster("DROP SEQUENCE s");
        SessionFactory factory = shop.open(Receipt.class);
        Receipt receipt = store(factory, new Receipt());
        String create =
                "CREATE SEQUENCE IF NOT EXISTS \"s\" START WITH 1 INCREMENT BY 1 PER YEAR FORMAT 'R-{YYYY}-{N}' WITH ACCOUNTS";
        assertThatThrownBy(() -> NextvalDocuments.await(factory, receipt, Shop.LONG))
                .hasMessageContaining(create);

        Shop.cluster("CREATE SEQUENCE s PER YEAR WITH ACCOUNTS");
        awaitLogged("does not match", "but the sequence has no format", create);
        assertThat(requireNonNull(Backlog.ofJvm()).error()).isNotNull();
        assertThat(Shop.states()).isEmpty();

        Shop.cluster("DROP SEQUENCE s");
        Shop.cluster(create);
        Shop.awaitStates("settled");
        assertThat(rows("SELECT code FROM Receipt")).containsExactly("R-2026-1");
    }

    @Test
    void aStaleObjectCannotBeRedatedAgainstTheTextOfItsRow() {
        try (Session session = shop.open(Receipt.class).openSession()) {
            Receipt receipt = new Receipt();
            session.beginTransaction();
            session.persist(receipt);
            session.getTransaction().commit();
            Shop.awaitStates("settled");

            session.beginTransaction();
            receipt.issuedOn = LocalDate.of(2027, 1, 1);
            assertThatThrownBy(session.getTransaction()::commit)
                    .hasStackTraceContaining("is R-2026-1, whose text");
        }
    }

    enum Region {
        NORTH,
        SOUTH
    }

    @Entity(name = "Paper")
    @Table(name = "base")
    @Inheritance(strategy = InheritanceType.JOINED)
    static class Paper {
        @Id long id;
        Region region = Region.SOUTH;

        @Convert(converter = YesNoConverter.class)
        boolean posted = true;
    }

    @Entity(name = "Deed")
    static class Deed extends Paper {
        @NextvalSequence(
                value = "deeds",
                series = "region",
                when = "posted",
                format = "{series}-{N}",
                afterCommit = true)
        @Nullable String code;
    }

    @Entity(name = "Voucher")
    static class Voucher {
        @Id long id;
        String status = "paid";

        @Formula("upper(status)")
        @Nullable String kind;

        @NextvalSequence(
                value = "vouchers",
                series = "kind",
                when = "status <> 'draft'",
                format = "{series}-{N}",
                afterCommit = true)
        @Nullable String code;
    }

    @Test
    void theDatabaseEvaluatesConditionsFormulasAndColumnsOfOtherTables() throws SQLException {
        Class<?>[] entities = {Paper.class, Deed.class, Voucher.class};
        shop.open(entities).close();
        Shop.sql(
                "INSERT INTO base (id, region, posted) VALUES (-1, 1, 'N'); INSERT INTO Deed (id) VALUES (-1); INSERT INTO Voucher (id, status) VALUES (-1, 'draft')");
        SessionFactory factory = shop.open(entities);

        assertThat(numbered(factory, new Deed()).code).isEqualTo("SOUTH-1");
        assertThat(numbered(factory, new Voucher()).code).isEqualTo("PAID-1");
        Shop.awaitStates("settled", "settled");
    }

    @Entity(name = "Note")
    static class Note {
        private static final CountDownLatch SLOW_DRAFT = new CountDownLatch(1);
        private static final CountDownLatch SEARCHING = new CountDownLatch(1);

        @Id long id;
        @Nullable String status = "final";

        @NextvalSequence(value = "s", when = "isFinal", afterCommit = true)
        @Nullable Long number;

        boolean isFinal() throws InterruptedException {
            if ("slow".equals(status)) {
                SEARCHING.countDown();
                SLOW_DRAFT.await();
            }
            return requireNonNull(status).equals("final");
        }
    }

    @Test
    void aMethodThatThrowsOrIsSlowForOneRowHoldsUpNoOther() throws Exception {
        shop.open(Note.class).close();
        shop.pool.setMaximumPoolSize(2);
        Shop.sql("INSERT INTO Note (id) VALUES (-1)");
        SessionFactory factory = shop.open(OFTEN, Note.class);
        assertThat(numbered(factory, new Note()).number).isOne();
        awaitLogged("Note -1 cannot be numbered", "NullPointerException");

        Shop.sql("INSERT INTO Note (id, status) VALUES (-2, 'slow')");
        try {
            Note.SEARCHING.await();
            Note live = new Note();
            live.id = 1;
            assertThat(numbered(factory, live).number).isEqualTo(2);
        } finally {
            Note.SLOW_DRAFT.countDown();
        }
    }
}
