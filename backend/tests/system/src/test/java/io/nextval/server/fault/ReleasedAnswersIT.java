package io.nextval.server.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.nextval.server.command.AdoptSlotsCommand;
import io.nextval.server.command.Batch;
import io.nextval.server.command.BatchCodec;
import io.nextval.server.command.ChunkCommand;
import io.nextval.server.command.ClusterVersion;
import io.nextval.server.command.Command;
import io.nextval.server.command.SetBudgetCommand;
import io.nextval.server.command.SetClusterVersionCommand;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.Requests;
import io.nextval.server.state.model.History;
import io.nextval.server.state.model.ModelCluster;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.value.NoticeText;
import io.nextval.server.state.value.Slots;
import io.nextval.server.state.value.StateLimits;
import io.nextval.sql.error.SqlState;
import io.nextval.sql.model.SequenceOptions;
import io.nextval.testkit.Distribution;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Applies the same log entries to this state machine and to that in each release's jars. The
 * answers and the snapshots must be equal, refusals included. Before release 0.3.0, refusals had
 * other words, and snapshots of 0.1.0 other times, so only the SQLSTATE and the values of those
 * answers are compared.
 */
@Timeout(600)
@Tag("thorough")
final class ReleasedAnswersIT {
    private static final int HISTORIES = Integer.getInteger("nextval.histories", 40);

    @Test
    void generatedLogsGetTheAnswersOfEachRelease() throws Exception {
        assumeTrue(!Distribution.releases().isEmpty(), "no released version in -Dnextval.released");
        for (Distribution distribution : Distribution.releases()) {
            try (URLClassLoader release = load(distribution)) {
                boolean exact =
                        !distribution
                                .directory()
                                .getFileName()
                                .toString()
                                .matches("nextval-0\\.[12]\\.0");
                List<String> answers = new ArrayList<>();
                for (int seed = 1; seed <= HISTORIES; seed++) {
                    History.Kind kind =
                            seed % 2 == 0 || !exact
                                    ? History.Kind.RELEASED
                                    : History.Kind.WITHOUT_SUMMARIES;
                    answers.addAll(
                            replay(
                                    release,
                                    new History(seed, kind, 2).run(60).cluster().log(),
                                    exact));
                }
                long refusals =
                        answers.stream().filter(answer -> answer.contains("Rejected")).count();
                System.out.printf(
                        "%s: %d equal answers, %d of them refusals%n",
                        distribution, answers.size(), refusals);
                assertThat(refusals).isBetween((long) HISTORIES, answers.size() - 10L * HISTORIES);
            }
        }
    }

    @Test
    void theFixedLimitOnAccountsRefusesTheSameDrawAsInTheLastReleaseWithIt() throws Exception {
        assumeTrue(
                Distribution.releaseWithoutSummaries().isPresent(),
                "no released version in -Dnextval.released");
        List<Command> commands =
                new ArrayList<>(
                        List.of(
                                new AdoptSlotsCommand(0, Slots.COUNT - 1),
                                Requests.register(1),
                                new SetClusterVersionCommand(ClusterVersion.V0_4),
                                new SetBudgetCommand(4L << 30, 1_600L << 20, 1 << 20, 1_600L << 20),
                                Requests.createSequence(
                                        Requests.call(1),
                                        "invoices",
                                        SequenceOptions.builder()
                                                .accounts(true)
                                                .build()
                                                .resolve())));
        for (int call = 2; call < 53; call++) {
            commands.add(
                    Requests.next(
                            Requests.call(call), "invoices", StateLimits.ACCOUNTS_PER_DRAW_MAX));
        }
        try (URLClassLoader release = load(Distribution.releaseWithoutSummaries().orElseThrow())) {
            List<String> answers =
                    replay(
                            release,
                            commands.stream()
                                    .map(
                                            command ->
                                                    new ModelCluster.Entry(
                                                            1, new Batch(1, 1, List.of(command))))
                                    .toList(),
                            true);

            assertThat(answers).hasSameSizeAs(commands).last().asString().contains("54000");
        }
    }

