package io.nextval.server.endpoint.http.api;

import java.util.Locale;

/** Reads the header Accept. Stateless. */
final class AcceptHeader {
    private AcceptHeader() {}

    /**
     * Whether JSON is wanted more than text: it has a higher weight, or stands first. Who does not
     * say gets text.
     */
    static boolean json(String header) {
        double best = 0;
        boolean json = false;
        for (String range : header.toLowerCase(Locale.ROOT).split(",", -1)) {
            String[] parts = range.split(";", -1);
            double weight = weight(parts);
            if (weight > best) {
                best = weight;
                json = parts[0].strip().matches("application/(json|\\*|.*\\+json)");
            }
        }
        return json;
    }

    private static double weight(String[] parts) {
        for (int i = 1; i < parts.length; i++) {
            String parameter = parts[i].strip();
            if (parameter.matches("q=[01](\\.[0-9]{0,3})?")) {
                return Double.parseDouble(parameter.substring(2));
            }
        }
        return 1;
    }
}
