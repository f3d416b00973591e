package io.nextval.numberer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import static java.util.Objects.requireNonNull;

import com.zaxxer.hikari.HikariDataSource;

import io.nextval.jdbc.DocumentNumberer;
import io.nextval.numbering.numberer.Backlog;
import io.nextval.testkit.Sql;

import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Logger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** JUnit extension: a cluster without sequences, the numberers of a test, and their log. */
final class Lab implements BeforeEachCallback, AfterEachCallback {
    static final String CLUSTER = "jdbc:nextval:mem:Lab";
    static final String SEQUENCE = "CREATE SEQUENCE inv FORMAT 'INV-{N}' WITH ACCOUNTS";

    /** The key column of a table in PostgreSQL. */
    static final String KEY = "nextval_key uuid DEFAULT gen_random_uuid() UNIQUE";

    static final Duration LONG = Duration.ofSeconds(40);
    static final Duration OFTEN = Duration.ofMillis(300);

    private static final Logger LOGGER = Logger.getLogger("io.nextval.jdbc");

    final List<String> logged = new CopyOnWriteArrayList<>();
    private final Deque<AutoCloseable> resources = new ArrayDeque<>();

    @Override
    public void beforeEach(ExtensionContext context) throws SQLException {
        cluster("DROP SEQUENCE IF EXISTS inv");
        LOGGER.setFilter(record -> logged.add(record.getMessage()));
    }

    @Override
    public void afterEach(ExtensionContext context) throws Exception {
        LOGGER.setFilter(null);
        for (AutoCloseable resource : resources) {
            resource.close();
        }
    }

    <T extends AutoCloseable> T closeLater(T resource) {
        resources.push(resource);
        return resource;
    }

    HikariDataSource pool(String url) {
        HikariDataSource pool = closeLater(new HikariDataSource());
        pool.setJdbcUrl(url);
        pool.setMaximumPoolSize(3);
        return pool;
    }

    /** For the table {@code invoice} with the columns {@code id} and {@code code}. */
    DocumentNumberer.Builder invoices(String url) {
        return DocumentNumberer.of(pool(url), "invoice", "id", "code");
    }

    DocumentNumberer start(DocumentNumberer.Builder builder) throws SQLException {
        return closeLater(builder.start(CLUSTER, "inv"));
    }

    static String number(DocumentNumberer numberer, Object id) throws SQLException {
        return numberer.await(id, LONG).orElseThrow().number();
    }

    static void cluster(String... statements) throws SQLException {
        execute(CLUSTER, statements);
    }

    static void execute(String url, String... statements) throws SQLException {
        for (String statement : statements) {
            Sql.execute(url, statement);
        }
    }

    static void awaitRows(String url, String query, String... expected) {
        await().atMost(LONG)
                .untilAsserted(() -> assertThat(Sql.rows(url, query)).containsExactly(expected));
    }

    /** Each is a state, a bar and a count. */
    static void awaitStates(String... expected) {
        awaitRows(
                CLUSTER,
                "SELECT state, count(*) FROM nextval.numbers GROUP BY state ORDER BY state",
                expected);
    }

    /** The log without the warnings of a table that is not attached. */
    List<String> loggedBesidesConstraint() {
        return logged.stream()
                .filter(
                        line ->
                                !line.matches(
                                        ".* has no (unique constraint|unique index|guard trigger|default).*"))
                .toList();
    }

    /** Returns the last message with this text. */
    String awaitLogged(String text) {
        return await(text)
                .atMost(LONG)
                .until(
                        () ->
                                logged.stream()
                                        .filter(line -> line.contains(text))
                                        .reduce((first, last) -> last),
                        Optional::isPresent)
                .orElseThrow();
    }

    /** The statements that a message tells the operator to run, in the database or in Nextval. */
    static String statement(String message, String place) {
        Matcher statement =
                Pattern.compile("run in " + place + ": (.*?)(; (?![A-Z]{2})|$)").matcher(message);
        assertThat(statement.find()).as(message).isTrue();
        return statement.group(1);
    }

    /** Runs a line of statements one by one, as a database's console does. */
    static void paste(Connection session, String line) throws SQLException {
        try (Statement statement = session.createStatement()) {
            for (String sql : line.split("; ", -1)) {
                statement.execute(sql);
            }
        }
    }

    static Backlog.Summary meters() {
        return requireNonNull(Backlog.ofJvm());
    }
}
