package io.nextval.server.execution.statements;

import io.nextval.jdbc.values.Casts;
import io.nextval.server.endpoint.binary.ClientInfo;
import io.nextval.server.endpoint.binary.Replies;
import io.nextval.server.execution.errors.FailureFrames;
import io.nextval.server.monitoring.instruments.EntryTimes;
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
import java.sql.SQLException;
import java.time.ZoneOffset;
import java.util.List;

/**
 * The result column of {@code number_for}, with its optional cast. Immutable.
 *
 * @param type short type name, such as {@code int8}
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

    /** Wraps the replies so that the number in a group's response becomes a one-row result. */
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
        return retriable(frame);
    }

    /** Tells the driver that it may repeat a call with a key, whatever became of this attempt. */
    static Frame retriable(Frame frame) {
        if (frame instanceof Failure failure && failure.retry() == Retry.UNKNOWN) {
            return new Failure(
                    SqlState.CANNOT_CONNECT_NOW,
                    Retry.SAFE,
                    failure.message(),
                    "",
                    "Retry with the same idempotency key, which returns the same number.",
                    0);
        }
        return frame instanceof Redirect redirect && redirect.reason() == RedirectReason.MOVED
                ? new Redirect(RedirectReason.NOT_READY, redirect.group(), "")
                : frame;
    }

    private Frame row(long number, List<Notice> notices) {
        Object value;
        try {
            value = Casts.to(number, type, ZoneOffset.UTC);
        } catch (SQLException e) {
            return FailureFrames.of(e.getSQLState(), String.valueOf(e.getMessage()));
        }
        return new Result(
                List.of(new ResultColumn(label, type)), List.of(List.of(value)), -1, notices);
    }
}
