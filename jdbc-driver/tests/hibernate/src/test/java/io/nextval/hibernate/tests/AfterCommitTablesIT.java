package io.nextval.hibernate.tests;

import static io.nextval.hibernate.tests.Shop.rows;
import static io.nextval.hibernate.tests.Shop.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nextval.hibernate.NextvalDocuments;
import io.nextval.hibernate.NextvalSequence;
import io.nextval.testkit.Sql;

import jakarta.persistence.Column;
import jakarta.persistence.Embeddable;
import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;

import org.hibernate.JDBCException;
import org.hibernate.Session;
import org.hibernate.SessionFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** {@code afterCommit} with a key column, a placeholder, or only some rows of a table. */
@Timeout(180)
@Tag("every-version")
final class AfterCommitTablesIT {
    @RegisterExtension final Shop shop = new Shop();

    private static <T> T numbered(SessionFactory factory, T entity) {
        assertThat(NextvalDocuments.await(factory, store(factory, entity), Shop.LONG)).isTrue();
        return entity;
    }

    private static List<String> keys() throws SQLException {
        return Sql.rows(Shop.CLUSTER, "SELECT key FROM nextval.numbers ORDER BY number");
    }

    @Entity(name = "Bill")
    static class Keyed {
        @Id long id;
        String remark = "";

        @Column(name = "`Row Key`", nullable = false, unique = true)
        @Nullable UUID uid;

        @NextvalSequence(value = "s", keyColumn = "`Row Key`", afterCommit = true)
        @Nullable String code;
    }

    @Test
    void aMappedUuidIsEnoughWithSchemaGeneration() throws SQLException {
        SessionFactory factory = shop.open(Keyed.class);
        Keyed filled = numbered(factory, new Keyed());
        Keyed given = new Keyed();
        UUID own = UUID.randomUUID();
        given.id = 1;
        given.uid = own;
        assertThat(numbered(factory, given).code).isEqualTo("2");
        assertThat(keys()).containsExactly("row@key:" + filled.uid, "row@key:" + own);
    }

    @Test
    void aStaleOrRebuiltObjectErasesNeitherNumberNorKey() throws SQLException {
        SessionFactory factory = shop.open(Keyed.class);
        Keyed stale = store(factory, new Keyed());
        String expected = "1|" + stale.uid + '|';
        String query = "SELECT code, \"Row Key\", remark FROM Bill";
        Shop.awaitStates("settled");

        stale.uid = UUID.randomUUID();
        stale.remark = "merged";
        factory.inTransaction(session -> session.merge(stale));
        assertThat(rows(query)).containsExactly(expected + "merged");

        Keyed rebuilt = new Keyed();
        rebuilt.remark = "stateless";
        factory.inStatelessTransaction(session -> session.update(rebuilt));
        assertThat(rows(query)).containsExactly(expected + "stateless");
    }

    @Entity(name = "Bill")
    static class KeyIsId {
        @Id @GeneratedValue @Nullable UUID id;

        @NextvalSequence(value = "s", keyColumn = "id", afterCommit = true)
        @Nullable Long number;
    }

    @Test
    void theIdCanBeTheKey() throws SQLException {
        KeyIsId bill = numbered(shop.open(KeyIsId.class), new KeyIsId());
        assertThat(keys()).containsExactly("row@key:" + bill.id);
    }

    @Entity(name = "Bill")
    static class FromBlock {
        @Id @GeneratedValue long id;

        @NextvalSequence(value = "s", afterCommit = true)
        @Nullable String code;
    }

    @Test
    void aLowerIdFromAnotherBlockDoesNotGoFirst() throws SQLException {
        SessionFactory factory = shop.open(FromBlock.class);
        numbered(factory, new FromBlock());
        Shop.sql("INSERT INTO Bill (id) VALUES (-50)");

        assertThat(numbered(factory, new FromBlock()).code).isEqualTo("2");
    }

    @Entity(name = "Bill")
    static class Counted {
        @Id
        @GeneratedValue(strategy = GenerationType.IDENTITY)
        long id;

        @NextvalSequence(value = "s", afterCommit = true)
        @Nullable String code;
    }

    @Test
    void aPlainEntityWithAnIdentityKeepsTheOrderOfItsInserts() throws SQLException {
        SessionFactory factory = shop.open(Counted.class);
        numbered(factory, new Counted());
        Shop.sql("INSERT INTO Bill DEFAULT VALUES");

        assertThat(numbered(factory, new Counted()).code).isEqualTo("3");
    }

    @Entity(name = "Bill")
    static class Unmapped {
        @Id long id;

        @NextvalSequence(value = "s", keyColumn = "uid", afterCommit = true)
        @Nullable String code;
    }

    @Test
    void startupChecksAKeyThatOnlyTheTableHas() throws SQLException {
        Map<String, Object> asItIs = Map.of(Orm.DDL, "none");
        assertThatThrownBy(() -> shop.open(Unmapped.class))
                .hasStackTraceContaining("has no key column uid")
                .hasStackTraceContaining("nextval attach");
        Shop.sql("ALTER TABLE Bill ADD uid bigint");
        assertThatThrownBy(() -> shop.open(asItIs, Unmapped.class))
                .hasStackTraceContaining("cannot hold a UUID");

        Shop.sql("ALTER TABLE Bill DROP uid, ADD uid uuid DEFAULT gen_random_uuid()");
        Shop.cluster("CREATE SEQUENCE IF NOT EXISTS s WITH ACCOUNTS");
        numbered(shop.open(asItIs, Unmapped.class), new Unmapped());
        assertThat(keys()).isEqualTo(rows("SELECT 'row@key:' || uid FROM Bill"));
    }

