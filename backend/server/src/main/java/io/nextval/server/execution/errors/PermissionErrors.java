package io.nextval.server.execution.errors;

import io.nextval.sql.SqlException;
import io.nextval.sql.SqlState;

/** Refusals for want of a privilege, in PostgreSQL's words. Stateless. */
public final class PermissionErrors {

    private PermissionErrors() {}

    public static SqlException sequence(String name) {
        return of("permission denied for sequence " + name, "");
    }

    public static SqlException ownerOfSequence(String name) {
        return of("must be owner of sequence " + name, "");
    }

    public static SqlException schema(String name) {
        return of("permission denied for schema " + name, "");
    }

    public static SqlException database(String name) {
        return of("permission denied for database " + name, "");
    }

    /** CREATE, ALTER or DROP of a user by one who is no superuser. */
    public static SqlException role(String verb, String detail) {
        return of("permission denied to " + verb + " role", detail);
    }

    /** ALTER CLUSTER by one who is no superuser. */
    public static SqlException cluster() {
        return of(
                "permission denied to alter the cluster",
                "Only superusers may change who is in the cluster.");
    }

    public static SqlException setRole(String name) {
        return of("must be able to SET ROLE \"" + name + '"', "");
    }

    private static SqlException of(String message, String detail) {
        return new SqlException(SqlState.INSUFFICIENT_PRIVILEGE, message, detail, "", 0);
    }
}
