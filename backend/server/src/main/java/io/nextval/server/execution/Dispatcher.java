package io.nextval.server.execution;

import io.nextval.server.cluster.ClusterView;
import io.nextval.server.cluster.health.Timing;
import io.nextval.server.command.Command;
import io.nextval.server.command.Feature;
import io.nextval.server.command.NextByNameCommand;
import io.nextval.server.command.NextCommand;
import io.nextval.server.command.OnCounterCommand;
import io.nextval.server.command.RegisterClientCommand;
import io.nextval.server.command.ReserveCommand;
import io.nextval.server.command.SetValueCommand;
import io.nextval.server.command.value.CommandFormatException;
import io.nextval.server.config.ServerLimits;
import io.nextval.server.config.TimingProfile;
import io.nextval.server.consensus.proposal.Proposal;
import io.nextval.server.consensus.raft.GroupReplica;
import io.nextval.server.endpoint.binary.ClientInfo;
import io.nextval.server.endpoint.binary.Replies;
import io.nextval.server.endpoint.binary.Request;
import io.nextval.server.endpoint.binary.RequestHandler;
import io.nextval.server.execution.context.Actors;
import io.nextval.server.execution.errors.FailureFrames;
import io.nextval.server.execution.errors.NearestNames;
import io.nextval.server.execution.statements.StatementRouter;
import io.nextval.server.execution.statements.ddl.CommandPlanner;
import io.nextval.server.execution.statements.reply.AnswerMessages;
import io.nextval.server.execution.statements.reply.Outcome;
import io.nextval.server.instruments.Events;
import io.nextval.server.security.auth.SessionUser;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.value.StateLimits;
import io.nextval.server.status.ClusterStatusCollector;
import io.nextval.server.threads.Background;
import io.nextval.server.threads.DaemonThreads;
import io.nextval.sql.Parser;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.error.SqlState;
import io.nextval.wire.Compile;
import io.nextval.wire.Execute;
import io.nextval.wire.Failure;
import io.nextval.wire.Frame;
import io.nextval.wire.GetTopology;
import io.nextval.wire.Next;
import io.nextval.wire.NextByName;
import io.nextval.wire.NumberFor;
import io.nextval.wire.Program;
import io.nextval.wire.Redirect;
import io.nextval.wire.RedirectReason;
import io.nextval.wire.Register;
import io.nextval.wire.Reserve;
import io.nextval.wire.SetValue;
import io.nextval.wire.program.ProgramKind;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Routes each request: draws go from the event loop straight to their group's leader, and SQL text
 * goes to a few parser threads.
 */
