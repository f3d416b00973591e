package io.nextval.server.node;

import io.nextval.client.calls.PendingDraw;
import io.nextval.server.cluster.ClusterView;
import io.nextval.server.consensus.raft.GroupReplica;
import io.nextval.server.endpoint.gateway.LocalBlocks;
import io.nextval.server.execution.context.Actors;
import io.nextval.server.instruments.CallKind;
import io.nextval.server.instruments.CallOutcome;
import io.nextval.server.instruments.Meters;
import io.nextval.server.query.run.Actor;
import io.nextval.server.security.auth.SessionUser;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.view.Caller;
import io.nextval.sql.error.SqlException;
import io.nextval.wire.Granted;

import org.jspecify.annotations.Nullable;

/**
 * Serves the draws of the PostgreSQL and HTTP ports from this leader's blocks, which saves the
 * round trip to its own client port. Every other draw, and every error, takes that way.
 * Thread-safe.
 */
final class PortDraws implements LocalBlocks {
    private final ClusterView view;
    private final Actors actors;
    private final Meters meters;

    PortDraws(ClusterView view, Meters meters) {
        this.view = view;
        this.actors = new Actors(view);
        this.meters = meters;
    }

    @Override
    public void draw(PendingDraw draw, SessionUser user) {
        for (GroupReplica replica : view.replicas()) {
            if (replica.memoryDraws().has(draw.sequenceId(), draw.count())
                    && tryDraw(replica, draw, user)) {
                return;
            }
        }
        draw.start();
    }

    private boolean tryDraw(GroupReplica replica, PendingDraw draw, SessionUser user) {
        Caller caller;
        try {
            Actor actor = actors.of(user);
            caller =
                    user.loggedIn()
                            ? new Caller(actor.userId(), actor.superuser())
                            : Caller.ANYBODY;
        } catch (SqlException e) {
            return false; // the client port reports it
        }
        long begunNanos = System.nanoTime();
        return replica.memoryDraws()
                .tryDraw(
                        draw.sequenceId(),
                        draw.count(),
                        caller,
                        draw::isWaiting,
                        values -> ended(draw, values, begunNanos));
    }

    private void ended(PendingDraw draw, Answer.@Nullable Granted values, long begunNanos) {
        if (values != null) {
            meters.answered(CallKind.NEXT, CallOutcome.OK, System.nanoTime() - begunNanos);
            draw.complete(
                    new Granted(
                            values.sequenceId(),
                            values.first(),
                            values.count(),
                            values.increment(),
                            null));
        } else if (draw.isWaiting()) {
            draw.start();
        }
    }
}
