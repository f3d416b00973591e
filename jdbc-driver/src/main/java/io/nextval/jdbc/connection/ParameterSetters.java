package io.nextval.jdbc.connection;

import io.nextval.jdbc.values.Arguments;
import io.nextval.jdbc.values.Errors;
import io.nextval.jdbc.values.Parameters;
import io.nextval.jdbc.values.TextStreams;

import org.jspecify.annotations.Nullable;

import java.io.InputStream;
import java.io.Reader;
import java.math.BigDecimal;
import java.net.URL;
import java.sql.Array;
import java.sql.Blob;
import java.sql.Clob;
import java.sql.Date;
import java.sql.NClob;
import java.sql.PreparedStatement;
import java.sql.Ref;
import java.sql.RowId;
import java.sql.SQLException;
import java.sql.SQLType;
import java.sql.SQLXML;
import java.sql.Time;
import java.sql.Timestamp;
import java.sql.Types;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.Calendar;

/**
 * The setters of a prepared statement. The supported ones call {@link #set}; those for types that
 * no statement of the dialect takes come last, and refuse with 0AX00.
 */
abstract class ParameterSetters extends StatementBase implements PreparedStatement {
    ParameterSetters(NextvalConnection connection) {
        super(connection);
    }

    /** A value as {@link Parameters} gives it. */
    abstract void set(int index, @Nullable Object value) throws SQLException;

    /** Whether the server takes the parameter as a date, which has no time zone. */
    abstract boolean isDate(int index) throws SQLException;

    /** Sets a date as its text if the parameter is one; any other parameter needs its midnight. */
    private boolean setIfDate(int index, @Nullable Object value) throws SQLException {
        Object day =
                value instanceof LocalDateTime time && time.toLocalTime().equals(LocalTime.MIDNIGHT)
                        ? time.toLocalDate()
                        : value;
        boolean date = (day instanceof LocalDate || day instanceof Date) && isDate(index);
        if (date) {
            set(index, String.valueOf(day));
        }
        return date;
    }

    @Override
    public void setLong(int index, long value) throws SQLException {
        set(index, value);
    }

    @Override
    public void setInt(int index, int value) throws SQLException {
        set(index, (long) value);
    }

    @Override
    public void setShort(int index, short value) throws SQLException {
        set(index, (long) value);
    }

    @Override
    public void setByte(int index, byte value) throws SQLException {
        set(index, (long) value);
    }

    @Override
    public void setBoolean(int index, boolean value) throws SQLException {
        set(index, value);
    }

    @Override
    public void setDouble(int index, double value) throws SQLException {
        set(index, value);
    }

    @Override
    public void setFloat(int index, float value) throws SQLException {
        setObject(index, value);
    }

    @Override
    public void setString(int index, @Nullable String value) throws SQLException {
        set(index, value);
    }

    @Override
    public void setNString(int index, @Nullable String value) throws SQLException {
        set(index, value);
    }

    @Override
    public void setBytes(int index, byte @Nullable [] value) throws SQLException {
        setObject(index, value);
    }

    @Override
    public void setBigDecimal(int index, @Nullable BigDecimal value) throws SQLException {
        setObject(index, value);
    }

    @Override
    public void setTimestamp(int index, @Nullable Timestamp value) throws SQLException {
        setObject(index, value);
    }

    /** A Timestamp is a point in time, so the calendar's zone is irrelevant. */
    @Override
    public void setTimestamp(int index, @Nullable Timestamp value, @Nullable Calendar calendar)
            throws SQLException {
        setObject(index, value);
    }

    /** The beginning of the day in the session's zone. */
    @Override
    public void setDate(int index, @Nullable Date value) throws SQLException {
        setObject(index, value);
    }

    /** The beginning of the day in the calendar's zone. */
    @Override
    public void setDate(int index, @Nullable Date value, @Nullable Calendar calendar)
            throws SQLException {
        ZoneId zone = calendar == null ? zone() : calendar.getTimeZone().toZoneId();
        if (!setIfDate(index, value)) {
            set(index, value == null ? null : Parameters.of(value, zone));
        }
    }

    @Override
    public void setCharacterStream(int index, @Nullable Reader value) throws SQLException {
        set(index, value == null ? null : TextStreams.read(value, TextStreams.ANY_LENGTH));
    }

    @Override
    public void setCharacterStream(int index, @Nullable Reader value, int length)
            throws SQLException {
        setCharacterStream(index, value, (long) length);
    }

    @Override
    public void setCharacterStream(int index, @Nullable Reader value, long length)
            throws SQLException {
        long unused = Arguments.notNegative(length, "length");
        set(index, value == null ? null : TextStreams.read(value, length));
    }

    @Override
    public void setNCharacterStream(int index, @Nullable Reader value) throws SQLException {
        setCharacterStream(index, value);
    }

    @Override
    public void setNCharacterStream(int index, @Nullable Reader value, long length)
            throws SQLException {
        setCharacterStream(index, value, length);
    }

    @Override
    public void setNull(int index, int type) throws SQLException {
        set(index, null);
    }

    @Override
    public void setNull(int index, int type, @Nullable String typeName) throws SQLException {
        set(index, null);
    }

