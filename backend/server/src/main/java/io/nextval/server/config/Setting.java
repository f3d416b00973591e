package io.nextval.server.config;

import java.util.Locale;

/**
 * The settings of a node, one row each. Options of {@code nextval server}, environment variables,
 * keys of the properties file, the help text, {@code docs/configuration.md} and {@code
 * conf/nextval.properties} all come from here.
 */
public enum Setting {
    ID(
            SettingType.NODE_ID,
            "n1",
            "Name of this node, one of the peers. Never give it to another data directory."),
    DATA(
            SettingType.PATH,
            "nextval-data",
            "Directory for the node's log and snapshots, made if it is missing. One process at a"
                    + " time may use it."),
    LISTEN(SettingType.ADDRESS, "127.0.0.1:7650", "Address for clients. Port 0 is any free one."),
    ADVERTISE(
            SettingType.ADVERTISED,
            "",
            "Address that clients are told, if not that of listen: needed when listen is 0.0.0.0"
                    + " or [::], or behind address translation. Without a port, that of listen."),
    RAFT(
            SettingType.ADDRESS,
            "127.0.0.1:7651",
            "Address for the other nodes. Leave it out if there are peers: they say it."),
    HTTP(
            SettingType.ADDRESS,
            "127.0.0.1:7652",
            "Address for browsers, and for health over HTTP: /health/live answers 200 while the"
                    + " process works, /health/ready while numbers can be drawn here. Port 0 takes"
                    + " any free port."),
    POSTGRES(
            SettingType.ADDRESS,
            "",
            "Address for clients of PostgreSQL, such as psql. Not opened without it. Port 0 takes"
                    + " any free port."),
    PEERS(
            SettingType.PEERS,
            "",
            "Raft addresses of all nodes of a new cluster, for its first start; the same on every"
                    + " node. Empty for a single node. Later starts need it only if nodes have moved"
                    + " and do not find each other."),
    JOIN(
            SettingType.ADDRESSES,
            "",
            "Raft addresses of nodes of a cluster that is there, for the first start of a node that"
                    + " is to come to it, with an empty data directory. Later starts ignore it."),
    ZONE(
            SettingType.ZONE,
            "",
            "What this node shares a fate with, such as a rack or a data center. The members of"
                    + " each group are spread over the zones."),
    AUTH(
            SettingType.AUTH,
            "trust",
            "How clients show who they are. trust: not at all. scram: by user and password."
                    + " cert: by a certificate whose common name is the user; needs tls_ca. The"
                    + " same on every node."),
    SUPERUSER(
            SettingType.USER,
            "nextval",
            "The user that a new cluster with auth=scram or auth=cert creates, and who may do"
                    + " everything. Later starts ignore it."),
    SUPERUSER_PASSWORD_FILE(
            SettingType.PATH,
            "",
            "File whose first line is that user's password, for auth=scram; the same on every"
                    + " node. Without it, the first start makes one up and prints it once to"
                    + " standard error."),
    INSECURE(
            SettingType.BOOLEAN,
            "false",
            "true allows auth=trust beyond this machine, and other machines at the Raft port"
                    + " without TLS. Only for networks where everybody may do everything."),
    TLS(
            SettingType.TLS,
            "",
            "Whether clients use TLS. off: they cannot. optional: they may. require: they must."
                    + " Without it: require if tls_cert is set, else off."),
    TLS_CERT(
            SettingType.PATH,
            "",
            "PEM file with the node's certificate, followed by those between it and the root."),
    TLS_KEY(
            SettingType.PATH,
            "",
            "PEM file with the private key of tls_cert, PKCS#8, without a passphrase."),
    TLS_CA(
            SettingType.PATH,
            "",
            "PEM file with the certificates that sign those of clients and nodes. With it, nodes"
                    + " talk to each other over TLS only."),
    BLOCK_VALIDITY(
            SettingType.VALIDITY,
            "10000",
            "Milliseconds for which a driver may hand out a block of a sequence with CACHE."
                    + " ALTER, setval, DROP, REVOKE and OWNER TO of such a sequence wait as"
                    + " long. The same on every node."),
    SLOW_CALL(
            SettingType.MILLIS,
            "1000",
            "Milliseconds after which a call has a line in the log that says where its time went."
                    + " 0 for none."),
    CONFIG(
            SettingType.PATH,
            "",
            "Properties file with these settings; not allowed inside such a file.");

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

    /** True if the setting may stand in a properties file. */
    public boolean allowedInFile() {
        return this != CONFIG;
    }
}
