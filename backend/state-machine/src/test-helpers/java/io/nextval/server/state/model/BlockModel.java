package io.nextval.server.state.model;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.Objects.requireNonNull;

import io.nextval.server.command.AlterSequenceCommand;
import io.nextval.server.command.BarrierCommand;
import io.nextval.server.command.Command;
import io.nextval.server.command.Feature;
import io.nextval.server.command.ReturnBlockCommand;
import io.nextval.server.command.TakeBlockCommand;
import io.nextval.server.command.value.Target;
import io.nextval.server.state.model.ModelSequence.CounterId;
import io.nextval.server.state.model.ModelSequence.Track;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.value.Answers;
import io.nextval.server.state.view.SequenceInfo;
import io.nextval.sql.model.Days;
import io.nextval.sql.model.SequenceDefinition;
import io.nextval.sql.model.SequenceOptions;

import org.jspecify.annotations.Nullable;

import java.math.BigInteger;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/** Takes and returns blocks as a leader does, and checks them and the kind of each sequence. */
final class BlockModel {
    private final SplittableRandom random;
    private final ModelCluster cluster;
    private final Model model;
    private final Consumer<Object> steps;

    /** By name, the return of a block that its leader has not sent. */
    private final Map<String, ReturnBlockCommand> unsent = new HashMap<>();

    BlockModel(SplittableRandom random, ModelCluster cluster, Model model, Consumer<Object> steps) {
        this.random = random;
        this.cluster = cluster;
        this.model = model;
        this.steps = steps;
    }

    /** The definition that a creation gives a sequence now. */
    static SequenceDefinition asCreated(ModelCluster cluster, String name, SequenceDefinition d) {
        return d.withLeaderBlocks(hasVersion(cluster, name) && !d.loading());
    }

    static boolean hasVersion(ModelCluster cluster, String name) {
        return cluster.group(cluster.owner(name)).knows(Feature.LEADER_BLOCKS);
    }

    /**
     * Checks the kind of a sequence after a command.
     *
     * @param hadVersion whether its group had the version for leader blocks before the command
     */
    static void checkKind(
            SequenceDefinition before, Command sent, SequenceDefinition after, boolean hadVersion) {
        boolean asked = false;
        for (Command each = sent; each != null; each = ModelCluster.wrapped(each)) {
            if (each instanceof AlterSequenceCommand alter) {
                SequenceOptions options = alter.options();
                asked = options.cache() != null && Boolean.TRUE.equals(options.ordered());
            }
        }
        boolean allowed = after.cache() > 1 && after.ordered() && !after.accounts();
        // An ALTER that is refused leaves the definition as it was.
        if (!after.equals(before)) {
            assertThat(after.leaderBlocks())
                    .as("whether it has leader blocks")
                    .isEqualTo(allowed && (before.leaderBlocks() || (asked && hadVersion)));
        }
    }

    /** Takes a block, and usually returns a part of it, sometimes after a restart. */
    void takeAndReturn(String name) {
        SequenceInfo info = requireNonNull(cluster.info(name));
        ModelSequence s = requireNonNull(model.sequences.get(name));
        int group = cluster.owner(name);
        sendLateReturn(name, info);
        long wanted = random.nextInt(8) == 0 ? Long.MAX_VALUE : random.nextInt(40);
        Answer answer = submit(group, new TakeBlockCommand(info.id(), wanted, 0));
        Track track = s.definition.leaderBlocks() ? s.track(new CounterId("", Days.NONE)) : null;
        long count = expectedCount(s, track, wanted);
        if (track == null || count == 0) {
            assertThat(answer).as("the answer without a block").isEqualTo(Answers.DONE);
            return;
        }
        long increment = s.definition.increment();
        long before = track.last;
        assertThat(answer)
                .isEqualTo(
                        new Answer.Granted(info.id(), before + increment, count, increment, null));
        track.last = before + count * increment;
        model.verify(name);

        long unused = random.nextLong(count + 1);
        var back = new ReturnBlockCommand(info.id(), info.epoch(), track.last, unused);
        if (random.nextInt(4) == 0) {
            unsent.put(name, back);
            return;
        }
        if (random.nextInt(4) == 0) {
            steps.accept("restart group " + group);
            cluster.restart(group);
        }
        submit(group, back);
        track.last = before + (count - unused) * increment;
        submit(group, new BarrierCommand(1, 1, List.of(new Target("public", name))));
        assertThat(requireNonNull(cluster.info(name)).epoch()).isEqualTo(info.epoch());
    }

    /** A return for a sequence that has since moved or changed must have no effect. */
    private void sendLateReturn(String name, SequenceInfo now) {
        ReturnBlockCommand late = unsent.remove(name);
        if (late != null && (late.epoch() != now.epoch() || late.end() != now.lastValue())) {
            submit(cluster.owner(name), late);
            model.verify(name);
        }
    }

    private static long expectedCount(ModelSequence s, @Nullable Track track, long wanted) {
        SequenceDefinition d = s.definition;
        if (track == null || !track.called || d.loading()) {
            return 0;
        }
        BigInteger step = BigInteger.valueOf(d.increment());
        BigInteger left =
                BigInteger.valueOf(d.increment() > 0 ? d.maxValue() : d.minValue())
                        .subtract(BigInteger.valueOf(track.last))
                        .divide(step);
        return left.divide(BigInteger.valueOf(1_000))
                .min(BigInteger.valueOf(1_000_000).divide(step.abs()))
                .min(BigInteger.valueOf(Math.min(wanted, d.cache())))
                .longValueExact();
    }

    private Answer submit(int group, Command command) {
        steps.accept(command);
        Answer answer = cluster.submit(group, command);
        steps.accept("    " + answer);
        return answer;
    }
}
