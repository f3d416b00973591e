package io.nextval.server.consensus.transport;

import org.apache.ratis.proto.RaftProtos.RaftRpcReplyProto;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedInputStream;
import org.apache.ratis.thirdparty.com.google.protobuf.ExtensionRegistryLite;
import org.apache.ratis.thirdparty.com.google.protobuf.WireFormat;
import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A Raft message has reached a node other than the one that it names, because that node now has the
 * address. The receiver sends this error in place of a reply, and closes the connection. Nodes of
 * earlier releases do reply, so the sender also checks the peer id in each reply.
 */
public final class Misaddressed extends IOException {
    private static final long serialVersionUID = 1L;
    private static final String PREFIX = "the message is for another node; this is node ";
    private static final Pattern REFUSAL = Pattern.compile(Pattern.quote(PREFIX) + "(\\S+)$");

    /** The field that holds the header, in each of Ratis' replies. */
    private static final int HEADER_FIELD = 1;

    /**
     * Creates the refusal.
     *
     * @param receiver the peer id of this node
     */
    public Misaddressed(String receiver) {
        super(PREFIX + receiver);
    }

    /** The peer id of the node that sent this error; null for any other error. */
    static @Nullable String senderOfRefusal(String error) {
        Matcher refusal = REFUSAL.matcher(error);
        return refusal.find() ? refusal.group(1) : null;
    }

    /** The peer id in the header of a reply; empty if it has none. */
    static String senderOfReply(ByteBuffer reply) throws IOException {
        CodedInputStream in = CodedInputStream.newInstance(reply.duplicate());
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            if (WireFormat.getTagFieldNumber(tag) == HEADER_FIELD) {
                return in.readMessage(
                                RaftRpcReplyProto.parser(),
                                ExtensionRegistryLite.getEmptyRegistry())
                        .getReplyId()
                        .toStringUtf8();
            }
            in.skipField(tag);
        }
        return "";
    }
}
