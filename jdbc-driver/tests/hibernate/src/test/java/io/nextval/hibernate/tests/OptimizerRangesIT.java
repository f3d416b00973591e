package io.nextval.hibernate.tests;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.wire.optimizers.IdOptimizer;
import io.nextval.wire.optimizers.IdOptimizer.Kind;

import org.hibernate.id.enhanced.AccessCallback;
import org.hibernate.id.enhanced.Optimizer;
import org.hibernate.id.enhanced.OptimizerFactory;
import org.hibernate.id.enhanced.StandardOptimizerDescriptor;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

/** Compares the rules of {@link IdOptimizer} with the ids of Hibernate's real optimizers. */
@Timeout(60)
@Tag("every-version")
final class OptimizerRangesIT {
    private static final List<Integer> INCREMENTS = List.of(1, 2, 3, 4, 5, 8, 9, -1, -4, -5);

    /** A setting of an application. */
    private record Choice(String name, Kind kind, int size) {
        IdOptimizer rule() {
            return IdOptimizer.of(kind, size);
        }

        boolean multiplies() {
            return kind == Kind.HILO || kind == Kind.LEGACY_HILO;
        }
    }

    private static List<Choice> choices() {
        List<Choice> all = new ArrayList<>(List.of(new Choice("none", Kind.NONE, 1)));
        for (int size : List.of(1, 2, 5)) {
            all.add(new Choice("pooled", Kind.POOLED, size));
            all.add(new Choice("pooled-lo", Kind.POOLED_LO, size));
            all.add(new Choice("pooled-lotl", Kind.POOLED_LO, size));
            all.add(new Choice("hilo", Kind.HILO, size));
            all.add(new Choice("legacy-hilo", Kind.LEGACY_HILO, size));
        }
        return all;
    }

    @Test
    void refusesThePairsThatRepeatAnId() {
        for (int increment : INCREMENTS) {
            for (Choice a : choices()) {
                for (Choice b : choices()) {
                    boolean refused =
                            a.rule().overlaps(b.rule(), increment)
                                    || a.rule().overlaps(a.rule(), increment)
                                    || b.rule().overlaps(b.rule(), increment);
                    boolean repeats = repeats(a, b, increment);
                    // With a larger step, ranges of different scales may happen to miss each other.
                    if (repeats || increment == 1 || !(a.multiplies() || b.multiplies())) {
                        assertThat(refused).as("%s, %s, by %s", a, b, increment).isEqualTo(repeats);
                    }
                }
            }
        }
    }

    @Test
    void skipsEnoughValuesForAChangeOfOptimizer() {
        for (int increment : List.of(5, 9, -5)) {
            for (Choice before : choices()) {
                for (Choice after : choices()) {
                    AtomicLong last = start(increment);
                    Set<Long> ids = new HashSet<>();
                    assertThat(new Application(before, last, increment).take(3, ids)).isTrue();
                    long skipped =
                            after.rule()
                                    .valuesToSkip(before.rule(), last.get(), increment)
                                    .longValueExact();
                    if (last.addAndGet(skipped * increment) > 100 || increment > 0) {
                        assertThat(new Application(after, last, increment).take(15, ids))
                                .as("%s, then %s, by %s", before, after, increment)
                                .isTrue();
                    }
                }
            }
        }
    }

    private static AtomicLong start(int increment) {
        return new AtomicLong(increment > 0 ? 1 - increment : 10_000);
    }

    /** The turns vary in length, so that each optimizer follows both itself and the other. */
    private static boolean repeats(Choice a, Choice b, int increment) {
        AtomicLong last = start(increment);
        Application first = new Application(a, last, increment);
        Application second = new Application(b, last, increment);
        Set<Long> ids = new HashSet<>();
        for (int turn = 0; turn < 12; turn++) {
            if (!first.take(1 + turn % 2, ids) || !second.take(1 + turn % 3, ids)) {
                return true;
            }
        }
        return false;
    }

    /** One of Hibernate's optimizers on a shared counter. */
    private static final class Application {
        private final Choice choice;
        private final Optimizer optimizer;
        private final AccessCallback source;

        Application(Choice choice, AtomicLong last, int increment) {
            this.choice = choice;
            optimizer =
                    OptimizerFactory.buildOptimizer(
                            StandardOptimizerDescriptor.fromExternalName(choice.name()),
                            Long.class,
                            choice.size(),
                            1);
            source =
                    (AccessCallback)
                            Proxy.newProxyInstance(
                                    AccessCallback.class.getClassLoader(),
                                    new Class<?>[] {AccessCallback.class},
                                    (proxy, method, arguments) -> answer(method, last, increment));
        }

        /** Takes about this many blocks, and returns whether all their ids were new. */
        boolean take(int blocks, Set<Long> ids) {
            boolean fresh = true;
            for (int i = 0; i < blocks * choice.size(); i++) {
                fresh &= ids.add((Long) optimizer.generate(source));
            }
            return fresh;
        }
    }

    /** Before Hibernate 8, a value comes in a holder. */
    private static @Nullable Object answer(Method method, AtomicLong last, int increment)
            throws ReflectiveOperationException {
        if (!method.getName().equals("getNextValue")) {
            return null;
        }
        long value = last.addAndGet(increment);
        Class<?> type = method.getReturnType();
        if (type == long.class) {
            return value;
        }
        Object holder =
                Class.forName("org.hibernate.id.IdentifierGeneratorHelper")
                        .getMethod("getIntegralDataTypeHolder", Class.class)
                        .invoke(null, Long.class);
        return type.getMethod("initialize", long.class).invoke(holder, value);
    }
}
