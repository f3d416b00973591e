package io.nextval.server.consensus.replication;

import io.netty.channel.EventLoop;
import io.nextval.server.threads.DeferredWakeUps;

import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;

/**
 * Proves that no later term had a leader when a call began: a majority of the voters was still in
 * this leader's term afterwards (Ongaro's thesis, 6.4). There is one for each group and event loop,
 * with connections of its own, so that a check needs no change of threads. Only {@link #add} is
 * thread-safe.
 *
 * <p>Calls share rounds, but <b>a round begins after all of its calls have arrived</b>: an earlier
 * reply says nothing about an election since then. Each round reads the term and the latest
 * configuration anew, and asks each voter at most once. The timers affect only speed, because a
 * failed check proves nothing and its calls go through the log.
 */
public final class TermCheck {
    /** The result of a failed check. No block has this term. */
    public static final long FAILED = -1;

    private static final int ROUNDS_MAX = 2;

    /** After this time, a round also asks the voters that the majority did not need. */
    private static final long LATE_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    /** How often a round asks all voters, to find the fastest. */
    private static final long RANK_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** A round fails after this time, or after {@link #ROUND_TRIPS} with distant voters. */
    private static final long PATIENCE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private static final int ROUND_TRIPS = 3;

    private final RaftServer.Division division;
    private final BooleanSupplier serves;
    private final EventLoop loop;
    private final Queue<LongConsumer> queued = new ConcurrentLinkedQueue<>();

    /** Set while {@link #begin} is due, or waits for the end of a round. */
    private final AtomicBoolean scheduled = new AtomicBoolean();

    private final Runnable begin = this::begin;
    private final Runnable wake = this::wake;
    private final List<Round> rounds = new ArrayList<>(ROUNDS_MAX);
    private @Nullable RaftConfiguration configuration;

    /** The other voters of that configuration, the fastest first; null if it permits no check. */
    private @Nullable List<TermWitness> voters;

    private long rankedNanos = System.nanoTime() - RANK_NANOS;
    private boolean ticking;

    /**
     * @param serves whether this node may answer calls as the leader, which is no proof
     */
    public TermCheck(RaftServer.Division division, BooleanSupplier serves, EventLoop loop) {
        this.division = division;
        this.serves = serves;
        this.loop = loop;
    }

    /**
     * Checks the term for a call that has arrived.
     *
     * @param call is told the confirmed term or {@link #FAILED}, once; it must not block
     */
    public void add(LongConsumer call) {
        queued.add(call);
        if (scheduled.compareAndSet(false, true)) {
            DeferredWakeUps.run(wake);
        }
    }

    private void wake() {
        try {
            loop.execute(begin);
        } catch (RejectedExecutionException e) {
            // The node is closing.
            takeQueued().forEach(call -> call.accept(FAILED));
        }
    }

    private List<LongConsumer> takeQueued() {
        scheduled.set(false);
        List<LongConsumer> calls = new ArrayList<>();
        for (LongConsumer call = queued.poll(); call != null; call = queued.poll()) {
            calls.add(call);
        }
        return calls;
    }

    private void begin() {
        if (rounds.size() >= ROUNDS_MAX) {
            return;
        }
        List<LongConsumer> calls = takeQueued();
        if (calls.isEmpty()) {
            return;
        }
        // The term is read twice, so that the voters are those of this node in that term.
        long term = division.getInfo().getCurrentTerm();
        List<TermWitness> others = otherVoters();
        if (others == null || division.getInfo().getCurrentTerm() != term) {
            tell(calls, FAILED);
        } else if (others.isEmpty()) {
            tell(calls, term);
        } else {
            Round round = new Round(calls, term, others);
            rounds.add(round);
            boolean ranks = round.begunNanos - rankedNanos > RANK_NANOS;
            rankedNanos = ranks ? round.begunNanos : rankedNanos;
            round.ask(ranks ? others.size() : round.needed);
            tickLater();
        }
    }

    private @Nullable List<TermWitness> otherVoters() {
        RaftConfiguration latest = division.getRaftConf();
        if (!latest.equals(configuration)) {
            configuration = latest;
            List<RaftPeer> all = List.copyOf(latest.getCurrentPeers()); // without the learners
            List<TermWitness> others =
                    all.stream()
                            .filter(peer -> !peer.getId().equals(division.getId()))
                            .map(peer -> new TermWitness(division, peer, loop))
                            .toList();
            boolean votes = others.size() < all.size();
            voters = votes && latest.getPreviousPeers().isEmpty() ? others : null;
        }
        return voters;
    }

    private void tell(List<LongConsumer> calls, long term) {
        long result = serves.getAsBoolean() ? term : FAILED;
        boolean began = DeferredWakeUps.begin();
        try {
            for (LongConsumer call : calls) {
                call.accept(result);
            }
        } finally {
            if (began) {
                DeferredWakeUps.end();
            }
        }
    }

    private void tickLater() {
        if (!ticking && !rounds.isEmpty()) {
            ticking = true;
            var unused = loop.schedule(this::tick, LATE_NANOS, TimeUnit.NANOSECONDS);
        }
    }

    private void tick() {
        ticking = false;
        long now = System.nanoTime();
        for (Round round : List.copyOf(rounds)) {
            if (now - round.begunNanos > round.patienceNanos()) {
                round.end(FAILED);
            } else if (now - round.begunNanos > LATE_NANOS) {
                round.ask(round.others.size());
            }
        }
        tickLater();
    }

    private final class Round implements TermWitness.Listener {
        private final List<LongConsumer> calls;
        private final long term;
        private final List<TermWitness> others;

        /** How many of them form a majority with this node. */
        private final int needed;

        private final long begunNanos = System.nanoTime();
        private final List<TermWitness> confirming = new ArrayList<>(2);

        /** How many of the others have been asked, from the first on. */
        private int asked;

        private int refusals;
        private boolean over;

        Round(List<LongConsumer> calls, long term, List<TermWitness> others) {
            this.calls = calls;
            this.term = term;
            this.others = others;
            this.needed = (others.size() + 1) / 2;
        }

        void ask(int upTo) {
            while (!over && asked < Math.min(upTo, others.size())) {
                others.get(asked++).ask(this);
            }
        }

        long patienceNanos() {
            long slowest = 0;
            for (TermWitness voter : others) {
                slowest = Math.max(slowest, voter.roundTripNanos());
            }
            return Math.max(PATIENCE_NANOS, ROUND_TRIPS * slowest);
        }

        @Override
        public void answered(TermWitness voter, long followedTerm) {
            if (over) {
                return;
            } else if (followedTerm == term) {
                confirming.add(voter);
                if (confirming.size() == needed) {
                    rank();
                    end(term);
                }
            } else if (++refusals > others.size() - needed) {
                end(FAILED);
            } else {
                ask(asked + 1);
            }
        }

        /** Lets later rounds begin with the voters that have answered this one first. */
        @SuppressWarnings("ReferenceEquality") // the configuration may have changed
        private void rank() {
            if (asked > needed && others == voters) {
                List<TermWitness> ranked = new ArrayList<>(confirming);
                others.stream().filter(voter -> !confirming.contains(voter)).forEach(ranked::add);
                voters = ranked;
            }
        }

        void end(long result) {
            if (over) {
                return;
            }
            over = true;
            rounds.remove(this);
            tell(calls, result);
            if (scheduled.get()) {
                wake();
            }
        }
    }
}
