package io.nextval.server.endpoint.postgres.protocol;

import io.netty.buffer.ByteBuf;
import io.nextval.jdbc.SqlErrorDetail;
import io.nextval.wire.program.ResultColumn;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Writes the server's messages into a buffer, whose owner sends it. Names as in PostgreSQL's
 * documentation.
 */
public final class BackendWriter {
    private static final byte[] SELECT_ONE = "SELECT 1".getBytes(StandardCharsets.US_ASCII);

    private BackendWriter() {}

    /** Starts a message, and returns the index of the length field that {@link #end} fills in. */
    private static int begin(ByteBuf out, char type) {
        out.writeByte(type);
        int start = out.writerIndex();
        out.writeInt(0);
        return start;
    }

    private static void end(ByteBuf out, int start) {
        out.setInt(start, out.writerIndex() - start);
    }

    /** Writes a message without a body. */
    public static void plain(ByteBuf out, char type) {
        out.writeByte(type);
        out.writeInt(Integer.BYTES);
    }

    /** Writes an authentication message: 0 Ok, 10 SASL, 11 SASLContinue or 12 SASLFinal. */
    public static void authentication(ByteBuf out, int code, byte[] data) {
        int start = begin(out, 'R');
        out.writeInt(code);
        out.writeBytes(data);
        end(out, start);
    }

    public static void negotiateProtocolVersion(ByteBuf out, int newest, List<String> unknown) {
        int start = begin(out, 'v');
        out.writeInt(newest);
        out.writeInt(unknown.size());
        unknown.forEach(name -> text(out, name));
        end(out, start);
    }

    public static void parameterStatus(ByteBuf out, String name, String value) {
        int start = begin(out, 'S');
        text(out, name);
        text(out, value);
        end(out, start);
    }

    public static void backendKeyData(ByteBuf out, int processId, byte[] secret) {
        int start = begin(out, 'K');
        out.writeInt(processId);
        out.writeBytes(secret);
        end(out, start);
    }

    /** The status is I (idle), T (in a transaction) or E (in one that failed). */
    public static void readyForQuery(ByteBuf out, char status) {
        out.writeByte('Z');
        out.writeInt(Integer.BYTES + 1);
        out.writeByte(status);
    }

    public static void commandComplete(ByteBuf out, String tag) {
        int start = begin(out, 'C');
        text(out, tag);
        end(out, start);
    }

    /** Writes the CommandComplete of a statement that returned one row. */
    public static void selectedOne(ByteBuf out) {
        out.writeByte('C');
        out.writeInt(Integer.BYTES + SELECT_ONE.length + 1);
        out.writeBytes(SELECT_ONE);
        out.writeByte(0);
    }

    public static void parameterDescription(ByteBuf out, int[] types) {
        int start = begin(out, 't');
        out.writeShort(types.length);
        for (int type : types) {
            out.writeInt(type);
        }
        end(out, start);
    }

    public static void rowDescription(ByteBuf out, List<ResultColumn> columns, short[] formats) {
        int start = begin(out, 'T');
        out.writeShort(columns.size());
        for (int i = 0; i < columns.size(); i++) {
            ResultColumn column = columns.get(i);
            ValueType type = ValueType.of(column.typeName());
            text(out, column.label());
            out.writeInt(0); // no table OID
            out.writeShort(0);
            out.writeInt(type.oid());
            out.writeShort(type.length());
            out.writeInt(-1);
            out.writeShort(format(formats, i));
        }
        end(out, start);
    }

    /** Returns the format at a 0-based index. The array has no entry, one for all, or one each. */
    public static short format(short[] formats, int index) {
        int at = formats.length == 1 ? 0 : index;
        return at < formats.length ? formats[at] : 0;
    }

    /** A row of one bigint. */
    public static void dataRow(ByteBuf out, long value, boolean binary) {
        int start = begin(out, 'D');
        out.writeShort(1);
        if (binary) {
            out.writeInt(Long.BYTES);
            out.writeLong(value);
        } else {
            int length = out.writerIndex();
            out.writeInt(0);
            int written = out.writeCharSequence(Long.toString(value), StandardCharsets.US_ASCII);
            out.setInt(length, written);
        }
        end(out, start);
    }

    /** The start of a row, to be followed by its values and {@link #endRow}. */
    public static int beginRow(ByteBuf out, int columns) {
        int start = begin(out, 'D');
        out.writeShort(columns);
        return start;
    }

    public static void endRow(ByteBuf out, int start) {
        end(out, start);
    }

    public static void errorResponse(ByteBuf out, String severity, SqlErrorDetail error) {
        int start = begin(out, 'E');
        fields(
                out,
                severity,
                error.sqlState(),
                error.message(),
                error.detail(),
                error.hint(),
                error.position());
        end(out, start);
    }

    public static void noticeResponse(ByteBuf out, String sqlState, @Nullable String message) {
        int start = begin(out, 'N');
        String severity =
                sqlState.startsWith("01") || sqlState.startsWith("25") ? "WARNING" : "NOTICE";
        fields(out, severity, sqlState, message == null ? "" : message, "", "", 0);
        end(out, start);
    }

    private static void fields(
            ByteBuf out,
            String severity,
            String sqlState,
            String message,
            String detail,
            String hint,
            int position) {
        field(out, 'S', severity);
        field(out, 'V', severity);
        field(out, 'C', sqlState);
        field(out, 'M', message);
        field(out, 'D', detail);
        field(out, 'H', hint);
        field(out, 'P', position == 0 ? "" : Integer.toString(position));
        out.writeByte(0);
    }

    private static void field(ByteBuf out, char code, String value) {
        if (!value.isEmpty()) {
            out.writeByte(code);
            text(out, value);
        }
    }

    /** Writes a NUL-terminated string, replacing any NUL in it with a space. */
    private static void text(ByteBuf out, String text) {
        out.writeCharSequence(text.replace('\0', ' '), StandardCharsets.UTF_8);
        out.writeByte(0);
    }
}
