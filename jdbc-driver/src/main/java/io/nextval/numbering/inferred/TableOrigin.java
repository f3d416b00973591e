package io.nextval.numbering.inferred;

import io.nextval.numbering.inferred.TableHistory.Origin;
import io.nextval.numbering.sql.SqlTable;
import io.nextval.numbering.sql.TablePlaces;
import io.nextval.numbering.sql.TablePlaces.Place;
import io.nextval.numbering.sql.columns.TableDescription;
import io.nextval.numbering.sql.columns.TableDescription.Naming;
import io.nextval.numbering.sql.database.Database;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;

/** Derives the names that a table without numbers can take. Thread-safe. */
final class TableOrigin {
    private static final int DIGEST_BYTES = 6;

    private final TablePlaces places;
    private final Database database;
    private final TableDescription table;

    TableOrigin(SqlTable rows) {
        this.places = new TablePlaces(rows);
        this.database = rows.database();
        this.table = rows.description();
    }

    Origin origin() throws SQLException {
        Naming naming = table.naming();
        Place place = places.place();
        String tenant = naming.tenant() == null ? "" : '/' + digest(naming.tenant().toString());
        String configured = naming.database();
        if (configured != null) {
            return new Origin(
                    place.text(),
                    place.server(),
                    place.storage(),
                    name(naming.table(), configured + tenant),
                    name(naming.legacyTable(), configured + tenant),
                    configured,
                    place.mayHideRows());
        }
        // Behind a policy, each tenant sees a table of its own.
        return new Origin(
                place.text(),
                place.server(),
                place.storage(),
                name(naming.table(), digest(place.text()) + (place.mayHideRows() ? tenant : "")),
                name(naming.legacyTable(), legacyDigest() + tenant),
                null,
                place.mayHideRows());
    }

    private static String name(String table, String database) {
        return (table.matches("[\\w$.]+") ? table.toLowerCase(Locale.ROOT) : table)
                + '@'
                + database;
    }

    /** Exactly what driver 0.4.0 derives. */
    private String legacyDigest() throws SQLException {
        List<String> identifier =
                database.isPostgres()
                        ? places.query("SELECT system_identifier FROM pg_control_system()")
                        : List.of();
        return database.statement(
                false,
                connection ->
                        digest(
                                connection.getCatalog()
                                        + '\0'
                                        + connection.getSchema()
                                        + '\0'
                                        + (identifier.isEmpty()
                                                ? TablePlaces.address(connection)
                                                : identifier.get(0))));
    }

    private static String digest(String text) {
        try {
            byte[] digest =
                    MessageDigest.getInstance("SHA-256")
                            .digest(text.getBytes(StandardCharsets.UTF_8));
            return HexFormat.of().formatHex(digest, 0, DIGEST_BYTES);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
