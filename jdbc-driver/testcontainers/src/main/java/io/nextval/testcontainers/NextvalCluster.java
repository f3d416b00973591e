package io.nextval.testcontainers;

import org.testcontainers.DockerClientFactory;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.Network;
import org.testcontainers.containers.wait.strategy.Wait;
import org.testcontainers.images.builder.Transferable;
import org.testcontainers.lifecycle.Startable;
import org.testcontainers.lifecycle.Startables;
import org.testcontainers.utility.DockerImageName;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * A Nextval cluster with one container for each node, on a dedicated network. A test can {@link
 * #kill} and {@link #restart} nodes. As long as a quorum is running, clients notice only a delay.
 *
 * <p>Each node has a fixed port on the Docker host, chosen from the free ports by the constructor,
 * so a restarted node keeps its address. The nodes advertise these addresses, so clients in other
 * containers must also use the host and ports of {@link #getJdbcUrl}. Traffic between nodes does
 * not use TLS and stays on the cluster's network. Clients log in as {@code nextval} with the
 * password {@code nextval}.
 *
 * <p>Not thread-safe.
 */
public final class NextvalCluster implements Startable {
    private static final String USERNAME = "nextval";
    private static final String PASSWORD = "nextval";
    private static final int RAFT_PORT = 7651;
    private static final int NODES_MAX = 9;

    /** All nodes start at once, and share the processors of the test's machine. */
    private static final Duration STARTUP_TIMEOUT = Duration.ofMinutes(2);

    private final Network network = Network.newNetwork();
    private final List<GenericContainer<?>> nodes = new ArrayList<>();
    private final List<Integer> ports;
    private final String host = DockerClientFactory.instance().dockerHostIpAddress();

    /**
     * Creates a cluster of three nodes.
     *
     * @param image the image name with its tag, for example {@code nextval/nextval:0.10.0}
     */
    public NextvalCluster(String image) {
        this(DockerImageName.parse(image), 3);
    }

    /**
     * Creates a cluster. No container runs until {@link #start} is called.
     *
     * @param image {@code nextval/nextval}, or an image that is declared as a compatible substitute
     * @param size the number of nodes, from 1 to 9; an even number tolerates no more failures than
     *     the odd number below it
     */
    public NextvalCluster(DockerImageName image, int size) {
        if (size < 1 || size > NODES_MAX) {
            throw new IllegalArgumentException(
                    "cluster size is " + size + ", but must be 1 to " + NODES_MAX);
        }
        image.assertCompatibleWith(NextvalContainer.IMAGE_NAME);
        ports = freePorts(size);
        // A cluster is known by its peers' addresses: those of two clusters must differ.
        String suffix = "-" + UUID.randomUUID().toString().substring(0, 8);
        StringJoiner peers = new StringJoiner(",");
        for (int i = 0; i < size; i++) {
            peers.add(id(i) + "=" + id(i) + suffix + ":" + RAFT_PORT);
        }
        for (int i = 0; i < size; i++) {
            nodes.add(node(image, i, id(i) + suffix, peers.toString()));
        }
    }

    private GenericContainer<?> node(DockerImageName image, int index, String name, String peers) {
        GenericContainer<?> node =
                new GenericContainer<>(image)
                        .withNetwork(network)
                        .withNetworkAliases(name)
                        .withCreateContainerCmdModifier(command -> command.withHostName(name))
                        .withEnv("NEXTVAL_ID", id(index))
                        .withEnv("NEXTVAL_PEERS", peers)
                        .withEnv("NEXTVAL_INSECURE", "true")
                        .withEnv("NEXTVAL_ADVERTISE", address(ports.get(index)))
                        .withEnv("NEXTVAL_SUPERUSER_PASSWORD_FILE", NextvalContainer.PASSWORD_FILE)
                        .withCopyToContainer(
                                Transferable.of(PASSWORD, 0444), NextvalContainer.PASSWORD_FILE)
                        .withExposedPorts(NextvalContainer.PORT, NextvalContainer.HEALTH_PORT)
                        .waitingFor(
                                Wait.forLogMessage(NextvalContainer.READY_LINE, 1)
                                        .withStartupTimeout(STARTUP_TIMEOUT));
        node.setPortBindings(List.of(ports.get(index) + ":" + NextvalContainer.PORT));
        return node;
    }

    /** Starts all nodes in parallel, because bootstrapping a cluster requires every node. */
    @Override
    public void start() {
        Startables.deepStart(nodes).join();
    }

    @Override
    public void stop() {
        nodes.forEach(GenericContainer::stop);
        network.close();
    }

    /**
     * Returns a JDBC URL with the addresses of all nodes. It does not change when nodes restart.
     */
    public String getJdbcUrl() {
        String hosts = ports.stream().map(this::address).collect(Collectors.joining(","));
        String parameters = NextvalContainer.isLoopback(host) ? "" : "?tls=disable";
        return "jdbc:nextval://" + hosts + "/public" + parameters;
    }

    /** Returns the superuser's name. */
    public String getUsername() {
        return USERNAME;
    }

    /** Returns the superuser's password. */
    public String getPassword() {
        return PASSWORD;
    }

    /** Returns the nodes' containers, starting with {@code n1}. */
    public List<GenericContainer<?>> nodes() {
        return List.copyOf(nodes);
    }

    /**
     * Kills a node's process to simulate a crash.
     *
     * @param index the node's index; 0 is {@code n1}
     */
    public void kill(int index) {
        GenericContainer<?> node = nodes.get(index);
        node.getDockerClient().killContainerCmd(node.getContainerId()).exec();
    }

    /**
     * Restarts a killed node with its data and its previous address. The node rejoins the cluster
     * after a few seconds.
     *
     * @param index the node's index; 0 is {@code n1}
     */
    public void restart(int index) {
        GenericContainer<?> node = nodes.get(index);
        node.getDockerClient().startContainerCmd(node.getContainerId()).exec();
    }

    private String address(int port) {
        return NextvalContainer.inUrl(host) + ":" + port;
    }

    private static String id(int index) {
        return "n" + (index + 1);
    }

    /** Keeps each port open until all are found, so that the ports are distinct. */
    private static List<Integer> freePorts(int count) {
        List<ServerSocket> held = new ArrayList<>();
        try {
            for (int i = 0; i < count; i++) {
                held.add(new ServerSocket(0));
            }
            List<Integer> found = held.stream().map(ServerSocket::getLocalPort).toList();
            for (ServerSocket socket : held) {
                socket.close();
            }
            return found;
        } catch (IOException e) {
            throw new UncheckedIOException("no free ports on this machine", e);
        }
    }
}
