package io.nextval.numbering;

import java.sql.SQLException;

/** Tells the errors of one document from those that affect all. Stateless. */
public final class SqlStates {
    public static final String WRONG_STATE = "55000";

    private SqlStates() {}

    /** The SQLSTATE of an exception or of its cause; empty if there is none. */
    public static String of(Throwable error) {
        for (Throwable each = error; each != null; each = each.getCause()) {
            if (each instanceof SQLException sql && sql.getSQLState() != null) {
                return sql.getSQLState();
            }
        }
        return "";
    }

    /** Whether the cluster has refused a value, a counter or an account. */
    public static boolean isRefusal(Throwable error) {
        return of(error).matches("(22|54|55)...");
    }

    /** Whether a quota or the memory of the cluster is used up. */
    public static boolean isFull(Throwable error) {
        return of(error).equals("54000");
    }

    /** Whether a sequence does not exist, or the user may not use it. */
    public static boolean isOfSequence(Throwable error) {
        return of(error).matches("(42|3F)...");
    }

    /** Whether a name, a privilege or a login is wrong, in the cluster or the database. */
    public static boolean isOfSetup(Throwable error) {
        return of(error).matches("(28|3F|42)...");
    }
}
