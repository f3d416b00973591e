package io.nextval.server.cli.ranges;

import io.nextval.server.cli.ids.IdSection;
import io.nextval.server.cli.ranges.Plan.Move;
import io.nextval.server.cli.ranges.Round.Result;
import io.nextval.server.cli.terminal.Streams;
import io.nextval.server.config.StartupException;
import io.nextval.server.text.NearestName;
import io.nextval.server.text.TextTable;
import io.nextval.sql.model.QualifiedName;

import org.jspecify.annotations.Nullable;

import java.sql.Connection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Inspects or changes all sequences once, and prints a report. One thread. */
public record SingleRun(List<IdSection> sections, @Nullable Duration delayMax, Streams streams) {
    private static final List<String> TITLES =
            List.of("sequence", "database", "position", "range", "left", "change");

    /**
     * Returns whether nothing needs attention.
     *
     * @param cluster null if it does not answer
     * @param requests how many ids each database must have left, by the cluster's sequence or the
     *     database's
     */
    public boolean run(
            @Nullable Connection cluster, Map<QualifiedName, Long> requests, boolean applies) {
        Round.Mode mode = applies ? Round.Mode.APPLY : Round.Mode.INSPECT;
        try (Round round =
                new Round(
                        mode,
                        delayMax,
                        new HashMap<>(),
                        sections,
                        cluster,
                        this::print,
                        this::printDamage)) {
            round.visitAll(resolve(requests, round.members()), Map.of());
            printTable(round.results());
            if (!round.members().unserved().isEmpty()) {
                print("Not in the id file: " + String.join(", ", round.members().unserved()) + ".");
            }
            if (!applies) {
                print(
                        round.results().stream().allMatch(each -> each.plan().changesNothing())
                                ? "--apply would change nothing."
                                : "Nothing was changed. To make these changes, add --apply.");
            }
            round.findings().forEach(finding -> streams.warn("nextval: " + finding));
            if (round.hasDamage()) {
                streams.warn(
                        "nextval: compare the rows with these ids; see docs/reference/ranges.md#repeated-ids");
            }
            streams.err().flush();
            return round.findings().isEmpty() && !round.hasDamage();
        }
    }

    private static Map<QualifiedName, Long> resolve(
            Map<QualifiedName, Long> requests, Members members) {
        Map<QualifiedName, QualifiedName> names = new HashMap<>();
        members.groups()
                .forEach(
                        (name, group) -> {
                            names.put(name, name);
                            group.members()
                                    .forEach(m -> names.putIfAbsent(m.sequence().name(), name));
                        });
        Map<QualifiedName, Long> requested = new HashMap<>();
        requests.forEach(
                (name, ids) -> {
                    QualifiedName known = names.get(name);
                    if (known != null) {
                        requested.merge(known, ids, Math::max);
                    } else if (members.down().isEmpty()) {
                        List<String> all = names.keySet().stream().map(Object::toString).toList();
                        throw StartupException.usage(
                                "bad value for --reserve: the id file has no sequence "
                                        + name
                                        + NearestName.hint(name.toSql(), all));
                    }
                });
        return requested;
    }

    private void printTable(List<Result> results) {
        List<List<String>> rows = new ArrayList<>();
        for (Result result : results) {
            for (Holding holding : result.reading().holdings()) {
                Span range = holding.claim();
                rows.add(
                        List.of(
                                holding.member().sequence().name().toSql(),
                                holding.member().site().shown(),
                                Long.toString(holding.position().value()),
                                range == null ? "none" : range.toString(),
                                range == null ? "" : Long.toString(holding.left()),
                                change(holding, result)));
            }
        }
        TextTable table = new TextTable(TextTable.Style.PSQL);
        TITLES.forEach(title -> table.addColumn(title, title.matches("position|left")));
        rows.forEach(table::fit);
        print(table.header());
        print(table.rule());
        rows.forEach(row -> print(table.line(row)));
    }

    private static String change(Holding holding, Result result) {
        Plan plan = result.plan();
        Long floor = plan.floor();
        long before = Math.max(plan.top(), floor == null ? 0 : floor);
        for (Move move : plan.moves()) {
            if (move.holding().equals(holding)) {
                long next = before + 1 + holding.increment();
                return "jump by %s to %s, with %s ids: %s"
                        .formatted(
                                next - holding.position().value(),
                                next,
                                move.size(),
                                move.reason());
            }
            before += move.size();
        }
        return plan.stripped().contains(holding)
                ? "put its bounds back"
                : plan.findings().isEmpty() ? "none" : "see below";
    }

    private void print(String line) {
        streams.report(line);
        streams.out().flush();
    }

    private void printDamage(String damage) {
        streams.warn("nextval: " + damage);
        streams.err().flush();
    }
}
