package io.nextval.server.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.config.ConfigLoader;
import io.nextval.server.config.HostPort;
import io.nextval.server.config.NodeConfig;
import io.nextval.server.config.TlsConfig;
import io.nextval.server.security.tls.ServerTls;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.yaml.snakeyaml.Yaml;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The settings in backend/distribution/docker's manifests and Compose files are valid for a node.
 */
@Timeout(30)
final class ManifestTest {
    private static final String DOMAIN = ".nextval-nodes.default.svc.cluster.local";

    private static Manifest spec(String kind, String name) throws IOException {
        return spec("kubernetes.yaml", kind, name);
    }

    static Manifest spec(String file, String kind, String name) throws IOException {
        for (Object each : new Yaml().loadAll(Files.readString(Pod.DOCKER.resolve(file)))) {
            Manifest object = new Manifest(each);
            if (object.text("kind").equals(kind) && object.text("metadata.name").equals(name)) {
                return object.at("spec");
            }
        }
        throw new AssertionError("there is no " + kind + " " + name);
    }

    private static NodeConfig config(Manifest set, String pod) {
        Map<String, String> variables = set.at("template").variables(pod);
        variables.put("NEXTVAL_CONFIG", Pod.DOCKER.resolve("container.properties").toString());
        return ConfigLoader.load(Map.of(), variables);
    }

    @Test
    void eachPodJoinsTheOthersAndCreatesNoCluster() throws IOException {
        Manifest set = spec("StatefulSet", "nextval");
        int replicas = Integer.parseInt(set.text("replicas"));
        for (int i = 0; i < replicas; i++) {
            String pod = "nextval-" + i;
            NodeConfig config = config(set, pod);
            assertThat(config.id()).isEqualTo(pod);
            assertThat(config.raft()).isEqualTo(new HostPort(pod + DOMAIN, 7651));
            assertThat(config.advertised()).hasToString(pod + DOMAIN);
            assertThat(config.peers()).isEmpty();
            assertThat(config.join()).hasSize(replicas).contains(config.raft());
        }
    }

    @ParameterizedTest
    @CsvSource({"'', /join", "1, /join", "soon, /join", "99999999999, peers/"})
    void onlyAnUnexpiredPermissionReplacesJoinWithPeers(String until, String expected)
            throws Exception {
        List<String> command =
                spec("StatefulSet", "nextval").at("template").command().stream()
                        .map(
                                word ->
                                        word.replace(
                                                "/opt/nextval/bin/nextval server",
                                                "echo $NEXTVAL_PEERS/$NEXTVAL_JOIN"))
                        .toList();
        ProcessBuilder container = new ProcessBuilder(command);
        container
                .environment()
                .putAll(
                        Map.of(
                                "CREATE_UNTIL",
                                until,
                                "CREATE_PEERS",
                                "peers",
                                "NEXTVAL_JOIN",
                                "join"));
        assertThat(container.start().getInputStream()).hasContent(expected);
    }

    @Test
    void theServiceOffersJdbcPostgresAndHttp() throws IOException {
        Manifest set = spec("StatefulSet", "nextval");
        NodeConfig config = config(set, "nextval-0");
        Manifest service = spec("Service", "nextval");
        String postgres = service.named("ports", "postgres").text("targetPort");

        assertThat(config.listen())
                .hasToString("0.0.0.0:" + service.named("ports", "clients").text("port"));
        assertThat(config.http())
                .hasToString("0.0.0.0:" + service.named("ports", "http").text("port"));
        assertThat(config.postgres())
                .hasToString(
                        "0.0.0.0:"
                                + set.at("template")
                                        .at(Manifest.CONTAINER)
                                        .named("ports", postgres)
                                        .text("containerPort"));
    }

    @ParameterizedTest
    @CsvSource({"compose.yaml, , n1 n2 n3", "compose-laptop.yaml, nextval-laptop, node"})
    void composeOffersTheSamePortsAndKeepsTheNamesOfItsVolumes(
            String file, String project, String nodes) throws IOException {
        Manifest compose =
                new Manifest(new Yaml().load(Files.readString(Pod.DOCKER.resolve(file))));
        assertThat(((Map<?, ?>) compose.content()).get("name")).isEqualTo(project);
        for (String name : nodes.split(" ", -1)) {
            Manifest node = compose.at("services." + name);
            assertThat(node.text("volumes.0")).startsWith(name + ":");
            assertThat(node.text("environment.NEXTVAL_POSTGRES")).isEqualTo("0.0.0.0:5432");
            assertThat(node.list("ports"))
                    .map(port -> port.content().toString().replaceFirst("\\$\\{.*}:", ""))
                    .containsExactly("127.0.0.1:7650", "127.0.0.1:7652", "127.0.0.1:5432");
        }
    }

    private static Manifest service(String file, String name) throws IOException {
        return new Manifest(new Yaml().load(Files.readString(Pod.DOCKER.resolve(file))))
                .at("services." + name);
    }

