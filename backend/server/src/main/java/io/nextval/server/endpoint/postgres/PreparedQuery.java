package io.nextval.server.endpoint.postgres;

import io.nextval.client.calls.PreparedProgram;
import io.nextval.server.endpoint.postgres.protocol.ProtocolErrors;
import io.nextval.server.endpoint.postgres.protocol.ValueType;
import io.nextval.sql.error.SqlState;
import io.nextval.wire.Program;
import io.nextval.wire.program.ColumnSource;
import io.nextval.wire.program.ProgramColumn;
import io.nextval.wire.program.ResultColumn;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;

/**
 * A named or unnamed prepared statement of the PostgreSQL protocol. Immutable.
 *
 * @param text null for the empty statement
 * @param types the parameters' type OIDs, as the client gave them or else inferred
 * @param tag the CommandComplete tag, without a row count
 * @param columns null if the statement returns no rows or belongs to a simple query
 * @param command null unless the statement is PREPARE, EXECUTE or DEALLOCATE
 */
@SuppressWarnings("ArrayRecordComponent") // never compared or modified
record PreparedQuery(
        @Nullable SqlText text,
        int[] types,
        String tag,
        @Nullable List<ResultColumn> columns,
        @Nullable PreparedCommand command) {

    /** The protocol counts parameters in 16 bits. */
    private static final int PARAMETERS_MAX = 0xffff;

    private static final Set<String> TRANSACTION_ENDS = Set.of("COMMIT", "ROLLBACK", "ROLLBACK TO");

    /** Returns an uncompiled statement: the empty one, a command, or part of a simple query. */
    static PreparedQuery uncompiled(
            @Nullable SqlText text, int[] types, @Nullable PreparedCommand command) {
        return new PreparedQuery(text, types, "", null, command);
    }

    /**
     * Infers the types that the client left open.
     *
     * @param compiled the plan, with values for the parameters that determine its columns
     * @throws SQLException 42P02 or 42P18 if the numbers of the parameters have a gap
     */
    static PreparedQuery of(SqlText text, int[] given, PreparedProgram compiled)
            throws SQLException {
        Program program = compiled.program();
        int[] types = Arrays.copyOf(given, parameterCount(text, given));
        for (int i = 0; i < text.parameters().size(); i++) {
            int parameter = text.parameters().get(i) - 1;
            if (parameter < types.length && isOpen(types[parameter])) {
                List<String> inferred = program.parameterTypes();
                types[parameter] =
                        ValueType.ofParameter(i < inferred.size() ? inferred.get(i) : "text").oid();
            }
        }
        for (int i = 0; i < types.length; i++) {
            if (isOpen(types[i])) {
                throw ProtocolErrors.of(
                        SqlState.INDETERMINATE_DATATYPE,
                        "could not determine data type of parameter $" + (i + 1),
                        "number the parameters from $1 without a gap",
                        0);
            }
        }
        if (types.length > PARAMETERS_MAX) {
            throw noParameter(types.length);
        }
        return new PreparedQuery(
                text,
                types,
                program.tag(),
                compiled.givesRows() ? columns(text, types, compiled) : null,
                null);
    }

    /** Stops at a count that must have a gap, so that {@code $999999999} allocates nothing. */
    private static int parameterCount(SqlText text, int[] given) throws SQLException {
        if (text.parameters().contains(0)) {
            throw noParameter(0);
        }
        int withGap = given.length + text.parameters().size() + 1;
        return Math.max(given.length, Math.min(text.parameterCount(), withGap));
    }

    private static boolean isOpen(int type) {
        return type == 0 || type == ValueType.UNKNOWN.oid();
    }

    /** A column that is a bare parameter has that parameter's type. */
    private static List<ResultColumn> columns(SqlText text, int[] types, PreparedProgram compiled) {
        List<ResultColumn> columns = new ArrayList<>(compiled.columns());
        for (int i = 0; i < columns.size(); i++) {
            ProgramColumn column = compiled.program().columns().get(i);
            if (column.typeName().equals(ProgramColumn.UNTYPED)
                    && column.source() instanceof ColumnSource.Argument argument) {
                ValueType type =
                        ValueType.of(types[text.parameters().get(argument.parameter() - 1) - 1]);
                String name = type == null ? "text" : type.plainName();
                columns.set(i, new ResultColumn(column.label(), name));
            }
        }
        return columns;
    }

    static SQLException noParameter(int number) {
        return ProtocolErrors.of(SqlState.UNDEFINED_PARAMETER, "there is no parameter $" + number);
    }

    /** Whether a failed transaction accepts a statement with this tag. */
    static boolean endsTransaction(String tag) {
        return TRANSACTION_ENDS.contains(tag);
    }

    /** Returns the size that counts toward the connection's limit on prepared statements. */
    int size() {
        return 256 + (text == null ? 0 : text.sql().length());
    }

    /** Estimates the heap usage. */
    long bytes() {
        // A parsed command has objects for each item of its list, which may be two characters.
        long bytes = (command == null ? 1L : 64L) * size() + 4L * types.length;
        return bytes
                + (text == null ? 0 : 20L * text.parameters().size())
                + (columns == null ? 0 : 64L * columns.size());
    }
}
