package io.nextval.server.cli.importing;

import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.file.Path;
import java.sql.SQLException;

/** Documents in H2 and SQLite. The tests that start PostgreSQL and MariaDB do the same there. */
@Timeout(120)
final class EmbeddedDocumentsIT {

    @ParameterizedTest
    @CsvSource({"h2, UUID", "sqlite, TEXT"})
    void readsDocuments(String vendor, String uuidType, @TempDir Path directory)
            throws SQLException {
        DatabaseDocuments.assertReads(
                "jdbc:" + vendor + ":" + directory.resolve("shop"), uuidType, directory);
    }
}
