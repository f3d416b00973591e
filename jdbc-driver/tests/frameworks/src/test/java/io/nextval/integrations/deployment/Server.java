package io.nextval.integrations.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.testkit.Distribution;
import io.nextval.testkit.Reserves;
import io.nextval.testkit.TestCluster;

import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;

/** A running application server, whose applications store rows on request. */
final class Server implements AutoCloseable {
    static final String PAGE = "develop/application-servers.md";

    private static final Duration PATIENCE = Duration.ofSeconds(45);

    private final Process process;
    private final Path log;
    private final int port;

    /** Starts a server's script in its home, and waits for a line of its log. */
    Server(Path home, int port, String ready, String... command) throws IOException {
        this.port = port;
        this.log = home.resolve("test.log");
        this.process =
                in(home, command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
        try {
            await().atMost(PATIENCE)
                    .failFast(() -> assertThat(process.isAlive()).as(log()).isTrue())
                    .untilAsserted(() -> assertThat(log()).contains(ready));
        } catch (RuntimeException | AssertionError e) {
            close();
            throw e;
        }
    }

    /** Runs the shell commands of the manual that contain the text. */
    static void install(Path home, String text) throws IOException, InterruptedException {
        Programs.run(in(home, "sh", "-ec", Programs.block(PAGE, text)));
    }

    private static ProcessBuilder in(Path home, String... command) {
        ProcessBuilder builder = new ProcessBuilder(command).directory(home.toFile());
        Map<String, String> variables = builder.environment();
        String java = System.getProperty("java.home");
        variables.put("NEXTVAL_HOME", Distribution.find().directory().toString());
        variables.put("CATALINA_HOME", home.toString());
        variables.put("JBOSS_HOME", home.toString());
        variables.put("JAVA_HOME", java);
        variables.put("JAVA_OPTS", "-Xmx600m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC");
        variables.put("PATH", java + "/bin" + File.pathSeparator + variables.get("PATH"));
        return builder;
    }

    /** Has an application flush rows in one transaction, which ends with commit or rollback. */
    void store(String application, String entity, int rows, String end)
            throws IOException, InterruptedException {
        HttpResponse<String> response = request(application, entity, rows, end);
        assertThat(response.statusCode()).as("%s%n%s", response.body(), log()).isEqualTo(200);
    }

    HttpResponse<String> request(String application, String entity, int rows, String end)
            throws IOException, InterruptedException {
        String uri =
                "http://127.0.0.1:%d/%s/store?entity=%s&rows=%d&end=%s"
                        .formatted(port, application, entity, rows, end);
        return HttpClient.newHttpClient()
                .send(
                        HttpRequest.newBuilder(URI.create(uri)).build(),
                        HttpResponse.BodyHandlers.ofString());
    }

    void assertRollsBack(Shop shop) throws Exception {
        store("shop", "Parcel", 3, "commit");
        store("shop", "Parcel", 3, "rollback");
        assertThat(shop.ids("parcel")).hasSize(3).allMatch(id -> id > Shop.FIRST_GLOBAL);
    }

    /** Fills the reserve, kills the cluster, and stores ten times as much as Hibernate holds. */
    void assertOutlastsAnOutage(Shop shop, TestCluster cluster) throws Exception {
        // Both callables count from the first global id, and the margin covers rolled-back rows.
        Callable<Long> use =
                () -> {
                    store("shop", "Parcel", 500, "commit");
                    return (long) shop.ids("parcel").size();
                };
        await("the reserve").atMost(PATIENCE).until(Reserves.hold(1_000, use, shop::drawn));
        int before = shop.ids("parcel").size();
        cluster.killAll();

        store("shop", "Parcel", 500, "commit");

        assertThat(shop.ids("parcel")).hasSize(before + 500).allMatch(id -> id > Shop.FIRST_GLOBAL);
    }

    /** During an outage, stores more rows than any reserve has ids. */
    void assertFailsBeforeThePoolTimesOut() throws IOException, InterruptedException {
        long start = System.nanoTime();
        assertThat(request("shop", "Parcel", 200_000, "commit").statusCode()).isEqualTo(500);
        assertThat(Duration.ofNanos(System.nanoTime() - start)).isLessThan(Duration.ofSeconds(30));
    }

    List<String> warningsOfMissingChecks() throws IOException {
        return log().lines().filter(line -> line.contains(Programs.UNCHECKED)).toList();
    }

    String log() throws IOException {
        return Files.readString(log);
    }

    @Override
    public void close() {
        List<ProcessHandle> children = process.descendants().toList();
        children.forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly().onExit().join();
    }
}
