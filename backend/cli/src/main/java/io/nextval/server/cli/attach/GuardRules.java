package io.nextval.server.cli.attach;

import io.nextval.numbering.sql.catalog.TableCatalog.Field;
import io.nextval.numbering.sql.columns.TableDescription;
import io.nextval.numbering.sql.database.JdbcColumns;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BinaryOperator;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * What the guard does with an UPDATE, as conditions on the rows OLD and NEW. Each {@link Dialect}
 * puts them into triggers. Immutable.
 *
 * <p>It never fills the key of a row that stays in the sequence. During a switch, such a row may
 * have a number under an inferred key, and would draw a second one with a key of its own.
 *
 * @param fillsKeys whether a row without a key gets one when it enters {@code where}
 */
record GuardRules(Subject subject, boolean fillsKeys) {
    /** A change that fails. */
    record Refusal(String condition, String message) {}

    /** A change that is undone, because an object that was loaded earlier has caused it. */
    record Loss(String column, String condition) {}

    List<Refusal> refusals() {
        Dialect dialect = subject.dialect();
        JdbcColumns columns = subject.columns();
        String key = subject.keySql();
        List<Refusal> all = new ArrayList<>();
        all.add(
                refusal(
                        "NOT (%s) AND NOT (%s) AND %s <> %s"
                                .formatted(
                                        lacksKey("OLD"),
                                        lacksKey("NEW"),
                                        dialect.keyDigits(subject.key(), "OLD." + key),
                                        dialect.keyDigits(subject.key(), "NEW." + key)),
                        "a row keeps its key"));
        all.add(
                ofNumbered(
                        "NOT "
                                + lacksNumber("NEW")
                                + " AND "
                                + dialect.differExactly(
                                        "NEW." + columns.number(), "OLD." + columns.number()),
                        "number"));
        if (columns.series() != null) {
            all.add(ofNumbered(changes(columns.series()), "series"));
        }
        if (columns.date() != null) {
            Field date = stored(columns.date());
            all.add(
                    ofNumbered(
                            date == null
                                    ? changes(columns.date())
                                    : dialect.differInTime(
                                            date, "NEW." + columns.date(), "OLD." + columns.date()),
                            "date"));
        }
        if (!columns.where().equals(TableDescription.ALL)) {
            all.add(ofNumbered("NOT (" + holds("NEW", columns.where()) + ")", "sequence"));
        }
        return all;
    }

    /** None of these changes meets a refusal, before or after it is undone. */
    List<Loss> losses() {
        Dialect dialect = subject.dialect();
        JdbcColumns columns = subject.columns();
        List<Loss> all = new ArrayList<>();
        String key = subject.keySql();
        all.add(
                new Loss(
                        key,
                        lacksKey("NEW") + " AND OLD." + key + " IS NOT NULL AND " + changes(key)));
        all.add(new Loss(columns.number(), lacksNumber("NEW") + " AND " + isNumbered()));
        // A due row may have drawn its number for this date already.
        if (columns.date() != null && stored(columns.date()) != null) {
            all.add(
                    new Loss(
                            columns.date(),
                            "NEW.%1$s IS NULL AND OLD.%1$s IS NOT NULL AND (%2$s OR %3$s)"
                                    .formatted(
                                            columns.date(),
                                            isNumbered(),
                                            holds("OLD", subject.isFinal()))));
        }
        // The numbering has stored the spelling of the counter, which a stale object does not have.
        String series = columns.series();
        if (series != null && stored(series) != null) {
            all.add(
                    new Loss(
                            series,
                            "%s AND NOT (%s) AND %s"
                                    .formatted(
                                            dialect.differExactly("NEW." + series, "OLD." + series),
                                            changes(series),
                                            isNumbered())));
        }
        return all;
    }

