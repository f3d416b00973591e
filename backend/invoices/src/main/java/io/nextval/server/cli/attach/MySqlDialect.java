package io.nextval.server.cli.attach;

import io.nextval.numbering.sql.catalog.Guard;
import io.nextval.numbering.sql.catalog.TableCatalog.Field;
import io.nextval.numbering.sql.catalog.TableCatalog.Relation;
import io.nextval.rules.SqlQuotes;
import io.nextval.server.text.PlainText;
import io.nextval.sql.model.Numbering;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The SQL of MySQL 8.0.23 and MariaDB 10.4, and of their later versions. Stateless. */
record MySqlDialect(boolean isMariaDb) implements Dialect {
    /** Even online DDL needs an exclusive lock for a moment, and writers queue after it. */
    static final String BRIEF_WAITS =
            "SET SESSION lock_wait_timeout = 1, innodb_lock_wait_timeout = 1";

    static final String DEFAULT_WAITS =
            "SET SESSION lock_wait_timeout = DEFAULT, innodb_lock_wait_timeout = DEFAULT";
    private static final String DROP = "DROP TRIGGER IF EXISTS ";
    private static final Pattern CHANGE =
            Pattern.compile(" (ADD|DROP) (INDEX|COLUMN) (`(?:[^`]|``)++`)");
    private static final String IS_GUARDED = "NOT (@nextval_correction <=> 1)";
    private static final int LOCK_TIMEOUT = 1205;
    private static final int RECORD_CHANGED = 1020;
    private static final int DEADLOCK = 1213;
    private static final String ONLINE = ", ALGORITHM=INPLACE, LOCK=NONE";
    private static final String TRIGGER =
            """
            CREATE TRIGGER %s %s ON %s FOR EACH ROW
            BEGIN
              DECLARE nextval_mark TEXT DEFAULT
                '%s';
              IF %s THEN
            %s  END IF;
            END""";

    private static final String UNIQUE_CHECK =
            """
            BEGIN
              DECLARE nextval_copies BIGINT;
              SELECT count(*) INTO nextval_copies FROM %1$s AS %2$s WHERE %3$s = NEW.%3$s AND %4$s = %5$s;
              IF nextval_copies > 1 THEN
                SIGNAL SQLSTATE '23000' SET MYSQL_ERRNO = 1062, MESSAGE_TEXT = 'Nextval guard: duplicate number. Another row has it';
              END IF;
            END;""";

    /** What a trigger does, and when. */
    private record Rule(String condition, String body) {
        String create(String name, String event, String table, String mark) {
            return TRIGGER.formatted(name, event, table, mark, condition, body.indent(4));
        }
    }

    @Override
    public String quoted(String name) {
        return SqlQuotes.identifier(name, "`");
    }

    @Override
    public String keyType() {
        return "char(36)";
    }

    @Override
    public @Nullable String newKey(Field key) {
        int length = TargetTable.length(key);
        if (key.type().contains("binary")) {
            return length < 16 ? null : "UNHEX(REPLACE(UUID(), '-', ''))";
        }
        return !(key.isText() || key.type().equals("uuid")) || length < 32
                ? null
                : length < 36 ? "REPLACE(UUID(), '-', '')" : "UUID()";
    }

    @Override
    public String keyDigits(Field key, String value) {
        return key.type().contains("binary")
                ? "LOWER(HEX(" + value + "))"
                : "LOWER(REPLACE(TRIM(CAST(" + value + " AS CHAR)), '-', ''))";
    }

    /**
     * MariaDB copies a selected column's default into the subquery's table. For a trigger's row, it
     * reads the wrong memory, and crashes if the type is one of the TEXT or BLOB family. An
     * expression has no default.
     */
    @Override
    public String selectable(Field column, String value) {
        String family = "(?s)\\w*(text|blob|json|geometry|point|linestring|polygon).*";
        return isMariaDb && column.type().matches(family) ? "COALESCE(" + value + ')' : value;
    }

    @Override
    public String differ(String one, String other) {
        return "NOT (" + one + " <=> " + other + ")";
    }

    @Override
    public String differExactly(String one, String other) {
        return differ("CAST(" + one + " AS BINARY)", "CAST(" + other + " AS BINARY)");
    }

    /** The difference from a zero date is NULL. */
    @Override
    public String differInTime(Field date, String one, String other) {
        return date.type().contains("time")
                ? "%1$s <> %2$s\n    AND COALESCE(TIMESTAMPDIFF(SECOND, %1$s, %2$s), 1) <> 0"
                        .formatted(one, other)
                : one + " <> " + other;
    }

