package io.nextval.server.cluster.planner;

import static java.util.Objects.requireNonNull;

import io.nextval.server.cluster.health.ClusterHealth;

import java.time.Duration;
import java.util.List;

/**
 * Runs the planner of one node through a text: health in, actions out.
 *
 * <pre>
 * cluster ATTRIBUTE…     starts a case with a healthy, idle cluster of the nodes n1, n2, …
 * catalog ATTRIBUTE…     changes what the catalog stores
 * node ID ATTRIBUTE…     changes or adds a node
 * group N ATTRIBUTE…     changes a group; group 0 is the catalog
 * plan [SECONDS]         plans now, and then once a second until an action starts or the time is up
 * finish N [PROBLEM]     ends the running action of a group; with a problem, as a failure
 * </pre>
 *
 * <p>{@link TranscriptCluster} lists the attributes. Lines that start with {@code >} are the output
 * of {@code plan}, and those with {@code #} are comments. Actions are not executed: a case states
 * their effects itself.
 */
final class Transcript {
    private final StringBuilder output = new StringBuilder();
    private TranscriptCluster cluster = new TranscriptCluster(List.of());
    private History history = History.EMPTY;
    private long nowNanos;

    private Transcript() {}

    /** Returns the text with the planner's output in place of the expected one. */
    static String run(List<String> lines) {
        Transcript transcript = new Transcript();
        for (int i = 0; i < lines.size(); i++) {
            try {
                transcript.read(lines.get(i));
            } catch (RuntimeException e) {
                throw new AssertionError("line " + (i + 1) + ": " + lines.get(i), e);
            }
        }
        return transcript.output.toString();
    }

    private void read(String line) {
        if (line.startsWith(">")) {
            return;
        }
        output.append(line).append('\n');
        if (line.isEmpty() || line.startsWith("#")) {
            return;
        }
        List<String> words = List.of(line.split(" +", -1));
        switch (words.get(0)) {
            case "cluster" -> {
                cluster = new TranscriptCluster(from(1, words));
                history = History.EMPTY;
            }
            case "catalog" -> cluster.catalog.set(from(1, words));
            case "node" -> cluster.node(words.get(1)).set(from(2, words));
            case "group" -> cluster.group(Integer.parseInt(words.get(1))).set(from(2, words));
            case "plan" -> plan(words.size() > 1 ? Integer.parseInt(words.get(1)) : 0);
            case "finish" ->
                    finish(Integer.parseInt(words.get(1)), String.join(" ", from(2, words)));
            default -> throw new IllegalArgumentException("unknown command");
        }
    }

    private static List<String> from(int first, List<String> words) {
        return words.subList(first, words.size());
    }

    private void finish(int group, String problem) {
        Action running = requireNonNull(history.running().get(group), "no action is running");
        history = history.finished(running, problem, nowNanos);
    }

    private void plan(int limitSeconds) {
        Settings settings = cluster.settings();
        CatalogSummary catalog = cluster.summary();
        ClusterHealth health = cluster.health();
        Plan plan = ClusterPlanner.plan(settings, catalog, health, history, nowNanos);
        int seconds = 0;
        for (; seconds < limitSeconds && plan.start().isEmpty(); seconds++) {
            nowNanos += Duration.ofSeconds(1).toNanos();
            plan = ClusterPlanner.plan(settings, catalog, health, plan.history(), nowNanos);
        }
        history = plan.history();
        if (plan.actions().isEmpty()) {
            print("nothing");
        } else if (seconds > 0) {
            print("after " + seconds + " s");
        }
        for (Action action : plan.actions()) {
            print(
                    "group "
                            + action.group()
                            + " "
                            + state(action, plan)
                            + ": "
                            + action.text()
                            + ", because "
                            + action.reason());
            if (!action.obstacle().isEmpty()) {
                print("  obstacle: " + action.obstacle());
            }
        }
    }

    private static String state(Action action, Plan plan) {
        if (plan.start().contains(action)) {
            return "starts";
        } else if (!action.obstacle().isEmpty()) {
            return "blocked";
        }
        return action.step() == null || plan.history().running().containsValue(action)
                ? "running"
                : "queued";
    }

    private void print(String line) {
        output.append("> ").append(line).append('\n');
    }
}
