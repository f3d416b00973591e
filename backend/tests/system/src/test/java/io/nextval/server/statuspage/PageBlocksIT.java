package io.nextval.server.statuspage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.server.fixtures.ThreeNodes;
import io.nextval.testkit.Sql;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The page's polls must not make a leader return the blocks of its ordered sequences. */
@Timeout(120)
@Tag("thorough")
final class PageBlocksIT {
    private static final Pattern LAST = Pattern.compile("\"last\":\"([0-9]+)\"");

    private final HttpClient http = HttpClient.newHttpClient();

    /** A poll that closed the block would never show a position past the last draw. */
    @Test
    void thePageOfEachNodeSeesTheOpenBlock(@TempDir Path directory) throws Exception {
        try (ThreeNodes nodes = new ThreeNodes(directory)) {
            Sql.execute(nodes.url(1), "CREATE SEQUENCE ids CACHE 1000 ORDER");
            for (int node = 1; node <= 3; node++) {
                String api = "http://" + nodes.node(node).httpAddress() + "/api/";
                await().atMost(Duration.ofSeconds(30))
                        .pollInterval(Duration.ofMillis(500))
                        .untilAsserted(() -> drawAndPoll(nodes.url(1), api));
            }
        }
    }

    private void drawAndPoll(String url, String api) throws Exception {
        long drawn = Long.parseLong(Sql.rows(url, "SELECT nextval('ids')").get(0));
        assertThat(get(api + "cluster")).contains("n3");
        String sequences = get(api + "sequences");
        Matcher last = LAST.matcher(sequences);

        assertThat(sequences).contains("\"contract\":\"ordered\"");
        assertThat(last.find()).as(sequences).isTrue();
        assertThat(Long.parseLong(last.group(1))).isGreaterThan(drawn);
    }

    private String get(String url) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create(url)).build();
        return http.send(request, HttpResponse.BodyHandlers.ofString()).body();
    }
}
