package io.nextval.client.cluster;

import static java.util.Objects.requireNonNull;

import io.nextval.client.ClientException;
import io.nextval.client.ClientLimits;
import io.nextval.client.Deadline;
import io.nextval.client.WrongSetting;
import io.nextval.client.blocks.AheadThreads;
import io.nextval.client.blocks.BlockServer;
import io.nextval.client.connection.ConnectAttempt;
import io.nextval.client.connection.Handshake;
import io.nextval.client.connection.Link;
import io.nextval.client.connection.Peer;
import io.nextval.client.connection.Race;
import io.nextval.client.connection.Resolver;
import io.nextval.client.settings.Assurance;
import io.nextval.client.settings.ClientSettings;
import io.nextval.client.settings.Endpoint;
import io.nextval.wire.Failure;
import io.nextval.wire.Frame;
import io.nextval.wire.GroupInfo;
import io.nextval.wire.NodeInfo;
import io.nextval.wire.Program;
import io.nextval.wire.Redirect;
import io.nextval.wire.Retry;
import io.nextval.wire.Topology;
import io.nextval.wire.WireLimits;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;

/**
 * The client's view of the cluster: its nodes, groups and leaders, and the owner of each slot. Any
 * of it may be outdated, which only costs a redirect. Thread-safe.
 */
public final class Cluster {
    private static final int CATALOG_GROUP = 0;
    private static final String UNKNOWN_USER = "28000";

    /** The cluster id of a node that has not joined one yet. */
    static final UUID UNKNOWN = new UUID(0, 0);

    private final ClientSettings settings;
    private final Resolver resolver;
    private final long connectingPatienceNanos;
    private final Discovery discovery;
    private final CircuitBreaker breaker = new CircuitBreaker(this, null);
    private final RetryQueue retries = new RetryQueue(ClientLimits.RETRY_INTERVAL_NANOS);
    private final ConcurrentHashMap<String, Node> nodes = new ConcurrentHashMap<>();
    private final ConcurrentHashMap<Integer, GroupRoute> groups = new ConcurrentHashMap<>();
    private final AtomicReference<@Nullable UUID> clusterId = new AtomicReference<>();

    /** Null until {@link #changes} is first called, which a client without a reserve never does. */
    private final AtomicReference<@Nullable AtomicIntegerArray> changes = new AtomicReference<>();

    private final AtomicInteger turn = new AtomicInteger();
    private final AheadThreads aheadThreads = new AheadThreads();
    private final ReentrantLock learning = new ReentrantLock();
    private volatile SlotMap slots = new SlotMap(List.of(), this::group);
    private volatile List<Node> order = List.of();
    private volatile @Nullable Node preferred;
    private volatile boolean closed;
    private volatile @Nullable String unreachable;
    private volatile @Nullable WrongSetting wrongSetting;
    private volatile @Nullable Long foreignNanos;
    private long version = -1;

    public Cluster(ClientSettings settings, Resolver resolver, long connectingPatienceNanos) {
        this.settings = settings;
        this.resolver = resolver;
        this.connectingPatienceNanos = connectingPatienceNanos;
        this.discovery = new Discovery(this, settings);
        clusterId.set(settings.clusterId());
    }

    long answerTimeoutNanos() {
        return settings.answerTimeoutMillis() * 1_000_000L;
    }

    /** How long one connection attempt may take before another host is tried too. */
    long connectingPatienceNanos() {
        return connectingPatienceNanos;
    }

    int failFastAfterMillis() {
        return settings.failFastAfterMillis();
    }

    /** Returns the breaker that opens when no node responds. Each group also has its own. */
    public CircuitBreaker breaker() {
        return breaker;
    }

    /** Returns the queue of a group's retries, or that of the calls that any node can serve. */
    RetryQueue retries(@Nullable GroupRoute group) {
        return group == null ? retries : group.retries();
    }

    /** Returns why calls for this group, or for any node, must fail immediately; else null. */
    @Nullable String outage(@Nullable GroupRoute group) {
        String ofCluster = breaker.outage();
        return ofCluster != null || group == null ? ofCluster : group.breaker().outage();
    }

    /** Makes the circuit breakers probe the cluster, and the group if there is one. */
    void suspect(@Nullable GroupRoute group) {
        breaker.suspect();
        if (group != null) {
            group.breaker().suspect();
        }
    }

    public Discovery discovery() {
        return discovery;
    }

