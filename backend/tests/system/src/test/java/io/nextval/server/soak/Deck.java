package io.nextval.server.soak;

import io.nextval.server.soak.faults.FaultKind;
import io.nextval.server.soak.faults.Injection;
import io.nextval.server.soak.testbed.Testbed;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Predicate;

/**
 * Deals the kinds of fault in random order, each once before any comes again, so that a short run
 * covers them all. A kind that does not apply at its turn keeps its place. One thread.
 */
final class Deck {
    /** A fault that was injected. */
    record Dealt(FaultKind kind, Injection injection, long fromNanos) {}

    private final List<FaultKind> kinds;
    private final List<FaultKind> cards = new ArrayList<>();

    Deck(List<FaultKind> kinds) {
        this.kinds = List.copyOf(kinds);
    }

    /** Injects the first kind that is allowed and applies; empty if there is none. */
    Optional<Dealt> deal(Testbed bed, Predicate<FaultKind> allowed, Random random) {
        List<FaultKind> fresh = new ArrayList<>(kinds);
        Collections.shuffle(fresh, random);
        Optional<Dealt> dealt = first(bed, allowed, random);
        if (dealt.isPresent()) {
            return dealt;
        }
        fresh.removeAll(cards);
        cards.addAll(fresh);
        return first(bed, allowed, random);
    }

    private Optional<Dealt> first(Testbed bed, Predicate<FaultKind> allowed, Random random) {
        for (FaultKind kind : List.copyOf(cards)) {
            long from = System.nanoTime();
            Optional<Injection> injection =
                    allowed.test(kind) ? kind.inject(bed, random) : Optional.empty();
            if (injection.isPresent()) {
                cards.remove(kind);
                return Optional.of(new Dealt(kind, injection.get(), from));
            }
        }
        return Optional.empty();
    }

    /** A fault that did not fire does not count, and comes next. */
    void putBack(FaultKind kind) {
        cards.remove(kind);
        cards.add(0, kind);
    }
}
