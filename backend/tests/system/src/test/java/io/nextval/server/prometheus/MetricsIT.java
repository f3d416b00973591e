package io.nextval.server.prometheus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.server.fixtures.ThreeNodes;
import io.nextval.testkit.Sql;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;

/** A cluster under load exports exactly the metrics that {@link Metric} and the manual list. */
@Timeout(240)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("thorough")
class MetricsIT {
    private static final int DRAWN = 30;
    private static final Pattern SAMPLE =
            Pattern.compile("(?m)^(nextval_\\w+)(?:\\{(.*)})? ([-+.\\w]+)$");
    private static final Pattern LABEL = Pattern.compile("(\\w+)=\"(?:[^\"\\\\]|\\\\.)*\"");

    private final HttpClient client = HttpClient.newHttpClient();
    private final long beginMillis = System.currentTimeMillis();
    private ThreeNodes nodes;

    @BeforeAll
    void use(@TempDir Path directory) throws Exception {
        nodes = new ThreeNodes(directory);
        // A leadership transfer resets the metrics of sequences, and can show two leaders.
        for (int group = 0; group <= 3; group++) {
            int preferred = 1 + group % 3;
            String leads = "nextval_group_leader{group=\"" + group + "\"}";
            await().atMost(Duration.ofSeconds(60)).until(() -> sum(scrape(preferred), leads) == 1);
        }
        Sql.execute(nodes.url(1), "CREATE SEQUENCE \"odd \"\"name\\\" MAXVALUE 1000");
        for (int i = 0; i < DRAWN; i++) {
            Sql.execute(nodes.url(1 + i % 3), "SELECT nextval('\"odd \"\"name\\\"')");
        }
        await().atMost(Duration.ofSeconds(60))
                .until(() -> all().contains("\nnextval_sequence_end_seconds{"));
        Sql.execute(nodes.url(1), "CREATE SEQUENCE inv WITH ACCOUNTS");
        Sql.next(nodes.url(1), "inv");
        await().atMost(Duration.ofSeconds(60))
                .until(() -> sum(all(), "nextval_sequence_oldest_open_seconds") > 0);
    }

    @AfterAll
    void close() {
        nodes.close();
    }

    private HttpResponse<InputStream> ask(int node, String... headers)
            throws IOException, InterruptedException {
        URI uri = URI.create("http://" + nodes.node(node).httpAddress() + "/metrics");
        HttpRequest.Builder request = HttpRequest.newBuilder(uri).timeout(Duration.ofSeconds(60));
        if (headers.length > 0) {
            request.headers(headers);
        }
        return client.send(request.build(), HttpResponse.BodyHandlers.ofInputStream());
    }

    private String scrape(int node) throws IOException, InterruptedException {
        return new String(ask(node).body().readAllBytes(), StandardCharsets.UTF_8);
    }

    private String all() throws IOException, InterruptedException {
        StringBuilder all = new StringBuilder();
        for (int node = 1; node <= 3; node++) {
            all.append(scrape(node));
        }
        return all.toString();
    }

    private static double sum(String text, String sample) {
        return SAMPLE.matcher(text)
                .results()
                .filter(found -> found.group().startsWith(sample))
                .mapToDouble(found -> Double.parseDouble(found.group(3)))
                .sum();
    }

    @Test
    void exportsExactlyTheDocumentedMetrics() throws IOException, InterruptedException {
        String text = all();
        Set<Metric> seen = EnumSet.noneOf(Metric.class);
        for (MatchResult sample : SAMPLE.matcher(text).results().toList()) {
            Metric metric = metric(sample.group(1));
            seen.add(metric);
            assertThat(labels(sample.group(2))).as(sample.group()).isEqualTo(metric.labels());
        }
        assertThat(EnumSet.complementOf(EnumSet.copyOf(seen)))
                .as("only with TLS, or near a memory limit")
                .containsExactly(
                        Metric.CERTIFICATE_EXPIRY_TIMESTAMP_SECONDS,
                        Metric.SEQUENCE_MEMORY_BYTES,
                        Metric.SEQUENCE_CAPACITY_DAYS_LEFT);
        for (Metric metric : seen) {
            String type = metric.type() == Metric.Type.INFO ? "gauge" : metric.type().name();
            assertThat(text)
                    .contains("# HELP " + metric.exposedName() + " ")
                    .contains(
                            "# TYPE "
                                    + metric.exposedName()
                                    + " "
                                    + type.toLowerCase(Locale.ROOT)
                                    + "\n");
        }
        assertThat(text).contains("\njvm_memory_used_bytes{", "\nprocess_cpu_seconds_total ");
    }

