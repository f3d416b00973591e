package io.nextval.server.cli.importing;

import io.nextval.server.cli.importing.source.Finding;
import io.nextval.server.cli.importing.source.RangedSequence;
import io.nextval.server.cli.importing.source.SourceSequence;
import io.nextval.server.cli.importing.source.Unreadable;

import org.jspecify.annotations.Nullable;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The one sequence that continues past the sequences of one name in several sources.
 *
 * @param refusal why the import must leave it alone; null if nothing is in the way
 * @param remarks for its row of the report
 */
record MergedSequence(Finding finding, @Nullable String refusal, List<String> remarks) {
    private static final List<String> TYPES = List.of("smallint", "integer", SourceSequence.BIGINT);

    /**
     * Merges the sequences of one name.
     *
     * @param amongOthers whether the import has several sources, so that the report names them
     */
    static MergedSequence of(String name, List<Share> shares, boolean amongOthers) {
        List<SourceSequence> all = new ArrayList<>();
        List<RangedSequence> ranged = new ArrayList<>();
        for (Share share : shares) {
            if (share.finding() instanceof Unreadable unreadable) {
                // The other sources do not tell how far this one has counted.
                return new MergedSequence(
                        new Unreadable(share.source(), name, unreadable.reason()), null, List.of());
            } else if (share.finding() instanceof RangedSequence sequence) {
                ranged.add(sequence);
            } else {
                all.add((SourceSequence) share.finding());
            }
        }
        if (!ranged.isEmpty()) {
            return new MergedSequence(
                    Collections.max(ranged, Comparator.comparing(each -> each.range().last())),
                    all.isEmpty()
                            ? null
                            : "only some of the sources hold a range of it; add the others to the id file of nextval ranges, and run that command",
                    List.of());
        }
        Comparator<BigInteger> forward =
                all.get(0).ascending() ? Comparator.naturalOrder() : Comparator.reverseOrder();
        SourceSequence furthest =
                all.stream().max(Comparator.comparing(SourceSequence::next, forward)).orElseThrow();
        Share leader = shares.get(all.indexOf(furthest));
        // The advice on a column's counter applies even if the other sources have sequences.
        SourceSequence described =
                furthest.isColumn()
                        ? furthest
                        : all.stream().filter(Finding::isColumn).findFirst().orElse(furthest);
        SourceSequence merged =
                new SourceSequence(
                        all.size() == 1
                                ? (amongOthers ? leader.source() : furthest.source())
                                : described.source() + " in " + all.size() + " sources",
                        name,
                        all.stream()
                                .map(SourceSequence::type)
                                .max(Comparator.comparingInt(TYPES::indexOf))
                                .orElseThrow(),
                        furthest.increment(),
                        values(all, SourceSequence::minimum).reduce(BigInteger::min).orElseThrow(),
                        values(all, SourceSequence::maximum).reduce(BigInteger::max).orElseThrow(),
                        furthest.cycle(),
                        values(all, SourceSequence::start).min(forward).orElseThrow(),
                        all.stream()
                                .flatMap(each -> Stream.ofNullable(each.last()))
                                .max(forward)
                                .orElse(null),
                        furthest.next(),
                        values(all, SourceSequence::note)
                                .filter(note -> !note.isEmpty())
                                .collect(Collectors.joining("; ")),
                        all.stream().flatMap(each -> each.columns().stream()).toList(),
                        all.stream().anyMatch(SourceSequence::owned));
        String refusal = refusal(shares, all);
        List<String> remarks = new ArrayList<>();
        if (refusal == null && all.size() > 1) {
            remarks.add("furthest in " + leader.origin());
            if (values(all, SourceSequence::bound).count() > 1) {
                remarks.add("the bounds differ, and the widest is " + merged.bound());
            }
        }
        return new MergedSequence(merged, refusal, remarks);
    }

    MergedSequence refused(String reason) {
        return new MergedSequence(finding, reason, remarks);
    }

    private static <T> Stream<T> values(List<SourceSequence> all, Function<SourceSequence, T> of) {
        return all.stream().map(of).distinct();
    }

    private static @Nullable String refusal(List<Share> shares, List<SourceSequence> all) {
        for (int i = 1; i < all.size(); i++) {
            Share one = shares.get(i - 1);
            Share other = shares.get(i);
            if (one.origin().equals(other.origin())) {
                return Importer.collision(one.finding().source() + " and " + other.source());
            } else if (!all.get(i - 1).increment().equals(all.get(i).increment())) {
                return "INCREMENT is "
                        + all.get(i - 1).increment()
                        + " in "
                        + one.origin()
                        + " and "
                        + all.get(i).increment()
                        + " in "
                        + other.origin()
                        + "; make them equal, or --exclude the sequence and create it yourself";
            } else if (all.get(i - 1).cycle() != all.get(i).cycle()) {
                return "it has CYCLE in only one of "
                        + one.origin()
                        + " and "
                        + other.origin()
                        + "; make them equal, or --exclude the sequence and create it yourself";
            }
        }
        return null;
    }
}
