package io.nextval.server.config;

import io.nextval.server.text.NearestName;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Builds a {@link NodeConfig} from the operator's settings. The command line takes precedence over
 * the environment, then the properties file, then the default. An unknown or invalid setting causes
 * a {@link StartupException} with exit code 2.
 */
public final class ConfigLoader {
    /** Variables that the launcher and other commands read; they are not node settings. */
    private static final List<String> LAUNCHER_VARIABLES =
            List.of(
                    "NEXTVAL_HOME",
                    "NEXTVAL_JAVA_OPTS",
                    "NEXTVAL_URL",
                    "NEXTVAL_PASSWORD",
                    "NEXTVAL_HISTORY");

    /**
     * What a container orchestrator adds for a service whose name starts with "nextval":
     * NEXTVAL_PORT, NEXTVAL_PORT_7650_TCP_ADDR, NEXTVAL_CLIENT_SERVICE_HOST and so on.
     */
    private static final Pattern SERVICE_LINK =
            Pattern.compile(
                    "NEXTVAL_([A-Z0-9_]+_)?(SERVICE_(HOST|PORT)(_.*)?|PORT(_[0-9]+_(TCP|UDP).*)?)");

    private static final Pattern QUOTED = Pattern.compile("\"[^\"]*\"|'[^']*'");

    /** A quote of any kind at either end, or what may be a comment after the value. */
    private static final Pattern AMBIGUOUS =
            Pattern.compile("^[\"'\u201e\\p{Pi}\\p{Pf}]|[\"']$|(^|\\s)#");

    private static final Logger LOG = LoggerFactory.getLogger(ConfigLoader.class);

    private final Map<Setting, Given> given = new EnumMap<>(Setting.class);

    private ConfigLoader() {}

    /** A value as text, and the name under which the operator gave it. */
    private record Given(String text, String where) {
        /**
         * The text without its quotes, which a file of settings or of variables leaves in place.
         */
        String value() {
            if (QUOTED.matcher(text).matches()) {
                return text.substring(1, text.length() - 1);
            } else if (AMBIGUOUS.matcher(text).find()) {
                throw new IllegalArgumentException(
                        "put the whole value in one pair of straight quotes, and a comment on a line of its own");
            }
            return text;
        }
    }

    /**
     * Reads and validates all settings.
     *
     * @param options the command-line options
     * @param environment all variables of the process
     */
    public static NodeConfig load(Map<Setting, String> options, Map<String, String> environment) {
        ConfigLoader loader = new ConfigLoader();
        loader.addOptions(options);
        loader.addEnvironment(environment);
        loader.addFile();
        return loader.build();
    }

    private void addOptions(Map<Setting, String> options) {
        options.forEach((setting, text) -> given.put(setting, new Given(text, setting.option())));
    }

    private void addEnvironment(Map<String, String> environment) {
        List<String> known = new ArrayList<>(LAUNCHER_VARIABLES);
        for (Setting setting : Setting.values()) {
            String name = setting.environmentName();
            known.add(name);
            String text = environment.get(name);
            if (text != null) {
                given.putIfAbsent(setting, new Given(text, name));
            }
        }
        for (String name : new TreeSet<>(environment.keySet())) {
            if (name.startsWith(Setting.ENVIRONMENT_PREFIX)
                    && !known.contains(name)
                    && !SERVICE_LINK.matcher(name).matches()) {
                throw refused(
                        "unknown environment variable " + name + NearestName.hint(name, known));
            }
        }
    }

    private void addFile() {
        Path file = (Path) value(Setting.CONFIG);
        if (file != null) {
            ConfigFile.read(file)
                    .forEach(
                            (setting, text) ->
                                    given.putIfAbsent(
                                            setting,
                                            new Given(text, setting.key() + " in " + file)));
        }
    }

    private NodeConfig build() {
        String id = (String) required(Setting.ID);
        @SuppressWarnings("unchecked")
        Map<String, HostPort> peers =
                given.containsKey(Setting.PEERS)
                        ? (Map<String, HostPort>) required(Setting.PEERS)
                        : Map.of();
        HostPort raft = raft(id, peers);
        @SuppressWarnings("unchecked")
        List<HostPort> join = (List<HostPort>) required(Setting.JOIN);
        if (!join.isEmpty() && !peers.isEmpty()) {
            // Of the two, only joining is safe: it can never create a second cluster.
            LOG.info("peers is ignored, because join is set");
            peers = Map.of();
        }
        SecurityConfig security = security();
        NodeConfig config;
        try {
            config =
                    new NodeConfig(
                            id,
                            data(join.isEmpty()),
                            (HostPort) required(Setting.LISTEN),
                            (Advertised) value(Setting.ADVERTISE),
                            raft,
                            (HostPort) required(Setting.HTTP),
                            peers,
                            security,
                            (Long) required(Setting.BLOCK_VALIDITY),
                            join,
                            (String) required(Setting.ZONE),
                            false,
                            (Long) required(Setting.SLOW_CALL),
                            (HostPort) value(Setting.POSTGRES));
        } catch (IllegalArgumentException e) {
            throw bad(Setting.PEERS, e);
        }
        Exposure.check(config);
        return config;
    }