    @Override
    public void setObject(int index, @Nullable Object value) throws SQLException {
        if (!setIfDate(index, value)) {
            set(index, value == null ? null : Parameters.of(value, zone()));
        }
    }

    /** The value as one of a type of {@link java.sql.Types}. */
    @Override
    public void setObject(int index, @Nullable Object value, int type) throws SQLException {
        setTyped(index, value, type, -1);
    }

    /** The scale counts for numeric types, which round half up. */
    @Override
    public void setObject(int index, @Nullable Object value, int type, int scale)
            throws SQLException {
        long unused = Arguments.notNegative(scale, "scale or length");
        setTyped(index, value, type, scale);
    }

    @Override
    public void setObject(int index, @Nullable Object value, @Nullable SQLType type)
            throws SQLException {
        setObject(index, value, number(type));
    }

    @Override
    public void setObject(int index, @Nullable Object value, @Nullable SQLType type, int scale)
            throws SQLException {
        setObject(index, value, number(type), scale);
    }

    private void setTyped(int index, @Nullable Object value, int type, int scale)
            throws SQLException {
        if (value instanceof String && type == Types.DATE && isDate(index)) {
            set(index, value);
        } else if (!setIfDate(index, value)) {
            set(index, value == null ? null : Parameters.of(value, type, scale, zone()));
        }
    }

    private static int number(@Nullable SQLType type) throws SQLException {
        Integer number = type == null ? null : type.getVendorTypeNumber();
        if (number == null) {
            throw Errors.missing("the type of the parameter");
        }
        return number;
    }

    @Override
    public void setArray(int index, Array value) throws SQLException {
        throw Errors.unsupported("PreparedStatement.setArray");
    }

    @Override
    public void setAsciiStream(int index, InputStream value, int length) throws SQLException {
        throw Errors.unsupported("PreparedStatement.setAsciiStream");
    }

    @Override
    public void setAsciiStream(int index, InputStream value, long length) throws SQLException {
        throw Errors.unsupported("PreparedStatement.setAsciiStream");
    }

    @Override
    public void setAsciiStream(int index, InputStream value) throws SQLException {
        throw Errors.unsupported("PreparedStatement.setAsciiStream");
    }

    @Override
    public void setBinaryStream(int index, InputStream value, int length) throws SQLException {
        throw Errors.unsupported("PreparedStatement.setBinaryStream");
    }

    @Override
    public void setBinaryStream(int index, InputStream value, long length) throws SQLException {
        throw Errors.unsupported("PreparedStatement.setBinaryStream");
    }

    @Override
    public void setBinaryStream(int index, InputStream value) throws SQLException {
        throw Errors.unsupported("PreparedStatement.setBinaryStream");
    }

    @Override
    public void setBlob(int index, InputStream value, long length) throws SQLException {
        throw Errors.unsupported("PreparedStatement.setBlob");
    }

    @Override
    public void setBlob(int index, InputStream value) throws SQLException {
        throw Errors.unsupported("PreparedStatement.setBlob");
    }

    @Override
    public void setBlob(int index, Blob value) throws SQLException {
        throw Errors.unsupported("PreparedStatement.setBlob");
    }

    @Override
    public void setClob(int index, Reader value, long length) throws SQLException {
        throw Errors.unsupported("PreparedStatement.setClob");
    }

    @Override
    public void setClob(int index, Reader value) throws SQLException {
        throw Errors.unsupported("PreparedStatement.setClob");
    }

    @Override
    public void setClob(int index, Clob value) throws SQLException {
        throw Errors.unsupported("PreparedStatement.setClob");
    }

    @Override
    public void setNClob(int index, Reader value, long length) throws SQLException {
        throw Errors.unsupported("PreparedStatement.setNClob");
    }

    @Override
    public void setNClob(int index, Reader value) throws SQLException {
        throw Errors.unsupported("PreparedStatement.setNClob");
    }

    @Override
    public void setNClob(int index, NClob value) throws SQLException {
        throw Errors.unsupported("PreparedStatement.setNClob");
    }

    @Override
    public void setRef(int index, Ref value) throws SQLException {
        throw Errors.unsupported("PreparedStatement.setRef");
    }

    @Override
    public void setRowId(int index, RowId value) throws SQLException {
        throw Errors.unsupported("PreparedStatement.setRowId");
    }

    @Override
    public void setSQLXML(int index, SQLXML value) throws SQLException {
        throw Errors.unsupported("PreparedStatement.setSQLXML");
    }

    @Override
    public void setTime(int index, Time value, Calendar calendar) throws SQLException {
        throw Errors.unsupported("PreparedStatement.setTime");
    }

    @Override
    public void setTime(int index, Time value) throws SQLException {
        throw Errors.unsupported("PreparedStatement.setTime");
    }

    @Override
    public void setURL(int index, URL value) throws SQLException {
        throw Errors.unsupported("PreparedStatement.setURL");
    }

    @Override
    @Deprecated
    public void setUnicodeStream(int index, InputStream value, int length) throws SQLException {
        throw Errors.unsupported("PreparedStatement.setUnicodeStream");
    }
}