    @Entity(name = "Bill")
    static class Plain {
        @Id long id;

        @NextvalSequence(value = "s", afterCommit = true)
        @Nullable String code;
    }

    @ParameterizedTest
    @ValueSource(strings = {"create", "update"})
    void aTableThatHibernateCreatesGetsTheKeyColumn(String action) throws SQLException {
        numbered(shop.open(Map.of(Orm.DDL, action), Plain.class), new Plain());

        assertThat(keys()).isEqualTo(rows("SELECT 'row@key:' || nextval_key FROM Bill"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"none", "validate", "update"})
    void anExistingTableWithoutAKeyFailsTheStartAndGetsNoColumn(String action) throws SQLException {
        Shop.sql(
                "CREATE TABLE Bill (id bigint PRIMARY KEY, code varchar(255)); INSERT INTO Bill VALUES (1)");

        assertThatThrownBy(() -> shop.open(Map.of(Orm.DDL, action), Plain.class))
                .hasStackTraceContaining("has no key column nextval_key")
                .hasStackTraceContaining("nextval attach");
        assertThat(rows("SELECT * FROM Bill")).containsExactly("1|");
    }

    @Entity(name = "Bill")
    static class Slashed {
        @Id UUID id = UUID.randomUUID();
        String remark = "";

        @Column(nullable = false)
        @NextvalSequence(value = "s", keyColumn = "id", placeholder = "/", afterCommit = true)
        @Nullable String code = "/";
    }

    @Test
    void aPlaceholderInANotNullColumnIsReportedAtTheCommit() throws SQLException {
        SessionFactory factory = shop.open(Map.of(Shop.INTERVAL, 3600), Slashed.class);
        assertThat(numbered(factory, new Slashed()).code).isEqualTo("1"); // after the first search
        Slashed stale = store(factory, new Slashed());
        Slashed unset = new Slashed();
        unset.code = null;
        store(factory, unset);
        Shop.awaitStates("settled", "settled", "settled");

        stale.remark = "late";
        factory.inTransaction(session -> session.merge(stale));
        assertThat(rows("SELECT code FROM Bill WHERE remark = 'late'")).containsExactly("2");
    }

    @Entity(name = "Bill")
    static class Zeroed {
        @Id long id;
        String remark = "";

        @NextvalSequence(value = "s", placeholder = "0", afterCommit = true)
        long number;
    }

    @Test
    void aManagedObjectWithAPlaceholderTakesItsNumber() throws SQLException {
        SessionFactory factory = shop.open(Zeroed.class);
        try (Session session = factory.openSession()) {
            Zeroed bill = new Zeroed();
            session.beginTransaction();
            session.persist(bill);
            session.getTransaction().commit();
            assertThat(NextvalDocuments.await(factory, bill, Shop.LONG)).isTrue();
            assertThat(bill.number).isOne();

            session.beginTransaction();
            bill.remark = "sent";
            session.getTransaction().commit();
        }
        assertThat(rows("SELECT number, remark FROM Bill")).containsExactly("1|sent");
    }

    @Entity(name = "Bill")
    static class OfOneKind {
        @Id UUID id = UUID.randomUUID();
        String kind = "invoice";

        @NextvalSequence(
                value = "s",
                keyColumn = "id",
                where = "kind = 'refund' OR to_jsonb(kind) ? 'invoice'",
                afterCommit = true)
        @Nullable String code;
    }

    @Test
    void whereSelectsTheRowsOfTheSequence() throws SQLException {
        SessionFactory factory = shop.open(OfOneKind.class);
        OfOneKind quote = new OfOneKind();
        quote.kind = "quote";
        store(factory, quote);
        numbered(factory, new OfOneKind());
        assertThatThrownBy(() -> NextvalDocuments.await(factory, quote, Shop.LONG))
                .isInstanceOfSatisfying(
                        JDBCException.class, e -> assertThat(e.getSQLState()).isEqualTo("55000"));
        assertThat(rows("SELECT kind, code FROM Bill ORDER BY kind"))
                .containsExactly("invoice|1", "quote|");
    }

    @Entity(name = "Bill")
    static class InTransaction {
        @Id UUID id = UUID.randomUUID();

        @NextvalSequence(value = "s", keyColumn = "id")
        @Nullable String code;
    }

    @Entity(name = "Bill")
    static class TextForInteger {
        @Id long id;

        @NextvalSequence(value = "s", placeholder = "/", afterCommit = true)
        @Nullable Long number;
    }

    @Embeddable
    static class Origin {
        UUID uid = UUID.randomUUID();
    }

    @Entity(name = "Bill")
    static class Nested {
        @Id long id;
        Origin origin = new Origin();

        @NextvalSequence(value = "s", keyColumn = "uid", afterCommit = true)
        @Nullable String code;
    }

    @Test
    void startupNamesTheRemedyForAMappingThatCannotWork() {
        assertThatThrownBy(() -> shop.open(InTransaction.class))
                .hasStackTraceContaining("require afterCommit = true");
        assertThatThrownBy(() -> shop.open(TextForInteger.class))
                .hasStackTraceContaining("its placeholder must be one too");
        assertThatThrownBy(() -> shop.open(Nested.class))
                .hasStackTraceContaining("move that attribute into the entity");
    }
}
