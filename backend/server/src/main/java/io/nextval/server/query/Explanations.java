package io.nextval.server.query;

import io.nextval.server.query.plan.FilterPushdown;
import io.nextval.server.query.plan.LogicalPlan;
import io.nextval.server.query.run.QueryData;
import io.nextval.server.query.run.SequenceRow;
import io.nextval.server.state.value.Slots;
import io.nextval.sql.model.QualifiedName;
import io.nextval.sql.model.SequenceDefinition;
import io.nextval.sql.statement.Expression;
import io.nextval.sql.statement.Select;
import io.nextval.sql.statement.SequenceReference;
import io.nextval.wire.program.ResultColumn;

import org.apache.calcite.plan.RelOptUtil;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The lines of EXPLAIN. Stateless. */
final class Explanations {
    static final List<ResultColumn> COLUMNS = List.of(new ResultColumn("QUERY PLAN", "text"));

    private Explanations() {}

    /** The relational algebra that a query runs as, one operator in a line. */
    static List<String> of(LogicalPlan plan) {
        return RelOptUtil.toString(FilterPushdown.rewrite(plan.rel()))
                .replace("_UTF-8'", "'")
                .replace(" CHARACTER SET \"UTF-8\"", "")
                .lines()
                .toList();
    }

    /** The sequences that a SELECT draws from or asks about, each with its schema. */
    static Set<QualifiedName> sequences(Select select, String schema) {
        Set<QualifiedName> names = new LinkedHashSet<>();
        for (Expression node : select.nodes()) {
            if (node.sequence() instanceof SequenceReference.Named named) {
                QualifiedName name = named.name();
                names.add(name.schema() == null ? new QualifiedName(schema, name.name()) : name);
            }
        }
        return names;
    }

    /** Where the numbers of a sequence come from, and what holds for them. */
    static List<String> of(SequenceRow row, QueryData data) {
        String leader = data.leader(row.group());
        List<String> lines = new ArrayList<>();
        lines.add("Sequence " + new QualifiedName(row.schema(), row.name()).toSql());
        lines.add("  Slot: " + Slots.of(row.schema(), row.name()));
        lines.add("  Group: " + row.group());
        lines.add("  Leader: " + (leader.isEmpty() ? "not known" : leader));
        lines.add("  Contract: " + contract(row.definition()));
        return lines;
    }

    private static String contract(SequenceDefinition definition) {
        String cache = definition.cache() > 1 ? "CACHE " + definition.cache() : "NO CACHE";
        return switch (definition.strictness()) {
            case STRICT ->
                    "strict (%s ORDER): unique, in order across the cluster, no gaps caused by failures"
                            .formatted(cache);
            case ORDERED ->
                    "ordered (%s ORDER): unique, in order across the cluster, a failed leader or a lost response leaves a gap"
                            .formatted(cache);
            case CACHED ->
                    "cached (%s): unique, in order within one driver, unused numbers of a block are lost"
                            .formatted(cache);
        };
    }
}
