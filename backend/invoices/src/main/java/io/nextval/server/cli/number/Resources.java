package io.nextval.server.cli.number;

import static java.util.Objects.requireNonNull;

import io.nextval.jdbc.NextvalDriver;
import io.nextval.numbering.Log;
import io.nextval.numbering.SequenceName;
import io.nextval.numbering.ledger.AccountCalls;
import io.nextval.numbering.ledger.ClusterLedger;
import io.nextval.numbering.ledger.Connector;
import io.nextval.numbering.ledger.KeyedDraws;
import io.nextval.numbering.ledger.Ledger;
import io.nextval.numbering.ledger.UrlConnector;
import io.nextval.server.cli.connect.SourceDatabase;
import io.nextval.server.cli.connect.Target;
import io.nextval.server.cli.tables.InvoiceTable;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The cluster, the databases and the log that the tables of one command share. Thread-safe. */
public final class Resources implements AutoCloseable {
    static final Logger LOG = LoggerFactory.getLogger("io.nextval.number");

    private final List<InvoiceTable> tables;
    private final UrlConnector cluster;
    private final Map<SourceDatabase, DatabasePool> pools = new HashMap<>();
    private final Map<SequenceName, CounterCheck> counterChecks = new ConcurrentHashMap<>();
    private final Log log = new Log(message -> LOG.warn("{}", message));

    /** Neither the cluster nor a database need be reachable. */
    public Resources(Target target, List<InvoiceTable> tables) throws IOException, SQLException {
        this.tables = List.copyOf(tables);
        this.cluster = new UrlConnector(new NextvalDriver(), target.url(), target.login());
        try {
            for (InvoiceTable table : tables) {
                if (!pools.containsKey(table.database())) {
                    pools.put(table.database(), new DatabasePool(table.database()));
                }
            }
        } catch (IOException | SQLException | RuntimeException e) {
            close();
            throw e;
        }
    }

    List<InvoiceTable> tables() {
        return tables;
    }

    /** Returns the connections to the cluster. */
    public Connector cluster() {
        return cluster;
    }

    AccountCalls accounts() {
        return new AccountCalls(cluster, log);
    }

    Ledger ledger() {
        return new ClusterLedger(accounts(), new KeyedDraws(cluster, log));
    }

    /** Returns the check that all tables of this table's sequence share. */
    CounterCheck counterCheck(InvoiceTable table) {
        return counterChecks.computeIfAbsent(
                table.sequenceName(),
                name ->
                        new CounterCheck(
                                this,
                                tables.stream()
                                        .filter(each -> each.sequenceName().equals(name))
                                        .toList()));
    }

    DatabasePool pool(InvoiceTable table) {
        return requireNonNull(pools.get(table.database()));
    }

    Log log() {
        return log;
    }

    /** Returns a log that names the table's database, because several may have such a table. */
    Log log(InvoiceTable table) {
        return log.about(table.database().shown());
    }

    /** Returns a message about a table in the form that {@link #log(InvoiceTable)} gives it. */
    static String about(InvoiceTable table, String message) {
        return table.database().shown() + ": " + message;
    }

    @Override
    public void close() {
        pools.values().forEach(DatabasePool::close);
        cluster.close();
    }
}
