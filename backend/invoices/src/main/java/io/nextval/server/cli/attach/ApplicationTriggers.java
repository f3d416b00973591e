package io.nextval.server.cli.attach;

import io.nextval.numbering.sql.catalog.Guard;
import io.nextval.numbering.sql.catalog.TableCatalog.Field;
import io.nextval.server.cli.attach.TriggerRefusal.Certainty;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the source of the application's triggers and rules, and of the routines that they call. It
 * never runs one, so it reports those that the change can affect, and declares none safe. One
 * thread.
 */
final class ApplicationTriggers {
    /** Lists the kind, the name and the source, also for the partitions. */
    private static final String POSTGRES =
            """
            WITH tables AS (SELECT to_regclass(%1$s) AS oid UNION SELECT relid FROM pg_partition_tree(to_regclass(%1$s))) \
            SELECT 'trigger', tgname, regexp_replace(pg_get_triggerdef(t.oid), ' ON \\S+', '') || ';' || prosrc \
            FROM pg_trigger t JOIN pg_proc p ON p.oid = tgfoid \
            WHERE tgrelid IN (TABLE tables) AND NOT tgisinternal AND tgenabled IN ('O', 'A') \
            UNION SELECT 'rule', rulename, pg_get_ruledef(oid) FROM pg_rewrite \
            WHERE ev_class = to_regclass(%1$s) AND ev_enabled IN ('O', 'A') ORDER BY 2""";

    private static final String POSTGRES_ROUTINES =
            """
            SELECT proname, CASE prosrc WHEN '' THEN pg_get_functiondef(p.oid) ELSE prosrc END \
            FROM pg_proc p JOIN pg_language l ON l.oid = prolang WHERE lanname NOT IN ('c', 'internal') \
            AND pronamespace NOT IN (to_regnamespace('pg_catalog'), to_regnamespace('information_schema'))""";
    private static final String MYSQL_ROUTINES =
            "SELECT routine_name, routine_definition FROM information_schema.routines WHERE routine_schema <> 'sys'";

    /** Matches a comment, or quoted text (group 1), inside which no comment can begin. */
    private static final String COMMENT =
            "(?s)(%s|\"[^\"]*+\"|`[^`]*+`|(\\$\\w*+\\$).*?\\2)|(?:%s)[^\\n]*+|/\\*(?!M?!).*?\\*/";

    private static final String ESCAPED_TEXT = "'(?:[^'\\\\]++|\\\\.)*+'";
    private static final Pattern STANDARD_COMMENT =
            Pattern.compile(COMMENT.formatted("\\b[eE]" + ESCAPED_TEXT + "|'[^']*+'", "--"));
    private static final Pattern MYSQL_COMMENT =
            Pattern.compile(COMMENT.formatted(ESCAPED_TEXT, "--(?=\\s)|#"));

    private static final Pattern CALL =
            Pattern.compile(
                    "(?iU)\\b([\\w$]++)[\"`]?\\s*+\\(|\\bCALL\\s++(?:\\S+\\.)?`?([\\w$]++)");
    private static final String ROW = "(?:ROW\\s*)?\\(?\\s*\\w++\\s*\\.\\s*\\*\\s*\\)?";

    /** Matches the uses of a whole row that do not depend on the positions of its columns. */
    private static final Pattern BY_NAME =
            Pattern.compile(
                    "(?i)\\b(to_jsonb?|row_to_json|jsonb?_agg|hstore)\\s*\\(\\s*%1$s|\\b%1$s\\s*(IS\\s+(NOT\\s+)?DISTINCT\\s+FROM|=|<>|!=)\\s*%1$s|\\bEXISTS\\s*\\(\\s*SELECT\\s*\\*"
                            .formatted(ROW));

    private static final Pattern EXPANDED =
            Pattern.compile("(?i)[\\w)\"`]\\s*\\.\\s*\\*|\\bTABLE\\s++\\w++\\s*[;)]");
    private static final Pattern ALL_COLUMNS = Pattern.compile("(?i)(\\bSELECT|,)\\s*\\*");
    private static final Pattern REPLACES =
            Pattern.compile("(?s)CREATE RULE .* ON (INSERT|UPDATE) TO .* DO INSTEAD ");

