package io.nextval.server.endpoint.http.api;

import com.fasterxml.jackson.core.JsonGenerator;

import io.nextval.sql.QualifiedName;
import io.nextval.sql.SequenceDefinition;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.sql.ResultSet;
import java.sql.SQLException;

/**
 * A sequence as the API returns it, with the option names of CREATE SEQUENCE.
 *
 * @param lastValue null if no number has been drawn, or if the user may not read it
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
    /** The columns of {@code nextval.sequences} that {@link #read} requires. */
    static final String COLUMNS =
            "schema, name, data_type, start_value, increment, min_value, max_value, cycle, cache,"
                    + " last_value";

    /** Describes a sequence that was just created. */
    static SequenceDescription of(QualifiedName name, SequenceDefinition definition) {
        return new SequenceDescription(
                name,
                definition.dataType().sqlName(),
                definition.start(),
                definition.increment(),
                definition.minValue(),
                definition.maxValue(),
                definition.cycle(),
                definition.cache(),
                null);
    }

    /** Reads the current row. */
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
