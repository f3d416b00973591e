package io.nextval.server.query.run;

import io.nextval.server.monitoring.clusterstatus.ClusterReport;
import io.nextval.server.monitoring.instruments.Events.Event;
import io.nextval.server.state.SequenceName;
import io.nextval.server.state.view.SequenceAccounts;
import io.nextval.sql.QualifiedName;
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

/** Where the rows of the catalog come from. Any thread; nothing here blocks. */
public interface CatalogSource {

    /**
     * Reads sequences as they are now, by schema and name; what was done before the call is seen.
     * The future fails with an unchecked exception if a group does not answer.
     *
     * @param names the sequences asked for, each with its schema; null for all
     */
    CompletableFuture<List<SequenceRow>> sequences(@Nullable Set<QualifiedName> names);

    /**
     * Reads of all sequences those that are chosen, and maybe more. The future fails as above.
     *
     * @return gives them by schema and name, on a thread that may work for a while
     */
    default CompletableFuture<Supplier<List<SequenceRow>>> chosen(SequenceChoice choice) {
        return sequences(null).thenApply(rows -> () -> rows);
    }

    /**
     * Reads what sequences know of their numbers, of those whose names pass the test. The future
     * fails as above.
     *
     * @return gives them by schema and name, on a thread that may work for a while
     */
    default CompletableFuture<Supplier<List<SequenceAccounts>>> accounts(
            Predicate<SequenceName> test) {
        return CompletableFuture.completedFuture(List::of);
    }

    /** Reads the schemas and the users as they are now. */
    CompletableFuture<CatalogState> catalogState();

    /**
     * The same for readers whom an old answer helps more than none: of a group that gives no answer
     * soon and has no leader, they get what this node knew last.
     *
     * @param told the number of each such group, before the answer is there
     * @param threads where this node's copy is read
     */
    default CatalogSource orLastKnown(IntConsumer told, Executor threads) {
        return this;
    }

    /** Asks all nodes how they are: known within a second, and never a failure. */
    default CompletableFuture<ClusterReport> figures() {
        return CompletableFuture.completedFuture(ClusterReport.EMPTY);
    }

    /** What the nodes saw happen lately, the newest first; known as soon. */
    default CompletableFuture<List<Event>> events() {
        return CompletableFuture.completedFuture(List.of());
    }

    /** What this node believes: the nodes of the cluster, by id. */
    List<NodeRow> nodes();

    /** What this node believes: the groups, by number, with members and leader. */
    List<GroupInfo> groups();

    /** What this node believes: which group owns which slots. */
    List<SlotRun> slots();

    /** The settings of this node that may be shown. */
    List<SettingRow> settings();

    /**
     * One setting of this node.
     *
     * @param name its key in a configuration file
     * @param value as it is in force
     * @param defaultValue empty for none
     * @param description what it does
     */
    record SettingRow(String name, String value, String defaultValue, String description) {}
}
