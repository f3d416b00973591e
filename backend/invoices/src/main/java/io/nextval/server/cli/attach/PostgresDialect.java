package io.nextval.server.cli.attach;

import io.nextval.numbering.sql.catalog.Guard;
import io.nextval.numbering.sql.catalog.TableCatalog;
import io.nextval.numbering.sql.catalog.TableCatalog.Field;
import io.nextval.numbering.sql.catalog.TableCatalog.Relation;
import io.nextval.rules.Per;
import io.nextval.rules.SqlQuotes;
import io.nextval.server.text.PlainText;
import io.nextval.sql.model.Numbering;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The SQL of PostgreSQL 13 and later. Immutable.
 *
 * @param searchPath the schemas in which the command's session finds the names of a description
 */
record PostgresDialect(String searchPath) implements Dialect {
    /** Lasts for the transaction. */
    static final String BRIEF_WAIT = "SET LOCAL lock_timeout = '250ms'";

    private static final String AUTOVACUUM_WAIT = "SET LOCAL lock_timeout = '2s'";

    private static final String NIL_UUID = "'00000000-0000-0000-0000-000000000000'";
    private static final String IS_GUARDED =
            "current_setting('nextval.correction', true) IS DISTINCT FROM 'on'";
    private static final String FUNCTION =
            "\n#variable_conflict use_column\nDECLARE\n  nextval_mark CONSTANT text :=\n    '%s';\nBEGIN\n%sEND ";

    private static final String STRICT =
            """
            IF %s
                AND (TG_OP = 'INSERT' OR NOT (%s))
                AND current_setting('nextval.numbering', true) IS DISTINCT FROM 'on'
                AND %s THEN
            %sEND IF;
            RETURN NULL;
            """;

    private static final String GUARD =
            """
            IF TG_OP = 'INSERT' THEN
            %sELSIF %s THEN
            %sEND IF;
            %sRETURN NEW;
            """;

    /** A row whose number was erased is not reported, because a reported row counts as new. */
    private static final String NOTIFIER =
            """
            IF %s AND (TG_OP = 'INSERT' OR (%s AND NOT (%s))) THEN
              PERFORM pg_notify('nextval_due', %s || ':' || %s);
            END IF;
            RETURN NULL;
            """;

    /** A row that moves to another partition is deleted too, but its key is still in the table. */
    private static final String MOVED =
            """
            DECLARE
              is_moved boolean;
            BEGIN
              EXECUTE 'SELECT EXISTS (SELECT 1 FROM ' || pg_partition_root(TG_RELID) || %s
                INTO is_moved USING OLD.%s;
              IF is_moved THEN
                RETURN NULL;
              END IF;
            END;
            """;

    /** An older snapshot would hide the events that TRUNCATE has waited for. */
    private static final String TRUNCATE =
            """
            IF %s THEN
              IF current_setting('transaction_isolation') <> 'read committed' THEN
                RAISE EXCEPTION USING ERRCODE = '23000', MESSAGE =
                  'Nextval guard: an event log can be truncated only at the level READ COMMITTED';
              END IF;
              DECLARE
                has_waiting boolean;
              BEGIN
                EXECUTE 'SELECT EXISTS (SELECT 1 FROM ' || CAST(TG_RELID AS regclass)
                  || %s INTO has_waiting;
                IF has_waiting THEN
            %s    END IF;
              END;
            END IF;
            RETURN NULL;
            """;

    /** Lists the statements that give each partition the table's trigger with a mark. */
    private static final String PARTITION_TRIGGERS =
            """
            SELECT format('CREATE TRIGGER %%I BEFORE TRUNCATE ON %%s EXECUTE FUNCTION %%s', tgname, relid, CAST(tgfoid AS regprocedure))
                FROM pg_trigger t JOIN pg_proc p ON p.oid = tgfoid, pg_partition_tree(tgrelid) JOIN pg_class c ON c.oid = relid
                WHERE tgrelid = to_regclass(%s) AND strpos(prosrc, %s) > 0 AND relkind <> 'f'
                AND NOT EXISTS (SELECT 1 FROM pg_trigger own WHERE own.tgrelid = relid AND own.tgfoid = t.tgfoid)""";

    private static final String FOR_EACH_STATEMENT =
            """

            DECLARE
              each_statement text;
            BEGIN
              FOR each_statement IN %s
              LOOP
                EXECUTE each_statement;
              END LOOP;
            END\s""";

