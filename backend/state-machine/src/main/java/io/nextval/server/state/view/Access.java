package io.nextval.server.state.view;

import io.nextval.server.command.value.CommandLimits;
import io.nextval.server.command.value.GrantChange;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;

/**
 * The owner and grants of an object, by PostgreSQL's rules. Immutable.
 *
 * <p>The owner has every privilege by default. It has a grant entry only after a REVOKE, and that
 * entry lists its remaining privileges. Other users have what was granted to them and to PUBLIC.
 *
 * @param owner a user id, or 0 if there is no owner
 * @param grants sorted by user, at most one for each
 */
public record Access(long owner, List<Grant> grants) {
    /** No owner and no grants, as for an object that an unauthenticated caller created. */
    public static final Access NOBODYS = new Access(0, List.of());

    public static Access ownedBy(long owner) {
        return owner == 0 ? NOBODYS : new Access(owner, List.of());
    }

    /** Whether the user has at least one of the privileges. */
    public boolean allows(long user, int anyOf) {
        return allows(owner, grants, user, anyOf);
    }

    public static boolean allows(long owner, List<Grant> grants, long user, int anyOf) {
        boolean entered = false;
        for (Grant grant : grants) {
            boolean own = grant.userId() == user;
            entered |= own;
            if ((own || grant.userId() == 0) && (grant.privileges() & anyOf) != 0) {
                return true;
            }
        }
        return user != 0 && user == owner && !entered;
    }

    /**
     * Applies a GRANT or REVOKE. Returns null if the object would have too many grants.
     *
     * @param all all privileges that exist for this kind of object
     */
    public @Nullable Access changed(boolean revoke, int privileges, List<Long> users, int all) {
        // A merge of two sorted lists: one command may do this for a thousand sequences.
        long[] named = new long[users.size()];
        Arrays.setAll(named, users::get);
        Arrays.sort(named);
        List<Grant> merged = new ArrayList<>(grants.size() + named.length);
        int next = 0;
        for (int i = 0; i < named.length; i++) {
            long user = named[i];
            if (i > 0 && user == named[i - 1]) {
                continue;
            }
            while (next < grants.size() && grants.get(next).userId() < user) {
                merged.add(grants.get(next++));
            }
            int implied = user != 0 && user == owner ? all : 0;
            boolean listed = next < grants.size() && grants.get(next).userId() == user;
            int before = listed ? grants.get(next++).privileges() : implied;
            int now = revoke ? before & ~privileges : before | privileges;
            if (now != implied) {
                merged.add(new Grant(user, now));
            }
        }
        merged.addAll(grants.subList(next, grants.size()));
        return merged.size() > CommandLimits.GRANTS_MAX
                ? null
                : new Access(owner, List.copyOf(merged));
    }

    /** As {@link #changed(boolean, int, List, int)}. */
    public @Nullable Access changed(GrantChange change, int all) {
        return changed(change.revoke(), change.privileges(), change.userIds(), all);
    }

    /** Changes the owner. The new owner gets the old owner's privileges and keeps its own. */
    public Access givenTo(long user, int all) {
        if (user == owner) {
            return this;
        }
        TreeMap<Long, Integer> byUser = byUser();
        Integer left = owner == 0 ? null : byUser.remove(owner);
        if (left != null) {
            byUser.merge(user, left, (a, b) -> a | b);
        }
        if (left == null || byUser.getOrDefault(user, 0) == all) {
            byUser.remove(user);
        }
        return of(user, byUser);
    }

    private TreeMap<Long, Integer> byUser() {
        TreeMap<Long, Integer> byUser = new TreeMap<>();
        grants.forEach(grant -> byUser.put(grant.userId(), grant.privileges()));
        return byUser;
    }

    private static Access of(long owner, TreeMap<Long, Integer> byUser) {
        List<Grant> grants = new ArrayList<>(byUser.size());
        byUser.forEach((user, privileges) -> grants.add(new Grant(user, privileges)));
        return new Access(owner, List.copyOf(grants));
    }
}
