package io.nextval.server.state;

import io.nextval.server.state.catalog.CatalogCodec;
import io.nextval.server.state.clients.ClientTableCodec;
import io.nextval.server.state.keys.Keys;
import io.nextval.server.state.keys.KeysCodec;
import io.nextval.server.state.memory.MemoryBudget;
import io.nextval.server.state.sequences.LocksCodec;
import io.nextval.server.state.sequences.SequenceTableCodec;
import io.nextval.server.state.snapshot.SnapshotFormat;
import io.nextval.server.state.snapshot.SnapshotFormatException;
import io.nextval.wire.codec.ByteReader;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * Reads a group's state from a snapshot, see {@link SnapshotFormat}. Stateless. The checksum
 * detects corruption by a disk or the network, and the checks after it detect a faulty writer. Any
 * input that the writer of its version would not have produced is rejected with {@link
 * SnapshotFormatException}. A sequence that breaks an invariant is still read, see {@link
 * io.nextval.server.state.sequences.Damage}.
 */
public final class SnapshotReader {
    private static final int BYTES_MIN = 5 + SnapshotFormat.CHECKSUM_BYTES;

    private SnapshotReader() {}

    /** Reads a snapshot of so many bytes. */
    public static GroupState read(ByteReader.Windows snapshot, long bytes) {
        int version = verify(snapshot, bytes);
        ByteReader in = body(snapshot, bytes);
        int unused = readVersion(in);
        long group = in.readSigned("group");
        in.require(group >= 0 && group <= Integer.MAX_VALUE, "group " + group + " is impossible,");
        long logTimeMillis = in.readUpTo(Long.MAX_VALUE, "log time");
        long appliedEntries = in.readUpTo(Long.MAX_VALUE, "applied entries");
        GroupState state = new GroupState((int) group, logTimeMillis, appliedEntries);
        if (version >= SnapshotFormat.WITH_BUDGET) {
            long heapBytes = in.readUpTo(Long.MAX_VALUE, "heap bytes");
            long dataBytes = in.readUpTo(Long.MAX_VALUE, "data bytes");
            long sideBytes = in.readUpTo(Long.MAX_VALUE, "side bytes");
            long ceilingBytes = in.readUpTo(Long.MAX_VALUE, "ceiling bytes");
            state.memory().set(new MemoryBudget(heapBytes, dataBytes, sideBytes, ceilingBytes));
            if (in.readBoolean("is stamped")) {
                state.sequences().setStamped();
            }
        }
        if (version == SnapshotFormat.WITH_TRANSFERS
                || (version >= SnapshotFormat.WITH_INVARIANTS && in.readBoolean("had transfers"))) {
            state.sequences().transfers().setKnown();
        }
        if (version >= SnapshotFormat.WITH_LEADER_BLOCKS) {
            state.sequences().setKnowsLeaderBlocks();
        } else if (version >= SnapshotFormat.WITH_SUMMARIES) {
            state.sequences().setKnowsSummaries();
        }
        CatalogCodec.read(in, version, state.catalog(), logTimeMillis);
        boolean isCatalog = state.group() == GroupState.CATALOG_GROUP;
        in.require(isCatalog || CatalogCodec.blank(state.catalog()), "a catalog in another group");
        SequenceTableCodec.read(in, version, state.sequences(), logTimeMillis, appliedEntries);
        LocksCodec.read(in, state.locks(), state.sequences());
        state.steps().restored();
        ClientTableCodec.read(in, state.clients(), logTimeMillis);
        if (version >= SnapshotFormat.WITH_TRANSFERS) {
            state.sequences().transfers().read(in);
        }
        if (version >= SnapshotFormat.WITH_KEYS) {
            Keys keys = state.sequences().keys();
            int count = KeysCodec.readBefore(in, keys, logTimeMillis);
            KeysCodec.read(in, keys, count, logTimeMillis);
            if (version >= SnapshotFormat.WITH_BUDGET && in.remaining() > 0) {
                KeysCodec.readTags(in, keys);
            }
        }
        if (version >= SnapshotFormat.WITH_PROTECTION) {
            state.sequences().setKnowsProtection();
        }
        if (version >= SnapshotFormat.WITH_INVARIANTS) {
            state.sequences().damage().setEnforced();
            state.sequences().damage().checkSnapshot(logTimeMillis);
        }
        state.publishSizes();
        in.require(in.remaining() == 0, in.remaining() + " bytes too many");
        in.require(
                version == SnapshotWriter.versionOf(state),
                "version " + version + " for what an older one can hold,");
        return state;
    }

    private static ByteReader body(ByteReader.Windows snapshot, long bytes) {
        return new ByteReader(
                snapshot, bytes - SnapshotFormat.CHECKSUM_BYTES, SnapshotReader::failure);
    }

    private static int readVersion(ByteReader in) {
        in.require(in.readFixedInt("magic") == SnapshotFormat.MAGIC, "no \"NXVS\"");
        int version = in.readByte("version");
        if (version < SnapshotFormat.OLDEST_VERSION || version > SnapshotFormat.VERSION) {
            throw failure(unknown(version));
        }
        return version;
    }

    /** Checks the header and the checksum, and returns the version. */
    private static int verify(ByteReader.Windows snapshot, long bytes) {
        if (bytes < BYTES_MIN) {
            throw failure(bytes + " bytes are too few");
        }
        int version = readVersion(body(snapshot, bytes));
        long bodyBytes = bytes - SnapshotFormat.CHECKSUM_BYTES;
        CRC32C checksum = new CRC32C();
        for (long at = 0; at < bodyBytes; ) {
            ByteBuffer window = snapshot.at(at, 1);
            window.limit((int) Math.min(window.limit(), bodyBytes - at));
            at += window.limit();
            checksum.update(window);
        }
        int found = (int) checksum.getValue();
        int written = snapshot.at(bodyBytes, SnapshotFormat.CHECKSUM_BYTES).getInt();
        if (found != written) {
            throw failure(
                    "damaged: the checksum of its "
                            + bytes
                            + " bytes is "
                            + Integer.toHexString(found)
                            + ", not "
                            + Integer.toHexString(written));
        }
        return version;
    }

    private static String unknown(int version) {
        boolean older = version < SnapshotFormat.OLDEST_VERSION;
        return "its format version "
                + version
                + (older ? " is older" : " is newer")
                + " than what this node reads ("
                + SnapshotFormat.OLDEST_VERSION
                + " to "
                + SnapshotFormat.VERSION
                + "), so "
                + (older
                        ? "a build before the first release wrote it: use that build with this data directory, or create its sequences in a new cluster, each with"
                                + " START beyond its last value"
                        : "a newer version of Nextval wrote it: use that version with this data directory");
    }

    private static SnapshotFormatException failure(String problem) {
        return new SnapshotFormatException("snapshot: " + problem);
    }
}