    private final TargetTable target;
    private final List<Code> all = new ArrayList<>();

    /** A trigger or a rule, whose source includes that of the routines that it calls. */
    private record Code(String kind, String name, String source) {}

    ApplicationTriggers(TargetTable target) throws SQLException {
        this.target = target;
        Dialect dialect = target.dialect();
        if (dialect instanceof PostgresDialect) {
            String sql = POSTGRES.formatted(dialect.literal(target.table()));
            target.session()
                    .rows(sql)
                    .forEach(row -> all.add(new Code(row.get(0), row.get(1), row.get(2))));
        } else {
            dialect.triggers(target)
                    .forEach(each -> all.add(new Code("trigger", each.name(), each.source())));
        }
        all.removeIf(code -> Guard.Role.of(code.source) != null);
        Map<String, String> routines = all.isEmpty() ? Map.of() : routines();
        all.replaceAll(code -> new Code(code.kind, code.name, withCalled(code.source, routines)));
    }

    private Map<String, String> routines() throws SQLException {
        Map<String, String> sources = new HashMap<>();
        if (!(target.dialect() instanceof SqliteDialect)) {
            boolean isPostgres = target.dialect() instanceof PostgresDialect;
            for (List<String> row :
                    target.session().rows(isPostgres ? POSTGRES_ROUTINES : MYSQL_ROUTINES)) {
                sources.merge(
                        row.get(0).toLowerCase(Locale.ROOT), row.get(1) + '\n', String::concat);
            }
        }
        return sources;
    }

    private String withCalled(String source, Map<String, String> routines) {
        boolean isMySql = target.dialect() instanceof MySqlDialect;
        List<String> sources = new ArrayList<>(List.of(source));
        Set<String> seen = new HashSet<>();
        for (int i = 0; i < sources.size(); i++) {
            String text = sources.get(i);
            String code =
                    (isMySql ? MYSQL_COMMENT : STANDARD_COMMENT).matcher(text).replaceAll("$1 ");
            // MySQL's catalog drops the escapes of quotes, so what looks like a comment may be
            // code.
            sources.set(i, isMySql ? code + ";\n" + text : code);
            for (Matcher call = CALL.matcher(sources.get(i)); call.find(); ) {
                String name = call.group(call.group(1) == null ? 2 : 1).toLowerCase(Locale.ROOT);
                if (routines.containsKey(name) && seen.add(name)) {
                    sources.add(routines.get(name));
                }
            }
        }
        return String.join(";\n", sources);
    }

    boolean isEmpty() {
        return all.isEmpty();
    }

    /**
     * Adds the findings, and returns the names of the other triggers and rules.
     *
     * @param isAttached whether they already work with rows that wait for their numbers
     * @param becomesStrict whether this run makes the guard strict
     */
    Set<String> check(
            boolean isAttached, boolean becomesStrict, boolean isAccepted, Findings findings) {
        Set<String> others = new LinkedHashSet<>();
        for (Code code : all) {
            List<String> problems = new ArrayList<>(isAttached ? List.of() : moves(code.source));
            String problem = problem(code.source, isAttached, becomesStrict);
            if (problem != null) {
                problems.add(problem);
            }
            String refusal = refusal(code.source, isAttached);
            if (refusal != null) {
                problems.add(refusal);
            }
            if (problems.isEmpty()) {
                others.add(code.name);
            }
            for (String each : problems) {
                String finding = "the " + code.kind + ' ' + code.name + ' ' + each;
                findings.add(findings.harms, finding, isAccepted, "--accept-triggers");
            }
        }
        return others;
    }

    private @Nullable String problem(String source, boolean isAttached, boolean becomesStrict) {
        Field number = target.number();
        boolean addsVisibleColumn =
                !target.hasKeyColumn() && !(target.dialect() instanceof MySqlDialect);
        if ((!isAttached || becomesStrict) && assigns(source, number)) {
            return "may set %s. Only the numbering may give numbers, so drop it if it gives them"
                    .formatted(number.name());
        } else if ((!isAttached || addsVisibleColumn) && copiesByPosition(source)) {
            return "copies rows by the positions of their columns. Check that their target takes a row without a number"
                    + (addsVisibleColumn
                            ? ", and first add the column %s %s to the table that gets them"
                                    .formatted(target.keySql(), target.key().type())
                            : "");
        } else if (!isAttached && find(word(number.name()), source)) {
            return "names the column %s. Check that it works while a final row has no number, and when a later UPDATE stores the number"
                    .formatted(number.name());
        } else if (!isAttached && REPLACES.matcher(source).lookingAt()) {
            return "replaces writes of the table. Check that an UPDATE of the key or the number still reaches its row";
        }
        return null;
    }

