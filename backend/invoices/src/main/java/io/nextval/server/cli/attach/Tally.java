package io.nextval.server.cli.attach;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** Counts findings of one kind, and keeps the first few. One thread. */
final class Tally {
    private static final int EXAMPLES_MAX = 10;

    private final List<String> examples = new ArrayList<>();
    private long count;

    void add(Supplier<String> example) {
        if (count++ < EXAMPLES_MAX) {
            examples.add(example.get());
        }
    }

    long count() {
        return count;
    }

    /** Returns one line, or none if nothing was counted. */
    List<String> report(String what, String remedy) {
        String shown = String.join("; ", examples) + (count > EXAMPLES_MAX ? "; and more" : "");
        return count == 0
                ? List.of()
                : List.of(what + ": " + count + " (" + shown + "). " + remedy);
    }
}
