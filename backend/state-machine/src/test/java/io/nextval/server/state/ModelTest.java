package io.nextval.server.state;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.Objects.requireNonNull;

import io.nextval.server.command.AdvanceCommand;
import io.nextval.server.command.AlterSequenceCommand;
import io.nextval.server.command.CommandTag;
import io.nextval.server.command.NextByNameCommand;
import io.nextval.server.command.OnCounterCommand;
import io.nextval.server.command.value.CounterChoice;
import io.nextval.server.state.model.History;
import io.nextval.server.state.model.ModelCluster;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.value.Answers;
import io.nextval.server.state.view.CounterInfo;
import io.nextval.server.state.view.SequenceInfo;
import io.nextval.server.state.view.Violation;
import io.nextval.sql.model.Days;
import io.nextval.sql.model.SequenceDefinition;
import io.nextval.sql.model.SequenceOptions;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.EnumSet;
import java.util.Set;

/**
 * Generated histories of all commands. {@code -Dnextval.seed=S} is the first seed, and {@code
 * -Dnextval.histories=N} their number.
 */
@Timeout(1_800)
@Tag("thorough")
final class ModelTest {

    private static final long SEED = Long.getLong("nextval.seed", 1);
    private static final int HISTORIES = Integer.getInteger("nextval.histories", 3_000);
    private static final int STEPS = 60;

    @Test
    void everyCommandKeepsTheInvariantsAndAgreesWithTheModel() {
        Set<CommandTag> missing = EnumSet.allOf(CommandTag.class);
        for (long seed = SEED; seed < SEED + HISTORIES; seed++) {
            missing.removeAll(
                    new History(seed, History.Kind.ALL, 1 + (int) (seed & 1))
                            .run(STEPS)
                            .cluster()
                            .tags());
        }
        assertThat(missing)
                .as("commands that no history has; add them to the generators")
                .isEmpty();
    }

    @Test
    void damageFromTheLastReleaseIsReadIsolatedAndRepaired() {
        Set<Violation.Rule> seen = EnumSet.noneOf(Violation.Rule.class);
        for (long seed = SEED; seed < SEED + HISTORIES; seed++) {
            History history = new History(seed, History.Kind.RELEASED, 1);
            if (seed % 2 == 0) {
                history.putCounterBehindAccounts(history.names().get(0));
            }
            history.run(STEPS / 2);
            try {
                repair(history.cluster(), history.names().get(0), seen);
            } catch (RuntimeException | AssertionError e) {
                throw new AssertionError("seed " + seed + ": " + e, e);
            }
        }
        assertThat(seen)
                .contains(
                        Violation.Rule.ONE_ACCOUNT_PER_NUMBER,
                        Violation.Rule.PAST_ACCOUNTS,
                        Violation.Rule.PAST_KEYS);
    }

    private static void repair(ModelCluster cluster, String name, Set<Violation.Rule> seen) {
        cluster.check();
        SequenceInfo damaged = cluster.info(name);
        if (damaged == null || !damaged.isDamaged()) {
            return;
        }
        cluster.restart(cluster.owner(name));
        assertThat(cluster.move(name)).isTrue();
        assertThat(requireNonNull(cluster.info(name)).sequenceUsage().violations())
                .isEqualTo(damaged.sequenceUsage().violations());
        widen(cluster, name, damaged.definition());
        for (Violation violation :
                requireNonNull(cluster.info(name)).sequenceUsage().violations()) {
            seen.add(violation.rule());
            CounterChoice counter = counter(cluster, damaged, violation);
            assertThat(draw(cluster, name, counter)).isInstanceOf(Answer.Rejected.class);

            Answer repaired =
                    cluster.run(
                            name,
                            ticket ->
                                    new OnCounterCommand(
                                            counter,
                                            false,
                                            new AdvanceCommand(
                                                    ticket,
                                                    "public",
                                                    name,
                                                    violation.reached(),
                                                    "repair")));

            assertThat(repaired).isNotInstanceOf(Answer.Rejected.class);
            if (draw(cluster, name, counter) instanceof Answer.Granted next) {
                assertThat(Long.compare(next.first(), violation.reached()))
                        .isEqualTo(Long.signum(next.increment()));
            }
        }
        assertThat(requireNonNull(cluster.info(name)).isDamaged()).isFalse();
        cluster.restart(cluster.owner(name));
        History.assertInvariants(cluster.group(cluster.owner(name)));
    }

    /** The bounds may have been narrowed while the sequence was behind. */
    private static void widen(ModelCluster cluster, String name, SequenceDefinition now) {
        long min = now.numbering().format().isEmpty() ? Long.MIN_VALUE : 0;
        SequenceOptions wide =
                SequenceOptions.builder()
                        .minValue(new SequenceOptions.Bound(min))
                        .maxValue(new SequenceOptions.Bound(Long.MAX_VALUE))
                        .build();
        assertThat(
                        cluster.run(
                                name,
                                ticket ->
                                        new AlterSequenceCommand(
                                                ticket, "public", name, false, wide, false, null)))
                .isEqualTo(Answers.DONE);
    }

    private static CounterChoice counter(
            ModelCluster cluster, SequenceInfo info, Violation violation) {
        for (CounterInfo counter : cluster.counters(info.name())) {
            if (counter.key() == violation.counter()) {
                return new CounterChoice(
                        counter.series(),
                        counter.periodStart() == Days.NONE
                                ? Days.MAX
                                : info.definition().numbering().periodEnd(counter.periodStart()));
            }
        }
        return CounterChoice.NONE;
    }

    private static Answer draw(ModelCluster cluster, String name, CounterChoice counter) {
        return cluster.run(
                name,
                ticket ->
                        new OnCounterCommand(
                                counter,
                                false,
                                new NextByNameCommand(ticket, "public", name, 1, true)));
    }
}
