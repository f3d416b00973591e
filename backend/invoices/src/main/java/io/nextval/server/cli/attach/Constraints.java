package io.nextval.server.cli.attach;

import io.nextval.numbering.Document;
import io.nextval.numbering.sql.SqlTable;
import io.nextval.numbering.sql.catalog.TableCatalog.Field;
import io.nextval.numbering.sql.database.Database;
import io.nextval.server.cli.attach.ConstraintCatalog.Cascade;
import io.nextval.server.cli.attach.ConstraintCatalog.Constraint;
import io.nextval.server.cli.attach.ConstraintCatalog.Kind;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Decides whether the table's constraints let a final row wait for its number, and then take it.
 * One thread.
 *
 * <p>A query evaluates each constraint by itself, so no other can hide or cause a failure. It reads
 * the newest final rows with another value in the place of the number. Those rows cannot show every
 * state of an invoice, so it also evaluates a row whose other columns are unknown. A constraint
 * that is true for that row, or that ignores the missing number, holds in every state.
 */
final class Constraints {
    private static final int ROWS = 10_000;
    private static final String FALSE = "0";
    private static final String TRUE = "1";
    private static final String UNKNOWN = "2";
    private static final Pattern NULL_TEST =
            Pattern.compile("(?iU)(\\w++|\"[^\"]++\"|`[^`]++`)\\s++IS\\s++(?:NOT\\s++)?NULL\\b");

    /** Matches a column (1) or a text (2), with the cast or character set that a server adds. */
    private static final Pattern DECORATED =
            Pattern.compile(
                    "\\((\\w++)\\)::text\\b|(?:\\b_\\w++)?('[^']*+')(?:::(?:character varying|[\\w.\"]++))?");

    private static final Pattern IN_ARRAY =
            Pattern.compile(
                    "(= ANY|<> ALL) \\((?:ARRAY\\[([^]]*+)]|\\(ARRAY\\[([^]]*+)]\\)::text\\[])\\)");
    private static final Pattern ANY_NULL_TEST = Pattern.compile("(?i)\\bNULL\\b");

    /** Matches what can turn an unknown value into a known one. */
    static final Pattern HIDES_NULL =
            Pattern.compile(
                    "(?i)\\b(coalesce|ifnull|i?if|case|concat\\w*|num_\\w+|greatest|least|isnull|notnull|typeof|IS\\s++(?!(NOT\\s++)?NULL))\\b|<=>");

    private final TargetTable target;
    private final ConstraintCatalog catalog;
    private final String unknownRow;

    Constraints(TargetTable target) throws SQLException {
        this.target = target;
        this.catalog = new ConstraintCatalog(target);
        this.unknownRow = target.unknownRow();
    }

    /**
     * Adds the findings, and returns the names of the constraints that it has judged.
     *
     * @param rank the rank of a number that no row has
     * @param isAttached whether rows already wait for their numbers; if so, only the constraints on
     *     the number alone are checked
     */
    Set<String> check(
            Counters counters,
            long rank,
            boolean isAttached,
            Request.Accepted accepted,
            Findings findings)
            throws SQLException {
        String number = sample(counters, rank, findings);
        Set<String> names = new LinkedHashSet<>();
        for (Constraint each : catalog.constraints()) {
            if (!isAttached || (each.kind() != Kind.OPAQUE && isOfNumberAlone(each.sql()))) {
                names.add(each.name());
                String problem = problem(each, number);
                if (problem != null) {
                    String finding = "the constraint " + each.name() + ' ' + problem;
                    findings.addOfConstraint(findings.harms, finding, each.name(), accepted);
                }
            }
        }
        checkCascades(accepted, findings);
        return names;
    }

