package io.nextval.server.soak.faults;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Copies of a replica's snapshot and of the log segments that follow it. The nodes of the harness
 * take a snapshot every few seconds, so they never have much to replay. {@link #restore} gives a
 * stopped node the files that it would have had without its later snapshots. The end of its log,
 * its term and its vote stay as they are. One thread.
 */
final class KeptLog {
    private static final Pattern SNAPSHOT = Pattern.compile("snapshot\\.\\d+_(\\d+)");
    private static final Pattern SEGMENT = Pattern.compile("log_(?:inprogress_)?(\\d+)(?:-\\d+)?");
    private static final Pattern CLOSED_SEGMENT = Pattern.compile("log_\\d+-(\\d+)");

    /** A file, and the log index in its name. */
    private record Indexed(Path file, long index) {}

    private final Path log;
    private final Path snapshots;
    private final Path copies;

    /**
     * Copies the newest snapshot of a running node.
     *
     * @param replica the directory of the group on that node
     * @param copies an empty directory
     */
    KeptLog(Path replica, Path copies) throws IOException {
        this.log = replica.resolve("current");
        this.snapshots = replica.resolve("sm");
        this.copies = copies;
        keepSegments();
        Optional<Indexed> newest = list(snapshots, SNAPSHOT).stream().reduce((a, b) -> b);
        if (newest.isPresent() && keep(checksumOf(newest.get().file()))) {
            boolean unused = keep(newest.get().file());
        }
    }

    /** Copies the segments that were closed since the last call, before the node purges them. */
    void keepSegments() throws IOException {
        for (Indexed segment : list(log, CLOSED_SEGMENT)) {
            boolean unused = keep(segment.file());
        }
    }

    /** Returns false if the node has just deleted the file. */
    private boolean keep(Path file) throws IOException {
        Path copy = copies.resolve(file.getFileName());
        try {
            if (!Files.exists(copy)) {
                Files.copy(file, copy);
            }
            return true;
        } catch (NoSuchFileException e) {
            return false;
        }
    }

    /**
     * Puts the copies back, and deletes the later snapshots. It changes nothing and returns false
     * if a segment is missing, as after the node has installed a snapshot from its leader.
     */
    boolean restore() throws IOException {
        List<Indexed> snapshot = list(copies, SNAPSHOT);
        long needed = snapshot.isEmpty() ? 0 : snapshot.get(0).index() + 1;
        List<Indexed> present = list(log, SEGMENT);
        if (present.isEmpty()) {
            return false;
        }
        List<Path> purged = new ArrayList<>();
        long first = present.get(0).index();
        while (first > needed) {
            long end = first - 1;
            Optional<Indexed> before =
                    list(copies, CLOSED_SEGMENT).stream().filter(s -> s.index() == end).findAny();
            if (before.isEmpty()) {
                return false;
            }
            purged.add(before.get().file());
            first = indexed(before.get().file(), SEGMENT).orElseThrow().index();
        }
        try (Stream<Path> later = Files.list(snapshots)) {
            for (Path file : later.toList()) {
                Files.delete(file);
            }
        }
        for (Indexed kept : snapshot) {
            putBack(List.of(checksumOf(kept.file()), kept.file()), snapshots);
        }
        putBack(purged, log);
        return true;
    }

    /** Syncs the files, because another fault may cut the power. */
    private static void putBack(List<Path> files, Path directory) throws IOException {
        for (Path file : files) {
            sync(Files.copy(file, directory.resolve(file.getFileName())));
        }
        sync(directory);
    }

    private static void sync(Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file)) {
            channel.force(true);
        }
    }

    private static Path checksumOf(Path snapshot) {
        return snapshot.resolveSibling(snapshot.getFileName() + ".md5");
    }

    /** The files with such a name, ordered by index. */
    private static List<Indexed> list(Path directory, Pattern name) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.flatMap(file -> indexed(file, name).stream())
                    .sorted(Comparator.comparingLong(Indexed::index))
                    .toList();
        }
    }

    private static Optional<Indexed> indexed(Path file, Pattern name) {
        Matcher found = name.matcher(file.getFileName().toString());
        return found.matches()
                ? Optional.of(new Indexed(file, Long.parseLong(found.group(1))))
                : Optional.empty();
    }
}
