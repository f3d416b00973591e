package io.nextval.server.query.run;

import io.nextval.server.cluster.ClusterView;
import io.nextval.server.cluster.MoveProgress;
import io.nextval.server.cluster.reads.GroupReads;
import io.nextval.server.cluster.reads.LastKnownReads;
import io.nextval.server.config.HostPort;
import io.nextval.server.config.NodeConfig;
import io.nextval.server.config.Setting;
import io.nextval.server.consensus.raft.GroupReplica;
import io.nextval.server.instruments.Events.Event;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.estimate.FurthestCounters;
import io.nextval.server.state.value.SequenceName;
import io.nextval.server.state.view.CounterList;
import io.nextval.server.state.view.KnownNode;
import io.nextval.server.state.view.SequenceInfo;
import io.nextval.server.state.view.SequenceList;
import io.nextval.server.status.ClusterReport;
import io.nextval.server.status.ClusterStatusCollector;
import io.nextval.sql.model.QualifiedName;
import io.nextval.wire.GroupInfo;
import io.nextval.wire.SlotRun;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Fetches query data from the Raft groups and nodes of this node's cluster. */
public final class ClusterSource implements QuerySource {
    private static final Comparator<SequenceRow> BY_NAME =
            Comparator.comparing(SequenceRow::schema).thenComparing(SequenceRow::name);

    private static final Comparator<CounterList> COUNTERS_BY_NAME =
            Comparator.comparing(s -> s.sequence().fullName(), SequenceName.BY_SCHEMA);

    /** A driver tries another node after 1.5 seconds without a reply. */
    private static final long PATIENCE_MILLIS = 700;

    private final ClusterView view;
    private final GroupReads reads;
    private final LastKnownReads local;
    private final ClusterStatusCollector clusterStatus;

    /** Null if stale reads are not allowed. */
    private final @Nullable LastKnown lastKnown;

    /** The listener for stale reads, and the executor that runs them. */
    private record LastKnown(IntConsumer told, Executor threads) {}

    public ClusterSource(ClusterView view, ClusterStatusCollector clusterStatus) {
        this(view, clusterStatus, null);
    }

    private ClusterSource(
            ClusterView view, ClusterStatusCollector clusterStatus, @Nullable LastKnown lastKnown) {
        this.view = view;
        this.reads = new GroupReads(view);
        this.local = new LastKnownReads(view);
        this.clusterStatus = clusterStatus;
        this.lastKnown = lastKnown;
    }

    @Override
    public QuerySource orLastKnown(IntConsumer told, Executor threads) {
        return new ClusterSource(view, clusterStatus, new LastKnown(told, threads));
    }

    /**
     * The linearizable read, or this node's state if that is allowed and the read lacks a leader.
     */
    private <T> CompletableFuture<T> orLocal(
            CompletableFuture<T> newest, Supplier<List<Integer>> leaderless, Supplier<T> fallback) {
        LastKnown old = lastKnown;
        return old == null
                ? newest
                : newest.copy()
                        .orTimeout(PATIENCE_MILLIS, TimeUnit.MILLISECONDS)
                        .exceptionallyComposeAsync(
                                late -> {
                                    List<Integer> stale = leaderless.get();
                                    if (stale.isEmpty()) {
                                        return newest;
                                    }
                                    stale.forEach(old.told()::accept);
                                    return CompletableFuture.completedFuture(fallback.get());
                                },
                                old.threads());
    }

    private CompletableFuture<List<GroupSequences>> lists() {
        return orLocal(
                reads.all(state -> new GroupSequences(state.group(), state.sequenceList())),
                () -> reads.leaderless(null),
                () ->
                        local.sequences().entrySet().stream()
                                .map(list -> new GroupSequences(list.getKey(), list.getValue()))
                                .toList());
    }

    @Override
    public CompletableFuture<Supplier<List<SequenceRow>>> chosen(SequenceChoice choice) {
        return lists().thenApply(lists -> () -> GroupSequences.rows(lists, choice));
    }

    @Override
    public CompletableFuture<Supplier<List<SequenceRow>>> chosenForDump(SequenceChoice choice) {
        return reads.all(
                        state ->
                                new GroupSequences(
                                        state.group(),
                                        state.counters().sequencesForDump(state.logTimeMillis())))
                .thenApply(lists -> () -> GroupSequences.rows(lists, choice));
    }

    @Override
    public CompletableFuture<Supplier<List<CounterList>>> counters(Predicate<SequenceName> test) {
        return lists().thenApply(lists -> () -> counters(lists, test));
    }

    @Override
    public CompletableFuture<Supplier<List<CounterList>>> countersOf(SequenceName name) {
        return reads.named(name, ClusterSource::findList)
                .thenApply(list -> () -> counters(list.stream().toList(), any -> true));
    }

    private static @Nullable GroupSequences findList(GroupState state, SequenceName name) {
        SequenceInfo info = state.sequenceInfo(name.schema(), name.name());
        return info == null ? null : new GroupSequences(state.group(), only(state, info));
    }

