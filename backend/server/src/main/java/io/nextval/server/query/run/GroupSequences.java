package io.nextval.server.query.run;

import io.nextval.server.state.estimate.FurthestCounters;
import io.nextval.server.state.view.SequenceInfo;
import io.nextval.server.state.view.SequenceList;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The sequences of one group.
 *
 * @param group the group's number
 * @param all its sequences, reflecting every command that completed before the query
 */
public record GroupSequences(int group, SequenceList all) {
    private static final Comparator<SequenceRow> BY_NAME =
            Comparator.comparing(SequenceRow::schema).thenComparing(SequenceRow::name);

    /** Returns the chosen sequences of all groups, by schema and name. Slow if there are many. */
    public static List<SequenceRow> rows(List<GroupSequences> groups, SequenceChoice choice) {
        List<SequenceRow> rows = new ArrayList<>();
        for (GroupSequences group : groups) {
            FurthestCounters counters = new FurthestCounters(group.all);
            for (SequenceInfo info :
                    group.all.first(choice.test(), choice.order(), choice.most())) {
                rows.add(new SequenceRow(info, group.group, counters));
            }
        }
        if (rows.size() > choice.most()) {
            rows.sort(Comparator.comparing(row -> row.info().fullName(), choice.order()));
            rows.subList((int) choice.most(), rows.size()).clear();
        }
        rows.sort(BY_NAME);
        return rows;
    }
}
