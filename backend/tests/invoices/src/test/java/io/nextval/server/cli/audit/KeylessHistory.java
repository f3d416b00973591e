package io.nextval.server.cli.audit;

import static java.util.Objects.requireNonNull;

import io.nextval.numbering.Batches;
import io.nextval.numbering.Document;
import io.nextval.numbering.DocumentTable.Change;
import io.nextval.numbering.Log;
import io.nextval.numbering.NumberRef;
import io.nextval.numbering.RowKey;
import io.nextval.numbering.ledger.AccountCalls;
import io.nextval.numbering.ledger.ClusterLedger;
import io.nextval.numbering.ledger.Connector;
import io.nextval.numbering.ledger.KeyedDraws;
import io.nextval.numbering.ledger.KeyedDraws.Call;
import io.nextval.numbering.ledger.Ledger;
import io.nextval.numbering.migration.InferredDraw;
import io.nextval.numbering.sql.SqlTable;
import io.nextval.numbering.sql.database.Connections;
import io.nextval.server.cli.connect.SourceDatabase;
import io.nextval.server.cli.migration.TableNames;
import io.nextval.server.cli.tables.InvoiceTable;
import io.nextval.server.cli.tables.TableFile;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;

/**
 * Leaves the rows and the accounts that a release before 0.9.0 leaves for a table without a key.
 */
final class KeylessHistory {
    private KeylessHistory() {}

    static InvoiceTable table(Path file) throws IOException {
        return TableFile.read(file)
                .table(
                        "public",
                        (url, user, password) -> new SourceDatabase(url, user, null, List.of()));
    }

    /** Numbers the due rows, and settles the open numbers that are on their rows. */
    static void number(String cluster, Path file) throws IOException, SQLException {
        InvoiceTable table = table(file);
        Connections database =
                new Connections() {
                    @Override
                    public <T> T lend(Work<T> work) throws SQLException {
                        try (Connection connection = table.database().connect()) {
                            return work.with(connection);
                        } catch (IOException e) {
                            throw new SQLException(e);
                        }
                    }
                };
        SqlTable rows = new SqlTable(database, table.describe(database), sequence -> "");
        Connector connector = () -> DriverManager.getConnection(cluster);
        Log log = new Log("io.nextval.test");
        Ledger ledger =
                new ClusterLedger(new AccountCalls(connector, log), new KeyedDraws(connector, log));
        rows.useZone(requireNonNull(ledger.describe(table.sequenceName())).zone());
        String name = TableNames.possible(table).get(0);
        for (Document row : rows.due(Batches.ROWS_MAX)) {
            Call call =
                    new Call(
                            new RowKey(name, row.id().toString(), 1).text(),
                            row.series(),
                            Objects.toString(row.date(), null));
            String value =
                    ledger.draw(table.sequenceName(), rows.shape().storesText(), List.of(call))
                            .get(0)
                            .value();
            var unused = rows.store(List.of(new Change(row, row.numbered(value, row.date()))));
        }
        ledger.open(
                table.sequenceName(),
                page -> {
                    List<NumberRef> stored =
                            InferredDraw.of(rows, page).stream()
                                    .filter(InferredDraw::isOnRow)
                                    .map(draw -> draw.account().keyRef())
                                    .toList();
                    long unused = ledger.settle(stored);
                });
    }
}