    /** Returns what the client currently knows about the cluster's identity. */
    public ClusterIdentity identity() {
        return ClusterIdentity.of(clusterId.get(), settings, nodes.values());
    }

    /** Describes a server that has granted a block to this client. */
    public BlockServer server(Peer peer) {
        return new BlockServer(peer, identity().assurance());
    }

    /**
     * Returns whether this client may issue values that another client of the same cluster reserved
     * on this server.
     */
    public boolean trusts(BlockServer server) {
        boolean trusted = identity().trusts(server);
        Node node = nodes.get(server.peer().node());
        if (!trusted && node != null && server.assurance() == Assurance.CHECKED) {
            node.lookAgain(server.peer());
        }
        return trusted;
    }

    @Nullable Node node(String id) {
        return nodes.get(id);
    }

    public AheadThreads aheadThreads() {
        return aheadThreads;
    }

    /** All nodes, as the topology lists them. */
    List<Node> order() {
        return order;
    }

    /** Returns the deadline of a connection attempt that begins now. */
    long attemptDeadlineNanos() {
        return System.nanoTime() + settings.loginTimeoutMillis() * 1_000_000L;
    }

    /** See {@link HostSurvey}. */
    void requireOneCluster(Link first, long deadlineNanos) throws ClientException {
        new HostSurvey(settings, resolver).run(first, deadlineNanos);
    }

    /** Opens a link before the deadline. Rejects a node of another cluster. */
    Link open(Endpoint endpoint, InetAddress address, ConnectAttempt attempt, long deadlineNanos)
            throws IOException, ClientException {
        return open(endpoint, address, null, attempt, deadlineNanos);
    }

    /** Opens a link through the node at this address, if there is a target. */
    Link open(
            Endpoint endpoint,
            InetAddress address,
            Handshake.@Nullable Target target,
            ConnectAttempt attempt,
            long deadlineNanos)
            throws IOException, ClientException {
        checkOpen();
        Link link;
        try {
            link = Handshake.open(endpoint, address, target, settings, attempt, deadlineNanos);
        } catch (WrongSetting e) {
            wrongSetting = e;
            throw e;
        }
        if (closed) {
            link.close(new IOException("the client was closed"));
        }
        UUID found = link.welcome().clusterId();
        if (!found.equals(UNKNOWN)
                && !clusterId.compareAndSet(null, found)
                && !found.equals(clusterId.get())) {
            WrongSetting foreign = new WrongSetting("belongs to another cluster, " + found);
            wrongSetting = foreign;
            foreignNanos = System.nanoTime();
            link.close(foreign);
            throw foreign;
        }
        unreachable = null;
        wrongSetting = null;
        return link;
    }

    /**
     * Starts opening a link to a node. Tries the node's own endpoints, then those of the URL that
     * are not known to lead to a connected node, then {@code others}.
     */
    Race race(Node node, List<Endpoint> others, Race.Way way, Consumer<Link> winner) {
        Set<Endpoint> places = new LinkedHashSet<>(node.endpoints());
        for (Endpoint endpoint : settings.endpoints()) {
            if (!isConnectedAt(endpoint)) {
                places.add(endpoint);
            }
        }
        places.addAll(others);
        return race(List.copyOf(places), way, winner, raceLimitNanos(places.size()));
    }

    /** Starts opening a link to any of these endpoints. */
    Race race(List<Endpoint> places, Race.Way way, Consumer<Link> winner, long limitNanos) {
        Race race = Race.start(places, resolver, way, winner, connectingPatienceNanos, limitNanos);
        race.ifUnreachable(reasons -> unreachable = reasons);
        return race;
    }

    /** Starts a race whose failure does not show that the cluster is unreachable. */
    Race raceQuietly(List<Endpoint> places, Race.Way way, Consumer<Link> winner) {
        long limitNanos = raceLimitNanos(places.size());
        return Race.start(places, resolver, way, winner, connectingPatienceNanos, limitNanos);
    }

    /**
     * Returns the endpoints at which another node may forward a link to the target: those of the
     * direct links, then the possible load balancers. A gateway has none, because its own node
     * would find the target as unreachable as it does.
     */
    List<Endpoint> entriesTo(Node target) {
        if (isGateway() || closed) {
            return List.of();
        }
        Set<Endpoint> entries = new LinkedHashSet<>();
        for (Node node : nodes.values()) {
            Link link = node.openLink();
            if (node != target && link != null && !link.isForwarded() && !node.isSilent()) {
                entries.add(link.endpoint());
            }
        }
        entries.addAll(balancers());
        return List.copyOf(entries);
    }

