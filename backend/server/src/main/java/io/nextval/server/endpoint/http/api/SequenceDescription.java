package io.nextval.server.endpoint.http.api;

import com.fasterxml.jackson.core.JsonGenerator;

import io.nextval.rules.Durations;
import io.nextval.sql.model.Interval;
import io.nextval.sql.model.Numbering;
import io.nextval.sql.model.QualifiedName;
import io.nextval.sql.model.SequenceDefinition;
import io.nextval.sql.model.Strictness;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Locale;

/**
 * A sequence as the API returns it, with the option names of CREATE SEQUENCE.
 *
 * @param keepKeys how long it keeps idempotency keys, as {@link Interval#text} writes it
 * @param lastValue null if no number has been drawn, or if the user may not read it
 * @param formatChanges the clauses FORMAT … FROM; null if there are none
 * @param closedBefore the first open date; null if none is closed
 * @param counters how many it has; null for a sequence without counters, or if the user may not
 *     read it
 * @param status {@code damaged} or {@code loading}; null if it issues numbers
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
        Strictness strictness,
        String keepKeys,
        @Nullable Long lastValue,
        Numbering numbering,
        @Nullable String formatChanges,
        @Nullable String closedBefore,
        @Nullable Long counters,
        @Nullable String status) {
    /** The parameter, the field and the column of {@code nextval.sequences} have this name. */
    static final String KEEP_KEYS = "keep_keys";

    private static final String KEEP_KEYS_DEFAULT =
            Durations.text(SequenceDefinition.KEEP_KEYS_SECONDS);

    /** The columns of {@code nextval.sequences} that {@link #read} requires. */
    static final String COLUMNS =
            "schema, name, data_type, start_value, increment, min_value, max_value, cycle, cache,"
                    + " strictness, last_value, closed_before, counters, keep_keys, status,"
                    + " format_changes, "
                    + String.join(", ", NumberingFields.NAMES);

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
                definition.strictness(),
                Durations.text(definition.keepKeysSeconds()),
                null,
                definition.numbering(),
                null,
                null,
                definition.numbering().hasCounters() ? (Long) 0L : null,
                null);
    }

    /** Reads the current row. */
    static SequenceDescription read(ResultSet row) throws SQLException {
        long last = row.getLong("last_value");
        boolean unknown = row.wasNull();
        String status = row.getString("status");
        return new SequenceDescription(
                new QualifiedName(row.getString("schema"), row.getString("name")),
                row.getString("data_type"),
                row.getLong("start_value"),
                row.getLong("increment"),
                row.getLong("min_value"),
                row.getLong("max_value"),
                row.getBoolean("cycle"),
                row.getLong("cache"),
                Strictness.valueOf(row.getString("strictness").toUpperCase(Locale.ROOT)),
                row.getString(KEEP_KEYS),
                unknown ? null : last,
                NumberingFields.read(row),
                row.getString("format_changes"),
                row.getString("closed_before"),
                row.getObject("counters", Long.class),
                "ready".equals(status) ? null : status);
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
        json.writeStringField("strictness", strictness.toString());
        if (!keepKeys.equals(KEEP_KEYS_DEFAULT)) {
            json.writeStringField(KEEP_KEYS, keepKeys);
        }
        NumberingFields.write(json, numbering);
        if (formatChanges != null) {
            json.writeStringField("format_changes", formatChanges);
        }
        if (closedBefore != null) {
            json.writeStringField("closed_before", closedBefore);
        }
        if (counters != null) {
            json.writeNumberField("counters", counters);
        }
        if (status != null) {
            json.writeStringField("status", status);
        }
    }
}
