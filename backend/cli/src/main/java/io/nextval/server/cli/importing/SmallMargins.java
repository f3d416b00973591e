package io.nextval.server.cli.importing;

import io.nextval.server.cli.backup.DumpPositions;
import io.nextval.server.cli.backup.position.MarginRule;
import io.nextval.server.cli.backup.position.Rate;
import io.nextval.sql.model.QualifiedName;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;

/** Finds the sequences of a dump whose rates suggest a larger margin than the user has chosen. */
public final class SmallMargins {
    private static final int WARNINGS_MAX = 20;

    private SmallMargins() {}

    /** Returns the lines for the operator; none if the margin covers every loaded sequence. */
    public static List<String> warnings(
            DumpPositions dump, long skipped, Predicate<QualifiedName> loaded) {
        Duration age = Duration.between(dump.taken(), Instant.now());
        List<String> warnings = new ArrayList<>();
        dump.rates()
                .forEach(
                        (name, rate) -> {
                            MarginRule.Estimate estimate = MarginRule.estimate(rate, age, 0);
                            if (estimate.values() > skipped
                                    && !rate.equals(Rate.NONE)
                                    && loaded.test(name)) {
                                warnings.add(
                                        String.format(
                                                Locale.ROOT,
                                                "warning: %s skips %,d values, but the estimate for a restore is %,d: %s",
                                                name.toSql(),
                                                skipped,
                                                estimate.values(),
                                                estimate.calculation()));
                            }
                        });
        List<String> lines = new ArrayList<>();
        if (!warnings.isEmpty()) {
            lines.add(
                    "Action is needed if sequences have issued numbers since the dump: before clients resume, run nextval restore, or import again, with a larger --margin. Sequences with a margin below the estimate: "
                            + warnings.size()
                            + ".");
            warnings.stream().limit(WARNINGS_MAX).forEach(lines::add);
        }
        return lines;
    }
}
