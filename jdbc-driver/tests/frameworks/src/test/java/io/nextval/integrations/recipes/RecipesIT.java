package io.nextval.integrations.recipes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import static java.util.Objects.requireNonNull;

import com.zaxxer.hikari.HikariDataSource;

import io.nextval.integrations.Pools;
import io.nextval.integrations.Postgres;
import io.nextval.integrations.Sql;
import io.nextval.testkit.ClientRelay;
import io.nextval.testkit.Reserves;

import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Persistence;

import org.apache.ibatis.mapping.Environment;
import org.apache.ibatis.session.ExecutorType;
import org.apache.ibatis.session.SqlSession;
import org.apache.ibatis.session.SqlSessionFactory;
import org.apache.ibatis.session.SqlSessionFactoryBuilder;
import org.apache.ibatis.transaction.jdbc.JdbcTransactionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.data.jdbc.repository.config.AbstractJdbcConfiguration;
import org.springframework.data.jdbc.repository.config.EnableJdbcRepositories;
import org.springframework.jdbc.core.namedparam.NamedParameterJdbcOperations;
import org.springframework.jdbc.core.namedparam.NamedParameterJdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;

import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.LongSupplier;

import javax.sql.DataSource;

/** Each recipe inserts through a pool with the page's URL, also while no node is reachable. */
@Timeout(60)
final class RecipesIT {
    private static final String NEXTVAL = "jdbc:nextval:mem:RecipesIT";
    private static final int ROWS_IN_OUTAGE = 120;

    @RegisterExtension static final Postgres POSTGRES = new Postgres("recipes");

    private ClientRelay relay;
    private HikariDataSource pool;

    @BeforeEach
    void start() throws SQLException, IOException {
        System.setProperty("org.jooq.no-logo", "true");
        System.setProperty("org.jooq.no-tips", "true");
        POSTGRES.createOrders(NEXTVAL);
        try (Connection connection = DriverManager.getConnection(NEXTVAL);
                Statement statement = connection.createStatement();
                ResultSet node =
                        statement.executeQuery("SELECT client_address FROM nextval.nodes")) {
            node.next();
            relay = new ClientRelay(Integer.parseInt(node.getString(1).replaceFirst(".*:", "")));
        }
        pool =
                Pools.open(
                        POSTGRES.wrappedUrl("127.0.0.1:" + relay.port(), "orders")
                                + "&nextval.reserveSequences=orders&nextval.retryTimeout=10000");
    }

    @AfterEach
    void stop() throws IOException {
        pool.close();
        relay.close();
    }

    @Test
    void jooq() throws SQLException {
        JooqOrders orders = new JooqOrders(pool);
        assertOutlastsAnOutage(() -> orders.insert("tea"));
    }

    @Test
    void springDataJdbc() throws SQLException {
        try (var context = new AnnotationConfigApplicationContext()) {
            context.registerBean(DataSource.class, () -> pool);
            context.register(Application.class);
            context.refresh();
            SpringDataRecipe.Orders orders = context.getBean(SpringDataRecipe.Orders.class);
            assertOutlastsAnOutage(
                    () ->
                            requireNonNull(
                                    orders.save(new SpringDataRecipe.Order(null, "tea")).id()));
        }
    }

    @Test
    void eclipseLink() throws SQLException {
        Sql.execute(NEXTVAL, "ALTER SEQUENCE orders INCREMENT BY 50");
        try (EntityManagerFactory factory =
                        Persistence.createEntityManagerFactory(
                                "orders", Map.of("jakarta.persistence.nonJtaDataSource", pool));
                EntityManager manager = factory.createEntityManager()) {
            assertOutlastsAnOutage(
                    () -> {
                        EclipseLinkRecipe.Order order = new EclipseLinkRecipe.Order();
                        order.item = "tea";
                        manager.getTransaction().begin();
                        manager.persist(order);
                        manager.getTransaction().commit();
                        return requireNonNull(order.id);
                    });
        }
    }

    @ParameterizedTest
    @EnumSource
    void myBatis(ExecutorType executor) throws SQLException {
        SqlSessionFactory factory = myBatisFactory();
        assertOutlastsAnOutage(
                () -> {
                    MyBatisRecipe.Order order = new MyBatisRecipe.Order("tea");
                    try (SqlSession session = factory.openSession(executor)) {
                        session.getMapper(MyBatisRecipe.Orders.class).insert(order);
                        session.commit();
                    }
                    return order.getId();
                });
    }

    @ParameterizedTest
    @EnumSource
    void myBatisDrawsANewNumberForEachCallInOneSession(ExecutorType executor) {
        try (SqlSession session = myBatisFactory().openSession(executor)) {
            MyBatisRecipe.Orders orders = session.getMapper(MyBatisRecipe.Orders.class);
            assertThat(List.of(orders.nextId(), orders.nextId(), orders.nextId()))
                    .containsExactly(100L, 101L, 102L);
        }
    }

    private SqlSessionFactory myBatisFactory() {
        var configuration =
                new org.apache.ibatis.session.Configuration(
                        new Environment("test", new JdbcTransactionFactory(), pool));
        configuration.addMapper(MyBatisRecipe.Orders.class);
        return new SqlSessionFactoryBuilder().build(configuration);
    }

    private void assertOutlastsAnOutage(LongSupplier insert) throws SQLException {
        List<Long> ids = new ArrayList<>();
        Callable<Long> use =
                () -> {
                    long id = insert.getAsLong();
                    ids.add(id);
                    return id;
                };
        await().pollInSameThread()
                .pollInterval(Duration.ofMillis(1))
                .atMost(Duration.ofSeconds(30))
                .until(Reserves.hold(ROWS_IN_OUTAGE + 50, use, RecipesIT::drawn));

        relay.mode(ClientRelay.Mode.CUT);
        for (int i = 0; i < ROWS_IN_OUTAGE; i++) {
            ids.add(insert.getAsLong());
        }

        assertThat(Sql.numbers(POSTGRES.url(), "SELECT id FROM orders ORDER BY id")).isEqualTo(ids);
    }

    private static long drawn() throws SQLException {
        return Sql.numbers(NEXTVAL, "SELECT last_value FROM orders").get(0);
    }

    @Configuration
    @EnableJdbcRepositories(considerNestedRepositories = true)
    static class Application extends AbstractJdbcConfiguration {
        @Bean
        NamedParameterJdbcOperations operations(DataSource dataSource) {
            return new NamedParameterJdbcTemplate(dataSource);
        }

        @Bean
        PlatformTransactionManager transactionManager(DataSource dataSource) {
            return new DataSourceTransactionManager(dataSource);
        }
    }
}
