package io.nextval.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;

import io.nextval.testkit.SourceTree;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

@Timeout(30)
final class ConfigLoaderTest {
    private static final String PEERS = "n1=a:1,n2=b:1,n3=c:1";
    private static final Path DATA = Path.of("data").toAbsolutePath();

    /** Loads settings that name a data directory. */
    private static NodeConfig load(Map<Setting, String> options, Map<String, String> environment) {
        Map<String, String> variables = new HashMap<>(environment);
        variables.put("NEXTVAL_DATA", DATA.toString());
        return ConfigLoader.load(options, variables);
    }

    @Test
    void hasDefaultsForEverythingButTheDataDirectory() {
        NodeConfig config = load(Map.of(), Map.of());
        assertThat(config)
                .isEqualTo(
                        new NodeConfig(
                                "n1",
                                DATA,
                                new HostPort("127.0.0.1", 7650),
                                null,
                                new HostPort("127.0.0.1", 7651),
                                new HostPort("127.0.0.1", 7652),
                                Map.of()));
        assertThat(config.single()).isTrue();
        assertThat(config.clientAddress(1)).hasToString("127.0.0.1:1");
    }

    @Test
    void prefersCommandLineToEnvironmentToFile(@TempDir Path directory) throws IOException {
        Path file =
                file(
                        directory,
                        """
                        id = of-file
                        listen = file:1
                        http = file:2
                        raft = file:3
                        insecure = true
                        """);
        NodeConfig config =
                load(
                        Map.of(Setting.CONFIG, file.toString(), Setting.ID, "of-option"),
                        Map.of("NEXTVAL_ID", "of-env", "NEXTVAL_LISTEN", "env:1", "PATH", "/bin"));
        assertThat(config.id()).isEqualTo("of-option");
        assertThat(config.listen()).hasToString("env:1");
        assertThat(config.http()).hasToString("file:2");
        assertThat(config.raft()).hasToString("file:3");
    }

    @Test
    void takesTheFileFromTheEnvironment(@TempDir Path directory) throws IOException {
        Path file = file(directory, "advertise = example.org\n");
        NodeConfig config = load(Map.of(), Map.of("NEXTVAL_CONFIG", file.toString()));
        assertThat(config.clientAddress(1)).hasToString("example.org:1");
    }

    @ParameterizedTest
    @CsvSource({
        "db.example.org, db.example.org:7650",
        "db.example.org:17650, db.example.org:17650",
        "::1, [::1]:7650",
        "[::1]:17650, [::1]:17650"
    })
    void tellsClientsTheAdvertisedAddress(String advertise, String expected) {
        NodeConfig config = load(Map.of(Setting.ADVERTISE, advertise), Map.of());
        assertThat(config.clientAddress(7650)).hasToString(expected);
        assertThat(config.advertised()).hasToString(advertise);
    }

    @Test
    void takesTheRaftAddressFromThePeers() {
        NodeConfig config =
                load(
                        Map.of(Setting.ID, "n2", Setting.PEERS, PEERS, Setting.INSECURE, "true"),
                        Map.of());
        assertThat(config.raft()).hasToString("b:1");
        assertThat(config.peers())
                .containsExactly(
                        Map.entry("n1", new HostPort("a", 1)),
                        Map.entry("n2", new HostPort("b", 1)),
                        Map.entry("n3", new HostPort("c", 1)));
        assertThat(config.single()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"n2", "n4"})
    void aNodeWithPeersAndJoinOnlyJoins(String id) {
        NodeConfig config =
                load(
                        Map.of(Setting.ID, id, Setting.PEERS, PEERS, Setting.INSECURE, "true"),
                        Map.of("NEXTVAL_JOIN", "a:1"));
        assertThat(config.peers()).isEmpty();
        assertThat(config.join()).containsExactly(new HostPort("a", 1));
        assertThat(config.raft()).hasToString(id.equals("n2") ? "b:1" : "127.0.0.1:7651");
    }

