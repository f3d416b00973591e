package io.nextval.server.endpoint.postgres;

import io.nextval.jdbc.connection.NextvalConnection;
import io.nextval.rules.SqlQuotes;
import io.nextval.server.endpoint.gateway.Gateway;
import io.nextval.server.endpoint.gateway.GatewayUser;
import io.nextval.server.endpoint.postgres.protocol.ProtocolErrors;
import io.nextval.sql.error.SqlState;

import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Opens the driver's session for a client, with the settings that it asks for. Stateless. */
final class SessionStart {
    /** Handled elsewhere or ignored: there is one database, and all text is UTF-8. */
    private static final Set<String> NO_SETTINGS =
            Set.of("user", "database", "application_name", "client_encoding", "replication");

    private SessionStart() {}

    /** Blocks until a node has accepted the login. */
    static NextvalConnection open(
            Gateway gateway, GatewayUser gatewayUser, StartupHandshake.Startup startup)
            throws SQLException {
        NextvalConnection connection =
                gateway.open(gatewayUser, startup.application(), StartupHandshake.STATEMENT_MILLIS);
        boolean complete = false;
        try (Statement statement = connection.createStatement()) {
            connection.session().standsFor(ReportedParameters.POSTGRES_VERSION);
            for (Map.Entry<String, String> setting : settings(startup.parameters()).entrySet()) {
                boolean unused =
                        statement.execute("SET " + setting.getKey() + " TO " + setting.getValue());
            }
            complete = true;
            return connection;
        } finally {
            if (!complete) {
                connection.close();
            }
        }
    }

    /** Returns the settings' names and values in the syntax of SET. */
    private static Map<String, String> settings(Map<String, String> parameters)
            throws SQLException {
        Map<String, String> settings = new LinkedHashMap<>();
        for (Map.Entry<String, String> parameter : parameters.entrySet()) {
            String name = parameter.getKey();
            if (name.equals("options")) {
                options(parameter.getValue(), settings);
            } else if (!NO_SETTINGS.contains(name) && !name.startsWith("_pq_.")) {
                put(settings, name, parameter.getValue());
            }
        }
        return settings;
    }

    /** Options of a server's command line, as in {@code -c search_path=app --geqo=off}. */
    private static void options(String text, Map<String, String> settings) throws SQLException {
        List<String> words = words(text);
        for (int i = 0; i < words.size(); i++) {
            String word = words.get(i);
            if (word.equals("-c") && i + 1 < words.size()) {
                word = words.get(++i);
            } else if (word.startsWith("-c") || word.startsWith("--")) {
                word = word.substring(2);
            } else {
                throw ProtocolErrors.of(
                        SqlState.SYNTAX_ERROR, "invalid command-line argument for server: " + word);
            }
            int equals = word.indexOf('=');
            if (equals < 1) {
                throw ProtocolErrors.of(SqlState.SYNTAX_ERROR, "-c " + word + " requires a value");
            }
            put(settings, word.substring(0, equals).replace('-', '_'), word.substring(equals + 1));
        }
    }

    /** Splits at spaces; a backslash escapes the next character. */
    private static List<String> words(String text) {
        List<String> words = new ArrayList<>();
        StringBuilder word = new StringBuilder();
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '\\' && i + 1 < text.length()) {
                word.append(text.charAt(++i));
            } else if (!Character.isWhitespace(c)) {
                word.append(c);
            } else if (word.length() > 0) {
                words.add(word.toString());
                word.setLength(0);
            }
        }
        if (word.length() > 0) {
            words.add(word.toString());
        }
        return words;
    }

    /** The search path is a list of names, any other value one text. */
    private static void put(Map<String, String> settings, String name, String value)
            throws SQLException {
        if (!name.matches("[A-Za-z_][A-Za-z0-9_.]*")) {
            throw ProtocolErrors.of(
                    SqlState.UNDEFINED_OBJECT,
                    "unrecognized configuration parameter \"" + name + '"');
        }
        boolean list = name.equalsIgnoreCase("search_path") && !value.isBlank();
        settings.put(name, list ? value : SqlQuotes.literal(value));
    }
}
