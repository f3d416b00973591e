package io.nextval.integrations.recipes;

import io.nextval.jdbc.DocumentNumberer;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.time.LocalDate;
import java.util.Optional;
import java.util.UUID;

import javax.sql.DataSource;

// recipe
final class JdbcInvoices implements AutoCloseable {
    private final DataSource database;
    private final DocumentNumberer numberer;

    JdbcInvoices(DataSource database, String clusterUrl) throws SQLException {
        this.database = database;
        this.numberer =
                DocumentNumberer.of(database, "invoice", "id", "code")
                        .keyColumn("id")
                        .series("tenant")
                        .date("issued_on")
                        .start(clusterUrl, "invoices");
    }

    /** Returns nothing while the cluster is down. The invoice then gets its number later. */
    Optional<String> issue(UUID id, String tenant, LocalDate issuedOn) throws SQLException {
        String sql = "INSERT INTO invoice (id, tenant, issued_on) VALUES (?, ?, ?)";
        try (Connection connection = database.getConnection();
                PreparedStatement insert = connection.prepareStatement(sql)) {
            insert.setObject(1, id);
            insert.setString(2, tenant);
            insert.setObject(3, issuedOn);
            insert.executeUpdate(); // commits
        }
        return numberer.await(id, Duration.ofSeconds(2)).map(DocumentNumberer.Numbered::number);
    }

    @Override
    public void close() {
        numberer.close();
    }
}
// end of recipe
