package io.nextval.integrations.disaster;

import static io.nextval.testkit.Sql.execute;
import static io.nextval.testkit.Sql.rows;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.postgres.PostgresServer;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;

import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import jakarta.persistence.SequenceGenerator;
import jakarta.persistence.Table;

import org.hibernate.SessionFactory;
import org.hibernate.cfg.AvailableSettings;
import org.hibernate.cfg.Configuration;

import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * The two databases of the manual's id file, and their applications. It remembers every number that
 * was ever stored, also those that a restore of the databases loses.
 */
final class Shops implements AutoCloseable {
    private static final List<String> DATABASES = List.of("shop", "outlet");

    final TreeSet<Long> orderIds = new TreeSet<>();
    final TreeSet<Long> customerIds = new TreeSet<>();

    /** The key of the document that each number was on. */
    final Map<String, String> invoices = new HashMap<>();

    private final EmbeddedPostgres postgres = PostgresServer.start();

    /** Gets its ids from the optimizer {@code pooled}. */
    @Entity(name = "Purchase")
    @Table(name = "orders")
    public static class Order {
        @Id
        @GeneratedValue(generator = "orders_seq")
        @SequenceGenerator(name = "orders_seq", sequenceName = "orders_seq")
        public long id;
    }

    /** Gets its ids from the optimizer {@code pooled-lo}. */
    @Entity(name = "Customer")
    @Table(name = "customers")
    public static class Customer {
        @Id
        @GeneratedValue(generator = "customers_seq")
        @SequenceGenerator(name = "customers_seq", sequenceName = "customers_seq")
        public long id;
    }

    Shops() throws IOException, SQLException {
        execute(url("postgres"), "CREATE USER backup IN ROLE pg_read_all_data");
        for (String name : DATABASES) {
            execute(url("postgres"), "CREATE DATABASE " + name);
            execute(
                    url(name),
                    """
                    CREATE TABLE orders (id bigint PRIMARY KEY);
                    CREATE TABLE customers (id bigint PRIMARY KEY);
                    CREATE SCHEMA archive;
                    CREATE TABLE archive.orders (id bigint PRIMARY KEY)
                    """);
        }
        execute(
                url("shop"),
                """
                CREATE TABLE invoice (id bigserial PRIMARY KEY, code text,
                    issued_on date NOT NULL DEFAULT '2026-12-30', finalized_at timestamptz DEFAULT now());
                INSERT INTO invoice (code) VALUES ('INV-2026-0001'), ('INV-2026-0002');
                INSERT INTO invoice (finalized_at) VALUES (NULL)
                """);
    }

    String address() {
        return "127.0.0.1:" + postgres.getPort();
    }

    String url(String database) {
        return "jdbc:postgresql://" + address() + "/" + database + "?user=postgres";
    }

    /** Starts the applications of both databases, which each store this many rows, and stop. */
    void storeIds(String cluster, int rows) {
        for (String name : DATABASES) {
            try (Application orders =
                            new Application(
                                    wrapped(name, cluster), "pooled", Order::new, orderIds);
                    Application customers =
                            new Application(
                                    wrapped(name, cluster),
                                    "pooled-lo",
                                    Customer::new,
                                    customerIds)) {
                orders.store(rows);
                customers.store(rows);
            }
        }
    }

    /** Starts an application that stores orders, and has a client of its own. */
    Application start(String cluster) {
        return new Application(
                wrapped("outlet", cluster) + "&nextval.connectTimeout=2001",
                "pooled",
                Order::new,
                orderIds);
    }

    private String wrapped(String database, String cluster) {
        return url(database).replace("jdbc:", "jdbc:nextval:")
                + "&nextval.sequences=*&nextval.reserveSequences=*&nextval.cluster="
                + cluster.replaceAll("jdbc:nextval://|/public", "");
    }

    /** An application with one entity, and a reserve of ids. */
    static final class Application implements AutoCloseable {
        private final SessionFactory factory;
        private final Supplier<Object> row;
        private final Set<Long> seen;

        private Application(String url, String optimizer, Supplier<Object> row, Set<Long> seen) {
            this.row = row;
            this.seen = seen;
            this.factory =
                    new Configuration()
                            .addAnnotatedClass(row.get().getClass())
                            .setProperty(AvailableSettings.JAKARTA_JDBC_URL, url)
                            .setProperty(AvailableSettings.STATEMENT_BATCH_SIZE, "100")
                            .setProperty(AvailableSettings.PREFERRED_POOLED_OPTIMIZER, optimizer)
                            .buildSessionFactory();
        }

        void store(int rows) {
            factory.inTransaction(
                    session -> {
                        for (int i = 0; i < rows; i++) {
                            Object entity = row.get();
                            session.persist(entity);
                            Long id = (Long) session.getIdentifier(entity);
                            assertThat(seen.add(id)).as("%s comes once", id).isTrue();
                        }
                    });
        }

        @Override
        public void close() {
            factory.close();
        }
    }

    void commitInvoices(int rows) throws SQLException {
        execute(url("shop"), "INSERT INTO invoice SELECT FROM generate_series(1, " + rows + ")");
    }

    boolean allAreNumbered() throws SQLException {
        return rows(
                        url("shop"),
                        "SELECT 1 FROM invoice WHERE code IS NULL AND finalized_at IS NOT NULL")
                .isEmpty();
    }

    /** Remembers the numbered invoices, as their customers do. */
    void sendInvoices() throws SQLException {
        for (String row :
                rows(url("shop"), "SELECT code, nextval_key FROM invoice WHERE code IS NOT NULL")) {
            String[] cells = row.split("\\|", -1);
            assertThat(invoices.computeIfAbsent(cells[0], code -> cells[1]))
                    .as("the document of %s", cells[0])
                    .isEqualTo(cells[1]);
        }
    }

    /** Returns the bare numbers of all invoices that were sent, in ascending order. */
    List<Integer> invoiceNumbers() {
        List<Integer> numbers = new ArrayList<>();
        invoices.keySet()
                .forEach(code -> numbers.add(Integer.valueOf(code.replace("INV-2026-", ""))));
        numbers.sort(null);
        return numbers;
    }

    void backUp() throws SQLException {
        for (String name : DATABASES) {
            execute(url("postgres"), "CREATE DATABASE %1$s_backup TEMPLATE %1$s".formatted(name));
        }
    }

    void restoreBackup() throws SQLException {
        for (String name : DATABASES) {
            execute(url("postgres"), "DROP DATABASE " + name + " (FORCE)");
            execute(url("postgres"), "ALTER DATABASE %1$s_backup RENAME TO %1$s".formatted(name));
        }
    }

    @Override
    public void close() throws IOException {
        postgres.close();
    }
}