    /** Leaves out the entries that the release cannot read, and returns the other answers. */
    private static List<String> replay(
            ClassLoader release, List<ModelCluster.Entry> log, boolean exact) throws Exception {
        Class<?> state = release.loadClass(GroupState.class.getName());
        Method decode =
                release.loadClass(BatchCodec.class.getName()).getMethod("decode", ByteBuffer.class);
        Method apply = state.getMethod("apply", decode.getReturnType());
        List<Object> theirs = new ArrayList<>();
        List<GroupState> ours = new ArrayList<>();
        for (int group = 0; group <= ModelCluster.GROUPS; group++) {
            theirs.add(state.getMethod("empty", int.class).invoke(null, group));
            ours.add(GroupState.empty(group));
        }
        List<String> answers = new ArrayList<>();
        boolean whole = true;
        for (ModelCluster.Entry entry : log) {
            Batch batch = entry.batch();
            Object decoded = decoded(decode, batch);
            if (decoded == null) {
                batch =
                        new Batch(
                                batch.logTimeMillis(),
                                batch.commands()); // release 0.1.0 has no wall clock
                decoded = decoded(decode, batch);
            }
            if (decoded == null) {
                whole = false;
            } else if (!whole && batch.commands().get(0) instanceof ChunkCommand) {
                break; // this copy is of a state that the shortened log does not produce
            } else {
                String expected = String.valueOf(apply.invoke(theirs.get(entry.group()), decoded));
                Answer actual = ours.get(entry.group()).apply(batch).get(0);
                if (exact) {
                    assertThat(List.of(actual)).as("%s", batch).hasToString(expected);
                } else {
                    assertThat(withoutWording(List.of(withoutLaterWarning(actual)).toString()))
                            .as("%s", batch)
                            .isEqualTo(withoutWording(expected));
                }
                answers.add(expected);
            }
        }
        for (int group = 0; exact && group <= ModelCluster.GROUPS; group++) {
            byte[] expected = (byte[]) state.getMethod("snapshot").invoke(theirs.get(group));
            assertThat(
                            ByteBuffer.wrap(ours.get(group).snapshot())
                                    .mismatch(ByteBuffer.wrap(expected)))
                    .as("the first different byte of a snapshot")
                    .isEqualTo(-1);
        }
        return answers;
    }

    private static String withoutWording(String answer) {
        return answer.replaceFirst("(?s)^(\\[Rejected\\[sqlState=\\w+),.*", "$1");
    }

    /**
     * Release 0.3.0 added a warning to the number of a known key, an answer that is not recorded.
     */
    private static Answer withoutLaterWarning(Answer answer) {
        if (answer instanceof Answer.Coded coded && isOfOtherPeriod(coded.warning())) {
            return new Answer.Coded(coded.value(), coded.code(), null);
        }
        return answer instanceof Answer.Warned warned && isOfOtherPeriod(warned.warning())
                ? warned.value()
                : answer;
    }

    private static boolean isOfOtherPeriod(@Nullable NoticeText warning) {
        return warning != null && warning.sqlState().equals(SqlState.OTHER_PERIOD);
    }

    private static @Nullable Object decoded(Method decode, Batch batch)
            throws IllegalAccessException {
        try {
            return decode.invoke(null, ByteBuffer.wrap(BatchCodec.encode(batch)));
        } catch (InvocationTargetException e) {
            assertThat(String.valueOf(e.getCause())).contains("CommandFormatException");
            return null;
        }
    }

    private static URLClassLoader load(Distribution release) throws IOException {
        List<URL> jars = new ArrayList<>();
        try (Stream<Path> files = Files.list(release.directory().resolve("lib"))) {
            for (Path jar : files.toList()) {
                jars.add(jar.toUri().toURL());
            }
        }
        return new URLClassLoader(jars.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
    }
}
