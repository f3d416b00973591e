package io.nextval.server.cli.attach;

import io.nextval.numbering.sql.catalog.Guard.Role;
import io.nextval.numbering.sql.database.JdbcColumns;
import io.nextval.server.cli.attach.Dialect.Trigger;

import org.jspecify.annotations.Nullable;

import java.util.stream.Stream;

/**
 * Recognizes the triggers that release 0.6.0 or 0.7.0 has created for a description, except in
 * SQLite. Their versions are digests of a text that this release no longer writes, so it compares
 * the parts that depend on the description. Immutable.
 */
record EarlierTriggers(GuardRules rules) {
    private static final String NEXT_RULE = "END IF; IF ";

    /**
     * Whether the trigger fits the description. One that can crash MariaDB never does, because it
     * lacks the text of {@link MySqlDialect#selectable}.
     *
     * @param index what a uniqueness trigger must stand in for; null if the table needs none
     */
    boolean includes(Trigger trigger, @Nullable IndexDefinition index) {
        Role role = trigger.role();
        if (role == null || !trigger.isEnabled()) {
            return false;
        }
        TargetTable target = rules.target();
        String source = normalized(trigger.source());
        // Only those releases put the mark on the line of its declaration.
        String mark = target.newGuard().mark(role) + ',';
        if (!trigger.source().contains("text := '" + mark)
                && !trigger.source().contains("TEXT DEFAULT '" + mark)) {
            return false;
        }
        // MySQL's guard has a second trigger, which only fills the key of a new row.
        return switch (role) {
            case GUARD -> source.startsWith("BEFORE INSERT ;") || isGuard(source);
            case NOTIFIER -> isNotifier(source);
            case STRICT -> isStrictGuard(source);
            case UNIQUE -> index != null && isUniqueCheck(source, index);
            case TAKEOVER -> false;
        };
    }

    private boolean isGuard(String source) {
        JdbcColumns columns = rules.target().columns();
        String series = columns.series();
        String date = columns.date();
        String scope = rules.target().hasScope() ? rules.holds("NEW", columns.where()) + ')' : null;
        boolean restoresDate = source.contains("IF NEW." + date + " IS NULL AND OLD.");
        return hasRule(source, "series", series == null ? null : rules.valueOf("NEW", series))
                && hasRule(source, "date", date == null ? null : rules.valueOf("NEW", date))
                && hasRule(source, "sequence", scope)
                && source.contains(normalized(" AND NOT " + rules.lacksNumber("OLD")))
                && (!restoresDate || hasDueCondition(source));
    }

    private boolean isNotifier(String source) {
        String id = rules.valueOf("NEW", rules.target().columns().id());
        return hasDueCondition(source)
                && source.contains(normalized("IF " + rules.lacksNumber("NEW") + " AND "))
                && source.contains(normalized("':' || " + id + ')'));
    }

    private boolean isStrictGuard(String source) {
        TargetTable target = rules.target();
        String scope =
                target.hasScope() ? " AND " + rules.holds("NEW", target.columns().where()) : "";
        String isNumbered = normalized("NOT " + rules.lacksNumber("NEW") + scope);
        // The condition ends in PostgreSQL's trigger, or in MySQL's for UPDATE or INSERT.
        return Stream.of(" AND (TG_OP ", " AND NOT (", " THEN ")
                .anyMatch(end -> source.contains(isNumbered + end));
    }

    private boolean isUniqueCheck(String source, IndexDefinition index) {
        return rules.target().dialect() instanceof MySqlDialect mySql
                && source.contains(normalized(" FROM " + rules.target().table() + " AS "))
                && source.contains(
                        normalized("IF " + rules.valueOf("NEW", mySql.uniqueValue(index)) + ' '));
    }

    private boolean hasDueCondition(String source) {
        return source.contains(normalized(rules.holds("OLD", rules.target().isFinal())));
    }

    /**
     * Whether the rule "a numbered row keeps its {@code what}" begins with this operand.
     *
     * @param operand null if the guard must have no such rule
     */
    private static boolean hasRule(String source, String what, @Nullable String operand) {
        int message = source.indexOf("'Nextval guard: a numbered row keeps its " + what + '.');
        if (message < 0 || operand == null) {
            return message < 0 && operand == null;
        }
        int start = source.lastIndexOf(NEXT_RULE, message) + NEXT_RULE.length();
        return Stream.of("", "(", "NOT (")
                .anyMatch(opening -> source.startsWith(opening + normalized(operand) + ' ', start));
    }

    /** Removes line breaks, and the alias of a subquery, which is the table's name at the time. */
    private static String normalized(String sql) {
        return sql.replaceAll("\\s+", " ")
                .replaceAll("\\) AS (\"([^\"]|\"\")*\"|`([^`]|``)*`)\\)", "))");
    }
}
