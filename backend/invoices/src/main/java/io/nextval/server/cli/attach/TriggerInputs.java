package io.nextval.server.cli.attach;

import io.nextval.numbering.sql.database.JdbcColumns;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds what the source of a trigger takes from the description and from the columns' types. Two
 * triggers with the same inputs serve the same table, whichever releases have written them.
 * Immutable.
 */
final class TriggerInputs {
    /** Matches a column of the row, with a list of blanks, and the rules that are optional. */
    private static final Pattern INPUT =
            Pattern.compile(
                    "NEW\\.(\"[^\"]++\"|`[^`]++`|\\[[^]]++]|[\\p{L}\\d_$]++)( IN \\()?"
                            + "|keeps its \\w+|fills keys|interval 1 second|TIMESTAMPDIFF");

    private static final Pattern ALIAS =
            Pattern.compile("\\) AS (\"([^\"]|\"\")*\"|`([^`]|``)*`)\\)");

    private final List<String> fragments = new ArrayList<>();

    /**
     * Prepares the comparison for a description.
     *
     * @param further fragments of SQL that only some triggers have
     */
    TriggerInputs(GuardRules rules, List<String> further) {
        TargetTable target = rules.target();
        JdbcColumns columns = target.columns();
        Stream.of(columns.id(), columns.series(), columns.date())
                .flatMap(sql -> sql == null ? Stream.empty() : Stream.of(rules.valueOf("NEW", sql)))
                .forEach(fragments::add);
        fragments.add(rules.condition("NEW", columns.where()));
        fragments.add(rules.condition("NEW", target.isFinal()));
        fragments.removeIf(sql -> !sql.startsWith("(SELECT ")); // a plain column, or a constant
        fragments.add(
                "NEW." + columns.number() + " IN (" + String.join(", ", target.blanks()) + ')');
        fragments.add("= " + target.newKey());
        fragments.addAll(further);
        fragments.replaceAll(TriggerInputs::normalized);
    }

    /** Returns the description's fragments that the source has, and the inputs outside them. */
    Set<String> of(String source) {
        String text = normalized(source);
        String rest = text;
        Set<String> inputs = new HashSet<>();
        for (String fragment : fragments) {
            if (text.contains(fragment)) {
                inputs.add(fragment);
                rest = rest.replace(fragment, "");
            }
        }
        INPUT.matcher(rest).results().forEach(input -> inputs.add(input.group()));
        return inputs;
    }

    /**
     * MySQL's catalog drops the escapes of quotes. The alias of a subquery is the name that the
     * table had at the time.
     */
    private static String normalized(String sql) {
        String line = sql.replaceAll("\\s+", " ").replaceAll("['\\\\]", "");
        return ALIAS.matcher(line)
                .replaceAll("))")
                .replace("OLD.", "NEW.")
                .replaceAll("(NEW\\.[^(),]+?) NOT IN \\(", "$1 IN (");
    }
}