    /**
     * Returns the hosts of the URL that no node advertises. Each may be a load balancer, which can
     * lead to a different node each time. A URL with as many hosts as nodes is assumed to have
     * none.
     */
    List<Endpoint> balancers() {
        List<Node> all = order;
        if (settings.endpoints().size() >= all.size()) {
            return List.of();
        }
        List<Endpoint> places = new ArrayList<>(settings.endpoints());
        all.forEach(node -> places.remove(node.advertised()));
        return places;
    }

    /**
     * Returns why each endpoint of the last failed race was unreachable; null if a link is open.
     */
    public @Nullable String unreachable() {
        return anyOpenLink() == null ? unreachable : null;
    }

    /** Returns why a host has not fitted the settings; null if a link has been opened since. */
    public @Nullable WrongSetting wrongSetting() {
        return anyOpenLink() == null ? wrongSetting : null;
    }

    /** Returns the deadline of a race that starts now. It allows time for DNS lookups. */
    long raceLimitNanos(int places) {
        long most = 2_000_000L * settings.loginTimeoutMillis();
        return System.nanoTime() + most + places * connectingPatienceNanos;
    }

    /** Attaches a link to the node that answered on it. */
    void adopt(Link link) {
        String id = link.welcome().nodeId();
        Node node = nodes.computeIfAbsent(id, key -> new Node(this, key, link.endpoint()));
        node.attach(link);
        if (order.isEmpty()) {
            order = List.of(node);
        }
        if (closed) {
            link.close(new IOException("the client was closed"));
        }
    }

    boolean isConnectedAt(Endpoint endpoint) {
        for (Node node : nodes.values()) {
            if (node.isConnectedAt(endpoint)) {
                return true;
            }
        }
        return false;
    }

    public @Nullable Link anyOpenLink() {
        for (Node node : nodes.values()) {
            Link link = node.openLink();
            if (link != null && !node.isSilent()) {
                return link;
            }
        }
        return null;
    }

    public @Nullable GroupRoute groupOf(int slot) {
        return slot == Program.CATALOG_SLOT ? group(CATALOG_GROUP) : slots.ownerOf(slot);
    }

    /** Whether there is a link to one of these nodes other than {@code except}. */
    boolean isConnected(List<Node> some, @Nullable Node except) {
        for (Node node : some) {
            if (node != except && node.openLink() != null && !node.isSilent()) {
                return true;
            }
        }
        return false;
    }

    /**
     * Chooses the node for an attempt: the group's presumed leader, unless it is unresponsive.
     * Otherwise rotates through the group's voters, or through all nodes if there is no group. It
     * prefers responsive nodes, then nodes other than {@code unreachable}, then nodes that have not
     * {@code failed} the call, then the {@linkplain #prefer preferred} node, and in the first
     * attempts connected nodes.
     */
    Node pick(
            @Nullable GroupRoute group,
            int attempt,
            @Nullable Node unreachable,
            List<Node> failed) {
        Node leader = group == null ? null : group.leader();
        if (leader != null && !leader.isSilent()) {
            return leader;
        }
        List<Node> candidates =
                group == null || group.members().isEmpty() ? order : group.members();
        Node served = group == null ? preferred : null;
        if (served != null && served.openLink() == null) {
            served = null;
        }
        if (group == null && attempt == 0) {
            if (served != null) {
                return served;
            }
            for (Node node : candidates) {
                if (node.openLink() != null) {
                    return node;
                }
            }
        }
        int start = turn.getAndIncrement() & 0xFFFF;
        Node best = candidates.get(start % candidates.size());
        int most = -1;
        for (int i = 0; i < candidates.size(); i++) {
            Node node = candidates.get((start + i) % candidates.size());
            int worth =
                    (node.isSilent() ? 0 : 16)
                            + (node == unreachable ? 0 : 8)
                            + (failed.contains(node) ? 0 : 4)
                            + (node == served && !failed.contains(node) ? 2 : 0)
                            + (attempt > 2 || node.openLink() == null ? 0 : 1);
            if (worth > most) {
                most = worth;
                best = node;
            }
        }
        return best;
    }

    /** Makes the requests that any node can serve begin with one that has answered a retry. */
    void prefer(Node node) {
        preferred = node;
    }

