package io.nextval.server.metrics;

import io.nextval.server.catalog.run.Actor;
import io.nextval.server.cluster.ClusterView;
import io.nextval.server.cluster.MemoryReport;
import io.nextval.server.config.ServerVersion;
import io.nextval.server.observe.CallKind;
import io.nextval.server.observe.CallOutcome;
import io.nextval.server.observe.Durations;
import io.nextval.server.observe.GroupMeters;
import io.nextval.server.observe.Meters;
import io.nextval.server.raft.GroupMember;
import io.nextval.server.state.GroupSize;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.SequenceInfo;
import io.nextval.server.state.SequenceMemory;
import io.nextval.server.state.Standouts;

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
 * Reads all figures of a node. It looks into folders, and for a moment into the state of each
 * group, so not on a thread that serves anybody.
 *
 * @param clusterId of the node's cluster
 * @param connections how many clients are connected
 * @param certificateEnds when the first of the node's certificates ends, in seconds since 1970; 0
 *     without TLS
 */
record Reading(
        ClusterView view,
        String clusterId,
        Meters meters,
        IntSupplier connections,
        LongSupplier certificateEnds) {
    private static final Logger LOG = LoggerFactory.getLogger(Reading.class);
    private static final double NANOS = 1e9;

    /** What this user may see: of sequences that he may not read, nothing. */
    Figures figures(Actor actor) {
        Figures figures = new Figures();
        figures.info(Metric.NODE_INFO, clusterId, view.nodeId(), ServerVersion.current());
        calls(figures);
        node(figures);
        for (GroupMember member : view.members()) {
            String group = Integer.toString(member.group());
            counted(figures, group, member.meters());
            raft(figures, group, member);
            held(figures, group, member);
        }
        sequences(figures, actor);
        memory(figures, actor);
        return figures;
    }

    private void calls(Figures figures) {
        for (CallKind kind : CallKind.values()) {
            for (CallOutcome outcome : CallOutcome.values()) {
                figures.count(
                        Metric.CALLS_TOTAL,
                        meters.calls(kind, outcome),
                        kind.label(),
                        outcome.label());
            }
            List<Durations> durations = List.of(meters.durations(kind));
            figures.durations(Metric.CALL_DURATION_SECONDS, durations, kind.label());
        }
        figures.count(Metric.SLOW_CALLS_TOTAL, meters.slowCalls().count());
        figures.count(Metric.LOGINS_TOTAL, meters.logins(), "ok");
        figures.count(Metric.LOGINS_TOTAL, meters.refusedLogins(), "refused");
    }

    private void node(Figures figures) {
        figures.gauge(Metric.CONNECTIONS, connections.getAsInt());
        List<Durations> syncs = meters.groups().stream().map(GroupMeters::syncs).toList();
        figures.durations(Metric.FSYNC_DURATION_SECONDS, syncs);
        try {
            FileStore disk = Files.getFileStore(view.config().data());
            figures.gauge(Metric.DISK_FREE_BYTES, disk.getUsableSpace());
            figures.gauge(Metric.DISK_SIZE_BYTES, disk.getTotalSpace());
        } catch (IOException e) {
            LOG.debug("the disk does not say how full it is", e);
        }
        long ends = certificateEnds.getAsLong();
        if (ends != 0) {
            figures.gauge(Metric.CERTIFICATE_EXPIRY_TIMESTAMP_SECONDS, ends);
        }
    }

    private static void counted(Figures figures, String group, GroupMeters meters) {
        figures.count(Metric.NUMBERS_TOTAL, meters.numbers(), group);
        figures.sizes(Metric.BATCH_CALLS, meters.batches(), group);
        figures.durations(Metric.COMMIT_DURATION_SECONDS, List.of(meters.commits()), group);
        figures.count(Metric.LEADER_CHANGES_TOTAL, meters.leaderChanges(), group);
        GroupMeters.Snapshots snapshots = meters.snapshots();
        figures.count(Metric.SNAPSHOTS_TOTAL, snapshots.count(), group);
        figures.gauge(Metric.SNAPSHOT_SIZE_BYTES, snapshots.bytes(), group);
        figures.gauge(Metric.SNAPSHOT_DURATION_SECONDS, snapshots.nanos() / NANOS, group);
        figures.gauge(Metric.SNAPSHOT_PAUSE_SECONDS, snapshots.pauseNanos() / NANOS, group);
    }

    private void raft(Figures figures, String group, GroupMember member) {
        figures.gauge(Metric.QUEUE_CALLS, member.waiting(), group);
        figures.gauge(Metric.GROUP_LEADER, member.leading(), group);
        figures.gauge(Metric.GROUP_HAS_LEADER, !member.leader().isEmpty(), group);
        figures.gauge(Metric.GROUP_TERM, member.term(), group);
        Set<String> heard = member.heard();
        if (heard != null) {
            Set<String> others = new LinkedHashSet<>(member.members());
            others.addAll(member.learners());
            others.remove(view.nodeId());
            for (String node : others) {
                figures.gauge(Metric.MEMBER_UP, heard.contains(node), group, node);
                long behind = member.behind(node);
                if (behind >= 0) {
                    figures.gauge(Metric.MEMBER_LAG_ENTRIES, behind, group, node);
                }
            }
        }
    }

    private static void held(Figures figures, String group, GroupMember member) {
        figures.gauge(Metric.GROUP_APPLIED_ENTRIES, member.state().appliedEntries(), group);
        GroupSize size = member.lastKnown(GroupState::size);
        figures.gauge(Metric.SEQUENCES, size.sequences(), group);
        figures.gauge(Metric.CLIENTS, size.clients(), group);
        figures.gauge(Metric.ANSWERS_KEPT, size.answers(), group);
        figures.gauge(Metric.LOG_SIZE_BYTES, member.logBytes(), group);
    }

    private void memory(Figures figures, Actor actor) {
        MemoryReport memory = view.memory();
        figures.gauge(Metric.MEMORY_BUDGET_BYTES, memory.budgetBytes());
        memory.usage()
                .byKind()
                .forEach(
                        (kind, bytes) ->
                                figures.gauge(
                                        Metric.MEMORY_USED_BYTES,
                                        bytes.longValue(),
                                        MemoryReport.label(kind)));
        memory.ratios()
                .forEach(
                        (limit, ratio) ->
                                figures.gauge(
                                        Metric.MEMORY_USED_RATIO,
                                        ratio.doubleValue(),
                                        limit.label()));
        for (SequenceMemory found : memory.largest()) {
            SequenceInfo info = found.sequence();
            if (actor.mayMonitor(info)) {
                figures.gauge(
                        Metric.SEQUENCE_MEMORY_BYTES, found.bytes(), info.schema(), info.name());
            }
        }
    }

    private void sequences(Figures figures, Actor actor) {
        Standouts found =
                Standouts.of(view.members().stream().map(GroupMember::standouts).toList());
        Collection<SequenceInfo> all = new LinkedHashSet<>(found.busiest());
        all.addAll(found.fullest());
        for (SequenceInfo info : all) {
            if (actor.mayMonitor(info)) {
                String[] labels = {info.schema(), info.name()};
                figures.gauge(
                        Metric.SEQUENCE_NUMBERS_PER_SECOND,
                        (double) info.drawnLastHour() / TimeUnit.HOURS.toSeconds(1),
                        labels);
                figures.gauge(Metric.SEQUENCE_USED_RATIO, info.usedRatio(), labels);
                Long left = info.secondsLeftByDay();
                if (left != null) {
                    figures.gauge(Metric.SEQUENCE_END_SECONDS, left, labels);
                }
            }
        }
    }
}
