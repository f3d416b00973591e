package io.nextval.integrations.disaster;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.integrations.Postgres;
import io.nextval.testkit.Clusters;
import io.nextval.testkit.Sql;

import org.hibernate.id.IdentifierGeneratorHelper;
import org.hibernate.id.IntegralDataTypeHolder;
import org.hibernate.id.enhanced.AccessCallback;
import org.hibernate.id.enhanced.Optimizer;
import org.hibernate.id.enhanced.OptimizerFactory;
import org.hibernate.id.enhanced.StandardOptimizerDescriptor;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** After an id file has positioned a sequence, none of Hibernate's optimizers repeats an id. */
@Timeout(600)
@Tag("nightly")
final class StoredIdsIT {
    private static final int SIZE = 5;

    @RegisterExtension static final Postgres POSTGRES = new Postgres("stored_ids");

    @RegisterExtension final Clusters clusters = new Clusters();

    /**
     * One sequence, with a table of the same name.
     *
     * @param stored how many ids each of two applications takes after the dump
     */
    private record Case(
            String name, String optimizer, int increment, int cache, boolean recorded, int stored) {
        /** Hibernate's pooled-lo cannot use negative values, so none counts down below zero. */
        void create(String cluster) throws SQLException {
            Sql.execute(
                    cluster,
                    "CREATE SEQUENCE %s INCREMENT %d CACHE %d MINVALUE 1 MAXVALUE 1000000 START %d"
                            .formatted(name, increment, cache, increment > 0 ? 1 : 9000));
            if (recorded) {
                String record =
                        optimizer.equals("none")
                                ? "none"
                                : optimizer.replace("lotl", "lo") + " " + SIZE;
                Sql.execute(
                        cluster,
                        "COMMENT ON SEQUENCE %s IS '[optimizers: %s]'".formatted(name, record));
            }
        }

        /** Starts an application, and returns its first ids. */
        List<Long> take(String cluster, int count) {
            Optimizer generator =
                    OptimizerFactory.buildOptimizer(
                            StandardOptimizerDescriptor.fromExternalName(optimizer),
                            Long.class,
                            SIZE,
                            1);
            List<Long> ids = new ArrayList<>();
            for (int i = 0; i < count; i++) {
                ids.add((Long) generator.generate(new Draw(cluster, name)));
            }
            return ids;
        }
    }

    private record Draw(String cluster, String sequence) implements AccessCallback {
        @Override
        public IntegralDataTypeHolder getNextValue() {
            try {
                return IdentifierGeneratorHelper.getIntegralDataTypeHolder(Long.class)
                        .initialize(Sql.next(cluster, sequence));
            } catch (SQLException e) {
                throw new IllegalStateException(e);
            }
        }

        @Override
        public @Nullable String getTenantIdentifier() {
            return null;
        }
    }

    private static List<Case> cases() {
        List<Case> all = new ArrayList<>();
        for (String optimizer :
                List.of("none", "pooled", "pooled-lo", "pooled-lotl", "hilo", "legacy-hilo")) {
            for (int increment :
                    optimizer.endsWith("hilo") ? List.of(1, SIZE) : List.of(SIZE, -SIZE)) {
                for (int stored : List.of(2 * SIZE, 2 * SIZE + 1)) {
                    for (boolean recorded : List.of(false, true)) {
                        all.add(
                                new Case(
                                        "s" + all.size(),
                                        optimizer,
                                        increment,
                                        1,
                                        recorded,
                                        stored));
                    }
                }
            }
        }
        all.add(new Case("cached", "none", 1, 20, false, 13));
        return all;
    }

    /** The restore has no margin, which would hide a wrong position. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void noOptimizerRepeatsAStoredId(boolean reconciles, @TempDir Path directory) throws Exception {
        Operator operator = new Operator(directory);
        String lost = clusters.start(1).url();
        StringBuilder file = new StringBuilder("database = " + POSTGRES.url() + "\n");
        for (Case each : cases()) {
            each.create(lost);
            file.append("sequence = %1$s\ncolumns = %1$s.id\n".formatted(each.name()));
        }
        operator.write("shop.ids", file.toString());
        operator.use(lost);
        operator.run("nextval dump -o nextval.sql");
        Map<Case, List<Long>> stored = new HashMap<>();
        for (Case each : cases()) {
            List<Long> ids = each.take(lost, each.stored());
            ids.addAll(each.take(lost, each.stored()));
            stored.put(each, ids);
            POSTGRES.execute(
                    "DROP TABLE IF EXISTS " + each.name(),
                    "CREATE TABLE %s AS SELECT unnest(ARRAY%s) AS id".formatted(each.name(), ids));
        }

        String restored = clusters.start(1).url();
        operator.use(restored);
        if (reconciles) {
            operator.run("nextval restore --dump nextval.sql --margin 0");
            operator.run(Operator.commands("reference/disasters.md", "Reconcile ids").get(0));
        } else {
            operator.run("nextval restore --dump nextval.sql --id-file shop.ids --margin 0");
        }

        stored.forEach(
                (each, ids) -> {
                    int sign = Integer.signum(each.increment());
                    long reach = ids.stream().mapToLong(id -> id * sign).max().orElseThrow();
                    boolean multiplies = each.optimizer().endsWith("hilo") && !each.recorded();
                    long limit = (reach + 2L * SIZE * SIZE) * (multiplies ? SIZE + 1 : 1);
                    List<Long> later = each.take(restored, 3 * SIZE);
                    assertThat(later).as("%s", each).doesNotContainAnyElementsOf(ids);
                    assertThat(later.get(0) * sign).as("%s", each).isBetween(reach + 1, limit);
                });
    }
}
