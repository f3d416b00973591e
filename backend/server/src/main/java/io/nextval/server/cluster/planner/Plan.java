package io.nextval.server.cluster.planner;

import java.util.List;

/**
 * The result of planning. Immutable.
 *
 * @param start the actions to start now, at most one for each group
 * @param actions all actions that are running, due or blocked, by group and priority
 * @param history the history for the next call, in which {@code start} is running
 */
public record Plan(List<Action> start, List<Action> actions, History history) {}