    @Test
    void readsNoPeersAsASingleNode() {
        assertThat(load(Map.of(Setting.PEERS, ""), Map.of()).single()).isTrue();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "ID     | N1             | 'N1' is not a valid name: use 1 to 32 characters from"
                        + " a-z",
                "ID     | ''             | '' is not a valid name",
                "DATA   | ''             | the path is empty",
                "LISTEN | 127.0.0.1      | bad value '127.0.0.1' for --listen: the port is missing;"
                        + " allowed: HOST:PORT",
                "LISTEN | ''             | bad value '' for --listen: the port is missing",
                "HTTP   | h:70000        | port 70000 is not between 0 and 65535",
                "RAFT   | h              | for --raft: the port is missing",
                "ADVERTISE | a b         | ' ' is not allowed in a host name",
                "ADVERTISE | a:0         | clients cannot connect to port 0",
                "ADVERTISE | a:b         | port 'b' is not a number",
                "ADVERTISE | [::1]       | the port is missing",
                "AUTH   | md5            | the value is not recognized; allowed: trust, scram or"
                        + " cert",
                "TLS    | on             | the value is not recognized; allowed: off, optional or"
                        + " require",
                "INSECURE | yes          | the value is not a boolean",
                "SUPERUSER | ''          | the name is empty or too long",
                "SUPERUSER | public      | the name is reserved",
                "SUPERUSER | none        | the name is reserved",
                "SUPERUSER | pg_admin    | the name is reserved",
                "SUPERUSER | äaaaaaaaaabbbbbbbbbbccccccccccddddddddddeeeeeeeeeeffffffffffggg | too long",
                "BLOCK_VALIDITY | 999    | the value is out of range",
                "BLOCK_VALIDITY | 60001  | the value is out of range; allowed: 1000 to 60000",
                "PEERS  | n1             | 'n1' is not of the form ID=HOST:PORT",
                "PEERS  | n1=a           | 'n1=a': the port is missing",
                "PEERS  | n1=a:1,        | '' is not of the form ID=HOST:PORT",
                "PEERS  | n1=a:1,n1=b:1  | node n1 is listed twice",
                "PEERS  | n1=a:1,N2=b:1  | 'N2' is not a valid name",
                "PEERS  | n1=a:1,n2=a:1  | n1 and n2 have the same address a:1",
                "PEERS  | n1=a:1,n2=b:0  | n2 has port 0, to which other nodes cannot connect",
                "PEERS  | n2=a:1,n3=b:1  | this node's id n1 is not among the peers: [n2, n3]"
            })
    void refusesABadValueWithItsNameAndWhatIsAllowed(Setting setting, String value, String why) {
        assertThatThrownBy(() -> load(Map.of(setting, value), Map.of()))
                .isInstanceOfSatisfying(
                        StartupException.class, e -> assertThat(e.exitCode()).isEqualTo(2))
                .hasMessageContaining("'" + value + "'")
                .hasMessageContaining("for " + setting.option())
                .hasMessageContaining(why)
                .hasMessageContaining("; allowed: " + setting.type().allowed());
    }

    @Test
    void refusesARaftAddressThatThePeersContradict() {
        assertThatThrownBy(() -> load(Map.of(Setting.PEERS, PEERS, Setting.RAFT, "a:2"), Map.of()))
                .isInstanceOf(StartupException.class)
                .hasMessageContaining("the list gives a:1 for n1, but its Raft address is a:2");
    }

    @Test
    void reportsTheSourceOfAnInvalidValue(@TempDir Path directory) throws IOException {
        assertThatThrownBy(() -> load(Map.of(), Map.of("NEXTVAL_HTTP", "x")))
                .hasMessageContaining("bad value 'x' for NEXTVAL_HTTP");
        Path file = file(directory, "http=y");
        assertThatThrownBy(() -> load(Map.of(Setting.CONFIG, file.toString()), Map.of()))
                .hasMessageContaining("bad value 'y' for http in " + file);
    }

    @Test
    void refusesAnUnknownVariableAndNamesTheNearest() {
        assertThatThrownBy(() -> load(Map.of(), Map.of("NEXTVAL_LISTN", "h:1")))
                .isInstanceOf(StartupException.class)
                .hasMessage(
                        "unknown environment variable NEXTVAL_LISTN; did you mean NEXTVAL_LISTEN?");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "NEXTVAL_JAVA_OPTS",
                "NEXTVAL_URL",
                "NEXTVAL_PASSWORD",
                "NEXTVAL_PORT",
                "NEXTVAL_SERVICE_HOST",
                "NEXTVAL_SERVICE_PORT_CLIENT",
                "NEXTVAL_PORT_7650_TCP_ADDR",
                "NEXTVAL_CLIENTS_SERVICE_PORT"
            })
    void ignoresVariablesOfTheLauncherAndOfContainerOrchestrators(String name) {
        assertThat(load(Map.of(), Map.of(name, "whatever")).id()).isEqualTo("n1");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "lisen = h:1       | unknown key 'lisen' in | ; did you mean listen?",
                "config = other    | unknown key 'config'   | valid keys: id, data, listen",
                "id = a\\nid = b   | the key 'id' appears twice in | file.properties"
            })
    void refusesABadFile(String content, String why, String more, @TempDir Path directory)
            throws IOException {
        Path file = file(directory, content.replace("\\n", "\n"));
        assertThatThrownBy(() -> load(Map.of(Setting.CONFIG, file.toString()), Map.of()))
                .isInstanceOfSatisfying(
                        StartupException.class, e -> assertThat(e.exitCode()).isEqualTo(2))
                .hasMessageContaining(why)
                .hasMessageContaining(more);
    }

    @Test
    void readsAFileAsWindowsSavesIt(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("wide.properties");
        String text = "\uFEFFdata = caf\u00e9\r\nid = n1\r\n";
        for (Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE)) {
            Files.writeString(file, text, charset);
            assertThat(ConfigFile.read(file))
                    .containsEntry(Setting.DATA, "caf\u00e9")
                    .containsEntry(Setting.ID, "n1");
        }
    }

    @Test
    void refusesAFileThatIsMissingOrNotText(@TempDir Path directory) throws IOException {
        Path missing = directory.resolve("missing");
        assertThatThrownBy(() -> load(Map.of(Setting.CONFIG, missing.toString()), Map.of()))
                .hasMessage("the configuration file " + missing + " does not exist");
        assertThatThrownBy(() -> load(Map.of(Setting.CONFIG, directory.toString()), Map.of()))
                .hasMessageContaining("cannot read the configuration file " + directory);
    }

    private static Path file(Path directory, String content) throws IOException {
        return Files.writeString(directory.resolve("file.properties"), content);
    }

    @Test
    void requiresTlsWhenACertificateIsSet() {
        SecurityConfig security =
                load(Map.of(Setting.TLS_CERT, "c.pem", Setting.TLS_KEY, "k.pem"), Map.of())
                        .security();
        assertThat(security.tls())
                .isEqualTo(
                        new TlsConfig(
                                TlsConfig.Mode.REQUIRE, Path.of("c.pem"), Path.of("k.pem"), null));
        assertThat(security.tls().mutualBetweenNodes()).isFalse();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "TLS=require                | set tls_cert and tls_key",
                "TLS_CERT=c                 | tls_key is missing",
                "TLS_KEY=k                  | tls_cert is missing",
                "TLS_CA=a                   | tls_ca requires tls_cert and tls_key",
                "TLS_CA=a INSECURE=true     | tls_ca requires tls_cert and tls_key",
                "AUTH=cert                  | set tls_cert, tls_key and tls_ca",
                "AUTH=cert TLS_CERT=c TLS_KEY=k            | set tls_cert, tls_key and tls_ca",
                "AUTH=cert TLS=off TLS_CERT=c TLS_KEY=k TLS_CA=a | set tls_cert",
                "LISTEN=0.0.0.0:7650        | anyone who can reach 0.0.0.0:7650",
                "LISTEN=[::]:7650           | --auth scram",
                "LISTEN=192.0.2.1:1         | --insecure true if this is intended",
                "LISTEN=no-such-host.invalid:1 | on a non-loopback address",
                "PEERS=n1=192.0.2.1:1,n2=192.0.2.2:1 | could act as a node of this cluster",
                "PEERS=n1=192.0.2.1:1 TLS_CERT=c TLS_KEY=k | --tls_ca",
                "AUTH=scram RAFT=0.0.0.0:7651 | anyone who can reach 0.0.0.0:7651",
                "AUTH=scram RAFT=[::]:7651 TLS_CERT=c TLS_KEY=k | --raft 127.0.0.1:7651"
            })
    void refusesUnprotectedRemoteAccessUnlessInsecureIsSet(String given, String why) {
        Map<Setting, String> options = new EnumMap<>(Setting.class);
        for (String option : given.strip().split(" ", -1)) {
            String[] parts = option.split("=", 2);
            options.put(Setting.valueOf(parts[0]), parts[1]);
        }
        assertThatThrownBy(() -> load(options, Map.of()))
                .isInstanceOfSatisfying(
                        StartupException.class, e -> assertThat(e.exitCode()).isEqualTo(2))
                .hasMessageContaining(why);
    }

    /** Without the warning, the node would appear to be protected by a password. */
    @Test
    void warnsOfAPasswordFileThatIsNotRead() {
        Logger logger = (Logger) LoggerFactory.getLogger(ConfigLoader.class);
        ListAppender<ILoggingEvent> logged = new ListAppender<>();
        logged.start();
        logger.addAppender(logged);
        try {
            Map<Setting, String> trust =
                    Map.of(Setting.SUPERUSER_PASSWORD_FILE, "f", Setting.AUTH, "trust");
            assertThat(load(trust, Map.of()).security().auth()).isEqualTo(Auth.TRUST);
            assertThat(logged.list).hasSize(1).first().asString().contains("requires auth=scram");
            load(Map.of(Setting.SUPERUSER_PASSWORD_FILE, "f", Setting.AUTH, "scram"), Map.of());
            assertThat(logged.list).hasSize(1);
        } finally {
            logger.detachAppender(logged);
        }
    }

    /** The image's settings accept clients from any address, but do not expose the Raft port. */
    @Test
    void aSingleNodeInAContainerIsOpenToClientsOnly() {
        Path file = SourceTree.DOCKER.resolve("container.properties");
        Map<String, String> environment = Map.of("NEXTVAL_CONFIG", file.toString());
        NodeConfig config = load(Map.of(), environment);
        assertThat(config.listen()).hasToString("0.0.0.0:7650");
        assertThat(config.raft()).hasToString("127.0.0.1:7651");
    }

    @Test
    void allowsRemoteAccessWithAuthenticationOrWithInsecure() {
        String open = "0.0.0.0:7650";
        Map<Setting, String> login = Map.of(Setting.LISTEN, open, Setting.AUTH, "scram");
        assertThat(load(login, Map.of()).security().auth()).isEqualTo(Auth.SCRAM);
        Map<Setting, String> meant =
                Map.of(
                        Setting.LISTEN,
                        open,
                        Setting.PEERS,
                        "n1=192.0.2.1:1,n2=192.0.2.2:1",
                        Setting.INSECURE,
                        "true");
        assertThat(load(meant, Map.of()).security().insecure()).isTrue();
        Map<Setting, String> proven =
                Map.of(
                        Setting.PEERS,
                        "n1=192.0.2.1:1,n2=192.0.2.2:1",
                        Setting.TLS_CERT,
                        "c",
                        Setting.TLS_KEY,
                        "k",
                        Setting.TLS_CA,
                        "a");
        assertThat(load(proven, Map.of()).security().tls().mutualBetweenNodes()).isTrue();
    }

    @Test
    void aPasswordFileTurnsAuthenticationOn() {
        assertThat(load(Map.of(Setting.SUPERUSER_PASSWORD_FILE, "f"), Map.of()).security().auth())
                .isEqualTo(Auth.SCRAM);
    }

    @ParameterizedTest
    @ValueSource(strings = {"%s", "\"%s\"", "'%s'"})
    void readsWordsInAnyCaseAndValuesInQuotes(String form, @TempDir Path directory)
            throws IOException {
        Path file =
                file(
                        directory,
                        "auth = %1$s\ninsecure = %1$s\nsuperuser = %1$s\n"
                                .formatted(form)
                                .formatted("SCRAM", "FALSE", "Ann Lee"));
        NodeConfig config =
                load(
                        Map.of(Setting.CONFIG, file.toString()),
                        Map.of(
                                "NEXTVAL_SLOW_CALL",
                                form.formatted("5"),
                                "NEXTVAL_TLS",
                                form.formatted("Off")));
        assertThat(config.security())
                .isEqualTo(new SecurityConfig(Auth.SCRAM, "Ann Lee", null, false, TlsConfig.OFF));
        assertThat(config.slowCallMillis()).isEqualTo(5);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "\"boss",
                "'boss\"",
                "\"",
                "\u201cboss\u201d",
                "boss # the first",
                "\"boss\" # or \"chief\""
            })
    void refusesAValueThatCouldBeReadInTwoWays(String value, @TempDir Path directory)
            throws IOException {
        Path file = file(directory, "superuser = " + value);
        assertThatThrownBy(() -> load(Map.of(Setting.CONFIG, file.toString()), Map.of()))
                .isInstanceOf(StartupException.class)
                .hasMessageContaining("bad value '" + value + "' for superuser in " + file);
    }

    @Test
    void takesANumberSignInQuotesAsText(@TempDir Path directory) throws IOException {
        Path file = file(directory, "superuser = \"boss #1\"");
        assertThat(load(Map.of(Setting.CONFIG, file.toString()), Map.of()).security().superuser())
                .isEqualTo("boss #1");
    }

    @Test
    void requiresADataDirectory() {
        assertThatThrownBy(() -> ConfigLoader.load(Map.of(), Map.of()))
                .isInstanceOfSatisfying(
                        StartupException.class, e -> assertThat(e.exitCode()).isEqualTo(2))
                .hasMessageContaining("the setting data is required");
    }

    @Test
    void onlyAnOptionCreatesAClusterInARelativeDirectory(@TempDir Path directory)
            throws IOException {
        Path relative = Path.of("").toAbsolutePath().relativize(directory);
        Map<String, String> variables = Map.of("NEXTVAL_DATA", relative.toString());
        assertThatThrownBy(() -> ConfigLoader.load(Map.of(), variables))
                .isInstanceOf(StartupException.class)
                .hasMessageContaining("NEXTVAL_DATA is a relative path")
                .hasMessageContaining(directory.toString());

        assertThat(ConfigLoader.load(Map.of(Setting.DATA, relative.toString()), Map.of()).data())
                .isEqualTo(relative);
        assertThat(ConfigLoader.load(Map.of(Setting.JOIN, "a:1"), variables).data())
                .isEqualTo(relative);
        Files.createFile(directory.resolve("node.properties"));
        assertThat(ConfigLoader.load(Map.of(), variables).data()).isEqualTo(relative);
    }
}
