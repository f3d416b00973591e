package io.nextval.server.endpoint.postgres.protocol;

import io.netty.buffer.ByteBuf;
import io.nextval.wire.IntervalValue;

import java.nio.ByteBuffer;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.temporal.ChronoUnit;

/** PostgreSQL's binary formats of dates, timestamps and intervals. Stateless. */
final class BinaryTimes {
    /** The day from which PostgreSQL counts. */
    private static final LocalDate EPOCH = LocalDate.of(2000, 1, 1);

    private BinaryTimes() {}

    /** Writes a LocalDate, a LocalDateTime or an IntervalValue. */
    static void write(ByteBuf out, Object value) {
        if (value instanceof LocalDate date) {
            out.writeInt((int) ChronoUnit.DAYS.between(EPOCH, date));
        } else if (value instanceof IntervalValue interval) {
            out.writeLong(interval.micros()).writeInt(interval.days()).writeInt(interval.months());
        } else {
            out.writeLong(ChronoUnit.MICROS.between(EPOCH.atStartOfDay(), (LocalDateTime) value));
        }
    }

    /** Returns a date as its text. */
    static String readDate(ByteBuffer in) {
        return EPOCH.plusDays(in.getInt()).toString();
    }

    /** Returns an interval as its text. */
    static String readInterval(ByteBuffer in) {
        long micros = in.getLong();
        int days = in.getInt();
        return new IntervalValue(in.getInt(), days, micros).toString();
    }
}
