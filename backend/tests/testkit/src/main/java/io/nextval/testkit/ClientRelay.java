package io.nextval.testkit;

import io.nextval.wire.Envelope;
import io.nextval.wire.Failure;
import io.nextval.wire.Frame;
import io.nextval.wire.NodeInfo;
import io.nextval.wire.Retry;
import io.nextval.wire.Topology;
import io.nextval.wire.WireException;
import io.nextval.wire.WireLimits;
import io.nextval.wire.codec.FrameCodec;

import org.jspecify.annotations.Nullable;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Set;

/**
 * A proxy in front of a node that forwards frames or injects faults. It advertises its own address
 * for the node, so that clients do not bypass it.
 */
public final class ClientRelay implements Closeable {
    /** How the proxy treats traffic. */
    public enum Mode {
        PASS,
        /** Answers to draws, sets and commands are lost; the node is alive and executes. */
        LOSE_ANSWERS,
        /** Connections are cut, and so are new ones as soon as they are opened. */
        CUT,
        /** Draws, sets and commands are answered as by an overloaded node. */
        BUSY
    }

    private static final int TOPOLOGY = 0x86;

    /** Granted, Result, Reserved, Warned. */
    private static final Set<Integer> ANSWERS = Set.of(0x84, 0x85, 0x8E, 0x90);

    private final PortForwarder forwarder;
    private volatile Mode mode = Mode.PASS;

    /** Listens on a new port, and forwards to the node's. */
    public ClientRelay(int nodePort) throws IOException {
        this.forwarder = new PortForwarder(nodePort, this::pass);
    }

    public int port() {
        return forwarder.port();
    }

    public void mode(Mode next) {
        mode = next;
        forwarder.cut(next == Mode.CUT);
    }

    @Override
    public void close() throws IOException {
        forwarder.close();
    }

    private byte @Nullable [] pass(byte[] frame) throws IOException {
        int type = frame[0] & 0xFF;
        if (type == TOPOLOGY) {
            return advertising(port(), frame);
        }
        if (!ANSWERS.contains(type)) {
            return frame;
        }
        return switch (mode) {
            case LOSE_ANSWERS -> null;
            case BUSY -> busy(frame);
            case PASS, CUT -> frame;
        };
    }

    private static Envelope decode(byte[] frame) throws IOException {
        try {
            return FrameCodec.decode(ByteBuffer.wrap(frame));
        } catch (WireException e) {
            throw new IOException(e);
        }
    }

    private static byte[] busy(byte[] frame) throws IOException {
        return encode(decode(frame), new Failure("53000", Retry.SAFE, "too many wait", "", "", 0));
    }

    private static byte[] encode(Envelope answered, Frame reply) throws IOException {
        try {
            byte[] frame = FrameCodec.encode(answered.requestId(), reply);
            return Arrays.copyOfRange(frame, WireLimits.LENGTH_BYTES, frame.length);
        } catch (WireException e) {
            throw new IOException(e);
        }
    }

    /** If the reply is a topology, moves all its nodes to this port of 127.0.0.1. */
    public static byte[] advertising(int port, byte[] frame) throws IOException {
        if ((frame[0] & 0xFF) != TOPOLOGY) {
            return frame;
        }
        Envelope envelope = decode(frame);
        Topology topology = (Topology) envelope.frame();
        List<NodeInfo> nodes =
                topology.nodes().stream()
                        .map(node -> new NodeInfo(node.id(), "127.0.0.1", port))
                        .toList();
        return encode(
                envelope,
                new Topology(topology.version(), nodes, topology.groups(), topology.slots()));
    }
}