    @Override
    public String correction() {
        return "SET @nextval_correction = 1";
    }

    @Override
    public List<String> briefly(List<String> statements, String separator) {
        List<String> all = new ArrayList<>(List.of(BRIEF_WAITS));
        all.addAll(statements);
        all.add(DEFAULT_WAITS);
        return all;
    }

    @Override
    public boolean isBusy(SQLException error) {
        return error.getErrorCode() == LOCK_TIMEOUT
                || error.getErrorCode() == DEADLOCK
                || error.getErrorCode() == RECORD_CHANGED;
    }

    /** An invisible column leaves {@code SELECT *} and INSERT without a column list as they are. */
    @Override
    public Step.Brief addColumn(String purpose, String table, String definition) {
        String add = "ALTER TABLE " + table + " ADD COLUMN " + definition + " INVISIBLE";
        return new Step.Brief(purpose, List.of(add + ", ALGORITHM=INSTANT"), List.of(add + ONLINE));
    }

    /** Without a default, an INSERT that leaves out even a nullable column would fail. */
    @Override
    public List<String> setDefault(String table, String column, @Nullable String expression) {
        String value = expression == null ? "NULL" : '(' + expression + ')';
        return List.of(
                "ALTER TABLE %s ALTER COLUMN %s SET DEFAULT %s".formatted(table, column, value)
                        + ONLINE);
    }

    @Override
    public String takenNames(Relation relation) {
        return "SELECT trigger_name FROM information_schema.triggers WHERE trigger_schema = "
                + schema(relation);
    }

    String schema(Relation relation) {
        return relation.schema() == null ? "DATABASE()" : literal(relation.schema());
    }

