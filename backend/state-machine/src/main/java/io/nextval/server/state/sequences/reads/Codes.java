package io.nextval.server.state.sequences.reads;

import io.nextval.rules.FormatViolation;
import io.nextval.server.state.sequences.CounterRefusals;
import io.nextval.server.state.sequences.Sequence;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.value.Grid;
import io.nextval.server.state.value.NoticeText;

import org.jspecify.annotations.Nullable;

/** Answers a draw with the text of its number. Stateless; the applying thread only. */
public final class Codes {
    private Codes() {}

    /** Why the next number cannot be formatted; null if it can, or if there is none. */
    public static @Nullable Answer refusalOfNext(Sequence counter) {
        Grid ahead = counter.ahead();
        if (ahead == null || !counter.definition().numbering().mayRefuse(counter.day())) {
            return null;
        }
        Answer next = new Answer.Granted(counter.id(), ahead.origin(), 1, 0, null);
        return of(next, counter, counter.series(), counter.day()) instanceof Answer.Rejected refusal
                ? refusal
                : null;
    }

    /** Adds the text to an answer with one number; any other answer stays as it is. */
    public static Answer of(Answer answer, Sequence sequence, String series, int day) {
        NoticeText warning = answer instanceof Answer.Warned warned ? warned.warning() : null;
        Answer value = answer instanceof Answer.Warned warned ? warned.value() : answer;
        if (value instanceof Answer.Reserved reserved) {
            value =
                    new Answer.Granted(
                            reserved.sequenceId(), reserved.first(), 1, reserved.increment(), null);
        }
        if (!(value instanceof Answer.Granted granted)) {
            return answer;
        }
        try {
            String code = sequence.definition().numbering().code(series, day, granted.first());
            return new Answer.Coded(granted, code, warning);
        } catch (FormatViolation e) {
            return CounterRefusals.unformatted(sequence, granted.first(), e);
        }
    }
}
