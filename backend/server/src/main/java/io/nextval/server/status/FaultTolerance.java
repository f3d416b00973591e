package io.nextval.server.status;

import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;

/**
 * How many more nodes may fail, whichever they are, before some group loses its quorum.
 *
 * @param failures live voters beyond the quorum in the weakest group; negative if that group is
 *     this many short of a quorum
 */
public record FaultTolerance(int failures) {

    /**
     * The tolerance of the weakest group.
     *
     * @param voters the ids of each group's voters; at least one group
     * @param live whether the node with an id answers
     */
    public static FaultTolerance of(Collection<List<String>> voters, Predicate<String> live) {
        return new FaultTolerance(
                voters.stream()
                        .mapToInt(
                                ids -> (int) ids.stream().filter(live).count() - quorum(ids.size()))
                        .min()
                        .orElseThrow());
    }

    private static int quorum(int voters) {
        return voters / 2 + 1;
    }

    /** A sentence for operators, in lower case and without a period. */
    public String text() {
        if (failures < 0) {
            return "too few voters answer for a quorum; the others are down, or cut off from here";
        } else if (failures == 0) {
            return "the cluster cannot tolerate a node failure";
        }
        return "the cluster tolerates "
                + failures
                + (failures == 1 ? " more node failure" : " more node failures");
    }
}
