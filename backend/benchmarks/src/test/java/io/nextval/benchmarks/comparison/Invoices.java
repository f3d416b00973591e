package io.nextval.benchmarks.comparison;

import io.nextval.testkit.Sql;

import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * Stores numbered invoices in PostgreSQL with a synchronous standby. The number comes either from
 * Nextval or from a counter row in the invoice's transaction.
 */
record Invoices(Nextval nextval, Postgres postgres) {
    void measure(Page page, Effort effort) throws IOException, SQLException {
        nextval.createInvoiceNumbers("invoices", true);
        String increment = postgres.createCounters("tenant");
        for (String table : List.of("drawn", "counted")) {
            String columns = "order_id text PRIMARY KEY, tenant int, n bigint, UNIQUE (tenant, n)";
            Sql.execute(postgres.url(), "CREATE TABLE " + table + " (" + columns + ")");
        }
        try (Target drawn = new Target("invoices with Nextval", true, this::drawing);
                Target counted =
                        new Target("invoices with a row", true, () -> counting(increment))) {
            List<String> loads = new ArrayList<>();
            List<Case> cases = new ArrayList<>();
            for (int tenants : List.of(1, Target.COUNTERS)) {
                for (int callers : List.of(1, 64)) {
                    loads.add(
                            (tenants == 1 ? "1 tenant, " : "1,000 tenants, ")
                                    + (callers == 1 ? "1 caller" : "64 callers"));
                    cases.add(new Case(drawn, callers, tenants));
                    cases.add(new Case(counted, callers, tenants));
                }
            }
            Case.warmUp(List.of(new Case(drawn, 64, Target.COUNTERS)), effort.warmUp(10));
            Case.warmUp(cases, effort.warmUp(4));
            for (int round = 0; round < effort.rounds(); round++) {
                Case.round(round, cases, effort.turn());
            }
            checkEveryInvoiceIsSettled();
            for (int i = 0; i < loads.size(); i++) {
                Case ours = cases.get(2 * i);
                Case theirs = cases.get(2 * i + 1);
                page.put(
                        "invoices",
                        "load | Nextval | counter row | ratio",
                        loads.get(i),
                        ours.cell(),
                        theirs.cell(),
                        ours.against(theirs, Target.Turn::rate));
            }
        }
    }

    private void checkEveryInvoiceIsSettled() throws SQLException {
        String settled = "SELECT sum(settled) FROM nextval.series WHERE sequence_name = 'invoices'";
        List<String> accounts = Sql.rows(nextval.url(), settled);
        List<String> rows = Sql.rows(postgres.url(), "SELECT count(*) FROM drawn");
        if (!accounts.equals(rows)) {
            throw new IllegalStateException(
                    accounts + " settled numbers for " + rows + " invoices");
        }
    }

    private Caller drawing() throws SQLException {
        Connection cluster = DriverManager.getConnection(nextval.url());
        Connection database = postgres.connect();
        PreparedStatement draw = cluster.prepareStatement(Nextval.nextcode("invoices"));
        PreparedStatement insert = database.prepareStatement("INSERT INTO drawn VALUES (?, ?, ?)");
        PreparedStatement settle =
                cluster.prepareStatement("SELECT settle('invoices', series => ?, key => ?)");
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
    private Caller counting(String increment) throws SQLException {
        Connection database = postgres.connect();
        PreparedStatement insert =
                database.prepareStatement(
                        "WITH next AS ("
                                + increment
                                + ") INSERT INTO counted SELECT ?, ?, n FROM next RETURNING n");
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
