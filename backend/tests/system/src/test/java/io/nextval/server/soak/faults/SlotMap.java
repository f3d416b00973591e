package io.nextval.server.soak.faults;

import io.nextval.server.state.value.Slots;
import io.nextval.testkit.Spread;

import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/** Relates names in the schema public to the groups that own their slots. */
record SlotMap(Spread spread) {
    private static final int NAMES_TRIED_MAX = 1_000;

    int groupOf(String name) {
        return Slots.owner(spread.topology().slots(), Slots.of("public", name));
    }

    /** A name with this prefix in one of these groups; empty if they have no slots. */
    Optional<String> nameIn(IntPredicate groups, String prefix) {
        return IntStream.range(0, NAMES_TRIED_MAX)
                .mapToObj(i -> prefix + i)
                .filter(name -> groups.test(groupOf(name)))
                .findFirst();
    }
}
