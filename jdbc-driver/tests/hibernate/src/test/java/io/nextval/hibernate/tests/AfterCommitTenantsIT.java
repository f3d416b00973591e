package io.nextval.hibernate.tests;

import static io.nextval.hibernate.tests.Shop.rows;
import static io.nextval.hibernate.tests.Shop.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import static java.util.Objects.requireNonNull;

import io.nextval.hibernate.NextvalDocuments;
import io.nextval.hibernate.NextvalSequence;
import io.nextval.numbering.numberer.Backlog;

import jakarta.persistence.Cacheable;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

import org.hibernate.Session;
import org.hibernate.SessionFactory;
import org.hibernate.annotations.TenantId;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * {@code afterCommit} with each kind of multi-tenancy, also for tenants that this instance has not
 * served.
 */
@Timeout(180)
@Tag("every-version")
final class AfterCommitTenantsIT {
    @RegisterExtension final Shop shop = new Shop();

    @Entity(name = "BySeries")
    @Cacheable
    static class BySeries {
        @Id long id;
        @TenantId @Nullable Long tenant;

        @NextvalSequence(value = "s", series = "tenant", afterCommit = true)
        @Nullable Long number;
    }

    @Entity(name = "ByName")
    static class ByName {
        @Id long id;
        @TenantId @Nullable Long tenant;

        @NextvalSequence(value = "t_{tenant}", afterCommit = true)
        @Nullable Long number;
    }

    @Entity(name = "InSchema")
    static class InSchema {
        @Id long id;

        @NextvalSequence(value = "s", afterCommit = true)
        @Nullable Long number;
    }

    @Test
    void tenantsShareATable() throws SQLException {
        Map<String, Object> settings =
                Map.of(Orm.DDL, "update", "hibernate.cache.region.factory_class", new MapCache());
        SessionFactory factory = shop.open(settings, BySeries.class, ByName.class);
        for (Object each : List.of(new BySeries(), new ByName())) {
            assertThat(NextvalDocuments.await(factory, store(factory, 1L, each), Shop.LONG))
                    .isTrue();
        }
        try (Session session = factory.withOptions().tenantIdentifier(1L).openSession()) {
            assertThat(session.find(BySeries.class, 0L).number).isOne();
        }
        factory.close();

        for (String table : List.of("BySeries", "ByName")) {
            Shop.sql("INSERT INTO " + table + " (id, tenant) VALUES (1, 2), (2, 1)");
        }
        shop.open(Map.of(Orm.DDL, "update"), BySeries.class, ByName.class);
        Shop.awaitStates(Collections.nCopies(6, "settled").toArray(String[]::new));
        for (String table : List.of("BySeries", "ByName")) {
            assertThat(rows("SELECT tenant, number FROM " + table + " ORDER BY id"))
                    .containsExactly("1|1", "2|1", "1|2");
        }
    }

    @Test
    void tenantsHaveTheirOwnSchemasAndShareASequence() throws SQLException {
        Shop.cluster("CREATE SEQUENCE s WITH ACCOUNTS");
        for (String tenant : List.of("acme", "beta")) {
            Shop.sql(
                    "CREATE SCHEMA "
                            + tenant
                            + " CREATE TABLE InSchema (id bigint PRIMARY KEY, number bigint, nextval_key uuid DEFAULT gen_random_uuid() UNIQUE)");
        }
        Shop.sql("INSERT INTO beta.InSchema VALUES (0)");
        SessionFactory factory = shop.open(SchemaPerTenant.settings(), InSchema.class);
        assertThat(
                        NextvalDocuments.await(
                                factory, store(factory, "acme", new InSchema()), Shop.LONG))
                .isTrue();
        NextvalDocuments.addTenant(factory, "beta");
        Shop.awaitStates("settled", "settled");
        assertThat(
                        rows(
                                "SELECT id, number FROM acme.InSchema UNION ALL SELECT id, number FROM beta.InSchema"))
                .containsExactly("0|1", "0|2");
        assertThat(shop.logged).noneMatch(line -> line.contains("another number"));
    }

    @Test
    void aRowsOwnTenantSelectsItsSequenceIfTenantsReachOneTable() throws SQLException {
        Shop.sql(
                "CREATE TABLE OnShard (id bigint PRIMARY KEY, tenant text, code text, nextval_key uuid DEFAULT gen_random_uuid() UNIQUE)");
        for (String tenant : List.of("acme", "beta")) {
            Shop.cluster(
                    "CREATE SEQUENCE t_%1$s FORMAT '%1$s-{N}' WITH ACCOUNTS".formatted(tenant));
        }
        Shop.sql("INSERT INTO OnShard VALUES (1, 'acme'), (2, 'beta'), (3, 'beta'), (4, 'acme')");
        shop.open(SchemaPerTenant.settings(), OnShard.class);

        Shop.awaitStates("settled", "settled", "settled", "settled");
        assertThat(rows("SELECT code FROM OnShard ORDER BY id"))
                .containsExactly("acme-1", "beta-1", "beta-2", "acme-2");
    }

    @Test
    void tenantsWithTheirOwnSchemasHaveOneNumbererForASharedTable() throws SQLException {
        Shop.sql(
                "CREATE SCHEMA acme; CREATE SCHEMA beta; CREATE TABLE Shared (id bigint PRIMARY KEY, number bigint, nextval_key uuid DEFAULT gen_random_uuid() UNIQUE)");
        Shop.cluster("CREATE SEQUENCE s WITH ACCOUNTS");
        Map<String, Object> settings = new HashMap<>(SchemaPerTenant.settings());
        settings.put(Shop.INTERVAL, 1);
        SessionFactory factory = shop.open(settings, Shared.class);
        for (String tenant : List.of("acme", "beta")) {
            Shared row = new Shared();
            row.id = tenant.equals("acme") ? -1 : -2;
            assertThat(NextvalDocuments.await(factory, store(factory, tenant, row), Shop.LONG))
                    .isTrue();
        }
        Shop.cluster("ALTER SEQUENCE s QUOTA ACCOUNTS 2");
        Shop.sql("INSERT INTO Shared SELECT generate_series(1, 20)");
        await().atMost(Shop.LONG)
                .during(Duration.ofSeconds(2))
                .until(() -> requireNonNull(Backlog.ofJvm()).waiting(), count -> count == 20);

        Shop.cluster("ALTER SEQUENCE s QUOTA ACCOUNTS DEFAULT");
        Shop.awaitStates(Collections.nCopies(22, "settled").toArray(String[]::new));
    }

    @Entity(name = "OnShard")
    @Table(schema = "public")
    static class OnShard {
        @Id long id;
        @TenantId @Nullable String tenant;

        @NextvalSequence(value = "t_{tenant}", afterCommit = true)
        @Nullable String code;
    }

    @Entity(name = "Shared")
    @Table(schema = "public")
    static class Shared {
        @Id long id;

        @NextvalSequence(value = "s", afterCommit = true)
        @Nullable Long number;
    }
}
