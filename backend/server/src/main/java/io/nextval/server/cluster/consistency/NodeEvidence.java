package io.nextval.server.cluster.consistency;

import io.nextval.server.consensus.raft.ReplicaEvidence;
import io.nextval.server.consensus.replication.Witness;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The evidence about all replicas of one node, and its format between nodes.
 *
 * <pre>
 *   node PEER_ID VERSION
 *   group NUMBER APPLIED CONTRADICTED
 *   digest INDEX HEX                     of the group above
 *   leader TERM PEER_ID                  of the group above
 * </pre>
 *
 * <p>Later versions may add lines or append fields; this one ignores both.
 *
 * @param peer the node's peer id
 * @param version the server version; versions may hash the same state differently
 */
record NodeEvidence(String peer, String version, List<ReplicaEvidence> replicas) {

    /** Null if the node does not have the group yet. */
    @Nullable ReplicaEvidence replica(int group) {
        return replicas.stream()
                .filter(replica -> replica.group() == group)
                .findFirst()
                .orElse(null);
    }

    String toText() {
        List<String> lines = new ArrayList<>(List.of("node " + peer + " " + version));
        for (ReplicaEvidence replica : replicas) {
            lines.add(
                    "group "
                            + replica.group()
                            + " "
                            + replica.applied()
                            + " "
                            + replica.contradictedIndex());
            replica.digests()
                    .forEach((index, digest) -> lines.add("digest " + index + " " + digest));
            replica.leaders()
                    .forEach(leader -> lines.add("leader " + leader.term() + " " + leader.peer()));
        }
        return String.join("\n", lines);
    }

    /**
     * @throws IOException if the text is malformed
     */
    static NodeEvidence parse(String text) throws IOException {
        List<String[]> lines = text.lines().map(line -> line.split(" ", -1)).toList();
        if (lines.isEmpty() || !lines.get(0)[0].equals("node")) {
            throw new IOException("the evidence does not name its node");
        }
        try {
            List<ReplicaEvidence> replicas = new ArrayList<>();
            Map<Long, String> digests = new TreeMap<>();
            List<Witness.Leader> leaders = new ArrayList<>();
            for (String[] words : lines) {
                switch (words[0]) {
                    case "group" -> {
                        digests = new TreeMap<>();
                        leaders = new ArrayList<>();
                        replicas.add(
                                new ReplicaEvidence(
                                        Integer.parseInt(words[1]),
                                        Long.parseLong(words[2]),
                                        digests,
                                        leaders,
                                        Long.parseLong(words[3])));
                    }
                    case "digest" -> digests.put(Long.parseLong(words[1]), words[2]);
                    case "leader" ->
                            leaders.add(new Witness.Leader(Long.parseLong(words[1]), words[2]));
                    default -> {
                        // the first line, or one of a later version
                    }
                }
            }
            return new NodeEvidence(lines.get(0)[1], lines.get(0)[2], replicas);
        } catch (NumberFormatException | IndexOutOfBoundsException e) {
            throw new IOException("malformed evidence", e);
        }
    }
}
