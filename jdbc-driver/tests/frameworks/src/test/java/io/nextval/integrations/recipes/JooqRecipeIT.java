package io.nextval.integrations.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.integrations.Postgres;
import io.nextval.integrations.Sql;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;

@Timeout(60)
final class JooqRecipeIT {
    private static final String NEXTVAL = "jdbc:nextval:mem:JooqRecipeIT";

    @RegisterExtension static final Postgres POSTGRES = new Postgres("jooq_recipe");

    JooqRecipeIT() {
        System.setProperty("org.jooq.no-logo", "true");
        System.setProperty("org.jooq.no-tips", "true");
    }

    @BeforeEach
    void createTableHereAndSequenceThere() throws SQLException {
        POSTGRES.createOrders(NEXTVAL);
    }

    @Test
    void insertsOneRowAndManyWithIdsFromNextval() throws SQLException {
        JooqOrders orders = new JooqOrders(DataSources.of(POSTGRES.url()), DataSources.of(NEXTVAL));

        assertThat(orders.insert("tea")).isEqualTo(100L);
        assertThat(orders.insertAll(List.of("milk", "sugar", "cake")))
                .containsExactly(101L, 102L, 103L);

        assertThat(Sql.numbers(POSTGRES.url(), "SELECT id FROM orders ORDER BY id"))
                .containsExactly(100L, 101L, 102L, 103L);
        assertThat(Sql.numbers(POSTGRES.url(), "SELECT id FROM orders WHERE item = 'sugar'"))
                .containsExactly(102L);
    }

    @Test
    void eachCallInOneTransactionDrawsNewNumbers() throws SQLException {
        try (Connection application = POSTGRES.connect();
                Connection nextval = DriverManager.getConnection(NEXTVAL)) {
            application.setAutoCommit(false);
            nextval.setAutoCommit(false);
            JooqOrders orders =
                    new JooqOrders(
                            new SingleConnectionDataSource(application, true),
                            new SingleConnectionDataSource(nextval, true));
            assertThat(List.of(orders.insert("tea"), orders.insert("tea"), orders.insert("tea")))
                    .containsExactly(100L, 101L, 102L);
            assertThat(orders.insertAll(List.of("tea", "tea"))).containsExactly(103L, 104L);
            assertThat(orders.insertAll(List.of("tea", "tea"))).containsExactly(105L, 106L);
            application.commit();
        }
        assertThat(Sql.numbers(POSTGRES.url(), "SELECT count(*) FROM orders")).containsExactly(7L);
    }
}
