package io.nextval.server.cluster.control;

import static java.util.Objects.requireNonNull;

import io.nextval.server.cluster.health.ClusterHealth;
import io.nextval.server.cluster.health.HealthTracker;
import io.nextval.server.cluster.health.Heartbeat;
import io.nextval.server.cluster.health.Observation;
import io.nextval.server.cluster.health.Timing;
import io.nextval.server.cluster.planner.Action;
import io.nextval.server.cluster.planner.CatalogSummary;
import io.nextval.server.cluster.planner.ClusterPlanner;
import io.nextval.server.cluster.planner.History;
import io.nextval.server.cluster.planner.Plan;
import io.nextval.server.cluster.planner.Settings;
import io.nextval.server.cluster.planner.Step;
import io.nextval.server.command.value.Task;
import io.nextval.server.consensus.peers.PeerIds;
import io.nextval.server.consensus.proposal.GroupUnavailableException;
import io.nextval.server.instruments.LogText;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.view.MoveInfo;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * The control loop of one node. Each tick observes the cluster's health, calls the {@link
 * ClusterPlanner}, and starts the actions that are due. It never waits for an action: the outcome
 * goes into the {@link History}, and causes the next tick. Runs on its {@link Loop}, unless a
 * method says otherwise.
 */
public final class Controller {
    private static final Logger LOG = LoggerFactory.getLogger(Controller.class);

    private final Settings settings;
    private final LocalGroups groups;
    private final Loop loop;
    private final HealthTracker tracker;
    private final ActionExecutor executor;

    private History history = History.EMPTY;
    private @Nullable CatalogSummary catalog;

    /** What {@link #catalog} was read from: the applied entries, and the numbers of groups. */
    private List<Number> catalogSource = List.of();

    /** The latest step in each group. A step that changes nothing must not repeat without pause. */
    private final Map<Integer, Step> lastSteps = new HashMap<>();

    /** This node's time, which stands still while the process is paused. */
    private long nowNanos;

    private long clockNanos;

    private volatile Heartbeat heartbeat;
    private volatile @Nullable ClusterHealth health;
    private volatile List<Action> actions = List.of();

    /**
     * @param starting this node's version and heap
     */
    public Controller(Settings settings, Heartbeat starting, LocalGroups groups, Loop loop) {
        this.settings = settings;
        this.groups = groups;
        this.loop = loop;
        this.tracker =
                new HealthTracker(
                        PeerIds.node(settings.peer()), starting, settings.replaceVoterNanos());
        this.executor = new ActionExecutor(groups, loop);
        this.heartbeat = starting;
        this.clockNanos = loop.nanos();
    }

    /** This node's heartbeat as of the latest tick. Thread-safe. */
    public Heartbeat heartbeat() {
        return heartbeat;
    }

    /** The cluster's health as of the latest tick; null before the first. Thread-safe. */
    public @Nullable ClusterHealth health() {
        return health;
    }

    /** This node's actions that are running, due or blocked. Thread-safe. */
    public List<Action> actions() {
        return actions;
    }

    public void received(String node, Heartbeat reported) {
        tracker.received(node, reported, now());
    }

    /** From now on, only transfers this node's leaderships. */
    public void stop() {
        tracker.stop();
        history = history.withoutFailures();
        tick();
    }

    /** Whether an action is under way. After {@link #stop}, the node may exit once none is. */
    public boolean isBusy() {
        return !history.running().isEmpty();
    }

    /** Observes and plans once. Call it every {@link Timing#TICK}, and when the catalog changes. */
    public void tick() {
        long now = now();
        Observation seen = groups.observe();
        // The catalog before the health, so that a slot map is never newer than the version.
        CatalogSummary view = catalog(seen);
        ClusterHealth observed = tracker.observe(seen, now);
        heartbeat = tracker.heartbeat();
        health = observed;
        Plan plan = ClusterPlanner.plan(settings, view, observed, history, now);
        MoveInfo move = view.lastMove();
        if (move != null
                && move.id() != history.moves().lastId()
                && observed.leads(observed.catalog())) {
            log(move, plan.history().moves());
        }
        history = plan.history();
        for (Action action : plan.actions()) {
            if (action.kind() == Action.Kind.GROUPS
                    && action.step() == null
                    && !actions.contains(action)) {
                LOG.info("cannot {} yet: {}", action.text(), action.obstacle());
            }
        }
        actions = plan.actions();
        plan.start().forEach(this::start);
    }

    private long now() {
        long clock = loop.nanos();
        nowNanos += Math.min(clock - clockNanos, Timing.STEP_MAX);
        clockNanos = clock;
        return nowNanos;
    }

    private CatalogSummary catalog(Observation seen) {
        GroupState state = seen.replicas().get(GroupState.CATALOG_GROUP).state();
        List<Number> source =
                List.of(state.appliedEntries(), seen.replicas().size(), seen.createdGroups());
        if (catalog == null || !source.equals(catalogSource)) {
            catalog = CatalogSummary.of(state, seen.replicas().size(), seen.createdGroups());
            catalogSource = source;
        }
        return catalog;
    }

    private void start(Action action) {
        Step step = requireNonNull(action.step());
        boolean repeated = step.equals(lastSteps.put(action.group(), step));
        boolean quiet =
                (step instanceof Step.BeginMove move && move.run().slots() > 1)
                        || (repeated && !(step instanceof Step.Transfer));
        LOG.atLevel(quiet ? Level.DEBUG : Level.INFO)
                .log("group {}: {}, because {}", action.group(), action.text(), action.reason());
        if (!repeated && step instanceof Step.Reconfigure change && change.replacesDead()) {
            LOG.warn(
                    "group {}: {} and loses its vote; start it again, or remove it with ALTER CLUSTER REMOVE NODE",
                    action.group(),
                    action.reason());
        }
        var unused =
                CompletableFuture.completedFuture(step)
                        .thenCompose(same -> executor.start(action.group(), step))
                        .exceptionally(failure -> problem(action, failure))
                        .thenAccept(
                                problem ->
                                        loop.after(0, () -> finished(action, problem, repeated)));
    }

    private static String problem(Action action, Throwable failure) {
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null
                        ? failure.getCause()
                        : failure;
        boolean expected = cause instanceof GroupUnavailableException;
        LOG.atLevel(expected ? Level.DEBUG : Level.WARN)
                .log(
                        "group {}: cannot {}; retrying: {}",
                        action.group(),
                        action.text(),
                        cause.toString());
        return expected ? String.valueOf(cause.getMessage()) : cause.toString();
    }

    private void finished(Action action, String problem, boolean repeated) {
        if (!problem.isEmpty() && action.step() instanceof Step.Transfer) {
            LOG.info("group {}: keeping the leadership, because {}", action.group(), problem);
        }
        history = history.finished(action, problem, now());
        if (!repeated || !problem.isEmpty() || heartbeat.stopping()) {
            tick();
        }
    }

    private static void log(MoveInfo last, History.Moves moves) {
        Task.MoveSlots move = last.move();
        if (last.committed()) {
            LOG.info(
                    "moved slots {} to {} with {} sequences from group {} to group {}",
                    move.firstSlot(),
                    move.lastSlot(),
                    last.sequences(),
                    move.from(),
                    move.to());
        } else {
            LOG.warn(
                    "slots {} to {} could not move from group {} to group {}: {}; trying again in {} s",
                    move.firstSlot(),
                    move.lastSlot(),
                    move.from(),
                    move.to(),
                    LogText.escaped(last.refusal()),
                    Duration.ofNanos(moves.pauseNanos()).toSeconds());
        }
    }
}