    private static final String VIRTUAL_COLUMNS =
            "SELECT attname FROM pg_attribute WHERE attrelid = to_regclass(%s) AND attgenerated = 'v'";

    private static final String PARTITION_ROOT =
            "(SELECT n.nspname || '.' || c.relname FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace WHERE c.oid = pg_partition_root(TG_RELID))";

    /** The setting itself may contain "$user", which is another schema for each writer. */
    static PostgresDialect of(Session session) throws SQLException {
        String path =
                session.rows("SELECT unnest(current_schemas(false))").stream()
                        .map(row -> SqlQuotes.identifier(row.get(0)))
                        .collect(Collectors.joining(", "));
        return new PostgresDialect(path.isEmpty() ? "pg_catalog" : path);
    }

    @Override
    public String quoted(String name) {
        return SqlQuotes.identifier(name);
    }

    @Override
    public String literal(String text) {
        return escaped(text, SqlQuotes.postgresLiteral(text));
    }

    /** Returns the usual literal if it can be printed. Nextval reads the other form too. */
    static String escaped(String text, String usual) {
        if (PlainText.isPlain(text)) {
            return usual;
        }
        return SqlQuotes.backslashLiteral(text)
                .codePoints()
                .mapToObj(Character::toString)
                .map(
                        c ->
                                PlainText.isPlain(c)
                                        ? c
                                        : "\\u" + HexFormat.of().toHexDigits(c.charAt(0)))
                .collect(Collectors.joining("", "E", ""));
    }

    @Override
    public String spelling(String text) {
        return "rtrim(CAST(" + text + " AS text)) COLLATE \"C\"";
    }

    @Override
    public String keyType() {
        return "uuid";
    }

    @Override
    public @Nullable String newKey(Field key) {
        String digits = "replace(CAST(gen_random_uuid() AS text), '-', '')";
        int length = TargetTable.length(key);
        return key.type().equals("uuid")
                ? "gen_random_uuid()"
                : key.type().equals("bytea")
                        ? "decode(" + digits + ", 'hex')"
                        : !key.isText() || length < 32
                                ? null
                                : length < 36 ? digits : "CAST(gen_random_uuid() AS text)";
    }

    @Override
    public String keyDigits(Field key, String value) {
        return key.type().equals("bytea")
                ? "encode(" + value + ", 'hex')"
                : "lower(translate(CAST(" + value + " AS text), '- ', ''))";
    }

    @Override
    public String lacksKey(Field key, String value) {
        return key.type().equals("uuid")
                ? "(%1$s IS NULL OR %1$s = %2$s)".formatted(value, NIL_UUID)
                : Dialect.super.lacksKey(key, value);
    }

    @Override
    public String hasKey(Field key, String value) {
        return key.type().equals("uuid")
                ? GuardRules.all(value + " IS NOT NULL", value + " <> " + NIL_UUID)
                : Dialect.super.hasKey(key, value);
    }

    @Override
    public String keysDiffer(Field key, String one, String other) {
        return key.type().matches("uuid|bytea")
                ? one + " <> " + other
                : Dialect.super.keysDiffer(key, one, other);
    }

    @Override
    public String differ(String one, String other) {
        return one + " IS DISTINCT FROM " + other;
    }

    @Override
    public String differExactly(String one, String other) {
        return "CAST(%s AS text) COLLATE \"C\"\n      IS DISTINCT FROM CAST(%s AS text)"
                .formatted(one, other);
    }

    @Override
    public String differInTime(Field date, String one, String other) {
        return date.type().startsWith("timestamp")
                ? "%1$s <> %2$s\n    AND (%1$s >= %2$s + interval '1 second'\n      OR %1$s <= %2$s - interval '1 second')"
                        .formatted(one, other)
                : one + " <> " + other;
    }

    @Override
    public String correction() {
        return "SET LOCAL nextval.correction = 'on'";
    }

    /** A DO block is a transaction of its own. Autovacuum gives way after a second. */
    @Override
    public List<String> briefly(List<String> statements, String separator) {
        String body =
                Stream.concat(Stream.of(AUTOVACUUM_WAIT), statements.stream())
                        .map(statement -> statement + ';' + separator)
                        .collect(Collectors.joining());
        return List.of("DO " + dollarQuoted("step", "BEGIN" + separator + body + "END "));
    }

