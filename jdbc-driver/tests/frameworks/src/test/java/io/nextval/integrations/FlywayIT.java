package io.nextval.integrations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.zaxxer.hikari.HikariDataSource;

import io.nextval.testkit.FreePorts;

import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.api.configuration.FluentConfiguration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.sql.SQLException;

/** Flyway on PostgreSQL through the wrapping driver. */
@Timeout(60)
final class FlywayIT {
    private static final String CLUSTER = "mem:FlywayIT";

    @RegisterExtension static final Postgres EAST = new Postgres("flyway_east");
    @RegisterExtension static final Postgres WEST = new Postgres("flyway_west");
    @RegisterExtension static final Postgres NORTH = new Postgres("flyway_north");

    @Test
    void migratesTwoShardsWithOneSequenceByAUrlAndByADataSource() throws SQLException {
        assertThat(migrate(EAST.wrappedUrl(CLUSTER, "orders"))).isEqualTo(2);
        try (HikariDataSource pool = Pools.open(WEST.wrappedUrl(CLUSTER, "orders"))) {
            assertThat(migrate(configured().dataSource(pool))).isEqualTo(2);
        }
        assertThat(migrate(EAST.wrappedUrl(CLUSTER, "orders"))).isZero();
        assertThat(Sql.numbers(EAST.url(), "SELECT id FROM customer_orders ORDER BY id"))
                .containsExactly(100L, 105L, 110L);
        assertThat(Sql.numbers(WEST.url(), "SELECT id FROM customer_orders ORDER BY id"))
                .containsExactly(115L, 120L, 125L);
        assertThat(Sql.numbers(EAST.url(), "SELECT 1 FROM pg_sequences")).isEmpty();
    }

    @Test
    void anApplicationWhoseMigrationsAreAppliedStartsWithoutTheCluster() throws SQLException {
        assertThat(migrate(NORTH.wrappedUrl("mem:FlywayIT2", "orders"))).isEqualTo(2);

        assertThat(migrate(NORTH.wrappedUrl("127.0.0.1:" + FreePorts.next(), "orders"))).isZero();
    }

    @Test
    void aPlainUrlFailsWithAHintAtTheWrappingUrl() {
        assertThatExceptionOfType(FlywayException.class)
                .isThrownBy(() -> migrate("jdbc:nextval:" + CLUSTER))
                .withMessageContaining("jdbc:nextval:postgresql://");
    }

    @Test
    void aPlainDataSourceFailsWithAHintAtTheWrappingOne() {
        try (HikariDataSource pool = Pools.open("jdbc:nextval:" + CLUSTER)) {
            assertThatExceptionOfType(FlywayException.class)
                    .isThrownBy(() -> migrate(configured().dataSource(pool)))
                    .withMessageContaining("jdbc:nextval:postgresql://");
        }
    }

    private static int migrate(String url) {
        return migrate(configured().dataSource(url, "postgres", ""));
    }

    private static int migrate(FluentConfiguration configuration) {
        return configuration.load().migrate().migrationsExecuted;
    }

    private static FluentConfiguration configured() {
        return Flyway.configure().locations("classpath:io/nextval/integrations/migrations");
    }
}
