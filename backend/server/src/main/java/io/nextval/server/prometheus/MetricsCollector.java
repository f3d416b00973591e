package io.nextval.server.prometheus;

import io.nextval.server.cluster.CapacityForecast;
import io.nextval.server.cluster.CapacityWarning;
import io.nextval.server.cluster.ClusterView;
import io.nextval.server.cluster.MemoryReport;
import io.nextval.server.cluster.MoveProgress;
import io.nextval.server.cluster.consistency.Finding;
import io.nextval.server.config.ServerVersion;
import io.nextval.server.consensus.raft.GroupReplica;
import io.nextval.server.instruments.CallKind;
import io.nextval.server.instruments.CallOutcome;
import io.nextval.server.instruments.DurationHistogram;
import io.nextval.server.instruments.GroupMeters;
import io.nextval.server.instruments.Meters;
import io.nextval.server.query.run.Actor;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.value.SequenceName;
import io.nextval.server.state.view.GroupSize;
import io.nextval.server.state.view.NotableSequences;
import io.nextval.server.state.view.OpenNumbers;
import io.nextval.server.state.view.SequenceInfo;
import io.nextval.server.state.view.SequenceMemory;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;

/**
 * Reads all metrics of a node for one scrape. It lists directories and briefly reads each group's
 * state, so it must not run on a thread that serves clients.
 *
 * @param clusterId the id of the node's cluster
 * @param connections returns the count of client connections
 * @param certificateEnds returns the Unix time at which the certificate expires, or 0 without TLS
 */
