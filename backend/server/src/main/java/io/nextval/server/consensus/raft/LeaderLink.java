package io.nextval.server.consensus.raft;

import io.nextval.server.command.Command;
import io.nextval.server.command.Feature;
import io.nextval.server.state.Answer;
import io.nextval.server.threads.DaemonThreads;

import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Forwards the commands that {@link PeerRequests} lists to a group's leader, and asks the members
 * which features they support. The client is opened at the first use and kept until the members
 * change. Thread-safe; opening the client and asking block, on threads of this class.
 */
final class LeaderLink implements AutoCloseable {
    private static final int SENDERS = 2;
    private static final int WAITING_MAX = 64;

    /** A client and the addresses by which it knows the members. */
    private record Opened(PeerClient client, Map<RaftPeerId, String> addresses) {}

    private interface Call<T> {
        T by(PeerClient client) throws IOException;
    }

    private final int group;
    private final Function<Collection<RaftPeer>, PeerClient> opener;
    private final ThreadPoolExecutor senders;
    private final PeerCapabilities peerCapabilities;
    private final Semaphore forwarding = new Semaphore(WAITING_MAX);

    /** Held for reading during a blocking call, and for writing to replace the client. */
    private final ReadWriteLock use = new ReentrantReadWriteLock();

    private volatile @Nullable Opened opened;
    private boolean closed;

    LeaderLink(
            int group,
            PeerCapabilities peerCapabilities,
            Function<Collection<RaftPeer>, PeerClient> opener) {
        this.group = group;
        this.peerCapabilities = peerCapabilities;
        this.opener = opener;
        this.senders =
                new ThreadPoolExecutor(
                        SENDERS,
                        SENDERS,
                        10,
                        TimeUnit.SECONDS,
                        new ArrayBlockingQueue<>(WAITING_MAX),
                        DaemonThreads.named("group-" + group + "-forwarder"));
        senders.allowCoreThreadTimeOut(true);
    }

    /**
     * Has the command applied; fails if no leader was found, in which case it still may be. A
     * caller that stops waiting should complete or cancel the future: the command is then not sent
     * again.
     *
     * @param leader the id of the peer that this node believes to lead; empty for none
     */
    CompletableFuture<Answer> send(Command command, Collection<RaftPeer> peers, String leader) {
        CompletableFuture<Answer> answer = new CompletableFuture<>();
        if (!forwarding.tryAcquire()) {
            return CompletableFuture.failedFuture(overloaded());
        }
        var unused = answer.whenComplete((done, failure) -> forwarding.release());
        try {
            senders.execute(() -> deliver(command, peers, leader, answer));
        } catch (RejectedExecutionException e) {
            answer.completeExceptionally(overloaded());
        }
        return answer;
    }

    private GroupUnavailableException overloaded() {
        return new GroupUnavailableException(group, "has too many requests waiting");
    }

    /**
     * Whether all members read these commands. Asks those that are not known to; without an answer
     * it is a no.
     *
     * @param self the member that asks, and reads them
     */
    CompletableFuture<Boolean> allSupport(
            Feature feature, Collection<RaftPeer> peers, RaftPeerId self) {
        Set<RaftPeerId> others =
                peers.stream()
                        .map(RaftPeer::getId)
                        .filter(id -> !id.equals(self))
                        .collect(Collectors.toUnmodifiableSet());
        return others.isEmpty()
                ? CompletableFuture.completedFuture(true)
                : peerCapabilities.all(feature, others, () -> ask(feature, peers, others));
    }

    private CompletableFuture<Boolean> ask(
            Feature feature, Collection<RaftPeer> peers, Collection<RaftPeerId> members) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return call(peers, client -> allSupport(feature, members, client));
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                },
                senders);
    }

    private static boolean allSupport(
            Feature feature, Collection<RaftPeerId> members, PeerClient client) throws IOException {
        for (RaftPeerId member : members) {
            if (!client.reads(feature, member)) {
                return false;
            }
        }
        return true;
    }

    private void deliver(
            Command command,
            Collection<RaftPeer> peers,
            String leader,
            CompletableFuture<Answer> answer) {
        if (answer.isDone()) {
            return;
        }
        List<RaftPeerId> voters = peers.stream().map(RaftPeer::getId).toList();
        RaftPeerId first =
                voters.stream().filter(id -> id.toString().equals(leader)).findFirst().orElse(null);
        try {
            var request = call(peers, client -> client.submission(command));
            new ForwardedCommand(group, command, voters, request, answer).start(first);
        } catch (IOException | RuntimeException e) {
            answer.completeExceptionally(
                    new GroupUnavailableException(
                            group, "has no reachable leader: " + e.getMessage()));
        }
    }

    private <T> T call(Collection<RaftPeer> peers, Call<T> call) throws IOException {
        Map<RaftPeerId, String> addresses =
                peers.stream().collect(Collectors.toMap(RaftPeer::getId, RaftPeer::getAddress));
        while (true) {
            use.readLock().lock();
            try {
                Opened now = opened;
                if (now != null && now.addresses().equals(addresses)) {
                    return call.by(now.client());
                }
            } finally {
                use.readLock().unlock();
            }
            use.writeLock().lock();
            try {
                open(peers, addresses);
            } finally {
                use.writeLock().unlock();
            }
        }
    }

    /** Opens a client for these members in the place of the one there was. */
    private synchronized void open(Collection<RaftPeer> peers, Map<RaftPeerId, String> addresses)
            throws IOException {
        if (closed) {
            throw new IOException("this node is closing");
        }
        Opened before = opened;
        if (before != null && before.addresses().equals(addresses)) {
            return;
        }
        opened = new Opened(opener.apply(peers), addresses);
        if (before != null) {
            before.client().close();
        }
    }

    /** Does not wait for those that use the client: their calls fail. */
    @Override
    public void close() {
        senders.shutdownNow();
        Opened last;
        synchronized (this) {
            closed = true;
            last = opened;
        }
        if (last != null) {
            last.client().close();
        }
    }
}
