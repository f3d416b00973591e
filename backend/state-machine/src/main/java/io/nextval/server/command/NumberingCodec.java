package io.nextval.server.command;

import io.nextval.rules.Per;
import io.nextval.server.command.value.CommandFormatException;
import io.nextval.server.command.value.Texts;
import io.nextval.sql.model.CodeFormat;
import io.nextval.sql.model.Days;
import io.nextval.sql.model.Numbering;
import io.nextval.sql.model.NumberingOptions;
import io.nextval.sql.model.Secret;
import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Encodes and decodes series, periods and formats for log entries and snapshots. Stateless. */
final class NumberingCodec {
    private static final List<Per> PERIODS = List.of(Per.values());

    /** A flag in the first byte: the clauses that came after release 0.2.0 follow the others. */
    private static final int LATER_CLAUSES = 4;

    private NumberingCodec() {}

    /** Writes the options that a statement specifies, or those that make up a numbering. */
    static void write(ByteWriter out, NumberingOptions options) {
        out.writeByte(code(options.series()) | (options.hasLaterClause() ? LATER_CLAUSES : 0));
        out.writeByte(options.per() == null ? 0 : 1 + PERIODS.indexOf(options.per()));
        out.writeByte(options.startMonth());
        CommandFields.writeOptional(out, options.zone());
        CommandFields.writeOptional(out, options.format());
        if (options.hasLaterClause()) {
            out.writeByte(options.startDay());
            out.writeUnsigned(options.changes().size());
            for (Numbering.Change change : options.changes()) {
                out.writeUnsigned(change.from());
                out.writeText(change.format());
            }
            out.writeText(options.secret().hex());
            out.writeText(options.spareSecret().hex());
            out.writeByte(code(options.datesInOrder()));
        }
    }

    private static int code(@Nullable Boolean option) {
        return option == null ? 0 : option ? 1 : 2;
    }

    private static @Nullable Boolean option(int code) {
        return code == 0 ? null : (Boolean) (code == 1);
    }

    static NumberingOptions readOptions(ByteReader in) {
        int first = in.readByteUpTo(LATER_CLAUSES | 2, "series option");
        int series = first & ~LATER_CLAUSES;
        int period = in.readByteUpTo(PERIODS.size(), "period");
        Per per = period == 0 ? null : PERIODS.get(period - 1);
        int month = in.readByteUpTo(per == Per.YEAR ? 12 : 1, "starting month");
        NumberingOptions options =
                new NumberingOptions(
                        option(series),
                        per,
                        month,
                        CommandFields.readOptional(in, Numbering.ZONE_BYTES_MAX, "time zone"),
                        CommandFields.readOptional(in, CodeFormat.BYTES_MAX, "format"));
        in.require(month >= 1 && series <= 2, "impossible numbering options,");
        options = first == series ? options : readLaterClauses(in, options);
        in.require(
                !options.isNone() && options.hasLaterClause() == (first != series),
                "impossible numbering options,");
        return options;
    }

    private static NumberingOptions readLaterClauses(ByteReader in, NumberingOptions others) {
        int day =
                in.readByteUpTo(
                        others.per() == Per.YEAR ? Days.inEveryYear(others.startMonth()) : 1,
                        "starting day");
        in.require(day >= 1, "an impossible starting day,");
        List<Numbering.Change> changes = new ArrayList<>();
        int before = Days.MIN - 1;
        for (int left = in.readCount(Numbering.CHANGES_MAX, 2, "later formats"); left > 0; left--) {
            int from = (int) in.readUpTo(Days.MAX, "date of a format");
            in.require(from > before, "a format out of order,");
            changes.add(new Numbering.Change(from, in.readText(CodeFormat.BYTES_MAX, "format")));
            before = from;
        }
        return new NumberingOptions(
                others.series(),
                others.per(),
                others.startMonth(),
                day,
                others.zone(),
                others.format(),
                changes,
                readSecret(in),
                readSecret(in),
                option(in.readByteUpTo(2, "order of dates")));
    }

    private static Secret readSecret(ByteReader in) {
        String hex = in.readText(Secret.DIGITS_MAX, "secret");
        in.require(hex.isEmpty() || Secret.isValid(hex), "an impossible secret,");
        return new Secret(hex);
    }

    static Numbering read(ByteReader in) {
        NumberingOptions options = readOptions(in);
        Numbering numbering = options.applyTo(Numbering.NONE);
        in.require(
                options.equals(NumberingOptions.of(numbering)),
                "an explicitly encoded default value,");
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
        options.changes()
                .forEach(change -> Texts.check("FORMAT", change.format(), CodeFormat.BYTES_MAX));
        if (options.changes().size() > Numbering.CHANGES_MAX) {
            throw new CommandFormatException(
                    "a sequence has at most " + Numbering.CHANGES_MAX + " later formats");
        }
    }
}
