package io.nextval.server.state.catalog;

import io.nextval.server.command.value.GrantChange;
import io.nextval.server.command.value.Target;
import io.nextval.server.command.value.Task;
import io.nextval.server.command.value.TaskFinding;
import io.nextval.server.state.access.AccessRefusals;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.value.Answers;
import io.nextval.server.state.value.NoticeText;
import io.nextval.server.state.value.Refusals;
import io.nextval.server.state.value.SequenceName;
import io.nextval.server.state.value.StateLimits;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Computes the {@link TaskDecision} on a GRANT or REVOKE on several sequences, in PostgreSQL's
 * order. PostgreSQL first looks up all names. Then it goes through the sequences, warns about those
 * whose privileges the user may not change, and fails at the first on which the user has no
 * privilege.
 */
final class GrantVerdict {
    private GrantVerdict() {}

    static TaskDecision of(
            Task.GrantOnSequences task, List<TaskFinding.GrantOnSequences> findings) {
        Set<Target> missing = new HashSet<>();
        Set<Target> denied = new HashSet<>();
        Set<Target> passedOver = new HashSet<>();
        for (TaskFinding.GrantOnSequences finding : findings) {
            missing.addAll(finding.missing());
            denied.addAll(finding.denied());
            passedOver.addAll(finding.passedOver());
        }
        for (Target sequence : task.sequences()) {
            if (missing.contains(sequence)) {
                return refused(
                        Refusals.unknownRelation(
                                new SequenceName(sequence.schema(), sequence.name())));
            }
        }
        List<NoticeText> warnings = new ArrayList<>();
        for (Target sequence : task.sequences()) {
            if (denied.contains(sequence)) {
                return denied(sequence.name());
            } else if (passedOver.contains(sequence)) {
                warnings.add(passedOver('"' + sequence.name() + '"', task));
            }
        }
        return verdict(
                TaskDecision.first(findings, TaskFinding.GrantOnSequences::exceededLimit),
                warnings);
    }

    static TaskDecision of(Task.GrantInSchemas task, List<TaskFinding.GrantInSchemas> findings) {
        List<SequenceName> denied = new ArrayList<>();
        List<SequenceName> passedOver = new ArrayList<>();
        long count = 0;
        for (TaskFinding.GrantInSchemas finding : findings) {
            count += finding.passedOver();
            add(passedOver, finding.firstPassedOver());
            add(denied, finding.firstDenied());
        }
        if (!denied.isEmpty()) {
            return denied(denied.get(0).name());
        }
        List<NoticeText> warnings = new ArrayList<>();
        int named = Math.min(passedOver.size(), StateLimits.DEPENDENTS_NAMED_MAX);
        for (SequenceName sequence : passedOver.subList(0, named)) {
            warnings.add(passedOver('"' + sequence.name() + '"', task));
        }
        if (count > named) {
            warnings.add(passedOver((count - named) + " other sequences", task));
        }
        return verdict(
                TaskDecision.first(findings, TaskFinding.GrantInSchemas::exceededLimit), warnings);
    }

    private static void add(List<SequenceName> names, List<Target> more) {
        more.forEach(target -> names.add(new SequenceName(target.schema(), target.name())));
        names.sort(SequenceName.BY_SCHEMA);
    }

    private static NoticeText passedOver(String what, Task task) {
        GrantChange change = task.grant();
        return AccessRefusals.passedOver(what, change != null && change.revoke());
    }

    private static TaskDecision denied(String sequence) {
        return refused(AccessRefusals.denied("sequence " + sequence));
    }

    private static TaskDecision refused(Answer answer) {
        return new TaskDecision(false, answer);
    }

    /** Limits are checked last, because PostgreSQL does not have them. */
    private static TaskDecision verdict(String exceededLimit, List<NoticeText> warnings) {
        if (!exceededLimit.isEmpty()) {
            return refused(AccessRefusals.limitOfGrants(exceededLimit));
        }
        return new TaskDecision(true, new Answer.Done(Answers.few(warnings)));
    }
}
