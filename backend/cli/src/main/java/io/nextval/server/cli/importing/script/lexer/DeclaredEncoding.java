package io.nextval.server.cli.importing.script.lexer;

import org.jspecify.annotations.Nullable;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the encoding that a dump declares in its first statements. */
public final class DeclaredEncoding {
    private static final int BYTES = 1 << 14;
    private static final Pattern STATEMENT =
            Pattern.compile(
                    "^(?:/\\*!\\d+ )?SET (?:client_encoding\\s*=\\s*'([\\w-]+)'|NAMES '?(\\w+))",
                    Pattern.MULTILINE | Pattern.CASE_INSENSITIVE);

    private DeclaredEncoding() {}

    /** The declared encoding; null for UTF-8 or none. Does not advance the stream. */
    public static @Nullable Charset of(BufferedInputStream in) throws IOException {
        in.mark(BYTES);
        String start = new String(in.readNBytes(BYTES), StandardCharsets.ISO_8859_1);
        in.reset();
        Matcher statement = STATEMENT.matcher(start);
        if (!statement.find()) {
            return null;
        }
        boolean mySql = statement.group(1) == null;
        String name = statement.group(mySql ? 2 : 1).toLowerCase(Locale.ROOT);
        if (mySql && name.equals("latin1")) {
            return Charset.forName("windows-1252");
        }
        // PostgreSQL: WIN1252, LATIN1, EUC_JP, KOI8R
        String known = name.replaceFirst("^win(?=\\d)", "windows-").replace("koi8", "koi8-");
        if (known.startsWith("utf") || known.equals("unicode") || known.equals("binary")) {
            return null;
        }
        return Charset.isSupported(known) ? Charset.forName(known) : null;
    }
}
