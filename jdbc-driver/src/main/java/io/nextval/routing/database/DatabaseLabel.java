package io.nextval.routing.database;

import io.nextval.routing.text.Vendor;
import io.nextval.routing.url.RoutingUrl;

import org.jspecify.annotations.Nullable;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HexFormat;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The label by which the cluster identifies a database, such as {@code db:5432/app #3f9a1c22b04e}.
 * The hash covers the server address, the database name, the schema and the server's own
 * identifier. The label contains no user name or password.
 *
 * <p>Two databases with one label may receive duplicate numbers, while one database with two labels
 * only causes a warning. So any difference yields a different label.
 */
public final class DatabaseLabel {
    private static final Logger LOG = Logger.getLogger("io.nextval.routing");
    private static final int REMEMBERED_MAX = 64;
    private static final int HASH_BYTES = 6;
    private static final int SERVER_CHARS_MAX = 100;
    private static final int QUERY_SECONDS = 5;

    /** Matches the server and path, after the credentials that some drivers accept there. */
    private static final Pattern SERVER =
            Pattern.compile(
                    "^[^/?;]*//(?:[^/?;]*@)?([\\w.:,\\[\\]%-]+(?:/[\\w.$%-]+)?)(?:[/:?;].*)?$");

    /** Matches Oracle's server and service after an {@code @}. */
    private static final Pattern SERVICE =
            Pattern.compile("@(?://)?([\\w.-]+(?::\\d+)?(?:[:/][\\w.$-]+)*)(?:\\?.*)?$");

    private static final Pattern THIS_MACHINE =
            Pattern.compile("(^|,)(?:localhost|127(?:\\.\\d+){3}|\\[[0:]*:0*1])(?=[:,/]|$)");

    /** Distinguishes this process's in-memory databases from those of other processes. */
    private static final String PROCESS = UUID.randomUUID().toString();

    /** Cached labels. The key is a hash, because the URL and properties may contain passwords. */
    private static final Map<String, String> KNOWN = new ConcurrentHashMap<>();

    private DatabaseLabel() {}

    /** Returns the label. Queries the newly opened connection unless the label is cached. */
    public static String of(RoutingUrl url, Vendor vendor, Connection opened) {
        String key = hash(url.realUrl() + url.realProperties());
        String known = KNOWN.get(key);
        if (known == null) {
            known = label(url.realUrl(), vendor, opened);
            if (KNOWN.size() >= REMEMBERED_MAX) {
                KNOWN.clear();
            }
            KNOWN.put(key, known);
        }
        return known;
    }

    private static String label(String url, Vendor vendor, Connection opened) {
        String server = server(url);
        String identity = asked(() -> identity(vendor, opened));
        String name = asked(opened::getCatalog);
        String schema = asked(opened::getSchema);
        String place = identity.isEmpty() ? place(server) : "";
        String hash = hash(String.join("\n", hashed(url), name, schema, identity, place));
        String shown = server.length() > SERVER_CHARS_MAX ? server.substring(0, 100) : server;
        boolean named = name.isEmpty() || shown.endsWith('/' + name);
        return (named ? shown : shown + '/' + name).replaceAll("\\p{Cntrl}", " ") + " #" + hash;
    }

    /** Returns the database's address from a URL, without credentials or parameters. */
    static String server(String url) {
        Matcher service = SERVICE.matcher(url);
        Matcher server = SERVER.matcher(url);
        boolean oracle =
                url.startsWith("jdbc:oracle:")
                        && service.find()
                        && !isInProperty(url, service.start());
        if (oracle || server.matches()) {
            String found = (oracle ? service : server).group(1);
            return THIS_MACHINE.matcher(found).replaceAll("$1localhost");
        }
        String rest = url.substring("jdbc:".length()).replaceFirst("[?;].*", "");
        // A login or a property in an unknown place may hold a password.
        return url.contains("@") || rest.contains("=") ? rest.replaceFirst("(?s):.*", "") : rest;
    }

    /** The address for the hash. One that cannot be shown must still tell two servers apart. */
    static String hashed(String url) {
        String server = server(url);
        return url.contains("@") || !url.startsWith("jdbc:" + server + ":")
                ? server
                : url.replaceFirst("[?;].*", "").replaceAll("(?i)(pass|pwd)\\w*=[^,)]*", "");
    }

    /** Whether a position follows the address and the name of a property. */
    private static boolean isInProperty(String url, int position) {
        return url.substring(0, position).matches("(?s).*@.*\\?.*=.*");
    }

    /** Identifies this process or host, for a server that reports no identifier. */
    private static String place(String server) {
        if (server.contains(":mem:")) {
            return PROCESS;
        }
        try {
            return InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException e) {
            return PROCESS;
        }
    }

    private interface Question {
        @Nullable String ask() throws SQLException;
    }

    /** Returns the answer, or an empty string on failure, which must not prevent connecting. */
    private static String asked(Question question) {
        try {
            String answer = question.ask();
            return answer == null ? "" : answer;
        } catch (SQLException | RuntimeException | AbstractMethodError e) {
            LOG.log(Level.FINE, "cannot identify the database", e);
            return "";
        }
    }

    /** Returns the server's unique identifier, if the vendor has one that every user may read. */
    private static @Nullable String identity(Vendor vendor, Connection opened) throws SQLException {
        String query =
                switch (vendor) {
                    case POSTGRESQL -> "SELECT system_identifier FROM pg_control_system()";
                    case MARIADB ->
                            "SHOW VARIABLES WHERE Variable_name IN ('server_uuid', 'server_uid')";
                    case SQLSERVER ->
                            "SELECT service_broker_guid FROM sys.databases"
                                    + " WHERE database_id = DB_ID()";
                    case ORACLE ->
                            "SELECT sys_context('userenv', 'db_unique_name') || '/'"
                                    + " || sys_context('userenv', 'con_name') FROM dual";
                    case H2, NEXTVAL, OTHER -> "";
                };
        if (query.isEmpty()) {
            return null;
        }
        try (Statement statement = opened.createStatement()) {
            statement.setQueryTimeout(QUERY_SECONDS);
            try (ResultSet row = statement.executeQuery(query)) {
                return row.next() ? row.getString(row.getMetaData().getColumnCount()) : null;
            }
        } finally {
            if (!opened.getAutoCommit()) {
                opened.rollback();
            }
        }
    }

    private static String hash(String text) {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            byte[] hash = digest.digest(text.getBytes(StandardCharsets.UTF_8));
            return HexFormat.of().formatHex(hash, 0, HASH_BYTES);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }
}
