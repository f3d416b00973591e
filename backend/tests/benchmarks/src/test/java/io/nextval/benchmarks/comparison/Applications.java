package io.nextval.benchmarks.comparison;

import com.zaxxer.hikari.HikariDataSource;

import io.nextval.hibernate.NextvalSequence;
import io.nextval.testkit.Sql;

import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import jakarta.persistence.SequenceGenerator;

import me.ahoo.cosid.jdbc.JdbcIdSegmentDistributor;
import me.ahoo.cosid.segment.SegmentChainId;

import org.hibernate.Version;
import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Measures Hibernate applications that differ only in the source of their ids: their batched
 * inserts, and the requests that they serve while that source is down.
 */
final class Applications implements AutoCloseable {
    private static final int ALLOCATION_SIZE = 50;
    static final int ROWS_PER_TRANSACTION = 1_000;
    private static final int REQUESTS_PER_SECOND = 20;
    private static final int ANSWER_SECONDS = 2;

    private final Postgres database = new Postgres();
    private final Postgres segments = new Postgres();
    private final HikariDataSource segmentPool = new HikariDataSource();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Shop> opened = new ArrayList<>();

    @Entity(name = "Own")
    static class Own {
        @Id
        @GeneratedValue(generator = "own_seq")
        @SequenceGenerator(name = "own_seq", allocationSize = ALLOCATION_SIZE)
        @Nullable Long id;
    }

    @Entity(name = "Annotated")
    static class Annotated {
        @Id
        @NextvalSequence("annotated_seq")
        @Nullable Long id;
    }

    @Entity(name = "Assigned")
    static class Assigned {
        @Id @Nullable Long id;
    }

    /** How many requests of an application were answered in time. */
    private record Served(Shop shop, AtomicInteger inserts, AtomicInteger reads) {}

    /** Returns the versions of the systems. */
    String measure(Servers servers, Page page, Effort effort) throws Exception {
        database.startAlone("application");
        segments.startAlone("segments");
        segmentPool.setJdbcUrl(segments.url());
        // CosId's statements are written for MySQL.
        Sql.execute(
                segments.url(),
                """
                CREATE TABLE cosid (name text PRIMARY KEY, last_max_id int8, last_fetch_time int8);
                CREATE FUNCTION unix_timestamp() RETURNS int8 RETURN extract(epoch FROM now())
                """);
        Nextval nextval = new Nextval(servers, "application");
        String versions =
                String.join(
                        ", ",
                        nextval.describe(),
                        database.describe(),
                        "Hibernate " + Version.getVersionString(),
                        "CosId " + System.getProperty("bench.cosid"));

        measureInserts(open(nextval, "bulk"), page, effort);

        // These applications have their own sequences, so that the bulk load leaves them no
        // reserve.
        List<Shop> shops = open(nextval, "outage");
        traffic(shops, 2 * effort.trafficSeconds());
        nextval.killMajority();
        segments.close();
        int requests = effort.trafficSeconds() * REQUESTS_PER_SECOND;
        for (Served served : traffic(shops, effort.trafficSeconds())) {
            page.put(
                    "outage",
                    "ids from | inserts served | reads served",
                    served.shop().name(),
                    Page.format("%,d of %,d", served.inserts().get(), requests),
                    Page.format("%,d of %,d", served.reads().get(), requests));
        }
        return versions;
    }

    /** Starts the applications, each with a database of its own. PostgreSQL's sequence is first. */
    private List<Shop> open(Nextval nextval, String name) throws SQLException {
        Sql.execute(segments.url(), "INSERT INTO cosid VALUES ('shop." + name + "', 0, 0)");
        SegmentChainId cosId =
                new SegmentChainId(
                        new JdbcIdSegmentDistributor("shop", name, ALLOCATION_SIZE, segmentPool));
        List<Shop> shops = new ArrayList<>();
        shops.add(
                new Shop(
                        "PostgreSQL's sequence",
                        database.createDatabase(name + "_own"),
                        "",
                        Own::new));
        shops.addAll(ofNextval(nextval, name + "_ordered", false));
        shops.addAll(ofNextval(nextval, name + "_reserved", true));
        shops.add(
                new Shop(
                        "CosId `SegmentChainId`",
                        database.createDatabase(name + "_cosid"),
                        "",
                        () -> {
                            Assigned row = new Assigned();
                            row.id = cosId.generate();
                            return row;
                        }));
        opened.addAll(shops);
        return shops;
    }

