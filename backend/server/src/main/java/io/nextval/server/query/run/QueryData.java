package io.nextval.server.query.run;

import io.nextval.server.monitoring.clusterstatus.ClusterReport;
import io.nextval.server.monitoring.instruments.Events.Event;
import io.nextval.server.state.view.SequenceAccounts;
import io.nextval.sql.QualifiedName;
import io.nextval.wire.GroupInfo;
import io.nextval.wire.SlotRun;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * What was read for one run: every view of a query sees the same.
 *
 * @param sequences by schema and name; those that the query asked for, or all
 * @param catalog schemas and users; empty if the query does not need them
 * @param figures how the nodes are; empty if the query does not need that
 * @param events what happened lately, the newest first; likewise
 * @param accounts the sequences that keep them; likewise
 */
public record QueryData(
        List<SequenceRow> sequences,
        CatalogState catalog,
        List<NodeRow> nodes,
        List<GroupInfo> groups,
        List<SlotRun> slots,
        List<CatalogSource.SettingRow> settings,
        ClusterReport figures,
        List<Event> events,
        List<SequenceAccounts> accounts) {

    /** What is known before anything was read. */
    public static final QueryData EMPTY =
            new QueryData(
                    List.of(),
                    CatalogState.EMPTY,
                    List.of(),
                    List.of(),
                    List.of(),
                    List.of(),
                    ClusterReport.EMPTY,
                    List.of(),
                    List.of());

    /** The same with how the nodes are, and what they saw. */
    public QueryData with(ClusterReport report, List<Event> happened) {
        return new QueryData(
                sequences, catalog, nodes, groups, slots, settings, report, happened, accounts);
    }

    /** The same with what sequences know of their numbers. */
    public QueryData with(List<SequenceAccounts> known) {
        return new QueryData(
                sequences, catalog, nodes, groups, slots, settings, figures, events, known);
    }

    public @Nullable SequenceRow sequence(QualifiedName name) {
        for (SequenceRow sequence : sequences) {
            if (sequence.name().equals(name.name()) && sequence.schema().equals(name.schema())) {
                return sequence;
            }
        }
        return null;
    }

    /** The node that leads a group, empty if it is not known. */
    public String leader(int group) {
        for (GroupInfo info : groups) {
            if (info.group() == group) {
                return info.leaderNodeId();
            }
        }
        return "";
    }
}
