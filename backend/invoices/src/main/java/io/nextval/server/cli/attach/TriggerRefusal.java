package io.nextval.server.cli.attach;

import io.nextval.numbering.sql.catalog.TableCatalog;

import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads from the source of one trigger or rule whether it refuses the numbering's UPDATE, with an
 * error or by skipping the row. It follows the IF statements, and takes any other branch for a
 * condition that it does not know. One thread.
 */
final class TriggerRefusal {
    /** How certain a refusal is, from the least to the most. */
    enum Certainty {
        NONE,
        /** It depends on single new values, as a validation does, or on something unknown. */
        POSSIBLE,
        /** It depends on the old row, the whole row or the session, as if rows were frozen. */
        LIKELY,
        CERTAIN
    }

    /** Matches a text. Group 1 is the name of an operation. */
    private static final Pattern TEXT =
            Pattern.compile("('(?:INSERT|UPDATE|DELETE|TRUNCATE)')|'[^']*+'");

    private static final Pattern AFTER_EVENTS =
            Pattern.compile("(?i);|\\b(?:FOR|WHEN|EXECUTE|TO|BEGIN)\\b");
    private static final Pattern UPDATE_EVENT =
            Pattern.compile("(?is)\\sUPDATE\\b(?:\\s+OF\\b(.*))?");
    private static final Pattern HEAD_CONDITION =
            Pattern.compile(
                    "(?is)CREATE[^;]*?\\b(?:WHEN|WHERE)\\b([^;]*?)\\b(?:EXECUTE|BEGIN|DO)\\b");
    private static final Pattern BEFORE_ROW = Pattern.compile("[^;]* BEFORE [^;]* FOR EACH ROW ");

    /** In SQLite, RAISE is an expression, and its conditions are in the same SELECT. */
    private static final Pattern STATEMENT =
            Pattern.compile(
                    "(?i)\\b(?:(?<end>END\\s++IF)|(?<branch>(?:ELSE?)?IF)\\b(?<test>[^;]*?)\\bTHEN"
                            + "|(?<exit>RETURN\\b[^;]*+)|(?<guarded>ASSERT\\b[^;]*+|SELECT\\b[^;]*?\\bRAISE\\s*+\\([^;]*+)"
                            + "|(?<error>SIGNAL(?=\\s++(?:SQLSTATE|\\w++\\s*+(?:;|SET\\b)))|RAISE(?!\\s*+(?:;|(?:DEBUG|LOG|INFO|NOTICE|WARNING)\\b)))"
                            + "|WHEN|WHILE|LOOP|HANDLER)(?!\\w)|(?<=;)\\s*+(?<other>ELSE)\\b");

    private static final Pattern OPERATIONS =
            Pattern.compile(
                    "(?i)(?:[\\s(]*+TG_OP\\s*+(?:=|IN)[\\s(]*+(?:'\\w++'[\\s,)]*+)++(?:OR\\b)?)++");
    private static final Pattern CONDITIONAL =
            Pattern.compile("(?i)\\b(?:ASSERT|WHEN|WHERE|IIF|FROM)\\b");
    private static final Pattern CHANGE =
            Pattern.compile(
                    "(?i)\\b(?:NEW|OLD)\\.([\\w\"`]++)\\s*+(?:<>|!=|IS\\s++DISTINCT\\s++FROM|IS\\s++NOT)\\s*+(?:NEW|OLD)\\.\\1(?!\\w)"
                            + "|\\bNOT[\\s(]*+(?:NEW|OLD)\\.([\\w`]++)\\s*+<=>\\s*+(?:NEW|OLD)\\.\\2(?!\\w)");
    private static final Pattern SKIP = Pattern.compile("(?i)RETURN\\s++(?:NULL|OLD)\\s*+");
    private static final Pattern UNCHANGED =
            Pattern.compile("(?i)\\b(?:NEW|OLD)[.*\\s)]*+(?:=|IS\\s++NOT\\s++DISTINCT)");
    private static final Pattern NEW_VALUE = Pattern.compile("(?i)\\bNEW\\s*+\\.\\s*+(?!\\*)");
    private static final Pattern STATE =
            Pattern.compile("(?i)\\b(?:OLD|current_setting|(?:current_|session_)?user)\\b");

    /** An IF statement that has not ended. */
    private static final class Branch {
        private String conditions = "";

        /** Whether the numbering's UPDATE cannot reach the present branch. */
        private boolean isExcluded;

        /** Whether every UPDATE has taken a branch by now. */
        private boolean isTaken;
    }

    private final TargetTable target;
    private final Deque<Branch> branches = new ArrayDeque<>();

    /** The conditions of the trigger itself, and of each RETURN so far. */
    private String passed = "";