    /**
     * The rules as statements of a trigger that can change NEW.
     *
     * @param assign returns the statement that sets a column of NEW to a value
     * @param refuse returns the statement that fails with a message
     */
    String procedure(BinaryOperator<String> assign, UnaryOperator<String> refuse) {
        StringBuilder text = new StringBuilder();
        String rule = "IF %s THEN\n  %s;\nEND IF;\n";
        for (Loss loss : losses()) {
            text.append(
                    rule.formatted(
                            loss.condition, assign.apply(loss.column, "OLD." + loss.column)));
        }
        for (Refusal refusal : refusals()) {
            text.append(rule.formatted(refusal.condition, refuse.apply(refusal.message)));
        }
        // What differs by now is a key's spelling, a blank key or a timestamp's precision.
        String key = subject.keySql();
        text.append(
                rule.formatted(
                        lacksKey("NEW") + " OR NOT (" + lacksKey("OLD") + ")",
                        assign.apply(key, "OLD." + key)));
        if (fillsKeys) {
            text.append(
                    rule.formatted(
                            lacksKey("NEW") + " AND " + entersScope(),
                            assign.apply(key, subject.newKey())));
        }
        String date = subject.columns().date();
        if (date != null && stored(date) != null) {
            text.append(
                    rule.formatted(
                            "NEW.%1$s <> OLD.%1$s AND %2$s".formatted(date, isNumbered()),
                            assign.apply(date, "OLD." + date)));
        }
        return text.toString();
    }

    String entersScope() {
        String where = subject.columns().where();
        return holds("NEW", where) + " AND NOT (" + holds("OLD", where) + ')';
    }

    /** The message for a number that the numbering has not stored. */
    String foreignNumber() {
        return refusal("", "only the numbering gives numbers").message();
    }

    private Refusal ofNumbered(String condition, String what) {
        return refusal(condition + " AND " + isNumbered(), "a numbered row keeps its " + what);
    }

    /** MySQL allows 128 characters. */
    private Refusal refusal(String condition, String rule) {
        return new Refusal(
                condition,
                "Nextval guard: "
                        + rule
                        + ". For a deliberate correction, first run "
                        + subject.dialect().correction());
    }

    private String isNumbered() {
        return isNumbered("OLD");
    }

    /** The condition that a row has a number of the sequence. It is never NULL. */
    String isNumbered(String row) {
        String where = subject.columns().where();
        return "NOT "
                + lacksNumber(row)
                + (where.equals(TableDescription.ALL) ? "" : " AND " + holds(row, where));
    }

    /** An empty text is never a number, whatever the placeholder. */
    String lacksNumber(String row) {
        String number = row + '.' + subject.columns().number();
        List<String> blanks = subject.blanks();
        return blanks.isEmpty()
                ? "(" + number + " IS NULL)"
                : "(%1$s IS NULL OR %1$s IN (%2$s))".formatted(number, String.join(", ", blanks));
    }

    private String lacksKey(String row) {
        return subject.dialect().lacksKey(subject.key(), row + '.' + subject.keySql());
    }

    private String changes(String sql) {
        return subject.dialect().differ(valueOf("NEW", sql), valueOf("OLD", sql));
    }

    /** The condition that a condition of the description is true for a row. It is never NULL. */
    String holds(String row, String condition) {
        return valueOf(row, "CASE WHEN " + condition + " THEN 1 ELSE 0 END") + " = 1";
    }

    /** The value of a column or an expression of the description, for the row OLD or NEW. */
    String valueOf(String row, String sql) {
        Field field = subject.catalog().field(sql);
        if (field != null && field.expression() != null) {
            return valueOf(row, '(' + field.expression() + ')'); // NEW does not have it yet
        } else if (field != null || sql.equals(subject.keySql())) {
            return row + '.' + sql;
        }
        String columns =
                subject.catalog().mentioned(sql).stream()
                        .map(each -> subject.dialect().quoted(each.name()))
                        .map(name -> valueOf(row, name) + " AS " + name)
                        .collect(Collectors.joining(", "));
        return columns.isEmpty()
                ? '(' + sql + ')'
                : "(SELECT %s FROM (SELECT %s) AS %s)".formatted(sql, columns, subject.alias());
    }

    /** Returns null for an expression and for a generated column, which cannot be assigned. */
    private @Nullable Field stored(String sql) {
        Field field = subject.catalog().field(sql);
        return field == null || field.expression() != null ? null : field;
    }
}
