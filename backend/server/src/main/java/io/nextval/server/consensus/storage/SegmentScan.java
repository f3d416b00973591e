package io.nextval.server.consensus.storage;

import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedInputStream;
import org.apache.ratis.thirdparty.com.google.protobuf.WireFormat;
import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.zip.CRC32C;

/**
 * The intact entries at the start of a log segment. The scan distinguishes a torn write, which may
 * be discarded, from corruption, which may not.
 *
 * <pre>
 *   file  := "RaftLog1" | entry… | zeros
 *   entry := length varint | LogEntryProto | u32 CRC-32C of both
 *   LogEntryProto := term | index, unless 0 | one length-delimited body
 * </pre>
 *
 * <p><b>What a torn write looks like.</b> Ratis fills the file with zeros in advance, and a disk
 * writes whole sectors in any order. So an entry whose fsync never returned is either complete, or
 * has a sector that is still zeros, or is cut short by the end of the file. Ratis fsyncs a batch of
 * entries before it writes the next, so nothing from that entry on was acknowledged.
 *
 * <p>Any other bad entry is corrupt and may have been acknowledged. So is one with a sector of
 * zeros if the log continues for more than one batch after it, which proves that it was synced.
 *
 * @param entries how many entries are intact
 * @param bytes where the last of them ends
 * @param lastTerm its term; 0 if there is none
 * @param torn whether a torn write follows it
 */
record SegmentScan(int entries, int bytes, long lastTerm, boolean torn) {
    private static final byte[] MAGIC = "RaftLog1".getBytes(StandardCharsets.US_ASCII);
    private static final int CHECKSUM_BYTES = 4;
    private static final int SECTOR_BYTES = 512;
    private static final int TERM_TAG = 1 << 3;
    private static final int INDEX_TAG = 2 << 3;

    /** Ratis fsyncs after this many entries at the latest. */
    private static final int BATCH_ENTRIES_MAX = RaftServerConfigKeys.Log.FORCE_SYNC_NUM_DEFAULT;

    /**
     * Reads a segment without changing it.
     *
     * @param first the index of its first entry
     * @param last the index at which to stop reading
     * @throws IOException if it is corrupt
     */
    static SegmentScan of(Path file, long first, long last) throws IOException {
        byte[] log = Files.readAllBytes(file);
        int mismatch = Arrays.mismatch(log, MAGIC);
        if (mismatch >= 0 && mismatch < MAGIC.length) {
            if (!isZero(log, mismatch, log.length)) {
                throw corrupt(file, mismatch); // the magic is synced before the first entry
            }
            return new SegmentScan(0, 0, 0, false);
        }
        int at = MAGIC.length;
        int entries = 0;
        long term = 0;
        for (Header entry; first + entries <= last && (entry = intact(log, at)) != null; ) {
            at = (int) entry.end;
            term = entry.term;
            entries++;
        }
        if (first + entries > last || isZero(log, at, log.length)) {
            return new SegmentScan(entries, at, term, false);
        }
        if (!isTorn(log, at) || hasEntryFrom(log, at, first + entries + BATCH_ENTRIES_MAX)) {
            throw corrupt(file, at);
        }
        return new SegmentScan(entries, at, term, true);
    }

    private static IOException corrupt(Path file, int at) {
        return new IOException(
                "the log segment "
                        + file
                        + " is corrupt at byte "
                        + at
                        + "; replace this node, or, if it is the only node, restore a backup into"
                        + " a new cluster");
    }

    private static boolean isTorn(byte[] log, int at) {
        int boundary = (at / SECTOR_BYTES + 1) * SECTOR_BYTES;
        if (isZero(log, at, boundary)) {
            return true;
        }
        int written = boundary; // up to the first sector of zeros, or the end of the file
        while (!isZero(log, written, written + SECTOR_BYTES)) {
            written += SECTOR_BYTES;
        }
        written = Math.min(written, log.length);
        Header entry = header(log, at, written);
        return entry != null && entry.end > written;
    }

    private static boolean hasEntryFrom(byte[] log, int from, long index) {
        for (int at = from; at < log.length; at++) {
            Header entry = log[at] == 0 ? null : intact(log, at);
            if (entry != null) {
                if (entry.index >= index) {
                    return true;
                }
                at = (int) entry.end - 1;
            }
        }
        return false;
    }

    /** The fields before an entry's body; {@code end} is the offset after its checksum. */
    private record Header(long term, long index, long end) {
        static final Header INCOMPLETE = new Header(0, 0, Long.MAX_VALUE);
    }

    /**
     * Parses the header at {@code at} from the bytes before {@code limit}. It states the entry's
     * length twice, directly and through the length of the body. Both must agree: a corrupt length
     * could otherwise reach into the zeros after the log and pass for a torn write.
     *
     * @return null if these bytes cannot begin an entry
     */
    private static @Nullable Header header(byte[] log, int at, int limit) {
        CodedInputStream in = CodedInputStream.newInstance(log, at, limit - at);
        try {
            long end = in.readRawVarint64() + in.getTotalBytesRead();
            if (in.readRawByte() != TERM_TAG) {
                return null;
            }
            long term = in.readRawVarint64();
            long index = 0;
            int tag = in.readRawByte();
            if (tag == INDEX_TAG) {
                index = in.readRawVarint64();
                tag = in.readRawByte();
            }
            if (WireFormat.getTagWireType(tag) != WireFormat.WIRETYPE_LENGTH_DELIMITED) {
                return null;
            }
            int body = in.readRawVarint32();
            return body >= 0 && (long) in.getTotalBytesRead() + body == end
                    ? new Header(term, index, at + end + CHECKSUM_BYTES)
                    : null;
        } catch (IOException e) {
            return in.getTotalBytesRead() == limit - at ? Header.INCOMPLETE : null;
        }
    }

    private static @Nullable Header intact(byte[] log, int at) {
        Header entry = header(log, at, log.length);
        if (entry == null || entry.end > log.length) {
            return null;
        }
        int checksumAt = (int) entry.end - CHECKSUM_BYTES;
        CRC32C checksum = new CRC32C();
        checksum.update(log, at, checksumAt - at);
        return (int) checksum.getValue() == ByteBuffer.wrap(log).getInt(checksumAt) ? entry : null;
    }

    private static boolean isZero(byte[] log, int from, int to) {
        for (int i = from; i < Math.min(to, log.length); i++) {
            if (log[i] != 0) {
                return false;
            }
        }
        return true;
    }
}