record MetricsCollector(
        ClusterView view,
        String clusterId,
        Meters meters,
        IntSupplier connections,
        LongSupplier certificateEnds) {
    private static final Logger LOG = LoggerFactory.getLogger(MetricsCollector.class);
    private static final double NANOS = 1e9;

    /** Collects the metrics, omitting those of sequences that the user may not monitor. */
    MetricFamilies collect(Actor actor) {
        MetricFamilies families = new MetricFamilies();
        families.info(Metric.NODE_INFO, clusterId, view.nodeId(), ServerVersion.current());
        calls(families);
        node(families);
        for (GroupReplica replica : view.replicas()) {
            String group = Integer.toString(replica.group());
            groupMeters(families, group, replica.meters());
            raft(families, group, replica);
            groupState(families, group, replica);
        }
        consistency(families);
        slots(families);
        sequences(families, actor);
        memory(families, actor);
        capacity(families, actor);
        return families;
    }

    private void consistency(MetricFamilies families) {
        List<Finding> findings = view.consistency().findings();
        for (Finding.Kind kind : Finding.Kind.values()) {
            long count = findings.stream().filter(finding -> finding.kind() == kind).count();
            families.gauge(Metric.CONSISTENCY_PROBLEMS, count, kind.label());
        }
        families.count(Metric.REPLICA_COMPARISONS_TOTAL, view.consistency().comparisons());
    }

    private void slots(MetricFamilies families) {
        MoveProgress moves = MoveProgress.of(view.replicas().get(GroupState.CATALOG_GROUP).state());
        families.gauge(Metric.SLOTS_TO_MOVE, moves.slotsLeft());
        for (GroupReplica replica : view.replicas()) {
            int group = replica.group();
            if (group != GroupState.CATALOG_GROUP && !moves.slots().isEmpty()) {
                families.gauge(Metric.GROUP_SLOTS, moves.slotsOf(group), Integer.toString(group));
            }
        }
    }

    private void calls(MetricFamilies families) {
        for (CallKind kind : CallKind.values()) {
            for (CallOutcome outcome : CallOutcome.values()) {
                families.count(
                        Metric.CALLS_TOTAL,
                        meters.calls(kind, outcome),
                        kind.label(),
                        outcome.label());
            }
            List<DurationHistogram> durations = List.of(meters.durationHistogram(kind));
            families.durations(Metric.CALL_DURATION_SECONDS, durations, kind.label());
        }
        families.count(Metric.SLOW_CALLS_TOTAL, meters.slowCalls().count());
        families.count(Metric.LOGINS_TOTAL, meters.logins(), "ok");
        families.count(Metric.LOGINS_TOTAL, meters.refusedLogins(), "refused");
    }

    private void node(MetricFamilies families) {
        families.gauge(Metric.CONNECTIONS, connections.getAsInt());
        List<DurationHistogram> syncs = meters.groups().stream().map(GroupMeters::syncs).toList();
        families.durations(Metric.FSYNC_DURATION_SECONDS, syncs);
        try {
            FileStore disk = Files.getFileStore(view.config().data());
            families.gauge(Metric.DISK_FREE_BYTES, disk.getUsableSpace());
            families.gauge(Metric.DISK_SIZE_BYTES, disk.getTotalSpace());
        } catch (IOException e) {
            LOG.debug("cannot read the disk usage", e);
        }
        families.gauge(Metric.CLOCK_OFFSET_SECONDS, view.clock().aheadMillis() / 1e3);
        view.others()
                .roundTrips()
                .nanosByNode(System.nanoTime())
                .forEach(
                        (node, nanos) ->
                                families.gauge(Metric.PEER_ROUND_TRIP_SECONDS, nanos / 1e9, node));
        long ends = certificateEnds.getAsLong();
        if (ends != 0) {
            families.gauge(Metric.CERTIFICATE_EXPIRY_TIMESTAMP_SECONDS, ends);
        }
    }

    private static void groupMeters(MetricFamilies families, String group, GroupMeters meters) {
        families.count(Metric.NUMBERS_TOTAL, meters.numbers(), group);
        families.count(Metric.BLOCK_NUMBERS_TOTAL, meters.blockNumbers(), group);
        families.sizes(Metric.BATCH_CALLS, meters.batches(), group);
        families.durations(Metric.COMMIT_DURATION_SECONDS, List.of(meters.commits()), group);
        families.count(Metric.LEADER_CHANGES_TOTAL, meters.leaderChanges(), group);
        GroupMeters.Snapshots snapshots = meters.snapshots();
        families.count(Metric.SNAPSHOTS_TOTAL, snapshots.count(), group);
        families.count(Metric.SNAPSHOT_FAILURES_TOTAL, meters.snapshotFailures(), group);
        families.gauge(Metric.SNAPSHOT_SIZE_BYTES, snapshots.bytes(), group);
        families.gauge(Metric.SNAPSHOT_DURATION_SECONDS, snapshots.nanos() / NANOS, group);
        families.gauge(Metric.SNAPSHOT_PAUSE_SECONDS, snapshots.pauseNanos() / NANOS, group);
    }

    private void raft(MetricFamilies families, String group, GroupReplica replica) {
        families.gauge(Metric.QUEUE_CALLS, replica.waiting(), group);
        families.gauge(Metric.OPEN_BLOCKS, replica.memoryDraws().openBlocks(), group);
        families.gauge(Metric.GROUP_LEADER, replica.leading(), group);
        families.gauge(Metric.GROUP_HAS_LEADER, !replica.leader().isEmpty(), group);
        families.gauge(Metric.GROUP_TERM, replica.term(), group);
        Set<String> heard = replica.heard();
        if (heard != null) {
            Set<String> others = new LinkedHashSet<>(replica.members());
            others.addAll(replica.learners());
            others.remove(view.nodeId());
            for (String node : others) {
                families.gauge(Metric.MEMBER_UP, heard.contains(node), group, node);
                long behind = replica.behind(node);
                if (behind >= 0) {
                    families.gauge(Metric.MEMBER_LAG_ENTRIES, behind, group, node);
                }
            }
        }
    }

    private static void groupState(MetricFamilies families, String group, GroupReplica replica) {
        families.gauge(Metric.GROUP_APPLIED_ENTRIES, replica.state().appliedEntries(), group);
        GroupSize size = replica.lastKnown(GroupState::size);
        families.gauge(Metric.SEQUENCES, size.sequences(), group);
        families.gauge(Metric.DAMAGED_SEQUENCES, replica.state().damagedCount(), group);
        families.gauge(Metric.CLIENTS, size.clients(), group);
        families.gauge(Metric.ANSWERS_KEPT, size.answers(), group);
        families.gauge(Metric.LOG_SIZE_BYTES, replica.logBytes(), group);
    }

    private void memory(MetricFamilies families, Actor actor) {
        MemoryReport memory = view.memory();
        families.gauge(Metric.MEMORY_BUDGET_BYTES, memory.budgetBytes());
        memory.usage()
                .byKind()
                .forEach(
                        (kind, bytes) ->
                                families.gauge(
                                        Metric.MEMORY_USED_BYTES,
                                        bytes.longValue(),
                                        MemoryReport.label(kind)));
        memory.ratios()
                .forEach(
                        (limit, ratio) ->
                                families.gauge(
                                        Metric.MEMORY_USED_RATIO,
                                        ratio.doubleValue(),
                                        limit.label()));
        Set<SequenceName> reported = new HashSet<>();
        for (SequenceMemory found : memory.largest()) {
            SequenceInfo info = found.sequence();
            if (actor.mayMonitor(info) && reported.add(info.fullName())) {
                families.gauge(
                        Metric.SEQUENCE_MEMORY_BYTES, found.bytes(), info.schema(), info.name());
            }
        }
    }

    private void capacity(MetricFamilies families, Actor actor) {
        CapacityForecast forecast = view.capacity();
        families.gauge(Metric.CAPACITY_DAYS_LEFT, forecast.daysLeft());
        Set<SequenceName> reported = new HashSet<>();
        for (CapacityWarning warning : forecast.warnings()) {
            SequenceInfo info = warning.sequence();
            if (actor.mayMonitor(info) && reported.add(info.fullName())) {
                families.gauge(
                        Metric.SEQUENCE_CAPACITY_DAYS_LEFT,
                        warning.daysLeft(),
                        info.schema(),
                        info.name(),
                        warning.statement());
            }
        }
    }

    private void sequences(MetricFamilies families, Actor actor) {
        NotableSequences found =
                NotableSequences.of(
                        view.replicas().stream().map(GroupReplica::notableSequences).toList());
        openNumbers(families, found.open(), actor);
        Collection<SequenceInfo> all = new LinkedHashSet<>(found.busiest());
        all.addAll(found.fullest());
        // After a move, the cached scans of two groups can have the same sequence.
        Set<SequenceName> reported = new HashSet<>();
        for (SequenceInfo info : all) {
            if (actor.mayMonitor(info) && reported.add(info.fullName())) {
                String[] labels = {info.schema(), info.name()};
                families.gauge(
                        Metric.SEQUENCE_NUMBERS_PER_SECOND,
                        (double) info.drawnLastHour() / TimeUnit.HOURS.toSeconds(1),
                        labels);
                families.gauge(Metric.SEQUENCE_USED_RATIO, info.usedRatio(), labels);
                Long left = info.secondsLeftByDay();
                if (left != null && info.counters() == null) {
                    families.gauge(Metric.SEQUENCE_END_SECONDS, left, labels);
                }
            }
        }
    }

    private void openNumbers(MetricFamilies families, List<OpenNumbers> all, Actor actor) {
        Set<SequenceName> reported = new HashSet<>();
        for (OpenNumbers open : all) {
            SequenceInfo info = open.sequence();
            if (actor.mayMonitor(info) && reported.add(info.fullName())) {
                families.gauge(
                        Metric.SEQUENCE_OPEN_NUMBERS, open.count(), info.schema(), info.name());
                if (open.oldestMillis() != 0) {
                    families.gauge(
                            Metric.SEQUENCE_OLDEST_OPEN_SECONDS,
                            Math.max(0, view.clock().now().toEpochMilli() - open.oldestMillis())
                                    / 1e3,
                            info.schema(),
                            info.name());
                }
            }
        }
    }
}
