package io.nextval.server.endpoint.http.api;

import io.nextval.server.endpoint.http.AuthorizedRequest;
import io.nextval.server.endpoint.http.Json;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.util.Locale;
import java.util.regex.Pattern;

/** Parses the Accept header. Stateless. */
final class AcceptHeader {
    private static final Pattern JSON = Pattern.compile("application/(json|\\*|.*\\+json)");
    private static final Pattern WEIGHT = Pattern.compile("q=[01](\\.[0-9]{0,3})?");

    private AcceptHeader() {}

    /** Returns the writer for a response in JSON, or null if the client prefers text. */
    static @Nullable Json json(AuthorizedRequest request, Parameters parameters)
            throws SQLException {
        Json json = parameters.json();
        return prefersJson(request.header("accept")) ? json : null;
    }

    /**
     * Returns true if the client prefers JSON: it has the highest weight, or comes first among
     * equal weights. The default is text.
     */
    static boolean prefersJson(String header) {
        double best = 0;
        boolean prefersJson = false;
        for (String range : header.toLowerCase(Locale.ROOT).split(",", -1)) {
            String[] parts = range.split(";", -1);
            double weight = weight(parts);
            if (weight > best) {
                best = weight;
                prefersJson = JSON.matcher(parts[0].strip()).matches();
            }
        }
        return prefersJson;
    }

    private static double weight(String[] parts) {
        for (int i = 1; i < parts.length; i++) {
            String parameter = parts[i].strip();
            if (WEIGHT.matcher(parameter).matches()) {
                return Double.parseDouble(parameter.substring(2));
            }
        }
        return 1;
    }
}
