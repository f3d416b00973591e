package io.nextval.server.endpoint.http;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

/**
 * Decodes paths, query strings and form bodies strictly. Stateless.
 *
 * <p>Netty's decoder ends a value at {@code #} and {@code ;}, and replaces invalid UTF-8. Each of
 * these gives two idempotency keys one number. Here only {@code &} ends a value, and invalid input
 * is refused. All input has one character for each byte that was received.
 */
final class UrlEncoding {
    private UrlEncoding() {}

    /**
     * Adds the parameters of a query string or form.
     *
     * @throws IllegalArgumentException for an invalid percent escape or invalid UTF-8
     */
    static void addForm(String form, Map<String, List<String>> parameters) {
        for (String pair : form.replace('+', ' ').split("&", -1)) {
            if (!pair.isEmpty()) {
                int equals = pair.indexOf('=');
                String name = decode(equals < 0 ? pair : pair.substring(0, equals));
                String value = equals < 0 ? "" : decode(pair.substring(equals + 1));
                parameters.computeIfAbsent(name, absent -> new ArrayList<>()).add(value);
            }
        }
    }

    /**
     * Decodes percent escapes, then UTF-8.
     *
     * @throws IllegalArgumentException if either is invalid
     */
    static String decode(String encoded) {
        ByteBuffer bytes = ByteBuffer.allocate(encoded.length());
        int at = 0;
        while (at < encoded.length()) {
            if (encoded.charAt(at) != '%') {
                bytes.put((byte) encoded.charAt(at++));
            } else if (at + 2 < encoded.length()) {
                bytes.put((byte) HexFormat.fromHexDigits(encoded, at + 1, at + 3));
                at += 3;
            } else {
                throw new IllegalArgumentException("incomplete percent escape");
            }
        }
        try {
            return StandardCharsets.UTF_8.newDecoder().decode(bytes.flip()).toString();
        } catch (CharacterCodingException e) {
            throw new IllegalArgumentException("invalid UTF-8", e);
        }
    }
}
