package io.nextval.routing.text;

import io.nextval.routing.url.GlobalName;
import io.nextval.routing.url.ListedNames;
import io.nextval.rules.SqlQuotes;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/**
 * Routes CREATE, ALTER, DROP, COMMENT, GRANT and REVOKE for sequences. A command goes to the
 * cluster if all its sequences are listed.
 */
public final class SequenceCommand {
    private final SqlText sql;
    private final ListedNames listed;

    private SequenceCommand(SqlText sql, ListedNames listed) {
        this.sql = sql;
        this.listed = listed;
    }

    /** The command's route, or null if it is no such command. */
    static @Nullable Route route(SqlText sql, ListedNames listed) {
        SequenceCommand command = new SequenceCommand(sql, listed);
        int names = command.names();
        return names < 0 ? null : command.route(names);
    }

    /** Returns the first name of such a command in the cluster's syntax; null for other texts. */
    public static SqlText.@Nullable Name subject(String command) {
        SqlText sql = new SqlText(command, Vendor.NEXTVAL);
        return sql.name(new SequenceCommand(sql, ListedNames.parse("*", "public")).names());
    }

    /** The first token of the first name, or -1. */
    private int names() {
        switch (sql.word(0)) {
            case "create" -> {
                int next = 1;
                while (sql.is(next, Token.Kind.WORD) && !sql.isWord(next, "sequence")) {
                    if (next > 4) {
                        return -1;
                    }
                    next++;
                }
                boolean sequence = sql.isWord(next, "sequence");
                return sequence && isSequencePrefix(next) ? afterIfExists(next + 1) : -1;
            }
            case "alter", "drop" -> {
                return sql.isWord(1, "sequence") ? afterIfExists(2) : -1;
            }
            case "comment" -> {
                return sql.areWords(1, "on", "sequence") ? 3 : -1;
            }
            case "grant", "revoke" -> {
                for (int i = 1; i < sql.size(); i++) {
                    if (sql.areWords(i, "on", "sequence")) {
                        return i + 2;
                    }
                }
                return -1;
            }
            default -> {
                return -1;
            }
        }
    }

    /** Returns whether only modifiers such as TEMPORARY are between CREATE and SEQUENCE. */
    private boolean isSequencePrefix(int sequence) {
        for (int i = 1; i < sequence; i++) {
            switch (sql.word(i)) {
                case "or", "replace", "temp", "temporary", "unlogged", "local", "global" -> {}
                default -> {
                    return false;
                }
            }
        }
        return true;
    }

    private int afterIfExists(int index) {
        if (sql.areWords(index, "if", "not", "exists")) {
            return index + 3;
        }
        return sql.areWords(index, "if", "exists") ? index + 2 : index;
    }

    private Route route(int names) {
        Splice splice = new Splice(sql);
        List<String> local = new ArrayList<>();
        List<String> global = new ArrayList<>();
        NewSequence created = null;
        int index = names;
        while (true) {
            SqlText.Name name = sql.name(index);
            if (name == null) {
                break;
            }
            GlobalName sequence = listed.find(name.qualifier(), name.name());
            String text = sql.text(index, name.next());
            if (sequence == null) {
                local.add(text);
            } else {
                global.add(text);
                splice.replace(index, name.next() - 1, sequence.quoted());
                if (sql.isWord(0, "create")) {
                    NamedSequence named = new NamedSequence(name.qualifier(), sequence);
                    created = NewSequence.read(named, sql, name.next());
                } else if (sql.isWord(0, "alter") && isRename(name.next())) {
                    return rename(name, sequence, splice);
                }
            }
            if (!sql.isSymbol(name.next(), ",")) {
                break;
            }
            index = name.next() + 1;
        }
        if (global.isEmpty()) {
            return Route.UNTOUCHED;
        }
        if (!local.isEmpty()) {
            return new Route.Refused(
                    "one command for both global sequences ("
                            + String.join(", ", global)
                            + ") and local sequences ("
                            + String.join(", ", local)
                            + ") is not supported; send a separate command for each kind");
        }
        String text = splice.rest();
        boolean several = global.size() > 1 && sql.isWord(0, "drop");
        return new Route.ToCluster(
                several ? dropOfSeveral(text, names) : text, false, List.of(), List.of(), created);
    }

    private boolean isRename(int index) {
        return sql.areWords(index, "rename", "to") || sql.areWords(index, "set", "schema");
    }

    /**
     * Routes RENAME TO or SET SCHEMA of a global sequence. The new name must be global too, or
     * later statements would look for the sequence in the database.
     *
     * @param splice has the text up to the old name
     */
    private Route rename(SqlText.Name old, GlobalName from, Splice splice) {
        boolean setsSchema = sql.isWord(old.next(), "set");
        int index = old.next() + 2;
        SqlText.Name written = sql.name(index);
        if (written == null || written.qualifier() != null) {
            return new Route.ToCluster(
                    splice.rest(), false); // the cluster reports the syntax error
        }
        GlobalName to =
                setsSchema
                        ? listed.find(written.name(), old.name())
                        : listed.find(old.qualifier(), written.name());
        if (to == null) {
            return new Route.Refused(
                    "the global sequence "
                            + from
                            + " cannot get a name that is not global; add the new name to nextval.sequences");
        } else if (!setsSchema && !to.schema().equals(from.schema())) {
            return new Route.Refused(
                    "the global sequence "
                            + from
                            + " cannot be renamed to "
                            + to
                            + ", which is in another schema of the cluster; use a direct connection to the cluster");
        }
        String text = SqlQuotes.identifier(setsSchema ? to.schema() : to.name());
        return new Route.ToCluster(splice.replace(index, written.next() - 1, text).rest(), false);
    }

    /**
     * Normalizes the start to DROP SEQUENCE [IF EXISTS], so that the Nextval driver recognizes the
     * command and drops the sequences one by one.
     */
    private String dropOfSeveral(String text, int names) {
        boolean ifExists = false;
        for (int i = 2; i < sql.size(); i++) {
            ifExists |= sql.areWords(i, "if", "exists");
        }
        return (ifExists ? "DROP SEQUENCE IF EXISTS " : "DROP SEQUENCE ")
                + text.substring(sql.start(names));
    }
}
