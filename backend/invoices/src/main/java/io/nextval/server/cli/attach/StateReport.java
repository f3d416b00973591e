package io.nextval.server.cli.attach;

import io.nextval.numbering.sql.catalog.TableCatalog.Field;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Groups the rows by their state, to show which of them {@code when} selects. */
final class StateReport {
    private static final int VALUES_MAX = 20;
    private static final int LINES_MAX = 50;
    private static final Pattern USUAL = Pattern.compile("(?i)(.*_)?(status|state|statut)");
    private static final Pattern ABANDONED =
            Pattern.compile("(?i)cancel|void|draft|delet|abandon|reject|discard");

    private StateReport() {}

    /** Returns a line for each state. A due state whose name suggests a mistake is a finding. */
    static List<String> of(TargetTable target, boolean isAccepted, Findings findings)
            throws SQLException {
        String rows = " FROM " + target.table() + " WHERE " + target.description().lacksNumber();
        rows += " AND (" + target.columns().where() + ")";
        Set<Field> fields =
                new LinkedHashSet<>(target.catalog().mentioned(target.columns().when()));
        target.catalog().fields().stream()
                .filter(field -> USUAL.matcher(field.name()).matches())
                .forEach(fields::add);
        List<Field> shown = List.copyOf(fields);
        List<String> groups = new ArrayList<>();
        groups.add("CASE WHEN " + target.columns().when() + " THEN 0 ELSE 1 END");
        for (Field field : shown) {
            String column = target.dialect().quoted(field.name());
            groups.add(
                    hasFewValues(target, field, rows)
                            ? column
                            : "CASE WHEN " + column + " IS NULL THEN 'NULL' ELSE 'not NULL' END");
        }
        String positions =
                IntStream.rangeClosed(1, groups.size())
                        .mapToObj(Integer::toString)
                        .collect(Collectors.joining(", "));
        String sql = "SELECT " + String.join(", ", groups) + ", count(*)" + rows;
        sql += " GROUP BY " + positions + " ORDER BY " + positions + " LIMIT " + (LINES_MAX + 1);
        List<List<String>> states = target.session().rows(sql);
        List<String> lines = new ArrayList<>();
        for (List<String> state : states.subList(0, Math.min(states.size(), LINES_MAX))) {
            boolean isDue = state.get(0).equals("0");
            List<String> values = state.subList(1, groups.size());
            List<String> parts = new ArrayList<>();
            for (int i = 0; i < shown.size(); i++) {
                String value = values.get(i).isEmpty() ? "empty" : values.get(i);
                parts.add(shown.get(i).name() + " is " + value);
            }
            String name = parts.isEmpty() ? "any state" : String.join(", ", parts);
            String count = state.get(groups.size());
            lines.add(
                    "%-13s %9s  %s"
                            .formatted(isDue ? "gets a number" : "stays a draft", count, name));
            if (isDue && ABANDONED.matcher(String.join(" ", values)).find()) {
                findings.add(
                        findings.doubts,
                        "rows whose %s would get numbers: %s. If they were never issued, write a condition (when) that only an issued document meets, such as finalized_at IS NOT NULL"
                                .formatted(name, count),
                        isAccepted,
                        "--accept-old-numbers");
            }
        }
        if (states.size() > LINES_MAX) {
            lines.add("and further states");
        }
        return lines.isEmpty() ? List.of("There are none.") : lines;
    }

    /**
     * Returns a fault for each state of numbered rows that {@code when} leaves out. A condition on
     * anything but a status is not checked, because it may leave out old rows on purpose.
     */
    static List<String> leftOut(TargetTable target) throws SQLException {
        String when = target.columns().when();
        List<String> names =
                target.catalog().mentioned(when).stream().map(Field::name).distinct().toList();
        if (names.size() != 1 || !USUAL.matcher(names.get(0)).matches()) {
            return List.of();
        }
        String query =
                "SELECT %s, count(*)%s AND CASE WHEN %s THEN 0 ELSE 1 END = 1 GROUP BY 1 ORDER BY 1 LIMIT "
                        .formatted(
                                target.dialect().quoted(names.get(0)), target.numberedRows(), when);
        List<String> faults = new ArrayList<>();
        for (List<String> row : target.session().rows(query + VALUES_MAX)) {
            String state = row.get(0).isEmpty() ? "empty" : row.get(0);
            faults.add(
                    "numbered rows whose %s is %s do not meet the condition (when): %s. A row that reaches this state before it has its number never gets one. Write a condition that stays true in all later states, such as finalized_at IS NOT NULL"
                            .formatted(names.get(0), state, row.get(1)));
        }
        return faults;
    }

    private static boolean hasFewValues(TargetTable target, Field field, String rows)
            throws SQLException {
        String sql = "SELECT DISTINCT " + target.dialect().quoted(field.name()) + rows + " LIMIT ";
        return !field.type().matches("(date|time|json|xml|bytea|.*blob).*")
                && target.session().rows(sql + (VALUES_MAX + 1)).size() <= VALUES_MAX;
    }
}
