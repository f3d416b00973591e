package io.nextval.server.soak.testbed;

import com.sun.tools.attach.AgentInitializationException;
import com.sun.tools.attach.AgentLoadException;
import com.sun.tools.attach.AttachNotSupportedException;
import com.sun.tools.attach.VirtualMachine;

import io.nextval.server.consensus.raft.GroupReplica;
import io.nextval.server.consensus.timing.RatisTimers;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.sequences.Sequence;
import io.nextval.server.state.value.SequenceName;
import io.nextval.testkit.NodeProcess;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;

/**
 * Sets a sequence back in the memory of one running node, as faulty hardware or a bug would. It
 * loads a Java agent into the node's process, so the server needs no code for this fault.
 */
public final class FaultyMemory {
    private FaultyMemory() {}

    /**
     * Makes the node believe that the sequence has issued only the number 1.
     *
     * @param sequence a name in the schema public
     * @param scratch a directory of the test, for the agent's jar
     */
    public static void setBack(NodeProcess node, String sequence, Path scratch) throws IOException {
        try {
            VirtualMachine process = VirtualMachine.attach(Long.toString(node.pid()));
            try {
                process.loadAgent(jar(scratch).toString(), sequence);
            } finally {
                process.detach();
            }
        } catch (AttachNotSupportedException
                | AgentLoadException
                | AgentInitializationException e) {
            throw new IOException("cannot run the agent in " + node.id(), e);
        }
    }

    private static Path jar(Path scratch) throws IOException {
        Path jar = scratch.resolve("faulty-memory.jar");
        if (Files.exists(jar)) {
            return jar;
        }
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().putValue("Agent-Class", Agent.class.getName());
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar), manifest)) {
            for (Class<?> type : List.of(Agent.class, Internals.class)) {
                String file = type.getName().replace('.', '/') + ".class";
                out.putNextEntry(new JarEntry(file));
                try (InputStream bytes = type.getResourceAsStream("/" + file)) {
                    Objects.requireNonNull(bytes, file).transferTo(out);
                }
            }
        }
        return jar;
    }

    /** The part that runs in the node. */
    public static final class Agent {
        private Agent() {}

        /** Finds the replicas through the only static field that leads to them. */
        public static void agentmain(String sequence) throws ReflectiveOperationException {
            for (Object times :
                    ((Map<?, ?>) Internals.field(RatisTimers.class, "LOGS").get(null)).values()) {
                Object committed = Internals.get(times, "lastCommitted");
                String receiver = committed.getClass().getDeclaredFields()[0].getName();
                GroupReplica replica = (GroupReplica) Internals.get(committed, receiver);
                boolean unused = replica.lastKnown(state -> setBack(state, sequence));
            }
        }

        private static boolean setBack(GroupState state, String name) {
            Sequence sequence = state.sequences().find(new SequenceName("public", name));
            if (sequence == null) {
                return false;
            }
            try {
                Internals.field(Sequence.class, "lastValue").setLong(sequence, 1);
            } catch (ReflectiveOperationException e) {
                throw new LinkageError("a sequence has no such position", e);
            }
            return true;
        }
    }
}
