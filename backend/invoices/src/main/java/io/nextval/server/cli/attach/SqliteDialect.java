package io.nextval.server.cli.attach;

import io.nextval.numbering.sql.catalog.Guard.Role;
import io.nextval.numbering.sql.catalog.TableCatalog.Field;
import io.nextval.numbering.sql.catalog.TableCatalog.Relation;
import io.nextval.rules.SqlQuotes;
import io.nextval.server.text.PlainText;
import io.nextval.sql.model.Numbering;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The SQL of SQLite 3.35 and later. Stateless. */
final class SqliteDialect implements Dialect {
    /** A trigger cannot read a session's state, but only one transaction writes at a time. */
    private static final String CORRECTIONS = "nextval_correction";

    private static final String CREATE_CORRECTIONS =
            "CREATE TABLE IF NOT EXISTS nextval_correction (began text NOT NULL DEFAULT CURRENT_TIMESTAMP)";
    private static final String RESTORE =
            "%1$s =\n    CASE WHEN %2$s\n    THEN OLD.%1$s ELSE %1$s END";
    private static final String DROP = "DROP TRIGGER IF EXISTS ";
    private static final String BEFORE_ON = "(?is)(?:(?!\\bON\\b).)*?\\b";
    private static final Pattern ON_UPDATE = Pattern.compile(BEFORE_ON + "UPDATE\\b");
    private static final Pattern AFTER_WRITE =
            Pattern.compile(BEFORE_ON + "AFTER\\s+(INSERT|UPDATE)\\b");

    /** Matches an empty line, or as group 1 a literal or a comment, which must stay as it is. */
    private static final Pattern EMPTY_LINE = Pattern.compile("('[^']*+'|--.*+)|\\n(?=\\n)");

    private static final int BUSY = 5;
    private static final int LOCKED = 6;

    /** A row that a correction has left behind expires. */
    private static final String IS_GUARDED =
            "NOT EXISTS (SELECT 1 FROM "
                    + CORRECTIONS
                    + " WHERE began > datetime('now', '-1 minute'))";

    private static final String TRIGGER =
            """
            CREATE TRIGGER %s %s ON %s FOR EACH ROW
            BEGIN
              SELECT '%s';
            %sEND""";

    @Override
    public String quoted(String name) {
        return SqlQuotes.identifier(name);
    }

    @Override
    public String keyType() {
        return "text";
    }

    @Override
    public @Nullable String newKey(Field key) {
        return key.type().contains("int")
                ? null
                : key.type().matches(".*(blob|binary).*")
                        ? "randomblob(16)"
                        : "lower(hex(randomblob(16)))";
    }

    @Override
    public String keyDigits(Field key, String value) {
        return "lower(CASE typeof(%1$s) WHEN 'blob' THEN hex(%1$s)\n      ELSE replace(trim(%1$s), '-', '') END)"
                .formatted(value);
    }

    @Override
    public String differ(String one, String other) {
        return one + " IS NOT " + other;
    }

    @Override
    public String differExactly(String one, String other) {
        return differ(one, other + " COLLATE BINARY");
    }

    @Override
    public String differInTime(Field date, String one, String other) {
        return "%1$s <> %2$s\n    AND coalesce(abs(julianday(%1$s) - julianday(%2$s)) * 86400, 1) > 0.9995"
                .formatted(one, other);
    }

    @Override
    public String correction() {
        return "INSERT INTO " + CORRECTIONS + " DEFAULT VALUES";
    }

    @Override
    public List<String> briefly(List<String> statements, String separator) {
        return statements;
    }

    @Override
    public boolean isBusy(SQLException error) {
        return error.getErrorCode() == BUSY || error.getErrorCode() == LOCKED;
    }

    @Override
    public Step.Brief addColumn(String purpose, String table, String definition) {
        return new Step.Brief(
                purpose, List.of("ALTER TABLE " + table + " ADD COLUMN " + definition));
    }

    /** A column gets a default only if the whole table is copied. */
    @Override
    public List<String> setDefault(String table, String column, @Nullable String expression) {
        return List.of();
    }

    @Override
    public String takenNames(Relation relation) {
        return "SELECT name FROM sqlite_master";
    }

    @Override
    public List<Trigger> triggers(TargetTable target) throws SQLException {
        String sql =
                "SELECT sql, name FROM sqlite_master WHERE type = 'trigger' AND lower(tbl_name) = lower(%s) ORDER BY rowid"
                        .formatted(literal(target.catalog().relation().name()));
        List<Trigger> all = new ArrayList<>();
        for (List<String> row : target.session().rows(sql)) {
            all.add(new Trigger(row.get(1), row.get(0), true, List.of(DROP + quoted(row.get(1)))));
        }
        return all;
    }

