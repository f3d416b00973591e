package io.nextval.server.cli.backup;

import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** Forwards text, and computes the checksum of {@link DumpMarks} over it. */
final class ChecksumWriter extends Writer {
    private final Writer out;
    private final MessageDigest digest;
    private final Writer digested;

    ChecksumWriter(Writer out) {
        this.out = out;
        try {
            digest = MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JVM has SHA-256", e);
        }
        digested =
                new OutputStreamWriter(
                        new DigestOutputStream(OutputStream.nullOutputStream(), digest),
                        StandardCharsets.UTF_8);
    }

    @Override
    public void write(char[] text, int from, int length) throws IOException {
        out.write(text, from, length);
        digested.write(new String(text, from, length).replace("\r", ""));
    }

    /** Returns the checksum of everything written, in hexadecimal. Call it only once. */
    String checksum() throws IOException {
        digested.flush();
        return HexFormat.of().formatHex(digest.digest());
    }

    @Override
    public void flush() throws IOException {
        out.flush();
    }

    @Override
    public void close() throws IOException {
        out.close();
    }
}