    private static Metric metric(String sample) {
        return Arrays.stream(Metric.values())
                .filter(
                        m ->
                                m.type() == Metric.Type.HISTOGRAM
                                        ? sample.matches(m.exposedName() + "_(bucket|sum|count)")
                                        : sample.equals(m.exposedName()))
                .findFirst()
                .orElseThrow(() -> new AssertionError(sample + " is not listed"));
    }

    private static List<String> labels(String text) {
        return text == null
                ? List.of()
                : LABEL.matcher(text)
                        .results()
                        .map(label -> label.group(1))
                        .filter(name -> !name.equals("le"))
                        .toList();
    }

    @Test
    void countsWhatWasDone() throws IOException, InterruptedException {
        String text = all();
        assertThat(sum(text, "nextval_numbers_total")).isEqualTo(DRAWN + 1);
        assertThat(sum(text, "nextval_calls_total{kind=\"next\",outcome=\"ok\"}"))
                .isEqualTo(DRAWN + 1);
        assertThat(sum(text, "nextval_sequence_open_numbers")).isEqualTo(1);
        assertThat(sum(text, "nextval_sequence_oldest_open_seconds"))
                .isLessThanOrEqualTo((System.currentTimeMillis() - beginMillis) / 1000.0);
        assertThat(sum(text, "nextval_call_duration_seconds_count{kind=\"next\"}"))
                .isGreaterThanOrEqualTo(DRAWN);
        assertThat(sum(text, "nextval_group_leader")).as("leaders of 4 groups").isEqualTo(4);
        assertThat(sum(text, "nextval_member_up")).as("their followers").isEqualTo(8);
        assertThat(sum(text, "nextval_fsync_duration_seconds_count")).isPositive();
        assertThat(sum(text, "nextval_fsync_duration_seconds_sum")).isPositive();
        assertThat(sum(text, "nextval_sequences")).as("two, on three nodes").isEqualTo(6);
        assertThat(text)
                .contains(
                        "nextval_sequence_used_ratio{schema=\"public\",sequence=\"odd"
                                + " \\\"name\\\\\"} 0.03");
    }

    @Test
    void answersInTheFormatThatIsAskedFor() throws IOException, InterruptedException {
        HttpResponse<InputStream> answer =
                ask(
                        1,
                        "Accept",
                        "application/openmetrics-text;version=1.0.0,text/plain;version=0.0.4;q=0.3",
                        "Accept-Encoding",
                        "gzip");
        assertThat(answer.headers().firstValue("content-type").orElseThrow())
                .startsWith("application/openmetrics-text; version=1.0.0");
        try (InputStream text = new GZIPInputStream(answer.body())) {
            assertThat(new String(text.readAllBytes(), StandardCharsets.UTF_8))
                    .contains("# TYPE nextval_node info\n")
                    .endsWith("# EOF\n");
        }
        assertThat(ask(1).headers().firstValue("content-type").orElseThrow())
                .startsWith("text/plain; version=0.0.4");
    }

    @Test
    void hasNoSampleTwice() throws IOException, InterruptedException {
        String text = new String(ask(2).body().readAllBytes(), StandardCharsets.UTF_8);
        List<String> names =
                SAMPLE.matcher(text)
                        .results()
                        .map(found -> found.group(1) + found.group(2))
                        .toList();
        assertThat(names).doesNotHaveDuplicates();
    }

    @Test
    void answersInTextAScraperThatPrefersProtobuf() throws IOException, InterruptedException {
        String protobuf =
                "application/vnd.google.protobuf;proto=io.prometheus.client.MetricFamily;encoding=delimited;q=0.6";
        assertThat(ask(1, "Accept", protobuf).headers().firstValue("content-type").orElseThrow())
                .startsWith("text/plain; version=0.0.4");
        assertThat(
                        ask(
                                        1,
                                        "Accept",
                                        protobuf
                                                + ",application/openmetrics-text;version=1.0.0;q=0.5")
                                .headers()
                                .firstValue("content-type")
                                .orElseThrow())
                .startsWith("application/openmetrics-text");
    }
}
