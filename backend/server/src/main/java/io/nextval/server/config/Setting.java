package io.nextval.server.config;

import java.util.Locale;

/**
 * The settings of a node, one row each. Options of {@code nextval server}, environment variables,
 * keys of the properties file, the help text, {@code docs/reference/configuration.md} and {@code
 * conf/nextval.properties} all come from here.
 */
public enum Setting {
    ID(
            SettingType.NODE_ID,
            "n1",
            "Name of this node, unique in the cluster. If peers is set, it must list this name. Do"
                    + " not reuse the name with another data directory until the node has been"
                    + " removed from the cluster."),
    DATA(
            SettingType.PATH,
            "",
            "Data directory, which holds the Raft logs and snapshots. Required. It is created if it"
                    + " does not exist. In a file or a variable, a new cluster needs an absolute path."
                    + " Only one node can use it at a time."),
    LISTEN(
            SettingType.ADDRESS,
            "127.0.0.1:7650",
            "Address on which the node accepts connections from the JDBC driver and the nextval"
                    + " commands. Port 0 selects a free port."),
    ADVERTISE(
            SettingType.ADVERTISED,
            "",
            "Address that the cluster advertises to clients for this node; by default, the listen"
                    + " address. Set it if listen is 0.0.0.0 or [::], or if the node is behind"
                    + " NAT. If the port is omitted, the port of listen is used."),
    RAFT(
            SettingType.ADDRESS,
            "127.0.0.1:7651",
            "Address on which the node accepts connections from other nodes. If peers is set, the"
                    + " default is this node's address in that list, and the two must match."),
    HTTP(
            SettingType.ADDRESS,
            "127.0.0.1:7652",
            "Address of the HTTP endpoint: the status page, the HTTP API, /metrics and the health"
                    + " checks. /health/live returns 200 while the process responds, and"
                    + " /health/ready while the node can serve clients. Port 0 selects a free"
                    + " port."),
    HTTP_HOSTS(
            SettingType.HOSTS,
            "",
            "Public DNS names by which clients reach a non-loopback HTTP endpoint with auth=trust,"
                    + " besides those in advertise, listen, raft and http. It refuses other public"
                    + " names, through which a web page could read it. * allows every name."),
    POSTGRES(
            SettingType.ADDRESS,
            "",
            "Address on which the node accepts PostgreSQL clients, such as psql. If it is not set,"
                    + " the PostgreSQL protocol is disabled. Port 0 selects a free port."),
    PEERS(
            SettingType.PEERS,
            "",
            "Names and Raft addresses of all initial nodes, including this one, to bootstrap a new"
                    + " cluster. Must be the same on every node. Omit it for a single node. After"
                    + " the first start it is needed only if addresses have changed and the nodes"
                    + " cannot find each other. If join is set too, the node takes only its own"
                    + " address from this list, and never creates a cluster."),
    JOIN(
            SettingType.ADDRESSES,
            "",
            "Raft addresses of one or more nodes of an existing cluster. A node with an empty data"
                    + " directory joins that cluster. Ignored once the node has joined."),
    ZONE(
            SettingType.ZONE,
            "",
            "Failure domain of this node, such as a rack or a data center. The voters of each"
                    + " group are spread across the zones."),
    AUTH(
            SettingType.AUTH,
            "trust",
            "Client authentication method. trust: no authentication. scram: user name and password"
                    + " (SCRAM-SHA-256). cert: a client certificate whose common name is the user"
                    + " name; requires tls_ca. The default is scram if superuser_password_file is"
                    + " set. Must be the same on every node: a cluster admits no node with a weaker"
                    + " method."),
    SUPERUSER(
            SettingType.USER,
            "nextval",
            "Name of the first superuser, which a cluster with auth=scram or auth=cert creates if"
                    + " it has no users. Ignored once a user exists."),
    SUPERUSER_PASSWORD_FILE(
            SettingType.PATH,
            "",
            "File whose first line is the password of the first superuser, for auth=scram. Use the"
                    + " same password on every node. If it is not set, one node generates a"
                    + " password and writes it to the file initial-password in its data directory."),
    DUMP_USER(
            SettingType.USER,
            "",
            "Name of a user who may run nextval dump without being a superuser. That user may read"
                    + " every sequence and all that a dump contains, but gains no privilege to draw or"
                    + " change anything. Must be the same on every node."),
    INSECURE(
            SettingType.BOOLEAN,
            "false",
            "If true, the node may listen on non-loopback addresses with auth=trust, and on a"
                    + " non-loopback Raft address without mutual TLS. Anyone who can reach such a"
                    + " port has full access, so use it only on a trusted network."),
    TLS(
            SettingType.TLS,
            "",
            "TLS mode for client connections. off: plaintext only. optional: TLS or plaintext."
                    + " require: TLS only. The default is require if tls_cert is set, and off"
                    + " otherwise."),
    TLS_CERT(
            SettingType.PATH,
            "",
            "PEM file with the node's certificate, followed by any intermediate certificates."
                    + " Requires tls_key."),
    TLS_KEY(
            SettingType.PATH,
            "",
            "PEM file with the private key of tls_cert, in unencrypted PKCS#8 format."),
    TLS_CA(
            SettingType.PATH,
            "",
            "PEM file with the CA certificates that verify the certificates of clients and nodes."
                    + " If it is set, connections between nodes use mutual TLS. Requires tls_cert"
                    + " and tls_key."),
    BLOCK_VALIDITY(
            SettingType.VALIDITY,
            "10000",
            "Lease time, in milliseconds, of a block of values that a driver caches for a sequence"
                    + " with CACHE. ALTER, setval, DROP, REVOKE and OWNER TO on such a sequence"
                    + " wait up to this long for leases to expire. Must be the same on every"
                    + " node."),
    SLOW_CALL(
            SettingType.MILLIS,
            "1000",
            "Calls that take longer than this many milliseconds are logged with a breakdown of"
                    + " their time. 0 disables the slow call log."),
    CONFIG(
            SettingType.PATH,
            "",
            "Properties file from which to read these settings. Options and environment variables"
                    + " override the file. The file itself cannot set config.");

    /** First part of the name of every environment variable. */
    public static final String ENVIRONMENT_PREFIX = "NEXTVAL_";

    private final SettingType type;
    private final String defaultValue;
    private final String doc;

    Setting(SettingType type, String defaultValue, String doc) {
        this.type = type;
        this.defaultValue = defaultValue;
        this.doc = doc;
    }

    /** Key in a properties file, for example {@code listen}. */
    public String key() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Option on the command line, for example {@code --listen}. */
    public String option() {
        return "--" + key();
    }

    /** Environment variable, for example {@code NEXTVAL_LISTEN}. */
    public String environmentName() {
        return ENVIRONMENT_PREFIX + name();
    }

    public SettingType type() {
        return type;
    }

    /** Value when nothing is given, as text; empty for none. */
    public String defaultValue() {
        return defaultValue;
    }

    /** What the setting does, in sentences. */
    public String doc() {
        return doc;
    }

    /** True if the setting may appear in a properties file. */
    public boolean allowedInFile() {
        return this != CONFIG;
    }
}
