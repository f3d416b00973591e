package io.nextval.server.cli.number;

import io.nextval.jdbc.queries.Jdbc;
import io.nextval.numbering.Document;
import io.nextval.numbering.DocumentTable;
import io.nextval.numbering.SqlStates;
import io.nextval.server.cli.tables.InvoiceTable;
import io.nextval.server.endpoint.http.Json;

import org.jspecify.annotations.Nullable;

import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;

/**
 * The payloads of PostgreSQL's notifications about one table. Thread-safe.
 *
 * @param table with its schema, as in {@code public.invoice}
 * @param hasTrigger whether a trigger of the table names the channel {@link #DUE}
 */
record Channels(DatabasePool pool, String table, boolean hasTrigger) {
    /** The application's trigger sends {@code SCHEMA.TABLE:ID} here when a row needs a number. */
    static final String DUE = "nextval_due";

    /** The application receives a JSON object here for each numbered document. */
    static final String NUMBERED = "nextval_numbered";

    /** The readers of an event log receive {@code SCHEMA.TABLE} here after each settling. */
    static final String SETTLED = "nextval_settled";

    private static final String NOTIFY =
            "SELECT count(pg_notify(?, payload)) FROM unnest(CAST(? AS text[])) AS payload";

    private static final String LOOKUP =
            """
            SELECT n.nspname || '.' || c.relname,
                   EXISTS (SELECT 1 FROM pg_trigger t JOIN pg_proc p ON p.oid = t.tgfoid
                            WHERE t.tgrelid = c.oid AND t.tgenabled <> 'D' AND strpos(p.prosrc, ?) > 0)
              FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace
             WHERE c.oid = to_regclass(?)
            """;

    static Channels of(InvoiceTable table, DatabasePool pool) throws SQLException {
        Jdbc.Reader<Channels> reader =
                row ->
                        row.next()
                                ? new Channels(pool, row.getString(1), row.getBoolean(2))
                                : new Channels(pool, table.name(), false);
        return pool.lend(connection -> Jdbc.query(connection, LOOKUP, reader, DUE, table.name()));
    }

    /** Returns the id in a payload of {@link #DUE}; null if the payload is about another table. */
    @Nullable String idOf(String payload) {
        return payload.startsWith(table + ':') ? payload.substring(table.length() + 1) : null;
    }

    /**
     * Returns once PostgreSQL has queued a notification about each document for all sessions that
     * listen.
     *
     * @throws DocumentTable.RowRefusal if it refuses a payload, such as one that is too long
     */
    void announce(List<Document> documents) throws SQLException {
        try {
            send(NUMBERED, documents.stream().map(this::payload).toArray(String[]::new));
        } catch (SQLException e) {
            throw SqlStates.of(e).startsWith("22") ? new DocumentTable.RowRefusal(e) : e;
        }
    }

    void wakeReaders() throws SQLException {
        send(SETTLED, table);
    }

    private String payload(Document document) {
        return Json.DEFAULT.object(
                json -> {
                    json.writeStringField("table", table);
                    json.writeStringField("id", document.id().toString());
                    json.writeStringField("number", document.number());
                    json.writeStringField("series", document.series());
                    json.writeStringField("date", Objects.toString(document.date(), null));
                });
    }

    private void send(String channel, String... payloads) throws SQLException {
        boolean unused =
                pool.lend(
                        connection -> {
                            try (PreparedStatement notify = connection.prepareStatement(NOTIFY)) {
                                notify.setString(1, channel);
                                notify.setArray(2, connection.createArrayOf("text", payloads));
                                return notify.execute();
                            }
                        });
    }
}
