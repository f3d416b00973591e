package io.nextval.hibernate.tests;

import static io.nextval.hibernate.tests.Shop.rows;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.hibernate.NextvalSequence;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Inheritance;
import jakarta.persistence.InheritanceType;
import jakarta.persistence.Table;

import org.hibernate.SessionFactory;
import org.hibernate.annotations.ColumnTransformer;
import org.hibernate.annotations.Formula;
import org.hibernate.annotations.SQLRestriction;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.sql.SQLException;
import java.util.Map;

/** {@code afterCommit} reads the SQL fragments of a mapping as Hibernate does. */
@Timeout(180)
@Tag("every-version")
final class AfterCommitFragmentsIT {
    @RegisterExtension final Shop shop = new Shop();

    /** The table review has an id of its own, which a bare name in a subquery would select. */
    @BeforeEach
    void createTables() throws SQLException {
        Shop.sql(
                """
                CREATE TABLE bill (id bigint PRIMARY KEY, code text, branch text, "isOld" boolean, nextval_key uuid DEFAULT gen_random_uuid() UNIQUE);
                INSERT INTO bill VALUES (1, NULL, 'n', false), (2, NULL, 's', true), (3, NULL, 's', false);
                CREATE TABLE review (id bigint, bill_id bigint, office text);
                INSERT INTO review VALUES (7, 2, 'x'), (8, 3, 'y');
                """);
        Shop.cluster("CREATE SEQUENCE plain WITH ACCOUNTS");
        Shop.cluster("CREATE SEQUENCE split WITH SERIES FORMAT '{series}-{N}' WITH ACCOUNTS");
    }

    private SessionFactory open(Class<?>... entities) {
        return shop.open(Map.of(Orm.DDL, "none"), entities);
    }

    private void awaitCodes(String table, String... codes) {
        await().atMost(Shop.LONG)
                .untilAsserted(
                        () ->
                                assertThat(rows("SELECT code FROM " + table + " ORDER BY id"))
                                        .as(shop.logged.toString())
                                        .containsExactly(codes));
    }

    @Entity(name = "Bill")
    static class Reviewed {
        @Id long id;

        @Formula("(exists (select 1 from review r where r.bill_id = id))")
        boolean reviewed;

        @Formula("(select r.office from review r where r.bill_id = id)")
        @Nullable String office;

        @NextvalSequence(value = "split", series = "office", when = "reviewed", afterCommit = true)
        @Nullable String code;
    }

    @Test
    void aBareColumnInAFormulaIsOfTheEntitysRow() {
        open(Reviewed.class);
        awaitCodes("bill", "", "x-1", "y-1");
    }

    @Entity(name = "Bill")
    static class Counted {
        @Id long id;

        @Formula("(select count(*) from bill where bill.branch = branch)")
        long peers;

        @NextvalSequence(value = "split", series = "peers", afterCommit = true)
        @Nullable String code;
    }

    @Test
    void aFormulaMayReadTheEntitysOwnTable() {
        open(Counted.class);
        awaitCodes("bill", "1-1", "2-1", "2-2");
    }

    @Entity(name = "Bill")
    @SQLRestriction("`isOld` = false and exists (select 1 from review r where r.bill_id = id)")
    static class Restricted {
        @Id long id;

        @NextvalSequence(value = "plain", afterCommit = true)
        @Nullable String code;
    }

    @Test
    void aRestrictionHasHibernatesQuotesAndQualifiedColumns() {
        open(Restricted.class);
        awaitCodes("bill", "", "", "1");
    }

    @Entity(name = "Base")
    @Table(name = "bill")
    @Inheritance(strategy = InheritanceType.JOINED)
    @SQLRestriction("exists (select 1 from review r where r.bill_id = id)")
    static class Base {
        @Id long id;

        @Formula("(select r.office || branch from review r where r.bill_id = id)")
        @Nullable String office;
    }

    @Entity(name = "Deed")
    static class Deed extends Base {
        @NextvalSequence(value = "split", series = "office", afterCommit = true)
        @Nullable String code;
    }

    @Test
    void theFragmentsOfASuperclassReadItsTable() throws SQLException {
        Shop.sql(
                "CREATE TABLE deed AS SELECT id, code, nextval_key FROM bill; ALTER TABLE deed ALTER nextval_key SET DEFAULT gen_random_uuid()");
        open(Base.class, Deed.class);
        awaitCodes("deed", "", "xs-1", "ys-1");
    }

    @Entity(name = "Bill")
    static class Transformed {
        @Id long id;

        @ColumnTransformer(read = "upper(branch)", write = "lower(?)")
        @Nullable String branch;

        @NextvalSequence(value = "split", series = "branch", afterCommit = true)
        @Nullable String code;
    }

    @Test
    void theSeriesIsWhatItsTransformerReads() {
        open(Transformed.class);
        awaitCodes("bill", "N-1", "S-1", "S-2");
    }

    @Entity(name = "Bill")
    static class Wrapped {
        @Id long id;

        @ColumnTransformer(read = "substr(code, 2)", write = "'#' || ?")
        @NextvalSequence(value = "plain", afterCommit = true)
        @Nullable String code;
    }

    @Test
    void theNumberIsStoredThroughItsTransformer() {
        SessionFactory factory = open(Wrapped.class);
        awaitCodes("bill", "#1", "#2", "#3");
        Shop.awaitStates("settled", "settled", "settled");
        assertThat(factory.fromSession(session -> session.find(Wrapped.class, 3L)).code)
                .isEqualTo("3");
    }
}
