package io.nextval.server.cli.importing.script;

import io.nextval.server.cli.importing.script.lexer.Characters;
import io.nextval.server.cli.importing.script.lexer.DeclaredEncoding;
import io.nextval.server.cli.importing.script.lexer.Dialect;
import io.nextval.server.cli.importing.script.lexer.Tokens;
import io.nextval.server.config.StartupException;
import io.nextval.server.text.TextFile;
import io.nextval.server.text.UnreadableTextException;

import org.jspecify.annotations.Nullable;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** The sequences and auto-increment columns that a dump or script defines. */
public record Dump(Dialect dialect, List<Found> found) {
    /** How much of a folder of migrations is read to recognise its dialect. */
    private static final int SAMPLE_CHARS_MAX = 1 << 20;

    /**
     * Reads a text to its end.
     *
     * @param name of the file, for errors
     * @param encoding null for the one that the text declares, or else UTF-8
     * @param given the dialect; null to detect it
     * @param columns false if unknown values do not matter where the file gives a position
     * @throws StartupException if the dialect cannot be detected
     */
    public static Dump read(
            InputStream in,
            String name,
            @Nullable Charset encoding,
            @Nullable Dialect given,
            boolean columns)
            throws IOException {
        Characters characters = characters(in, name, encoding);
        String beginning = characters.upcoming(Characters.AHEAD);
        Dialect dialect = given == null ? recognise(beginning, name) : given;
        Tokens tokens = new Tokens(characters, dialect, name);
        Contents contents = new Contents(dialect);
        if (!read(characters, tokens, name, contents) && !dialect.isDump(beginning)) {
            throw tokens.refusal("is empty: it has no SQL statement");
        }
        List<Found> found =
                contents.found(
                        "load the file into a database and import from that",
                        dialect.isExport(beginning),
                        columns);
        if (dialect.promisesLastLine(beginning) && !tokens.hasLastLine()) {
            found.removeIf(Found::isUnreadPart);
            found.add(
                    Found.unread(
                            name
                                    + " lacks the last line of a dump: it may be truncated; use"
                                    + " a complete dump"));
        }
        return new Dump(dialect, found);
    }

    /**
     * Reads migrations, in this order, as scripts for one database. A file may be empty, and its
     * end also ends its last statement.
     *
     * @param folder its name, for errors
     */
    public static Dump read(
            List<Path> files,
            String folder,
            @Nullable Charset encoding,
            @Nullable Dialect given,
            boolean columns)
            throws IOException {
        StringBuilder sample = new StringBuilder();
        for (int i = 0;
                given == null && i < files.size() && sample.length() < SAMPLE_CHARS_MAX;
                i++) {
            sample.append(beginning(files.get(i), encoding)).append('\n');
        }
        Dialect dialect = given == null ? recognise(sample.toString(), folder) : given;
        Contents contents = new Contents(dialect);
        for (Path file : files) {
            try (InputStream in = TextFile.bytes(file)) {
                String name = file.toString();
                Characters characters = characters(in, name, encoding);
                read(characters, new Tokens(characters, dialect, name), name, contents);
            }
            if (dialect.columnsHaveSequences()) {
                contents.path(List.of()); // the next migration may run in another session
            }
        }
        String remedy = "apply the migrations to a database and import from that";
        return new Dump(dialect, contents.found(remedy, false, columns));
    }

    /** The first 65,536 characters of a file. */
    public static String beginning(Path file, @Nullable Charset encoding) throws IOException {
        try (InputStream in = TextFile.bytes(file)) {
            return characters(in, file.toString(), encoding).upcoming(Characters.AHEAD);
        }
    }

    /** The same dump, with a part that was not read and may define more sequences. */
    public Dump withUnread(String reason) {
        List<Found> all = new ArrayList<>(found);
        all.add(Found.unread(reason));
        return new Dump(dialect, all);
    }

    private static Characters characters(InputStream in, String name, @Nullable Charset encoding)
            throws IOException {
        BufferedInputStream bytes = new BufferedInputStream(in);
        Charset charset = encoding == null ? DeclaredEncoding.of(bytes) : encoding;
        Characters text = new Characters(TextFile.withBytes(bytes, charset));
        if (text.upcoming(TextFile.NUL_FREE_CHARS).indexOf(0) >= 0) {
            throw UnreadableTextException.notText(
                    name,
                    " If it is a pg_dump archive, convert it to SQL with pg_restore -f dump.sql "
                            + name);
        }
        if (text.upcoming(Characters.AHEAD)
                .stripLeading()
                .matches("(?s)(<[?!\\w]|\\{\\s*\"|\\[\\s*\\{).*")) {
            throw new UnreadableTextException(
                    name
                            + " is not an SQL script, but XML or JSON. Import from the database itself, or from SQL that its dump or migration tool writes");
        }
        return text;
    }

    /** Returns whether the text has a statement. */
    private static boolean read(Characters text, Tokens tokens, String name, Contents contents)
            throws IOException {
        return ChangeSets.isFormatted(text.upcoming(Characters.AHEAD))
                ? new ChangeSets(text, name, contents).read()
                : new Statements(tokens, contents).read();
    }

    private static Dialect recognise(String beginning, String name) {
        List<Dialect> dialects = Dialect.of(beginning);
        if (dialects.size() > 1) {
            throw StartupException.usage(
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