    /**
     * Begins a transaction that is retried. It waits for autovacuum with a lock that blocks no
     * writer, and then for the others only briefly.
     */
    List<String> beginRetried(String table) {
        return List.of(
                AUTOVACUUM_WAIT,
                "LOCK TABLE " + table + " IN SHARE UPDATE EXCLUSIVE MODE",
                BRIEF_WAIT);
    }

    private static String dollarQuoted(String word, String text) {
        String tag = '$' + word + '$';
        for (int i = 2; text.contains(tag); i++) {
            tag = '$' + word + i + '$';
        }
        return tag + text + tag;
    }

    @Override
    public boolean isBusy(SQLException error) {
        return String.valueOf(error.getSQLState()).matches("55P03|40P01|40001");
    }

    @Override
    public Step.Brief addColumn(String purpose, String table, String definition) {
        return new Step.Brief(
                purpose,
                List.of("ALTER TABLE " + table + " ADD COLUMN IF NOT EXISTS " + definition));
    }

    @Override
    public List<String> setDefault(String table, String column, @Nullable String expression) {
        String action = expression == null ? " DROP DEFAULT" : " SET DEFAULT " + expression;
        return List.of("ALTER TABLE " + table + " ALTER COLUMN " + column + action);
    }

    @Override
    public String takenNames(Relation relation) {
        return "SELECT relname FROM pg_class WHERE relname LIKE 'nextval%' UNION SELECT proname FROM pg_proc WHERE proname LIKE 'nextval%'";
    }

    /** A copy of the table may use the same function, which then stays. */
    @Override
    public List<Trigger> triggers(TargetTable target) throws SQLException {
        String sql =
                """
                SELECT p.prosrc, t.tgenabled, t.tgname, n.nspname, p.proname, \
                (SELECT count(*) FROM pg_trigger o WHERE o.tgfoid = p.oid AND o.tgparentid = 0), p.proconfig \
                FROM pg_trigger t JOIN pg_proc p ON p.oid = t.tgfoid JOIN pg_namespace n ON n.oid = p.pronamespace \
                WHERE t.tgrelid = to_regclass(%s) AND NOT t.tgisinternal ORDER BY t.tgname"""
                        .formatted(literal(target.table()));
        List<Trigger> all = new ArrayList<>();
        for (List<String> row : target.session().rows(sql)) {
            String function = quoted(row.get(3)) + '.' + quoted(row.get(4));
            List<String> drop =
                    Guard.Role.of(row.get(0)) == Guard.Role.TRUNCATE
                            ? dropWithPartitions(function)
                            : drop(target, row.get(2), function)
                                    .subList(0, row.get(5).equals("1") ? 2 : 1);
            boolean works = row.get(1).matches("[OA]") && !row.get(6).contains("$user");
            all.add(new Trigger(row.get(2), row.get(0), works, drop));
        }
        return all;
    }

    private List<String> drop(TargetTable target, String trigger, String function) {
        return List.of(
                "DROP TRIGGER IF EXISTS " + quoted(trigger) + " ON " + target.table(),
                "DROP FUNCTION IF EXISTS " + function + "()");
    }

    /** Drops the triggers of a function, also those of partitions that are detached by now. */
    private static List<String> dropWithPartitions(String function) {
        return List.of("DROP FUNCTION IF EXISTS " + function + "() CASCADE");
    }

    /**
     * The trigger's condition is always true. It makes PostgreSQL refuse to drop the key column.
     */
    @Override
    public Creation guard(GuardRules rules, String name, String mark) {
        TargetTable target = rules.target();
        String key = target.keySql();
        String needsKey = rules.needsKey(IS_GUARDED);
        String move = "";
        // A row that moves to another partition is inserted there, and must not get a key for that.
        if (target.catalog().isPartitioned() && target.key().isNullable()) {
            String id = "CAST(" + rules.valueOf("NEW", target.columns().id()) + " AS text)";
            needsKey =
                    GuardRules.all(
                            needsKey,
                            "current_setting('nextval.keyless', true) IS DISTINCT FROM " + id);
            move =
                    "IF TG_OP = 'UPDATE' AND NEW.%s IS NULL THEN\n  PERFORM set_config('nextval.keyless', %s, true);\nEND IF;\n"
                            .formatted(key, id);
        }
        String insert =
                "IF %s THEN\n  NEW.%s := %s;\nEND IF;".formatted(needsKey, key, target.newKey());
        String update =
                rules.procedure(
                        "DECLARE\n%sBEGIN\n%sEND;",
                        "%s boolean :=%s;\n", "NEW.%s := %s;", rule -> raise(rules, rule));
        String when =
                key.equals(target.columns().id())
                        ? ""
                        : "\n  WHEN (NEW.%1$s IS NULL OR NEW.%1$s IS NOT NULL)".formatted(key);
        String body = GUARD.formatted(insert.indent(2), IS_GUARDED, update.indent(2), move);
        return trigger(target, name, mark, "BEFORE INSERT OR UPDATE", when, body);
    }

