package io.nextval.server.consensus.storage;

import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLogOutputStream;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedOutputStream;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** A log segment that Ratis' own writer produced, and the offsets of its entries. */
final class WrittenSegment {
    private static final int FILE_BYTES = 16_384;
    private static final int CHECKSUM_BYTES = 4;

    /** Where each entry starts, and finally where the last one ends. */
    private final List<Integer> bounds;

    private final byte[] contents;

    private WrittenSegment(List<Integer> bounds, byte[] contents) {
        this.bounds = bounds;
        this.contents = contents;
    }

    /** Writes entries with payloads of these sizes, from index {@code first} on. */
    static WrittenSegment write(Path file, long term, long first, int... sizes) throws IOException {
        List<Integer> bounds = new ArrayList<>(List.of(8));
        ByteBuffer buffer = ByteBuffer.allocateDirect(FILE_BYTES);
        try (SegmentedRaftLogOutputStream out =
                new SegmentedRaftLogOutputStream(
                        file.toFile(), false, FILE_BYTES, FILE_BYTES, buffer)) {
            for (int i = 0; i < sizes.length; i++) {
                LogEntryProto entry =
                        LogEntryProto.newBuilder()
                                .setTerm(term)
                                .setIndex(first + i)
                                .setStateMachineLogEntry(
                                        StateMachineLogEntryProto.newBuilder()
                                                .setLogData(
                                                        ByteString.copyFromUtf8(
                                                                "x".repeat(sizes[i]))))
                                .build();
                out.write(entry);
                int size = entry.getSerializedSize();
                int prefix = CodedOutputStream.computeUInt32SizeNoTag(size);
                bounds.add(bounds.get(i) + prefix + size + CHECKSUM_BYTES);
            }
        }
        return new WrittenSegment(bounds, Files.readAllBytes(file));
    }

    /** A copy of the file, padded with zeros as an open segment is. */
    byte[] bytes() {
        return Arrays.copyOf(contents, FILE_BYTES);
    }

    int end() {
        return bounds.get(bounds.size() - 1);
    }

    /** Where the entry starts that contains this offset. */
    int entryAt(int offset) {
        return bounds.stream().filter(start -> start <= offset).reduce((a, b) -> b).orElseThrow();
    }
}
