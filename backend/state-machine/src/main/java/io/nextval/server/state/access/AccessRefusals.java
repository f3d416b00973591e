package io.nextval.server.state.access;

import static io.nextval.server.state.value.Refusals.rejected;

import io.nextval.server.command.value.CommandLimits;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.value.NoticeText;
import io.nextval.server.state.value.StateLimits;
import io.nextval.sql.error.SqlState;

import java.util.List;

/** The refusals that concern users and privileges, in PostgreSQL's wording. */
public final class AccessRefusals {

    private AccessRefusals() {}

    /**
     * For a caller that lacks a required privilege.
     *
     * @param what as in {@code sequence orders}, {@code schema app}
     */
    public static Answer denied(String what) {
        return rejected(SqlState.INSUFFICIENT_PRIVILEGE, "permission denied for " + what, "", "");
    }

    /**
     * For an operation that only the owner may run.
     *
     * @param what as in {@code sequence orders}, {@code schema app}
     */
    public static Answer mustOwn(String what) {
        return rejected(SqlState.INSUFFICIENT_PRIVILEGE, "must be owner of " + what, "", "");
    }

    /** For an owner that tries to transfer ownership without being a superuser. */
    public static Answer canNotGive(String sequence) {
        return rejected(
                SqlState.INSUFFICIENT_PRIVILEGE,
                "permission denied to change the owner of sequence " + sequence,
                "Only roles with the SUPERUSER attribute may give an object to another role.",
                "");
    }

    /** The warning for a GRANT or REVOKE by a caller that has privileges but is not the owner. */
    public static Answer nothingToGrant(String object, boolean revoke) {
        return new Answer.Done(List.of(passedOver('"' + object + '"', revoke)));
    }

    /**
     * The warning that a GRANT or REVOKE skipped an object that the caller does not own.
     *
     * @param what as in {@code "orders"}, with its quotes
     */
    public static NoticeText passedOver(String what, boolean revoke) {
        return revoke
                ? new NoticeText(
                        SqlState.PRIVILEGE_NOT_REVOKED,
                        "no privileges could be revoked for " + what)
                : new NoticeText(
                        SqlState.PRIVILEGE_NOT_GRANTED, "no privileges were granted for " + what);
    }

    public static Answer tooManyGrants(String what) {
        return limitOfGrants(grantsOfObject(what));
    }

    public static Answer tooManyGrantsInGroup(int group) {
        return limitOfGrants(grantsOfGroup(group));
    }

    public static String grantsOfObject(String what) {
        return "too many grants on " + what + ": the limit is " + CommandLimits.GRANTS_MAX;
    }

    public static String grantsOfGroup(int group) {
        return "too many grants in group "
                + group
                + ": the limit is "
                + StateLimits.GRANTS_PER_GROUP_MAX;
    }

    /**
     * For a grant that would exceed a limit.
     *
     * @param limit the message, from {@link #grantsOfObject} or {@link #grantsOfGroup}
     */
    public static Answer limitOfGrants(String limit) {
        return rejected(
                SqlState.PROGRAM_LIMIT,
                limit,
                "",
                "Revoke those that are not needed, or grant to PUBLIC.");
    }

    /** For a user that was dropped while logged in. */
    public static Answer unknownCaller(long id) {
        return rejected(
                SqlState.INVALID_AUTHORIZATION, "role with id " + id + " does not exist", "", "");
    }

    /** For a grantee or an owner that was dropped meanwhile. */
    public static Answer unknownUser(long id) {
        return rejected(
                SqlState.UNDEFINED_OBJECT, "role with id " + id + " does not exist", "", "");
    }

    public static Answer unknownUser(String name) {
        return rejected(SqlState.UNDEFINED_OBJECT, "role \"" + name + "\" does not exist", "", "");
    }

    static Answer userExists(String name) {
        return rejected(SqlState.DUPLICATE_OBJECT, "role \"" + name + "\" already exists", "", "");
    }

    static Answer reservedUser(String name) {
        return rejected(
                SqlState.RESERVED_NAME,
                "role name \"" + name + "\" is reserved",
                name.startsWith("pg_") ? "Role names starting with \"pg_\" are reserved." : "",
                "");
    }

    static Answer tooManyUsers() {
        return rejected(
                SqlState.PROGRAM_LIMIT,
                "too many roles: the limit is " + StateLimits.USERS_MAX,
                "",
                "Drop roles that are not needed.");
    }

    /**
     * @param what as in {@code create}, {@code alter}, {@code drop}
     */
    static Answer deniedRole(String what, String detail) {
        return rejected(
                SqlState.INSUFFICIENT_PRIVILEGE,
                "permission denied to " + what + " role",
                detail,
                "");
    }

    /** For a caller that tries to alter the cluster without being a superuser. */
    public static Answer deniedCluster() {
        return rejected(
                SqlState.INSUFFICIENT_PRIVILEGE,
                "permission denied to alter the cluster",
                "Only roles with the SUPERUSER attribute may alter the cluster.",
                "");
    }

    static Answer currentUser() {
        return rejected(SqlState.OBJECT_IN_USE, "current user cannot be dropped", "", "");
    }

    /**
     * @param what as in {@code be dropped}
     */
    static Answer lastSuperuser(String name, String what) {
        return rejected(
                SqlState.OBJECT_IN_USE,
                "role \"" + name + "\" cannot " + what + " because it is the last superuser",
                "Without a superuser nobody could manage roles any more.",
                "Make another role a superuser first.");
    }

    static Answer dependents(String name, List<String> dependents) {
        return rejected(
                SqlState.DEPENDENT_OBJECTS_EXIST,
                "role \"" + name + "\" cannot be dropped because some objects depend on it",
                String.join("\n", dependents),
                "");
    }
}
