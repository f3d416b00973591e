package io.nextval.server.cli.importing.script;

import io.nextval.server.config.StartupException;
import io.nextval.server.text.TextFile;
import io.nextval.server.text.UnreadableTextException;

import org.jspecify.annotations.Nullable;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.nio.charset.Charset;
import java.util.List;
import java.util.stream.Collectors;

/** The sequences and auto-increment columns that a dump or script defines. */
public record Dump(Dialect dialect, List<Found> found) {
    /**
     * Reads a text to its end.
     *
     * @param name of the file, for errors
     * @param encoding null to find it out
     * @param given whose dialect it is; null to recognise it
     * @throws StartupException if the dialect cannot be told
     */
    public static Dump read(
            InputStream in, String name, @Nullable Charset encoding, @Nullable Dialect given)
            throws IOException {
        return read(in, name, encoding, given, true);
    }

    /**
     * The same, for a reader who may not care about the values of columns.
     *
     * @param columns false if unknown values do not matter where the file gives a position
     */
    public static Dump read(
            InputStream in,
            String name,
            @Nullable Charset encoding,
            @Nullable Dialect given,
            boolean columns)
            throws IOException {
        BufferedInputStream bytes = new BufferedInputStream(in);
        Charset charset = encoding == null ? DeclaredEncoding.of(bytes) : encoding;
        Reader text = TextFile.withBytes(bytes, name, charset);
        Characters characters = new Characters(text);
        String beginning = characters.beginning();
        if (beginning.stripLeading().matches("(?s)(<[?!\\w]|\\{\\s*\"|\\[\\s*\\{).*")) {
            throw new UnreadableTextException(
                    name
                            + " is not an SQL script, but XML or JSON. Import from the database itself, or from SQL that its dump or migration tool writes");
        }
        Dialect dialect = given == null ? recognise(beginning, name) : given;
        Tokens tokens = new Tokens(characters, dialect, name);
        Contents contents = new Contents(dialect);
        boolean any = new Statements(tokens, contents).read();
        boolean dump = dialect.isDump(beginning);
        boolean ends = dialect == Dialect.POSTGRESQL || dialect == Dialect.MYSQL;
        boolean cut = dump && ends && !tokens.hasLastLine() && !beginning.contains("phpMyAdmin");
        if (!any && !dump) {
            throw tokens.refusal("is empty: it has no SQL statement");
        }
        List<Found> found = contents.found(name, dump && dialect == Dialect.POSTGRESQL, columns);
        if (cut) {
            found.removeIf(Found::isUnreadPart);
            found.add(
                    Found.unread(
                            name
                                    + " lacks the last line of a dump: it may be truncated; use"
                                    + " a complete dump"));
        }
        return new Dump(dialect, found);
    }

    private static Dialect recognise(String beginning, String name) {
        List<Dialect> dialects = Dialect.of(beginning);
        if (dialects.size() > 1) {
            throw new StartupException(
                    StartupException.EXIT_USAGE,
                    name
                            + " may be from "
                            + dialects.stream()
                                    .map(Dialect::words)
                                    .collect(Collectors.joining(" or from "))
                            + "; specify which with --dialect");
        }
        return dialects.isEmpty() ? Dialect.STANDARD : dialects.get(0);
    }
}
