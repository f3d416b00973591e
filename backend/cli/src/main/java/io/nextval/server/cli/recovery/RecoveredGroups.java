package io.nextval.server.cli.recovery;

import static java.util.Objects.requireNonNull;

import io.nextval.server.cli.backup.DumpMarks;
import io.nextval.server.cli.backup.SequenceChanges;
import io.nextval.server.cli.backup.position.CounterPositions;
import io.nextval.server.cli.backup.position.CounterSettings;
import io.nextval.server.cli.backup.position.MissingMargins;
import io.nextval.server.cli.backup.position.Position;
import io.nextval.server.cli.backup.position.PositionRule;
import io.nextval.server.cli.documents.merge.Continuation;
import io.nextval.server.cli.documents.merge.MergeSummary;
import io.nextval.server.cli.documents.merge.RestoreVerdict;
import io.nextval.server.cli.documents.source.PositionSources;
import io.nextval.server.cli.ids.IdEvidence;
import io.nextval.server.command.CheckSequencesCommand;
import io.nextval.server.command.CommentSequenceCommand;
import io.nextval.server.command.value.CounterChoice;
import io.nextval.server.command.value.NodeRecord;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.sequences.tasks.OfflineTransfers;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.value.SequenceName;
import io.nextval.server.state.view.CounterList;
import io.nextval.server.state.view.SequenceInfo;
import io.nextval.sql.model.Days;
import io.nextval.sql.model.QualifiedName;
import io.nextval.sql.statement.AdvanceCounters;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The groups of the new cluster: the replayed states, made consistent with each other and advanced
 * by the margin. It touches no files. Not thread-safe.
 */
final class RecoveredGroups {
    static final String REASON = "margin of nextval recover";

    private final List<OfflineGroup> groups = new ArrayList<>();
    private final EarlierPositions earlier = new EarlierPositions();
    private final List<RecoveryMargin> moves = new ArrayList<>();
    private final List<CounterMargin> counterMoves = new ArrayList<>();
    private final Set<String> dropped = new TreeSet<>();
    private final List<String> notes = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();
    private final Set<String> schemas;
    private final RestoreVerdict verdict;
    private final PositionSources sources;
    private final RecoveredMargins margins;
    private final MissingMargins missing = new MissingMargins();
    private final Map<SequenceName, RecoveredMargins.Decision> decided = new HashMap<>();

    /**
     * @param newest the newest replay of each group that some survivor has, the catalog first
     * @param older see {@link SlotOwners}
     * @param history what all replays have recorded
     * @param survivor the only node of the new cluster
     * @throws io.nextval.server.config.StartupException if no survivor has the state of some slot
     */
    RecoveredGroups(
            List<Replay> newest,
            List<GroupState> older,
            TransferHistory history,
            NodeRecord survivor,
            RecoveredMargins margins,
            SequenceChanges changes) {
        changes.requireNoRename();
        this.margins = margins;
        this.sources = margins.sources();
        this.verdict = new RestoreVerdict("before you confirm", sources.margins().lostRows());
        Replay catalog = newest.get(0);
        history.addCatalog(catalog);
        for (Replay replay : newest) {
            groups.add(new OfflineGroup(replay.state()));
            earlier.addAll(replay.earlier());
        }
        int highest = Math.max(catalog.state().placement().groups(), history.highestGroup());
        while (groups.size() <= highest) {
            groups.add(new OfflineGroup(GroupState.empty(groups.size())));
        }
        GroupReconciler reconciler = new GroupReconciler(groups);
        reconciler.replaceNodes(survivor);
        boolean groupAdded =
                highest > 0 && groups.size() > catalog.state().placement().groups() + 1;
        if (groupAdded
                || states().stream().anyMatch(state -> new OfflineTransfers(state).known())) {
            reconcileTransfers(reconciler, catalog.decisions(), older, history);
        } else {
            reconciler.endStartedTasks(catalog.decisions());
        }
        reconciler.endQueuedTasks();
        reconciler.skipIds();
        this.schemas = reconciler.createSchemas();
        new RecoveredChanges(groups, changes).apply();
        sources.requireKnown(
                states().stream()
                        .skip(1)
                        .flatMap(state -> state.sequenceInfos().stream())
                        .map(RecoveredDocuments::nameOf)
                        .collect(Collectors.toSet()),
                "the recovered state",
                "give its documents under its former name, and rename it to %s before you start the applications");
        advance();
        missing.requireNone(sources.margins().lostRows());
        followDocuments();
        conclude();
        verdict.assumeNoChanges("the surviving logs");
    }

