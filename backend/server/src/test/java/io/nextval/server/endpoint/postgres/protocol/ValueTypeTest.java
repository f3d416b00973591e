package io.nextval.server.endpoint.postgres.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.nextval.wire.ValueText;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.math.BigDecimal;
import java.sql.SQLException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.HexFormat;
import java.util.List;

/** Values in PostgreSQL's text and binary formats. */
@Timeout(60)
final class ValueTypeTest {

    private static byte[] written(ValueType type, Object value, boolean binary)
            throws SQLException {
        ByteBuf out = Unpooled.buffer();
        type.write(out, value, binary, ZoneOffset.UTC);
        byte[] bytes = new byte[out.readInt()];
        out.readBytes(bytes);
        assertThat(out.isReadable()).isFalse();
        return bytes;
    }

    private static void roundTrip(ValueType type, Object value) throws SQLException {
        for (boolean binary : new boolean[] {false, true}) {
            assertThat(
                            ValueType.read(
                                    written(type, value, binary),
                                    type.oid(),
                                    binary,
                                    ZoneOffset.UTC))
                    .isEqualTo(value);
        }
    }

    @Test
    void readsWhatItWrites() throws SQLException {
        for (long number : new long[] {0, -1, Short.MAX_VALUE, Short.MIN_VALUE}) {
            for (ValueType type : List.of(ValueType.INT2, ValueType.INT4, ValueType.INT8)) {
                roundTrip(type, number);
            }
        }
        roundTrip(ValueType.INT8, Long.MIN_VALUE);
        roundTrip(ValueType.BOOL, true);
        roundTrip(ValueType.FLOAT8, 0.1);
        roundTrip(ValueType.TEXT, "größer");
        roundTrip(ValueType.TIMESTAMPTZ, Instant.parse("1999-12-31T23:59:59.999999Z"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"0", "1", "-1.5", "10000", "0.0001", "99999.99999", "123456789012345678901"})
    void readsNumericsThatItWrites(String number) throws SQLException {
        roundTrip(ValueType.NUMERIC, new BigDecimal(number));
    }

    /** The expected bytes are those that a PostgreSQL server sends. */
    @Test
    void writesNumericsAsPostgresDoes() throws SQLException {
        assertThat(written(ValueType.NUMERIC, new BigDecimal("-12345.678"), true))
                .isEqualTo(HexFormat.of().parseHex("0003000140000003000109291a7c"));
    }

    @Test
    void rejectsMalformedValues() {
        assertThatThrownBy(
                        () ->
                                ValueType.read(
                                        new byte[3], ValueType.INT8.oid(), true, ZoneOffset.UTC))
                .hasMessageContaining("incorrect binary data");
        assertThatThrownBy(
                        () ->
                                ValueType.read(
                                        new byte[] {'x'},
                                        ValueType.INT8.oid(),
                                        false,
                                        ZoneOffset.UTC))
                .hasMessageContaining("invalid input syntax for type bigint");
    }

    /** The bytes are those of date_send, timestamp_send and interval_send in PostgreSQL. */
    @ParameterizedTest
    @CsvSource({
        "DATE, 1999-12-31, ffffffff",
        "TIMESTAMP, 2000-01-01 00:00:01.5, 000000000016e360",
        "INTERVAL, 1 year 2 mons 3 days -00:00:01, fffffffffff0bdc0000000030000000e"
    })
    void writesAndReadsDatesInBinary(ValueType type, String text, String hex) throws SQLException {
        ByteBuf out = Unpooled.buffer();
        type.write(out, text, true, ZoneOffset.UTC);
        assertThat(ByteBufUtil.hexDump(out.skipBytes(Integer.BYTES))).isEqualTo(hex);
        Object read =
                ValueType.read(HexFormat.of().parseHex(hex), type.oid(), true, ZoneOffset.UTC);
        assertThat(ValueText.of(read, ZoneOffset.UTC)).startsWith(text);
    }
}
