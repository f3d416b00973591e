package io.nextval.benchmarks.comparison;

import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;

import io.nextval.jdbc.DocumentNumberer;
import io.nextval.testkit.Sql;

import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Stores numbered invoices in PostgreSQL with a synchronous standby. The number comes either from
 * Nextval or from a counter row in the invoice's transaction.
 */
record Invoices(Nextval nextval, Postgres postgres) {
    void measure(Page page, Effort effort) throws IOException, SQLException {
        for (String table : List.of("numbered", "drawn", "counted", "counted_at_once")) {
            Sql.execute(
                    postgres.url(),
                    "CREATE TABLE "
                            + table
                            + " (order_id text PRIMARY KEY, tenant int, n bigint, issued_on date DEFAULT '"
                            + LocalDate.now(ZoneOffset.UTC)
                            + "', UNIQUE (n, tenant)"
                            + (table.equals("numbered")
                                    ? ", nextval_key uuid DEFAULT gen_random_uuid() UNIQUE)"
                                    : ")"));
        }
        nextval.createInvoiceNumbers("numbered", true);
        nextval.createInvoiceNumbers("drawn", true);
        String increment = postgres.createCounters("tenant");
        String incrementAtOnce = postgres.createCounters("tenant_at_once");
        try (HikariDataSource pool = pool();
                DocumentNumberer numberer =
                        DocumentNumberer.of(pool, "numbered", "order_id", "n")
                                .series("tenant")
                                .date("issued_on")
                                .start(nextval.url(), "numbered");
                Target numbered =
                        new Target("invoices after the commit", true, () -> numbering(numberer));
                Target counted =
                        new Target("invoices with a row", true, () -> counting(increment));
                Target drawn = new Target("invoices in the transaction", true, this::drawing);
                Target atOnce =
                        new Target(
                                "invoices in one statement",
                                true,
                                () -> countingAtOnce(incrementAtOnce))) {
            Map<String, List<Case>> loads = new LinkedHashMap<>();
            for (int tenants : List.of(1, Target.COUNTERS)) {
                for (int callers : List.of(1, 64)) {
                    loads.put(
                            (tenants == 1 ? "1 tenant, " : "1,000 tenants, ")
                                    + (callers == 1 ? "1 caller" : "64 callers"),
                            Stream.of(numbered, counted, drawn, atOnce)
                                    .map(target -> new Case(target, callers, tenants))
                                    .toList());
                }
            }
            List<Case> cases = loads.values().stream().flatMap(List::stream).toList();
            Case.warmUp(
                    List.of(
                            new Case(numbered, 64, Target.COUNTERS),
                            new Case(drawn, 64, Target.COUNTERS)),
                    effort.warmUp(60));
            Case.warmUp(cases, effort.warmUp(8));
            for (int round = 0; round < effort.rounds(); round++) {
                Case.round(round, cases, effort.turn());
            }
            checkEveryInvoiceIsSettled("numbered");
            checkEveryInvoiceIsSettled("drawn");
            for (Map.Entry<String, List<Case>> load : loads.entrySet()) {
                List<Case> ways = load.getValue();
                page.put(
                        "invoices",
                        "load | after the commit | counter row | ratio | in the transaction | single statement",
                        load.getKey(),
                        ways.get(0).cell(),
                        ways.get(1).cell(),
                        ways.get(0).against(ways.get(1), Target.Turn::rate),
                        ways.get(2).cell(),
                        ways.get(3).cell());
            }
        }
    }

    private HikariDataSource pool() {
        HikariDataSource pool = new HikariDataSource();
        pool.setJdbcUrl(postgres.url());
        return pool;
    }

    private void checkEveryInvoiceIsSettled(String name) throws SQLException {
        List<String> rows = Sql.rows(postgres.url(), "SELECT count(*) FROM " + name);
        await().until(
                        () ->
                                Sql.rows(
                                        nextval.url(),
                                        "SELECT sum(settled) FROM nextval.series WHERE sequence_name = '"
                                                + name
                                                + "'"),
                        rows::equals);
    }

    private Caller numbering(DocumentNumberer numberer) throws SQLException {
        Connection database = postgres.connect();
        PreparedStatement insert = database.prepareStatement("INSERT INTO numbered VALUES (?, ?)");
        Nextval.Keys orders = new Nextval.Keys();
        return Caller.owning(
                tenant -> {
                    String order = orders.next();
                    insert.setString(1, order);
                    insert.setInt(2, tenant);
                    insert.executeUpdate();
                    return Long.parseLong(
                            numberer.await(order, Duration.ofSeconds(15)).orElseThrow().number());
                },
                database);
    }

    private Caller counting(String increment) throws SQLException {
        Connection database = postgres.connect();
        database.setAutoCommit(false);
        PreparedStatement update = database.prepareStatement(increment);
        PreparedStatement insert =
                database.prepareStatement("INSERT INTO counted VALUES (?, ?, ?)");
        Nextval.Keys orders = new Nextval.Keys();
        return Caller.owning(
                tenant -> {
                    update.setInt(1, tenant);
                    long number = Caller.number(update);
                    insert.setString(1, orders.next());
                    insert.setInt(2, tenant);
                    insert.setLong(3, number);
                    insert.executeUpdate();
                    database.commit();
                    return number;
                },
                database);
    }

    private Caller drawing() throws SQLException {
        Connection cluster = DriverManager.getConnection(nextval.url());
        Connection database = postgres.connect();
        PreparedStatement draw = cluster.prepareStatement(Nextval.nextcode("drawn"));
        PreparedStatement insert = database.prepareStatement("INSERT INTO drawn VALUES (?, ?, ?)");
        PreparedStatement settle =
                cluster.prepareStatement("SELECT settle('drawn', series => ?, key => ?)");
        Nextval.Keys orders = new Nextval.Keys();
        return Caller.owning(
                tenant -> {
                    String order = orders.next();
                    for (PreparedStatement statement : List.of(draw, settle)) {
                        statement.setString(1, "tenant" + tenant);
                        statement.setString(2, order);
                    }
                    long number;
                    try (ResultSet row = draw.executeQuery()) {
                        row.next();
                        number = Nextval.numberOf(row.getString(1));
                    }
                    insert.setString(1, order);
                    insert.setInt(2, tenant);
                    insert.setLong(3, number);
                    insert.executeUpdate();
                    settle.executeQuery().close();
                    return number;
                },
                cluster,
                database);
    }

    /** One statement with auto-commit holds the row's lock for the shortest possible time. */
    private Caller countingAtOnce(String increment) throws SQLException {
        Connection database = postgres.connect();
        PreparedStatement insert =
                database.prepareStatement(
                        "WITH next AS ("
                                + increment
                                + ") INSERT INTO counted_at_once SELECT ?, ?, n FROM next RETURNING n");
        Nextval.Keys orders = new Nextval.Keys();
        return Caller.owning(
                tenant -> {
                    insert.setInt(1, tenant);
                    insert.setString(2, orders.next());
                    insert.setInt(3, tenant);
                    return Caller.number(insert);
                },
                database);
    }
}
