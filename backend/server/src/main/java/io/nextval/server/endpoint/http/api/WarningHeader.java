package io.nextval.server.endpoint.http.api;

import io.nextval.server.endpoint.http.HttpReply;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.sql.SQLWarning;
import java.util.HexFormat;

/** Writes a warning as a response header: a Display String of RFC 9651 with its SQLSTATE. */
final class WarningHeader {
    static final String NAME = "Nextval-Warning";

    /** Proxies refuse responses with long headers. The JSON body has the whole text. */
    private static final int CHARS_MAX = 1_000;

    private WarningHeader() {}

    /** Returns the reply with the header, if there is a warning. */
    static HttpReply add(HttpReply reply, @Nullable SQLWarning warning) {
        return warning == null ? reply : reply.with(NAME, of(warning));
    }

    /** Returns printable ASCII, whatever user text the message has. */
    static String of(SQLWarning warning) {
        StringBuilder value = new StringBuilder("%\"");
        for (int letter : String.valueOf(warning.getMessage()).codePoints().toArray()) {
            if (value.length() >= CHARS_MAX) {
                value.append("...");
                break;
            } else if (letter >= ' ' && letter <= '~' && letter != '%' && letter != '"') {
                value.append((char) letter);
            } else {
                byte[] bytes = Character.toString(letter).getBytes(StandardCharsets.UTF_8);
                value.append(HexFormat.of().withPrefix("%").formatHex(bytes));
            }
        }
        return value + "\";sqlstate=\"" + warning.getSQLState() + '"';
    }
}
