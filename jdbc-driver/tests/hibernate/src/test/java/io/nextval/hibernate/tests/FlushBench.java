package io.nextval.hibernate.tests;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.hibernate.NextvalSequence;
import io.nextval.testkit.Clusters;
import io.nextval.testkit.Distribution;
import io.nextval.testkit.Sql;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;

import org.hibernate.Session;
import org.hibernate.SessionFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;

/**
 * Compares transactions of 1,000 documents with {@code key} and {@code settle} against a counter
 * row, in alternating turns.
 */
@Timeout(600)
final class FlushBench {
    private static final int DOCUMENTS = 1_000;
    private static final int WARM_UP_TURNS = 100;
    private static final int TURNS = 21;

    @RegisterExtension final Clusters clusters = new Clusters();
    @RegisterExtension final Shop shop = new Shop();

    @Entity(name = "Drawn")
    static class Drawn {
        @Id String id = UUID.randomUUID().toString();

        @Column(unique = true)
        @NextvalSequence(value = "drawn", key = "id", format = "INV-{N}", settle = true)
        @Nullable String code;
    }

    @Entity(name = "Counted")
    static class Counted {
        @Id String id = UUID.randomUUID().toString();

        @Column(unique = true)
        @Nullable String code;
    }

    @Test
    void aFlushOfKeyedDocuments() throws SQLException {
        String url = clusters.start(3, Distribution.find().shippedOptions()).url();
        SessionFactory factory = shop.open(Map.of(Orm.URL, url), Drawn.class, Counted.class);
        Shop.sql("CREATE TABLE counter AS SELECT 0::int8 n");
        List<Double> ratios = new ArrayList<>();
        for (int turn = 0; turn < WARM_UP_TURNS + TURNS; turn++) {
            // The tables grow faster than autovacuum renews the plans that were made for empty
            // ones.
            Shop.sql(turn % 20 == 5 ? "VACUUM ANALYZE" : "VACUUM counter");
            long ours = time(factory, session -> new Drawn());
            long theirs = time(factory, session -> session.doReturningWork(FlushBench::counted));
            ratios.add((double) theirs / ours);
        }
        print("throughput against a counter row", ratios);
        assertThat(Sql.rows(url, "SELECT settled('drawn')"))
                .isEqualTo(Shop.rows("SELECT count(code) FROM Drawn"));
    }

    private static void print(String what, List<Double> ratios) {
        List<Double> sorted = ratios.stream().skip(WARM_UP_TURNS).sorted().toList();
        System.out.printf(
                "%s: %.2f (%.2f to %.2f)%n",
                what, sorted.get(TURNS / 2), sorted.get(0), sorted.get(TURNS - 1));
    }

    private static Counted counted(Connection connection) throws SQLException {
        try (PreparedStatement update =
                        connection.prepareStatement("UPDATE counter SET n = n + 1 RETURNING n");
                ResultSet row = update.executeQuery()) {
            row.next();
            Counted document = new Counted();
            document.code = "INV-" + row.getLong(1);
            return document;
        }
    }

    private static long time(SessionFactory factory, Function<Session, Object> document) {
        long begin = System.nanoTime();
        factory.inTransaction(
                session -> {
                    for (int i = 0; i < DOCUMENTS; i++) {
                        session.persist(document.apply(session));
                    }
                });
        return System.nanoTime() - begin;
    }
}