    @Test
    void composeAdmitsOnlyNodesWithItsPrivateCertificate(@TempDir Path volume) throws Exception {
        Map<String, String> variables = new HashMap<>();
        variables.put("NEXTVAL_CONFIG", Pod.DOCKER.resolve("container.properties").toString());
        ((Map<?, ?>) service("compose.yaml", "n2").at("environment").content())
                .forEach(
                        (name, value) ->
                                variables.put(
                                        name.toString(),
                                        value.toString()
                                                .replace("/etc/nextval", volume.toString())));
        NodeConfig config = ConfigLoader.load(Map.of(), variables);
        assertThat(config.security().tls().mutualBetweenNodes()).isTrue();
        assertThat(config.security().tls().mode()).isEqualTo(TlsConfig.Mode.OFF);

        ProcessBuilder credentials =
                new ProcessBuilder(
                                service("compose.yaml", "credentials").list("command").stream()
                                        .map(word -> word.content().toString())
                                        .toList())
                        .directory(volume.toFile());
        assertThat(credentials.start().waitFor()).isZero();
        ServerTls.of(config).close();
        for (String secret : List.of("password", "node.key")) {
            Path file = volume.resolve(secret);
            String first = Files.readString(file);
            assertThat(Files.getPosixFilePermissions(file))
                    .isEqualTo(PosixFilePermissions.fromString("rw-------"));
            assertThat(credentials.start().waitFor()).isZero();
            assertThat(file).hasContent(first);
        }
    }

    @Test
    void theNumberingsPortWithoutALoginStaysInItsContainer() throws IOException {
        assertThat(service("compose-number.yaml", "number").text("command"))
                .contains("--http=${NUMBER_HTTP:-127.0.0.1:7653}");
    }

    @Test
    void theNamesOfTheNodesAreThoseOfTheirService() throws IOException {
        Manifest set = spec("StatefulSet", "nextval");
        String service = set.text("serviceName");
        assertThat(DOMAIN).startsWith("." + service + ".");
        assertThat(spec("Service", service).text("clusterIP")).isEqualTo("None");
        Manifest labels = set.at("template.metadata.labels");
        for (String each : List.of("nextval", service)) {
            assertThat(spec("Service", each).at("selector")).isEqualTo(labels);
        }
        assertThat(spec("PodDisruptionBudget", "nextval").at("selector.matchLabels"))
                .isEqualTo(labels);
    }

    @Test
    void onlyTheDisruptionBudgetLetsAnUpdateStopAPod() throws IOException {
        Manifest set = spec("StatefulSet", "nextval");
        assertThat(set.text("podManagementPolicy")).isEqualTo("Parallel");
        assertThat(set.text("updateStrategy.type")).isEqualTo("OnDelete");
        assertThat(spec("PodDisruptionBudget", "nextval").text("maxUnavailable")).isEqualTo("1");
    }

    @Test
    void noTwoNodesShareAMachine() throws IOException {
        Manifest template = spec("StatefulSet", "nextval").at("template");
        Manifest rule =
                template.at(
                        "spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution.0");
        assertThat(rule.text("topologyKey")).isEqualTo("kubernetes.io/hostname");
        assertThat(rule.at("labelSelector.matchLabels")).isEqualTo(template.at("metadata.labels"));
    }

    @Test
    void theDataIsOnTheVolume() throws IOException {
        Manifest set = spec("StatefulSet", "nextval");
        String volume = set.text("volumeClaimTemplates.0.metadata.name");
        Manifest mount = set.at("template").at(Manifest.CONTAINER).named("volumeMounts", volume);
        assertThat(config(set, "nextval-0").data()).startsWithRaw(Path.of(mount.text("mountPath")));
    }

    @Test
    void theBackupJobIsNoNodeAndKeepsItsDumps() throws IOException {
        Manifest node = spec("StatefulSet", "nextval").at("template");
        Manifest cron = spec("kubernetes-backup.yaml", "CronJob", "nextval-backup");
        Manifest job = cron.at("jobTemplate.spec.template");
        Manifest container = job.at(Manifest.CONTAINER);
        Manifest secret = job.named("spec.volumes", "secret").at("secret");
        String claim = job.named("spec.volumes", "dumps").text("persistentVolumeClaim.claimName");

        assertThat(cron.text("concurrencyPolicy")).isEqualTo("Forbid");
        assertThat(job.text("metadata.labels.app")).isNotEqualTo(node.text("metadata.labels.app"));
        assertThat(container.text("image")).isEqualTo(node.at(Manifest.CONTAINER).text("image"));
        assertThat(container.text("command.1"))
                .isEqualTo(container.named("volumeMounts", "dumps").text("mountPath"));
        assertThat(spec("kubernetes-backup.yaml", "PersistentVolumeClaim", claim).has("resources"))
                .isTrue();
        assertThat(secret.text("secretName"))
                .isEqualTo(node.named("spec.volumes", "secret").text("secret.secretName"));
        assertThat(secret.list("items").stream().map(item -> item.text("key")))
                .containsExactly("password", "ca.crt");
    }
}
