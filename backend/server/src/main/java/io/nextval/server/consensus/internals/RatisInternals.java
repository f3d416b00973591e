package io.nextval.server.consensus.internals;

import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer.Division;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.TimeoutExecutor;
import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.lang.invoke.MethodHandle;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Timer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntFunction;
import java.util.function.Predicate;

/**
 * The non-public members of Ratis that Nextval uses. Each is resolved once, with its full type;
 * {@link RatisCheck} stops the start if one is missing.
 *
 * <p>Ratis guards a replica's term, vote, role and configuration with the monitor of its {@link
 * Division}. A method that changes one of them throws unless the caller holds that monitor.
 */
public final class RatisInternals {
    private static final Members FIND = new Members();

    private static final Class<?> SERVER = FIND.type("server.impl.RaftServerImpl");
    private static final Class<?> STATE = FIND.type("server.impl.ServerState");
    private static final Class<?> ROLE = FIND.type("server.impl.RoleInfo");
    private static final Class<?> LEADER = FIND.type("server.impl.LeaderStateImpl");
    private static final Class<?> UPDATER = FIND.type("server.impl.StateMachineUpdater");
    private static final Class<?> PHASE = FIND.type("server.impl.StateMachineUpdater$State");
    private static final Class<?> WORKER =
            FIND.type("server.raftlog.segmented.SegmentedRaftLogWorker");
    private static final Class<?> TASK =
            FIND.type("server.raftlog.segmented.SegmentedRaftLog$Task");
    private static final Class<?> SEGMENTS =
            FIND.type("server.raftlog.segmented.SegmentedRaftLogCache$TruncationSegments");

    private static final MethodHandle GET_STATE = FIND.method(SERVER, STATE, "getState");
    private static final MethodHandle GET_ROLE = FIND.method(SERVER, ROLE, "getRole");
    private static final MethodHandle SET_ROLE =
            FIND.method(SERVER, void.class, "setRole", RaftPeerRole.class, Object.class);
    private static final MethodHandle TO_FOLLOWER =
            FIND.method(
                    SERVER,
                    CompletableFuture.class,
                    "changeToFollower",
                    long.class,
                    boolean.class,
                    boolean.class,
                    Object.class,
                    AtomicBoolean.class);
    private static final MethodHandle TO_CANDIDATE =
            FIND.method(SERVER, void.class, "changeToCandidate", boolean.class);
    private static final MethodHandle END_FIRST_ELECTION =
            FIND.method(SERVER, void.class, "setFirstElection", Object.class);

    private static final MethodHandle LAST_ENTRY =
            FIND.method(STATE, TermIndex.class, "getLastEntry");
    private static final MethodHandle RAISE_TERM =
            FIND.method(STATE, boolean.class, "updateCurrentTerm", long.class);
    private static final MethodHandle VOTED_FOR =
            FIND.method(STATE, RaftPeerId.class, "getVotedFor");
    private static final MethodHandle GRANT_VOTE =
            FIND.method(STATE, void.class, "grantVote", RaftPeerId.class);
    private static final MethodHandle PERSIST = FIND.method(STATE, void.class, "persistMetadata");
    private static final MethodHandle SET_CONFIGURATION =
            FIND.method(STATE, void.class, "setRaftConf", RaftConfiguration.class);
    private static final MethodHandle GET_UPDATER =
            FIND.method(STATE, UPDATER, "getStateMachineUpdater");

    private static final MethodHandle STOP_ELECTION =
            FIND.method(ROLE, CompletableFuture.class, "shutdownLeaderElection");
    private static final MethodHandle GET_LEADER =
            FIND.method(ROLE, Optional.class, "getLeaderState");
    private static final MethodHandle ADD_APPENDERS =
            FIND.method(
                    LEADER,
                    Collection.class,
                    "addSenders",
                    Collection.class,
                    long.class,
                    boolean.class);
    private static final MethodHandle REMOVE_APPENDERS =
            FIND.method(LEADER, void.class, "stopAndRemoveSenders", Predicate.class);
    private static final MethodHandle NOTIFY_APPENDERS =
            FIND.method(LEADER, void.class, "notifySenders");
    private static final MethodHandle FORGET_ENTRY =
            FIND.method(SERVER, void.class, "notifyTruncatedLogEntry", LogEntryProto.class);

