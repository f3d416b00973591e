package io.nextval.benchmarks.comparison;

import com.zaxxer.hikari.HikariDataSource;

import org.hibernate.SessionFactory;
import org.hibernate.cfg.Configuration;

import java.util.function.Supplier;

/** A Hibernate application with one entity and a default pool. Thread-safe. */
final class Shop implements AutoCloseable {
    private final String name;
    private final Supplier<Object> newRow;
    private final Class<?> entity;
    private final HikariDataSource pool = new HikariDataSource();
    private final SessionFactory factory;

    /**
     * @param name where its ids come from
     * @param cluster the URL for {@code @NextvalSequence}, or an empty text
     */
    Shop(String name, String database, String cluster, Supplier<Object> newRow) {
        this.name = name;
        this.newRow = newRow;
        entity = newRow.get().getClass();
        pool.setJdbcUrl(database);
        Configuration configuration =
                new Configuration()
                        .addAnnotatedClass(entity)
                        .setProperty("hibernate.hbm2ddl.auto", "update")
                        .setProperty("hibernate.jdbc.batch_size", "50");
        configuration.getProperties().put("hibernate.connection.datasource", pool);
        if (!cluster.isEmpty()) {
            configuration.setProperty("nextval.url", cluster);
        }
        factory = configuration.buildSessionFactory();
    }

    String name() {
        return name;
    }

    /** Commits one transaction, and returns its last id. The primary key refuses a duplicate. */
    long insert(int rows) {
        return factory.fromTransaction(
                session -> {
                    for (int i = 1; i < rows; i++) {
                        session.persist(newRow.get());
                    }
                    Object last = newRow.get();
                    session.persist(last);
                    return (Long) session.getIdentifier(last);
                });
    }

    void read() {
        factory.inTransaction(session -> session.find(entity, 1L));
    }

    @Override
    public void close() {
        factory.close();
        pool.close();
    }
}
