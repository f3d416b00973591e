package io.nextval.server.state.access;

import io.nextval.server.command.AlterUserCommand;
import io.nextval.server.command.CreateUserCommand;
import io.nextval.server.command.DropUserCommand;
import io.nextval.server.command.value.CommandLimits;
import io.nextval.server.state.memory.HeapBytes;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.value.Answers;
import io.nextval.server.state.value.NoticeText;
import io.nextval.server.state.value.Refusals;
import io.nextval.server.state.value.StateLimits;
import io.nextval.server.state.view.Caller;
import io.nextval.server.state.view.SchemaInfo;
import io.nextval.server.state.view.UserInfo;
import io.nextval.sql.error.SqlState;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToIntFunction;

/**
 * The catalog's users. Ids start at 1 and are never reused. Changed by the applying thread only;
 * {@link #list}, {@link #byId} and {@link #byName} are thread-safe.
 */
public final class Users {
    private static final String NONE = "";

    /** Assumes the longest name and verifier, so that ALTER USER never needs more memory. */
    private static final int USER_BYTES =
            HeapBytes.NAMED_ENTRY
                    + 2 * CommandLimits.NAME_BYTES_MAX
                    + CommandLimits.VERIFIER_BYTES_MAX;

    private final TreeMap<String, UserInfo> byName = new TreeMap<>();
    private final TreeMap<Long, UserInfo> byId = new TreeMap<>();
    private volatile List<UserInfo> list = List.of();
    private volatile List<UserInfo> listById = List.of();
    private long lastId;

    /**
     * Creates a user.
     *
     * @param roomBytes the free memory budget; the first user is created regardless
     */
    public Answer create(CreateUserCommand command, Caller caller, long roomBytes) {
        String name = command.name();
        if (name.equals("public") || name.equals("none")) {
            return AccessRefusals.reservedUser(name);
        } else if (!caller.unchecked()) {
            return AccessRefusals.deniedRole(
                    "create", "Only roles with the SUPERUSER attribute may create roles.");
        } else if (reserved(name)) {
            return AccessRefusals.reservedUser(name);
        } else if (byName.containsKey(name)) {
            return AccessRefusals.userExists(name);
        } else if (byName.size() >= StateLimits.USERS_MAX) {
            return AccessRefusals.tooManyUsers();
        } else if (!byName.isEmpty() && USER_BYTES > roomBytes) {
            return Refusals.noMemory("another user");
        }
        lastId = Math.addExact(lastId, 1);
        put(new UserInfo(lastId, name, command.superuser(), command.verifier()));
        publish();
        return Answers.DONE;
    }

    /** Whether the name is a keyword or reserved for the system. */
    static boolean reserved(String name) {
        return name.startsWith("pg_") || name.equals("public") || name.equals("none");
    }

    public Answer alter(AlterUserCommand command, Caller caller) {
        UserInfo user = byName.get(command.name());
        if (user == null) {
            return AccessRefusals.unknownUser(command.name());
        }
        String denied = caller.unchecked() ? NONE : whyNotAlter(user, command, caller);
        if (!denied.isEmpty()) {
            return AccessRefusals.deniedRole("alter", denied);
        }
        Boolean requested = command.superuser();
        boolean superuser = requested == null ? user.superuser() : requested;
        if (user.superuser() && !superuser && isLastSuperuser(List.of(user))) {
            return AccessRefusals.lastSuperuser(user.name(), "lose the SUPERUSER attribute");
        }
        put(
                new UserInfo(
                        user.id(),
                        user.name(),
                        superuser,
                        command.setVerifier() ? command.verifier() : user.verifier(),
                        user.monitor()));
        publish();
        return Answers.DONE;
    }

    /** Why an ordinary user may not make this change; empty if it is allowed. */
    private static String whyNotAlter(UserInfo user, AlterUserCommand command, Caller caller) {
        if (user.superuser()) {
            return "Only roles with the SUPERUSER attribute may alter roles with the SUPERUSER"
                    + " attribute.";
        } else if (command.superuser() != null) {
            return "Only roles with the SUPERUSER attribute may change the SUPERUSER attribute.";
        } else if (command.setVerifier() && user.id() != caller.id()) {
            return "To change another role's password, the current user must have the SUPERUSER"
                    + " attribute.";
        }
        return NONE;
    }

