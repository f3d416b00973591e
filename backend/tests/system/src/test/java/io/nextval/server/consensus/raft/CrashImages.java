package io.nextval.server.consensus.raft;

import io.nextval.server.consensus.raft.Acknowledgements.Entries;
import io.nextval.server.consensus.raft.Acknowledgements.Promise;
import io.nextval.server.consensus.raft.Acknowledgements.Vote;
import io.nextval.testkit.FileContent;
import io.nextval.testkit.FileRecorder.Event;
import io.nextval.testkit.NodeAddress;
import io.nextval.testkit.SimulatedDisk;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Turns a trace into the distinct data directories that a crash may leave, each with what the node
 * had acknowledged by then. The crash points are just before each fsync returns, and just after
 * each rename, deletion and acknowledgement. Not thread-safe.
 *
 * <p>Groups share no files, so two images count as equal if they agree in the group that their
 * event concerns. The later one is kept, because more was acknowledged by then.
 */
final class CrashImages implements Consumer<Event> {
    /** The test's note that a client has received the value {@code number}. */
    static final String VALUE = "value";

    /** The test's note that the first node's crash points end here. */
    static final String END_OF_FIRST = "end";

    private static final Pattern GROUP = Pattern.compile(" (\\w+/raft/[-0-9a-f]{36})");

    enum Kind {
        BOOTSTRAP,
        JOIN,
        APPEND,
        SEGMENT_ROLL,
        SNAPSHOT,
        SNAPSHOT_INSTALLATION,
        PURGE,
        /** Term, vote, configuration, identity and the recorded state of peers. */
        METADATA
    }

    /**
     * One data directory after a crash.
     *
     * @param files of the crashed node; for one that was still joining, also those of the first
     * @param value the last that a client had received; 0 if none
     */
    record Image(
            Kind kind,
            String node,
            String description,
            SortedMap<String, FileContent> files,
            long value,
            Map<String, Long> entries,
            Map<String, Vote> votes) {
        boolean formed() {
            return isFormed(files, node);
        }
    }

    private final SimulatedDisk disk;
    private final String first;
    private final String joiner;
    private final Acknowledgements acknowledgements;
    private final Map<Map<String, FileContent>, Image> images = new LinkedHashMap<>();
    private final Map<String, Long> entries = new HashMap<>();
    private final Map<String, Vote> votes = new HashMap<>();
    private String node;
    private long value;

    /** For a trace in which {@code first} serves alone, and later {@code joiner} joins it. */
    CrashImages(SimulatedDisk disk, NodeAddress first, NodeAddress joiner) {
        this.disk = disk;
        this.first = first.id();
        this.joiner = joiner.id();
        this.node = first.id();
        this.acknowledgements = new Acknowledgements(joiner, disk::cached);
    }

    List<Image> all() {
        return List.copyOf(images.values());
    }

    @Override
    public void accept(Event event) {
        switch (event.type()) {
            case SYNC -> {
                crashAt(disk.describe(event));
                disk.apply(event);
            }
            case RENAME, DELETE -> {
                String description = disk.describe(event);
                disk.apply(event);
                crashAt(description);
            }
            case SEND -> acknowledgements.of(event).forEach(this::promised);
            case NOTE -> noted(event);
            default -> disk.apply(event);
        }
    }

    private void noted(Event note) {
        if (note.text().equals(END_OF_FIRST)) {
            node = joiner;
        } else {
            value = note.number();
            crashAt("ACK " + node + "/raft/ value " + value);
        }
    }

    private void promised(Promise promise) {
        boolean news = false;
        if (promise instanceof Entries has
                && has.index() > entries.getOrDefault(has.group(), -1L)) {
            entries.put(has.group(), has.index());
            news = true;
        } else if (promise instanceof Vote vote) {
            news = !vote.equals(votes.put(vote.group(), vote));
        }
        if (news) {
            crashAt("ACK " + node + "/raft/" + promise.group() + " " + promise);
        }
    }

    private void crashAt(String event) {
        if (!event.matches(".*? " + node + "\\b.*") || event.matches(".*(lock|disk-probe)")) {
            return;
        }
        Kind kind = kind(event);
        Predicate<String> inScope = scope(event);
        SortedMap<String, FileContent> cached = disk.cached();
        disk.crashImages(inScope, kind != Kind.APPEND)
                .forEach(
                        (loss, all) -> {
                            SortedMap<String, FileContent> files = of(node, all);
                            Map<String, FileContent> key = new HashMap<>(files);
                            if (isFormed(files, node)) {
                                key.keySet().removeIf(inScope.negate());
                            } else if (node.equals(joiner)) {
                                files.putAll(of(first, cached));
                            }
                            key.put(node, FileContent.EMPTY);
                            Image earlier = images.get(key);
                            images.put(
                                    key,
                                    new Image(
                                            earlier == null ? kind : earlier.kind,
                                            node,
                                            event + "; " + loss,
                                            files,
                                            value,
                                            Map.copyOf(entries),
                                            Map.copyOf(votes)));
                        });
    }

    /** The files of the event's group, of all groups, or those outside the groups. */
    private Predicate<String> scope(String event) {
        Matcher group = GROUP.matcher(event);
        String groups = node + "/raft";
        if (group.find() || event.contains(groups)) {
            String directory = group.reset().find() ? group.group(1) : groups;
            return path -> path.startsWith(directory);
        }
        return path -> path.startsWith(node) && !path.startsWith(groups + "/");
    }

    private Kind kind(String event) {
        if (event.matches(".*(/tmp\\b|/sm\\.tmp|/received-).*")) {
            return Kind.SNAPSHOT_INSTALLATION;
        } else if (!isFormed(disk.cached(), node)) {
            return node.equals(first) ? Kind.BOOTSTRAP : Kind.JOIN;
        } else if (event.contains("/sm/")) {
            return Kind.SNAPSHOT;
        } else if (event.matches(".*DELETE .*/log_.*")) {
            return Kind.PURGE;
        } else if (event.matches(".*(CREATE|RENAME) .*/log_.*")) {
            return Kind.SEGMENT_ROLL;
        } else if (event.contains("/log_") || event.matches("ACK .*(Entries|value).*")) {
            return Kind.APPEND;
        }
        return Kind.METADATA;
    }

    private static SortedMap<String, FileContent> of(
            String node, SortedMap<String, FileContent> files) {
        return new TreeMap<>(files.subMap(node + "/", node + "0")); // '0' follows '/'
    }

    private static boolean isFormed(Map<String, FileContent> files, String node) {
        return files.getOrDefault(node + "/node.properties", FileContent.EMPTY)
                .text()
                .contains("formed=true");
    }
}
