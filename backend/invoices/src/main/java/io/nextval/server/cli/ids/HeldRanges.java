package io.nextval.server.cli.ids;

import io.nextval.server.cli.ids.ResolvedFile.Served;
import io.nextval.server.cli.tables.SettingsFile.Line;
import io.nextval.sql.model.QualifiedName;
import io.nextval.wire.optimizers.RangeMark;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The ranges that the databases of an id file hold, by the cluster's sequence. The stored ids lie
 * at the start of a range, so only its end shows where that sequence may continue. One thread.
 */
final class HeldRanges {
    /*
     * A record counts for the sequence that it names, and for the one that the file gives its
     * holder, because either side may have been renamed. It counts whichever cluster it names,
     * because a restore or a recovery changes the cluster's id, and not the records.
     *
     * A migration can replace a comment, and leave the range in use. So the bounds of a sequence
     * without a record count too, but only if something else shows that it has ranges: otherwise
     * they are the user's own.
     */

    private static final Set<Long> TYPE_MAXIMA =
            Set.of((long) Short.MAX_VALUE, (long) Integer.MAX_VALUE, Long.MAX_VALUE);

    /**
     * The end of one range.
     *
     * @param limit the narrowest foreign key, or the sequence's type, which the margin must not
     *     outgrow
     * @param holder the database's sequence, for a report
     * @param line that of the database
     */
    record End(long last, boolean isRecorded, ColumnRange limit, String holder, Line line) {}

    private final Map<QualifiedName, List<End>> ends = new LinkedHashMap<>();
    private final Map<QualifiedName, Long> increments = new LinkedHashMap<>();
    private final UnaryOperator<QualifiedName> newName;
    private final Set<String> holders = new HashSet<>();
    private final Map<QualifiedName, Set<String>> holdersOf = new LinkedHashMap<>();

    /**
     * @param newName gives the name that a record's sequence has after the user's changes
     */
    HeldRanges(UnaryOperator<QualifiedName> newName) {
        this.newName = newName;
    }

    void add(IdSection section, ResolvedFile file) {
        List<RangeRecord> records =
                file.sequences().stream()
                        .map(each -> RangeRecord.of(each.comment()))
                        .filter(Objects::nonNull)
                        .toList();
        for (RangeRecord record : records) {
            holders.add(record.holder());
            holdersOf
                    .computeIfAbsent(newName.apply(record.sequence()), name -> new HashSet<>())
                    .add(record.holder());
        }
        for (LocalSequence sequence : file.others()) {
            RangeRecord record = RangeRecord.of(sequence.comment());
            if (record != null) {
                add(
                        newName.apply(record.sequence()),
                        end(record.last(), true, sequence, List.of(), section));
            }
        }
        for (Served served : file.served()) {
            LocalSequence sequence = served.sequence();
            RangeRecord record = RangeRecord.of(sequence.comment());
            if (record != null) {
                QualifiedName issuer = newName.apply(record.sequence());
                End end = end(record.last(), true, sequence, served.references(), section);
                add(issuer, end);
                add(served.clusterName(), end);
                boolean isNamed = file.named().containsKey(served.clusterName());
                increments.putIfAbsent(
                        isNamed ? served.clusterName() : issuer, sequence.increment());
            } else if (sequence.minValue() > 1 && !TYPE_MAXIMA.contains(sequence.maxValue())) {
                long last =
                        Math.max(sequence.maxValue(), sequence.maxValue() + sequence.increment());
                add(served.clusterName(), end(last, false, sequence, served.references(), section));
            }
        }
    }

    private static End end(
            long last,
            boolean isRecorded,
            LocalSequence sequence,
            List<LocalColumn> references,
            IdSection section) {
        String holder = sequence.name().toSql() + " in " + section.source().shown();
        ColumnRange narrowest =
                Stream.concat(
                                references.stream()
                                        .filter(LocalColumn::isInteger)
                                        .map(LocalColumn::range),
                                Stream.of(ColumnRange.of(holder, sequence.type())))
                        .min(Comparator.comparing(ColumnRange::greatest))
                        .orElseThrow();
        return new End(last, isRecorded, narrowest, holder, section.line());
    }

    private void add(QualifiedName name, End end) {
        List<End> known = ends.computeIfAbsent(name, first -> new ArrayList<>());
        if (!known.contains(end)) {
            known.add(end);
        }
    }

    /** Returns the cluster's sequence that has given a sequence its range; null if it has none. */
    @Nullable QualifiedName issuer(LocalSequence sequence) {
        RangeRecord record = RangeRecord.of(sequence.comment());
        return record == null ? null : newName.apply(record.sequence());
    }

    /** Whether the files have each database of the mark. Any range shows one, as after a drop. */
    boolean cover(QualifiedName name, RangeMark mark) {
        return mark.equals(RangeMark.UNKNOWN) ? isRecorded(name) : mark.isCoveredBy(holders);
    }

    /** Returns the mark with the databases that have a range now, and those of an earlier one. */
    RangeMark mark(QualifiedName name, @Nullable RangeMark earlier) {
        Set<String> all = new HashSet<>(holdersOf.getOrDefault(name, Set.of()));
        all.addAll(earlier == null ? List.of() : earlier.holders());
        return RangeMark.naming(all);
    }

    /** The sequences of which some database has a record. */
    List<QualifiedName> recorded() {
        return ends.keySet().stream().filter(this::isRecorded).toList();
    }

    boolean isRecorded(QualifiedName name) {
        return ends.getOrDefault(name, List.of()).stream().anyMatch(End::isRecorded);
    }

    /**
     * Returns the ends of a sequence's ranges.
     *
     * @param isMarked whether the cluster has recorded that it has ranges
     */
    List<End> of(QualifiedName name, boolean isMarked) {
        return isMarked || isRecorded(name) ? ends.getOrDefault(name, List.of()) : List.of();
    }

    /**
     * The increment of each sequence that must exist, because it gives the file's databases their
     * next ranges. Unless the file names one, that is the sequence of the record.
     */
    Map<QualifiedName, Long> increments() {
        return increments;
    }
}
