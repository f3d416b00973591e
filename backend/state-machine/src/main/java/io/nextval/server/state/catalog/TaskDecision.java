package io.nextval.server.state.catalog;

import io.nextval.server.command.value.Finding;
import io.nextval.server.command.value.SchemaRef;
import io.nextval.server.command.value.Target;
import io.nextval.server.command.value.Task;
import io.nextval.server.command.value.TaskFinding;
import io.nextval.server.state.access.AccessRefusals;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.value.Answers;
import io.nextval.server.state.value.NoticeText;
import io.nextval.server.state.value.Refusals;
import io.nextval.server.state.value.SequenceName;
import io.nextval.server.state.view.TaskInfo;
import io.nextval.sql.error.SqlState;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Whether a task commits, and the answer for its client, by PostgreSQL's rules and wording. A pure
 * function of the task and the groups' findings.
 */
record TaskDecision(boolean commit, Answer answer) {
    private static final String UNPREPARED = "no group has prepared it";

    /**
     * Decides on any task.
     *
     * @param ownSchemas the schemas that the caller owns, in which it may drop other users'
     *     sequences
     */
    static TaskDecision of(TaskInfo task, List<Finding> findings, Predicate<String> ownSchemas) {
        if (task.task() instanceof Task.DropSchemas drop) {
            return of(drop, task.schemas(), read(findings, TaskFinding.DropSchemas::of));
        } else if (task.task() instanceof Task.DropSequences drop) {
            return of(drop, read(findings, TaskFinding.DropSequences::of), ownSchemas);
        } else if (task.task() instanceof Task.GrantOnSequences grant) {
            return GrantVerdict.of(grant, read(findings, TaskFinding.GrantOnSequences::of));
        } else if (task.task() instanceof Task.CreateSequences create) {
            return of(create, read(findings, TaskFinding.CreateSequences::of));
        } else if (task.task() instanceof Task.RenameSequence rename) {
            return of(rename, read(findings, TaskFinding.RenameSequence::of));
        } else if (task.task() instanceof Task.MoveSlots) {
            return new TaskDecision(refusalOfMove(findings).isEmpty(), Answers.DONE);
        }
        return GrantVerdict.of(
                (Task.GrantInSchemas) task.task(), read(findings, TaskFinding.GrantInSchemas::of));
    }

    private static <T extends TaskFinding> List<T> read(
            List<Finding> findings, Function<Finding, T> view) {
        return findings.stream().map(view).toList();
    }

    /** The first of the groups' texts that is not empty; empty if all are. */
    static <T extends TaskFinding> String first(List<T> findings, Function<T, String> text) {
        return findings.stream().map(text).filter(each -> !each.isEmpty()).findFirst().orElse("");
    }

    /** Why a slot move is aborted; empty if it commits. */
    static String refusalOfMove(List<Finding> findings) {
        return findings.isEmpty()
                ? UNPREPARED
                : first(read(findings, TaskFinding.MoveSlots::of), TaskFinding.MoveSlots::refusal);
    }

    private static TaskDecision of(
            Task.RenameSequence task, List<TaskFinding.RenameSequence> findings) {
        SequenceName name = new SequenceName(task.from().schema(), task.from().name());
        for (TaskFinding.RenameSequence finding : findings) {
            if (!finding.missing().isEmpty()) {
                return new TaskDecision(
                        false,
                        task.ifExists()
                                ? Answers.relationDoesNotExist(name)
                                : Refusals.unknownRelation(name));
            } else if (!finding.notOwned().isEmpty()) {
                return new TaskDecision(false, AccessRefusals.mustOwn("sequence " + name.name()));
            } else if (!finding.taken().isEmpty()) {
                return new TaskDecision(false, taken(task));
            }
        }
        String refusal =
                findings.isEmpty()
                        ? UNPREPARED
                        : first(findings, TaskFinding.RenameSequence::refusal);
        return refusal.isEmpty()
                ? new TaskDecision(true, Answers.DONE)
                : new TaskDecision(
                        false,
                        Refusals.rejected(
                                SqlState.PROGRAM_LIMIT,
                                "sequence \""
                                        + name.name()
                                        + "\" cannot be moved to the group of its new name: "
                                        + refusal,
                                "Nothing was changed. While it moves, a sequence needs room for two more copies of its keys, accounts and counters.",
                                "Ask an operator to give every node a larger heap, or to free memory: \"nextval status\" names the largest consumers."));
    }

