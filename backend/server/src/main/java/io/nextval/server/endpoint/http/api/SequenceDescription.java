package io.nextval.server.endpoint.http.api;

import com.fasterxml.jackson.core.JsonGenerator;

import io.nextval.sql.QualifiedName;
import io.nextval.sql.SequenceDefinition;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.sql.ResultSet;
import java.sql.SQLException;

/**
 * A sequence as callers see it, in the words of CREATE SEQUENCE.
 *
 * @param lastValue null if nothing was drawn, or if this user may not know
 */
record SequenceDescription(
        QualifiedName name,
        String type,
        long start,
        long increment,
        long minValue,
        long maxValue,
        boolean cycle,
        long cache,
        @Nullable Long lastValue) {
    /** The columns of {@code nextval.sequences} that {@link #read} wants. */
    static final String COLUMNS =
            "schema, name, data_type, start_value, increment, min_value, max_value, cycle, cache,"
                    + " last_value";

    /** One that was just made. */
    static SequenceDescription of(QualifiedName name, SequenceDefinition made) {
        return new SequenceDescription(
                name,
                made.dataType().sqlName(),
                made.start(),
                made.increment(),
                made.minValue(),
                made.maxValue(),
                made.cycle(),
                made.cache(),
                null);
    }

    /** Reads the row that the result is on. */
    static SequenceDescription read(ResultSet row) throws SQLException {
        long last = row.getLong("last_value");
        boolean unknown = row.wasNull();
        return new SequenceDescription(
                new QualifiedName(row.getString("schema"), row.getString("name")),
                row.getString("data_type"),
                row.getLong("start_value"),
                row.getLong("increment"),
                row.getLong("min_value"),
                row.getLong("max_value"),
                row.getBoolean("cycle"),
                row.getLong("cache"),
                unknown ? null : last);
    }

    void writeFields(JsonGenerator json) throws IOException {
        json.writeStringField("name", name.toSql());
        if (lastValue != null) {
            json.writeNumberField("last_value", lastValue);
        }
        json.writeStringField("type", type);
        json.writeNumberField("start", start);
        json.writeNumberField("increment", increment);
        json.writeNumberField("minvalue", minValue);
        json.writeNumberField("maxvalue", maxValue);
        json.writeBooleanField("cycle", cycle);
        json.writeNumberField("cache", cache);
    }
}
