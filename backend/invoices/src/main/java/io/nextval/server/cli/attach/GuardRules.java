package io.nextval.server.cli.attach;

import io.nextval.numbering.sql.catalog.TableCatalog.Field;
import io.nextval.numbering.sql.columns.TableDescription;
import io.nextval.numbering.sql.database.JdbcColumns;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * What the guard does with an UPDATE, as conditions on the rows OLD and NEW. Each {@link Dialect}
 * puts them into triggers. Immutable.
 *
 * <p>It never fills the key of a row that stays in the sequence. Such a row may have drawn a number
 * under an inferred key, and would draw a second one with a key of its own.
 *
 * @param fillsKeys whether a row without a key gets one when it enters {@code where}
 */
record GuardRules(TargetTable target, boolean fillsKeys) {
    static final String FOREIGN_NUMBER = "only the numbering gives numbers";
    static final String WAITING_EVENT = "an event without a number cannot be deleted";

    private static final int LINE_CHARS = 72;
    private static final String OLD_HAS_KEY = "old_has_key";
    private static final String NEW_HAS_KEY = "new_has_key";
    private static final String OLD_IS_NUMBERED = "old_is_numbered";
    private static final String NEW_HAS_NUMBER = "new_has_number";

    /** A change that fails, with the rule that it breaks. */
    record Refusal(String condition, String rule) {}

    /** A change that is undone, because an object that was loaded earlier has caused it. */
    record Loss(String column, String condition) {}

    /** The conditions that the rules share, by their names. None is ever NULL. */
    private Map<String, String> conditions() {
        Map<String, String> all = new LinkedHashMap<>();
        all.put(OLD_HAS_KEY, target.dialect().hasKey(target.key(), "OLD." + target.keySql()));
        all.put(NEW_HAS_KEY, target.dialect().hasKey(target.key(), "NEW." + target.keySql()));
        all.put(OLD_IS_NUMBERED, isNumbered("OLD"));
        all.put(NEW_HAS_NUMBER, hasNumber("NEW"));
        return all;
    }

    /**
     * SQLite's triggers have no variables, so there a condition stands in the place of its name.
     */
    private String is(String name) {
        return target.dialect() instanceof SqliteDialect
                ? '(' + conditions().get(name) + ')'
                : name;
    }

    /** Joins conditions with AND, on several lines if they are long. */
    static String all(String... conditions) {
        String line = String.join(" AND ", conditions);
        return line.length() <= LINE_CHARS ? line : String.join("\n    AND ", conditions);
    }

    List<Refusal> refusals() {
        Dialect dialect = target.dialect();
        JdbcColumns columns = target.columns();
        String key = target.keySql();
        List<Refusal> all = new ArrayList<>();
        String isOther = dialect.keysDiffer(target.key(), "NEW." + key, "OLD." + key);
        all.add(new Refusal(all(is(OLD_HAS_KEY), is(NEW_HAS_KEY), isOther), "a row keeps its key"));
        isOther = dialect.differExactly("NEW." + columns.number(), "OLD." + columns.number());
        all.add(ofNumbered(all(is(NEW_HAS_NUMBER), isOther), "number"));
        if (columns.series() != null) {
            all.add(ofNumbered(changes(columns.series()), "series"));
        }
        if (columns.date() != null) {
            Field date = stored(columns.date());
            String sql = columns.date();
            String differs =
                    date == null
                            ? changes(sql)
                            : dialect.differInTime(date, "NEW." + sql, "OLD." + sql);
            all.add(ofNumbered(differs, "date"));
        }
        if (target.hasScope()) {
            all.add(ofNumbered(fails("NEW", columns.where()), "sequence"));
        }
        return all;
    }

    /** None of these changes meets a refusal, before or after it is undone. */
    List<Loss> losses() {
        JdbcColumns columns = target.columns();
        List<Loss> all = new ArrayList<>();
        String key = target.keySql();
        if (target.dialect() instanceof SqliteDialect) { // a procedure restores it in any case
            String isErased = all("NOT " + is(NEW_HAS_KEY), "OLD." + key + " IS NOT NULL");
            all.add(new Loss(key, all(isErased, changes(key))));
        }
        all.add(new Loss(columns.number(), all(is(OLD_IS_NUMBERED), "NOT " + is(NEW_HAS_NUMBER))));
        // A due row may have drawn its number for this date already.
        if (columns.date() != null && stored(columns.date()) != null) {
            String isErased = "NEW.%1$s IS NULL AND OLD.%1$s IS NOT NULL".formatted(columns.date());
            boolean isAlwaysFinal =
                    !target.hasScope() && columns.when().equals(TableDescription.ALL);
            String isDue =
                    '('
                            + is(OLD_IS_NUMBERED)
                            + "\n      OR "
                            + holds("OLD", target.isFinal())
                            + ')';
            all.add(new Loss(columns.date(), isAlwaysFinal ? isErased : all(isErased, isDue)));
        }
        // The numbering has stored the spelling of the counter, which a stale object does not have.
        String series = columns.series();
        if (series != null && stored(series) != null) {
            String isSame = "NEW." + series + " = OLD." + series;
            String isRespelled = target.dialect().differExactly("NEW." + series, "OLD." + series);
            all.add(new Loss(series, all(is(OLD_IS_NUMBERED), isSame, isRespelled)));
        }
        return all;
    }