    private static List<CounterList> counters(
            List<GroupSequences> lists, Predicate<SequenceName> test) {
        return lists.stream()
                .flatMap(list -> SingleCounter.andOthers(list.all(), test))
                .sorted(COUNTERS_BY_NAME)
                .toList();
    }

    @Override
    public CompletableFuture<List<SequenceRow>> sequences(@Nullable Set<QualifiedName> names) {
        if (names == null) {
            return chosen(SequenceChoice.ALL).thenApply(Supplier::get);
        }
        Set<SequenceName> wanted =
                names.stream()
                        .map(name -> new SequenceName(String.valueOf(name.schema()), name.name()))
                        .collect(Collectors.toSet());
        return orLocal(
                        reads.named(wanted, ClusterSource::find),
                        () -> reads.leaderless(wanted),
                        () -> local.named(wanted, ClusterSource::find))
                .thenApply(rows -> rows.values().stream().sorted(BY_NAME).toList());
    }

    private static @Nullable SequenceRow find(GroupState state, SequenceName name) {
        SequenceInfo info = state.sequenceInfo(name.schema(), name.name());
        if (info == null) {
            return null;
        }
        FurthestCounters counters =
                info.counters() == null ? null : new FurthestCounters(only(state, info));
        return new SequenceRow(info, state.group(), counters);
    }

    private static SequenceList only(GroupState state, SequenceInfo sequence) {
        return state.counters().sequence(sequence.id(), state.logTimeMillis());
    }

    @Override
    public CompletableFuture<CatalogState> catalogState() {
        Function<GroupState, CatalogState> reader =
                state ->
                        new CatalogState(
                                state.schemas(),
                                state.users(),
                                MoveProgress.of(state),
                                view.clusterId().toString());
        return orLocal(
                catalog().read(reader),
                () -> catalog().leader().isEmpty() ? List.of(GroupState.CATALOG_GROUP) : List.of(),
                () -> catalog().readStale(reader));
    }

    @Override
    public MoveProgress moves() {
        return MoveProgress.of(catalog().state());
    }

    @Override
    public CompletableFuture<ClusterReport> report() {
        return clusterStatus.look();
    }

    @Override
    public CompletableFuture<List<Event>> events() {
        return clusterStatus.events();
    }

    private GroupReplica catalog() {
        return view.replicas().get(0);
    }

    @Override
    public List<NodeRow> nodes() {
        return catalog().state().knownNodes().stream().map(this::row).toList();
    }

    private NodeRow row(KnownNode node) {
        long behind = -1;
        for (GroupReplica replica : view.replicas()) {
            behind = Math.max(behind, replica.behind(node.record().id()));
        }
        return new NodeRow(node, behind);
    }

    @Override
    public List<GroupInfo> groups() {
        return view.topology().groups();
    }

    @Override
    public List<SlotRun> slots() {
        return view.slots();
    }

    @Override
    public List<SettingRow> settings() {
        NodeConfig config = view.config();
        List<SettingRow> rows = new ArrayList<>();
        for (Setting setting : Setting.values()) {
            String value = value(setting, config);
            if (value != null) {
                rows.add(
                        new SettingRow(
                                setting.key(), value, setting.defaultValue(), setting.doc()));
            }
        }
        return rows;
    }

    /** Returns the effective value, or null for a hidden setting. Secrets must be hidden. */
    private static @Nullable String value(Setting setting, NodeConfig config) {
        return switch (setting) {
            case ID -> config.id();
            case DATA -> config.data().toString();
            case LISTEN -> config.listen().toString();
            case ADVERTISE -> config.advertised() == null ? "" : config.advertised().toString();
            case RAFT -> config.raft().toString();
            case HTTP -> config.http().toString();
            case HTTP_HOSTS -> String.join(",", config.security().httpHosts());
            case POSTGRES -> config.postgres() == null ? "" : config.postgres().toString();
            case PEERS -> peers(config.peers());
            case JOIN ->
                    config.join().stream().map(HostPort::toString).collect(Collectors.joining(","));
            case ZONE -> config.zone();
            case AUTH -> lower(config.security().auth());
            case SUPERUSER -> config.security().superuser();
            case DUMP_USER ->
                    config.security().dumpUser() == null ? "" : config.security().dumpUser();
            case INSECURE -> String.valueOf(config.security().insecure());
            case TLS -> lower(config.security().tls().mode());
            case TLS_CERT -> path(config.security().tls().cert());
            case TLS_KEY -> path(config.security().tls().key());
            case TLS_CA -> path(config.security().tls().ca());
            case BLOCK_VALIDITY -> String.valueOf(config.blockValidityMillis());
            case SLOW_CALL -> String.valueOf(config.slowCallMillis());
            case SUPERUSER_PASSWORD_FILE, CONFIG -> null;
        };
    }

    private static String lower(Enum<?> choice) {
        return choice.name().toLowerCase(Locale.ROOT);
    }

    private static String path(@Nullable Path path) {
        return path == null ? "" : path.toString();
    }

    private static String peers(Map<String, HostPort> peers) {
        return peers.entrySet().stream()
                .map(peer -> peer.getKey() + "=" + peer.getValue())
                .collect(Collectors.joining(","));
    }
}
