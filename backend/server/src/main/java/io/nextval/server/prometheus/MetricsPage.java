package io.nextval.server.prometheus;

import io.nextval.server.cluster.ClusterView;
import io.nextval.server.endpoint.http.AuthorizedRequest;
import io.nextval.server.endpoint.http.HttpReply;
import io.nextval.server.instruments.Meters;
import io.nextval.server.query.run.Actor;
import io.nextval.server.security.auth.SessionUser;
import io.nextval.server.threads.DaemonThreads;
import io.prometheus.metrics.expositionformats.ExpositionFormatWriter;
import io.prometheus.metrics.expositionformats.ExpositionFormats;
import io.prometheus.metrics.instrumentation.jvm.JvmMetrics;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;

import org.jspecify.annotations.Nullable;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;

/**
 * Serves {@code /metrics} in OpenMetrics or the Prometheus text format, as the client requests.
 * Called on the HTTP port's event loop; builds the reply on a thread that exists only while there
 * are scrapes. The node opens and closes it.
 */
public final class MetricsPage implements AutoCloseable {
    /** The JVM's metrics, shared by all nodes in it. Initialized at the first scrape. */
    private static final class Jvm {
        static final PrometheusRegistry REGISTRY = new PrometheusRegistry();

        static {
            JvmMetrics.builder().register(REGISTRY);
        }

        private Jvm() {}
    }

    private final ClusterView view;
    private final MetricsCollector metricsCollector;

    /** The queue is bounded by the port's connections, each of which awaits one reply. */
    private final ThreadPoolExecutor thread =
            new ThreadPoolExecutor(
                    1,
                    1,
                    1,
                    TimeUnit.SECONDS,
                    new LinkedBlockingQueue<>(),
                    DaemonThreads.named("metrics"));

    /**
     * @param clusterId the id of the node's cluster
     * @param connections returns the count of client connections
     * @param certificateEnds returns the Unix time at which the node's first certificate expires,
     *     or 0 without TLS
     */
    public MetricsPage(
            ClusterView view,
            @Nullable UUID clusterId,
            Meters meters,
            IntSupplier connections,
            LongSupplier certificateEnds) {
        this.view = view;
        this.metricsCollector =
                new MetricsCollector(
                        view, String.valueOf(clusterId), meters, connections, certificateEnds);
        thread.allowCoreThreadTimeOut(true);
    }

    /** Answers one request. */
    public CompletableFuture<HttpReply> answer(AuthorizedRequest request) {
        return CompletableFuture.supplyAsync(() -> write(request), thread);
    }

    private HttpReply write(AuthorizedRequest request) {
        List<MetricSnapshot> all =
                new ArrayList<>(metricsCollector.collect(actor(request.user())).snapshots());
        Jvm.REGISTRY.scrape().forEach(all::add);
        ExpositionFormatWriter writer =
                ExpositionFormats.init().findWriter(withoutProtobuf(request.header("accept")));
        boolean gzip = request.header("accept-encoding").contains("gzip");
        ByteArrayOutputStream body = new ByteArrayOutputStream(1 << 16);
        try (OutputStream out = gzip ? new GZIPOutputStream(body) : body) {
            writer.write(out, new MetricSnapshots(all));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write the metrics to a buffer", e);
        }
        return new HttpReply(
                200,
                writer.getContentType(),
                body.toByteArray(),
                gzip ? Map.of("content-encoding", "gzip") : Map.of());
    }

    /** The library would choose protobuf, for which the distribution has no classes. */
    private static String withoutProtobuf(String accept) {
        return Stream.of(accept.split(",", -1))
                .filter(range -> !range.contains("protobuf"))
                .collect(Collectors.joining(","));
    }

    /** A user who has just been dropped has no privileges of their own. */
    private Actor actor(SessionUser user) {
        if (!user.loggedIn()) {
            return Actor.ANYBODY;
        }
        return Actor.of(user.userId(), view.user(user.userId()));
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
