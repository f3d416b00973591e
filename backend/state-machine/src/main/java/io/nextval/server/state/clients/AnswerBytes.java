package io.nextval.server.state.clients;

import io.nextval.server.state.value.Answer;
import io.nextval.server.state.value.NoticeText;

/**
 * An upper bound on the memory of a recorded answer, including its slot in the {@link
 * AnswerWindow}. Stateless. It depends on the content alone, because it decides what is refused.
 */
final class AnswerBytes {
    /**
     * The largest answer without strings, plus the two slots that it has in a freshly grown window.
     */
    private static final int BASE = 96;

    /** A string, its array and a reference to it. */
    private static final int TEXT = 56;

    private AnswerBytes() {}

    static long of(Answer answer) {
        if (answer instanceof Answer.Rejected rejected) {
            return BASE
                    + text(rejected.sqlState())
                    + text(rejected.message())
                    + text(rejected.detail())
                    + text(rejected.hint());
        } else if (answer instanceof Answer.Done done) {
            long bytes = BASE;
            for (NoticeText notice : done.notices()) {
                bytes += BASE + text(notice.sqlState()) + text(notice.message());
            }
            return bytes;
        } else if (answer instanceof Answer.Warned warned) {
            return 2 * BASE + text(warned.warning().sqlState()) + text(warned.warning().message());
        } else if (answer instanceof Answer.Coded coded) {
            NoticeText warning = coded.warning();
            return 2 * BASE
                    + text(coded.code())
                    + (warning == null ? 0 : text(warning.sqlState()) + text(warning.message()));
        } else if (answer instanceof Answer.Held held) {
            return BASE + of(held.answer());
        }
        return BASE;
    }

    private static long text(String text) {
        return TEXT + 2L * text.length();
    }
}