    private static final MethodHandle GET_PHASE = FIND.getter(UPDATER, PHASE, "state");
    private static final MethodHandle RELOAD = FIND.constant(PHASE, "RELOAD");
    private static final MethodHandle GET_WORKER =
            FIND.getter(
                    FIND.type("server.raftlog.segmented.SegmentedRaftLog"),
                    WORKER,
                    "fileLogWorker");
    private static final MethodHandle GET_SEGMENT =
            FIND.getter(
                    WORKER,
                    FIND.type("server.raftlog.segmented.SegmentedRaftLogOutputStream"),
                    "out");
    private static final MethodHandle NEW_SEGMENTS =
            FIND.constructor(
                    SEGMENTS,
                    String.class,
                    FIND.type("server.raftlog.segmented.SegmentedRaftLogCache$SegmentFileInfo"),
                    List.class);
    private static final MethodHandle PURGE = FIND.method(WORKER, TASK, "purge", SEGMENTS);
    private static final MethodHandle TASK_FUTURE =
            FIND.method(TASK, CompletableFuture.class, "getFuture");

    private static final MethodHandle GET_TIMERS =
            FIND.getter(FIND.type("util.TimeoutTimer"), List.class, "timers");
    private static final MethodHandle SET_MEMOIZED =
            FIND.setter(FIND.type("util.MemoizedBase"), Object.class, "value");

    private RatisInternals() {}

    private interface Call<T extends @Nullable Object> {
        T run() throws Throwable;
    }

    private interface Step {
        void run() throws Throwable;
    }

    /** The members that could not be resolved. */
    static List<String> missing() {
        return FIND.missing();
    }

    /** The last entry of the log, or of the snapshot if the log is empty; null without both. */
    public static @Nullable TermIndex lastEntry(Division member) {
        return RatisInternals.<@Nullable TermIndex>get(
                () -> (TermIndex) LAST_ENTRY.invoke(GET_STATE.invoke(member)));
    }

    /** The candidate that has this replica's vote in its current term, or null. */
    public static @Nullable RaftPeerId votedFor(Division member) {
        return RatisInternals.<@Nullable RaftPeerId>get(
                () -> (RaftPeerId) VOTED_FOR.invoke(GET_STATE.invoke(member)));
    }

    /** Records a vote in memory; {@link #persistTermAndVote} must follow. */
    public static void grantVote(Division member, RaftPeerId candidate) {
        change(member, () -> GRANT_VOTE.invoke(GET_STATE.invoke(member), candidate));
    }

    /** Writes the file of term and vote. Blocks. */
    public static void persistTermAndVote(Division member) throws IOException {
        requireMonitor(member);
        try {
            PERSIST.invoke(GET_STATE.invoke(member));
        } catch (IOException | RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException("Ratis failed", e);
        }
    }

    /**
     * Raises the term in memory, and makes a leader or candidate a follower. A learner stays one.
     * Does not wait for the threads of the previous role.
     *
     * @param restartTimer whether a follower's election timeout starts again
     */
    public static void becomeFollower(
            Division member, long term, boolean restartTimer, String reason) {
        change(
                member,
                () ->
                        TO_FOLLOWER.invoke(
                                member,
                                term,
                                restartTimer,
                                true,
                                (Object) reason,
                                new AtomicBoolean()));
    }

    /**
     * Makes a follower a candidate, without a pre-vote round. Ratis stores the new term, which is
     * above both the replica's own and {@code latestTerm}, before this returns. Blocks.
     */
    public static void becomeCandidate(Division member, long latestTerm) {
        change(member, () -> RAISE_TERM.invoke(GET_STATE.invoke(member), latestTerm));
        change(member, () -> TO_CANDIDATE.invoke(member, true));
    }

    /** Tells a candidate's election thread to stop. The future completes when it has ended. */
    public static CompletableFuture<?> stopElection(Division member) {
        requireMonitor(member);
        return get(() -> (CompletableFuture<?>) STOP_ELECTION.invoke(GET_ROLE.invoke(member)));
    }

    /** Switches between follower and learner. Ratis runs the same timer thread for both. */
    public static void setRole(Division member, RaftPeerRole role) {
        change(member, () -> SET_ROLE.invoke(member, role, (Object) "its configuration"));
    }

