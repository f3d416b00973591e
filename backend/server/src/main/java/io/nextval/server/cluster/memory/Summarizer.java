package io.nextval.server.cluster.memory;

import io.nextval.server.cluster.ClusterView;
import io.nextval.server.command.SummarizeCommand;
import io.nextval.server.consensus.raft.GroupReplica;
import io.nextval.server.state.value.Answer;
import io.nextval.server.threads.DaemonThreads;
import io.nextval.server.threads.Periodic;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Proposes the summaries that are due in the groups that this node leads, on a thread of its own.
 *
 * <p>It has one command under way at a time, and then pauses for as long as that took. So a draw
 * waits for at most one command, and summaries get at most half of a group's time. A node whose
 * clock differs from the others proposes nothing.
 */
public final class Summarizer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Summarizer.class);
    private static final long PAUSE_MILLIS_MIN = 1_000;
    private static final long ANSWER_SECONDS = 30;

    /** The pause between two searches is this many times as long as a search. */
    private static final int SEARCH_SHARE = 100;

    private final ClusterView view;

    private final ScheduledExecutorService thread;

    /** Starts the thread. */
    public Summarizer(ClusterView view) {
        this.view = view;
        thread = Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("summaries"));
        Periodic.selfPaced(thread, "summaries of accounts", this::tick);
    }

    private long tick() {
        long searchNanos = 0;
        for (GroupReplica replica : view.replicas()) {
            if (mayPropose(replica) && replica.state().memory().summarizes()) {

                long begin = System.nanoTime();
                List<SummarizeCommand> commands =
                        replica.lastKnown(state -> state.memory().dueSummaries())
                                .apply(view.clock().now().toEpochMilli());
                searchNanos += System.nanoTime() - begin;
                if (!proposeAll(replica, commands)) {
                    replica.state().memory().searchAgain();
                }
            }
        }
        return Math.max(
                PAUSE_MILLIS_MIN, TimeUnit.NANOSECONDS.toMillis(SEARCH_SHARE * searchNanos));
    }

    private boolean mayPropose(GroupReplica replica) {
        return replica.leading() && view.clock().aheadMillis() == 0;
    }

    /** Returns false if some commands were not applied. */
    private boolean proposeAll(GroupReplica replica, List<SummarizeCommand> commands) {
        boolean complete = true;
        try {
            for (SummarizeCommand command : commands) {
                if (!mayPropose(replica)) {
                    return false;
                }
                long begin = System.nanoTime();
                // A sequence that is being renamed or moved answers otherwise.
                complete &=
                        replica.submit(command).get(ANSWER_SECONDS, TimeUnit.SECONDS)
                                instanceof Answer.Created;
                TimeUnit.NANOSECONDS.sleep(System.nanoTime() - begin);
            }
            return complete;
        } catch (ExecutionException | TimeoutException e) {
            LOG.debug("group {}: a summary of accounts got no answer", replica.group(), e);
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