    /** MySQL and MariaDB run no trigger for a referential action, so the guard cannot refuse it. */
    private void checkCascades(Request.Accepted accepted, Findings findings) {
        Set<Field> guarded = new HashSet<>(target.counterFields());
        guarded.addAll(List.of(target.number(), target.key()));
        guarded.addAll(
                target.catalog().mentioned(target.catalog().expanded(target.columns().where())));
        for (Cascade cascade : catalog.cascades()) {
            String columns =
                    cascade.columns().stream()
                            .filter(guarded::contains)
                            .map(Field::name)
                            .collect(Collectors.joining(", "));
            if (!columns.isEmpty()) {
                String finding =
                        "the foreign key %s can change %s of a numbered row by %s, for which the database runs no trigger, and so no guard. Change that action to RESTRICT, or check that it never runs for such a row"
                                .formatted(cascade.name(), columns, cascade.action());
                findings.addOfConstraint(findings.doubts, finding, cascade.name(), accepted);
            }
        }
    }

    /** Returns a number for the newest final row as a literal; null if its text is secret. */
    private @Nullable String sample(Counters counters, long rank, Findings findings)
            throws SQLException {
        SqlTable rows = target.rows();
        if (!rows.shape().storesText()) {
            return Long.toString(counters.rank(rank));
        }
        String from = newest(rows.description().isFinal(), 1);
        String sql = "SELECT " + rows.queries().columns(false) + " FROM " + from;
        List<Document> newest =
                rows.queries().select(target.session().connection(), sql, List.of(), 0);
        String text = counters.text(rank, newest.isEmpty() ? Document.of("", null) : newest.get(0));
        if (text != null
                && !(target.dialect() instanceof SqliteDialect)
                && text.codePointCount(0, text.length()) > TargetTable.length(target.number())) {
            findings.harms.add(
                    "the column %s (%s) is too short for a number such as %s. Widen it"
                            .formatted(target.columns().number(), target.number().type(), text));
        }
        return text == null ? null : target.dialect().literal(text);
    }

    private @Nullable String problem(Constraint constraint, @Nullable String number)
            throws SQLException {
        String remedy = ". Change it, so that a final row can wait without a number";
        if (constraint.kind() == Kind.OPAQUE) {
            return "depends on the number, and cannot be evaluated. Check that it accepts a final row without a number, and with its later number";
        }
        String sql =
                constraint.kind() == Kind.VALUE
                        ? '(' + constraint.sql() + ") IS NULL"
                        : constraint.sql();
        boolean isAlone = isOfNumberAlone(sql);
        try {
            Set<String> real = results(sql, target.blank(), newest(target.isFinal(), ROWS));
            Set<String> unknown = results(withoutNullTests(sql), target.blank(), unknownRow);
            String next = isAlone ? unknownRow : newest(target.isFinal(), 1);
            Set<String> numbered = number == null ? Set.of() : results(sql, number, next);
            boolean hidesNull = HIDES_NULL.matcher(sql).find();
            boolean holdsAlways =
                    unknown.contains(TRUE)
                            && (!hidesNull
                                    || (constraint.kind() == Kind.UNIQUE && !real.isEmpty()));
            boolean ignoresNumber =
                    real.contains(UNKNOWN)
                            && target.blank().equals("NULL")
                            && !hidesNull
                            && !ANY_NULL_TEST.matcher(withoutNullTests(sql)).find();
            boolean fails = real.contains(FALSE) || (isAlone && unknown.contains(FALSE));
            boolean isUndecided = !isAlone && !holdsAlways && !ignoresNumber;
            if (constraint.kind() == Kind.VALUE) {
                return null;
            } else if (constraint.kind() == Kind.UNIQUE) {
                return fails || isUndecided
                        ? "can refuse a second row that waits for its number. Let %s be NULL, and leave out placeholder, or replace the constraint by a unique index that leaves out the rows without a number"
                                .formatted(target.columns().number())
                        : null;
            } else if (fails) {
                return "refuses a final row without a number" + remedy;
            } else if (numbered.contains(FALSE)) {
                return "refuses the number " + number + ". Change it, or the sequence's FORMAT";
            } else if (!isUndecided && number != null && mayRefuse(sql, number)) {
                return "may refuse the number %s, depending on other columns. Check that every final row can take its number in an UPDATE that sets nothing else"
                        .formatted(number);
            }
            return isUndecided
                    ? "may refuse a final row without a number, in a state that no row has now"
                            + remedy
                    : null;
        } catch (SQLException e) {
            if (Database.isOfServer(e)) {
                throw e;
            }
            return "fails for a row without a number, or with a new one (%s)%s"
                    .formatted(target.described().database().words(e), remedy);
        }
    }

