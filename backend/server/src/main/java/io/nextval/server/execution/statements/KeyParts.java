package io.nextval.server.execution.statements;

import io.nextval.server.cluster.ClusterView;
import io.nextval.server.cluster.reads.GroupReads;
import io.nextval.server.execution.errors.FailureFrames;
import io.nextval.server.query.run.Actor;
import io.nextval.server.state.view.DumpedKeys;
import io.nextval.sql.error.SqlState;
import io.nextval.wire.Frame;
import io.nextval.wire.Result;
import io.nextval.wire.program.ResultColumn;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Runs {@code SHOW KEYS PART n}, which a dump asks for n from 0 on until there is none. A part has
 * those keys of a sequence whose hashes begin with one byte. A slot move keeps that byte.
 */
final class KeyParts {
    static final List<ResultColumn> COLUMNS =
            List.of(
                    new ResultColumn("schema", "text"),
                    new ResultColumn("name", "text"),
                    new ResultColumn("keys", "text"));

    private final GroupReads reads;

    KeyParts(ClusterView view) {
        this.reads = new GroupReads(view);
    }

    CompletableFuture<Frame> read(long part, Actor actor) {
        if (!actor.mayDump()) {
            return CompletableFuture.completedFuture(
                    FailureFrames.of(
                            SqlState.INSUFFICIENT_PRIVILEGE,
                            "only superusers and the dump_user may read the data of a dump"));
        } else if (part < 0 || part >= DumpedKeys.PARTS) {
            return CompletableFuture.completedFuture(
                    FailureFrames.of(
                            SqlState.INVALID_PARAMETER_VALUE,
                            "the part must be between 0 and " + (DumpedKeys.PARTS - 1)));
        }
        return reads.all(state -> state.dumpedKeys((int) part))
                .thenApply(groups -> rows(groups.stream().flatMap(List::stream).toList()));
    }

    private static Frame rows(List<DumpedKeys> keys) {
        List<List<@Nullable Object>> rows = new ArrayList<>(keys.size());
        for (DumpedKeys each : keys) {
            rows.add(List.of(each.sequence().schema(), each.sequence().name(), each.packed()));
        }
        return new Result(COLUMNS, rows, -1, List.of());
    }
}
