package io.nextval.testkit;

import io.nextval.testkit.FileRecorder.Event;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * A file system that replays a {@link FileRecorder}'s trace and keeps only the promises of
 * fsync(2). A file's bytes are durable after an fsync of the file. A creation, rename or deletion
 * is atomic, and durable after an fsync of the directory; until then each may be lost, in any
 * order.
 *
 * <p>An <em>image</em> maps paths below the root to contents. The path of a directory ends with a
 * slash. Lock files are left out. One thread.
 */
public final class SimulatedDisk {
    /** A file or a directory. */
    private static final class Inode {
        final boolean directory;
        final Map<String, Inode> children = new HashMap<>();

        /** By position in the trace. The first is durable, the last is in the page cache. */
        final NavigableMap<Long, FileContent> versions =
                new TreeMap<>(Map.of(-1L, FileContent.EMPTY));

        Inode(boolean directory) {
            this.directory = directory;
        }

        FileContent synced() {
            return versions.firstEntry().getValue();
        }

        FileContent cached() {
            return versions.lastEntry().getValue();
        }
    }

    private record Name(Inode parent, String name) {}

    /** A creation, rename or deletion. */
    private static final class Link {
        final long position;
        final String text;
        final Inode inode;
        final @Nullable Name from;
        final @Nullable Name to;
        boolean synced;

        Link(long position, String text, Inode inode, @Nullable Name from, @Nullable Name to) {
            this.position = position;
            this.text = text;
            this.inode = inode;
            this.from = from;
            this.to = to;
        }

        Inode directory() {
            return Objects.requireNonNull(to == null ? from : to).parent;
        }

        void apply(Function<Inode, Map<String, Inode>> children) {
            if (from != null) {
                children.apply(from.parent).remove(from.name, inode);
            }
            if (to != null) {
                children.apply(to.parent).put(to.name, inode);
            }
        }
    }

    private final String prefix;
    private final Inode root = new Inode(true);
    private final Map<Long, Inode> inodes = new HashMap<>();
    private final List<Link> links = new ArrayList<>();

    /** {@code directory} is the durable parent of the recorded data directories. */
    public SimulatedDisk(Path directory) throws IOException {
        prefix = directory + "/";
        inodes.put((Long) Files.getAttribute(directory, "unix:ino"), root);
    }

    /** Replays one event. */
    public void apply(Event event) {
        Inode inode = inodes.get(event.inode());
        int number = (int) event.number();
        switch (event.type()) {
            case CREATE, MKDIR -> {
                Inode created = new Inode(event.type() == FileRecorder.Type.MKDIR);
                inodes.put(event.inode(), created);
                link(event, created, null, name(event.text()));
            }
            case RENAME, DELETE, LINK -> {
                List<Name> names = event.text().lines().map(this::name).toList();
                Name from = names.get(0);
                Inode moved = Objects.requireNonNull(from.parent.children.get(from.name));
                link(
                        event,
                        moved,
                        event.type() == FileRecorder.Type.LINK ? null : from,
                        names.size() > 1 ? names.get(1) : null);
            }
            case WRITE -> change(event, content -> content.written(number, event.bytes()));
            case TRUNCATE -> change(event, content -> content.truncated(number));
            case SYNC -> {
                if (inode != null) {
                    inode.versions.headMap(inode.versions.lowerKey(event.number())).clear();
                    unsynced(inode).forEach(link -> link.synced = link.position < event.number());
                }
            }
            case SEND, NOTE -> {}
        }
    }

    private void change(Event event, Function<FileContent, FileContent> change) {
        Inode file = Objects.requireNonNull(inodes.get(event.inode()), "an unrecorded file");
        file.versions.put(event.position(), change.apply(file.cached()));
    }

    private void link(Event event, Inode inode, @Nullable Name from, @Nullable Name to) {
        Link link = new Link(event.position(), text(event), inode, from, to);
        link.apply(directory -> directory.children);
        links.add(link);
    }

    private String text(Event event) {
        return event.type() + " " + event.text().replace(prefix, "").replace("\n", " to ");
    }

    private Name name(String path) {
        String[] names = path.substring(prefix.length()).split("/", -1);
        Inode parent = root;
        for (int i = 0; i < names.length - 1; i++) {
            parent = Objects.requireNonNull(parent.children.get(names[i]), path);
        }
        return new Name(parent, names[names.length - 1]);
    }

    private List<Link> unsynced(Inode directory) {
        return links.stream().filter(l -> !l.synced && l.directory().equals(directory)).toList();
    }

