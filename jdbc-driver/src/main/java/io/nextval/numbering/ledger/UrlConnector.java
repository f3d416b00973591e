package io.nextval.numbering.ledger;

import org.jspecify.annotations.Nullable;

import java.sql.Connection;
import java.sql.Driver;
import java.sql.SQLException;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

/**
 * Opens connections to the cluster of a URL. Thread-safe.
 *
 * <p>It needs no pool. Connections are sessions on a client that the whole JVM shares, so a new one
 * costs no round trip while another is kept open.
 */
public final class UrlConnector implements Connector, AutoCloseable {
    public static final String FORMS =
            "jdbc:nextval://HOST:PORT,..., jdbc:nextval:mem:NAME or jdbc:nextval:embedded:DIR";

    private final Driver driver;
    private final String url;
    private final Properties login;
    private final AtomicReference<@Nullable Connection> kept = new AtomicReference<>();
    private volatile boolean closed;

    public UrlConnector(Driver driver, String url, Properties login) {
        this.driver = driver;
        this.url = url;
        this.login = login;
    }

    public static boolean isOfCluster(String url) {
        return Stream.of("jdbc:nextval://", "jdbc:nextval:mem:", "jdbc:nextval:embedded:")
                .anyMatch(url::startsWith);
    }

    @Override
    public Connection open() throws SQLException {
        if (!closed && kept.get() == null) {
            Connection first = driver.connect(url, login);
            if (!kept.compareAndSet(null, first) || closed) {
                first.close();
            }
        }
        if (closed) {
            throw new SQLException("the SessionFactory or DocumentNumberer is closed", "08003");
        }
        return driver.connect(url, login);
    }

    @Override
    public void close() {
        closed = true;
        Connection connection = kept.get();
        try {
            if (connection != null) {
                connection.close();
            }
        } catch (SQLException e) { // nothing is left to release
        }
    }
}
