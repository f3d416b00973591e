package io.nextval.server.soak.faults;

import io.nextval.testkit.NodeProcess;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A fault that is in effect. It ends in two steps, because a node may not recover from one fault
 * before the cause of another is gone too.
 *
 * @param nodes the affected nodes, for the report
 * @param repair removes the cause, and does not wait for other nodes
 * @param recovery waits until the nodes that it hit are back
 */
public record Injection(String nodes, Runnable repair, Recovery recovery) {
    /** The second step. */
    @FunctionalInterface
    public interface Recovery {
        /** Returns the evidence that the fault fired; empty if it had no effect. */
        Optional<String> complete();
    }

    static Optional<Injection> of(List<NodeProcess> nodes, Runnable repair, Recovery recovery) {
        return Optional.of(new Injection(ids(nodes), repair, recovery));
    }

    static String ids(List<NodeProcess> nodes) {
        return nodes.stream().map(NodeProcess::id).sorted().collect(Collectors.joining(" "));
    }

    /** Evidence from a counter. */
    static Optional<String> counted(long hits, String what) {
        return hits > 0 ? Optional.of(hits + " " + what) : Optional.empty();
    }
}
