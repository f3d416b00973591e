package io.nextval.server.consensus.proposal;

import io.nextval.server.command.BarrierCommand;
import io.nextval.server.command.Command;
import io.nextval.server.command.NextByNameCommand;
import io.nextval.server.command.NextCommand;
import io.nextval.server.command.ReturnBlockCommand;
import io.nextval.server.command.value.Target;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.view.OrderedReader;
import io.nextval.server.state.view.OrderedSequence;
import io.nextval.server.threads.DeferredWakeUps;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Decides when a group's leader takes and returns blocks of its ordered sequences. Thread-safe;
 * only the {@link Proposer} forms entries.
 *
 * <p><b>Invariant: while a block is open, no command that {@linkplain Concern concerns} its
 * sequence follows the block's take in this leader's log.</b> Its draws are then equivalent to
 * draws in the log at that place. Every command passes {@link #entry}, which closes the blocks that
 * it concerns before the entry is appended. Closing them when it is applied would be too late,
 * because a follower may apply it first and show its effect. A block that is not open yet cannot be
 * closed, so a command {@linkplain #mustWait waits} while a take that it concerns is in flight.
 * {@code docs/internals/leader-blocks.md} has the whole argument.
 */
public final class LeaderBlocks {
    /** With at most this many sequences, the returns of all blocks fit into one entry. */
    static final int SEQUENCES_MAX = 4_096;

    /** An upper bound on the bytes of one return in a log entry. */
    private static final int RETURN_BYTES = 48;

    /** What the blocks need of their replica. */
    public interface Replica {
        /** The current term. Thread-safe. */
        long term();

        /** The term of the entry that has just been applied. The applying thread only. */
        long appliedTerm();

        /** The sequences after that entry. The applying thread only. */
        OrderedReader sequences();
    }

    /**
     * The commands of a log entry.
     *
     * @param term the only term in which the entry may be appended, because it returns blocks of
     *     that term; 0 for any
     */
    record Entry(List<Proposal> proposals, long term) {}

    private final Replica replica;
    private final Runnable wakeProposer;

    // All fields are changed under this object's lock, and the volatile ones are read without it.
    private final Map<Long, LeaderSequence> byId = new ConcurrentHashMap<>();
    private final Map<Target, LeaderSequence> byName = new ConcurrentHashMap<>();

    /** The takes in flight. */
    private volatile int taking;

    /** The draws that wait for them. */
    private volatile int waiting;

    /** No block is taken while this is above 0. */
    private int suspensions;

    LeaderBlocks(Replica replica, Runnable wakeProposer) {
        this.replica = replica;
        this.wakeProposer = wakeProposer;
    }

    /** The sequence with this id, if it is in use here. */
    public @Nullable LeaderSequence source(long sequenceId) {
        return byId.get(sequenceId);
    }

    /** The sequence of a plain draw, if it is in use here; null for any other command. */
    public @Nullable LeaderSequence source(Command command) {
        if (byId.isEmpty()) {
            return null;
        } else if (command.withoutUser() instanceof NextCommand next) {
            return byId.get(next.sequenceId());
        }
        return command.withoutUser() instanceof NextByNameCommand next
                ? byName.get(next.target())
                : null;
    }

    /** How many values a plain draw wants. */
    public static long demand(Command draw) {
        return Concern.demand(draw);
    }

    /**
     * Notes the ordered sequences from which an entry of this leader has drawn, so that their next
     * draws take blocks. The applying thread only.
     */
    public void applied(List<Command> commands, List<Answer> answers) {
        OrderedReader sequences = replica.sequences();
        if (!sequences.exists()) {
            return;
        }
        for (int i = 0; i < commands.size(); i++) {
            if (answers.get(i) instanceof Answer.Granted values && demand(commands.get(i)) > 0) {
                OrderedSequence sequence = sequences.find(values.sequenceId());
                if (sequence != null) {
                    drew(sequence);
                }
            }
        }
    }

    private synchronized void drew(OrderedSequence sequence) {
        LeaderSequence known = byId.get(sequence.id());
        if (known != null) {
            known.drew(sequence);
        } else if (byId.size() < SEQUENCES_MAX) {
            LeaderSequence source = new LeaderSequence(sequence);
            // A dropped sequence of this name has no block: the DROP has closed it.
            LeaderSequence dropped = byName.put(source.name, source);
            if (dropped != null) {
                byId.remove(dropped.id);
            }
            byId.put(source.id, source);
        }
    }

    /**
     * Runs a draw once the take in flight has ended, on a thread that must not block. False if
     * there is no such take, or too many draws are waiting.
     */
    @SuppressWarnings("NonAtomicVolatileUpdate") // under the lock
    public synchronized boolean await(LeaderSequence source, Runnable draw) {
        boolean queued = waiting < Proposer.WAITING_MAX && source.await(draw);
        waiting += queued ? 1 : 0;
        return queued;
    }

    int waiting() {
        return waiting;
    }

    /** Takes no block until {@link #resume}. Returns whether one is open, or may open. */
    public synchronized boolean suspend() {
        suspensions++;
        return taking > 0 || open() > 0;
    }

    public synchronized void resume() {
        suspensions--;
    }

    /** How many blocks of the current term have values left. */
    public synchronized int open() {
        long term = replica.term();
        return (int) byId.values().stream().filter(source -> source.isOpen(term)).count();
    }

    /**
     * Forgets the sequences without a draw since the last call, or returns the barriers that close
     * their blocks first.
     */
    public synchronized List<BarrierCommand> sweep() {
        long term = replica.term();
        List<BarrierCommand> barriers = new ArrayList<>();
        List<Target> names = new ArrayList<>();
        int bytes = 0;
        for (LeaderSequence source : List.copyOf(byId.values())) {
            if (!source.wasIdle() || source.isTaking()) {
                continue;
            } else if (!source.isOpen(term)) {
                byId.remove(source.id);
                byName.remove(source.name, source);
                continue;
            }
            int more = BarrierCommand.bytes(List.of(source.name));
            if (bytes + more > BarrierCommand.NAMES_BYTES_MAX) {
                barriers.add(new BarrierCommand(0, 0, names));
                names.clear();
                bytes = 0;
            }
            names.add(source.name);
            bytes += more;
        }
        if (!names.isEmpty()) {
            barriers.add(new BarrierCommand(0, 0, names));
        }
        return barriers;
    }

    /** The bytes that an entry must leave free for returns. */
    int returnBytes() {
        return byId.size() * RETURN_BYTES;
    }

    /** Whether a proposal concerns a sequence whose take is in flight. */
    boolean mustWait(Proposal proposal) {
        if (taking == 0) {
            return false;
        } else if (proposal instanceof AdjacentProposals several) {
            return several.parts().stream().anyMatch(this::mustWait);
        }
        Concern concern = Concern.of(proposal.command());
        if (concern instanceof Concern.All) {
            return true;
        }
        for (LeaderSequence source : sources(concern)) {
            if (source.isTaking()) {
                return true;
            }
        }
        return false;
    }

    private Collection<LeaderSequence> sources(Concern concern) {
        if (concern instanceof Concern.ById one) {
            LeaderSequence source = byId.get(one.id());
            return source == null ? List.of() : List.of(source);
        } else if (concern instanceof Concern.Named named) {
            List<LeaderSequence> found = new ArrayList<>(0);
            for (Target name : named.names()) {
                LeaderSequence source = byName.get(name);
                if (source != null) {
                    found.add(source);
                }
            }
            return found;
        }
        return byId.values();
    }

    /**
     * Closes the blocks that these proposals concern, none of which {@link #mustWait}. Returns them
     * with the returns of those blocks before them, and the takes for their draws after them.
     */
    Entry entry(List<Proposal> proposals) {
        return byId.isEmpty() ? new Entry(proposals, 0) : withBlocks(proposals);
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // under the lock
    private synchronized Entry withBlocks(List<Proposal> proposals) {
        Map<LeaderSequence, Long> demands = new LinkedHashMap<>();
        // A read sees the state after its whole entry, so that entry takes no block for it.
        Set<LeaderSequence> exact = new HashSet<>();
        boolean readsAll = false;
        boolean closesAll = false;
        for (Proposal proposal : proposals) {
            Command command = proposal.command();
            Concern concern = Concern.of(command);
            if (concern instanceof Concern.All) {
                closesAll = true;
                readsAll |= command instanceof BarrierCommand;
                continue;
            }
            long demand = Concern.demand(command);
            for (LeaderSequence source : sources(concern)) {
                demands.merge(source, source.suits(demand) ? demand : 0, Math::max);
                if (command instanceof BarrierCommand) {
                    exact.add(source);
                }
            }
        }
        if (closesAll) {
            byId.values().forEach(source -> demands.putIfAbsent(source, 0L));
        }
        boolean mayTake = suspensions == 0 && !readsAll;
        long term = replica.term();
        long now = System.nanoTime();
        List<Proposal> entry = new ArrayList<>();
        List<Proposal> takes = new ArrayList<>();
        for (Map.Entry<LeaderSequence, Long> concerned : demands.entrySet()) {
            LeaderSequence source = concerned.getKey();
            ReturnBlockCommand rest = source.close(term, concerned.getValue(), now);
            if (rest != null) {
                entry.add(new Own(rest, null));
            }
            if (concerned.getValue() > 0 && mayTake && !exact.contains(source)) {
                takes.add(new Own(source.take(), source));
            }
        }
        boolean returns = !entry.isEmpty();
        taking += takes.size();
        entry.addAll(proposals);
        entry.addAll(takes);
        return new Entry(entry, returns ? term : 0);
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // under the lock
    private void taken(LeaderSequence source, @Nullable LeaderBlock block) {
        List<Runnable> draws;
        synchronized (this) {
            draws = source.taken(block, System.nanoTime());
            waiting -= draws.size();
            taking--;
        }
        draws.forEach(Runnable::run);
        DeferredWakeUps.run(wakeProposer);
    }

    /**
     * A take or a return. It is proposed once, and if it is lost, the result is a gap. A repeated
     * return could match a later block with the same end.
     */
    private final class Own implements Proposal {
        private final Command command;

        /** The sequence of a take; null for a return. */
        private final @Nullable LeaderSequence source;

        Own(Command command, @Nullable LeaderSequence source) {
            this.command = command;
            this.source = source;
        }

        @Override
        public Command command() {
            return command;
        }

        @Override
        public void applied(Answer answer) {
            LeaderBlock block = null;
            if (answer instanceof Answer.Granted values) {
                OrderedSequence sequence = replica.sequences().find(values.sequenceId());
                block =
                        sequence == null
                                ? null
                                : new LeaderBlock(sequence, values, replica.appliedTerm());
            }
            ended(block);
        }

        private void ended(@Nullable LeaderBlock block) {
            if (source != null) {
                taken(source, block);
            }
        }

        @Override
        public void notLeader() {
            ended(null);
        }

        @Override
        public void unknown() {
            ended(null);
        }

        @Override
        public void overloaded() {
            ended(null);
        }
    }
}
