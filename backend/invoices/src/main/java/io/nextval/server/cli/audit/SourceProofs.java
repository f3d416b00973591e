package io.nextval.server.cli.audit;

import io.nextval.server.cli.documents.source.DescribedTable;
import io.nextval.server.cli.documents.source.DocumentSource;
import io.nextval.server.config.StartupException;

import java.io.BufferedReader;
import java.io.FilterReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/**
 * States exactly what an audit has read: the query of a database, or the checksum of a file. One
 * thread.
 */
final class SourceProofs {
    private final List<Proof> proofs = new ArrayList<>();

    private interface Proof {
        String describe() throws IOException;
    }

    /** Takes a source before it is read, and returns the one to read in its place. */
    DocumentSource watch(DocumentSource source) throws IOException {
        if (source instanceof DocumentSource.Input input) {
            return watchInput(input);
        } else if (source instanceof DocumentSource.File file) {
            watchFile(file.path());
        } else if (source instanceof DocumentSource.Query query) {
            proofs.add(() -> "Query on " + query.name() + ": " + query.sql().strip());
        } else if (source instanceof DescribedTable table) {
            proofs.add(() -> "Query on " + table.table().database().shown() + ": " + table.query());
        }
        return source;
    }

    private void watchFile(Path file) throws IOException {
        if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
            proofs.add(() -> "File " + file + ": a pipe, which has no checksum.");
            return;
        }
        String before = checksum(file);
        proofs.add(
                () -> {
                    if (!before.equals(checksum(file))) {
                        throw new StartupException(
                                StartupException.EXIT_FAILURE,
                                file + " has changed while it was read; run the command again");
                    }
                    return "File " + file + ": SHA-256 " + before + ".";
                });
    }

    private DocumentSource watchInput(DocumentSource.Input input) {
        MessageDigest digest = sha256();
        Writer copy = new OutputStreamWriter(into(digest), StandardCharsets.UTF_8);
        proofs.add(
                () -> {
                    copy.flush();
                    return "Standard input, as UTF-8: SHA-256 "
                            + HexFormat.of().formatHex(digest.digest())
                            + ".";
                });
        return new DocumentSource.Input(
                new BufferedReader(
                        new FilterReader(input.in()) {
                            @Override
                            public int read(char[] chars, int offset, int length)
                                    throws IOException {
                                int count = super.read(chars, offset, length);
                                copy.write(chars, offset, Math.max(0, count));
                                return count;
                            }
                        }));
    }

    /** Returns a sentence for each source; call it once, when all have been read. */
    List<String> describe() throws IOException {
        List<String> sentences = new ArrayList<>();
        for (Proof proof : proofs) {
            sentences.add(proof.describe());
        }
        return sentences;
    }

    private static String checksum(Path file) throws IOException {
        MessageDigest digest = sha256();
        try (InputStream in = Files.newInputStream(file)) {
            in.transferTo(into(digest));
        }
        return HexFormat.of().formatHex(digest.digest());
    }

    private static OutputStream into(MessageDigest digest) {
        return new DigestOutputStream(OutputStream.nullOutputStream(), digest);
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JVM has SHA-256", e);
        }
    }
}
