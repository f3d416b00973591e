package io.nextval.server.endpoint.http.api;

import io.nextval.server.endpoint.http.Json;
import io.nextval.server.text.NearestName;
import io.nextval.sql.error.SqlState;

import org.jspecify.annotations.Nullable;

import java.sql.SQLDataException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/** The parameters of one call. An invalid parameter causes error 22023. */
final class Parameters {
    /** Every call accepts this parameter. */
    static final String NUMBERS = "numbers";

    private final Map<String, List<String>> given;

    Parameters(Map<String, List<String>> given) {
        this.given = given;
    }

    /** Rejects all other parameters, because an ignored typo would be noticed too late. */
    void allow(Collection<String> ofCall) throws SQLDataException {
        List<String> known = new ArrayList<>(ofCall);
        known.add(NUMBERS);
        for (Map.Entry<String, List<String>> each : given.entrySet()) {
            String name = each.getKey();
            if (!known.contains(name)) {
                throw invalid(
                        "unknown parameter \""
                                + name
                                + "\""
                                + NearestName.hint(name, known)
                                + "; valid parameters: "
                                + String.join(", ", known));
            } else if (each.getValue().size() > 1) {
                throw invalid(name + " occurs more than once");
            }
        }
    }

    /** Returns the text, or null if it is absent. */
    @Nullable String text(String name) {
        List<String> values = given.get(name);
        return values == null ? null : values.get(0);
    }

    /**
     * Returns the text, or null if it is absent. Refuses an empty one, which an unset variable
     * gives.
     */
    @Nullable String nonEmptyText(String name) throws SQLDataException {
        String text = text(name);
        if (text != null && text.isEmpty()) {
            throw invalid(name + " is empty: is the variable set?");
        }
        return text;
    }

    /** Returns the integer, or null if it is absent. */
    @Nullable Long number(String name) throws SQLDataException {
        String text = text(name);
        try {
            return text == null ? null : Long.valueOf(text);
        } catch (NumberFormatException e) {
            throw invalid(name + " must be a 64-bit integer, not \"" + text + '"');
        }
    }

    /** Returns the boolean, or null if it is absent. */
    @Nullable Boolean flag(String name) throws SQLDataException {
        String text = text(name);
        if (text == null || text.equals("true") || text.equals("false")) {
            return text == null ? null : Boolean.valueOf(text);
        }
        throw invalid(name + " must be true or false, not \"" + text + '"');
    }

    static SQLDataException invalid(String why) {
        return new SQLDataException(why, SqlState.INVALID_PARAMETER_VALUE);
    }

    /** A writer for the response, as the parameter {@code numbers} asks for. */
    Json json() throws SQLException {
        String numbers = text(NUMBERS);
        if (numbers == null) {
            return Json.DEFAULT;
        }
        return switch (numbers) {
            case "string" -> Json.NUMBERS_AS_STRINGS;
            case "number" -> Json.NUMBERS_AS_NUMBERS;
            default -> throw invalid("numbers must be string or number, not \"" + numbers + '"');
        };
    }
}
