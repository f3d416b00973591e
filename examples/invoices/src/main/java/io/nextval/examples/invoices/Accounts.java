package io.nextval.examples.invoices;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.stereotype.Component;

import java.time.LocalDate;
import java.util.List;

/** The sequence of the invoices, and the account that the cluster keeps of each of its numbers. */
@Component
class Accounts {
    /** The totals of one tenant in one fiscal year. */
    record Summary(String series, LocalDate periodStart, long settled, long voided, long open) {}

    /** One number; {@code reason} is empty unless the number is void. */
    record Line(String code, LocalDate onDate, String state, String reason) {}

    private final JdbcClient cluster;

    Accounts(@Value("${spring.jpa.properties.nextval.url}") String url) {
        // No pool is needed: all connections of a JVM share one socket per node.
        cluster = JdbcClient.create(new DriverManagerDataSource(url));
        String create =
                """
                CREATE SEQUENCE IF NOT EXISTS invoices WITH ACCOUNTS WITH SERIES MAXVALUE 999999
                  PER YEAR STARTING MONTH 4 FORMAT 'INV/{YY}-{EE}/{N:6}'
                """;
        cluster.sql(create).update();
    }

    /** Tells the cluster what became of the invoice's number. Repeating the call is safe. */
    void record(Invoice invoice) {
        switch (invoice.status) {
            case SENT ->
                    cluster.sql("SELECT settle('invoices', ?, series => ?, on_date => ?)")
                            .params(invoice.number, invoice.tenant, invoice.issuedOn)
                            .query(Long.class)
                            .single();
            case CANCELLED ->
                    cluster.sql("SELECT void('invoices', ?, ?, series => ?, on_date => ?)")
                            .params(
                                    invoice.number,
                                    invoice.reason,
                                    invoice.tenant,
                                    invoice.issuedOn)
                            .query(Long.class)
                            .single();
            case ISSUED -> {} // the number stays open
        }
    }

    /** Returns the ids of the purchases whose numbers are neither settled nor void. */
    List<Long> openPurchases() {
        String sql =
                "SELECT key FROM nextval.numbers WHERE sequence_name = 'invoices' AND state = 'open'";
        return cluster.sql(sql).query((row, index) -> row.getLong(1)).list();
    }

    /** The auditor's report: one row for each series and period. */
    List<Summary> summaries() {
        String sql =
                """
                SELECT series, period_start,
                       sum(CASE WHEN state = 'settled' THEN 1 ELSE 0 END) AS settled,
                       sum(CASE WHEN state = 'void' THEN 1 ELSE 0 END) AS voided,
                       sum(CASE WHEN state = 'open' THEN 1 ELSE 0 END) AS open
                  FROM nextval.numbers WHERE sequence_name = 'invoices'
                 GROUP BY series, period_start ORDER BY series, period_start
                """;
        return cluster.sql(sql).query(Summary.class).list();
    }

    /** The numbers behind one row of the report. */
    List<Line> lines(Summary of) {
        String sql =
                """
                SELECT code, on_date, state, coalesce(reason, '') AS reason FROM nextval.numbers
                 WHERE sequence_name = 'invoices' AND series = ? AND period_start = ?
                 ORDER BY number
                """;
        return cluster.sql(sql).params(of.series(), of.periodStart()).query(Line.class).list();
    }
}
