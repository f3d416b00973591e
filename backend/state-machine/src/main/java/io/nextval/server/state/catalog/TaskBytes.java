package io.nextval.server.state.catalog;

import io.nextval.server.command.value.Target;
import io.nextval.server.command.value.Task;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.value.NoticeText;

/** Estimates the memory of a task or its outcome, from the content alone. Stateless. */
final class TaskBytes {
    private static final int OBJECT_BYTES = 64;

    private TaskBytes() {}

    static long of(Task task) {
        long bytes = OBJECT_BYTES;
        for (Target sequence : task.namedSequences()) {
            bytes += OBJECT_BYTES + of(sequence.schema()) + of(sequence.name());
        }
        for (String schema : task.namedSchemas()) {
            bytes += of(schema);
        }
        return bytes;
    }

    static long of(Answer answer) {
        long bytes = OBJECT_BYTES;
        if (answer instanceof Answer.Held held) {
            bytes += of(held.answer());
        } else if (answer instanceof Answer.Rejected refusal) {
            bytes += of(refusal.message()) + of(refusal.detail()) + of(refusal.hint());
        } else if (answer instanceof Answer.Done done) {
            for (NoticeText notice : done.notices()) {
                bytes += OBJECT_BYTES + of(notice.message());
            }
        }
        return bytes;
    }

    private static long of(String text) {
        return OBJECT_BYTES + 2L * text.length();
    }
}
