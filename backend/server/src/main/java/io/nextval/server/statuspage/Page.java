package io.nextval.server.statuspage;

import io.nextval.server.cluster.ClusterView;
import io.nextval.server.config.ServerLimits;
import io.nextval.server.config.TimingProfile;
import io.nextval.server.endpoint.http.AuthorizedRequest;
import io.nextval.server.endpoint.http.HttpHandler;
import io.nextval.server.endpoint.http.HttpPort;
import io.nextval.server.endpoint.http.HttpReply;
import io.nextval.server.instruments.Events;
import io.nextval.server.query.run.Actor;
import io.nextval.server.security.auth.SessionUser;
import io.nextval.server.state.view.SequenceInfo;
import io.nextval.server.status.ClusterStatusCollector;
import io.nextval.server.statuspage.SequenceIndex.Row;
import io.nextval.server.statuspage.SequenceIndex.Sequences;
import io.nextval.server.threads.DaemonThreads;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * A node's web page, served on its HTTP port. Slow work runs on a dedicated thread, so that it
 * delays neither health checks nor draws. The node opens and closes it.
 */
public final class Page implements AutoCloseable {
    private static final Sequences NONE = new Sequences(List.of(), List.of());

    /** Delays the warm-up until the node has started and its clients have reconnected. */
    private static final long WARM_UP_SECONDS = 10;

    private final ClusterView view;
    private final ClusterStatusCollector clusterStatus;
    private final SequenceIndex sequences;

    /** The queue is bounded by {@link ServerLimits#HTTP_PAGES}: one task per request. */
    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("page"));

    /** Registers the data endpoints; {@link #showFiles} has already registered the static files. */
    public Page(
            HttpPort http, ClusterView view, ClusterStatusCollector clusterStatus, Events events) {
        this.view = view;
        this.clusterStatus = clusterStatus;
        this.sequences = new SequenceIndex(view, thread);
        EventWatch.begin(view, events, thread);
        http.addPage("/api/cluster", this::cluster);
        http.addPage("/api/sequences", this::sequences);
        AccountData accounts = new AccountData(view);
        http.addConfidentialPage("/api/counters", page(CounterData::of));
        http.addConfidentialPage("/api/find", page(accounts::find));
        http.addConfidentialPage(
                "/api/numbers",
                page(
                        (rows, request, actor) ->
                                CounterData.ofSequence(
                                        rows,
                                        request,
                                        actor,
                                        list -> accounts.withoutDocument(list, request))));
        http.addDownload(
                "/api/report",
                page(
                        (rows, request, actor) ->
                                CounterData.ofSequence(
                                        rows,
                                        request,
                                        actor,
                                        list ->
                                                ReportDownload.of(
                                                        list,
                                                        request,
                                                        accounts,
                                                        view.clusterId().toString()))));
        if (!view.config().embedded() && TimingProfile.WARMS_UP) {
            var unused = thread.schedule(this::warmUp, WARM_UP_SECONDS, TimeUnit.SECONDS);
        }
    }

    /** Runs the handlers once, so that the first visitor does not wait for cold code. */
    private void warmUp() {
        AuthorizedRequest request = AuthorizedRequest.internal(Map.of());
        var unused = cluster(request).thenCombine(sequences(request), (one, other) -> one);
    }

    /**
     * Registers the static files. The page reports that the node is starting until it gets data.
     */
    public static void showFiles(HttpPort http) {
        PageFiles.show(http);
    }

    private CompletableFuture<HttpReply> cluster(AuthorizedRequest request) {
        Actor actor = actor(request.user());
        String user = request.user().loggedIn() ? request.user().userName() : "";
        // The first scan of many sequences is slow, so the cluster status does not wait for it.
        Sequences known = sequences.look().exceptionally(problem -> NONE).getNow(NONE);
        List<SequenceInfo> nearEnds =
                known.nearEnds().stream()
                        .map(Row::info)
                        .filter(info -> SequenceData.mayRead(actor, info))
                        .toList();
        return clusterStatus
                .look()
                .thenCombine(
                        clusterStatus.events(),
                        (report, happened) ->
                                ClusterData.of(report, nearEnds, happened, user, actor));
    }

    private CompletableFuture<HttpReply> sequences(AuthorizedRequest request) {
        Actor actor = actor(request.user());
        return sequences
                .look()
                .thenApplyAsync(found -> SequenceData.of(found.rows(), request, actor), thread);
    }

    /** Answers a request from the list of all sequences, on the page's thread. */
    private interface Data {
        HttpReply of(List<Row> all, AuthorizedRequest request, Actor actor);
    }

    private HttpHandler page(Data data) {
        return request -> {
            Actor actor = actor(request.user());
            return sequences
                    .look()
                    .thenApplyAsync(found -> data.of(found.rows(), request, actor), thread);
        };
    }

    /** A user who has just been dropped has no privileges of their own. */
    private Actor actor(SessionUser asking) {
        if (!asking.loggedIn()) {
            return Actor.ANYBODY;
        }
        return Actor.of(asking.userId(), view.user(asking.userId()));
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
