package io.nextval.server.query.run;

import io.nextval.server.cluster.ClusterView;
import io.nextval.server.config.HostPort;
import io.nextval.server.config.NodeConfig;
import io.nextval.server.config.Setting;
import io.nextval.server.consensus.raft.GroupReplica;
import io.nextval.server.monitoring.clusterstatus.ClusterReport;
import io.nextval.server.monitoring.clusterstatus.ClusterStatusCollector;
import io.nextval.server.monitoring.instruments.Events.Event;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.SequenceName;
import io.nextval.server.state.Slots;
import io.nextval.server.state.estimate.FurthestCounters;
import io.nextval.server.state.view.CounterList;
import io.nextval.server.state.view.KnownNode;
import io.nextval.server.state.view.SequenceInfo;
import io.nextval.server.state.view.SequenceList;
import io.nextval.sql.QualifiedName;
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

    /** Drivers ask another node when one has been silent for one and a half seconds. */
    private static final long PATIENCE_MILLIS = 700;

    private final ClusterView view;
    private final ClusterStatusCollector clusterStatus;

    /** Null if only the newest will do. */
    private final @Nullable LastKnown lastKnown;

    /** Who is told of old answers, and where they are read. */
    private record LastKnown(IntConsumer told, Executor threads) {}

    public ClusterSource(ClusterView view, ClusterStatusCollector clusterStatus) {
        this(view, clusterStatus, null);
    }

    private ClusterSource(
            ClusterView view, ClusterStatusCollector clusterStatus, @Nullable LastKnown lastKnown) {
        this.view = view;
        this.clusterStatus = clusterStatus;
        this.lastKnown = lastKnown;
    }

    @Override
    public QuerySource orLastKnown(IntConsumer told, Executor threads) {
        return new ClusterSource(view, clusterStatus, new LastKnown(told, threads));
    }

    private <T> CompletableFuture<T> read(GroupReplica replica, Function<GroupState, T> reader) {
        CompletableFuture<T> newest = replica.read(reader);
        LastKnown old = lastKnown;
        return old == null
                ? newest
                : newest.copy()
                        .orTimeout(PATIENCE_MILLIS, TimeUnit.MILLISECONDS)
                        .exceptionallyComposeAsync(
                                late -> {
                                    if (!replica.leader().isEmpty()) {
                                        return newest;
                                    }
                                    old.told().accept(replica.group());
                                    return CompletableFuture.completedFuture(
                                            replica.lastKnown(reader));
                                },
                                old.threads());
    }

    @Override
    public CompletableFuture<Supplier<List<SequenceRow>>> chosen(SequenceChoice choice) {
        List<CompletableFuture<GroupSequences>> reads = new ArrayList<>();
        for (GroupReplica replica : view.replicas()) {
            if (replica.group() != GroupState.CATALOG_GROUP) {
                reads.add(
                        read(replica, GroupState::sequenceList)
                                .thenApply(all -> new GroupSequences(replica.group(), all)));
            }
        }
        return CompletableFuture.allOf(reads.toArray(new CompletableFuture<?>[0]))
                .thenApply(
                        done ->
                                () ->
                                        GroupSequences.rows(
                                                reads.stream()
                                                        .map(CompletableFuture::join)
                                                        .toList(),
                                                choice));
    }

    @Override
    public CompletableFuture<Supplier<List<CounterList>>> counters(Predicate<SequenceName> test) {
        List<CompletableFuture<SequenceList>> reads = new ArrayList<>();
        for (GroupReplica replica : view.replicas()) {
            if (replica.group() != GroupState.CATALOG_GROUP) {
                reads.add(read(replica, GroupState::sequenceList));
            }
        }
        return CompletableFuture.allOf(reads.toArray(new CompletableFuture<?>[0]))
                .thenApply(
                        done ->
                                () ->
                                        reads.stream()
                                                .flatMap(
                                                        r ->
                                                                SingleCounter.andOthers(
                                                                        r.join(), test))
                                                .sorted(COUNTERS_BY_NAME)
                                                .toList());
    }

    @Override
    public CompletableFuture<List<SequenceRow>> sequences(@Nullable Set<QualifiedName> names) {
        if (names == null) {
            return chosen(SequenceChoice.ALL).thenApply(Supplier::get);
        }
        List<CompletableFuture<List<SequenceRow>>> reads = new ArrayList<>();
        for (GroupReplica replica : view.replicas()) {
            if (replica.group() != GroupState.CATALOG_GROUP) {
                Set<QualifiedName> here = ownedBy(replica.group(), names);
                if (!here.isEmpty()) {
                    reads.add(sequences(replica, here));
                }
            }
        }
        return CompletableFuture.allOf(reads.toArray(new CompletableFuture<?>[0]))
                .thenApply(
                        done -> {
                            List<SequenceRow> rows = new ArrayList<>();
                            for (CompletableFuture<List<SequenceRow>> read : reads) {
                                rows.addAll(read.join());
                            }
                            rows.sort(BY_NAME);
                            return rows;
                        });
    }

    /** The names that live in a group, or may live there if the slots are not known yet. */
    private Set<QualifiedName> ownedBy(int group, Set<QualifiedName> names) {
        List<SlotRun> slots = slots();
        return names.stream()
                .filter(
                        name -> {
                            int owner = owner(slots, name);
                            return owner == group || owner < 0;
                        })
                .collect(Collectors.toSet());
    }

    private static int owner(List<SlotRun> slots, QualifiedName name) {
        return Slots.owner(slots, Slots.of(String.valueOf(name.schema()), name.name()));
    }

    private CompletableFuture<List<SequenceRow>> sequences(
            GroupReplica replica, Set<QualifiedName> names) {
        return read(replica, state -> rows(state, names));
    }

    private static List<SequenceRow> rows(GroupState state, Set<QualifiedName> names) {
        List<SequenceRow> rows = new ArrayList<>();
        for (QualifiedName name : names) {
            SequenceInfo info = state.sequenceInfo(String.valueOf(name.schema()), name.name());
            if (info != null) {
                FurthestCounters counters =
                        info.counters() == null ? null : new FurthestCounters(state.sequenceList());
                rows.add(new SequenceRow(info, state.group(), counters));
            }
        }
        return rows;
    }

    @Override
    public CompletableFuture<CatalogState> catalogState() {
        return read(catalog(), state -> new CatalogState(state.schemas(), state.users()));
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

    /** The value in force; null for a setting that is not shown, as one with a secret must be. */
    private static @Nullable String value(Setting setting, NodeConfig config) {
        return switch (setting) {
            case ID -> config.id();
            case DATA -> config.data().toString();
            case LISTEN -> config.listen().toString();
            case ADVERTISE -> config.advertised() == null ? "" : config.advertised().toString();
            case RAFT -> config.raft().toString();
            case HTTP -> config.http().toString();
            case POSTGRES -> config.postgres() == null ? "" : config.postgres().toString();
            case PEERS -> peers(config.peers());
            case JOIN ->
                    config.join().stream().map(HostPort::toString).collect(Collectors.joining(","));
            case ZONE -> config.zone();
            case AUTH -> lower(config.security().auth());
            case SUPERUSER -> config.security().superuser();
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
