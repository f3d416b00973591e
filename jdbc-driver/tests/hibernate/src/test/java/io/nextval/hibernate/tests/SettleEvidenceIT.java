package io.nextval.hibernate.tests;

import static io.nextval.hibernate.tests.Shop.rows;
import static io.nextval.hibernate.tests.Shop.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nextval.hibernate.NextvalSequence;
import io.nextval.hibernate.NextvalSequence.Period;
import io.nextval.hibernate.tests.Settled.Unkeyed;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;

import org.hibernate.Session;
import org.hibernate.SessionFactory;
import org.hibernate.annotations.TenantId;
import org.hibernate.context.spi.CurrentTenantIdentifierResolver;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** With {@code settle}, only the committed row of that counter and tenant settles a number. */
@Timeout(180)
@Tag("every-version")
final class SettleEvidenceIT {
    @RegisterExtension final Shop shop = new Shop();

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @SuppressWarnings("deprecation") // executeUpdate, in Hibernate 8
    void aReportedCommitIsNoEvidence(boolean holding) throws SQLException {
        SessionFactory factory = shop.open(holding ? Shop.HOLDING : Map.of(), Unkeyed.class);
        factory.inTransaction(
                session -> {
                    session.persist(new Unkeyed());
                    session.doWork(
                            connection -> {
                                try (Statement statement = connection.createStatement()) {
                                    assertThatThrownBy(() -> statement.execute("SELECT 1 / 0"))
                                            .hasMessageContaining("zero");
                                }
                            });
                });
        factory.inTransaction(
                session -> {
                    Savepoint before = session.doReturningWork(Connection::setSavepoint);
                    session.persist(new Unkeyed());
                    session.doWork(connection -> connection.rollback(before));
                    session.clear();
                });
        factory.inTransaction(
                session -> {
                    session.persist(new Unkeyed());
                    session.createMutationQuery("delete from Unkeyed").executeUpdate();
                });
        store(factory, new Unkeyed());
        assertThat(rows("SELECT number FROM Unkeyed")).containsExactly("4");
        assertThat(Shop.states()).containsExactly("open", "open", "open", "settled");
    }

    @Entity(name = "Line")
    static class Line {
        @Id long id;
        @Id long part;

        @NextvalSequence(value = "s", settle = true)
        long number;
    }

    @Test
    void settlesInTheBackgroundAndAtTheLatestWhenTheFactoryCloses() throws SQLException {
        Map<String, Object> settings = new HashMap<>(Shop.HOLDING);
        settings.putAll(Map.of("nextval.settleInBackground", true, Shop.INTERVAL, 0));
        SessionFactory factory = shop.open(settings, Line.class);
        try (Session session = factory.openSession()) {
            session.beginTransaction();
            session.persist(new Line());
            session.getTransaction().commit();
            assertThat(Shop.states())
                    .as("while the session holds the only connection")
                    .containsExactly("open");
        }
        factory.close();
        assertThat(Shop.states()).containsExactly("settled");
    }

    @Entity(name = "OfSchema")
    static class OfSchema {
        @Id long id;

        @NextvalSequence(value = "s", schema = "{tenant}", settle = true)
        long number;
    }

    @Test
    void theSearchFindsTheSchemasOfTenants() throws SQLException {
        Shop.cluster(
                "CREATE SCHEMA IF NOT EXISTS acme; CREATE SEQUENCE acme.s WITH ACCOUNTS; SELECT nextval('acme.s')");
        Shop.sql(
                "CREATE SCHEMA acme; CREATE TABLE acme.OfSchema AS SELECT 1::int8 id, 1::int8 number");
        shop.open(SchemaPerTenant.settings(), OfSchema.class).close();
        assertThat(Shop.states()).containsExactly("settled");
    }

    @Entity(name = "Yearly")
    static class Yearly {
        @Id long id;
        LocalDate issuedOn = Settled.DAY;

        @NextvalSequence(value = "s", date = "issuedOn", per = Period.YEAR, settle = true)
        long number;
    }

    @ParameterizedTest
    @ValueSource(strings = {"2027-01-02", "2027-01-03"})
    void aRedatedRowIsNoEvidenceForAnotherPeriod(String corrected) throws SQLException {
        SessionFactory factory = shop.open(Map.of(Shop.INTERVAL, 0), Yearly.class);
        store(factory, new Yearly());
        factory.inTransaction(
                session -> session.find(Yearly.class, 0L).issuedOn = LocalDate.parse(corrected));
        Shop.cluster(
                "SELECT nextval('s', on_date => '2027-01-03'); SELECT nextval('s', on_date => '2027-01-03')");
        Shop.sql("INSERT INTO Yearly (id, issuedOn, number) VALUES (1, '2027-01-03', 2)");
        shop.open(Yearly.class).close();
        assertThat(Shop.states()).containsExactly("settled", "open", "settled");
    }

    @Entity(name = "OfTenant")
    static class OfTenant {
        @Id long id;
        @TenantId @Nullable String tenant;

        @NextvalSequence(value = "t_{tenant}", settle = true)
        long number;
    }

    @Entity(name = "Filtered")
    static class Filtered {
        @Id long id;

        @NextvalSequence(value = "f_{tenant}", settle = true)
        long number;
    }

    private static final class WithRoot implements CurrentTenantIdentifierResolver<String> {
        @Override
        public String resolveCurrentTenantIdentifier() {
            return "acme";
        }

        @Override
        public boolean validateExistingCurrentSessions() {
            return false;
        }

        @Override
        public boolean isRoot(String tenant) {
            return tenant.equals("hq");
        }
    }

    @Test
    void theRowOfAnotherTenantIsNoEvidence() throws SQLException {
        Map<String, Object> settings =
                Map.of("hibernate.tenant_identifier_resolver", new WithRoot());
        try (SessionFactory factory = shop.open(settings, OfTenant.class, Filtered.class)) {
            store(factory, new OfTenant());
            store(factory, new Filtered());
        }
        for (String name : List.of("f_hq", "t_beta", "t_hq")) {
            Shop.cluster(
                    "CREATE SEQUENCE " + name + " WITH ACCOUNTS; SELECT nextval('" + name + "')");
        }
        Shop.sql("INSERT INTO OfTenant (id, tenant, number) VALUES (1, 'beta', 1)");
        shop.open(settings, OfTenant.class, Filtered.class).close();
        assertThat(Shop.states()).containsExactly("settled", "open", "settled", "settled", "open");
        assertThat(shop.logged).anyMatch(line -> line.contains("do not show their tenant"));
    }
}
