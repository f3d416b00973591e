package io.nextval.numbering.numberer;

import io.nextval.client.CallMetrics;
import io.nextval.numbering.numberer.Backlog.Summary;

import org.jspecify.annotations.Nullable;

import java.util.Collection;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** Adds up the backlogs of all tables in this JVM, for Micrometer and for health. Thread-safe. */
public final class Meters {
    private static final Set<Numberer> OF_JVM = ConcurrentHashMap.newKeySet();

    private Meters() {}

    public static void add(Numberer numberer) {
        OF_JVM.add(numberer);
        gauge("waiting", "Committed documents without a number", Summary::waiting);
        gauge("refused", "Waiting documents that cannot be numbered as they are", Summary::refused);
        gauge("held", "Waiting documents that disagree with their accounts", Summary::held);
        gauge("unannounced", "Numbered documents that wait for the listener", Summary::unannounced);
        gauge("missing", "Open numbers whose documents are not in their table", Summary::missing);
        gauge(
                "oldest.seconds",
                "How long the oldest document has been waiting",
                Summary::oldestSeconds);
        CallMetrics metrics = CallMetrics.OF_JVM;
        if (metrics != null) {
            metrics.gauge(
                    "nextval.numbering.up",
                    "1 while the numbering of all tables works, otherwise 0",
                    () ->
                            OF_JVM.isEmpty() || OF_JVM.stream().anyMatch(Numberer::isFailing)
                                    ? 0
                                    : 1);
        }
    }

    public static void remove(Numberer numberer) {
        OF_JVM.remove(numberer);
    }

    public static Collection<Numberer> numberers() {
        return OF_JVM;
    }

    static @Nullable Summary ofJvm() {
        return OF_JVM.isEmpty() ? null : total();
    }

    private static Summary total() {
        return OF_JVM.stream().map(Numberer::summary).reduce(Summary.EMPTY, Summary::plus);
    }

    private static void gauge(String name, String description, Function<Summary, Number> value) {
        CallMetrics metrics = CallMetrics.OF_JVM;
        if (metrics != null) {
            metrics.gauge("nextval.documents." + name, description, () -> value.apply(total()));
        }
    }
}
