package io.nextval.server.command;

import io.nextval.sql.CodeFormat;
import io.nextval.sql.Numbering;
import io.nextval.sql.NumberingOptions;
import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

import java.util.List;
import java.util.Objects;

/** Series, periods and formats in bytes, as log entries and snapshots have them. Stateless. */
final class NumberingCodec {
    private static final List<Numbering.Per> PERIODS = List.of(Numbering.Per.values());

    private NumberingCodec() {}

    /** Writes the options that a statement specifies, or those that make up a numbering. */
    static void write(ByteWriter out, NumberingOptions options) {
        Boolean series = options.series();
        out.writeByte(series == null ? 0 : series ? 1 : 2);
        out.writeByte(options.per() == null ? 0 : 1 + PERIODS.indexOf(options.per()));
        out.writeByte(options.startMonth());
        CommandFields.writeOptional(out, options.zone());
        CommandFields.writeOptional(out, options.format());
    }

    static NumberingOptions readOptions(ByteReader in) {
        int series = in.readByteUpTo(2, "series option");
        int period = in.readByteUpTo(PERIODS.size(), "period");
        Numbering.Per per = period == 0 ? null : PERIODS.get(period - 1);
        int month = in.readByteUpTo(per == Numbering.Per.YEAR ? 12 : 1, "starting month");
        NumberingOptions options =
                new NumberingOptions(
                        series == 0 ? null : (Boolean) (series == 1),
                        per,
                        month,
                        CommandFields.readOptional(in, Numbering.ZONE_BYTES_MAX, "time zone"),
                        CommandFields.readOptional(in, CodeFormat.BYTES_MAX, "format"));
        in.require(month >= 1 && !options.isNone(), "impossible numbering options,");
        return options;
    }

    static Numbering read(ByteReader in) {
        NumberingOptions options = readOptions(in);
        Numbering numbering = options.applyTo(Numbering.NONE);
        in.require(options.equals(NumberingOptions.of(numbering)), "a default that was said,");
        return numbering;
    }

    /** Refuses texts that a log entry cannot carry. */
    static void check(NumberingOptions options) {
        Texts.check(
                "TIME ZONE",
                Objects.requireNonNullElse(options.zone(), ""),
                Numbering.ZONE_BYTES_MAX);
        Texts.check(
                "FORMAT", Objects.requireNonNullElse(options.format(), ""), CodeFormat.BYTES_MAX);
    }
}
