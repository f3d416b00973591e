package io.nextval.server.state.value;

import io.nextval.sql.error.SqlState;

import java.util.ArrayList;
import java.util.List;

/** Constants and factories for answers that are not refusals and carry no numbers. */
public final class Answers {
    public static final Answer DONE = new Answer.Done(List.of());
    public static final Answer MOVED = new Answer.Moved();
    public static final Answer BUSY = new Answer.Busy();
    public static final Answer EXPIRED = new Answer.Expired();

    private Answers() {}

    /**
     * Truncates a list of notices to the first few and a count of the rest. Every node stores the
     * answer for retries, and any user can name a thousand objects that do not exist.
     */
    public static List<NoticeText> few(List<NoticeText> notices) {
        int named = StateLimits.NOTICES_NAMED_MAX;
        if (notices.size() <= named + 1) {
            return notices;
        }
        List<NoticeText> few = new ArrayList<>(notices.subList(0, named));
        String others = "and " + (notices.size() - named) + " others";
        few.add(new NoticeText(notices.get(named).sqlState(), others));
        return few;
    }

    public static Answer alreadyExists(SequenceName name) {
        return done(
                SqlState.DUPLICATE_TABLE,
                "relation \"" + name.name() + "\" already exists, skipping");
    }

    public static Answer doesNotExist(SequenceName name) {
        return new Answer.Done(List.of(missingSequence(name)));
    }

    public static NoticeText missingSequence(SequenceName name) {
        return new NoticeText(
                SqlState.SUCCESSFUL_COMPLETION,
                "sequence \"" + name.display() + "\" does not exist, skipping");
    }

    public static Answer relationDoesNotExist(SequenceName name) {
        return done(
                SqlState.SUCCESSFUL_COMPLETION,
                "relation \"" + name.display() + "\" does not exist, skipping");
    }

    public static Answer schemaExists(String name) {
        return done(SqlState.DUPLICATE_SCHEMA, "schema \"" + name + "\" already exists, skipping");
    }

    public static NoticeText servedStrictly(SequenceName name, long cache) {
        return new NoticeText(
                SqlState.WARNING,
                "sequence \""
                        + name.name()
                        + "\" is ORDER: it is served in strict order, and CACHE "
                        + cache
                        + " has no effect");
    }

    public static NoticeText servedByLeader(SequenceName name, long cache) {
        return new NoticeText(
                SqlState.SUCCESSFUL_COMPLETION,
                CodedText.SERVED_BY_LEADER.with(cache, name.name()));
    }

    public static NoticeText losesOrder(SequenceName name, long cache) {
        return new NoticeText(
                SqlState.SUCCESSFUL_COMPLETION, CodedText.LOSES_ORDER.with(cache, name.name()));
    }

    public static Answer unchanged(String why) {
        return done(SqlState.SUCCESSFUL_COMPLETION, why);
    }

    private static Answer done(String sqlState, String message) {
        return new Answer.Done(List.of(new NoticeText(sqlState, message)));
    }
}
