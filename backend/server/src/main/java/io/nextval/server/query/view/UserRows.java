package io.nextval.server.query.view;

import static io.nextval.server.query.view.CatalogRows.row;

import io.nextval.server.command.value.Privileges;
import io.nextval.server.query.run.Actor;
import io.nextval.server.query.run.QueryData;
import io.nextval.server.query.run.SequenceRow;
import io.nextval.server.query.run.SessionInfo;
import io.nextval.server.state.view.Grant;
import io.nextval.server.state.view.SchemaInfo;
import io.nextval.server.state.view.SequenceInfo;
import io.nextval.server.state.view.UserInfo;
import io.nextval.sql.statement.GrantMonitor;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The rows of the views about users and privileges. Passwords are never among them. */
final class UserRows {
    private static final String HIDDEN = "********";
    private static final long NO_LIMIT = -1;

    /** The greatest oid; users count from 1, so they could reach PostgreSQL's 3373. */
    private static final long MONITOR_OID = 0xFFFF_FFFFL;

    private static final Map<Integer, String> NAMES =
            new TreeMap<>(
                    Map.of(
                            Privileges.USAGE, "USAGE",
                            Privileges.SELECT, "SELECT",
                            Privileges.UPDATE, "UPDATE",
                            Privileges.CREATE, "CREATE"));

    private UserRows() {}

    /**
     * {@code pg_roles}: superusers may do all that PostgreSQL has attributes for. pg_monitor is
     * listed while it has members.
     */
    static Stream<@Nullable Object[]> roles(QueryData data) {
        List<@Nullable Object[]> rows = new ArrayList<>();
        for (UserInfo user : data.catalog().users()) {
            rows.add(role(user.id(), user.name(), user.superuser(), true));
        }
        if (data.catalog().users().stream().anyMatch(UserInfo::monitor)) {
            rows.add(role(MONITOR_OID, GrantMonitor.ROLE, false, false));
        }
        return rows.stream();
    }

    private static @Nullable Object[] role(
            long oid, String name, boolean superuser, boolean login) {
        return row(
                name, superuser, true, superuser, superuser, login, false, NO_LIMIT, HIDDEN, null,
                superuser, null, oid);
    }

    /** {@code pg_auth_members}: the members of pg_monitor. The grantor is not recorded. */
    static Stream<@Nullable Object[]> members(QueryData data) {
        return data.catalog().users().stream()
                .filter(UserInfo::monitor)
                .map(user -> row(user.id(), MONITOR_OID, user.id(), null, false, true, false));
    }

    /** {@code pg_user}. */
    static Stream<@Nullable Object[]> users(QueryData data) {
        return data.catalog().users().stream()
                .map(
                        user ->
                                row(
                                        user.name(),
                                        user.id(),
                                        user.superuser(),
                                        user.superuser(),
                                        false,
                                        user.superuser(),
                                        HIDDEN,
                                        null,
                                        null));
    }

    /**
     * {@code information_schema.usage_privileges}: the privileges that concern the current user.
     */
    static Stream<@Nullable Object[]> usages(QueryData data, SessionInfo session) {
        List<@Nullable Object[]> rows = new ArrayList<>();
        for (SequenceRow sequence : data.sequences()) {
            SequenceInfo s = sequence.info();
            boolean owns = session.actor().owns(s.owner());
            boolean entered = s.grants().stream().anyMatch(g -> g.userId() == s.owner());
            if (owns && (!entered || s.owner() == Actor.NOBODY)) {
                String owner = data.catalog().userName(s.owner(), session);
                rows.add(usage(s, owner, "YES", data, session));
            }
            for (Grant grant : s.grants()) {
                boolean ours = owns || grant.userId() == session.actor().userId();
                if ((grant.privileges() & Privileges.USAGE) != 0
                        && (ours || grant.userId() == Privileges.PUBLIC)) {
                    boolean own = grant.userId() == s.owner() && s.owner() != Actor.NOBODY;
                    String grantee = grantee(grant, data, session);
                    rows.add(usage(s, grantee, own ? "YES" : "NO", data, session));
                }
            }
        }
        return rows.stream();
    }

    private static @Nullable Object[] usage(
            SequenceInfo s, String grantee, String grantable, QueryData data, SessionInfo session) {
        return row(
                data.catalog().userName(s.owner(), session),
                grantee,
                session.database(),
                s.schema(),
                s.name(),
                "SEQUENCE",
                "USAGE",
                grantable);
    }

    /** {@code nextval.grants}: every privilege that was granted, to whom, on what. */
    static Stream<@Nullable Object[]> grants(QueryData data, SessionInfo session) {
        List<@Nullable Object[]> rows = new ArrayList<>();
        for (SchemaInfo schema : data.catalog().schemas()) {
            for (Grant grant : schema.grants()) {
                String grantee = grantee(grant, data, session);
                add(rows, "schema", schema.name(), null, grantee, grant.privileges());
            }
        }
        for (SequenceRow s : data.sequences()) {
            for (Grant grant : s.info().grants()) {
                String grantee = grantee(grant, data, session);
                add(rows, "sequence", s.schema(), s.name(), grantee, grant.privileges());
            }
        }
        return rows.stream();
    }

    private static String grantee(Grant grant, QueryData data, SessionInfo session) {
        return grant.userId() == Privileges.PUBLIC
                ? "PUBLIC"
                : data.catalog().userName(grant.userId(), session);
    }

    private static void add(
            List<@Nullable Object[]> rows,
            String type,
            String schema,
            @Nullable String name,
            String grantee,
            int privileges) {
        NAMES.forEach(
                (bit, privilege) -> {
                    if ((privileges & bit) != 0) {
                        rows.add(row(type, schema, name, grantee, privilege));
                    }
                });
    }
}
