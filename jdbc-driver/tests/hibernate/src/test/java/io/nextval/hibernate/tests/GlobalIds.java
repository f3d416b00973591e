package io.nextval.hibernate.tests;

import static java.util.Objects.requireNonNull;

import com.zaxxer.hikari.HikariDataSource;

import io.nextval.hibernate.NextvalSequence;
import io.nextval.testkit.ClientRelay;
import io.nextval.testkit.Sql;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;

import org.hibernate.SessionFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/**
 * JUnit extension: applications whose ids come from the sequence {@code local_seq}, each with a
 * default pool. They reach their node through a relay, which can cause an outage.
 */
final class GlobalIds
        implements BeforeAllCallback, BeforeEachCallback, AfterEachCallback, AfterAllCallback {
    /** The two ways to get global ids. */
    enum Way {
        ANNOTATION(1, Annotated.class),
        WRAPPING_URL(50, LocalRow.class);

        final int increment;
        final Class<?> entity;

        Way(int increment, Class<?> entity) {
            this.increment = increment;
            this.entity = entity;
        }
    }

    @Entity(name = "Annotated")
    static class Annotated {
        @Id
        @NextvalSequence("local_seq")
        @Nullable Long id;
    }

    /** One instance of an application. */
    record Instance(Way way, SessionFactory factory, HikariDataSource pool)
            implements AutoCloseable {
        List<Long> insert(int rows) {
            List<Long> ids = new ArrayList<>();
            factory.inTransaction(
                    session -> {
                        for (int i = 0; i < rows; i++) {
                            Object row = way == Way.ANNOTATION ? new Annotated() : new LocalRow();
                            session.persist(row);
                            ids.add((Long) session.getIdentifier(row));
                        }
                    });
            return ids;
        }

        void read() {
            factory.inTransaction(session -> session.find(way.entity, 1L));
        }

        @Override
        public void close() {
            factory.close();
            pool.close();
        }
    }

    final List<String> log = new CopyOnWriteArrayList<>();

    private final Logger logger = Logger.getLogger("io.nextval");
    private final Deque<Instance> instances = new ArrayDeque<>();
    private final Handler handler =
            new Handler() {
                @Override
                public void publish(LogRecord line) {
                    log.add(line.getLevel() + " " + line.getMessage());
                }

                @Override
                public void flush() {}

                @Override
                public void close() {}
            };

    private @Nullable Numbers numbers;
    private @Nullable ClientRelay relay;
    private String database = "";

    @Override
    public void beforeAll(ExtensionContext test) throws SQLException {
        String name = test.getRequiredTestClass().getSimpleName().toLowerCase(Locale.ROOT);
        numbers = Numbers.start(name);
        database = create(name);
    }

    @Override
    public void beforeEach(ExtensionContext test) throws SQLException, IOException {
        String address =
                Sql.rows(cluster().url(), "SELECT client_address FROM nextval.nodes").get(0);
        relay = new ClientRelay(Integer.parseInt(address.replaceFirst(".*:", "")));
        cluster().execute("DROP SEQUENCE IF EXISTS local_seq");
        sql("DROP TABLE IF EXISTS Annotated, LocalRow");
        sql("CREATE TABLE Annotated (id bigint PRIMARY KEY)");
        sql("CREATE TABLE LocalRow (id bigint PRIMARY KEY)");
        log.clear();
        logger.addHandler(handler);
    }

    @Override
    public void afterEach(ExtensionContext test) throws IOException {
        relay().mode(ClientRelay.Mode.PASS);
        while (!instances.isEmpty()) {
            instances.pop().close();
        }
        logger.removeHandler(handler);
        relay().close();
    }

    @Override
    public void afterAll(ExtensionContext test) throws SQLException {
        cluster().close();
    }

    /**
     * The operator's connection, which bypasses the relay and shares no client with an instance.
     */
    Numbers cluster() {
        return requireNonNull(numbers);
    }

    ClientRelay relay() {
        return requireNonNull(relay);
    }

    void sql(String statement) throws SQLException {
        Sql.execute("jdbc:" + database, statement);
    }

    void create(Way way, String options) throws SQLException {
        cluster()
                .execute("CREATE SEQUENCE local_seq INCREMENT BY " + way.increment + " " + options);
    }

    /** Returns the last id that any instance has drawn, used or not; 0 if there is none. */
    long drawn() throws SQLException {
        return cluster().one("SELECT last_value FROM nextval.sequences WHERE name = 'local_seq'");
    }

    /**
     * Starts an instance. A setting is {@code key=value}, for Hibernate if the key has a dot. The
     * sequence has a reserve, unless a setting gives {@code reserveSequences} another value.
     */
    Instance start(Way way, String... settings) {
        return start(way, List.of(way.entity), settings);
    }

    /** Starts an instance with a wrapping URL on a new database, which has no tables. */
    Instance startOn(String name, String... settings) throws SQLException {
        return start(Way.WRAPPING_URL, create(name), List.of(LocalRow.class), settings);
    }

    private static String create(String name) throws SQLException {
        int port = Postgres.database(name).getPortNumbers()[0];
        return "postgresql://localhost:" + port + "/" + name + "?user=postgres";
    }

    Instance start(Way way, List<Class<?>> entities, String... settings) {
        return start(way, database, entities, settings);
    }

    private Instance start(Way way, String database, List<Class<?>> entities, String... settings) {
        String hosts = "127.0.0.1:" + relay().port();
        StringBuilder url = new StringBuilder("jdbc:nextval://" + hosts + "/public?");
        StringBuilder wrapping =
                new StringBuilder(
                        "jdbc:nextval:"
                                + database
                                + "&nextval.sequences=local_seq&nextval.cluster="
                                + hosts);
        Map<String, Object> all = new HashMap<>();
        List<String> given = new ArrayList<>(List.of(settings));
        if (given.stream().noneMatch(each -> each.startsWith("reserveSequences="))) {
            given.add("reserveSequences=*");
        }
        given.remove("reserveSequences="); // the default
        for (String setting : given) {
            String[] pair = setting.split("=", 2);
            if (pair[0].contains(".")) {
                all.put(pair[0], pair[1]);
            } else {
                url.append('&').append(setting);
                wrapping.append("&nextval.").append(setting);
            }
        }
        HikariDataSource pool = new HikariDataSource();
        pool.setJdbcUrl(way == Way.ANNOTATION ? "jdbc:" + database : wrapping.toString());
        all.put(Orm.ENTITIES, pool);
        all.putIfAbsent(Orm.URL, url.toString());
        try {
            instances.push(
                    new Instance(way, Orm.build(all, entities.toArray(Class<?>[]::new)), pool));
        } catch (RuntimeException e) {
            pool.close();
            throw e;
        }
        return instances.element();
    }

    void stop(Instance instance) {
        instances.remove(instance);
        instance.close();
    }
}
