package io.nextval.server.endpoint.http.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import static java.util.Objects.requireNonNull;

import io.nextval.authority.TestAuthority;
import io.nextval.authority.TestAuthority.Issued;
import io.nextval.server.config.Auth;
import io.nextval.server.config.HostPort;
import io.nextval.server.config.NodeConfig;
import io.nextval.server.config.SecurityConfig;
import io.nextval.server.config.TlsConfig;
import io.nextval.server.node.Node;
import io.nextval.testkit.SourceTree;
import io.nextval.testkit.Sql;
import io.nextval.timeouts.Timeouts;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.yaml.snakeyaml.Yaml;

import java.io.File;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs the examples of docs/reference/http.md and docs/develop/http.md verbatim, except for the
 * host name.
 */
@Timeout(240)
final class DocumentedHttpIT {
    private static final Path DOCS = SourceTree.DOCS;
    private static final HostPort ANY = new HostPort("127.0.0.1", 0);
    private static final String HOST = "http://host:7652";

    /** A key that survives only if the example encodes it. */
    private static final String COMMIT = "1.4.0+77 job#1&x";

    @TempDir Path directory;
    private final Map<String, String> variables = new HashMap<>();
    private String node = "";

    /** The first code block of this language after the heading. */
    private String block(String heading, String language) throws IOException {
        String page =
                Files.readString(DOCS.resolve("reference/http.md"))
                        + Files.readString(DOCS.resolve("develop/http.md"));
        Matcher block =
                Pattern.compile("```" + language + "\n(.*?)```", Pattern.DOTALL).matcher(page);
        assertThat(block.find(page.indexOf("# " + heading + "\n"))).as(heading).isTrue();
        return block.group(1).replace(HOST, node);
    }

    private String run(String... command) throws Exception {
        Path errors = directory.resolve("errors");
        ProcessBuilder builder =
                new ProcessBuilder(command)
                        .directory(directory.toFile())
                        .redirectError(errors.toFile());
        builder.environment()
                .putAll(
                        Map.of(
                                "COMMIT", COMMIT,
                                "GITHUB_SHA", COMMIT,
                                "GITHUB_RUN_ID", COMMIT,
                                "CI_COMMIT_SHA", COMMIT,
                                "GITHUB_ENV", directory.resolve("env").toString()));
        builder.environment().putAll(variables);
        Process process = builder.start();
        try {
            process.getOutputStream().close();
            String output =
                    new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertThat(process.waitFor(Timeouts.seconds(60), TimeUnit.SECONDS)).isTrue();
            assertThat(process.exitValue()).as(Files.readString(errors)).isZero();
            return output;
        } finally {
            process.destroyForcibly();
        }
    }

    private static boolean isHere(String program) {
        return Stream.of(System.getenv("PATH").split(File.pathSeparator))
                .anyMatch(place -> Files.isExecutable(Path.of(place, program)));
    }

    private Node start() {
        return Node.start(
                new NodeConfig("n1", directory.resolve("n1"), ANY, null, ANY, ANY, Map.of()));
    }

    private void awaitReady(Node started) throws InterruptedException {
        assertThat(started.awaitReady(Duration.ofSeconds(90))).isTrue();
        node = "http://" + started.httpAddress();
    }

    @Test
    void theExamplesDrawNumbers() throws Exception {
        try (Node started = start()) {
            awaitReady(started);

            List<String> commands = block("HTTP API", "sh").lines().toList();
            assertThat(run("bash", "-ec", commands.get(0))).contains("\"public.builds\"");
            assertThat(run("bash", "-ec", commands.get(1))).isEqualTo("1\n");

            assertThat(run("bash", "-ec", block("Idempotency keys", "sh"))).isEqualTo("1\n");

            variables.put("NEXTVAL", node);
            assertBuildNumbers(1, 2);
            assertBuildNumbers(1, 2);
            assertBuildNumbers(2, 4);

            run("curl", "-fsS", "-X", "PUT", node + "/v1/sequences/orders");
            assertThat(run("python3", "-c", block("Python", "python"))).isEqualTo("1\n");

            assertThat(run("bash", "-ec", block("Draw a formatted number", "sh")))
                    .endsWith("\nINV/25-26/000001\n");
            assertThat(run("bash", "-ec", block("Preview a formatted number", "sh")))
                    .isEqualTo("INV/25-26/000002\n");
            String url = "jdbc:nextval://" + started.clientAddress();
            Sql.execute(
                    url,
                    "CREATE SEQUENCE receipts START 7 WITH ACCOUNTS WITH SERIES FORMAT 'R-{N:4}'");
            Sql.execute(url, "SELECT nextcode('receipts', series => 'acme', key => 'order 7')");
            Sql.execute(url, "SELECT nextcode('receipts', series => 'acme')");
            assertThat(run("bash", "-ec", block("Settle or void a number", "sh")))
                    .isEqualTo("1\n1\n");
        }
    }

