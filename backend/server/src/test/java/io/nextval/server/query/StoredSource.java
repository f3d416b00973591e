package io.nextval.server.query;

import io.nextval.server.command.AdoptSlotsCommand;
import io.nextval.server.command.Batch;
import io.nextval.server.command.Command;
import io.nextval.server.command.CreateSequenceCommand;
import io.nextval.server.command.NextByNameCommand;
import io.nextval.server.command.RegisterClientCommand;
import io.nextval.server.query.run.CatalogState;
import io.nextval.server.query.run.GroupSequences;
import io.nextval.server.query.run.NodeRow;
import io.nextval.server.query.run.QuerySource;
import io.nextval.server.query.run.SequenceChoice;
import io.nextval.server.query.run.SequenceRow;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.TestDefinitions;
import io.nextval.server.state.value.Answer;
import io.nextval.server.status.ClusterReport;
import io.nextval.sql.model.DataType;
import io.nextval.sql.model.QualifiedName;
import io.nextval.sql.model.SequenceDefinition;
import io.nextval.wire.GroupInfo;
import io.nextval.wire.SlotRun;
import io.nextval.wire.Ticket;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/** A source of many sequences, read from the state machines of two groups as in a cluster. */
final class StoredSource implements QuerySource {
    private static final int MIDDLE = 2048;
    private static final SequenceDefinition PLAIN =
            TestDefinitions.of(DataType.BIGINT, 1, 1, 1, Long.MAX_VALUE, false, 1, true);

    private final ListedSource cluster = new ListedSource();
    private final List<GroupState> groups = new ArrayList<>();

    /** Number of sequences converted to rows. */
    final AtomicLong read = new AtomicLong();

    /** Half of them are in the schema "public", half in "shop", with names that are in both. */
    StoredSource(int sequences) {
        for (int number = 1; number <= 2; number++) {
            GroupState group = GroupState.empty(number);
            List<Command> first = new ArrayList<>();
            first.add(
                    new AdoptSlotsCommand(
                            number == 1 ? 0 : MIDDLE, number == 1 ? MIDDLE - 1 : 4095));
            first.add(new RegisterClientCommand(0, new UUID(0, 1)));
            Answer answer = group.apply(new Batch(0, first)).get(1);
            long registration = ((Answer.Registered) answer).registration();
            for (int i = 0; i < sequences; i++) {
                String schema = i % 2 == 0 ? "public" : "shop";
                String name = String.format(Locale.ROOT, "customer_%06d", i / 2);
                group.apply(
                        new Batch(
                                0,
                                List.of(
                                        new CreateSequenceCommand(
                                                new Ticket(registration, 2 * i + 1, 2 * i + 1),
                                                schema,
                                                name,
                                                PLAIN,
                                                false,
                                                0),
                                        new NextByNameCommand(
                                                new Ticket(registration, 2 * i + 2, 2 * i + 2),
                                                schema,
                                                name,
                                                1 + i % 7,
                                                false))));
            }
            groups.add(group);
        }
    }

    @Override
    public CompletableFuture<Supplier<List<SequenceRow>>> chosen(SequenceChoice choice) {
        List<GroupSequences> all = new ArrayList<>();
        for (GroupState group : groups) {
            all.add(new GroupSequences(group.group(), group.sequenceList()));
        }
        return CompletableFuture.completedFuture(
                () -> {
                    List<SequenceRow> rows = GroupSequences.rows(all, choice);
                    read.addAndGet(rows.size());
                    return rows;
                });
    }

    @Override
    public CompletableFuture<List<SequenceRow>> sequences(@Nullable Set<QualifiedName> names) {
        SequenceChoice choice =
                names == null
                        ? SequenceChoice.ALL
                        : new SequenceChoice(
                                n -> names.contains(new QualifiedName(n.schema(), n.name())),
                                SequenceChoice.ALL.order(),
                                Long.MAX_VALUE);
        return chosen(choice).thenApply(Supplier::get);
    }

    /** Returns a source that ignores filters and always returns everything. */
    QuerySource withoutChoice() {
        return new QuerySource() {
            @Override
            public CompletableFuture<List<SequenceRow>> sequences(
                    @Nullable Set<QualifiedName> names) {
                return StoredSource.this.sequences(names);
            }

            @Override
            public CompletableFuture<CatalogState> catalogState() {
                return cluster.catalogState();
            }

            @Override
            public CompletableFuture<ClusterReport> report() {
                return cluster.report();
            }

            @Override
            public List<NodeRow> nodes() {
                return cluster.nodes();
            }

            @Override
            public List<GroupInfo> groups() {
                return cluster.groups();
            }

            @Override
            public List<SlotRun> slots() {
                return cluster.slots();
            }

            @Override
            public List<SettingRow> settings() {
                return cluster.settings();
            }
        };
    }

    @Override
    public CompletableFuture<CatalogState> catalogState() {
        return cluster.catalogState();
    }

    @Override
    public CompletableFuture<ClusterReport> report() {
        return cluster.report();
    }

    @Override
    public List<NodeRow> nodes() {
        return cluster.nodes();
    }

    @Override
    public List<GroupInfo> groups() {
        return cluster.groups();
    }

    @Override
    public List<SlotRun> slots() {
        return cluster.slots();
    }

    @Override
    public List<SettingRow> settings() {
        return cluster.settings();
    }
}