    private void reconcileTransfers(
            GroupReconciler reconciler,
            Map<Long, Boolean> decisions,
            List<GroupState> older,
            TransferHistory history) {
        // Plan first: the end of a task changes how new a group looks, and may drop sequences.
        SlotOwners slots = new SlotOwners(states(), older, history);
        TransferAudit audit = new TransferAudit(slots, history);
        RenameRepair renames = new RenameRepair(slots, history, audit);
        reconciler.endStartedTasks(decisions);
        slots.apply(earlier);
        renames.apply(earlier);
        reconciler.adopt(slots);
        if (!audit.movedOn().isEmpty()) {
            notes.add(
                    "slots "
                            + SlotOwners.text(audit.movedOn())
                            + " are restored from before their last move: the margin must cover"
                            + " all numbers since then");
            verdict.require(
                    "Check that the margins cover all numbers since the last slot move; see docs/reference/disasters.md#remarks-in-the-plan-of-a-recovery");
        }
        notes.addAll(renames.notes());
        warnings.addAll(renames.warnings());
        if (!audit.complete()) {
            warnings.add(
                    "the logs do not show all of the last moves and renames; a sequence that was"
                            + " renamed shortly before the failure may be missing, or exist under"
                            + " both names");
        }
    }

    private void advance() {
        Map<SequenceName, EarlierPositions.Positions> positions = earlier.byFinalName();
        EarlierPositions.Positions none = new EarlierPositions.Positions();
        for (OfflineGroup group : groups.subList(1, groups.size())) {
            group.apply(new CheckSequencesCommand());
            List<SequenceInfo> sequences = group.state().sequenceInfos();
            for (SequenceInfo now : sequences) {
                if (now.counters() == null) {
                    advance(
                            group,
                            now,
                            positions
                                    .getOrDefault(now.fullName(), none)
                                    .of(now, group.state().group()));
                } else {
                    decided.put(
                            now.fullName(),
                            margins.decide(group.state().group(), now, now, missing));
                }
            }
            group.stampNow();
            for (CounterList list : group.state().sequenceList().counters(name -> true)) {
                SequenceName name = list.sequence().fullName();
                CounterMargin move =
                        new CounterMargin(
                                Objects.requireNonNull(
                                        group.state()
                                                .counters()
                                                .listRepaired(name, group.state().logTimeMillis())),
                                positions
                                        .getOrDefault(name, none)
                                        .of(list.sequence(), group.state().group())
                                        .counters());
                move.apply(writer(group, list.sequence()), marginOf(list.sequence()));
                counterMoves.add(move);
            }
            reportDamage(group, sequences);
            sequences.forEach(sequence -> positions.remove(sequence.fullName()));
        }
        positions.keySet().forEach(name -> dropped.add(name.qualified()));
        moves.sort(Comparator.comparing(RecoveryMargin::name));
        counterMoves.sort(Comparator.comparing(CounterMargin::name));
    }

    private void advance(OfflineGroup group, SequenceInfo now, EarlierPositions.Positions before) {
        SequenceInfo current = now.repaired();
        SequenceInfo furthest = before.furthest(current);
        RecoveredMargins.Decision decision =
                margins.decide(group.state().group(), current, furthest, missing);
        decided.put(now.fullName(), decision);
        Position to = decision.to();
        IdEvidence ids = decision.ids();
        Long last = ids == null ? null : ids.lastBefore(to, current.definition());
        writer(group, now).move(last == null ? to.value() : last, last != null || to.ended());
        moves.add(new RecoveryMargin(furthest, !furthest.equals(current), to));
        String marked = sources.marked(RecoveredDocuments.nameOf(now), now.comment());
        if (marked != null && !marked.equals(now.comment())) {
            group.apply(
                    new CommentSequenceCommand(group.ticket(), now.schema(), now.name(), marked));
        }
    }

    private OfflineWriter writer(OfflineGroup group, SequenceInfo sequence) {
        String name = sequence.fullName().qualified();
        return new OfflineWriter(
                group,
                sequence,
                sources.margins().reason(REASON),
                answer -> {
                    if (!(answer instanceof Answer.Granted)) {
                        throw new IllegalStateException(name + " cannot be advanced: " + answer);
                    }
                });
    }

    private RecoveredMargins.Decision decision(SequenceInfo sequence) {
        return requireNonNull(decided.get(sequence.fullName()));
    }

    private long marginOf(SequenceInfo sequence) {
        return sources.documents().has(RecoveredDocuments.nameOf(sequence))
                ? 0
                : decision(sequence).margin().values();
    }

