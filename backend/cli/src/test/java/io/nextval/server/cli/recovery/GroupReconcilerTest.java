package io.nextval.server.cli.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.command.AdoptSlotsCommand;
import io.nextval.server.command.AssignSlotsCommand;
import io.nextval.server.command.BeginTaskCommand;
import io.nextval.server.command.CreateSchemaCommand;
import io.nextval.server.command.CreateSequenceCommand;
import io.nextval.server.command.FinishTaskCommand;
import io.nextval.server.command.NextByNameCommand;
import io.nextval.server.command.PrepareTaskCommand;
import io.nextval.server.command.value.SchemaRef;
import io.nextval.server.command.value.Target;
import io.nextval.server.command.value.Task;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.TestDefinitions;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.view.SchemaInfo;
import io.nextval.sql.model.DataType;
import io.nextval.sql.model.SequenceDefinition;
import io.nextval.wire.SlotRun;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;
import java.util.Map;

/** The logs of a catalog and of its one sequencer group end at different places. */
@Timeout(60)
final class GroupReconcilerTest {
    private static final Target ORDERS = new Target("public", "orders");
    private static final Task DROP = new Task.DropSequences(List.of(ORDERS), false);

    private final OfflineGroup catalog = new OfflineGroup(GroupState.empty(0));
    private final OfflineGroup group = new OfflineGroup(GroupState.empty(1));
    private final GroupReconciler ends = new GroupReconciler(List.of(catalog, group));

    @BeforeEach
    void begin() {
        catalog.apply(new AssignSlotsCommand(List.of(new SlotRun(0, 4095, 1))));
        group.apply(new AdoptSlotsCommand(0, 4095));
        create("public", "orders", 0);
    }

    private Answer create(String schema, String name, long schemaId) {
        SequenceDefinition plain =
                TestDefinitions.of(DataType.BIGINT, 1, 1, 1, Long.MAX_VALUE, false, 1, true);
        return group.apply(
                new CreateSequenceCommand(group.ticket(), schema, name, plain, false, schemaId));
    }

    private long begin(Task task) {
        Answer answer = catalog.apply(new BeginTaskCommand(catalog.ticket(), task));
        assertThat(answer).isInstanceOf(Answer.Started.class);
        return ((Answer.Started) answer).taskId();
    }

    private void prepare(long task) {
        assertThat(group.apply(new PrepareTaskCommand(task, List.of(ORDERS), List.of(), 0)))
                .isInstanceOf(Answer.Prepared.class);
    }

    /** Whether the sequence exists. It must not be locked. */
    private boolean hasOrders() {
        assertThat(group.state().lockingTask()).isZero();
        assertThat(catalog.state().currentTask()).isNull();
        return group.apply(new NextByNameCommand(group.ticket(), "public", "orders", 1, false))
                instanceof Answer.Granted;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void finishesATaskThatWasInProgress(boolean prepared) {
        long task = begin(DROP);
        if (prepared) {
            prepare(task);
        }

        ends.endStartedTasks(Map.of());

        assertThat(hasOrders()).isFalse();
    }

    /** The catalog has finished the task, and its log shows whether it was committed. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void endsATaskWhoseEndTheGroupHasMissed(boolean commit) {
        prepare(7);

        ends.endStartedTasks(Map.of(7L, commit));

        assertThat(hasOrders()).isEqualTo(!commit);
    }

    @Test
    void abortsATaskWhoseOutcomeIsUnknown() {
        prepare(7);

        ends.endStartedTasks(Map.of());

        assertThat(hasOrders()).isTrue();
    }

    /** A group refuses a finished task's id, and a sequence under a dropped schema's id. */
    @Test
    void doesNotReuseIdsThatTheCatalogHasLost() {
        SchemaRef lost = new SchemaRef(3, "lost");
        group.apply(new PrepareTaskCommand(9, List.of(), List.of(lost), 0));
        group.apply(new FinishTaskCommand(9, true));

        ends.skipIds();

        catalog.apply(new CreateSchemaCommand(catalog.ticket(), "shop", false));
        long id =
                catalog.state().schemas().stream()
                        .filter(schema -> schema.name().equals("shop"))
                        .mapToLong(SchemaInfo::id)
                        .findFirst()
                        .orElseThrow();
        assertThat(create("shop", "bills", id)).isInstanceOf(Answer.Done.class);
        begin(DROP);
        ends.endStartedTasks(Map.of());
        assertThat(hasOrders()).isFalse();
        assertThat(catalog.state().users()).isEmpty();
        assertThat(catalog.state().schemas())
                .extracting(SchemaInfo::name)
                .containsExactly("public", "shop");
    }

    @Test
    void recreatesAMissingSchemaThatContainsSequences() {
        create("shop", "bills", 1);

        assertThat(ends.createSchemas()).containsExactly("shop");

        assertThat(catalog.state().schemas())
                .extracting(SchemaInfo::name)
                .containsExactly("public", "shop");
        assertThat(ends.createSchemas()).isEmpty();
    }
}
