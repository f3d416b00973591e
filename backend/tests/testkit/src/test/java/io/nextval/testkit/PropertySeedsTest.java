package io.nextval.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.lifecycle.AfterContainer;

import java.util.ArrayList;
import java.util.List;

/** Two properties without a seed of their own get the same values. */
final class PropertySeedsTest {
    private static final List<Long> FIRST = new ArrayList<>();
    private static final List<Long> SECOND = new ArrayList<>();

    @Property(tries = 50)
    void first(@ForAll long value) {
        FIRST.add(value);
    }

    @Property(tries = 50)
    void second(@ForAll long value) {
        SECOND.add(value);
    }

    @AfterContainer
    static void bothGotTheSameValues() {
        assertThat(FIRST).hasSize(50).isEqualTo(SECOND);
    }
}