    /** Registers a configuration. It takes effect unless one with a higher index is known. */
    public static void setConfiguration(Division member, RaftConfiguration configuration) {
        change(member, () -> SET_CONFIGURATION.invoke(GET_STATE.invoke(member), configuration));
    }

    /**
     * Makes a leader replicate to a node of its configuration, from the end of its log backwards.
     */
    public static void startAppender(Division leader, RaftPeer follower) {
        long next = leader.getRaftLog().getNextIndex() - 1;
        change(
                leader,
                () -> {
                    Object added =
                            ADD_APPENDERS.invoke(
                                    leaderState(leader), List.of(follower), next, true);
                    ((Collection<?>) added).forEach(appender -> ((LogAppender) appender).start());
                });
    }

    /** Makes a leader stop replicating to a node. Does not wait for the appender's thread. */
    public static void stopAppender(Division leader, RaftPeerId follower) {
        Predicate<LogAppender> which = appender -> appender.getFollowerId().equals(follower);
        change(leader, () -> REMOVE_APPENDERS.invoke(leaderState(leader), which));
    }

    /** Tells this leader's appenders that the log has a new entry. */
    public static void notifyAppenders(Division leader) {
        change(leader, () -> NOTIFY_APPENDERS.invoke(leaderState(leader)));
    }

    /** Drops the configuration or the pending request of an entry that is about to be truncated. */
    public static void forgetEntry(Division member, LogEntryProto entry) {
        change(member, () -> FORGET_ENTRY.invoke(member, entry));
    }

    /**
     * Completes once the log's worker has done all the writes and truncations that are queued now.
     * It queues an empty purge after them.
     */
    public static CompletableFuture<?> queuedWrites(RaftLog log) {
        return get(
                () -> {
                    Object nothing = NEW_SEGMENTS.invoke("nothing", null, List.of());
                    return (CompletableFuture<?>)
                            TASK_FUTURE.invoke(PURGE.invoke(GET_WORKER.invoke(log), nothing));
                });
    }

    /**
     * Ends the short timeout of the first election after a start. Ratis keeps it while rounds time
     * out, so it would never count votes that take longer.
     */
    public static void useRegularElectionTimeout(Division member) {
        run(() -> END_FIRST_ELECTION.invoke(member, (Object) "a late vote"));
    }

    /** Whether the apply thread has not finished loading the snapshot that was installed last. */
    public static boolean isLoadingSnapshot(Division member) {
        return get(
                () ->
                        GET_PHASE
                                .invoke(GET_UPDATER.invoke(GET_STATE.invoke(member)))
                                .equals(RELOAD.invoke()));
    }

    /**
     * The stream to the log's open segment, for comparison by identity: Ratis creates a new one for
     * each segment. Call it from the log's worker thread, during a flush.
     */
    public static Object openSegment(RaftLog log) {
        return get(() -> GET_SEGMENT.invoke(GET_WORKER.invoke(log)));
    }

    /** Replaces the timers that all Ratis servers of this JVM share. */
    static void replaceTimers(IntFunction<Timer> timers) {
        List<?> suppliers = get(() -> (List<?>) GET_TIMERS.invoke(TimeoutExecutor.getInstance()));
        for (int i = 0; i < suppliers.size(); i++) {
            Object supplier = suppliers.get(i);
            Object timer = timers.apply(i);
            run(() -> SET_MEMOIZED.invoke(supplier, timer));
        }
    }

    private static Object leaderState(Division leader) throws Throwable {
        return ((Optional<?>) GET_LEADER.invoke(GET_ROLE.invoke(leader))).orElseThrow();
    }

    private static void requireMonitor(Division member) {
        if (!Thread.holdsLock(member)) {
            throw new IllegalStateException(
                    "the monitor of " + member.getMemberId() + " is not held");
        }
    }

    private static void change(Division member, Step step) {
        requireMonitor(member);
        run(step);
    }

    private static void run(Step step) {
        var unused =
                get(
                        () -> {
                            step.run();
                            return true;
                        });
    }

    private static <T extends @Nullable Object> T get(Call<T> call) {
        try {
            return call.run();
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException("Ratis failed", e);
        }
    }
}
