package io.nextval.server.execution.statements;

import io.nextval.server.cluster.ClusterView;
import io.nextval.server.cluster.reads.GroupReads;
import io.nextval.server.execution.errors.FailureFrames;
import io.nextval.server.execution.statements.reply.Outcome;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.value.SequenceName;
import io.nextval.server.state.value.Slots;
import io.nextval.server.state.view.SequenceInfo;
import io.nextval.sql.error.SqlState;
import io.nextval.wire.Execute;
import io.nextval.wire.Frame;
import io.nextval.wire.Redirect;
import io.nextval.wire.RedirectReason;
import io.nextval.wire.Result;
import io.nextval.wire.program.ResultColumn;

import java.util.List;

/**
 * Answers {@link Execute#IDENTIFY} with a linearizable read. Thread-safe; never blocks. It requires
 * no privilege, because the id is the OID that every user can read in {@code pg_class}.
 */
final class IdentifyStatement {
    private static final List<ResultColumn> COLUMNS =
            List.of(new ResultColumn("id", "int8"), new ResultColumn("ids_assigned", "int8"));

    private static final Frame NOT_READY = new Redirect(RedirectReason.NOT_READY, 0, "");

    private final ClusterView view;
    private final GroupReads reads;

    IdentifyStatement(ClusterView view) {
        this.view = view;
        this.reads = new GroupReads(view);
    }

    Outcome execute(Execute request) {
        if (request.parameters().size() != 1
                || !(request.parameters().get(0) instanceof String name)) {
            return new Outcome.Answered(
                    FailureFrames.of(
                            SqlState.PROTOCOL_VIOLATION,
                            Execute.IDENTIFY + " requires one parameter, the name as a string"));
        } else if (view.slots().isEmpty()) {
            return new Outcome.Answered(NOT_READY);
        }
        return new Outcome.Later(
                reads.withoutPosition(
                                new SequenceName(request.schema(), name), IdentifyStatement::row)
                        .thenApply(row -> new Outcome.Answered(row.orElse(NOT_READY))));
    }

    private static Frame row(GroupState state, SequenceName name) {
        SequenceInfo info = state.sequenceInfo(name.schema(), name.name());
        long id = info == null ? 0 : info.id();
        long assigned = state.idsAssigned(Slots.of(name.schema(), name.name()));
        return new Result(COLUMNS, List.of(List.of(id, assigned)), -1, List.of());
    }
}