    /**
     * A node with an empty directory may create a cluster, whose sequences start again. So a file
     * or a variable must not name that directory relative to wherever the node is started.
     */
    private Path data(boolean mayCreateCluster) {
        Given setting = given.get(Setting.DATA);
        if (setting == null) {
            throw refused(
                    "the setting data is required: give the absolute path of the node's data"
                            + " directory, as in --data /var/lib/nextval. If this node ran without"
                            + " the setting before, its data is in the directory nextval-data below"
                            + " its working directory");
        }
        Path data = (Path) required(Setting.DATA);
        boolean isOption = setting.where().equals(Setting.DATA.option());
        Path withQuotes = Path.of(setting.text()).toAbsolutePath();
        if (!holdsNode(data) && holdsNode(withQuotes)) {
            throw refused(
                    "this node's data is in "
                            + withQuotes
                            + ", whose name includes the quotes of "
                            + setting.where()
                            + "; move that directory to "
                            + data.toAbsolutePath());
        } else if (mayCreateCluster && !isOption && !data.isAbsolute() && !holdsNode(data)) {
            throw refused(
                    setting.where()
                            + " is a relative path, and "
                            + data.toAbsolutePath().normalize()
                            + " holds no node's data. A new cluster would start every sequence again."
                            + " Give the absolute path of the node's data, or of the directory for a new cluster");
        }
        return data;
    }

    private static boolean holdsNode(Path directory) {
        return Files.exists(directory.resolve("node.properties"));
    }

    private SecurityConfig security() {
        Path cert = (Path) value(Setting.TLS_CERT);
        Path key = (Path) value(Setting.TLS_KEY);
        Path ca = (Path) value(Setting.TLS_CA);
        TlsConfig.Mode mode = (TlsConfig.Mode) value(Setting.TLS);
        TlsConfig.Mode unsaid = cert == null ? TlsConfig.Mode.OFF : TlsConfig.Mode.REQUIRE;
        Path password = (Path) value(Setting.SUPERUSER_PASSWORD_FILE);
        Auth auth =
                password != null && !given.containsKey(Setting.AUTH)
                        ? Auth.SCRAM
                        : (Auth) required(Setting.AUTH);
        @SuppressWarnings("unchecked")
        List<String> httpHosts = (List<String>) required(Setting.HTTP_HOSTS);
        if (password != null && auth != Auth.SCRAM) {
            LOG.warn("superuser_password_file is ignored: it requires auth=scram");
        }
        try {
            return new SecurityConfig(
                    auth,
                    (String) required(Setting.SUPERUSER),
                    password,
                    (Boolean) required(Setting.INSECURE),
                    new TlsConfig(mode == null ? unsaid : mode, cert, key, ca),
                    (String) value(Setting.DUMP_USER),
                    httpHosts);
        } catch (IllegalArgumentException e) {
            throw new StartupException(
                    StartupException.EXIT_USAGE, String.valueOf(e.getMessage()), e);
        }
    }

    private HostPort raft(String id, Map<String, HostPort> peers) {
        HostPort own = peers.get(id);
        return own != null && !given.containsKey(Setting.RAFT)
                ? own
                : (HostPort) required(Setting.RAFT);
    }

    private Object required(Setting setting) {
        Given value = given.get(setting);
        try {
            return setting.type().parse(value == null ? setting.defaultValue() : value.value());
        } catch (IllegalArgumentException e) {
            throw bad(setting, e);
        }
    }

    /** Returns the value, or null if it is empty or is unset and has no default. */
    private @Nullable Object value(Setting setting) {
        Given value = given.get(setting);
        String text = value == null ? setting.defaultValue() : value.text();
        return text.matches("|\"\"|''") ? null : required(setting);
    }

    private StartupException bad(Setting setting, IllegalArgumentException cause) {
        Given value = given.get(setting);
        String where = value == null ? setting.option() : value.where();
        String text = value == null ? setting.defaultValue() : value.text();
        return new StartupException(
                StartupException.EXIT_USAGE,
                "bad value '"
                        + text
                        + "' for "
                        + where
                        + ": "
                        + cause.getMessage()
                        + "; allowed: "
                        + setting.type().allowed(),
                cause);
    }

    private static StartupException refused(String message) {
        return new StartupException(StartupException.EXIT_USAGE, message);
    }
}
