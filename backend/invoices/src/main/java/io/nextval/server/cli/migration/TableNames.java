package io.nextval.server.cli.migration;

import io.nextval.numbering.sql.SqlTable;
import io.nextval.numbering.sql.TablePlaces;
import io.nextval.numbering.sql.database.Connections;
import io.nextval.rules.Sha256;
import io.nextval.server.cli.tables.InvoiceTable;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.UUID;

/** The names of tables in inferred keys, such as {@code invoice.code@shop~000001}. Stateless. */
public final class TableNames {
    private static final int DIGEST_CHARS = 12;

    private TableNames() {}

    /** Returns the names that the keys of a table's rows may have, if no account shows one. */
    public static List<String> possible(InvoiceTable table) throws IOException {
        String derived = derived(table);
        return derived == null ? List.of(madeUp(table)) : List.of(derived, madeUp(table));
    }

    /**
     * Returns the name that the numbering of 0.5.0 to 0.8.0 gives a table without numbers; null if
     * the database refuses the locking read that this needs, as a standby or a read-only user does.
     */
    static @Nullable String derived(InvoiceTable table) throws IOException {
        try (Connection connection = table.database().connect()) {
            Connections lent =
                    new Connections() {
                        @Override
                        public <T> T lend(Work<T> work) throws SQLException {
                            return work.with(connection);
                        }
                    };
            String place =
                    new TablePlaces(new SqlTable(lent, table.describe(lent), sequence -> ""))
                            .place()
                            .text();
            String column = table.name() + '.' + table.columns().number();
            return (column.matches("[\\w$.]+") ? column.toLowerCase(Locale.ROOT) : column)
                    + '@'
                    + Objects.requireNonNullElse(table.databaseName(), digest(place));
        } catch (SQLException e) {
            return null;
        }
    }

    private static String digest(String text) {
        return HexFormat.of().formatHex(Sha256.of(text)).substring(0, DIGEST_CHARS);
    }

    /** The name is the same when an interrupted restore is repeated. */
    static String madeUp(InvoiceTable table) {
        String place =
                String.join(
                        "\0",
                        table.database().shown(),
                        String.valueOf(table.database().user()),
                        table.name());
        String digest =
                UUID.nameUUIDFromBytes(place.getBytes(StandardCharsets.UTF_8))
                        .toString()
                        .replace("-", "")
                        .substring(0, DIGEST_CHARS);
        return (table.name() + '.' + table.columns().number())
                        .toLowerCase(Locale.ROOT)
                        .replaceAll("[^\\w$.]", "")
                + '@'
                + Objects.requireNonNullElse(table.databaseName(), digest);
    }

    /** The name of a table that was emptied this many times. */
    static String withGeneration(String name, int generation) {
        return generation == 0 ? name : String.format(Locale.ROOT, "%s~%06d", name, generation);
    }

    static String withoutGeneration(String name) {
        return name.replaceFirst("~[0-9]{6,9}\\z", "");
    }

    /** The database's part of a name. */
    static String database(String name) {
        return name.substring(name.lastIndexOf('@') + 1).replaceFirst("[/~].*", "");
    }
}
