package io.nextval.server.endpoint.http.api;

import io.nextval.server.endpoint.http.AuthorizedRequest;

import org.jspecify.annotations.Nullable;

import java.sql.SQLDataException;
import java.util.List;

/** Finds the key of a call: the Idempotency-Key header or the parameter {@code key}. Stateless. */
final class IdempotencyKey {
    static final String HEADER = "Idempotency-Key";
    static final String PARAMETER = "key";

    private IdempotencyKey() {}

    static boolean isIn(AuthorizedRequest request) {
        return !headers(request).isEmpty() || request.parameters().containsKey(PARAMETER);
    }

    /**
     * Returns the key, or null if the call has none.
     *
     * @throws SQLDataException 22023 if it is empty, malformed or ambiguous
     */
    static @Nullable String of(AuthorizedRequest request, Parameters parameters)
            throws SQLDataException {
        String parameter = parameters.nonEmptyText(PARAMETER);
        List<String> headers = headers(request);
        if (headers.isEmpty()) {
            return parameter;
        } else if (headers.size() > 1) {
            throw Parameters.invalid("the " + HEADER + " header occurs more than once; send one");
        }
        String header = fromHeader(headers.get(0));
        if (parameter != null && !parameter.equals(header)) {
            throw Parameters.invalid(
                    "the "
                            + HEADER
                            + " header and the parameter key differ; send only one of them");
        }
        return header;
    }

    /** Some clients use the older name with X- in front. */
    private static List<String> headers(AuthorizedRequest request) {
        List<String> values = request.headers().getAll(HEADER);
        return values.isEmpty() ? request.headers().getAll("X-" + HEADER) : values;
    }

    private static String fromHeader(String value) throws SQLDataException {
        // Clients disagree on the encoding of other characters, so one text would be several keys.
        if (!value.chars().allMatch(c -> c >= ' ' && c <= '~')) {
            throw Parameters.invalid(
                    "the "
                            + HEADER
                            + " header allows only printable ASCII; send other keys in the"
                            + " body, as curl --data-urlencode 'key=any text' does");
        }
        String key = value.startsWith("\"") ? unquoted(value) : value;
        if (key.isEmpty()) {
            throw Parameters.invalid("the " + HEADER + " header is empty: is the variable set?");
        }
        return key;
    }

    /** Reads a string of RFC 8941, section 3.3.3, which must be the whole value. */
    private static String unquoted(String value) throws SQLDataException {
        StringBuilder key = new StringBuilder();
        int last = value.length() - 1;
        int at = 1;
        while (at < last && value.charAt(at) != '"') {
            if (value.startsWith("\\\"", at) || value.startsWith("\\\\", at)) {
                at++;
            } else if (value.charAt(at) == '\\') {
                break;
            }
            key.append(value.charAt(at++));
        }
        if (at != last || value.charAt(last) != '"') {
            throw Parameters.invalid(
                    "the "
                            + HEADER
                            + " header is not one quoted string; end it with a quote, and"
                            + " write \\\" for a quote and \\\\ for a backslash inside");
        }
        return key.toString();
    }
}