    /** Grants or revokes pg_monitor for all of these users, or on an error for none. */
    public Answer setMonitor(List<String> names, boolean member, Caller caller) {
        if (!caller.unchecked()) {
            return AccessRefusals.deniedRole(
                    member ? "grant" : "revoke",
                    "Only roles with the SUPERUSER attribute may change the members of pg_monitor.");
        }
        List<UserInfo> changed = new ArrayList<>();
        for (String name : names) {
            UserInfo user = byName.get(name);
            if (user == null) {
                return AccessRefusals.unknownUser(name);
            }
            changed.add(user.withMonitor(member));
        }
        changed.forEach(this::put);
        publish();
        return Answers.DONE;
    }

    /** Whether removing these users would leave no superuser. */
    private boolean isLastSuperuser(Collection<UserInfo> without) {
        return byName.values().stream()
                .noneMatch(user -> user.superuser() && !without.contains(user));
    }

    public Answer drop(DropUserCommand command, Caller caller, List<SchemaInfo> schemas) {
        if (!caller.unchecked()) {
            return AccessRefusals.deniedRole(
                    "drop", "Only roles with the SUPERUSER attribute may drop roles.");
        }
        Set<UserInfo> dropped = new LinkedHashSet<>();
        List<NoticeText> notices = new ArrayList<>();
        for (String name : command.names()) {
            UserInfo user = byName.get(name);
            if (user == null && !command.ifExists()) {
                return AccessRefusals.unknownUser(name);
            } else if (user == null) {
                notices.add(
                        new NoticeText(
                                SqlState.SUCCESSFUL_COMPLETION,
                                "role \"" + name + "\" does not exist, skipping"));
            } else if (user.id() == caller.id()) {
                return AccessRefusals.currentUser();
            } else {
                dropped.add(user);
            }
        }
        for (UserInfo user : dropped) {
            List<String> dependents = dependents(user, schemas);
            if (!dependents.isEmpty()) {
                return AccessRefusals.dependents(user.name(), dependents);
            } else if (user.superuser() && isLastSuperuser(dropped)) {
                return AccessRefusals.lastSuperuser(user.name(), "be dropped");
            }
        }
        for (UserInfo user : dropped) {
            byName.remove(user.name());
            byId.remove(user.id());
        }
        publish();
        return new Answer.Done(Answers.few(notices));
    }

    private static List<String> dependents(UserInfo user, List<SchemaInfo> schemas) {
        List<String> dependents = new ArrayList<>();
        for (SchemaInfo schema : schemas) {
            if (schema.owner() == user.id()) {
                dependents.add("owner of schema " + schema.name());
            } else if (schema.grants().stream().anyMatch(g -> g.userId() == user.id())) {
                dependents.add("privileges for schema " + schema.name());
            }
        }
        return dependents.subList(0, Math.min(dependents.size(), StateLimits.DEPENDENTS_NAMED_MAX));
    }

    /** Adds or replaces a user. Other threads see it after {@link #publish}. */
    void put(UserInfo user) {
        byName.put(user.name(), user);
        byId.put(user.id(), user);
    }

    void publish() {
        list = List.copyOf(byName.values());
        listById = List.copyOf(byId.values());
    }

    /** The size of the users, by {@link HeapBytes}. */
    public long heapBytes() {
        return (long) byName.size() * USER_BYTES;
    }

    /** All users, by name. Thread-safe. */
    public List<UserInfo> list() {
        return list;
    }

    /** Thread-safe. */
    public @Nullable UserInfo byId(long id) {
        return find(listById, user -> Long.compare(user.id(), id));
    }

    /** Thread-safe. */
    public @Nullable UserInfo byName(String name) {
        return find(list, user -> user.name().compareTo(name));
    }

    private static @Nullable UserInfo find(List<UserInfo> sorted, ToIntFunction<UserInfo> order) {
        int low = 0;
        int high = sorted.size() - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            int compared = order.applyAsInt(sorted.get(middle));
            if (compared == 0) {
                return sorted.get(middle);
            } else if (compared < 0) {
                low = middle + 1;
            } else {
                high = middle - 1;
            }
        }
        return null;
    }

    public long lastId() {
        return lastId;
    }

    void setLastId(long id) {
        lastId = id;
    }
}