    @Override
    public String literal(String text) {
        return PlainText.isPlain(text)
                ? SqlQuotes.backslashLiteral(text)
                : "_utf8mb4 " + literalOf(text.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public String spelling(String text) {
        return "CONVERT(RTRIM(" + text + ") USING utf8mb4) COLLATE utf8mb4_bin";
    }

    @Override
    public List<Trigger> triggers(TargetTable target) throws SQLException {
        Relation relation = target.catalog().relation();
        String sql =
                "SELECT CONCAT_WS(' ', action_timing, event_manipulation, ';', action_statement), trigger_name, definer FROM information_schema.triggers WHERE event_object_schema = %s AND event_object_table = %s ORDER BY trigger_name"
                        .formatted(schema(relation), literal(relation.name()));
        List<Trigger> all = new ArrayList<>();
        for (List<String> row : target.session().rows(sql)) {
            String drop = DROP + qualified(relation, row.get(1));
            boolean works =
                    Guard.Role.of(row.get(0)) == null
                            || new Definer(target, this, row.get(2)).lacks(row.get(0)).isEmpty();
            all.add(new Trigger(row.get(1), row.get(0), works, List.of(drop)));
        }
        return all;
    }

    /** Either trigger counts as the guard, so the one that protects the number comes first. */
    @Override
    public Creation guard(GuardRules rules, String name, String mark) {
        TargetTable target = rules.target();
        String key = target.keySql();
        String update =
                rules.procedure(
                        "BEGIN\n%s%sEND;",
                        "DECLARE %s BOOLEAN DEFAULT%s;\n",
                        "SET NEW.%s = %s;",
                        rule -> signal(rules, rule));
        String fill = "SET NEW." + key + " = " + target.newKey() + ';';
        Rule insert = new Rule(rules.needsKey(IS_GUARDED), fill);
        return pair(target, name, mark, "BEFORE", new Rule(IS_GUARDED, update), insert);
    }

    /** Unlike a BEFORE trigger, it lets INSERT ... ON DUPLICATE KEY UPDATE save a numbered row. */
    @Override
    public Creation strictGuard(GuardRules rules, String name, String mark) {
        String foreign =
                "NOT (@nextval_numbering <=> 1 OR @nextval_correction <=> 1)\n      AND "
                        + rules.isNumbered("NEW");
        String refuse = signal(rules, GuardRules.FOREIGN_NUMBER);
        Rule update =
                new Rule(foreign + "\n      AND NOT (" + rules.isNumbered("OLD") + ')', refuse);
        return pair(rules.target(), name, mark, "AFTER", update, new Rule(foreign, refuse));
    }

    @Override
    public Creation deleteCheck(GuardRules rules, String name, String mark) {
        TargetTable target = rules.target();
        String trigger = qualified(target.catalog().relation(), name);
        Rule rule =
                new Rule(
                        GuardRules.all(rules.isWaitingEvent(), IS_GUARDED),
                        signal(rules, GuardRules.WAITING_EVENT));
        return new Creation(
                List.of(rule.create(trigger, "BEFORE DELETE", target.table(), mark)),
                List.of(DROP + trigger));
    }

    /**
     * Triggers that refuse what a unique index would. They read without locks, because gap locks
     * would make writers deadlock, and so they miss a row that another transaction is writing.
     */
    Creation uniqueCheck(GuardRules rules, IndexDefinition index, String name, String mark) {
        TargetTable target = rules.target();
        String number = target.columns().number();
        String compared = uniqueValue(index);
        String ofNew = rules.valueOf("NEW", compared);
        String check =
                UNIQUE_CHECK.formatted(target.table(), target.alias(), number, compared, ofNew);
        String hasNumber = ofNew + " IS NOT NULL";
        Rule update =
                new Rule(
                        hasNumber + " AND " + differ(ofNew, rules.valueOf("OLD", compared)), check);
        return pair(target, name, mark, "AFTER", update, new Rule(hasNumber, check));
    }

    /** The value that no two rows may share. It is NULL in the rows that the index leaves out. */
    String uniqueValue(IndexDefinition index) {
        return "CASE WHEN %s THEN %s END"
                .formatted(index.predicate(), compared(index.parts()).get(0));
    }

    @Override
    public Creation marker(TargetTable target, String name, String mark) {
        String trigger = qualified(target.catalog().relation(), name);
        return new Creation(
                List.of(
                        "CREATE TRIGGER %s AFTER DELETE ON %s FOR EACH ROW DO '%s'"
                                .formatted(trigger, target.table(), mark)),
                List.of(DROP + trigger));
    }

    private static String signal(GuardRules rules, String rule) {
        return "SIGNAL SQLSTATE '45000' SET MESSAGE_TEXT =\n  " + rules.message(rule) + ';';
    }

    private Creation pair(
            TargetTable target, String name, String mark, String time, Rule update, Rule insert) {
        String onUpdate = qualified(target.catalog().relation(), name);
        String onInsert = qualified(target.catalog().relation(), name + "_insert");
        String first = update.create(onUpdate, time + " UPDATE", target.table(), mark);
        String second = insert.create(onInsert, time + " INSERT", target.table(), mark);
        return new Creation(List.of(first, second), List.of(DROP + onUpdate, DROP + onInsert));
    }

    /** The columns that every UPDATE sets to the current time, unless it assigns them. */
    List<Field> updatedColumns(TargetTable target) throws SQLException {
        Relation relation = target.catalog().relation();
        String sql =
                "SELECT column_name FROM information_schema.columns WHERE table_schema = %s AND table_name = %s AND LOWER(extra) LIKE '%%on update%%' ORDER BY ordinal_position"
                        .formatted(schema(relation), literal(relation.name()));
        return target.session().rows(sql).stream()
                .map(row -> target.catalog().field(quoted(row.get(0))))
                .filter(Objects::nonNull)
                .toList();
    }

    @Override
    public Period period(String date, String type, Numbering numbering, ZoneId stored) {
        if (type.equals("date")
                || (type.startsWith("datetime") && TargetTable.isInZone(numbering, stored))) {
            return new Period(period(date, numbering), true);
        }
        String before = period(date + " - INTERVAL 1 DAY", numbering);
        return new Period(
                "CASE WHEN %1$s = %2$s THEN %1$s END"
                        .formatted(before, period(date + " + INTERVAL 1 DAY", numbering)),
                false);
    }

    private static String period(String date, Numbering numbering) {
        String start =
                " - INTERVAL %s DAY - INTERVAL %s MONTH"
                        .formatted(numbering.startDay() - 1, numbering.startMonth() - 1);
        return switch (numbering.per()) {
            case YEAR -> "YEAR(" + date + (numbering.isFiscal() ? start : "") + ")";
            case MONTH -> "EXTRACT(YEAR_MONTH FROM " + date + ")";
            case WEEK -> "YEARWEEK(" + date + ", 3)";
            case DAY, NONE -> "TO_DAYS(" + date + ")";
        };
    }

    @Override
    public String seriesOrEmpty(String series) {
        return "COALESCE(RTRIM(" + series + "), '')";
    }

    /** MariaDB indexes an expression of a CHAR column only if that is trimmed. */
    @Override
    public List<String> compared(List<String> parts) {
        return List.of(
                parts.stream()
                        .map(part -> "CAST(RTRIM(" + part + ") AS BINARY)")
                        .collect(Collectors.joining(", '|', ", "CONCAT(", ")")));
    }

    /**
     * There are no partial indexes. A virtual column with the index's name stands in for one: it is
     * NULL in the rows that are left out.
     */
    @Override
    public List<String> createIndex(
            TargetTable target, Relation relation, String name, IndexDefinition index) {
        String alter = "ALTER TABLE " + target.table();
        List<String> statements = new ArrayList<>();
        List<String> parts = new ArrayList<>(index.parts());
        parts.replaceAll(part -> withPrefix(target, part));
        if (index.isUnique()) {
            // The server drops a foreign key's own index for one that begins with the series.
            Collections.reverse(parts);
        }
        if (!index.isPlain()) {
            parts = List.of(quoted(name));
            if (target.catalog().field(quoted(name)) != null) {
                statements.add(alter + " DROP COLUMN " + quoted(name) + ONLINE);
            }
            String value =
                    "CASE WHEN " + index.predicate() + " THEN " + compared(index.parts()).get(0);
            String type = " VARBINARY(700) AS (" + value + " END) VIRTUAL INVISIBLE";
            statements.add(alter + " ADD COLUMN " + quoted(name) + type + ONLINE);
        }
        String add = index.isUnique() ? " ADD UNIQUE INDEX " : " ADD INDEX ";
        statements.add(alter + add + quoted(name) + " (" + String.join(", ", parts) + ')' + ONLINE);
        return statements;
    }

    /** An index holds only the start of a long text. */
    private static String withPrefix(TargetTable target, String part) {
        Field field = target.catalog().field(part);
        return field != null && field.isText() && TargetTable.length(field) > 191
                ? part + "(191)"
                : part;
    }

    @Override
    public List<String> dropIndex(
            TargetTable target, Relation relation, String name, boolean hasColumn) {
        String drop = "ALTER TABLE " + target.table() + " DROP ";
        String index = drop + "INDEX " + quoted(name) + ONLINE;
        return hasColumn
                ? List.of(index, drop + "COLUMN " + quoted(name) + ONLINE)
                : List.of(index);
    }

    /** The statement that gives a foreign key an index of its own. */
    String addIndex(TargetTable target, String name, List<String> columns) {
        return "ALTER TABLE %s ADD INDEX %s (%s)"
                        .formatted(target.table(), quoted(name), String.join(", ", columns))
                + ONLINE;
    }

    /** The quoted columns of each foreign key of the table, by its name. */
    Map<String, List<String>> foreignKeys(TargetTable target) throws SQLException {
        Relation relation = target.catalog().relation();
        String sql =
                "SELECT constraint_name, column_name FROM information_schema.key_column_usage WHERE table_schema = %s AND table_name = %s AND referenced_table_name IS NOT NULL ORDER BY ordinal_position"
                        .formatted(schema(relation), literal(relation.name()));
        Map<String, List<String>> keys = new TreeMap<>();
        for (List<String> row : target.session().rows(sql)) {
            keys.computeIfAbsent(row.get(0), name -> new ArrayList<>()).add(quoted(row.get(1)));
        }
        return keys;
    }

    /**
     * Lets the statements of {@link #addIndex} and {@link #dropIndex} run twice. MySQL has no IF
     * EXISTS for them.
     */
    List<String> repeatable(TargetTable target, List<String> changes) {
        Relation relation = target.catalog().relation();
        List<String> all = new ArrayList<>();
        for (String change : changes) {
            Matcher what = CHANGE.matcher(change);
            String test = what.find() && what.group(1).equals("ADD") ? "NOT EXISTS" : "EXISTS";
            if (isMariaDb) {
                all.add(what.replaceFirst(" $1 $2 IF " + test + " $3"));
                continue;
            }
            String found =
                    "SELECT 1 FROM information_schema.%s = %s AND table_schema = %s AND table_name = %s"
                            .formatted(
                                    what.group(2).equals("INDEX")
                                            ? "statistics WHERE index_name"
                                            : "columns WHERE column_name",
                                    literal(SqlQuotes.unquoted(what.group(3))),
                                    schema(relation),
                                    literal(relation.name()));
            all.add(
                    "SET @nextval_change = IF(%s (%s), %s, 'DO 0')"
                            .formatted(test, found, literal(change)));
            all.addAll(
                    List.of(
                            "PREPARE nextval_change FROM @nextval_change",
                            "EXECUTE nextval_change"));
        }
        return all;
    }

    /** The client and Flyway need another delimiter around a trigger. The server ignores it. */
    @Override
    public String terminated(String statement) {
        return statement.endsWith("\nEND")
                ? "DELIMITER ;;\n\n" + statement + ";;\n\nDELIMITER ;"
                : statement + ';';
    }
}
