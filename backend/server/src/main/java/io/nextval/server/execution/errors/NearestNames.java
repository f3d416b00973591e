package io.nextval.server.execution.errors;

import io.nextval.server.cluster.ClusterView;
import io.nextval.server.cluster.reads.GroupReads;
import io.nextval.server.query.SimilarName;
import io.nextval.server.state.GroupState;
import io.nextval.server.text.NearestName;
import io.nextval.sql.model.QualifiedName;
import io.nextval.wire.Failure;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Finds the sequence that an unknown name probably means. Similar names may be in any group, so all
 * groups are searched. A hint is not worth a long wait, so few searches run at a time, and each is
 * short. Thread-safe.
 */
public final class NearestNames {
    private static final int LOOKING_MAX = 8;
    private static final long LOOK_MILLIS_MAX = 1_000;

    private final GroupReads reads;
    private final Semaphore looking = new Semaphore(LOOKING_MAX);

    public NearestNames(ClusterView view) {
        this.reads = new GroupReads(view);
    }

    /**
     * The failure with a hint at the nearest name, or as it is if it has one, if none is near, or
     * if that cannot be told now. Never fails.
     */
    public CompletableFuture<Failure> hinted(Failure failure, String schema, String name) {
        if (!failure.hint().isEmpty() || !looking.tryAcquire()) {
            return CompletableFuture.completedFuture(failure);
        }
        return reads.all(Set.of(), state -> nearest(state, schema, name))
                .orTimeout(LOOK_MILLIS_MAX, TimeUnit.MILLISECONDS)
                .handle(
                        (looks, problem) -> {
                            looking.release();
                            return problem == null ? best(failure, schema, name, looks) : failure;
                        });
    }

    private static List<String> nearest(GroupState state, String schema, String name) {
        String near = state.nearestName(schema, name);
        return near == null ? List.of() : List.of(near);
    }

    private static Failure best(
            Failure failure, String schema, String name, List<List<String>> looks) {
        TreeSet<String> found = new TreeSet<>();
        looks.forEach(found::addAll);
        if (found.isEmpty()) {
            return failure;
        }
        String best = best(name, found);
        QualifiedName meant = new QualifiedName(schema.equals("public") ? null : schema, best);
        return Hints.with(failure, SimilarName.hint(meant, name));
    }

    /** Prefers the name in lower case, then in upper case, as each group does. */
    private static String best(String name, SortedSet<String> found) {
        String small = name.toLowerCase(Locale.ROOT);
        String capitals = name.toUpperCase(Locale.ROOT);
        if (found.contains(small)) {
            return small;
        }
        return found.contains(capitals)
                ? capitals
                : NearestName.of(name, found).orElse(found.first());
    }
}
