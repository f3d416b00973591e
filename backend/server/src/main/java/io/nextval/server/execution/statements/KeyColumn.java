package io.nextval.server.execution.statements;

import io.nextval.server.endpoint.binary.ClientInfo;
import io.nextval.server.endpoint.binary.Replies;
import io.nextval.server.execution.errors.FailureFrames;
import io.nextval.server.monitoring.instruments.EntryTimes;
import io.nextval.sql.DataType;
import io.nextval.sql.SqlException;
import io.nextval.sql.SqlState;
import io.nextval.sql.statement.Expression;
import io.nextval.sql.statement.SelectItem;
import io.nextval.wire.Failure;
import io.nextval.wire.Frame;
import io.nextval.wire.Granted;
import io.nextval.wire.Notice;
import io.nextval.wire.Redirect;
import io.nextval.wire.RedirectReason;
import io.nextval.wire.Result;
import io.nextval.wire.Retry;
import io.nextval.wire.program.ResultColumn;

import java.math.BigDecimal;
import java.util.List;

/**
 * How the number of a key is shown: as a row of one column, perhaps with a cast. Immutable.
 *
 * @param type as {@code int8}
 */
record KeyColumn(String label, String type) {

    static KeyColumn of(SelectItem item) throws SqlException {
        if (!(item.expression() instanceof Expression.Cast cast)) {
            return new KeyColumn(item.label(), "int8");
        } else if (cast.operand() instanceof Expression.NumberFor) {
            return new KeyColumn(item.label(), cast.typeName());
        }
        throw SelectPlanner.castOfCast();
    }

    /** The way back for the answer of a group, which knows numbers and no rows. */
    Replies on(Replies replies) {
        return new Replies() {
            @Override
            public void reply(int requestId, Frame frame) {
                replies.reply(requestId, shown(frame));
            }

            @Override
            public void inEntry(EntryTimes entry) {
                replies.inEntry(entry);
            }

            @Override
            public ClientInfo client() {
                return replies.client();
            }
        };
    }

    private Frame shown(Frame frame) {
        if (frame instanceof Granted granted) {
            return row(granted.first(), List.of());
        } else if (frame instanceof Result warned
                && warned.rows().get(0).get(0) instanceof Long number) {
            return row(number, warned.notices());
        }
        if (frame instanceof Failure failure && failure.retry() == Retry.UNKNOWN) {
            return new Failure(
                    SqlState.CANNOT_CONNECT_NOW,
                    Retry.SAFE,
                    failure.message(),
                    "",
                    "Ask again with the same key: it gets the same number.",
                    0);
        }
        return frame instanceof Redirect redirect && redirect.reason() == RedirectReason.MOVED
                ? new Redirect(RedirectReason.NOT_READY, redirect.group(), "")
                : frame;
    }

    private Frame row(long number, List<Notice> notices) {
        Object value =
                switch (type) {
                    case "text" -> String.valueOf(number);
                    case "numeric" -> BigDecimal.valueOf(number);
                    case "float8" -> (double) number;
                    default -> number;
                };
        DataType bounds =
                type.equals("int2")
                        ? DataType.SMALLINT
                        : type.equals("int4") ? DataType.INTEGER : DataType.BIGINT;
        if (number < bounds.min() || number > bounds.max()) {
            return FailureFrames.of(
                    SqlState.NUMBER_OUT_OF_RANGE, bounds.sqlName() + " out of range");
        }
        return new Result(
                List.of(new ResultColumn(label, type)), List.of(List.of(value)), -1, notices);
    }
}
