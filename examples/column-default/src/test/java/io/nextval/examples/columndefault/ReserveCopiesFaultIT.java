package io.nextval.examples.columndefault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.nextval.testkit.Seed;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;

/** Runs every {@link Step} in a seeded order, and checks that no INSERT gets a known id. */
@Tag("thorough")
@Tag("nightly")
@Timeout(600)
final class ReserveCopiesFaultIT {
    @RegisterExtension final Deployments deployments = new Deployments();

    @ParameterizedTest
    @EnumSource(names = {"OLDEST", "NEWEST"})
    void noIdRepeatsThroughRollbacksCrashesCopiesAndRefills(
            Version version, @TempDir Path directory) throws Exception {
        Deployment deployment = deployments.start(version, directory, 1);
        List<Step> steps = new ArrayList<>(List.of(Step.values()));
        steps.addAll(List.of(Step.values()));

        assertThat(firstWithADuplicate(deployment, steps)).isEmpty();
    }

    /** Each bug removes from the SQL file the guards that one step needs. */
    static Stream<Arguments> bugs() {
        return Stream.of(
                arguments(
                        Step.COPY_OF_FILES,
                        List.of("b.server_start = pg_postmaster_start_time\\(\\)\\s+AND")),
                arguments(
                        Step.TEMPLATE,
                        List.of("AND b.tickets_file = pg_relation_filepath\\(b.tickets\\)")),
                arguments(Step.DATA_OVER_ORIGINAL, List.of("WHERE log_cnt > 0")),
                arguments(
                        Step.CRASH, List.of("AND b.generation = .*> 0\\)", "UNLOGGED(?= TABLE)")));
    }

    @ParameterizedTest
    @MethodSource("bugs")
    void findsAPlantedDuplicate(Step step, List<String> guards, @TempDir Path directory)
            throws Exception {
        Deployment deployment = deployments.start(Version.OLDEST, directory, 1);
        String script = Files.readString(deployment.script());
        for (String guard : guards) {
            assertThat(script).containsPattern(guard);
            script = script.replaceAll(guard, "");
        }
        Files.writeString(deployment.script(), script);

        assertThat(firstWithADuplicate(deployment, List.of(Step.ROLLBACK, Step.REFILL, step)))
                .contains(step);
    }

    private static Optional<Step> firstWithADuplicate(Deployment deployment, List<Step> steps)
            throws Exception {
        Random random = new Random(Seed.next("ReserveCopiesFaultIT"));
        List<Step> shuffled = new ArrayList<>(steps);
        Collections.shuffle(shuffled, random);
        Database shop = deployment.shop(deployment.startServer(Step.ARCHIVING), "shop");
        Set<Long> seen = new HashSet<>();
        for (Step step : shuffled) {
            shop.refill();
            assertThat(shop.idsLeft()).as("the reserve before %s", step).isGreaterThan(500);
            for (long id : step.run(deployment, shop, 1 + random.nextInt(30))) {
                if (!seen.add(id)) {
                    return Optional.of(step);
                }
            }
        }
        return Optional.empty();
    }
}