    /** Starts an application for each way to get global ids, with sequences of their own. */
    private List<Shop> ofNextval(Nextval nextval, String schema, boolean reserves)
            throws SQLException {
        Sql.execute(nextval.url(), "CREATE SCHEMA " + schema);
        String cluster = nextval.url().replace("/public", "/" + schema);
        String wrapping =
                database.createDatabase(schema + "_wrapped").replace("jdbc:", "jdbc:nextval:")
                        + (reserves ? "&nextval.reserveSequences=*" : "")
                        + "&nextval.sequences=*&nextval.schema="
                        + schema
                        + "&nextval.cluster="
                        + cluster.replace("jdbc:nextval://", "");
        String setting = reserves ? ", `reserveSequences=*`" : "";
        return List.of(
                new Shop("Nextval, wrapping URL" + setting, wrapping, "", Own::new),
                new Shop(
                        "Nextval, `@NextvalSequence`" + setting,
                        database.createDatabase(schema + "_annotated"),
                        cluster + (reserves ? "?reserveSequences=*" : ""),
                        Annotated::new));
    }

    /** Each call of this target commits one transaction. */
    static Target inserts(Shop shop) {
        return new Target(shop.name(), false, () -> counter -> shop.insert(ROWS_PER_TRANSACTION));
    }

    private static void measureInserts(List<Shop> shops, Page page, Effort effort)
            throws IOException, SQLException {
        List<Target> targets = shops.stream().map(Applications::inserts).toList();
        List<Case> cases = targets.stream().map(target -> new Case(target, 1, 1)).toList();
        Case.warmUp(cases, effort.warmUp(24));
        for (int round = 0; round < 3 * effort.rounds(); round++) {
            Case.round(round, cases, effort.turn());
        }
        for (int i = 0; i < shops.size(); i++) {
            page.put(
                    "inserts",
                    "ids from | transactions per second | against PostgreSQL's sequence",
                    shops.get(i).name(),
                    cases.get(i).rate(),
                    i == 0 ? "" : cases.get(i).against(cases.get(0), Target.Turn::rate));
            targets.get(i).close();
        }
    }

    /** Sends each application inserts and reads at a fixed rate, each on a thread of its own. */
    private List<Served> traffic(List<Shop> shops, int seconds) throws InterruptedException {
        List<Served> counts =
                shops.stream()
                        .map(shop -> new Served(shop, new AtomicInteger(), new AtomicInteger()))
                        .toList();
        List<CompletableFuture<Void>> requests = new ArrayList<>();
        long begin = System.nanoTime();
        for (int tick = 0; tick < seconds * REQUESTS_PER_SECOND; tick++) {
            long due = begin + TimeUnit.SECONDS.toNanos(tick) / REQUESTS_PER_SECOND;
            TimeUnit.NANOSECONDS.sleep(due - System.nanoTime());
            for (Served served : counts) {
                requests.add(request(() -> served.shop().insert(1), served.inserts()));
                requests.add(request(served.shop()::read, served.reads()));
            }
        }
        requests.forEach(CompletableFuture::join);
        return counts;
    }

    private CompletableFuture<Void> request(Runnable work, AtomicInteger served) {
        return CompletableFuture.runAsync(work, threads)
                .orTimeout(ANSWER_SECONDS, TimeUnit.SECONDS)
                .thenRun(served::incrementAndGet)
                .exceptionally(failure -> null);
    }

    @Override
    public void close() throws IOException {
        threads.shutdownNow();
        opened.forEach(Shop::close);
        segmentPool.close();
        segments.close();
        database.close();
    }
}
