package io.nextval.server.monitoring.metrics;

import io.nextval.server.cluster.ClusterView;
import io.nextval.server.cluster.MemoryReport;
import io.nextval.server.config.ServerVersion;
import io.nextval.server.consensus.raft.GroupReplica;
import io.nextval.server.monitoring.instruments.CallKind;
import io.nextval.server.monitoring.instruments.CallOutcome;
import io.nextval.server.monitoring.instruments.DurationHistogram;
import io.nextval.server.monitoring.instruments.GroupMeters;
import io.nextval.server.monitoring.instruments.Meters;
import io.nextval.server.query.run.Actor;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.view.GroupSize;
import io.nextval.server.state.view.NotableSequences;
import io.nextval.server.state.view.SequenceInfo;
import io.nextval.server.state.view.SequenceMemory;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;

/**
 * Reads all figures of a node. It looks into directories, and for a moment into the state of each
 * group, so not on a thread that serves anybody.
 *
 * @param clusterId of the node's cluster
 * @param connections how many clients are connected
 * @param certificateEnds when the first of the node's certificates ends, in seconds since 1970; 0
 *     without TLS
 */
record MetricsCollector(
        ClusterView view,
        String clusterId,
        Meters meters,
        IntSupplier connections,
        LongSupplier certificateEnds) {
    private static final Logger LOG = LoggerFactory.getLogger(MetricsCollector.class);
    private static final double NANOS = 1e9;

    /** What this user may see: of sequences that he may not read, nothing. */
    MetricFamilies metricFamilies(Actor actor) {
        MetricFamilies metricFamilies = new MetricFamilies();
        metricFamilies.info(Metric.NODE_INFO, clusterId, view.nodeId(), ServerVersion.current());
        calls(metricFamilies);
        node(metricFamilies);
        for (GroupReplica replica : view.replicas()) {
            String group = Integer.toString(replica.group());
            counted(metricFamilies, group, replica.meters());
            raft(metricFamilies, group, replica);
            held(metricFamilies, group, replica);
        }
        sequences(metricFamilies, actor);
        memory(metricFamilies, actor);
        return metricFamilies;
    }

    private void calls(MetricFamilies metricFamilies) {
        for (CallKind kind : CallKind.values()) {
            for (CallOutcome outcome : CallOutcome.values()) {
                metricFamilies.count(
                        Metric.CALLS_TOTAL,
                        meters.calls(kind, outcome),
                        kind.label(),
                        outcome.label());
            }
            List<DurationHistogram> durations = List.of(meters.durationHistogram(kind));
            metricFamilies.durations(Metric.CALL_DURATION_SECONDS, durations, kind.label());
        }
        metricFamilies.count(Metric.SLOW_CALLS_TOTAL, meters.slowCalls().count());
        metricFamilies.count(Metric.LOGINS_TOTAL, meters.logins(), "ok");
        metricFamilies.count(Metric.LOGINS_TOTAL, meters.refusedLogins(), "refused");
    }

    private void node(MetricFamilies metricFamilies) {
        metricFamilies.gauge(Metric.CONNECTIONS, connections.getAsInt());
        List<DurationHistogram> syncs = meters.groups().stream().map(GroupMeters::syncs).toList();
        metricFamilies.durations(Metric.FSYNC_DURATION_SECONDS, syncs);
        try {
            FileStore disk = Files.getFileStore(view.config().data());
            metricFamilies.gauge(Metric.DISK_FREE_BYTES, disk.getUsableSpace());
            metricFamilies.gauge(Metric.DISK_SIZE_BYTES, disk.getTotalSpace());
        } catch (IOException e) {
            LOG.debug("cannot read the disk usage", e);
        }
        long ends = certificateEnds.getAsLong();
        if (ends != 0) {
            metricFamilies.gauge(Metric.CERTIFICATE_EXPIRY_TIMESTAMP_SECONDS, ends);
        }
    }

    private static void counted(MetricFamilies metricFamilies, String group, GroupMeters meters) {
        metricFamilies.count(Metric.NUMBERS_TOTAL, meters.numbers(), group);
        metricFamilies.sizes(Metric.BATCH_CALLS, meters.batches(), group);
        metricFamilies.durations(Metric.COMMIT_DURATION_SECONDS, List.of(meters.commits()), group);
        metricFamilies.count(Metric.LEADER_CHANGES_TOTAL, meters.leaderChanges(), group);
        GroupMeters.Snapshots snapshots = meters.snapshots();
        metricFamilies.count(Metric.SNAPSHOTS_TOTAL, snapshots.count(), group);
        metricFamilies.gauge(Metric.SNAPSHOT_SIZE_BYTES, snapshots.bytes(), group);
        metricFamilies.gauge(Metric.SNAPSHOT_DURATION_SECONDS, snapshots.nanos() / NANOS, group);
        metricFamilies.gauge(Metric.SNAPSHOT_PAUSE_SECONDS, snapshots.pauseNanos() / NANOS, group);
    }

    private void raft(MetricFamilies metricFamilies, String group, GroupReplica replica) {
        metricFamilies.gauge(Metric.QUEUE_CALLS, replica.waiting(), group);
        metricFamilies.gauge(Metric.GROUP_LEADER, replica.leading(), group);
        metricFamilies.gauge(Metric.GROUP_HAS_LEADER, !replica.leader().isEmpty(), group);
        metricFamilies.gauge(Metric.GROUP_TERM, replica.term(), group);
        Set<String> heard = replica.heard();
        if (heard != null) {
            Set<String> others = new LinkedHashSet<>(replica.members());
            others.addAll(replica.learners());
            others.remove(view.nodeId());
            for (String node : others) {
                metricFamilies.gauge(Metric.MEMBER_UP, heard.contains(node), group, node);
                long behind = replica.behind(node);
                if (behind >= 0) {
                    metricFamilies.gauge(Metric.MEMBER_LAG_ENTRIES, behind, group, node);
                }
            }
        }
    }

    private static void held(MetricFamilies metricFamilies, String group, GroupReplica replica) {
        metricFamilies.gauge(Metric.GROUP_APPLIED_ENTRIES, replica.state().appliedEntries(), group);
        GroupSize size = replica.lastKnown(GroupState::size);
        metricFamilies.gauge(Metric.SEQUENCES, size.sequences(), group);
        metricFamilies.gauge(Metric.CLIENTS, size.clients(), group);
        metricFamilies.gauge(Metric.ANSWERS_KEPT, size.answers(), group);
        metricFamilies.gauge(Metric.LOG_SIZE_BYTES, replica.logBytes(), group);
    }

    private void memory(MetricFamilies metricFamilies, Actor actor) {
        MemoryReport memory = view.memory();
        metricFamilies.gauge(Metric.MEMORY_BUDGET_BYTES, memory.budgetBytes());
        memory.usage()
                .byKind()
                .forEach(
                        (kind, bytes) ->
                                metricFamilies.gauge(
                                        Metric.MEMORY_USED_BYTES,
                                        bytes.longValue(),
                                        MemoryReport.label(kind)));
        memory.ratios()
                .forEach(
                        (limit, ratio) ->
                                metricFamilies.gauge(
                                        Metric.MEMORY_USED_RATIO,
                                        ratio.doubleValue(),
                                        limit.label()));
        for (SequenceMemory found : memory.largest()) {
            SequenceInfo info = found.sequence();
            if (actor.mayMonitor(info)) {
                metricFamilies.gauge(
                        Metric.SEQUENCE_MEMORY_BYTES, found.bytes(), info.schema(), info.name());
            }
        }
    }

    private void sequences(MetricFamilies metricFamilies, Actor actor) {
        NotableSequences found =
                NotableSequences.of(
                        view.replicas().stream().map(GroupReplica::notableSequences).toList());
        Collection<SequenceInfo> all = new LinkedHashSet<>(found.busiest());
        all.addAll(found.fullest());
        for (SequenceInfo info : all) {
            if (actor.mayMonitor(info)) {
                String[] labels = {info.schema(), info.name()};
                metricFamilies.gauge(
                        Metric.SEQUENCE_NUMBERS_PER_SECOND,
                        (double) info.drawnLastHour() / TimeUnit.HOURS.toSeconds(1),
                        labels);
                metricFamilies.gauge(Metric.SEQUENCE_USED_RATIO, info.usedRatio(), labels);
                Long left = info.secondsLeftByDay();
                if (left != null) {
                    metricFamilies.gauge(Metric.SEQUENCE_END_SECONDS, left, labels);
                }
            }
        }
    }
}