    /**
     * The rules as a block of a trigger that can change NEW.
     *
     * @param declaration declares a condition, from its name and its SQL
     * @param assignment sets a column of NEW to a value
     * @param refuse returns the statement that fails for a broken rule
     */
    String procedure(
            String block, String declaration, String assignment, UnaryOperator<String> refuse) {
        StringBuilder declarations = new StringBuilder();
        for (Map.Entry<String, String> each : conditions().entrySet()) {
            String space = each.getValue().length() < 40 ? " " : "\n  ";
            declarations.append(declaration.formatted(each.getKey(), space + each.getValue()));
        }
        StringBuilder text = new StringBuilder();
        String rule = "IF %s THEN\n%sEND IF;\n";
        String set = rule.formatted("%s", "  " + assignment + '\n');
        BiConsumer<String, String> restore =
                (condition, column) ->
                        text.append(set.formatted(condition, column, "OLD." + column));
        losses().forEach(loss -> restore.accept(loss.condition, loss.column));
        for (Refusal refusal : refusals()) {
            text.append(rule.formatted(refusal.condition, refuse.apply(refusal.rule).indent(2)));
        }
        // What differs by now is a key's spelling, a blank key or a timestamp's precision.
        String key = target.keySql();
        restore.accept(OLD_HAS_KEY + " OR NOT " + NEW_HAS_KEY, key);
        if (fillsKeys) {
            String enters = all("NOT " + OLD_HAS_KEY, "NOT " + NEW_HAS_KEY, entersScope());
            text.append(set.formatted(enters, key, target.newKey()));
        }
        String date = target.columns().date();
        Field ofDate = date == null ? null : stored(date);
        if (ofDate != null && ofDate.type().contains("time")) {
            restore.accept(all(OLD_IS_NUMBERED, "NEW.%1$s <> OLD.%1$s".formatted(date)), date);
        }
        return block.formatted(declarations.toString().indent(2), text.toString().indent(2));
    }

    /**
     * The condition that an INSERT gets a key. An old invoice that a correction inserts again gets
     * none, because the audit would take it for a new one.
     *
     * @param isGuarded the condition that the INSERT is no correction
     */
    String needsKey(String isGuarded) {
        String lacksKey = target.dialect().lacksKey(target.key(), "NEW." + target.keySql());
        return target.key().isNullable()
                ? all(lacksKey, "(%s\n      OR %s)".formatted(lacksNumber("NEW"), isGuarded))
                : lacksKey;
    }

    String entersScope() {
        String where = target.columns().where();
        return all(holds("NEW", where), fails("OLD", where));
    }

    /** The message for a broken rule, as a literal. MySQL allows 128 characters. */
    String message(String rule) {
        Dialect dialect = target.dialect();
        String problem = "Nextval guard: " + rule + ". ";
        String advice = "For a deliberate correction, first run " + dialect.correction();
        return dialect instanceof SqliteDialect
                ? dialect.literal(problem + advice)
                : dialect.literal(problem) + "\n  " + dialect.literal(advice);
    }

    private Refusal ofNumbered(String condition, String what) {
        return new Refusal(all(is(OLD_IS_NUMBERED), condition), "a numbered row keeps its " + what);
    }

    /** The condition that a row has a number of the sequence. It is never NULL. */
    String isNumbered(String row) {
        return target.hasScope()
                ? all(hasNumber(row), holds(row, target.columns().where()))
                : hasNumber(row);
    }

    /** The condition that the row OLD is an event that waits for its number. It is never NULL. */
    String isWaitingEvent() {
        return target.hasScope()
                ? all(lacksNumber("OLD"), holds("OLD", target.columns().where()))
                : lacksNumber("OLD");
    }

    private String hasNumber(String row) {
        String number = row + '.' + target.columns().number();
        List<String> blanks = target.blanks();
        return number
                + " IS NOT NULL"
                + (blanks.isEmpty()
                        ? ""
                        : " AND " + number + " NOT IN (" + String.join(", ", blanks) + ')');
    }

    /** An empty text is never a number, whatever the placeholder. */
    String lacksNumber(String row) {
        String number = row + '.' + target.columns().number();
        List<String> blanks = target.blanks();
        return blanks.isEmpty()
                ? "(" + number + " IS NULL)"
                : "(%1$s IS NULL OR %1$s IN (%2$s))".formatted(number, String.join(", ", blanks));
    }

    private String changes(String sql) {
        return target.dialect().differ(valueOf("NEW", sql), valueOf("OLD", sql));
    }

    /** The condition that a condition of the description is true for a row. It is never NULL. */
    String holds(String row, String condition) {
        return condition(row, condition) + " = 1";
    }

    private String fails(String row, String condition) {
        return condition(row, condition) + " = 0";
    }

    /** The value of a condition of the description for a row, as 1 or 0. */
    String condition(String row, String condition) {
        return valueOf(row, "CASE WHEN " + condition + " THEN 1 ELSE 0 END");
    }

    /** The value of a column or an expression of the description, for the row OLD or NEW. */
    String valueOf(String row, String sql) {
        Field field = target.catalog().field(sql);
        if (field != null && field.expression() != null) {
            return valueOf(row, '(' + field.expression() + ')'); // NEW does not have it yet
        } else if (field != null || sql.equals(target.keySql())) {
            return row + '.' + sql;
        }
        String columns =
                target.catalog().mentioned(sql).stream()
                        .map(each -> selected(row, each))
                        .collect(Collectors.joining(", "));
        return columns.isEmpty()
                ? '(' + sql + ')'
                : "(SELECT %s\n        FROM (SELECT %s) AS %s)"
                        .formatted(sql, columns, target.alias());
    }

    private String selected(String row, Field column) {
        String name = target.dialect().quoted(column.name());
        return target.dialect().selectable(column, valueOf(row, name)) + " AS " + name;
    }

    /** Returns null for an expression and for a generated column, which cannot be assigned. */
    private @Nullable Field stored(String sql) {
        Field field = target.catalog().field(sql);
        return field == null || field.expression() != null ? null : field;
    }
}