    private static String raise(GuardRules rules, String rule) {
        return "RAISE EXCEPTION USING ERRCODE = '23000', MESSAGE =\n  " + rules.message(rule) + ';';
    }

    @Override
    public Creation strictGuard(GuardRules rules, String name, String mark) {
        TargetTable target = rules.target();
        String isForeign = IS_GUARDED;
        String events = "AFTER INSERT OR UPDATE";
        String move = "";
        // A row that moves to another partition is deleted and inserted.
        if (target.catalog().isPartitioned()) {
            String number = target.columns().number();
            isForeign =
                    GuardRules.all(
                            IS_GUARDED,
                            "current_setting('nextval.moved', true) IS DISTINCT FROM CAST(NEW.%s AS text)"
                                    .formatted(number));
            events += " OR DELETE";
            move =
                    "IF TG_OP = 'DELETE' THEN\n  PERFORM set_config('nextval.moved', CAST(OLD.%s AS text), true);\n  RETURN NULL;\nEND IF;\n"
                            .formatted(number);
        }
        String raise = raise(rules, GuardRules.FOREIGN_NUMBER).indent(2);
        String body =
                STRICT.formatted(
                        rules.isNumbered("NEW"), rules.isNumbered("OLD"), isForeign, raise);
        return trigger(target, name, mark, events, "", move + body);
    }

    @Override
    public Creation deleteCheck(GuardRules rules, String name, String mark) {
        TargetTable target = rules.target();
        String key = target.keySql();
        String refuse =
                (target.catalog().isPartitioned()
                                ? MOVED.formatted(literal(" WHERE " + key + " = $1)"), key)
                                : "")
                        + raiseForWaitingEvent(rules);
        String body =
                "IF %s THEN\n%sEND IF;\nRETURN NULL;\n"
                        .formatted(
                                GuardRules.all(rules.isWaitingEvent(), IS_GUARDED),
                                refuse.indent(2));
        // Without the condition, a purge would queue an event for each row, in unbounded memory.
        String when = "\n  WHEN " + rules.lacksNumber("OLD");
        return trigger(target, name, mark, "AFTER DELETE", when, body);
    }

    private static String raiseForWaitingEvent(GuardRules rules) {
        return raise(rules, GuardRules.WAITING_EVENT)
                .replaceFirst(
                        ";$",
                        ",\n  HINT = 'For a test database without the numbering, connect with the option -c nextval.correction=on';");
    }

    /** The trigger that refuses to truncate a table with an event that has no number. */
    Creation truncateCheck(GuardRules rules, String name, String mark) {
        TargetTable target = rules.target();
        String function = qualified(target.catalog().relation(), name);
        String rows = dollarQuoted("rows", " AS OLD WHERE " + rules.isWaitingEvent() + ')');
        String body = TRUNCATE.formatted(IS_GUARDED, rows, raiseForWaitingEvent(rules).indent(6));
        String trigger =
                "CREATE TRIGGER %s BEFORE TRUNCATE ON %s\n  EXECUTE FUNCTION %s()"
                        .formatted(quoted(name), target.table(), function);
        return new Creation(
                List.of(function(target, function, mark, body), trigger),
                dropWithPartitions(function));
    }

    /**
     * Partitions inherit no TRUNCATE trigger. The step finds them when it runs, because a migration
     * file may meet others than the command has seen.
     *
     * @param isNew whether an earlier step creates the table's own trigger
     */
    List<Step> truncateChecksOfPartitions(TargetTable target, boolean isNew) throws SQLException {
        String mark = target.newGuard().mark(Guard.Role.TRUNCATE) + ',';
        String lacking = PARTITION_TRIGGERS.formatted(literal(target.table()), literal(mark));
        if (!target.catalog().isPartitioned()
                || (!isNew && target.session().rows(lacking).isEmpty())) {
            return List.of();
        }
        return List.of(
                new Step.Brief(
                        "The guard refuses to truncate a partition with an event that has no number.",
                        List.of(
                                "DO "
                                        + dollarQuoted(
                                                "each", FOR_EACH_STATEMENT.formatted(lacking)))));
    }

