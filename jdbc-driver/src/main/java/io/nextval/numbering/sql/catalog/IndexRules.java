package io.nextval.numbering.sql.catalog;

import io.nextval.numbering.sql.catalog.TableCatalog.Field;
import io.nextval.numbering.sql.catalog.TableCatalog.Index;
import io.nextval.numbering.sql.columns.TableDescription;

import org.jspecify.annotations.Nullable;

import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Decides what an index does for the numbering, from the columns that it names. Immutable. */
public record IndexRules(TableCatalog catalog, TableDescription table) {
    private static final Pattern LITERAL = Pattern.compile("'(?:[^']|'')*+'|\\b\\d++\\b");

    /** Whether it is a unique index that involves the number, effective or not. */
    public boolean isOnNumber(Index index) {
        return index.isUnique()
                && sources(String.join(", ", index.parts()))
                        .contains(catalog.field(table.number().sql()));
    }

    /** Says why an index on the number lets two documents have one number; null if it does not. */
    public @Nullable String weakness(Index index) {
        if (!index.isValid()) {
            return "it is invalid";
        }
        Set<Field> counter =
                sources(table.number().sql() + " " + String.join(" ", table.laneColumns()));
        Set<Field> dates = table.date() == null ? Set.of() : sources(table.date().sql());
        Set<Field> scope = sources(table.scope());
        for (String part : index.parts()) {
            Field plain = catalog.field(part);
            boolean isPlain = plain != null && plain.expression() == null;
            for (Field field : sources(part)) {
                // An expression of the date is taken for its period.
                if (!counter.contains(field)
                        && !scope.contains(field)
                        && (isPlain || !dates.contains(field))) {
                    return "rows that differ in " + field.name() + " may have the same number";
                } else if (isPlain
                        && field.isNullable()
                        && !index.equatesNulls()
                        && !scope.contains(field)
                        && !field.equals(catalog.field(table.number().sql()))) {
                    return "it ignores the rows whose " + field.name() + " is NULL";
                }
            }
        }
        Set<Field> others = sources(index.predicate());
        List.of(counter, dates, scope, sources(table.when())).forEach(others::removeAll);
        return others.isEmpty() && !isOfOtherScope(index)
                ? null
                : "its condition leaves out rows of the sequence";
    }

    /** Whether it keeps two rows from having one key, and finds a row by its key. */
    public boolean isOnKey(Index index, String key) {
        Field field = catalog.field(key);
        return field != null
                && index.isUnique()
                && index.isValid()
                && index.parts().size() == 1
                && field.equals(catalog.field(index.parts().get(0)))
                && Set.of(field).containsAll(catalog.mentioned(index.predicate()));
    }

    /** Whether the database can find the rows without a number through it. */
    public boolean servesSearch(Index index) {
        Field number = catalog.field(table.number().sql());
        if (!index.isValid() || number == null) {
            return false;
        } else if (index.predicate().isEmpty()) {
            return number.equals(catalog.field(index.parts().get(0)));
        }
        String predicate = index.predicate().toLowerCase(Locale.ROOT);
        return catalog.mentioned(index.predicate()).contains(number)
                && (predicate.contains("is null") || predicate.contains("isnull"))
                && (table.placeholder() == null || predicate.contains(" or "))
                && !isOfOtherScope(index);
    }

    /** Whether it selects its rows by the columns of the sequence's condition, but other values. */
    public boolean isOfOtherScope(Index index) {
        StringBuilder condition = new StringBuilder(index.predicate());
        index.parts().stream()
                .map(catalog::expanded)
                .filter(part -> part.toLowerCase(Locale.ROOT).matches("(?s).*\\b(case|if)\\b.*"))
                .forEach(part -> condition.append(' ').append(part));
        Set<Field> shared = sources(condition.toString());
        shared.retainAll(sources(table.scope()));
        shared.removeAll(
                sources(table.number().sql() + " " + String.join(" ", table.laneColumns())));
        return !shared.isEmpty()
                && !LITERAL.matcher(table.scope())
                        .results()
                        .map(MatchResult::group)
                        .allMatch(literal -> condition.indexOf(literal) >= 0);
    }

    /** The stored columns on which an expression depends. */
    private Set<Field> sources(String sql) {
        Set<Field> fields = new HashSet<>(catalog.mentioned(catalog.expanded(sql)));
        fields.removeIf(field -> field.expression() != null);
        return fields;
    }
}
