package io.nextval.testkit.history;

import java.util.List;

/** Everything the checker looks at: operations, promises, faults, and when progress was due. */
public record History(
        long seed,
        List<SequenceRule> rules,
        List<Operation> operations,
        List<Fault> faults,
        List<HealthySpan> healthy,
        List<Position> positions,
        Failures failures) {
    public History {
        rules = List.copyOf(rules);
        operations = List.copyOf(operations);
        faults = List.copyOf(faults);
        healthy = List.copyOf(healthy);
        positions = List.copyOf(positions);
    }

    /** A history of draws alone, in which no leader may lose a block. */
    public History(
            long seed,
            List<SequenceRule> rules,
            List<Operation> operations,
            List<Fault> faults,
            List<HealthySpan> healthy) {
        this(seed, rules, operations, faults, healthy, List.of(), Failures.NONE);
    }

    /** The same history with this evidence for the gaps of its ordered sequences. */
    public History with(Failures evidence) {
        return new History(seed, rules, operations, faults, healthy, positions, evidence);
    }
}
