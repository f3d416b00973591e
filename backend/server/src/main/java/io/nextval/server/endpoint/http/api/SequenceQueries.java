package io.nextval.server.endpoint.http.api;

import io.nextval.server.endpoint.http.HttpReply;
import io.nextval.server.endpoint.http.Json;
import io.nextval.sql.Parser;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.model.QualifiedName;
import io.nextval.sql.statement.Show;
import io.nextval.sql.statement.StatementText;

import org.jspecify.annotations.Nullable;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/**
 * Implements the GET requests that list and describe sequences. Stateless; blocks on a gateway
 * thread.
 */
final class SequenceQueries {
    /** The page size of a list. The next page starts after the last sequence of this one. */
    static final int LIST_MAX = 1_000;

    private static final String AFTER = "after";

    private SequenceQueries() {}

    static HttpReply get(Connection connection, String name, Parameters parameters)
            throws SQLException {
        parameters.allow(List.of());
        Json json = parameters.json();
        SequenceDescription sequence = describe(connection, name(name));
        return HttpReply.ok(HttpReply.JSON, json.object(sequence::writeFields) + "\n");
    }

    /**
     * Describes a sequence. Fails with 42P01, and suggests a similar name, if it does not exist.
     */
    static SequenceDescription describe(Connection connection, QualifiedName name)
            throws SQLException {
        String describe = StatementText.of(new Show(Show.What.DESCRIBE, name, null));
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(describe)) {
            row.next();
            return SequenceDescription.read(row);
        }
    }

    /** Parses a sequence name in SQL syntax. The default schema is {@code public}. */
    static QualifiedName name(String text) throws SQLException {
        try {
            QualifiedName name = Parser.sequenceName(text);
            return name.schema() == null ? new QualifiedName("public", name.name()) : name;
        } catch (SqlException e) {
            throw ApiErrors.of(e);
        }
    }

    static HttpReply list(Connection connection, Parameters parameters) throws SQLException {
        parameters.allow(List.of(AFTER));
        String after = parameters.text(AFTER);
        List<SequenceDescription> found = new ArrayList<>();
        String warning;
        String sql =
                "SELECT "
                        + SequenceDescription.COLUMNS
                        + " FROM nextval.sequences"
                        + (after == null ? "" : " WHERE schema > ? OR schema = ? AND name > ?")
                        + " ORDER BY schema, name LIMIT "
                        + (LIST_MAX + 1);
        try (PreparedStatement query = connection.prepareStatement(sql)) {
            if (after != null) {
                QualifiedName last = name(after);
                query.setString(1, last.schema());
                query.setString(2, last.schema());
                query.setString(3, last.name());
            }
            try (ResultSet rows = query.executeQuery()) {
                while (rows.next()) {
                    found.add(SequenceDescription.read(rows));
                }
            }
            warning = text(query.getWarnings());
        }
        return list(found, warning, parameters);
    }

    private static String text(@Nullable SQLWarning warning) {
        return warning == null ? "" : String.valueOf(warning.getMessage());
    }

    private static HttpReply list(
            List<SequenceDescription> found, String warning, Parameters parameters)
            throws SQLException {
        boolean more = found.size() > LIST_MAX;
        List<SequenceDescription> shown = more ? found.subList(0, LIST_MAX) : found;
        String numbers = parameters.text(Parameters.NUMBERS);
        Json.Fields fields =
                json -> {
                    json.writeArrayFieldStart("sequences");
                    for (SequenceDescription sequence : shown) {
                        json.writeStartObject();
                        sequence.writeFields(json);
                        json.writeEndObject();
                    }
                    json.writeEndArray();
                    if (more) {
                        String last = shown.get(LIST_MAX - 1).name().toSql();
                        json.writeStringField(
                                "next",
                                "/v1/sequences?after="
                                        + URLEncoder.encode(last, StandardCharsets.UTF_8)
                                        + (numbers == null ? "" : "&numbers=" + numbers));
                    }
                    if (!warning.isEmpty()) {
                        json.writeStringField("warning", warning);
                    }
                };
        return HttpReply.ok(HttpReply.JSON, parameters.json().object(fields) + "\n");
    }
}
