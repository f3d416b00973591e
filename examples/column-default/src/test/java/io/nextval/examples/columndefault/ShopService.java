package io.nextval.examples.columndefault;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.nextval.testkit.FreePorts;
import io.nextval.testkit.SourceTree;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Runs {@code shop.js}, and sends it writes and reads at a steady rate, whatever it answers. */
final class ShopService implements AutoCloseable {
    static final int WRITES_PER_SECOND = 10;

    record Answer(boolean write, boolean served, String body, Duration took) {}

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final List<CompletableFuture<Answer>> requests = new CopyOnWriteArrayList<>();
    private final int port = FreePorts.next();
    private final Process process;

    ShopService(Database database) throws IOException {
        String modules = System.getProperty("nextval.node.modules", "");
        assumeTrue(!modules.isEmpty(), "no node-postgres in -Dnextval.node.modules");
        String script = SourceTree.ROOT + "/examples/column-default/src/test/resources/shop.js";
        ProcessBuilder node = new ProcessBuilder("node", script, "" + port, database.uri());
        node.environment().put("NODE_PATH", modules);
        process = node.redirectError(ProcessBuilder.Redirect.INHERIT).start();
        await().atMost(Duration.ofSeconds(30)).until(() -> send(false).join().served());
        var unused =
                timer.scheduleAtFixedRate(
                        () -> requests.addAll(List.of(send(true), send(false))),
                        0,
                        1000 / WRITES_PER_SECOND,
                        TimeUnit.MILLISECONDS);
    }

    private CompletableFuture<Answer> send(boolean write) {
        long began = System.nanoTime();
        HttpRequest request =
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port))
                        .method(write ? "POST" : "GET", HttpRequest.BodyPublishers.noBody())
                        .timeout(Duration.ofSeconds(30))
                        .build();
        return http.sendAsync(request, HttpResponse.BodyHandlers.ofString())
                .handle(
                        (response, failure) ->
                                new Answer(
                                        write,
                                        failure == null && response.statusCode() == 200,
                                        failure == null ? response.body() : failure.toString(),
                                        Duration.ofNanos(System.nanoTime() - began)));
    }

    /** Returns how many requests have been sent, as a position for {@link #answers}. */
    int sent() {
        return requests.size();
    }

    /** Waits for the answers to the requests of a period that starts at a position. */
    List<Answer> answers(int from, Duration period) {
        int to = from + (int) period.toSeconds() * 2 * WRITES_PER_SECOND;
        await().atMost(period.plusSeconds(30)).until(() -> sent() >= to);
        return answers(from, to);
    }

    List<Answer> answers(int from, int to) {
        return List.copyOf(requests).subList(from, to).stream()
                .map(CompletableFuture::join)
                .toList();
    }

    @Override
    public void close() {
        timer.shutdownNow();
        process.destroyForcibly().onExit().join();
    }
}