    /** One refused event holds up all readers, so a new event log tolerates no doubt. */
    private @Nullable String refusal(String source, boolean isAttached) {
        Certainty least =
                isAttached
                        ? Certainty.CERTAIN
                        : target.described().isEventLog() ? Certainty.POSSIBLE : Certainty.LIKELY;
        Certainty found = TriggerRefusal.in(source, target);
        if (found.compareTo(least) < 0) {
            return null;
        }
        String limit =
                target.dialect() instanceof MySqlDialect
                        ? "a condition that compares their old and new values"
                        : "UPDATE OF";
        return "%s UPDATE, and a row could then not store the number that it has drawn. Let it allow an UPDATE that sets only %s or %s, for example by limiting it to the other columns with %s"
                .formatted(
                        found == Certainty.CERTAIN ? "refuses every" : "may refuse an",
                        String.join(" and ", UpdateCheck.columns(target)),
                        target.keySql(),
                        limit);
    }

    /** Returns a problem for each column of the series or the date that an UPDATE may change. */
    private List<String> moves(String source) {
        String head = source.split("(?i);|\\bBEGIN\\b", 2)[0];
        String call = "\\bEXECUTE (FUNCTION|PROCEDURE) [^(]*+\\(.*";
        String problem =
                "sets %s in an UPDATE, or has it as an argument. Check that it keeps the value when an UPDATE stores only the key or the number. Otherwise change it, or describe another column";
        return target.counterFields().stream()
                .filter(field -> find("\\bUPDATE\\b", head))
                .filter(field -> assigns(source, field) || find(call + word(field.name()), head))
                .map(field -> problem.formatted(field.name()))
                .toList();
    }

    private boolean copiesByPosition(String source) {
        String rest = BY_NAME.matcher(source).replaceAll(" ");
        String readsTable =
                "\\b(FROM|JOIN)\\s+(ONLY\\s+)?(\\S+\\.)?%s|\\bREFERENCING\\b|\\bTG_(TABLE_NAME|RELID|RELNAME)\\b|populate_record"
                        .formatted(name(target.catalog().relation().name()));
        return EXPANDED.matcher(rest).find()
                || (ALL_COLUMNS.matcher(rest).find() && find(readsTable, rest));
    }

    /**
     * Whether the source assigns to the column. That includes an assignment to any row variable,
     * which may be a copy of NEW, and an UPDATE of this table or of a table that is named at run
     * time.
     */
    private boolean assigns(String source, Field field) {
        String ofRow =
                "((;|\\b(BEGIN|THEN|ELSE|LOOP))\\s*[\\w$\"]+|\\bSET\\s([^;]*?,)?\\s*NEW)\\.%1$s\\s*:?=|\\bINTO\\s+(STRICT\\s+)?([^\\s,;]+\\s*,\\s*)*[\\w$\"]+\\.%1$s|\\bNEW\\s*:?=[^;]*%1$s";
        String ofTable =
                "\\bUPDATE\\s+(ONLY\\s+|OR\\s+\\w+\\s+)?(\\S+\\.)?(%2$s|[%%'])[^;]*?\\bSET\\s*(([^;]*?,\\s*)?%1$s\\s*=|\\([^)]*%1$s)";
        String table = name(target.catalog().relation().name());
        return find((ofRow + '|' + ofTable).formatted(name(field.name()), table), source);
    }

    private static String name(String name) {
        return "[\"`\\[]?" + word(name) + "[\"`\\]]?";
    }

    private static String word(String name) {
        return "(?<![\\w$])" + Pattern.quote(name) + "(?![\\w$])";
    }

    private static boolean find(String regex, String source) {
        return Pattern.compile("(?iU)" + regex).matcher(source).find();
    }
}
