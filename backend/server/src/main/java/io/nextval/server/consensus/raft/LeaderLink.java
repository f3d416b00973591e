package io.nextval.server.consensus.raft;

import io.nextval.server.command.Command;
import io.nextval.server.consensus.peers.PeerClient;
import io.nextval.server.consensus.proposal.GroupUnavailableException;
import io.nextval.server.state.value.Answer;
import io.nextval.server.threads.DaemonThreads;

import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Forwards the commands that {@code PeerRequests} lists to a group's leader. The client is opened
 * at its first use, and kept until the voters change. Thread-safe; opening the client blocks a
 * thread of this class.
 */
final class LeaderLink implements AutoCloseable {
    private static final int SENDERS = 2;
    private static final int WAITING_MAX = 64;

    /** A client and the addresses by which it knows the voters. */
    private record Opened(PeerClient client, Map<RaftPeerId, String> addresses) {}

    private final int group;
    private final Function<Collection<RaftPeer>, PeerClient> opener;
    private final ThreadPoolExecutor senders;

    private final Semaphore forwarding = new Semaphore(WAITING_MAX);

    private @Nullable Opened opened;
    private boolean closed;

    LeaderLink(int group, Function<Collection<RaftPeer>, PeerClient> opener) {

        this.group = group;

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
     * Sends the command. The future fails if no leader answers; the command may still be applied
     * then. A caller that stops waiting should complete or cancel the future: the command is then
     * not sent again.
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
            var request = client(peers).submission(command);
            new ForwardedCommand(group, command, voters, request, answer).start(first);
        } catch (IOException | RuntimeException e) {
            answer.completeExceptionally(
                    new GroupUnavailableException(
                            group, "has no reachable leader: " + e.getMessage()));
        }
    }

    /** The client for these voters; it replaces one for other voters or addresses. */
    private synchronized PeerClient client(Collection<RaftPeer> peers) throws IOException {
        if (closed) {
            throw new IOException("this node is closing");
        }
        Map<RaftPeerId, String> addresses =
                peers.stream().collect(Collectors.toMap(RaftPeer::getId, RaftPeer::getAddress));
        Opened before = opened;
        if (before != null && before.addresses().equals(addresses)) {
            return before.client();
        }
        PeerClient client = opener.apply(peers);
        opened = new Opened(client, addresses);
        if (before != null) {
            before.client().close();
        }
        return client;
    }

    /** Does not wait for requests in flight; they fail. */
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