    @Override
    public Creation marker(TargetTable target, String name, String mark) {
        return trigger(target, name, mark, "AFTER INSERT", " WHEN (false)", "RETURN NULL;\n");
    }

    /** The trigger that tells {@code nextval number} of each row that becomes due. */
    Creation notifier(GuardRules rules, String name, String mark) {
        TargetTable target = rules.target();
        String body =
                NOTIFIER.formatted(
                        rules.lacksNumber("NEW") + " AND " + rules.holds("NEW", target.isFinal()),
                        rules.lacksNumber("OLD"),
                        rules.holds("OLD", target.isFinal()),
                        target.catalog().isPartitioned()
                                ? PARTITION_ROOT
                                : "TG_TABLE_SCHEMA || '.' || TG_TABLE_NAME",
                        rules.valueOf("NEW", target.columns().id()));
        return trigger(target, name, mark, "AFTER INSERT OR UPDATE", "", body);
    }

    /** Each column that {@code when} names blocks ALTER COLUMN TYPE, so it names few. */
    private Creation trigger(
            TargetTable target, String name, String mark, String events, String when, String body) {
        String function = qualified(target.catalog().relation(), name);
        String trigger = "CREATE TRIGGER " + quoted(name) + ' ' + events + " ON " + target.table();
        trigger += " FOR EACH ROW" + when + "\n  EXECUTE FUNCTION " + function + "()";
        return new Creation(
                List.of(function(target, function, mark, body), trigger),
                drop(target, name, function));
    }

    private String function(TargetTable target, String name, String mark, String body) {
        // A condition may name other tables and functions, which another session may not find.
        String path = target.conditionsArePlain() ? "" : " SET search_path = " + searchPath;
        String source = dollarQuoted("nextval", FUNCTION.formatted(mark, body.indent(2)));
        return "CREATE FUNCTION %s() RETURNS trigger LANGUAGE plpgsql%s AS %s"
                .formatted(name, path, source);
    }

    @Override
    public Period period(String date, String type, Numbering numbering, ZoneId stored) {
        String local = "CAST(" + date + " AS timestamp)";
        if (type.startsWith("timestamp")) {
            local = type.contains("without") ? date + " AT TIME ZONE " + zone(stored) : date;
            ZoneId shown = numbering.zone().isEmpty() ? stored : ZoneId.of(numbering.zone());
            local = "(" + local + ") AT TIME ZONE " + zone(shown);
        }
        if (numbering.per() == Per.YEAR && numbering.isFiscal()) {
            local =
                    "(%s) - interval '%s days' - interval '%s months'"
                            .formatted(local, numbering.startDay() - 1, numbering.startMonth() - 1);
        }
        return new Period(
                "date_trunc('%s', %s)"
                        .formatted(numbering.per().name().toLowerCase(Locale.ROOT), local),
                true);
    }

    /** PostgreSQL reads the sign of an offset in a text as POSIX does, which is reversed. */
    private String zone(ZoneId zone) {
        ZoneId fixed = zone.normalized();
        return zone.getRules().isFixedOffset()
                ? fixed.getId().equals("Z") ? "'UTC'" : "INTERVAL " + literal(fixed.getId())
                : literal(zone.getId());
    }

    @Override
    public String seriesOrEmpty(String series) {
        return "coalesce(CAST(" + series + " AS text), '')";
    }

    /** A virtual column cannot be indexed, but the planner puts its expression into each query. */
    @Override
    public List<String> createIndex(
            TargetTable target, Relation relation, String name, IndexDefinition index)
            throws SQLException {
        TableCatalog catalog = target.catalog();
        List<String> parts = new ArrayList<>(index.parts());
        String predicate = index.predicate();
        for (List<String> row :
                target.session().rows(VIRTUAL_COLUMNS.formatted(literal(target.table())))) {
            Field virtual = Objects.requireNonNull(catalog.field(quoted(row.get(0))));
            parts.replaceAll(part -> catalog.inlined(part, virtual));
            predicate = catalog.inlined(predicate, virtual);
        }
        return List.of(
                new IndexDefinition(index.isUnique(), parts, predicate, index.isPlain())
                        .create("CONCURRENTLY " + quoted(name), target.sql(relation)));
    }

    @Override
    public List<String> dropIndex(
            TargetTable target, Relation relation, String name, boolean hasColumn) {
        return List.of("DROP INDEX CONCURRENTLY IF EXISTS " + qualified(relation, name));
    }
}
