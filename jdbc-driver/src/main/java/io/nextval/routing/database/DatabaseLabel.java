package io.nextval.routing.database;

import io.nextval.routing.RoutingUrl;
import io.nextval.routing.text.Vendor;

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
 * What the cluster calls a database: {@code db:5432/app #3f9a1c22b04e}, its server and name, and a
 * hash of these, its schema, and what the server is known by to itself. Two databases that are
 * taken for one may get the same numbers twice, and one that is taken for two costs a warning; so
 * every difference counts. It shows no user and no password.
 */
public final class DatabaseLabel {
    private static final Logger LOG = Logger.getLogger("io.nextval.routing");
    private static final int REMEMBERED_MAX = 64;
    private static final int HASH_BYTES = 6;
    private static final int SERVER_CHARS_MAX = 100;
    private static final int QUERY_SECONDS = 5;

    /** A server and a path, behind a user and a password that some drivers take there. */
    private static final Pattern SERVER =
            Pattern.compile(
                    "^[^/?;]*//(?:[^/?;]*@)?([\\w.:,\\[\\]%-]+(?:/[\\w.$%-]+)?)(?:[/:?;].*)?$");

    /** Oracle's server and service, behind the last at sign before them. */
    private static final Pattern SERVICE =
            Pattern.compile("@(?://)?([\\w.-]+(?::\\d+)?(?:[:/][\\w.$-]+)*)(?:\\?.*)?$");

    private static final Pattern THIS_MACHINE =
            Pattern.compile("(^|,)(?:localhost|127(?:\\.\\d+){3}|\\[[0:]*:0*1])(?=[:,/]|$)");

    /** Tells this process's databases in memory from those of others. */
    private static final String PROCESS = UUID.randomUUID().toString();

    /** Labels by a hash of URL and properties, as these may have passwords. */
    private static final Map<String, String> KNOWN = new ConcurrentHashMap<>();

    private DatabaseLabel() {}

    /** Asks the database once in the JVM for each URL, on a connection that was just opened. */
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
        String hash = hash(String.join("\n", server, name, schema, identity, place));
        String shown = server.length() > SERVER_CHARS_MAX ? server.substring(0, 100) : server;
        boolean named = name.isEmpty() || shown.endsWith('/' + name);
        return (named ? shown : shown + '/' + name).replaceAll("\\p{Cntrl}", " ") + " #" + hash;
    }

    /** The part of a URL that says where the database is, and nothing that may be secret. */
    static String server(String url) {
        Matcher service = SERVICE.matcher(url);
        Matcher server = SERVER.matcher(url);
        boolean oracle = url.startsWith("jdbc:oracle:") && service.find();
        if (oracle || server.matches()) {
            String found = (oracle ? service : server).group(1);
            return THIS_MACHINE.matcher(found).replaceAll("$1localhost");
        }
        int end = url.indexOf('@') < 0 ? url.length() : url.indexOf(':', "jdbc:".length());
        return url.substring("jdbc:".length(), end).replaceFirst("[?;].*", "");
    }

    /** What a server that does not say who it is may be told from others by. */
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

    /**
     * Returns the answer, or nothing if asking fails: the application is to have its connection.
     */
    private static String asked(Question question) {
        try {
            String answer = question.ask();
            return answer == null ? "" : answer;
        } catch (SQLException | AbstractMethodError e) { // the latter from drivers before JDBC 4.1
            LOG.log(Level.FINE, "cannot identify the database", e);
            return "";
        }
    }

    /** What the server has drawn or was given to be known by, if every user may read it. */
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
