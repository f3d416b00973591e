package io.nextval.server.text;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;

/**
 * The encoding of a file, detected from its first bytes. Used by {@link TextReader}.
 *
 * @param charset null if the bytes do not determine it
 * @param markBytes the length of the byte-order mark; 0 if there is none
 */
record EncodingDetector(@Nullable Charset charset, int markBytes) {
    /** The number of bytes that every known signature fits into. */
    static final int BYTES = 8;

    /** The length of the prefix that is searched for a NUL, which marks a binary file. */
    private static final int TEXT_BYTES = 512;

    private static final Charset UTF_32LE = Charset.forName("UTF-32LE");
    private static final Charset UTF_32BE = Charset.forName("UTF-32BE");

    /** Signatures (in Latin-1) of archives and compressed files, and how to extract the text. */
    private static final Map<String, String> ARCHIVES =
            Map.of(
                    "\u001f\u008b", "compressed twice; decompress it once with gunzip -k %s",
                    "PK\u0003\u0004",
                            "a zip file; extract it with unzip %s. If it is an .xlsx workbook with"
                                    + " documents, give the path of the file, without a pipe or gzip",
                    "BZh", "compressed with bzip2; decompress it with bunzip2 -k %s",
                    "\u00fd7zXZ", "compressed with xz; decompress it with unxz -k %s",
                    "(\u00b5/\u00fd", "compressed with zstd; decompress it with unzstd %s",
                    "PGDMP", "a pg_dump archive; convert it to SQL with pg_restore -f dump.sql %s",
                    "toc.dat",
                            "a pg_dump archive; convert it to SQL with pg_restore -f dump.sql %s");

    /** True if the bytes so far may be the start of a byte-order mark. */
    static boolean mayBeMark(ByteBuffer bytes) {
        int first = bytes.hasRemaining() ? at(bytes, 0) : 0;
        return first == 0 || first >= 0xEF || bytes.remaining() == 1;
    }

    static EncodingDetector of(ByteBuffer bytes, String name) throws UnreadableTextException {
        if (begins(bytes, 0xEF, 0xBB, 0xBF)) {
            return new EncodingDetector(StandardCharsets.UTF_8, 3);
        }
        if (begins(bytes, 0xFF, 0xFE, 0, 0)) {
            return new EncodingDetector(UTF_32LE, 4);
        }
        if (begins(bytes, 0, 0, 0xFE, 0xFF)) {
            return new EncodingDetector(UTF_32BE, 4);
        }
        if (begins(bytes, 0xFF, 0xFE)) {
            return new EncodingDetector(StandardCharsets.UTF_16LE, 2);
        }
        if (begins(bytes, 0xFE, 0xFF)) {
            return new EncodingDetector(StandardCharsets.UTF_16BE, 2);
        }
        for (Map.Entry<String, String> archive : ARCHIVES.entrySet()) {
            if (begins(bytes, archive.getKey().chars().toArray())) {
                throw new UnreadableTextException(
                        name + " is " + String.format(Locale.ROOT, archive.getValue(), name));
            }
        }
        return new EncodingDetector(withoutMark(bytes, name), 0);
    }

    /** Every second byte of ASCII in UTF-16 is 0. */
    private static @Nullable Charset withoutMark(ByteBuffer bytes, String name)
            throws UnreadableTextException {
        if (bytes.remaining() >= 4 && at(bytes, 0) + at(bytes, 2) == 0) {
            if (at(bytes, 1) > 0 && at(bytes, 3) > 0) {
                return StandardCharsets.UTF_16BE;
            }
        } else if (bytes.remaining() >= 4 && at(bytes, 1) + at(bytes, 3) == 0) {
            return StandardCharsets.UTF_16LE;
        }
        for (int i = 0; i < Math.min(TEXT_BYTES, bytes.remaining()); i++) {
            if (at(bytes, i) == 0) {
                throw new UnreadableTextException(name + " is not a text file: it has a NUL byte");
            }
        }
        return null;
    }

    private static boolean begins(ByteBuffer bytes, int... start) {
        if (bytes.remaining() < start.length) {
            return false;
        }
        for (int i = 0; i < start.length; i++) {
            if (at(bytes, i) != start[i]) {
                return false;
            }
        }
        return true;
    }

    private static int at(ByteBuffer bytes, int index) {
        return bytes.get(bytes.position() + index) & 0xFF;
    }
}
