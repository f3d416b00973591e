package io.nextval.server.cluster.directory;

import io.nextval.server.config.HostPort;
import io.nextval.server.config.StartupException;
import io.nextval.server.consensus.peers.PeerIds;

import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * The identity of the node that owns a data directory, stored in the directory's {@code
 * node.properties}.
 *
 * @param id the node's name
 * @param incarnation the random id of this directory. A node that returns with another incarnation
 *     has lost its log
 * @param clusterId the cluster's id, from which the ids of its Raft groups are derived
 * @param groups how many groups this directory has, the catalog included
 * @param peers the last known Raft addresses of all nodes, this one included, by {@linkplain
 *     PeerIds peer id}
 * @param formed false while the groups are being created for the first time
 * @param joined whether the node joined an existing cluster
 * @param met the ids of all nodes that were ever in the cluster, as far as this one knows
 * @param starts how many starts this directory has counted, see {@link StartCount}
 * @param firstVoters the voters with which this node has created each added group, by group number.
 *     It already lists group number {@code groups} while that is being created
 */
public record NodeIdentity(
        String id,
        UUID incarnation,
        UUID clusterId,
        int groups,
        Map<String, HostPort> peers,
        boolean formed,
        boolean joined,
        Set<String> met,
        long starts,
        Map<Integer, List<String>> firstVoters) {
    private static final String FORMAT = "1";
    private static final String FIRST_VOTERS = "firstVoters.";

    public NodeIdentity {
        peers = new TreeMap<>(peers);
        met = new TreeSet<>(met);
        peers.keySet().stream().map(PeerIds::node).forEach(met::add);
        firstVoters = Map.copyOf(firstVoters);
    }

    /** The identity of a new node, which has not created its groups yet. */
    public static NodeIdentity create(
            String id,
            UUID incarnation,
            UUID clusterId,
            int groups,
            Map<String, HostPort> peers,
            boolean joined) {
        return new NodeIdentity(
                id, incarnation, clusterId, groups, peers, false, joined, Set.of(), 0, Map.of());
    }

    public NodeIdentity withFormed() {
        return new NodeIdentity(
                id, incarnation, clusterId, groups, peers, true, joined, met, starts, firstVoters);
    }

    public NodeIdentity withPeers(Map<String, HostPort> found) {
        return new NodeIdentity(
                id,
                incarnation,
                clusterId,
                groups,
                found,
                formed,
                joined,
                met,
                starts,
                firstVoters);
    }

    public NodeIdentity withPeer(String peer, HostPort at) {
        Map<String, HostPort> found = new TreeMap<>(peers);
        found.put(peer, at);
        return withPeers(found);
    }

    public NodeIdentity withGroups(int number) {
        return new NodeIdentity(
                id,
                incarnation,
                clusterId,
                number,
                peers,
                formed,
                joined,
                met,
                starts,
                firstVoters);
    }

    public NodeIdentity withFirstVoters(int group, List<String> voters) {
        Map<Integer, List<String>> all = new TreeMap<>(firstVoters);
        all.put(group, voters);
        return new NodeIdentity(
                id, incarnation, clusterId, groups, peers, formed, joined, met, starts, all);
    }

    NodeIdentity withStarts(long number) {
        return new NodeIdentity(
                id,
                incarnation,
                clusterId,
                groups,
                peers,
                formed,
                joined,
                met,
                number,
                firstVoters);
    }

    /** This node's {@linkplain PeerIds peer id}, by which Ratis knows it. */
    public String peerId() {
        return joined ? PeerIds.joined(id, incarnation) : id;
    }

    public static String peersText(Map<String, HostPort> peers) {
        StringJoiner text = new StringJoiner(",");
        new TreeMap<>(peers).forEach((peer, address) -> text.add(peer + "=" + address));
        return text.toString();
    }

    /** Reads what {@link #peersText} wrote. */
    public static Map<String, HostPort> peers(String text) {
        Map<String, HostPort> peers = new TreeMap<>();
        for (String peer : text.split(",", -1)) {
            int at = peer.indexOf('=');
            peers.put(peer.substring(0, at), HostPort.parse(peer.substring(at + 1)));
        }
        return peers;
    }

    Properties toProperties() {
        Properties p = new Properties();
        p.setProperty("format", FORMAT);
        p.setProperty("id", id);
        p.setProperty("incarnation", incarnation.toString());
        p.setProperty("cluster", clusterId.toString());
        p.setProperty("groups", Integer.toString(groups));
        p.setProperty("peers", peersText(peers));
        p.setProperty("formed", Boolean.toString(formed));
        p.setProperty("joined", Boolean.toString(joined));
        p.setProperty("met", String.join(",", met));
        p.setProperty("starts", Long.toString(starts));
        firstVoters.forEach(
                (group, voters) -> p.setProperty(FIRST_VOTERS + group, String.join(",", voters)));
        return p;
    }

    static NodeIdentity of(Properties p, String file) {
        String format = p.getProperty("format", "");
        if (!format.equals(FORMAT)) {
            throw new StartupException(
                    StartupException.EXIT_DATA,
                    file
                            + " has format '"
                            + format
                            + "', this version reads format "
                            + FORMAT
                            + "; check that it is a Nextval data directory and that no newer"
                            + " version wrote it");
        }
        try {
            return new NodeIdentity(
                    p.getProperty("id"),
                    UUID.fromString(p.getProperty("incarnation")),
                    UUID.fromString(p.getProperty("cluster")),
                    Integer.parseInt(p.getProperty("groups")),
                    peers(p.getProperty("peers")),
                    Boolean.parseBoolean(p.getProperty("formed")),
                    Boolean.parseBoolean(p.getProperty("joined")),
                    Set.of(p.getProperty("met", p.getProperty("id")).split(",", -1)),
                    Long.parseLong(p.getProperty("starts", "0")),
                    firstVoters(p));
        } catch (RuntimeException e) {
            throw new StartupException(
                    StartupException.EXIT_DATA,
                    file
                            + " cannot be read ("
                            + e.getMessage()
                            + "); replace this node, and do not restore the directory from a"
                            + " backup. The other nodes keep serving while they have a quorum",
                    e);
        }
    }

    private static Map<Integer, List<String>> firstVoters(Properties p) {
        Map<Integer, List<String>> all = new TreeMap<>();
        for (String name : p.stringPropertyNames()) {
            if (name.startsWith(FIRST_VOTERS)) {
                all.put(
                        Integer.valueOf(name.substring(FIRST_VOTERS.length())),
                        Stream.of(p.getProperty(name).split(",", -1))
                                .filter(voter -> !voter.isEmpty())
                                .toList());
            }
        }
        return all;
    }
}
