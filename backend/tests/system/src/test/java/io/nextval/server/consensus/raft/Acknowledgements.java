package io.nextval.server.consensus.raft;

import io.nextval.server.consensus.peers.PeerIds;
import io.nextval.testkit.FileContent;
import io.nextval.testkit.FileRecorder.Event;
import io.nextval.testkit.NodeAddress;

import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.Supplier;

/** Decodes what one node promised its peers from the bytes that it sent them. Not thread-safe. */
final class Acknowledgements {
    /** What a node must still have after a crash. A group is named by its directory. */
    sealed interface Promise {
        String group();
    }

    /** It has the entries up to this index, in its log or in a snapshot. */
    record Entries(String group, long index) implements Promise {}

    record Vote(String group, long term, String candidate) implements Promise {}

    // See PeerFrames and PeerCall.
    private static final ByteString PREFACE = ByteString.copyFromUtf8("NXVR\1");
    private static final int HEADER_BYTES = 13;
    private static final int APPEND = 1;
    private static final int VOTE = 2;
    private static final int APPEND_REPLY = 0x81;
    private static final int VOTE_REPLY = 0x82;
    private static final int SNAPSHOT_REPLY = 0x83;

    private final NodeAddress node;
    private final Supplier<SortedMap<String, FileContent>> files;

    /** The start of the next frame, by socket. */
    private final Map<Long, ByteString> streams = new HashMap<>();

    /** {@code files} shows what the node has at the moment of each event. */
    Acknowledgements(NodeAddress node, Supplier<SortedMap<String, FileContent>> files) {
        this.node = node;
        this.files = files;
    }

    /** The promises in the frames that these bytes complete. */
    List<Promise> of(Event sent) {
        ByteString stream = ByteString.copyFrom(sent.bytes().duplicate());
        ByteString before = streams.get(sent.inode());
        if (before != null) {
            stream = before.concat(stream);
        } else if (stream.startsWith(PREFACE)) {
            stream = stream.substring(PREFACE.size());
        } else if (sent.number() != node.raftPort()) {
            return List.of();
        }
        List<Promise> promises = new ArrayList<>();
        while (stream.size() >= HEADER_BYTES) {
            int end = Integer.BYTES + stream.substring(0, 4).asReadOnlyByteBuffer().getInt();
            if (end > stream.size()) {
                break;
            }
            try {
                decode(stream.byteAt(4) & 0xFF, stream.substring(HEADER_BYTES, end), promises);
            } catch (InvalidProtocolBufferException e) {
                throw new IllegalStateException("the trace has a malformed frame", e);
            }
            stream = stream.substring(end);
        }
        streams.put(sent.inode(), stream);
        return promises;
    }

    private void decode(int call, ByteString message, List<Promise> promises)
            throws InvalidProtocolBufferException {
        switch (call) {
            case APPEND -> {
                var request = AppendEntriesRequestProto.parseFrom(message);
                var header = request.getServerRequest();
                if (isOwn(header.getRequestorId()) && request.getLeaderCommit() > 0) {
                    promises.add(
                            new Entries(name(header.getRaftGroupId()), request.getLeaderCommit()));
                }
            }
            case VOTE -> {
                var request = RequestVoteRequestProto.parseFrom(message);
                var header = request.getServerRequest();
                if (isOwn(header.getRequestorId()) && !request.getPreVote()) {
                    promises.add(
                            new Vote(
                                    name(header.getRaftGroupId()),
                                    request.getCandidateTerm(),
                                    header.getRequestorId().toStringUtf8()));
                }
            }
            case APPEND_REPLY -> {
                var reply = AppendEntriesReplyProto.parseFrom(message);
                if (reply.getServerReply().getSuccess() && !reply.getIsHearbeat()) {
                    String group = name(reply.getServerReply().getRaftGroupId());
                    promises.add(new Entries(group, reply.getMatchIndex()));
                }
            }
            case VOTE_REPLY -> vote(RequestVoteReplyProto.parseFrom(message), promises);
            case SNAPSHOT_REPLY -> snapshot(InstallSnapshotReplyProto.parseFrom(message), promises);
            default -> {}
        }
    }

    /** The reply to a pre-vote looks the same, but the node does not persist it. */
    private void vote(RequestVoteReplyProto reply, List<Promise> promises) {
        String group = name(reply.getServerReply().getRaftGroupId());
        String candidate = reply.getServerReply().getRequestorId().toStringUtf8();
        String saved =
                files.get()
                        .getOrDefault(path(group, "current/raft-meta"), FileContent.EMPTY)
                        .text()
                        .replace("\\", "");
        if (reply.getServerReply().getSuccess()
                && saved.contains("term=" + reply.getTerm() + "\n")
                && saved.contains("votedFor=" + candidate + "\n")) {
            promises.add(new Vote(group, reply.getTerm(), candidate));
        }
    }

    /** The reply does not name the snapshot; after the last chunk, its file is in place. */
    private void snapshot(InstallSnapshotReplyProto reply, List<Promise> promises) {
        String group = name(reply.getServerReply().getRaftGroupId());
        if (reply.getResult() == InstallSnapshotResult.SUCCESS) {
            files.get().keySet().stream()
                    .filter(file -> file.matches(path(group, "sm/snapshot\\.\\d+_\\d+")))
                    .mapToLong(file -> Long.parseLong(file.substring(file.indexOf('_') + 1)))
                    .forEach(index -> promises.add(new Entries(group, index)));
        }
    }

    private String path(String group, String file) {
        return node.id() + "/raft/" + group + "/" + file;
    }

    private boolean isOwn(ByteString peer) {
        return PeerIds.node(peer.toStringUtf8()).equals(node.id());
    }

    private static String name(RaftGroupIdProto group) {
        return RaftGroupId.valueOf(group.getId()).getUuid().toString();
    }
}
