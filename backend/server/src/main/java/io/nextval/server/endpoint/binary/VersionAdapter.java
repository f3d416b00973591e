package io.nextval.server.endpoint.binary;

import io.nextval.wire.Execute;
import io.nextval.wire.Frame;
import io.nextval.wire.FrameType;
import io.nextval.wire.Granted;
import io.nextval.wire.InOrder;
import io.nextval.wire.NumberFor;
import io.nextval.wire.Program;
import io.nextval.wire.Reserved;
import io.nextval.wire.Result;
import io.nextval.wire.program.ColumnSource;
import io.nextval.wire.program.ProgramColumn;

import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;

/**
 * Adapts frames to older protocol versions. Version 1 has fewer frames and value types, and gets
 * the newer types as strings. Versions 1 and 2 have no blocks, and get their values as grants.
 * Versions 1 to 4 have no time zone and no NumberFor. Stateless.
 */
final class VersionAdapter {
    /** The first version with compiled plans, SetValue and all value types. */
    private static final int PROGRAMS = 2;

    /** The first version with logins and blocks. */
    static final int LOGIN = 3;

    private static final DateTimeFormatter TIMESTAMP =
            DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss.SSSSSSx").withZone(ZoneOffset.UTC);

    private VersionAdapter() {}

    /** Returns true if a client of this version may send the frame. */
    static boolean supports(int version, Frame request) {
        if (request instanceof Execute execute && execute.hasTimeZone()) {
            return version >= Execute.TIME_ZONE_VERSION;
        }
        if (request instanceof InOrder) {
            return version >= InOrder.VERSION;
        }
        if (request instanceof NumberFor) {
            return version >= NumberFor.VERSION;
        }
        if (version >= LOGIN) {
            return true;
        }
        return request.type() <= (version >= PROGRAMS ? FrameType.COMPILE : FrameType.PING);
    }

    /** Converts a reply to a form that a client of this version can decode. */
    static Frame downgrade(int version, Frame reply) {
        if (version < LOGIN && reply instanceof Reserved block) {
            return new Granted(
                    block.sequenceId(), block.first(), block.count(), block.increment(), null);
        }
        if (version < NumberFor.VERSION && reply instanceof Program program) {
            return withoutKeySource(program);
        }
        if (version < PROGRAMS && reply instanceof Result result) {
            List<List<@Nullable Object>> rows = new ArrayList<>(result.rows().size());
            for (List<@Nullable Object> row : result.rows()) {
                rows.add(texts(row));
            }
            return new Result(result.columns(), rows, result.updateCount(), result.notices());
        }
        return reply;
    }

    private static Program withoutKeySource(Program program) {
        List<ProgramColumn> columns = new ArrayList<>();
        for (ProgramColumn column : program.columns()) {
            columns.add(
                    column.source() instanceof ColumnSource.NumberOfKey
                            ? new ProgramColumn(
                                    column.label(), column.typeName(), new ColumnSource.Opaque())
                            : column);
        }
        return new Program(
                program.kind(),
                program.tag(),
                program.slot(),
                program.parameterTypes(),
                program.nameParameters(),
                columns,
                program.sequences(),
                program.rows(),
                program.actions(),
                program.notices());
    }

    private static List<@Nullable Object> texts(List<@Nullable Object> row) {
        List<@Nullable Object> texts = new ArrayList<>(row.size());
        for (Object value : row) {
            texts.add(text(value));
        }
        return texts;
    }

    private static @Nullable Object text(@Nullable Object value) {
        if (value instanceof BigDecimal number) {
            return number.toPlainString();
        } else if (value instanceof Double number) {
            return number.toString();
        } else if (value instanceof Instant instant) {
            return TIMESTAMP.format(instant);
        }
        return value;
    }
}
