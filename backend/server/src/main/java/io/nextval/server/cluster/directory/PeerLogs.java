package io.nextval.server.cluster.directory;

import io.nextval.server.consensus.raft.GroupReplica;
import io.nextval.server.consensus.raft.LogEnd;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/**
 * A lower bound on the end of each peer's logs, as this node knows it. Thread-safe. It is stored in
 * a file, so that it survives a restart of all nodes at once:
 *
 * <pre>
 *   cluster UUID
 *   PEER GROUP TERM INDEX
 * </pre>
 *
 * <p>The file is written every few seconds and never fsynced. Whatever survives a power loss is
 * still a lower bound: a truncated line is ignored, or has a smaller index.
 */
public final class PeerLogs {
    private static final Logger LOG = LoggerFactory.getLogger(PeerLogs.class);

    private final Path file;
    private final String cluster;
    private final Map<String, Map<Integer, LogEnd>> ends = new TreeMap<>();
    private boolean changed;

    /** Reads the file, if it exists and belongs to this cluster. */
    public PeerLogs(Path file, UUID clusterId) {
        this.file = file;
        this.cluster = "cluster " + clusterId;
        if (!Files.exists(file)) {
            return;
        }
        try {
            List<String> lines = Files.readAllLines(file);
            if (!lines.isEmpty() && lines.get(0).equals(cluster)) {
                lines.subList(1, lines.size()).forEach(this::read);
            }
        } catch (IOException e) {
            LOG.info("cannot read {}; continuing without it: {}", file, e.toString());
        }
    }

    private void read(String line) {
        String[] words = line.split(" ", -1);
        try {
            int group = Integer.parseInt(words[1]);
            long term = Long.parseLong(words[2]);
            learn(words[0], group, new LogEnd(term, Long.parseLong(words[3])));
        } catch (NumberFormatException | ArrayIndexOutOfBoundsException e) {
            LOG.debug("{} has a truncated line: {}", file, line, e);
        }
    }

    /** Adds what this node's replicas currently know about their peers' logs. */
    public synchronized void learn(List<GroupReplica> replicas) {
        for (GroupReplica replica : replicas) {
            LogEnd.others(replica).forEach((peer, end) -> learn(peer, replica.group(), end));
        }
    }

    synchronized void learn(String peer, int group, LogEnd end) {
        Map<Integer, LogEnd> known = ends.computeIfAbsent(peer, id -> new TreeMap<>());
        LogEnd all = known.getOrDefault(group, LogEnd.NONE).and(end);
        changed |= !all.equals(known.put(group, all));
    }

    /** The known ends of a peer's logs, one line for each group. */
    public synchronized String textOf(String peer) {
        StringBuilder text = new StringBuilder();
        ends.getOrDefault(peer, Map.of())
                .forEach(
                        (group, end) ->
                                text.append(group)
                                        .append(' ')
                                        .append(end.term())
                                        .append(' ')
                                        .append(end.index())
                                        .append('\n'));
        return text.toString();
    }

    /** Writes the file if anything has changed. */
    public synchronized void save() {
        if (!changed) {
            return;
        }
        StringBuilder text = new StringBuilder(cluster).append('\n');
        for (String peer : ends.keySet()) {
            textOf(peer).lines().forEach(l -> text.append(peer).append(' ').append(l).append('\n'));
        }
        Path temporary = file.resolveSibling(file.getFileName() + ".tmp");
        try {
            Files.write(temporary, text.toString().getBytes(StandardCharsets.UTF_8));
            Files.move(
                    temporary,
                    file,
                    StandardCopyOption.ATOMIC_MOVE,
                    StandardCopyOption.REPLACE_EXISTING);
            changed = false;
        } catch (IOException e) {
            LOG.debug("cannot write {}; continuing without it", file, e);
        }
    }
}
