package io.nextval.server.cli.backup;

import io.nextval.server.cli.backup.live.Definitions;
import io.nextval.sql.Parser;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.model.QualifiedName;
import io.nextval.sql.statement.AlterSequence;
import io.nextval.sql.statement.CreateSequence;
import io.nextval.sql.statement.Statement;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * Tells the ordered sequences of a dump from the strict ones. One thread.
 *
 * <p>Releases up to 0.9.0 wrote {@code CACHE n ORDER} into the CREATE SEQUENCE of a strict
 * sequence, so those options never count there. Only an ALTER SEQUENCE with them makes a sequence
 * ordered. A mark in the header would not do: the node writes that ALTER, so it is also in a dump
 * that the command of 0.9.0 takes of a newer cluster.
 */
public final class DumpedKinds {
    private static final Pattern OPTIONS = Pattern.compile(" CACHE \\d+ ORDER\\b");

    private final Map<QualifiedName, Long> cacheOfOrdered = new HashMap<>();

    /** Whether a statement may make a sequence ordered, so that {@link #take} needs it. */
    public static boolean mayMakeOrdered(String sql) {
        return sql.startsWith("ALTER SEQUENCE ") && sql.endsWith(" ORDER");
    }

    /** Returns what a script must run in place of a statement of a dump. */
    public static String forScript(String sql) {
        try {
            return sql.contains("CREATE SEQUENCE ")
                            && OPTIONS.matcher(sql).find()
                            && Parser.parseStored(sql) instanceof CreateSequence create
                    ? Definitions.withoutLeaderBlocks(create).toSql()
                    : sql;
        } catch (SqlException e) {
            return sql; // The cluster reports the error, with its line.
        }
    }

    /** Notes a statement of a first reading of the dump. */
    public void take(Statement statement) {
        if (statement instanceof AlterSequence alter && alter.options().leaderBlocks()) {
            cacheOfOrdered.put(alter.name(), Objects.requireNonNull(alter.options().cache()));
        }
    }

    /**
     * Moves each sequence's kind into its CREATE SEQUENCE, in a later reading. Returns null for the
     * statement that this makes unnecessary.
     */
    public @Nullable Statement merged(Statement statement) {
        if (statement instanceof CreateSequence create) {
            Long cache = cacheOfOrdered.get(create.name());
            return cache == null
                    ? Definitions.withoutLeaderBlocks(create)
                    : Definitions.withCache(create, cache);
        }
        return statement instanceof AlterSequence alter && alter.options().leaderBlocks()
                ? null
                : statement;
    }
}