    /**
     * What an event changes or makes durable, such as {@code DELETE n1/peers} or {@code SYNC
     * n1/node.properties.tmp}. An fsync of a directory is named after its latest unsynced change.
     * Empty if there is nothing. Ask before the event is applied.
     */
    public String describe(Event event) {
        Inode inode = inodes.get(event.inode());
        if (event.type() != FileRecorder.Type.SYNC) {
            return text(event);
        } else if (inode == null) {
            return "";
        } else if (inode.directory) {
            return unsynced(inode).stream().reduce("", (a, l) -> "SYNC " + l.text, (a, b) -> b);
        }
        return paths(link -> true).entrySet().stream()
                .filter(path -> path.getValue().equals(inode))
                .map(path -> "SYNC " + path.getKey())
                .findAny()
                .orElse("");
    }

    /** What a running process sees, and what remains when it is killed. */
    public SortedMap<String, FileContent> cached() {
        return image(link -> true, Inode::cached);
    }

    /** What remains for certain after a power loss. */
    private SortedMap<String, FileContent> synced() {
        return image(link -> link.synced, Inode::synced);
    }

    /**
     * Images that a power loss may leave now, by a description of what was lost.
     *
     * @param inScope the paths whose unsynced changes are also varied one at a time
     * @param eachName whether that applies to names, or only to the sectors of files
     */
    public Map<String, SortedMap<String, FileContent>> crashImages(
            Predicate<String> inScope, boolean eachName) {
        Map<String, SortedMap<String, FileContent>> images = new LinkedHashMap<>();
        SortedMap<String, FileContent> cached = cached();
        images.put("nothing lost", cached);
        images.put("all unsynced changes lost", synced());
        images.put("unsynced bytes lost", image(link -> true, Inode::synced));
        images.put("unsynced names lost", image(link -> link.synced, Inode::cached));
        for (Link one : links) {
            if (eachName && !one.synced && inScope.test(one.text.split(" ", -1)[1])) {
                images.put("lost " + one.text, image(link -> !link.equals(one), Inode::cached));
                images.put(
                        "kept only " + one.text,
                        image(link -> link.synced || link.equals(one), Inode::cached));
            }
        }
        paths(link -> true)
                .forEach(
                        (path, file) -> {
                            if (file.versions.size() > 1 && inScope.test(path)) {
                                int variant = 0;
                                for (FileContent torn : file.cached().tornFrom(file.synced())) {
                                    SortedMap<String, FileContent> image = new TreeMap<>(cached);
                                    image.put(path, torn);
                                    images.put("tear " + variant++ + " of " + path, image);
                                }
                            }
                        });
        return images;
    }

    private SortedMap<String, FileContent> image(
            Predicate<Link> kept, Function<Inode, FileContent> content) {
        SortedMap<String, FileContent> image = new TreeMap<>();
        paths(kept).forEach((path, inode) -> image.put(path, content.apply(inode)));
        return image;
    }

    private Map<String, Inode> paths(Predicate<Link> kept) {
        Map<Inode, Map<String, Inode>> children = new HashMap<>();
        for (Link link : links) {
            if (kept.test(link)) {
                link.apply(directory -> children.computeIfAbsent(directory, d -> new HashMap<>()));
            }
        }
        Map<String, Inode> paths = new TreeMap<>();
        collect("", root, children, paths);
        return paths;
    }

    private static void collect(
            String path,
            Inode directory,
            Map<Inode, Map<String, Inode>> children,
            Map<String, Inode> paths) {
        children.getOrDefault(directory, Map.of())
                .forEach(
                        (name, inode) -> {
                            if (inode.directory) {
                                paths.put(path + name + "/", inode);
                                collect(path + name + "/", inode, children, paths);
                            } else if (!name.endsWith("lock")) {
                                paths.put(path + name, inode);
                            }
                        });
    }

    /** Creates the files of an image below a directory. */
    public static void write(SortedMap<String, FileContent> image, Path directory)
            throws IOException {
        for (Map.Entry<String, FileContent> file : image.entrySet()) {
            Path path = directory.resolve(file.getKey());
            if (file.getKey().endsWith("/")) {
                Files.createDirectories(path);
            } else {
                file.getValue().writeTo(path);
            }
        }
    }

    /** The image of the real files below a directory. */
    public static SortedMap<String, FileContent> read(Path directory) throws IOException {
        SortedMap<String, FileContent> image = new TreeMap<>();
        try (var files = Files.walk(directory)) {
            for (Path file : files.skip(1).toList()) {
                String path = directory.relativize(file).toString();
                if (Files.isDirectory(file)) {
                    image.put(path + "/", FileContent.EMPTY);
                } else if (!path.endsWith("lock")) {
                    image.put(path, FileContent.of(Files.readAllBytes(file)));
                }
            }
        }
        return image;
    }
}