public final class Dispatcher implements RequestHandler, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Dispatcher.class);
    private static final int PARSERS = 2;
    private static final long LOOK_MILLIS = 100;
    private static final long WARM_UP_DELAY_MILLIS = 2_000;

    private static final long VALUES_MAX = ServerLimits.VALUES_PER_REQUEST.value();

    private static final Failure TOO_MANY_TEXTS =
            FailureFrames.overloaded("too many statements are waiting to be parsed");

    private final ClusterView view;
    private final PostCommitActions postCommitActions;
    private final StatementRouter statements;
    private final Actors actors;
    private final Events events;
    private final ThreadPoolExecutor parsers;

    public Dispatcher(ClusterView view, ClusterStatusCollector clusterStatus, Events events) {
        this.events = events;
        this.view = view;
        this.actors = new Actors(view);
        this.parsers =
                new ThreadPoolExecutor(
                        PARSERS,
                        PARSERS,
                        1,
                        TimeUnit.MINUTES,
                        new ArrayBlockingQueue<>(ServerLimits.STATEMENTS_WAITING.asInt()),
                        DaemonThreads.named("sql-parser"));
        parsers.allowCoreThreadTimeOut(true);
        NearestNames names = new NearestNames(view);
        this.postCommitActions = new PostCommitActions(view, names);
        this.statements = new StatementRouter(view, clusterStatus, names, parsers);
        if (!view.config().embedded()) {
            warmUpLater();
        }
    }

    /**
     * Delays the warm-up until some time after this node has caught up, so that it does not compete
     * with the first requests after a restart of the whole cluster.
     */
    private void warmUpLater() {
        boolean serves = view.replicas().stream().allMatch(GroupReplica::hasAppliedTerm);
        Background.after(serves ? WARM_UP_DELAY_MILLIS : LOOK_MILLIS, TimeUnit.MILLISECONDS)
                .execute(serves ? this::warmUp : this::warmUpLater);
    }

    private void warmUp() {
        try {
            // A group pauses while a snapshot begins, so load the snapshot classes in advance.
            parsers.execute(() -> GroupState.empty(GroupState.CATALOG_GROUP).snapshot());
            if (TimingProfile.WARMS_UP) {
                parsers.execute(Parser::warmUp);
                statements.warmUp();
            }
        } catch (RejectedExecutionException e) {
            LOG.debug("the node stopped during its warm-up", e);
        }
    }

    /** How many texts were parsed so far, and not found in the cache. */
    long parses() {
        return statements.parses();
    }

    @Override
    public void handle(Frame request, int requestId, Replies replies) {
        if (request instanceof Next r) {
            Command.Ticketed next =
                    new NextCommand(r.ticket(), r.sequenceId(), r.count(), r.atomic());
            draw(r.group(), r.count(), next, requestId, replies);
        } else if (request instanceof NextByName r) {
            nextByName(r, requestId, replies);
        } else if (request instanceof NumberFor r) {
            carryOut(statements.numberFor(r, replies.client()), requestId, replies);
        } else if (request instanceof SetValue r) {
            setValue(r, requestId, replies);
        } else if (request instanceof Reserve r) {
            reserve(r, requestId, replies);
        } else if (request instanceof Register r) {
            register(r, requestId, replies);
        } else if (request instanceof GetTopology) {
            replies.reply(requestId, view.topology());
        } else if (request instanceof Compile r) {
            parse(requestId, replies, () -> statements.compile(r, replies.client()));
        } else if (request instanceof Execute r) {
            execute(r, requestId, replies);
        } else {
            throw new IllegalStateException("no handler for " + request.getClass().getSimpleName());
        }
    }

    /** One thread plans all requests: the event loop, unless a text must be parsed. */
    @Override
    public void handleInOrder(List<Request> requests) {
        List<Outcome> outcomes = new ArrayList<>();
        if (plan(requests, outcomes, false)) {
            return;
        }
        try {
            parsers.execute(() -> plan(requests, outcomes, true));
        } catch (RejectedExecutionException e) {
            requests.forEach(each -> each.replies().reply(each.id(), TOO_MANY_TEXTS));
        }
    }

    /**
     * Plans the requests that have no outcome yet, and proposes all. False if it may not parse one.
     */
    private boolean plan(List<Request> requests, List<Outcome> outcomes, boolean mayParse) {
        for (Request request : requests.subList(outcomes.size(), requests.size())) {
            Outcome outcome;
            try {
                outcome = plan(request.frame(), request.replies().client(), mayParse);
            } catch (RuntimeException | Error e) {
                outcome = new Outcome.Answered(FailureFrames.of(e));
            }
            if (outcome == null) {
                return false;
            }
            outcomes.add(outcome);
        }
        new OrderedDraws(view, postCommitActions).run(requests, outcomes);
        return true;
    }

    private @Nullable Outcome plan(Frame request, ClientInfo client, boolean mayParse) {
        if (request instanceof Execute text) {
            Outcome known = statements.numberFor(text, client);
            return known == null && mayParse ? statements.execute(text, client) : known;
        }
        return statements.numberFor((NumberFor) request, client);
    }

    private void execute(Execute r, int requestId, Replies replies) {
        Outcome number = statements.numberFor(r, replies.client());
        if (number == null) {
            parse(requestId, replies, () -> statements.execute(r, replies.client()));
        } else {
            carryOut(number, requestId, replies);
        }
    }

    private void register(Register r, int requestId, Replies replies) {
        Command command;
        try {
            long userId = actors.of(replies.client().sessionUser()).userId();
            command = new RegisterClientCommand(userId, r.clientId());
        } catch (SqlException e) {
            replies.reply(requestId, FailureFrames.of(e));
            return;
        }
        propose(r.group(), command, AnswerMessages.NONE, requestId, replies);
    }

    private void nextByName(NextByName r, int requestId, Replies replies) {
        Command.Ticketed command;
        try {
            command =
                    new NextByNameCommand(r.ticket(), r.schema(), r.name(), r.count(), r.atomic());
        } catch (CommandFormatException e) {
            replies.reply(requestId, badName(e));
            return;
        }
        draw(r.group(), r.count(), command, requestId, replies);
    }

    /** Limits the count, so that one user cannot exhaust a sequence in one request. */
    private void draw(
            int group, long count, Command.Ticketed command, int requestId, Replies replies) {
        if (count > VALUES_MAX && !mayTakeAll(replies.client().sessionUser())) {
            replies.reply(requestId, FailureFrames.tooManyValues(count, VALUES_MAX));
        } else {
            proposeAs(group, command, requestId, replies);
        }
    }

    /** True for superusers: an import moves a sequence on by any distance in one step. */
    private boolean mayTakeAll(SessionUser sessionUser) {
        try {
            return actors.of(sessionUser).unlimited();
        } catch (SqlException e) {
            return true; // the proposal is refused for the same reason, and says so
        }
    }

    private void setValue(SetValue r, int requestId, Replies replies) {
        Command.Ticketed command;
        try {
            command = new SetValueCommand(r.ticket(), r.schema(), r.name(), r.value(), r.called());
        } catch (CommandFormatException e) {
            replies.reply(requestId, badName(e));
            return;
        }
        proposeAs(r.group(), command, requestId, replies);
    }

    /** A block may always be shorter than asked for. */
    private void reserve(Reserve r, int requestId, Replies replies) {
        Command.Ticketed command;
        try {
            command =
                    new ReserveCommand(
                            r.ticket(),
                            r.schema(),
                            r.name(),
                            Math.min(r.count(), VALUES_MAX),
                            view.config().blockValidityMillis());
        } catch (CommandFormatException e) {
            replies.reply(requestId, badName(e));
            return;
        }
        proposeAs(r.group(), command, requestId, replies);
    }

    private static Failure badName(CommandFormatException e) {
        return FailureFrames.of(SqlState.NAME_TOO_LONG, String.valueOf(e.getMessage()));
    }

    /** Proposes a command in the name of the connection's user, if one has logged in. */
    private void proposeAs(int group, Command.Ticketed command, int requestId, Replies replies) {
        SessionUser sessionUser = replies.client().sessionUser();
        Command.Ticketed named = command;
        if (sessionUser.loggedIn()) {
            try {
                named = CommandPlanner.by(actors.of(sessionUser), command);
            } catch (SqlException e) {
                replies.reply(requestId, FailureFrames.of(e));
                return;
            }
        }
        propose(group, named, AnswerMessages.NONE, requestId, replies);
    }

    private void carryOut(Outcome outcome, int requestId, Replies replies) {
        if (outcome instanceof Outcome.Answered answered) {
            replies.reply(requestId, unlessBootstrapping(answered.frame()));
        } else if (outcome instanceof Outcome.Proposed proposed) {
            if (draws(proposed.command())) {
                replies.countAsDraw();
            }
            propose(proposed.group(), proposed.command(), proposed.messages(), requestId, replies);
        } else if (outcome instanceof Outcome.Noted noted) {
            carryOut(noted.outcome(), requestId, noted.note().on(replies, events));
        } else if (outcome instanceof Outcome.Shown shown) {
            carryOut(shown.outcome(), requestId, shown.way().apply(replies));
        } else if (outcome instanceof Outcome.Later later) {
            var unused =
                    later.outcome()
                            .whenComplete(
                                    (ready, problem) -> {
                                        if (problem == null) {
                                            answer(
                                                    requestId,
                                                    replies,
                                                    () -> carryOut(ready, requestId, replies));
                                        } else {
                                            replies.reply(requestId, FailureFrames.of(problem));
                                        }
                                    });
        }
    }

    private static boolean draws(Command wrapped) {
        Command command = wrapped.withoutUser();
        return switch (command.tag()) {
            case NEXT, NEXT_BY_NAME, NUMBER_FOR, COUNTER_KEY -> true;
            default -> command instanceof OnCounterCommand counter && draws(counter.command());
        };
    }

    /** A driver would wait for the slot map in silence, so this tells it what the cluster lacks. */
    private Frame unlessBootstrapping(Frame answer) {
        if (view.slots().isEmpty()
                && answer instanceof Program program
                && (!program.sequences().isEmpty()
                        || (program.kind() == ProgramKind.COMMAND
                                && program.slot() != Program.CATALOG_SLOT))) {
            return FailureFrames.bootstrapping(view.bootstrapStatus());
        }
        return answer;
    }

    private void propose(
            int group, Command command, AnswerMessages messages, int requestId, Replies replies) {
        GroupReplica replica = view.replica(group);
        if (replica == null) {
            replies.reply(requestId, withoutReplica(group));
            return;
        }
        Proposal proposal =
                new WireProposal(command, messages, replica, postCommitActions, replies, requestId);
        if (proposal.command().feature() == Feature.BASE
                || !replica.leading()
                || replica.allSupport(proposal.command())) {
            replica.draw(proposal);
            return;
        }
        afterAHeartbeat(
                () ->
                        answer(
                                requestId,
                                replies,
                                () -> proposeOrRefuse(replica, proposal, requestId, replies)));
    }

    /**
     * This node may be about to create the group. After MOVED, a client would take a new request
     * id, although the group's leader may have executed an earlier attempt.
     */
    static Redirect withoutReplica(int group) {
        boolean possible = group > 0 && group <= StateLimits.GROUPS_MAX;
        return new Redirect(possible ? RedirectReason.NOT_LEADER : RedirectReason.MOVED, group, "");
    }

    /** Waits until a node that has just been upgraded has reported that. */
    static void afterAHeartbeat(Runnable then) {
        Background.after(Timing.HEARTBEAT + 3 * Timing.TICK / 2, TimeUnit.NANOSECONDS)
                .execute(then);
    }

    private void proposeOrRefuse(
            GroupReplica replica, Proposal proposal, int requestId, Replies replies) {
        Map<String, Integer> older = replica.heldBackBy(proposal.command());
        if (older.isEmpty()) {
            replica.propose(proposal);
        } else if (view.slots().isEmpty()) {
            replies.reply(requestId, FailureFrames.bootstrapping(view.bootstrapStatus()));
        } else {
            replies.reply(
                    requestId,
                    FailureFrames.unread(proposal.command().feature(), replica.group(), older));
        }
    }

    /** Turns an exception into a reply; otherwise the client would wait in vain. */
    private static void answer(int requestId, Replies replies, Runnable work) {
        try {
            work.run();
        } catch (RuntimeException | Error e) {
            replies.reply(requestId, FailureFrames.of(e));
        }
    }

    private void parse(int requestId, Replies replies, Supplier<Outcome> work) {
        try {
            parsers.execute(
                    () ->
                            answer(
                                    requestId,
                                    replies,
                                    () -> carryOut(work.get(), requestId, replies)));
        } catch (RejectedExecutionException e) {
            replies.reply(requestId, TOO_MANY_TEXTS);
        }
    }

    @Override
    public void close() {
        parsers.shutdownNow();
        statements.close();
    }
}
