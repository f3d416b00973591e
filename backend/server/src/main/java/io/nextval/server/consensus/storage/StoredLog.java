package io.nextval.server.consensus.storage;

import io.nextval.server.consensus.disk.Fsync;

import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServerConfigKeys.Log.CorruptionPolicy;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.segmented.LogSegment;
import org.apache.ratis.server.raftlog.segmented.LogSegmentPath;
import org.apache.ratis.util.SizeInBytes;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The log segments of a stopped group, sorted into those that continue its snapshot and those that
 * a crash left behind. A starting node repairs the directory accordingly, and {@code nextval
 * recover} reads the same segments without changing them. Not thread-safe; blocks.
 *
 * <p><b>Why deleting is safe.</b> A segment is deleted only if it is empty, if the snapshot covers
 * all its entries, or if it contradicts the snapshot. The snapshot's last entry is committed, so no
 * entry that follows a different one at that index can ever be committed.
 *
 * <p><b>Why it is needed.</b> Ratis cannot open a log with a gap, which an interrupted purge
 * leaves, and cannot append to one that does not reach the snapshot. Releases up to 0.3.0 also kept
 * uncommitted entries below an installed snapshot, and sent them to followers as committed. Once
 * there is a later snapshot, nothing tells those entries from committed ones, so no segment that
 * the snapshot covers survives a start. A segment holds the entries of one term, so the one that
 * extends beyond the snapshot is either right or wrong as a whole.
 *
 * <p>Segments are deleted one at a time, in an order that leaves a directory which is sorted the
 * same way. So a crash may interrupt the repair too.
 */
public final class StoredLog {
    private static final Logger LOG = LoggerFactory.getLogger(StoredLog.class);
    private static final Pattern NAME = Pattern.compile("log_(?:inprogress_(\\d+)|(\\d+)-(\\d+))");
    private static final long OPEN = Long.MAX_VALUE;

    /** Larger than any log entry. */
    private static final SizeInBytes ENTRY_MAX = SizeInBytes.valueOf("4MB");

    /**
     * @param namedLast the last index according to the file's name, or {@link #OPEN}
     * @param scan null for a closed segment whose name was trusted without a scan; Ratis verifies
     *     it
     */
    private record Segment(Path file, long first, long namedLast, @Nullable SegmentScan scan) {
        long last() {
            return scan == null ? namedLast : first + scan.entries() - 1;
        }
    }

    private final List<Segment> kept = new ArrayList<>();
    private final List<Path> obsolete = new ArrayList<>();
    private final long snapshotIndex;
    private boolean complete = true;

    /**
     * Inspects the segments without changing them.
     *
     * @param files all files of the log's directory
     * @param snapshot the last entry of the newest snapshot; null if there is none
     * @throws IOException if a segment is corrupt
     */
    StoredLog(List<Path> files, @Nullable TermIndex snapshot) throws IOException {
        snapshotIndex = snapshot == null ? -1 : snapshot.getIndex();
        List<Segment> named = segments(files);
        for (int i = named.size() - 1; i >= 0; i--) {
            Segment segment = named.get(i);
            if (kept.isEmpty() || segment.namedLast == OPEN) {
                segment = scanned(segment, named.get(named.size() - 1).first);
            }
            if (segment.last() < segment.first) {
                obsolete.add(segment.file);
            } else if (kept.isEmpty()
                    ? reaches(segment, snapshot)
                    : segment.last() + 1 == kept.get(0).first) {
                kept.add(0, segment);
            } else {
                obsolete.add(segment.file);
                complete &= segment.last() <= snapshotIndex;
            }
        }
        complete &= kept.isEmpty() || kept.get(0).first <= snapshotIndex + 1;
        if (complete && snapshot != null && contradicts(snapshot)) {
            while (!kept.isEmpty()) {
                obsolete.add(kept.remove(kept.size() - 1).file);
            }
        }
    }

    /**
     * Whether the entries after the snapshot continue another history. If they begin a segment of a
     * term that can follow the snapshot, they stay, whatever precedes them: the replica may have
     * acknowledged them after it installed the snapshot.
     */
    private boolean contradicts(TermIndex snapshot) throws IOException {
        for (Segment segment : kept) {
            if (segment.last() > snapshotIndex) {
                long term =
                        (segment.scan != null
                                        ? segment.scan
                                        : SegmentScan.of(
                                                segment.file, segment.first, segment.first))
                                .lastTerm();
                return segment.first <= snapshotIndex
                        ? term != snapshot.getTerm()
                        : term > 0 && term < snapshot.getTerm();
            }
        }
        return false;
    }

    private static List<Segment> segments(List<Path> files) {
        List<Segment> segments = new ArrayList<>();
        for (Path file : files) {
            Matcher name = NAME.matcher(String.valueOf(file.getFileName()));
            if (name.matches()) {
                boolean open = name.group(1) != null;
                long first = Long.parseLong(name.group(open ? 1 : 2));
                long last = open ? OPEN : Long.parseLong(name.group(3));
                segments.add(new Segment(file, first, last, null));
            }
        }
        segments.sort(Comparator.comparingLong(Segment::first));
        return segments;
    }