    private void followDocuments() {
        boolean mayLoseKeys = false;
        for (OfflineGroup group : groups.subList(1, groups.size())) {
            for (SequenceInfo sequence : group.state().sequenceInfos()) {
                QualifiedName name = RecoveredDocuments.nameOf(sequence);
                RecoveredMargins.Decision decision = decision(sequence);
                IdEvidence ids = decision.ids();
                if (sources.documents().has(name)) {
                    MergeSummary summary =
                            new RecoveredDocuments(group, sequence).apply(sources, decision);
                    notes.addAll(summary.lines(name));
                    verdict.add(name, summary, decision.margin(), continuation(group, sequence));
                    reportPosition(group, sequence);
                    continue;
                } else if (ids != null) {
                    verdict.add(name, sequence.definition(), ids, decision.margin(), decision.to());
                } else {
                    verdict.add(name, sequence.definition(), decision.margin());
                }
                mayLoseKeys |= sequence.sequenceUsage().keys() > 0;
            }
        }
        if (mayLoseKeys) {
            verdict.require(DumpMarks.LOST_KEYS.formatted("the last entry in this log"));
        }
    }

    private void conclude() {
        moves.stream()
                .filter(move -> move.to().cut())
                .forEach(move -> verdict.requireWiderRange(move.name()));
        if (counterMoves.stream().anyMatch(move -> move.skip() > 0)) {
            verdict.requireEndOfSkip("the last entry in this log");
        }
        if (!warnings.isEmpty() || !dropped.isEmpty()) {
            verdict.require(
                    "Check the sequences that the plan above reports as dropped or with a warning; see docs/reference/disasters.md#remarks-in-the-plan-of-a-recovery");
        }
    }

    /** Reads the positions back from the state that the recovery will write. */
    private static Continuation continuation(OfflineGroup group, SequenceInfo sequence) {
        SequenceInfo now = requireNonNull(group.state().sequenceInfo(sequence.id()));
        Map<CounterChoice, AdvanceCounters.Position> found = new HashMap<>();
        if (now.counters() == null) {
            found.put(
                    CounterChoice.NONE,
                    new AdvanceCounters.Position("", Days.NONE, now.lastValue(), now.isCalled()));
        }
        for (CounterList list : group.state().sequenceList().counters(now.fullName()::equals)) {
            list.from(0)
                    .forEachRemaining(
                            counter -> {
                                CounterChoice choice =
                                        CounterPositions.counter(
                                                now.definition().numbering(),
                                                counter.series(),
                                                counter.periodStart());
                                found.put(
                                        choice,
                                        new AdvanceCounters.Position(
                                                choice.series(),
                                                choice.day(),
                                                counter.lastValue(),
                                                counter.isCalled()));
                            });
        }
        // The documents were merged with these very positions, so the plan cannot differ.
        return new Continuation(now.definition(), found, found);
    }

    private void reportPosition(OfflineGroup group, SequenceInfo sequence) {
        SequenceInfo now = requireNonNull(group.state().sequenceInfo(sequence.id()));
        String name = sequence.fullName().qualified();
        Position to =
                new PositionRule(now.definition(), 0).continued(now.lastValue(), now.isCalled());
        moves.replaceAll(
                move ->
                        move.name().equals(name)
                                ? new RecoveryMargin(move.from(), move.movedBack(), to)
                                : move);
        counterMoves.stream()
                .filter(move -> move.name().equals(name))
                .forEach(move -> move.skipOnly(CounterSettings.of(now).skip()));
    }

    /** The margin repairs a damaged sequence, unless that would delete accounts. */
    private void reportDamage(OfflineGroup group, List<SequenceInfo> before) {
        group.apply(new CheckSequencesCommand());
        for (SequenceInfo was : before) {
            SequenceInfo now = group.state().sequenceInfo(was.id());
            String name = "sequence " + was.fullName().qualified();
            if (now != null && now.isDamaged()) {
                warnings.add(
                        name
                                + " is damaged, and refuses draws; nextval status shows how to repair it");
            } else if (was.isDamaged()) {
                notes.add(
                        name
                                + " was damaged, and now continues after the furthest number that it had reached");
            }
        }
    }

    RestoreVerdict verdict() {
        return verdict;
    }

    /** The state of each group, the catalog first. */
    List<GroupState> states() {
        return groups.stream().map(OfflineGroup::state).toList();
    }

    /** The sequences that have counters, by schema and name. */
    List<CounterMargin> counterMoves() {
        return counterMoves;
    }

    /** All other sequences, by schema and name. */
    List<RecoveryMargin> moves() {
        return moves;
    }

    /**
     * Sequences that were dropped by one of the last entries, which may not have been committed.
     */
    Set<String> dropped() {
        return dropped;
    }

    /** Schemas that were recreated because they contain sequences. */
    Set<String> schemas() {
        return schemas;
    }

    /** Notes on the repairs of unfinished moves, renames and damaged sequences. */
    List<String> notes() {
        return notes;
    }

    /** The renames and the damaged sequences that the operator must check. */
    List<String> warnings() {
        return warnings;
    }
}
