package io.nextval.server.endpoint.http.api;

import io.nextval.server.endpoint.http.HttpReply;
import io.nextval.server.endpoint.http.Json;
import io.nextval.sql.DataType;
import io.nextval.sql.QualifiedName;
import io.nextval.sql.SequenceOptions;
import io.nextval.sql.SequenceOptions.Bound;
import io.nextval.sql.SqlException;
import io.nextval.sql.SqlState;
import io.nextval.sql.StatementText;
import io.nextval.sql.statement.CreateSequence;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Creates sequences. One that is there already is as good, if it has what was asked for; so a
 * script may begin with this each time, and may repeat it. Stateless.
 */
final class CreateOperation {

    private static final List<String> OPTIONS =
            List.of("type", "start", "increment", "minvalue", "maxvalue", "cycle", "cache");

    private CreateOperation() {}

    static HttpReply of(Connection connection, String text, Parameters parameters)
            throws SQLException {
        parameters.allow(OPTIONS);
        Json json = parameters.json();
        QualifiedName name = SequenceQueries.name(text);
        SequenceOptions options = options(parameters);
        SequenceDescription made;
        try {
            made = SequenceDescription.of(name, options.resolve());
        } catch (SqlException e) {
            throw ApiErrors.of(e);
        }
        try (Statement statement = connection.createStatement()) {
            statement.execute(StatementText.of(new CreateSequence(name, false, options)));
            return answer(201, made, json);
        } catch (SQLException e) {
            if (!SqlState.DUPLICATE_TABLE.equals(e.getSQLState())) {
                throw e;
            }
        }
        SequenceDescription there = SequenceQueries.look(connection, name);
        String other = difference(options, there);
        if (other != null) {
            throw new SQLException(
                    there.name() + " already exists with " + other, SqlState.DUPLICATE_TABLE);
        }
        return answer(200, there, json);
    }

    private static HttpReply answer(int status, SequenceDescription sequence, Json json) {
        byte[] body = (json.object(sequence::writeFields) + "\n").getBytes(StandardCharsets.UTF_8);
        return new HttpReply(status, HttpReply.JSON, body, Map.of());
    }

    private static SequenceOptions options(Parameters parameters) throws SQLException {
        return new SequenceOptions(
                type(parameters.text("type")),
                parameters.number("start"),
                parameters.number("increment"),
                bound(parameters.number("minvalue")),
                bound(parameters.number("maxvalue")),
                parameters.flag("cycle"),
                parameters.number("cache"),
                null);
    }

    private static @Nullable DataType type(@Nullable String text) throws SQLException {
        DataType type = text == null ? null : DataType.ofSqlName(text);
        if (text != null && type == null) {
            throw Parameters.invalid(
                    "type must be smallint, integer or bigint, not \"" + text + '"');
        }
        return type;
    }

    private static @Nullable Bound bound(@Nullable Long value) {
        return value == null ? null : new Bound(value);
    }

    /** The first option that was said and is otherwise there; null if there is none. */
    private static @Nullable String difference(SequenceOptions said, SequenceDescription there) {
        DataType type = said.dataType();
        Bound min = said.minValue();
        Bound max = said.maxValue();
        return Stream.of(
                        new Option("type", type == null ? null : type.sqlName(), there.type()),
                        new Option("start", said.start(), there.start()),
                        new Option("increment", said.increment(), there.increment()),
                        new Option("minvalue", min == null ? null : min.value(), there.minValue()),
                        new Option("maxvalue", max == null ? null : max.value(), there.maxValue()),
                        new Option("cycle", said.cycle(), there.cycle()),
                        new Option("cache", said.cache(), there.cache()))
                .filter(option -> option.said() != null && !option.said().equals(option.there()))
                .map(option -> option.name() + " " + option.there())
                .findFirst()
                .orElse(null);
    }

    private record Option(String name, @Nullable Object said, Object there) {}
}