    @Override
    public String literal(String text) {
        return PlainText.isPlain(text)
                ? SqlQuotes.literal(text)
                : text.codePoints()
                        .mapToObj(Integer::toString)
                        .collect(Collectors.joining(", ", "char(", ")"));
    }

    @Override
    public String spelling(String text) {
        return "rtrim(" + text + ") COLLATE BINARY";
    }

    /** A trigger cannot change NEW, so two of them update the row after the statement has. */
    @Override
    public Creation guard(GuardRules rules, String name, String mark) {
        TargetTable target = rules.target();
        String table = target.alias();
        String id =
                target.session().accepts("SELECT _rowid_ FROM " + table + " WHERE 1 = 0")
                        ? "_rowid_"
                        : target.columns().id();
        String row = id + " = " + (id.equals("_rowid_") ? "NEW._rowid_" : rules.valueOf("NEW", id));
        StringBuilder refuse = new StringBuilder();
        for (GuardRules.Refusal each : rules.refusals()) {
            refuse.append(raise(rules, each.rule(), each.condition())).append(";\n");
        }
        StringJoiner values = new StringJoiner(",\n    ", "UPDATE " + table + " SET ", "");
        StringJoiner isLost = new StringJoiner("\n  OR ", "(", ")");
        for (GuardRules.Loss loss : rules.losses()) {
            values.add(RESTORE.formatted(loss.column(), loss.condition()));
            isLost.add(loss.condition());
        }
        String restore = values + where(row, isLost.toString(), IS_GUARDED) + ';';
        String key = target.keySql();
        String fill = "UPDATE " + table + " SET " + key + " = " + target.newKey();
        if (rules.fillsKeys()) {
            restore +=
                    '\n'
                            + fill
                            + where(row, lacksKey(target.key(), key), rules.entersScope())
                            + ';';
        }
        // NEW does not show a key that the guard of another sequence has just filled.
        fill += where(row, lacksKey(target.key(), key), rules.needsKey(IS_GUARDED)) + ';';
        return new Creation(
                List.of(
                        CREATE_CORRECTIONS,
                        trigger(target, name, "BEFORE UPDATE", mark, refuse.toString()),
                        trigger(target, name + "_keep", "AFTER UPDATE", mark, restore),
                        trigger(target, name + "_insert", "AFTER INSERT", mark, fill)),
                Stream.of("", "_insert", "_keep").map(end -> DROP + quoted(name + end)).toList());
    }

    private static String where(String... conditions) {
        return "\n  WHERE " + GuardRules.all(conditions);
    }

    private static String raise(GuardRules rules, String rule, String condition) {
        return "SELECT RAISE(ABORT, " + rules.message(rule) + ')' + where(condition, IS_GUARDED);
    }

    private String trigger(
            TargetTable target, String name, String event, String mark, String body) {
        return TRIGGER.formatted(quoted(name), event, target.alias(), mark, body.indent(2));
    }

    /** A schema tool may drop the table of the corrections, and then every write fails. */
    List<Step> restoreCorrections(TargetTable target) {
        return target.session().accepts("SELECT 1 FROM " + CORRECTIONS)
                ? List.of()
                : List.of(
                        new Step.Brief(
                                "The guard reads this table at each write.",
                                List.of(CREATE_CORRECTIONS)));
    }

    /** Drops the table of the corrections, unless the guard of another table reads it. */
    List<String> dropCorrections(TargetTable target) throws SQLException {
        String others =
                "SELECT 1 FROM sqlite_master WHERE type = 'trigger' AND instr(sql, '%s') > 0 AND lower(tbl_name) <> lower(%s)"
                        .formatted(CORRECTIONS, literal(target.catalog().relation().name()));
        return target.session().rows(others).isEmpty()
                ? List.of("DROP TABLE IF EXISTS " + CORRECTIONS)
                : List.of();
    }