    /**
     * A closed segment was synced in full. It has fewer entries than its name says only if Ratis
     * truncated it and crashed before renaming it; then no later segment exists.
     */
    private Segment scanned(Segment named, long newestFirst) throws IOException {
        if (named.namedLast < snapshotIndex) {
            return named;
        }
        SegmentScan scan = SegmentScan.of(named.file, named.first, named.namedLast);
        Segment segment = new Segment(named.file, named.first, named.namedLast, scan);
        if (named.namedLast != OPEN && segment.last() < named.namedLast) {
            complete &=
                    scan.entries() > 0
                            && scan.bytes() == Files.size(named.file)
                            && newestFirst <= named.namedLast;
        }
        return segment;
    }

    /** Whether the next entry after the snapshot can follow a log that ends with this segment. */
    private static boolean reaches(Segment segment, @Nullable TermIndex snapshot) {
        return snapshot == null
                || segment.last() > snapshot.getIndex()
                || (segment.last() == snapshot.getIndex()
                        && Objects.requireNonNull(segment.scan).lastTerm() == snapshot.getTerm());
    }

    /** False if entries after the snapshot are missing. */
    boolean complete() {
        return complete;
    }

    /** The segments that hold the log, oldest first. */
    public List<Path> files() {
        return kept.stream().map(Segment::file).toList();
    }

    /** Whether {@link #repair} deletes anything. */
    boolean shrinks() {
        return !obsolete.isEmpty() || (!kept.isEmpty() && kept.get(0).last() <= snapshotIndex);
    }

    /** Brings a complete log into the form that Ratis expects. The caller fsyncs the directory. */
    void repair() throws IOException {
        while (!kept.isEmpty() && kept.get(0).last() <= snapshotIndex) {
            obsolete.add(kept.remove(0).file);
        }
        for (Path file : obsolete) {
            LOG.debug("deleting {}, which the latest snapshot replaces", file);
            Files.delete(file);
            Fsync.parentOf(file);
        }
        for (Segment segment : kept) {
            if (segment.scan != null && segment.scan.torn()) {
                cut(segment.file, segment.scan.bytes());
            }
            boolean staysOpen =
                    segment.namedLast == OPEN && segment.equals(kept.get(kept.size() - 1));
            if (!staysOpen && segment.last() != segment.namedLast) {
                String closed = "log_" + segment.first + "-" + segment.last();
                Fsync.rename(segment.file, segment.file.resolveSibling(closed));
            }
        }
    }

    private static void cut(Path file, int bytes) throws IOException {
        LOG.warn(
                "{} ends with a partially written entry, probably from a power loss; the entry was"
                        + " never acknowledged, so the file is truncated at byte {}",
                file,
                bytes);
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.truncate(bytes).force(true);
        }
    }

    /** Reads the entries after the snapshot with Ratis' own reader, and changes no segment. */
    public void read(Consumer<LogEntryProto> entries) throws IOException {
        for (Segment segment : kept) {
            if (segment.last() > snapshotIndex) {
                read(
                        segment,
                        entry -> {
                            if (entry.getIndex() > snapshotIndex) {
                                entries.accept(entry);
                            }
                        });
            }
        }
    }

    /** The last matching entry, also if the snapshot covers it; null if the log has none. */
    public @Nullable LogEntryProto findLast(Predicate<LogEntryProto> condition) throws IOException {
        for (int i = kept.size() - 1; i >= 0; i--) {
            Segment segment = kept.get(i);
            List<LogEntryProto> entries = new ArrayList<>();
            try {
                read(segment, entries::add);
            } catch (IOException | RuntimeException e) {
                if (segment.last() > snapshotIndex) {
                    throw e;
                }
                LOG.debug("{} is damaged, but the snapshot covers it", segment.file, e);
            }
            for (int j = entries.size() - 1; j >= 0; j--) {
                if (condition.test(entries.get(j))) {
                    return entries.get(j);
                }
            }
        }
        return null;
    }

    private static void read(Segment segment, Consumer<LogEntryProto> entries) throws IOException {
        if (segment.scan == null || !segment.scan.torn()) {
            read(segment, segment.file, entries);
            return;
        }
        Path copy = Files.createTempFile("nextval-log-", ".tmp"); // readable only by its owner
        try {
            byte[] log = Files.readAllBytes(segment.file);
            read(segment, Files.write(copy, Arrays.copyOf(log, segment.scan.bytes())), entries);
        } finally {
            Files.delete(copy);
        }
    }

    private static void read(Segment segment, Path contents, Consumer<LogEntryProto> entries)
            throws IOException {
        int count =
                LogSegment.readSegmentFile(
                        contents.toFile(),
                        LogSegmentPath.matchLogSegment(segment.file).getStartEnd(),
                        ENTRY_MAX,
                        CorruptionPolicy.EXCEPTION,
                        null,
                        entries);
        if (segment.first + count - 1 != segment.last()) {
            throw new IOException(
                    segment.file + " lacks the entries from index " + (segment.first + count));
        }
    }
}
