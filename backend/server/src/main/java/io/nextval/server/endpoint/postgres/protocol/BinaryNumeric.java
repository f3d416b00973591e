package io.nextval.server.endpoint.postgres.protocol;

import io.netty.buffer.ByteBuf;
import io.nextval.sql.error.SqlState;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * PostgreSQL's binary form of {@code numeric}: digits in base 10,000, how many of them are before
 * the point, the sign, and how many decimal places are shown. Stateless.
 */
final class BinaryNumeric {
    private static final int NEGATIVE = 0x4000;
    private static final int BASE_DIGITS = 4;
    private static final BigInteger BASE = BigInteger.valueOf(10_000);

    /** Far more than any number here needs; a longer parameter is a mistake or an attack. */
    private static final int GROUPS_MAX = 512;

    private BinaryNumeric() {}

    static void write(ByteBuf out, BigDecimal value) {
        int scale = Math.max(0, value.scale());
        int groupsBehind = (scale + BASE_DIGITS - 1) / BASE_DIGITS;
        BigInteger rest = value.abs().setScale(groupsBehind * BASE_DIGITS).unscaledValue();
        Deque<Integer> groups = new ArrayDeque<>();
        while (rest.signum() > 0) {
            BigInteger[] parts = rest.divideAndRemainder(BASE);
            groups.addFirst(parts[1].intValue());
            rest = parts[0];
        }
        out.writeShort(groups.size());
        out.writeShort(groups.isEmpty() ? 0 : groups.size() - groupsBehind - 1);
        out.writeShort(value.signum() < 0 ? NEGATIVE : 0);
        out.writeShort(scale);
        groups.forEach(out::writeShort);
    }

    /**
     * Decodes a value.
     *
     * @throws SQLException 22P03 if it is malformed, or not a finite number
     */
    static BigDecimal read(ByteBuffer in) throws SQLException {
        try {
            int count = in.getShort();
            int weight = in.getShort();
            int sign = in.getShort() & 0xffff;
            int scale = in.getShort() & 0xffff;
            if (count < 0
                    || count > GROUPS_MAX
                    || Math.abs(weight) > GROUPS_MAX
                    || scale > GROUPS_MAX * BASE_DIGITS
                    || in.remaining() != count * Short.BYTES
                    || (sign != 0 && sign != NEGATIVE)) {
                throw malformed();
            }
            BigInteger digits = BigInteger.ZERO;
            for (int i = 0; i < count; i++) {
                digits = digits.multiply(BASE).add(BigInteger.valueOf(in.getShort()));
            }
            BigDecimal value =
                    new BigDecimal(digits, (count - weight - 1) * BASE_DIGITS)
                            .setScale(scale, java.math.RoundingMode.HALF_UP);
            return sign == NEGATIVE ? value.negate() : value;
        } catch (BufferUnderflowException e) {
            throw malformed();
        }
    }

    private static SQLException malformed() {
        return new SQLException("invalid external \"numeric\" value", SqlState.INVALID_BINARY);
    }
}
