package io.nextval.server.query.run;

import io.nextval.server.cluster.MoveProgress;
import io.nextval.server.instruments.Events.Event;
import io.nextval.server.state.view.CounterList;
import io.nextval.server.status.ClusterReport;
import io.nextval.sql.model.QualifiedName;
import io.nextval.wire.GroupInfo;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * The data fetched for one execution of a query, shared by all of its views. {@code QueryEngine}
 * creates it, and operators read it. Immutable.
 *
 * @param sequences the requested sequences, or all, sorted by schema and name
 * @param catalog schemas and users; empty unless the query needs them
 * @param moves the slot map and its changes, as far as this node knows them
 * @param report the status of the nodes; empty unless the query needs it
 * @param events recent events, newest first; empty unless the query needs them
 * @param counters see {@link QuerySource#counters}; empty unless the query needs them
 */
public record QueryData(
        List<SequenceRow> sequences,
        CatalogState catalog,
        List<NodeRow> nodes,
        List<GroupInfo> groups,
        MoveProgress moves,
        List<QuerySource.SettingRow> settings,
        ClusterReport report,
        List<Event> events,
        List<CounterList> counters) {

    /** The data of a query that fetches nothing. */
    public static final QueryData EMPTY =
            new QueryData(
                    List.of(),
                    CatalogState.EMPTY,
                    List.of(),
                    List.of(),
                    MoveProgress.NONE,
                    List.of(),
                    ClusterReport.EMPTY,
                    List.of(),
                    List.of());

    /** Returns a copy with the cluster status and events. */
    public QueryData with(ClusterReport report, List<Event> events) {
        return new QueryData(
                sequences, catalog, nodes, groups, moves, settings, report, events, counters);
    }

    /** Returns a copy with the counters. */
    public QueryData with(List<CounterList> counters) {
        return new QueryData(
                sequences, catalog, nodes, groups, moves, settings, report, events, counters);
    }

    public @Nullable SequenceRow sequence(QualifiedName name) {
        for (SequenceRow sequence : sequences) {
            if (sequence.name().equals(name.name()) && sequence.schema().equals(name.schema())) {
                return sequence;
            }
        }
        return null;
    }

    /** Returns the node id of a group's leader, or an empty string if it is unknown. */
    public String leader(int group) {
        for (GroupInfo info : groups) {
            if (info.group() == group) {
                return info.leaderNodeId();
            }
        }
        return "";
    }
}
