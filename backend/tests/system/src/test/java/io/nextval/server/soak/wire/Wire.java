package io.nextval.server.soak.wire;

import io.nextval.server.consensus.transport.PeerCall;
import io.nextval.testkit.Tap;
import io.nextval.testkit.history.Violation;

import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;
import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * Decodes the Raft traffic of one cluster, and passes it to each group's {@link RaftInvariants} and
 * to the armed {@link Trigger}. Thread-safe: one message is handled at a time, so no other message
 * overtakes the one that triggers a fault.
 */
public final class Wire {
    private final Map<ByteString, RaftInvariants> groups = new HashMap<>();
    private final Map<UUID, Terms> terms = new HashMap<>();
    private final List<String> unreadable = new ArrayList<>();
    private @Nullable Trigger trigger;

    /** Replaces the previous trigger. */
    public synchronized void arm(Trigger next) {
        trigger = next;
    }

    /** The tap for one connection that {@code client} has opened to {@code server}. */
    public Tap tap(String client, String server) {
        return new Connection(client, server);
    }

    /** Adds the entries that a node of the only group holds in its log as committed. */
    public synchronized void holds(String node, List<TermIndex> entries) {
        groups.values().forEach(group -> group.holds(node, entries));
    }

    /** Call it after the traffic has ended. */
    public synchronized List<Violation> violations() {
        List<String> texts = new ArrayList<>(unreadable);
        groups.values().forEach(group -> texts.addAll(group.violations()));
        return texts.stream()
                .map(text -> new Violation(Violation.Kind.RAFT, text, List.of()))
                .toList();
    }

    /** How many commits had their quorum checked; a run without any has proven nothing. */
    public synchronized long checkedCommits() {
        return groups.values().stream().mapToLong(RaftInvariants::checkedCommits).sum();
    }

    /** How many confirmations of a term were checked. Without any, no block has served a value. */
    public synchronized long checkedConfirmations() {
        return groups.values().stream().mapToLong(RaftInvariants::checkedConfirmations).sum();
    }

    /** Notes a leader that may send no message, because it is the only voter. */
    public synchronized void leadsAlone(UUID group, long term, String node) {
        terms(group).leads(term, node, System.nanoTime());
    }

    /** The changes of leader in the group with this Raft id. */
    public synchronized List<Terms.Succession> successions(UUID group) {
        return terms(group).successions();
    }

    private Terms terms(UUID group) {
        return terms.computeIfAbsent(group, id -> new Terms());
    }

    private Terms terms(RaftRpcRequestProto header) {
        return terms(RaftGroupId.valueOf(header.getRaftGroupId().getId()).getUuid());
    }

    private record AskedTerm(Consumer<RequestVoteReplyProto> check) {}

    private RaftInvariants group(RaftRpcRequestProto header) {
        return groups.computeIfAbsent(header.getRaftGroupId().getId(), id -> new RaftInvariants());
    }

    private final class Connection implements Tap {
        private final String client;
        private final String server;

        /** The unanswered requests whose replies matter, by call number. */
        private final Map<Long, Object> asked = new HashMap<>();

        Connection(String client, String server) {
            this.client = client;
            this.server = server;
        }

        @Override
        public Runnable frame(ByteBuffer frame, boolean request, boolean blocked) {
            int call = Byte.toUnsignedInt(frame.get());
            long number = frame.getLong();
            synchronized (Wire.this) {
                List<Runnable> after = new ArrayList<>();
                try {
                    Set<MessageKind> kinds =
                            request
                                    ? request(PeerCall.of(call), number, frame, blocked)
                                    : reply(call, asked.remove(number), frame);
                    for (MessageKind kind : kinds) {
                        if (trigger != null && !blocked) {
                            after.add(
                                    trigger.saw(
                                            kind,
                                            request ? client : server,
                                            request ? server : client));
                        }
                    }
                } catch (InvalidProtocolBufferException e) {
                    unreadable.add("a message between " + client + " and " + server + ": " + e);
                }
                return () -> after.forEach(Runnable::run);
            }
        }

        private Set<MessageKind> request(
                @Nullable PeerCall call, long number, ByteBuffer message, boolean blocked)
                throws InvalidProtocolBufferException {
            if (call == PeerCall.APPEND_ENTRIES) {
                AppendEntriesRequestProto append = AppendEntriesRequestProto.parseFrom(message);
                if (append.getEntriesCount() > 0) {
                    asked.put(number, append);
                }
                RaftInvariants group = group(append.getServerRequest());
                group.append(append);
                terms(append.getServerRequest())
                        .leads(append.getLeaderTerm(), client, System.nanoTime());
                return blocked ? Set.of() : group.announce(append);
            } else if (call == PeerCall.REQUEST_VOTE) {
                RequestVoteRequestProto vote = RequestVoteRequestProto.parseFrom(message);
                if (!vote.getPreVote()) {
                    asked.put(number, vote);
                    group(vote.getServerRequest()).campaign(vote);
                    return Set.of(MessageKind.VOTE_REQUEST);
                }
            } else if (call == PeerCall.INSTALL_SNAPSHOT) {
                InstallSnapshotRequestProto chunk = InstallSnapshotRequestProto.parseFrom(message);
                group(chunk.getServerRequest()).snapshot(chunk);
                return Set.of(MessageKind.SNAPSHOT_CHUNK);
            } else if (call == PeerCall.START_LEADER_ELECTION) {
                StartLeaderElectionRequestProto transfer =
                        StartLeaderElectionRequestProto.parseFrom(message);
                terms(transfer.getServerRequest())
                        .handsOver(transfer.getLeaderLastEntry().getTerm(), System.nanoTime());
                return Set.of(MessageKind.LEADERSHIP_TRANSFER);
            } else if (call == PeerCall.TERM_CHECK) {
                RaftRpcRequestProto check = RaftRpcRequestProto.parseFrom(message);
                asked.put(number, new AskedTerm(group(check).termCheck(check)));
                return Set.of(MessageKind.TERM_CHECK);
            }
            return Set.of();
        }

        private Set<MessageKind> reply(int call, @Nullable Object request, ByteBuffer message)
                throws InvalidProtocolBufferException {
            PeerCall answered = PeerCall.of(call - PeerCall.REPLY);
            if (answered != null && request instanceof AppendEntriesRequestProto append) {
                group(append.getServerRequest())
                        .appended(append, AppendEntriesReplyProto.parseFrom(message));
            } else if (answered != null && request instanceof RequestVoteRequestProto vote) {
                RequestVoteReplyProto reply = RequestVoteReplyProto.parseFrom(message);
                if (reply.getServerReply().getSuccess()) {
                    group(vote.getServerRequest()).granted(vote, reply);
                    return Set.of(MessageKind.VOTE);
                }
            } else if (answered != null && request instanceof AskedTerm term) {
                RequestVoteReplyProto reply = RequestVoteReplyProto.parseFrom(message);
                term.check().accept(reply);
                if (reply.getServerReply().getSuccess()) {
                    return Set.of(MessageKind.TERM_CONFIRMATION);
                }
            }
            return Set.of();
        }
    }
}