    private boolean hasConditions;
    private boolean hasBranches;
    private Certainty result = Certainty.NONE;

    /** Whether a RETURN without the new row skips the UPDATE. */
    private boolean canSkip;

    private TriggerRefusal(TargetTable target, boolean canSkip) {
        this.target = target;
        this.canSkip = canSkip;
    }

    /**
     * Returns the most certain refusal.
     *
     * @param source without comments, and followed by that of the routines that it calls
     */
    static Certainty in(String source, TargetTable target) {
        String code = TEXT.matcher(source).replaceAll(text -> text.group(1) == null ? "''" : "$1");
        Matcher event = UPDATE_EVENT.matcher(AFTER_EVENTS.split(code, 2)[0]);
        if (!event.find() || (event.group(1) != null && !isWritten(event.group(1), target))) {
            return Certainty.NONE;
        }
        boolean canSkip =
                target.dialect() instanceof PostgresDialect && BEFORE_ROW.matcher(code).lookingAt();
        return new TriggerRefusal(target, canSkip).read(code);
    }

    private static boolean isWritten(String columns, TargetTable target) {
        TableCatalog catalog = target.catalog();
        String written = target.keySql() + ' ' + String.join(" ", UpdateCheck.columns(target));
        return !Collections.disjoint(catalog.mentioned(columns), catalog.mentioned(written));
    }

    private Certainty read(String code) {
        Matcher head = HEAD_CONDITION.matcher(code);
        if (head.lookingAt()) {
            if (needsOtherChange(head.group(1))) {
                return Certainty.NONE;
            }
            passed = head.group(1);
            hasConditions = true;
        }
        for (Matcher next = STATEMENT.matcher(code); next.find(); ) {
            if (next.group("end") != null) {
                branches.pollLast();
            } else if (next.group("branch") != null) {
                if (next.group("branch").equalsIgnoreCase("IF")) {
                    branches.add(new Branch());
                }
                enter(next.group("test"));
            } else if (next.group("other") != null) {
                enter("");
            } else if (branches.stream().noneMatch(branch -> branch.isExcluded)) {
                run(next);
            }
        }
        return result;
    }

    /** Begins the next branch of the innermost IF. The test of its ELSE is empty. */
    private void enter(String test) {
        Branch branch = branches.peekLast();
        if (branch == null) {
            return;
        }
        Matcher operations = OPERATIONS.matcher(test);
        boolean begins = operations.lookingAt();
        boolean isOnly = begins && operations.end() == test.length();
        boolean isRequired =
                isOnly || (begins && !test.toUpperCase(Locale.ROOT).matches("(?s).*\\bOR\\b.*"));
        boolean namesUpdate = test.contains("'UPDATE'");
        branch.isExcluded =
                branch.isTaken || (isRequired && !namesUpdate) || needsOtherChange(test);
        branch.isTaken |= isOnly && namesUpdate;
        hasBranches = true;
        if (!isOnly && !branch.isExcluded && !test.isEmpty()) {
            branch.conditions += ' ' + test;
            hasConditions = true;
        }
    }

    /** Whether a condition only asks if columns have changed that the numbering does not set. */
    private boolean needsOtherChange(String test) {
        return !test.isBlank()
                && !isWritten(test, target)
                && CHANGE.matcher(test).replaceAll(" ").matches("(?i)(?:[\\s()]|AND|OR)*+");
    }

    private void run(Matcher statement) {
        String text = statement.group();
        if (statement.group("error") != null) {
            refuse("");
        } else if (statement.group("guarded") != null) {
            refuse(CONDITIONAL.matcher(text).find() ? text : "");
        } else if (statement.group("exit") == null) {
            hasConditions = true;
        } else {
            if (canSkip
                    && SKIP.matcher(text).matches()
                    && !UNCHANGED.matcher(conditions()).find()) {
                refuse("");
            }
            canSkip &= !branches.isEmpty(); // the trigger's own function ends here
            // What follows may be a routine that one of the earlier branches has called.
            hasConditions |= hasBranches;
            passed = conditions();
        }
    }

    private String conditions() {
        StringBuilder all = new StringBuilder(passed);
        branches.forEach(branch -> all.append(branch.conditions));
        return all.toString();
    }

    private void refuse(String own) {
        String conditions = conditions() + ' ' + own;
        Certainty found = Certainty.POSSIBLE;
        if (!hasConditions && own.isEmpty()) {
            found = Certainty.CERTAIN;
        } else if (STATE.matcher(conditions).find() && !NEW_VALUE.matcher(conditions).find()) {
            found = Certainty.LIKELY;
        }
        result = found.compareTo(result) > 0 ? found : result;
    }
}
