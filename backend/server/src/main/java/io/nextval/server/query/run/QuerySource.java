package io.nextval.server.query.run;

import io.nextval.server.cluster.MoveProgress;
import io.nextval.server.instruments.Events.Event;
import io.nextval.server.state.value.SequenceName;
import io.nextval.server.state.view.CounterList;
import io.nextval.server.status.ClusterReport;
import io.nextval.sql.model.QualifiedName;
import io.nextval.wire.GroupInfo;
import io.nextval.wire.SlotRun;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Supplies the data that queries read. Called by the query engine; thread-safe and non-blocking.
 */
public interface QuerySource {

    /**
     * Reads sequences, sorted by schema and name. The result reflects every command that completed
     * before the call. The future fails with an unchecked exception if a group does not respond.
     *
     * @param names schema-qualified names, or null for all sequences
     */
    CompletableFuture<List<SequenceRow>> sequences(@Nullable Set<QualifiedName> names);

    /**
     * Reads the chosen sequences, and possibly others. Fails like {@link #sequences}.
     *
     * @return a supplier of the rows, sorted by schema and name; call it on a worker thread
     */
    default CompletableFuture<Supplier<List<SequenceRow>>> chosen(SequenceChoice choice) {
        return sequences(null).thenApply(rows -> () -> rows);
    }

    /** As {@link #chosen}, with the damage that the groups have not recorded yet. */
    default CompletableFuture<Supplier<List<SequenceRow>>> chosenForDump(SequenceChoice choice) {
        return chosen(choice);
    }

    /**
     * Reads the counters and accounts of the sequences whose names pass the test. A sequence that
     * has accounts but no counters appears as a list of one counter. Fails like {@link #sequences}.
     *
     * @return a supplier of the lists, sorted by schema and name; call it on a worker thread
     */
    default CompletableFuture<Supplier<List<CounterList>>> counters(Predicate<SequenceName> test) {
        return CompletableFuture.completedFuture(List::of);
    }

    /** As {@link #counters} for one name, at a cost that the other sequences do not affect. */
    default CompletableFuture<Supplier<List<CounterList>>> countersOf(SequenceName name) {
        return counters(name::equals);
    }

    /** Reads the current schemas and users from the catalog group. */
    CompletableFuture<CatalogState> catalogState();

    /**
     * Returns a source that falls back to this node's possibly stale replica if a group does not
     * respond soon and has no leader.
     *
     * @param staleGroups receives the number of each such group before the read completes
     * @param threads executor that reads the local replica
     */
    default QuerySource orLastKnown(IntConsumer staleGroups, Executor threads) {
        return this;
    }

    /** Collects the status of all nodes. Completes within a second and never fails. */
    default CompletableFuture<ClusterReport> report() {
        return CompletableFuture.completedFuture(ClusterReport.EMPTY);
    }

    /** Collects the recent events of all nodes, newest first. Completes within a second. */
    default CompletableFuture<List<Event>> events() {
        return CompletableFuture.completedFuture(List.of());
    }

    /** Returns this node's view of the cluster's nodes, sorted by id. */
    List<NodeRow> nodes();

    /** Returns this node's view of the groups, with members and leader, sorted by number. */
    List<GroupInfo> groups();

    /** Returns this node's view of the assignment of slots to groups. */
    List<SlotRun> slots();

    /** Returns the same with the moves that change it. */
    default MoveProgress moves() {
        return MoveProgress.idle(slots());
    }

    /** Returns the settings of this node that users may see. */
    List<SettingRow> settings();

    /**
     * One setting of this node.
     *
     * @param name its key in a configuration file
     * @param value the effective value
     * @param defaultValue empty for none
     * @param description what it does
     */
    record SettingRow(String name, String value, String defaultValue, String description) {}
}