    /** SET SCHEMA to the present schema succeeds and does nothing. */
    private static Answer taken(Task.RenameSequence task) {
        if (task.setsSchema() && task.from().equals(task.to())) {
            return Answers.DONE;
        }
        String where = task.setsSchema() ? " in schema \"" + task.to().schema() + '"' : "";
        return Refusals.rejected(
                SqlState.DUPLICATE_TABLE,
                "relation \"" + task.to().name() + "\" already exists" + where,
                "",
                "");
    }

    /** Decides how many are created, given the names that are free. */
    private static TaskDecision of(
            Task.CreateSequences task, List<TaskFinding.CreateSequences> findings) {
        Set<Target> free = new HashSet<>();
        findings.forEach(finding -> free.addAll(finding.free()));
        int count = 0;
        while (count < task.sequences().size()
                && free.remove(task.sequences().get(count).target())) {
            count++;
        }
        return new TaskDecision(count > 0, new Answer.Created(count));
    }

    /** Decides on DROP SEQUENCE, given the names that are missing or belong to other users. */
    private static TaskDecision of(
            Task.DropSequences task,
            List<TaskFinding.DropSequences> findings,
            Predicate<String> ownSchemas) {
        Set<Target> missing = new HashSet<>();
        Set<Target> notOwned = new HashSet<>();
        for (TaskFinding.DropSequences finding : findings) {
            missing.addAll(finding.missing());
            notOwned.addAll(finding.notOwned());
        }
        List<NoticeText> notices = new ArrayList<>();
        for (Target sequence : task.sequences()) {
            if (missing.contains(sequence)) {
                SequenceName name = new SequenceName(sequence.schema(), sequence.name());
                if (!task.ifExists()) {
                    return new TaskDecision(false, Refusals.unknownSequence(name));
                }
                notices.add(Answers.missingSequence(name));
            } else if (notOwned.contains(sequence) && !ownSchemas.test(sequence.schema())) {
                return new TaskDecision(
                        false, AccessRefusals.mustOwn("sequence " + sequence.name()));
            }
        }
        return dropUnlessProtected(
                first(findings, TaskFinding.DropSequences::protectedSequence),
                Answers.few(notices));
    }

    /** Decides on DROP SCHEMA for the schemas that exist, given the sequences in them. */
    static TaskDecision of(
            Task.DropSchemas task,
            List<SchemaRef> schemas,
            List<TaskFinding.DropSchemas> findings) {
        long count = 0;
        List<SequenceName> names = new ArrayList<>();
        for (TaskFinding.DropSchemas finding : findings) {
            count += finding.sequences();
            for (Target dependent : finding.firstSequences()) {
                names.add(new SequenceName(dependent.schema(), dependent.name()));
            }
        }
        names.sort(SequenceName.BY_SCHEMA);
        if (count > 0 && !task.cascade()) {
            return new TaskDecision(false, CatalogRefusals.dependents(schemas, count, names));
        }
        List<NoticeText> notices = new ArrayList<>(missing(task, schemas));
        if (count == 1 && !names.isEmpty()) {
            SequenceName only = names.get(0);
            notices.add(
                    new NoticeText(
                            SqlState.SUCCESSFUL_COMPLETION,
                            "drop cascades to sequence " + only.qualified()));
        } else if (count > 0) {
            notices.add(
                    new NoticeText(
                            SqlState.SUCCESSFUL_COMPLETION,
                            "drop cascades to " + count + " other objects"));
        }
        return dropUnlessProtected(
                first(findings, TaskFinding.DropSchemas::protectedSequence), notices);
    }

    /** Notices for the schemas that are named but do not exist. */
    static List<NoticeText> missing(Task.DropSchemas task, List<SchemaRef> schemas) {
        Set<String> existing = new HashSet<>();
        schemas.forEach(schema -> existing.add(schema.name()));
        List<NoticeText> notices = new ArrayList<>();
        for (String name : task.schemas()) {
            if (!existing.contains(name)) {
                notices.add(
                        new NoticeText(
                                SqlState.SUCCESSFUL_COMPLETION,
                                "schema \"" + name + "\" does not exist, skipping"));
            }
        }
        return Answers.few(notices);
    }

    private static TaskDecision dropUnlessProtected(
            String protectedSequence, List<NoticeText> notices) {
        return protectedSequence.isEmpty()
                ? new TaskDecision(true, new Answer.Done(notices))
                : new TaskDecision(false, Refusals.isProtected(protectedSequence, "be dropped"));
    }
}