    /** Applies the leader hint of a NOT_LEADER redirect from {@code from}. */
    void redirected(GroupRoute group, Node from, Redirect redirect, Deadline deadline) {
        String leaderId = redirect.leaderNodeId();
        if (!leaderId.isEmpty() && !nodes.containsKey(leaderId)) {
            discovery.refresh(null, deadline);
        }
        Node hinted = nodes.get(leaderId);
        if (hinted == null || hinted == from) {
            group.notLedBy(from);
        } else {
            group.leader(hinted);
        }
    }

    /**
     * Inspects a definite response. If it says that the user no longer exists, that applies to all
     * open links, so they are retired. The next calls log in again, as the user that has the name
     * then.
     */
    void answered(Link link, Frame reply) {
        if (reply instanceof Failure failure
                && failure.sqlState().equals(UNKNOWN_USER)
                && link.retire()) {
            for (Node node : nodes.values()) {
                Link open = node.openLink();
                if (open != null) {
                    open.retire();
                }
            }
        }
    }

    /** Whether this client serves the PostgreSQL and HTTP ports of a node. */
    boolean isGateway() {
        return settings.gateway();
    }

    public Collection<Node> nodes() {
        return nodes.values();
    }

    public void close() {
        closed = true;
        SharedBlocks.leave(this);
        discovery.close();
        IOException cause = new IOException("the client was closed");
        nodes.values().forEach(node -> node.close(cause));
    }

    /**
     * Applies a topology that a node has reported, and forgets nodes that have left the cluster.
     */
    void learn(Topology topology) {
        List<Node> gone = new ArrayList<>();
        learning.lock();
        try {
            if (topology.version() >= version) {
                version = topology.version();
                learnMap(topology, gone);
            }
            learnLeaders(topology);
        } finally {
            learning.unlock();
        }
        IOException cause = new IOException("the node has left the cluster");
        gone.forEach(node -> node.close(cause));
    }

    private void learnMap(Topology topology, List<Node> gone) {
        for (NodeInfo info : topology.nodes()) {
            Endpoint endpoint = new Endpoint(info.host(), info.port());
            nodes.computeIfAbsent(info.id(), id -> new Node(this, id, endpoint))
                    .advertised(endpoint);
        }
        if (!topology.nodes().isEmpty()) {
            List<Node> listed = known(topology);
            order = listed;
            gone.addAll(nodes.values());
            gone.removeAll(listed);
            for (Node node : gone) {
                nodes.remove(node.id(), node);
                groups.values().forEach(group -> group.notLedBy(node));
            }
        } else {
            order = List.copyOf(nodes.values());
        }
        slots = new SlotMap(topology.slots(), this::group);
    }

    private void learnLeaders(Topology topology) {
        for (GroupInfo info : topology.groups()) {
            GroupRoute group = group(info.group());
            group.members(nodes(info.members()));
            Node leader = nodes.get(info.leaderNodeId());
            if (leader != null && !leader.isSilent()) {
                group.leader(leader);
            }
        }
    }

    /** Notes that this client may have moved, altered or dropped a sequence of the slot. */
    public void changed(int slot) {
        AtomicIntegerArray counts = changes.get();
        if (counts != null && slot != Program.CATALOG_SLOT) {
            counts.incrementAndGet(slot);
        }
    }

    /** Returns a number that each later call of {@link #changed} for the slot raises. */
    public int changes(int slot) {
        if (changes.get() == null) {
            changes.compareAndSet(null, new AtomicIntegerArray(WireLimits.SLOTS));
        }
        return requireNonNull(changes.get()).get(slot);
    }

    /** Returns whether, since this time, another cluster has answered in place of this one. */
    public boolean wasReplacedSince(long nanos) {
        Long seen = foreignNanos;
        return seen != null && seen - nanos >= 0 && anyOpenLink() == null;
    }

    public boolean isClosed() {
        return closed;
    }

    void checkOpen() throws ClientException {
        if (closed) {
            throw new ClientException("08003", Retry.NEVER, "the client is closed");
        }
    }

    private List<Node> known(Topology topology) {
        return nodes(topology.nodes().stream().map(NodeInfo::id).toList());
    }

    private List<Node> nodes(List<String> ids) {
        List<Node> found = new ArrayList<>();
        for (String id : ids) {
            Node node = nodes.get(id);
            if (node != null) {
                found.add(node);
            }
        }
        return List.copyOf(found);
    }

    GroupRoute group(int number) {
        return groups.computeIfAbsent(number, key -> new GroupRoute(this, key));
    }
}