    /**
     * The guard restores an erased number with an UPDATE, which must pass. So the erasing UPDATE
     * leaves the number in the table of the corrections, as a row that has long expired.
     */
    @Override
    public Creation strictGuard(GuardRules rules, String name, String mark) {
        TargetTable target = rules.target();
        String number = target.columns().number();
        String erased = CORRECTIONS + " WHERE began = '- ' || NEW." + number;
        String refuse = raise(rules, GuardRules.FOREIGN_NUMBER, rules.isNumbered("NEW"));
        String wasNumbered = rules.isNumbered("OLD");
        String onUpdate =
                "%s\n    AND NOT (%s)\n    AND NOT EXISTS (SELECT 1 FROM %s);\nDELETE FROM %3$s;\n"
                        .formatted(refuse, wasNumbered, erased);
        onUpdate += "INSERT INTO " + CORRECTIONS + " SELECT '- ' || OLD." + number;
        onUpdate += where(rules.lacksNumber("NEW"), wasNumbered, IS_GUARDED) + ';';
        return new Creation(
                List.of(
                        trigger(target, name, "BEFORE UPDATE", mark, onUpdate),
                        trigger(target, name + "_insert", "AFTER INSERT", mark, refuse + ';')),
                List.of(DROP + quoted(name), DROP + quoted(name + "_insert")));
    }

    @Override
    public Creation deleteCheck(GuardRules rules, String name, String mark) {
        String refuse = raise(rules, GuardRules.WAITING_EVENT, rules.isWaitingEvent()) + ';';
        return new Creation(
                List.of(trigger(rules.target(), name, "BEFORE DELETE", mark, refuse)),
                List.of(DROP + quoted(name)));
    }

    @Override
    public Creation marker(TargetTable target, String name, String mark) {
        String trigger = trigger(target, name, "AFTER DELETE", mark, "");
        return new Creation(List.of(trigger), List.of(DROP + quoted(name)));
    }

    /**
     * Creates the application's AFTER triggers again, because SQLite runs the newest first. They
     * must see a write before the guard's UPDATE, as those of a full-text index assume.
     */
    List<String> runFirst(TargetTable target) throws SQLException {
        List<String> statements = new ArrayList<>();
        for (Trigger each : mustRunFirst(triggers(target))) {
            statements.addAll(each.drop());
            statements.add(EMPTY_LINE.matcher(each.source()).replaceAll("$1"));
        }
        return statements;
    }

    /** Whether a guard is newer than such a trigger, as release 0.6.0 has left it. */
    boolean runsTooEarly(List<Trigger> all) {
        List<Trigger> older = all.stream().takeWhile(each -> each.role() != Role.GUARD).toList();
        return mustRunFirst(all).stream().anyMatch(older::contains);
    }

    private static List<Trigger> mustRunFirst(List<Trigger> all) {
        List<Trigger> others = all.stream().filter(each -> each.role() == null).toList();
        return others.stream().anyMatch(each -> ON_UPDATE.matcher(each.source()).lookingAt())
                ? others.stream()
                        .filter(each -> AFTER_WRITE.matcher(each.source()).lookingAt())
                        .toList()
                : List.of();
    }

    @Override
    public Period period(String date, String type, Numbering numbering, ZoneId stored) {
        // A date may be a text, a Julian day, or the seconds or milliseconds since 1970.
        String time =
                "CASE WHEN typeof(%1$s) = 'integer' THEN datetime(%1$s / CASE WHEN %1$s < 100000000000 THEN 1 ELSE 1000 END, 'unixepoch') ELSE %1$s END"
                        .formatted(date);
        boolean isExact =
                type.equals("date")
                        || numbering.zone().isEmpty()
                        || (TargetTable.isInZone(numbering, stored)
                                && TargetTable.isInZone(numbering, ZoneOffset.UTC));
        return new Period(
                "CASE WHEN typeof(%1$s) = 'text' AND length(%1$s) %2$s THEN %3$s WHEN %4$s = %5$s THEN %4$s END"
                        .formatted(
                                date,
                                isExact ? ">= 10" : "= 10",
                                period(date, numbering),
                                period(time + ", '-1 day'", numbering),
                                period(time + ", '+1 day'", numbering)),
                isExact && !type.contains("int"));
    }

    private static String period(String date, Numbering numbering) {
        return switch (numbering.per()) {
            case YEAR ->
                    "date(%s, '-%s days', 'start of month', '-%s months', 'start of year')"
                            .formatted(date, numbering.startDay() - 1, numbering.startMonth() - 1);
            case MONTH -> "date(" + date + ", 'start of month')";
            case WEEK -> "date(" + date + ", 'weekday 0')";
            case DAY, NONE -> "date(" + date + ")";
        };
    }

    @Override
    public String seriesOrEmpty(String series) {
        return "coalesce(" + series + ", '')";
    }

    @Override
    public List<String> createIndex(
            TargetTable target, Relation relation, String name, IndexDefinition index) {
        return List.of(index.create(quoted(name), quoted(relation.name())));
    }

    @Override
    public List<String> dropIndex(
            TargetTable target, Relation relation, String name, boolean hasColumn) {
        return List.of("DROP INDEX IF EXISTS " + quoted(name));
    }
}
