package io.nextval.server.endpoint.postgres;

import io.nextval.jdbc.connection.NextvalPreparedStatement;
import io.nextval.jdbc.results.NextvalResultSet;
import io.nextval.server.endpoint.postgres.protocol.BackendWriter;
import io.nextval.server.endpoint.postgres.protocol.FrontendMessage;
import io.nextval.server.endpoint.postgres.protocol.ProtocolErrors;
import io.nextval.server.endpoint.postgres.protocol.ValueType;
import io.nextval.sql.error.SqlState;
import io.nextval.wire.Program;
import io.nextval.wire.program.NameArgument;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;

/** A statement with its parameters, and once it runs the rows that the client has not fetched. */
final class Portal {
    final PreparedQuery statement;
    final short[] formats;

    /** For each {@code ?} of the text. */
    final List<@Nullable Object> values;

    /** The remaining rows; null before the start and after the end. */
    @Nullable NextvalResultSet rows;

    /** The statement that runs this portal, until its last row is fetched. */
    @Nullable NextvalPreparedStatement open;

    /** The rows of a query, which are all in memory; null for numbers, which are made on demand. */
    private @Nullable Queue<List<@Nullable Object>> held;

    private long heldBytes;

    /**
     * Only such a portal can end a failed transaction. PostgreSQL also spares one from before a
     * savepoint.
     */
    boolean boundAfterFailure;

    /** Whether it has run. */
    boolean done;

    /** Whether it has run to its end without an error. */
    boolean completed;

    private Portal(PreparedQuery statement, List<@Nullable Object> values, short[] formats) {
        this.statement = statement;
        this.values = values;
        this.formats = formats;
    }

    /** A statement of a simple query, which has no parameters and returns text. */
    static Portal of(SqlText text, @Nullable PreparedCommand command) {
        return new Portal(
                PreparedQuery.uncompiled(text, new int[0], command), List.of(), new short[0]);
    }

    /** Creates a portal from the values of {@code $1}, {@code $2} and so on. */
    static Portal of(PreparedQuery statement, List<@Nullable Object> parameters, short[] formats) {
        List<@Nullable Object> values = new ArrayList<>();
        SqlText text = statement.text();
        if (text != null && statement.command() == null) {
            text.parameters().forEach(number -> values.add(parameters.get(number - 1)));
        }
        return new Portal(statement, values, formats);
    }

    /** The type that the client has declared for one of the {@link #values}. */
    int typeOf(int index) {
        return statement
                .types()[Objects.requireNonNull(statement.text()).parameters().get(index) - 1];
    }

    /** Checks that Bind has a value for each parameter, and a format for none, all or each. */
    static void checkCounts(PreparedQuery statement, FrontendMessage.Bind bind)
            throws SQLException {
        int count = bind.parameters().size();
        int formats = bind.parameterFormats().length;
        if (formats > 1 && formats != count) {
            throw ProtocolErrors.of(
                    SqlState.PROTOCOL_VIOLATION,
                    "bind message has "
                            + formats
                            + " parameter formats but "
                            + count
                            + " parameters");
        } else if (count != statement.types().length) {
            throw ProtocolErrors.of(
                    SqlState.PROTOCOL_VIOLATION,
                    "bind message supplies "
                            + count
                            + " parameters, but the prepared statement requires "
                            + statement.types().length);
        }
    }

    /** Decodes the parameters of a Bind whose counts are right. */
    static List<@Nullable Object> parameters(
            PreparedQuery statement, FrontendMessage.Bind bind, ZoneId zone) throws SQLException {
        List<@Nullable Object> values = new ArrayList<>();
        for (int i = 0; i < statement.types().length; i++) {
            byte[] bytes = bind.parameters().get(i);
            boolean binary = isBinary(bind.parameterFormats(), i);
            values.add(
                    bytes == null
                            ? null
                            : ValueType.read(bytes, statement.types()[i], binary, zone));
        }
        return values;
    }

    static boolean isBinary(short[] formats, int index) throws SQLException {
        short format = BackendWriter.format(formats, index);
        if (format != 0 && format != 1) {
            throw ProtocolErrors.of(
                    SqlState.INVALID_PARAMETER_VALUE, "unsupported format code: " + format);
        }
        return format == 1;
    }

    /**
     * The names of sequences among the values.
     *
     * @param parameters which they are, from 1
     */
    List<NameArgument> names(List<Integer> parameters) throws SQLException {
        if (parameters.isEmpty()) {
            return List.of();
        }
        List<NameArgument> names = new ArrayList<>();
        for (int parameter : parameters) {
            Object name = values.get(parameter - 1);
            if (name == null) {
                throw ProtocolErrors.of(
                        SqlState.NULL_VALUE_NOT_ALLOWED,
                        "a parameter that supplies a sequence name or a LIMIT must not be null");
            }
            names.add(new NameArgument(parameter, name.toString()));
        }
        return names;
    }

    /** Returns the values as a server takes them; null if the driver must convert one. */
    @Nullable List<@Nullable Object> plainValues(Program program) {
        List<@Nullable Object> plain = new ArrayList<>(values.size());
        for (Object value : values) {
            if (value instanceof String || value instanceof Long) {
                plain.add(value);
            } else if (value instanceof LocalDate
                    && program.parameterTypes().get(plain.size()).equals("date")) {
                plain.add(value.toString());
            } else {
                return null;
            }
        }
        return plain;
    }

    /** Counts the rows of a query in the session's memory until {@link #end}. */
    void hold(NextvalResultSet result, SessionMemory memory) throws SQLException {
        Queue<List<@Nullable Object>> all = new ArrayDeque<>();
        long bytes = 0;
        while (result.next()) {
            List<@Nullable Object> cells = result.cells();
            all.add(cells);
            bytes += SessionMemory.bytesOf(cells);
        }
        memory.takeRows(bytes);
        held = all;
        heldBytes = bytes;
    }

    /** Returns the next row, or null after the last. */
    @Nullable List<@Nullable Object> next(NextvalResultSet result) throws SQLException {
        if (held != null) {
            return held.poll();
        }
        return result.next() ? result.cells() : null;
    }

    /** Releases the rows, and of the statement that the connection would otherwise keep. */
    void end(SessionMemory memory) {
        memory.giveRows(heldBytes);
        heldBytes = 0;
        held = null;
        rows = null;
        NextvalPreparedStatement statement = open;
        open = null;
        if (statement != null) {
            statement.close();
        }
    }
}
