package io.nextval.server.execution.statements.ddl;

import io.nextval.server.cluster.ClusterView;
import io.nextval.server.command.AlterSequenceCommand;
import io.nextval.server.command.Command;
import io.nextval.server.command.CreateSequenceCommand;
import io.nextval.server.command.ForDatabaseCommand;
import io.nextval.server.consensus.raft.GroupReplica;
import io.nextval.server.execution.errors.FailureFrames;
import io.nextval.server.execution.statements.reply.Outcome;
import io.nextval.server.state.view.SequenceInfo;
import io.nextval.server.threads.DaemonThreads;
import io.nextval.sql.model.Numbering;

import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Compares the formats of a new or altered sequence before its command enters the log. Thread-safe;
 * never blocks.
 *
 * <p>The state machine still decides, because only it knows the definition that an ALTER changes.
 * On the leader it finds the comparisons done, so no draw waits for them. One thread does them all,
 * which also admits such commands to the log no faster than a follower can apply them.
 */
public final class FormatChecks implements AutoCloseable {
    private static final int WAITING_MAX = 64;

    private final ClusterView view;
    private final ThreadPoolExecutor thread =
            new ThreadPoolExecutor(
                    1,
                    1,
                    1,
                    TimeUnit.MINUTES,
                    new ArrayBlockingQueue<>(WAITING_MAX),
                    DaemonThreads.named("format-check"));

    public FormatChecks(ClusterView view) {
        this.view = view;
        thread.allowCoreThreadTimeOut(true);
    }

    /** The same outcome; later, if its command gives a sequence several formats. */
    public Outcome checked(Outcome outcome) {
        if (!(outcome instanceof Outcome.Proposed proposed)) {
            return outcome;
        }
        List<Numbering> costly =
                numberings(proposed.group(), proposed.command().withoutUser()).stream()
                        .filter(
                                each ->
                                        !each.changes().isEmpty()
                                                && each.changes().size() <= Numbering.CHANGES_MAX)
                        .toList();
        if (costly.isEmpty()) {
            return outcome;
        }
        try {
            // The state machine reports a format that is not valid, in the order of its checks.
            return new Outcome.Later(
                    CompletableFuture.runAsync(
                                    () -> costly.forEach(Numbering::compareFormats), thread)
                            .handle((done, invalid) -> outcome));
        } catch (RejectedExecutionException e) {
            return new Outcome.Answered(
                    FailureFrames.overloaded(
                            "too many statements are waiting for the check of their formats"));
        }
    }

    private List<Numbering> numberings(int group, Command command) {
        GroupReplica replica = view.replica(group);
        if (replica == null || !replica.leading()) {
            return List.of();
        } else if (command instanceof ForDatabaseCommand wrapper) {
            return numberings(group, wrapper.command());
        } else if (command instanceof CreateSequenceCommand create) {
            return List.of(create.definition().numbering());
        } else if (command instanceof AlterSequenceCommand alter) {
            SequenceInfo now =
                    replica.lastKnown(state -> state.sequenceInfo(alter.schema(), alter.name()));
            if (now != null) {
                Numbering before = now.definition().numbering();
                return List.of(before, alter.options().numbering().applyTo(before));
            }
        }
        return List.of();
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
