package io.nextval.server.endpoint.http.api;

import io.nextval.rules.Durations;
import io.nextval.rules.Per;
import io.nextval.server.endpoint.http.HttpReply;
import io.nextval.server.endpoint.http.Json;
import io.nextval.sql.Parser;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.error.SqlState;
import io.nextval.sql.model.DataType;
import io.nextval.sql.model.Interval;
import io.nextval.sql.model.Numbering;
import io.nextval.sql.model.NumberingOptions;
import io.nextval.sql.model.QualifiedName;
import io.nextval.sql.model.SequenceOptions;
import io.nextval.sql.model.SequenceOptions.Bound;
import io.nextval.sql.model.Strictness;
import io.nextval.sql.statement.CreateSequence;
import io.nextval.sql.statement.StatementText;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Implements {@code PUT /v1/sequences/NAME}. The request is idempotent: it also succeeds if the
 * sequence exists with the requested options, so a script may send it on every run. Stateless;
 * blocks on a gateway thread.
 */
final class CreateOperation {

    private static final List<String> OPTIONS =
            List.of(
                    "type",
                    "start",
                    "increment",
                    "minvalue",
                    "maxvalue",
                    "cycle",
                    "cache",
                    "order",
                    SequenceDescription.KEEP_KEYS);

    private CreateOperation() {}

    static HttpReply run(Connection connection, String text, Parameters parameters)
            throws SQLException {
        parameters.allow(Stream.of(OPTIONS, NumberingFields.NAMES).flatMap(List::stream).toList());
        Json json = parameters.json();
        QualifiedName name = SequenceQueries.name(text);
        SequenceOptions options = options(parameters);
        SequenceDescription created;
        try {
            if (options.numbering().zone() != null) {
                // The parser corrects the case of a zone's name, as the cluster will.
                options =
                        ((CreateSequence)
                                        Parser.parse(
                                                StatementText.of(
                                                        new CreateSequence(name, false, options))))
                                .options();
            }
            created = SequenceDescription.of(name, options.resolve());
        } catch (SqlException e) {
            throw ApiErrors.of(e);
        }
        try (Statement statement = connection.createStatement()) {
            statement.execute(StatementText.of(new CreateSequence(name, false, options)));
            SQLWarning warning = statement.getWarnings();
            if (options.leaderBlocks()) {
                // During an upgrade, the cluster creates a strict sequence, and warns of that.
                created = SequenceQueries.describe(connection, name);
                warning = afterNoticeOfKind(warning);
            }
            return WarningHeader.add(reply(201, created, json), warning);
        } catch (SQLException e) {
            if (!SqlState.DUPLICATE_TABLE.equals(e.getSQLState())) {
                throw e;
            }
        }
        SequenceDescription existing = SequenceQueries.describe(connection, name);
        String mismatch = difference(options, existing);
        if (mismatch != null) {
            throw new SQLException(
                    existing.name() + " already exists with " + mismatch, SqlState.DUPLICATE_TABLE);
        }
        return reply(200, existing, json);
    }

    /** Skips the notice that the sequence is ordered, which would hide a warning after it. */
    private static @Nullable SQLWarning afterNoticeOfKind(@Nullable SQLWarning first) {
        return first != null && SqlState.SUCCESSFUL_COMPLETION.equals(first.getSQLState())
                ? first.getNextWarning()
                : first;
    }

    private static HttpReply reply(int status, SequenceDescription sequence, Json json) {
        byte[] body = (json.object(sequence::writeFields) + "\n").getBytes(StandardCharsets.UTF_8);
        return new HttpReply(status, HttpReply.JSON, body, Map.of());
    }

    private static SequenceOptions options(Parameters parameters) throws SQLException {
        return SequenceOptions.builder()
                .dataType(type(parameters.text("type")))
                .start(parameters.number("start"))
                .increment(parameters.number("increment"))
                .minValue(bound(parameters.number("minvalue")))
                .maxValue(bound(parameters.number("maxvalue")))
                .cycle(parameters.flag("cycle"))
                .cache(parameters.number("cache"))
                .ordered(parameters.flag("order"))
                .keepKeysSeconds(keepKeysSeconds(parameters.text(SequenceDescription.KEEP_KEYS)))
                .numbering(NumberingFields.options(parameters))
                .build();
    }

    private static @Nullable DataType type(@Nullable String text) throws SQLException {
        DataType type = text == null ? null : DataType.ofSqlName(text);
        if (text != null && type == null) {
            throw Parameters.invalid(
                    "type must be smallint, integer or bigint, not \"" + text + '"');
        }
        return type;
    }

    private static @Nullable Long keepKeysSeconds(@Nullable String text) throws SQLException {
        if (text == null) {
            return null;
        }
        try {
            return text.equals("forever") ? Durations.SECONDS_MAX : Interval.seconds(text, 0);
        } catch (SqlException e) {
            throw ApiErrors.of(e);
        }
    }

    private static @Nullable Bound bound(@Nullable Long value) {
        return value == null ? null : new Bound(value);
    }

    /** Returns the first requested option that the existing sequence does not match, or null. */
    private static @Nullable String difference(
            SequenceOptions requested, SequenceDescription existing) {
        DataType type = requested.dataType();
        Bound min = requested.minValue();
        Bound max = requested.maxValue();
        Long keepKeys = requested.keepKeysSeconds();
        NumberingOptions numbering = requested.numbering();
        Per per = numbering.per();
        Numbering has = existing.numbering();
        return Stream.of(
                        new Option("type", type == null ? null : type.sqlName(), existing.type()),
                        new Option("start", requested.start(), existing.start()),
                        new Option("increment", requested.increment(), existing.increment()),
                        new Option(
                                "minvalue", min == null ? null : min.value(), existing.minValue()),
                        new Option(
                                "maxvalue", max == null ? null : max.value(), existing.maxValue()),
                        new Option("cycle", requested.cycle(), existing.cycle()),
                        new Option("cache", requested.cache(), existing.cache()),
                        // Without a cache, the numbers are in order whatever the option says.
                        new Option(
                                "order",
                                existing.cache() > 1 ? requested.ordered() : null,
                                existing.strictness() != Strictness.CACHED),
                        new Option(
                                SequenceDescription.KEEP_KEYS,
                                keepKeys == null ? null : Durations.text(keepKeys),
                                existing.keepKeys()),
                        new Option(NumberingFields.WITH_SERIES, numbering.series(), has.series()),
                        new Option(
                                NumberingFields.PER,
                                per == null ? null : NumberingFields.text(per),
                                NumberingFields.text(has.per())),
                        new Option(
                                NumberingFields.STARTING_MONTH,
                                per == null ? null : (Integer) numbering.startMonth(),
                                has.startMonth()),
                        new Option(
                                NumberingFields.STARTING_DAY,
                                per == null ? null : (Integer) numbering.startDay(),
                                has.startDay()),
                        new Option(
                                NumberingFields.DATES_IN_ORDER,
                                numbering.datesInOrder(),
                                has.datesInOrder()),
                        new Option(NumberingFields.TIME_ZONE, numbering.zone(), has.zone()),
                        new Option(NumberingFields.FORMAT, numbering.format(), has.format()))
                .filter(
                        option ->
                                option.requested() != null
                                        && !option.requested().equals(option.existing()))
                .map(
                        option ->
                                option.existing().equals("")
                                        ? "no " + option.name()
                                        : option.name() + " " + option.existing())
                .findFirst()
                .orElse(null);
    }

    private record Option(String name, @Nullable Object requested, Object existing) {}
}
