package io.nextval.server.execution.statements.reply;

import io.nextval.server.endpoint.binary.ClientInfo;
import io.nextval.server.endpoint.binary.Replies;
import io.nextval.server.execution.errors.FailureFrames;
import io.nextval.server.instruments.EntryTimes;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.value.Refusals;
import io.nextval.server.state.value.SequenceName;
import io.nextval.sql.error.SqlState;
import io.nextval.sql.statement.AccountCall.Function;
import io.nextval.wire.Failure;
import io.nextval.wire.Frame;
import io.nextval.wire.Granted;
import io.nextval.wire.Notice;
import io.nextval.wire.Result;
import io.nextval.wire.program.ResultColumn;

import org.jspecify.annotations.Nullable;

import java.util.Collections;
import java.util.List;

/**
 * How many numbers were settled, made void or forgotten, as a row; and a notice if some were
 * before. Immutable.
 *
 * @param label of the column
 * @param asked how many numbers were named
 */
public record CountedAnswer(String label, Function function, int asked) {

    /** Wraps the replies to convert the answer. */
    public Replies on(Replies replies) {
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

    /** Of advance, the value is the sequence's last one, and NULL if it has none yet. */
    private Frame shown(Frame frame) {
        if (frame instanceof Granted granted) {
            return result(granted.first());
        }
        return frame instanceof Result done
                ? result(
                        label,
                        done.rows().isEmpty() ? null : (Long) done.rows().get(0).get(0),
                        done.notices())
                : frame;
    }

    private Result result(long count) {
        if (function == Function.FORGET || function == Function.ADVANCE || count == asked) {
            return result(label, count, List.of());
        }
        String state = function == Function.VOID ? "void" : "settled";
        String text =
                asked == 1
                        ? "the number was " + state + " already"
                        : "already settled or void: "
                                + (asked - count)
                                + " of the "
                                + asked
                                + " numbers";
        return result(label, count, List.of(new Notice(SqlState.SUCCESSFUL_COMPLETION, text)));
    }

    public static Result result(String label, @Nullable Long value, List<Notice> notices) {
        List<@Nullable Object> row = Collections.singletonList(value);
        return new Result(List.of(new ResultColumn(label, "int8")), List.of(row), -1, notices);
    }

    /** The row of a formatted number. */
    public static Result code(String code, List<Notice> notices) {
        return new Result(
                List.of(new ResultColumn("code", "text")), List.of(List.of(code)), -1, notices);
    }

    public static Failure noAccounts(SequenceName name) {
        Answer.Rejected refusal = Refusals.noAccounts(name);
        return FailureFrames.of(refusal, refusal.message());
    }
}
