package io.nextval.testcontainers;

import org.testcontainers.containers.JdbcDatabaseContainer;
import org.testcontainers.containers.JdbcDatabaseContainerProvider;
import org.testcontainers.jdbc.ConnectionUrl;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;

/**
 * Provides the container for URLs such as {@code jdbc:tc:nextval:0.10.0:///public}. Testcontainers
 * finds this class through the service loader; applications do not call it. The URL parameters
 * {@code user} and {@code password} set the credentials of the container, and are both {@code
 * nextval} by default. {@code TC_INITSCRIPT}, {@code TC_INITFUNCTION}, {@code TC_DAEMON} and {@code
 * TC_REUSABLE} work as usual in Testcontainers.
 */
public final class NextvalContainerProvider extends JdbcDatabaseContainerProvider {
    private static final String NAME = "nextval";

    @Override
    public boolean supports(String databaseType) {
        return databaseType.equals(NAME);
    }

    @Override
    public JdbcDatabaseContainer<?> newInstance() {
        return newInstance(NextvalContainer.DEFAULT_TAG);
    }

    @Override
    public JdbcDatabaseContainer<?> newInstance(String tag) {
        return new NextvalContainer(NextvalContainer.IMAGE_NAME.withTag(tag));
    }

    @Override
    public JdbcDatabaseContainer<?> newInstance(ConnectionUrl url) {
        JdbcDatabaseContainer<?> container = super.newInstance(url);
        url.getDatabaseName()
                .map(NextvalContainerProvider::decode)
                .ifPresent(container::withDatabaseName);
        String user = url.getQueryParameters().get("user");
        if (user != null) {
            container.withUsername(decode(user));
        }
        String password = url.getQueryParameters().get("password");
        if (password != null) {
            container.withPassword(decode(password));
        }
        return container;
    }

    /** Decodes a URL component as the driver does: a plus sign is not a space. */
    private static String decode(String text) {
        return URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
    }
}
