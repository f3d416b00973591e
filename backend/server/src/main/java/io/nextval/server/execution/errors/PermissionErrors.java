package io.nextval.server.execution.errors;

import io.nextval.sql.error.SqlException;
import io.nextval.sql.error.SqlState;

/** The errors for a missing privilege, in PostgreSQL's wording. Stateless. */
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

    /** CREATE, ALTER or DROP USER by a user who is not a superuser. */
    public static SqlException role(String verb, String detail) {
        return of("permission denied to " + verb + " role", detail);
    }

    /** ALTER CLUSTER by a user who is not a superuser. */
    public static SqlException cluster() {
        return of(
                "permission denied to alter the cluster", "Only superusers may run ALTER CLUSTER.");
    }

    public static SqlException setRole(String name) {
        return of("must be able to SET ROLE \"" + name + '"', "");
    }

    private static SqlException of(String message, String detail) {
        return new SqlException(SqlState.INSUFFICIENT_PRIVILEGE, message, detail, "", 0);
    }
}