    /**
     * Returns whether a final row in some state may refuse the number. This ignores the series, the
     * date and the columns of {@code touch}, because the evaluation on a real final row covers
     * them.
     */
    private boolean mayRefuse(String sql, String number) throws SQLException {
        Set<Field> others = new HashSet<>(target.catalog().mentioned(sql));
        others.removeIf(field -> !isOther(quoted(field)));
        others.removeAll(target.counterFields());
        others.removeAll(
                target.catalog().mentioned(Objects.toString(target.columns().touch(), "")));
        if (others.isEmpty() || results(withoutNullTests(sql), number, unknownRow).contains(TRUE)) {
            return false;
        }
        return !target.catalog().mentioned(target.isFinal()).containsAll(others)
                || !holdsForFinalRows(sql);
    }

    /** Whether no final row with a number can make the condition false. */
    private boolean holdsForFinalRows(String sql) throws SQLException {
        String numbered =
                NULL_TEST
                        .matcher(sql)
                        .replaceAll(
                                test ->
                                        !target.number()
                                                        .equals(
                                                                target.catalog()
                                                                        .field(test.group(1)))
                                                ? "$0"
                                                : test.group().matches("(?is).*\\sNOT\\s+NULL")
                                                        ? "1 = 1"
                                                        : "1 = 0");
        String plain =
                DECORATED
                        .matcher(
                                IN_ARRAY.matcher(numbered)
                                        .replaceAll(
                                                test ->
                                                        test.group(1).equals("= ANY")
                                                                ? "IN ($2$3)"
                                                                : "NOT IN ($2$3)"))
                        .replaceAll("$1$2");
        return Overlap.of(target, '(' + target.isFinal() + ") AND (NOT (" + plain + "))")
                == Overlap.NONE;
    }

    private boolean isOfNumberAlone(String sql) {
        return target.catalog().mentioned(sql).equals(Set.of(target.number()));
    }

    /** Makes it unknown whether the other columns are NULL. */
    private String withoutNullTests(String sql) {
        return NULL_TEST.matcher(sql).replaceAll(test -> isOther(test.group(1)) ? "$1 = $1" : "$0");
    }

    private boolean isOther(String column) {
        return target.catalog().field(column) != null && !catalog.dependsOnNumber(column);
    }

    private String newest(String condition, int count) {
        return "%s WHERE %s ORDER BY %s DESC LIMIT %s"
                .formatted(target.table(), condition, target.columns().id(), count);
    }

    /** Returns the values of a condition for some rows, as if each had this number. */
    private Set<String> results(String condition, String number, String from) throws SQLException {
        Map<Field, String> generated = catalog.generated();
        // The CASE gives the value the type and the collation of the column.
        StringBuilder rows =
                new StringBuilder(
                        "SELECT CASE WHEN 1 = 0 THEN %1$s ELSE %2$s END AS %1$s"
                                .formatted(quoted(target.number()), number));
        for (Field field :
                target.catalog()
                        .mentioned(condition + ' ' + String.join(" ", generated.values()))) {
            if (!field.equals(target.number()) && !generated.containsKey(field)) {
                rows.append(", ").append(quoted(field));
            }
        }
        rows.append(" FROM ").append(from);
        for (Map.Entry<Field, String> each : generated.entrySet()) {
            String column = each.getValue() + " AS " + quoted(each.getKey());
            rows.insert(0, "SELECT " + target.alias() + ".*, " + column + " FROM (");
            rows.append(") AS ").append(target.alias());
        }
        String query =
                "SELECT DISTINCT CASE WHEN (%1$s) THEN 1 WHEN NOT (%1$s) THEN 0 ELSE 2 END FROM (%2$s) AS %3$s"
                        .formatted(condition, rows, target.alias());
        return target.readOnly(List.of(), query).stream()
                .map(row -> row.get(0))
                .collect(Collectors.toSet());
    }

    private String quoted(Field field) {
        return target.dialect().quoted(field.name());
    }
}
