package io.nextval.server.execution.statements.select;

import io.nextval.jdbc.values.Casts;
import io.nextval.server.endpoint.binary.Replies;
import io.nextval.server.execution.errors.FailureFrames;
import io.nextval.server.execution.expressions.ArgumentEvaluator;
import io.nextval.server.execution.expressions.ResultExpression;
import io.nextval.server.execution.statements.reply.ObservedReplies;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.error.SqlState;
import io.nextval.sql.statement.Expression;
import io.nextval.sql.statement.Select;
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

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.time.ZoneOffset;
import java.util.Collections;
import java.util.List;

/**
 * The result column of {@code number_for}, for one execution.
 *
 * @param type short type name, such as {@code int8}
 * @param around null if the column is the number, with at most a cast to {@code type}
 */
record KeyColumn(String label, String type, @Nullable ResultExpression around) {
    static KeyColumn of(Select select, ArgumentEvaluator arguments) throws SqlException {
        SelectItem item = select.items().get(0);
        String type = plainType(item.expression());
        if (type != null) {
            return new KeyColumn(item.label(), type, null);
        }
        ResultExpression around =
                new ResultExpression(item.expression(), "int8", select.parameterCount(), arguments);
        return new KeyColumn(item.label(), around.type(), around);
    }

    /** Returns the column's type, and sets the types of the parameters around the number. */
    static String type(Expression expression, String[] parameterTypes) throws SqlException {
        String type = plainType(expression);
        return type != null
                ? type
                : ResultExpression.type(expression, "int8", parameterTypes).type();
    }

    private static @Nullable String plainType(Expression expression) {
        if (expression instanceof Expression.Cast cast) {
            return cast.operand() instanceof Expression.NumberFor
                            && SelectPlanner.isPlainType(cast.typeName())
                    ? cast.typeName()
                    : null;
        }
        return expression instanceof Expression.NumberFor ? "int8" : null;
    }

    /** Wraps the replies so that the number in a group's response becomes a one-row result. */
    Replies on(Replies replies) {
        return new ObservedReplies(replies, this::shown);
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

    /**
     * Tells the driver that it may repeat a call with a key, whatever the outcome of this attempt.
     */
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
            value = around == null ? Casts.to(number, type, ZoneOffset.UTC) : around.around(number);
        } catch (SqlException e) {
            return FailureFrames.of(e);
        } catch (SQLException e) {
            return FailureFrames.of(e.getSQLState(), String.valueOf(e.getMessage()));
        }
        return new Result(
                List.of(new ResultColumn(label, type)),
                List.of(Collections.singletonList(value)),
                -1,
                notices);
    }
}
