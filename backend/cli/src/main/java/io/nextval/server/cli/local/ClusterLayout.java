package io.nextval.server.cli.local;

import io.nextval.server.config.HostPort;
import io.nextval.server.config.Setting;
import io.nextval.server.config.StartupException;
import io.nextval.server.text.TextFile;

import java.io.IOException;
import java.io.Reader;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Collectors;

/**
 * The addresses of the nodes of a local cluster. The layout is stored in the cluster's directory,
 * because the nodes know each other by these addresses and must keep them across restarts.
 */
public record ClusterLayout(List<Member> members) {
    /** The maximum size of a local cluster. */
    public static final int NODES_MAX = 9;

    private static final String FILE = "cluster.properties";
    private static final String HOST = "127.0.0.1";
    private static final int PORT_MAX = 65_535;

    /** With fixed ports, the distance between the first ports of two consecutive nodes. */
    private static final int NODE_PORT_STEP = 10;

    private static final int POSTGRES_OFFSET = 3;

    /** One node's id and ports. */
    public record Member(String id, int clientPort, int raftPort, int httpPort) {
        public HostPort client() {
            return new HostPort(HOST, clientPort);
        }

        public HostPort raft() {
            return new HostPort(HOST, raftPort);
        }

        public HostPort http() {
            return new HostPort(HOST, httpPort);
        }

        /** The PostgreSQL address of this node in a layout with fixed ports. It is not stored. */
        HostPort fixedPostgres() {
            return new HostPort(HOST, clientPort + POSTGRES_OFFSET);
        }
    }

    public ClusterLayout {
        members = List.copyOf(members);
    }

    /** A new layout on free ports. */
    public static ClusterLayout onFreePorts(int nodes) {
        Iterator<Integer> ports = FreePorts.find(3 * nodes).iterator();
        List<Member> members = new ArrayList<>();
        for (int i = 1; i <= nodes; i++) {
            members.add(new Member("n" + i, ports.next(), ports.next(), ports.next()));
        }
        return new ClusterLayout(members);
    }

    /**
     * A layout on fixed ports. The first node uses {@code firstPort} for JDBC and the next three
     * ports for Raft, HTTP and PostgreSQL; each further node starts ten ports higher.
     *
     * @throws StartupException if a port would be outside 1 to 65535
     */
    static ClusterLayout onFixedPorts(int nodes, int firstPort) {
        int span = NODE_PORT_STEP * (nodes - 1) + POSTGRES_OFFSET;
        if (firstPort < 1 || firstPort > PORT_MAX - span) {
            throw StartupException.usage(
                    "bad value '"
                            + firstPort
                            + "' for --port; allowed: 1 to "
                            + (PORT_MAX - span)
                            + ", because the cluster uses ports up to --port + "
                            + span
                            + " and the highest port is "
                            + PORT_MAX);
        }
        List<Member> members = new ArrayList<>();
        for (int i = 0; i < nodes; i++) {
            int port = firstPort + NODE_PORT_STEP * i;
            members.add(new Member("n" + (i + 1), port, port + 1, port + 2));
        }
        return new ClusterLayout(members);
    }

    /** A free address that is not part of the layout, and may differ at each start. */
    static HostPort anotherAddress() {
        return new HostPort(HOST, FreePorts.find(1).iterator().next());
    }

    /** True if a cluster was started in this directory before. */
    static boolean isIn(Path directory) {
        return Files.exists(directory.resolve(FILE));
    }

    /** The layout that {@link #write} left in the directory. */
    static ClusterLayout read(Path directory) throws IOException {
        Path file = directory.resolve(FILE);
        Properties properties = new Properties();
        try (Reader reader = TextFile.open(file)) {
            properties.load(reader);
        }
        List<Member> members = new ArrayList<>();
        for (int i = 1; properties.containsKey("n" + i); i++) {
            String[] ports = properties.getProperty("n" + i).strip().split("\\s+", -1);
            try {
                members.add(
                        new Member(
                                "n" + i,
                                Integer.parseInt(ports[0]),
                                Integer.parseInt(ports[1]),
                                Integer.parseInt(ports[2])));
            } catch (NumberFormatException | ArrayIndexOutOfBoundsException e) {
                throw new StartupException(
                        StartupException.EXIT_DATA,
                        file + ": n" + i + " must have three ports (clients, Raft, HTTP)",
                        e);
            }
        }
        return new ClusterLayout(members);
    }

    void write(Path directory) throws IOException {
        try (Writer out = Files.newBufferedWriter(directory.resolve(FILE))) {
            out.write("# id = ports for clients, Raft, HTTP\n");
            for (Member member : members) {
                out.write(
                        member.id()
                                + " = "
                                + member.clientPort()
                                + " "
                                + member.raftPort()
                                + " "
                                + member.httpPort()
                                + "\n");
            }
        }
    }

    /** The settings of a node, in a new mutable map. {@code directory} is that of the cluster. */
    public Map<Setting, String> settings(Member member, Path directory) {
        Map<Setting, String> settings = new EnumMap<>(Setting.class);
        settings.put(Setting.ID, member.id());
        settings.put(Setting.DATA, directory.toAbsolutePath().resolve(member.id()).toString());
        settings.put(Setting.LISTEN, member.client().toString());
        settings.put(Setting.RAFT, member.raft().toString());
        settings.put(Setting.HTTP, member.http().toString());
        if (members.size() > 1) {
            settings.put(Setting.PEERS, peers());
        }
        return settings;
    }

    /** Value of {@code --peers}; empty for a single node. */
    public String peers() {
        if (members.size() == 1) {
            return "";
        }
        return members.stream()
                .map(member -> member.id() + "=" + member.raft())
                .collect(Collectors.joining(","));
    }

    public String url() {
        return members.stream()
                .map(member -> member.client().toString())
                .collect(Collectors.joining(",", "jdbc:nextval://", ""));
    }
}
