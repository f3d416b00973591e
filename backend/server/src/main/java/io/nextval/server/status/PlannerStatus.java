package io.nextval.server.status;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * What {@code nextval status} and the status page show of the planners' work. Immutable.
 *
 * @param leaderZone the zone whose nodes should lead; empty for any
 * @param spareGroups the groups that have no slots and need none
 * @param splits why the cluster has added each group that it added by itself
 * @param actions the actions of all nodes
 */
public record PlannerStatus(
        String leaderZone,
        List<Integer> spareGroups,
        Map<Integer, String> splits,
        List<ActionStatus> actions) {
    public static final PlannerStatus NONE = new PlannerStatus("", List.of(), Map.of(), List.of());

    public PlannerStatus {
        spareGroups = List.copyOf(spareGroups);
        actions = List.copyOf(actions);
    }

    /**
     * An action in one or several groups, for operators.
     *
     * @param heading its state and its groups, as in {@code blocked in groups 1, 2}
     * @param text the action and its reason
     * @param obstacle empty if it is due
     */
    public record Summary(String heading, String text, String obstacle) {}

    /**
     * Sentences about the leader zone and the added and spare groups, in lower case and without a
     * period.
     */
    public List<String> notes() {
        List<String> notes = new ArrayList<>();
        if (!leaderZone.isEmpty()) {
            notes.add("the leader zone is " + leaderZone);
        }
        new TreeMap<>(splits)
                .forEach(
                        (group, reason) ->
                                notes.add("group " + group + " was added because " + reason));
        if (!spareGroups.isEmpty()) {
            notes.add(
                    names(spareGroups)
                            + (spareGroups.size() == 1
                                    ? " is spare: it needs"
                                    : " are spare: they need")
                            + " no slots");
        }
        return notes;
    }

    /** Merges the actions that differ only in their group and node. Blocked ones come first. */
    public List<Summary> summaries() {
        record Key(String state, String text, String obstacle) {}
        Map<Key, Set<Integer>> groups = new LinkedHashMap<>();
        for (ActionStatus action :
                actions.stream().sorted(Comparator.comparing(each -> !each.blocked())).toList()) {
            Key key =
                    new Key(
                            action.state(),
                            action.text() + " (" + action.reason() + ")",
                            action.obstacle());
            groups.computeIfAbsent(key, absent -> new TreeSet<>()).add(action.group());
        }
        List<Summary> summaries = new ArrayList<>();
        groups.forEach(
                (key, in) ->
                        summaries.add(
                                new Summary(
                                        key.state() + " in " + names(in),
                                        key.text(),
                                        key.obstacle())));
        return summaries;
    }

    private static String names(Collection<Integer> groups) {
        List<Integer> sequencers = groups.stream().filter(group -> group != 0).toList();
        if (sequencers.isEmpty()) {
            return "the catalog";
        }
        return (groups.contains(0) ? "the catalog and " : "")
                + (sequencers.size() == 1 ? "group " : "groups ")
                + sequencers.stream().map(String::valueOf).collect(Collectors.joining(", "));
    }
}
