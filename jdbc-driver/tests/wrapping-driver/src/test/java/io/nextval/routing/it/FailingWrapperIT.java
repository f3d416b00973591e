package io.nextval.routing.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.h2.jdbc.JdbcConnection;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;

/** A wrapper that throws unchecked exceptions for what it does not know, as ShardingSphere does. */
@Timeout(60)
final class FailingWrapperIT {
    private static final String CLUSTER = "mem:FailingWrapperIT";
    private static final Wrapper WRAPPER = new Wrapper();

    private static Connection node;

    /** Opens an H2 database, whose method of the name in the URL fails. */
    private static final class Wrapper extends org.h2.Driver {
        private static final String PREFIX = "jdbc:failing:";

        final List<Connection> opened = new ArrayList<>();
        final List<Connection> called = new ArrayList<>();
        Throwable failure = new IllegalStateException();

        @Override
        public boolean acceptsURL(String url) {
            return url.startsWith(PREFIX);
        }

        @Override
        public @Nullable Connection connect(String url, Properties info) throws SQLException {
            if (!acceptsURL(url)) {
                return null;
            }
            Connection real = super.connect("jdbc:h2:mem:", info);
            opened.add(real);
            return (Connection)
                    Proxy.newProxyInstance(
                            getClass().getClassLoader(),
                            new Class<?>[] {Connection.class},
                            (proxy, method, args) -> {
                                if (!method.getDeclaringClass().equals(java.sql.Wrapper.class)) {
                                    called.add(real);
                                }
                                if (url.startsWith(PREFIX + method.getName() + ':')) {
                                    throw failure;
                                }
                                try {
                                    return method.invoke(real, args);
                                } catch (InvocationTargetException e) {
                                    throw e.getCause();
                                }
                            });
        }
    }

    @BeforeAll
    static void start() throws SQLException {
        DriverManager.registerDriver(WRAPPER);
        node = DriverManager.getConnection("jdbc:nextval:" + CLUSTER);
        Numbers.run(node, "CREATE SEQUENCE orders START 1001");
    }

    @AfterAll
    static void stop() throws SQLException {
        node.close();
        DriverManager.deregisterDriver(WRAPPER);
    }

    private static Connection open(String failing) throws SQLException {
        return DriverManager.getConnection(
                "jdbc:nextval:failing:%s:;nextval.cluster=%s;nextval.sequences=orders"
                        .formatted(failing, CLUSTER));
    }

    @ParameterizedTest
    @ValueSource(strings = {"prepareStatement", "getMetaData", "getSchema", "getAutoCommit"})
    void aCheckThatCannotRunStopsNothing(String failing) throws SQLException {
        WRAPPER.failure = new IllegalStateException("not supported");
        try (Connection connection = open(failing)) {
            assertThat(Numbers.of(connection, "SELECT NEXT VALUE FOR orders"))
                    .isEqualTo(Numbers.of(node, "SELECT last_value FROM orders"));
        }
    }

    @Test
    void anAttemptThatFailsClosesTheConnectionToTheDatabase() throws SQLException {
        WRAPPER.failure = new StackOverflowError();

        assertThatThrownBy(() -> open("getMetaData")).isSameAs(WRAPPER.failure);

        for (Connection each : WRAPPER.opened) {
            assertThat(each.isClosed()).isTrue();
        }
    }

    /** ShardingSphere holds a connection of its own pool for one that has been asked anything. */
    @Test
    void theChecksLeaveTheApplicationsConnectionUnused() throws SQLException {
        WRAPPER.called.clear();
        try (Connection connection = open("nothing")) {
            Connection real = connection.unwrap(JdbcConnection.class);
            assertThat(WRAPPER.called).isNotEmpty().doesNotContain(real);
        }
    }
}