    /**
     * Runs both CI examples for one commit, and expects this number and the next. Their secrets and
     * variables are those of {@link #variables}.
     *
     * @param attempt 1 for the first run, 2 for a rerun
     */
    private void assertBuildNumbers(int attempt, long number) throws Exception {
        variables.put("GITHUB_RUN_ATTEMPT", Integer.toString(attempt));
        variables.put("CI_JOB_ID", Integer.toString(4710 + attempt));
        Files.writeString(directory.resolve("build-number.sh"), block("Build numbers in CI", "sh"));
        Files.deleteIfExists(directory.resolve("env"));
        List<Map<String, Object>> steps = new Yaml().load(block("GitHub Actions", "yaml"));
        run("bash", "-ec", (String) requireNonNull(steps.get(0).get("run")));
        assertThat(directory.resolve("env")).hasContent("BUILD=" + number);

        Map<String, Map<String, List<String>>> jobs = new Yaml().load(block("GitLab", "yaml"));
        String script = requireNonNull(requireNonNull(jobs.get("build")).get("script")).get(0);
        assertThat(run("bash", "-ec", script + "\necho $BUILD")).isEqualTo((number + 1) + "\n");
    }

    @Test
    void aSequenceKeepsItsKeysForThePeriodOfItsCreation() throws Exception {
        try (Node started = start()) {
            awaitReady(started);
            String create = block("Draw numbers over HTTP", "sh").lines().findFirst().orElseThrow();
            String kept = "\"keep_keys\":\"36600 days\"";
            assertThat(run("bash", "-ec", create)).contains(kept);
            assertThat(run("bash", "-ec", create)).as("repeated").contains(kept);
            assertThat(run("curl", "-fsS", node + "/v1/sequences")).contains(kept);
            assertThat(
                            Sql.rows(
                                    "jdbc:nextval://" + started.clientAddress(),
                                    "SELECT keep_keys FROM nextval.sequences"))
                    .containsExactly("36600 days");

            assertThat(put("builds", "100 years")).contains(kept);
            assertThat(put("builds", "400 days")).contains("409", "keep_keys 36600 days");
            assertThat(put("other", "soon")).contains("400", "invalid duration");
            assertThat(put("other", "400 days")).contains("\"keep_keys\":\"400 days\"");
            assertThat(put("usual", "30 days")).doesNotContain("keep_keys");
        }
    }

    private String put(String sequence, String keepKeys) throws Exception {
        String url = node + "/v1/sequences/" + sequence;
        return run("curl", "-sS", "-X", "PUT", "--data-urlencode", "keep_keys=" + keepKeys, url);
    }

    @Test
    @Tag("thorough")
    @Tag("nightly")
    void theCiExamplesWorkOnASecuredClusterWithANodeDown() throws Exception {
        TestAuthority authority = new TestAuthority(directory, "ca");
        Issued own = authority.issue("node", "IP:127.0.0.1");
        String password = "a \"b\" $c:d";
        SecurityConfig security =
                new SecurityConfig(
                        Auth.SCRAM,
                        "boss",
                        Files.writeString(directory.resolve("password"), password),
                        false,
                        new TlsConfig(TlsConfig.Mode.REQUIRE, own.cert(), own.key(), null));
        List<Node> nodes = new ArrayList<>();
        try {
            for (String id : List.of("n1", "n2", "n3")) {
                NodeConfig config =
                        new NodeConfig(id, directory.resolve(id), ANY, null, ANY, ANY, Map.of())
                                .joining(nodes.stream().map(Node::raftAddress).toList());
                Node started = Node.start(config.with(security));
                nodes.add(started);
                awaitReady(started);
            }
            String url =
                    "jdbc:nextval://"
                            + nodes.get(1).clientAddress()
                            + "/?tls=require&user=boss&password="
                            + URLEncoder.encode(password, StandardCharsets.UTF_8)
                                    .replace("+", "%20");
            String voters = "SELECT count(*) FROM nextval.members WHERE role <> 'learner'";
            await().atMost(Duration.ofSeconds(90))
                    .until(() -> Sql.rows(url, voters).equals(List.of("6")));
            Sql.execute(url, block("Build numbers in CI", "sql").replace("secret", password));
            variables.put(
                    "NEXTVAL",
                    nodes.stream()
                            .map(each -> "https://" + each.httpAddress())
                            .collect(Collectors.joining(" ")));
            variables.put("CLUSTER_LOGIN", "ci:" + password);
            variables.put("CLUSTER_CA", Files.readString(authority.cert()));
            assertBuildNumbers(1, 1);

            nodes.get(0).close();
            assertBuildNumbers(1, 1);
            assertThat(run("sh", "build-number.sh", "another job")).isEqualTo("3\n");

            variables.put("CLUSTER_LOGIN", "ci:wrong");
            assertThat(run("sh", "-c", "sh build-number.sh x 2>&1; echo exit $?"))
                    .containsOnlyOnce("\"status\":401")
                    .endsWith("exit 1\n");
        } finally {
            nodes.forEach(Node::close);
        }
    }

    @Test
    @Tag("thorough")
    void theExampleInGoDrawsANumber() throws Exception {
        assumeTrue(isHere("go"), "go is not installed");
        try (Node started = start()) {
            awaitReady(started);
            run("curl", "-fsS", "-X", "PUT", node + "/v1/sequences/orders");
            Path program = Files.writeString(directory.resolve("main.go"), block("Go", "go"));
            assertThat(run("go", "run", program.toString())).isEqualTo("1\n");
        }
    }
}
