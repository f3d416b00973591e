package io.nextval.server.soak.faults;

import io.nextval.server.cli.backup.ClusterDump;
import io.nextval.server.cli.backup.DumpMargin;

import java.io.EOFException;
import java.io.IOException;
import java.io.Writer;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A dump that ends at the first match of a pattern. While slots move without a pause, a whole dump
 * takes longer than a fault lasts. Used by one thread.
 */
final class PartialDump extends Writer {
    private final Pattern wanted;
    private final StringBuilder script = new StringBuilder();

    PartialDump(Pattern wanted) {
        this.wanted = wanted;
    }

    /** Runs the code of {@code nextval dump}, without a margin. */
    void take(Connection cluster) throws SQLException, IOException {
        try {
            String unused = ClusterDump.write(cluster, DumpMargin.of(0), this);
        } catch (IOException e) {
            if (match().isEmpty()) {
                throw e;
            }
        }
    }

    /** The first group of the match. */
    Optional<String> match() {
        Matcher matcher = wanted.matcher(script);
        return matcher.find() ? Optional.of(matcher.group(1)) : Optional.empty();
    }

    @Override
    public void write(char[] text, int offset, int length) throws IOException {
        script.append(text, offset, length);
        if (match().isPresent()) {
            throw new EOFException("the rest of the dump is not needed");
        }
    }

    @Override
    public void flush() {}

    @Override
    public void close() {}
}
