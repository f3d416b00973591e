package io.nextval.routing.text;

import io.nextval.routing.url.GlobalName;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * Detects uses of a global sequence that the driver cannot intercept: a computed name, a command
 * after another statement, or code that the database stores or executes. They are rejected, because
 * the database would use a local sequence. Dynamic SQL is often concatenated at run time, so a
 * string may end in the middle of a call.
 */
final class UnseenUse {
    private static final int DEPTH_MAX = 8;
    private static final int SHOWN_MAX = 60;

    /** Keywords and functions that execute strings as SQL. */
    private static final Set<String> RUNNING =
            Set.of(
                    "execute",
                    "exec",
                    "immediate",
                    "prepare",
                    "sp_executesql",
                    "query_to_xml",
                    "query_to_xmlschema",
                    "query_to_xml_and_xmlschema",
                    "dblink",
                    "dblink_exec",
                    "dblink_send_query");

    private static final Set<String> KEPT =
            Set.of("function", "procedure", "trigger", "package", "event", "alias");

    private static final List<String> RUNNING_IN_CODE =
            List.of("exec", "prepare", "query", "immediate", "dblink");

    private final NameResolver names;

    private UnseenUse(NameResolver names) {
        this.names = names;
    }

    /** Returns why the statement is rejected, or null if it has no such use. */
    static @Nullable String refusal(SqlText sql, List<SequenceCall> calls, NameResolver names)
            throws SQLException {
        UnseenUse use = new UnseenUse(names);
        for (SequenceCall call : calls) {
            if (call.name().isUnclear()) {
                return unclear(sql.text(call.first(), call.last() + 1));
            }
        }
        String command = use.command(sql);
        return command == null && runsTexts(sql) ? use.texts(sql, 1) : command;
    }

    private @Nullable String texts(SqlText sql, int depth) throws SQLException {
        String found = null;
        for (int i = 0; i < sql.size() && found == null; i++) {
            boolean text =
                    sql.is(i, Token.Kind.STRING)
                            || (sql.is(i, Token.Kind.QUOTED)
                                    && (depth > 1 || sql.vendor() == Vendor.MARIADB));
            if (text) {
                found = code(sql.literal(i).value(), sql, depth);
            }
        }
        return found;
    }

    private @Nullable String code(String code, SqlText outer, int depth) throws SQLException {
        if (!Hints.mayUseSequences(code)) {
            return null;
        }
        SqlText sql = outer.piece(code);
        for (SequenceCall call : CallFinder.find(sql, names)) {
            GlobalName sequence = call.sequence();
            if (sequence != null) {
                return inCode(sequence);
            }
            if (call.name().isUnclear() || call.name().parameter() > 0) {
                return unclear(sql.text(call.first(), call.last() + 1));
            }
        }
        String command = command(sql);
        if (command != null || depth == DEPTH_MAX) {
            return command;
        }
        String lower = code.toLowerCase(Locale.ROOT);
        return RUNNING_IN_CODE.stream().anyMatch(lower::contains) ? texts(sql, depth + 1) : null;
    }

    /** Returns whether the statement's strings are code, rather than data that mentions nextval. */
    private static boolean runsTexts(SqlText sql) {
        boolean create = false;
        for (int i = 0; i < sql.size(); i++) {
            String word = sql.word(i);
            create |= word.equals("create");
            boolean block =
                    word.equals("do")
                            && (sql.is(i + 1, Token.Kind.STRING) || sql.isWord(i + 1, "language"));
            boolean variable =
                    word.equals("set")
                            && sql.vendor() == Vendor.MARIADB
                            && sql.word(i + 1).startsWith("@");
            if (block
                    || variable
                    || RUNNING.contains(word)
                    || (create && KEPT.contains(word))
                    || word.startsWith("dbms_")) {
                return true;
            }
        }
        return false;
    }

    /** CREATE, ALTER and DROP SEQUENCE, and SQL Server's procedure that draws a range. */
    private @Nullable String command(SqlText sql) {
        for (int i = 0; i < sql.size(); i++) {
            Named name = Named.LOCAL;
            if (sql.isWord(i, "sequence") && isCommand(sql, i)) {
                name = listed(sql, afterIfExists(sql, i + 1));
            } else if (sql.isWord(i, "sp_sequence_get_range")) {
                name = firstText(sql, i + 1);
            }
            GlobalName sequence = name.sequence();
            if (sequence != null) {
                return "the global sequence "
                        + sequence
                        + " is not supported in a procedure, a block or a"
                        + " multi-statement string; send the command as a separate"
                        + " statement";
            }
            if (name.isUnclear()) {
                return unclear(sql.text(Math.max(0, i - 1), sql.size()));
            }
        }
        return null;
    }

    private static boolean isCommand(SqlText sql, int sequence) {
        for (int i = sequence - 1; i >= 0; i--) {
            switch (sql.word(i)) {
                case "create", "alter", "drop" -> {
                    return !isOfTable(sql, i);
                }
                case "or", "replace", "temp", "temporary", "unlogged", "local", "global" -> {}
                default -> {
                    return false;
                }
            }
        }
        return false;
    }

    /** Whether the verb belongs to an ALTER TABLE, and what follows is a column. */
    private static boolean isOfTable(SqlText sql, int verb) {
        for (int i = verb - 1; i >= 0 && !sql.isSymbol(i, ";"); i--) {
            if (sql.areWords(i, "alter", "table")) {
                return true;
            }
        }
        return false;
    }

    private static int afterIfExists(SqlText sql, int index) {
        int next = index;
        while (sql.isWord(next, "if") || sql.isWord(next, "not") || sql.isWord(next, "exists")) {
            next++;
        }
        return next;
    }

    /** Returns the first name from here on that is not a local one. */
    private Named listed(SqlText sql, int first) {
        int at = first;
        while (true) {
            Named named = names.written(sql, at);
            SqlText.Name name = sql.name(at);
            if (!named.equals(Named.LOCAL) || name == null || !sql.isSymbol(name.next(), ",")) {
                return named;
            }
            at = name.next() + 1;
        }
    }

    private Named firstText(SqlText sql, int from) {
        for (int i = from; i < sql.size(); i++) {
            if (sql.is(i, Token.Kind.STRING)) {
                return names.text(sql.literal(i).value());
            }
        }
        return names.like("*");
    }

    /** Why a call in code that the database runs is refused. */
    static String inCode(GlobalName sequence) {
        return "the global sequence "
                + sequence
                + " is not supported in code that the database executes (a function, a"
                + " trigger, a DO block, a string for EXECUTE), because only the driver"
                + " can reach the cluster; draw the number in a separate statement and"
                + " bind it";
    }

    private static String unclear(String call) {
        String shown = call.length() > SHOWN_MAX ? call.substring(0, SHOWN_MAX) + '…' : call;
        return "a computed sequence name that may refer to a global sequence ("
                + shown
                + ") is not supported; use a literal name, as in nextval('s'), or, for a"
                + " local sequence, send the statement through the database's own URL";
    }
}
