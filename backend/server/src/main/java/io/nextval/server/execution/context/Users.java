package io.nextval.server.execution.context;

import io.nextval.server.execution.errors.Hints;
import io.nextval.server.query.run.Actor;
import io.nextval.server.state.view.UserInfo;
import io.nextval.server.text.NearestName;
import io.nextval.sql.error.SqlException;
import io.nextval.sql.error.SqlState;
import io.nextval.sql.statement.UserReference;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/** The catalog's current users, and the user of the request. Immutable. */
public final class Users {

    private final List<UserInfo> all;
    private final Actor actor;

    public Users(List<UserInfo> all, Actor actor) {
        this.all = List.copyOf(all);
        this.actor = actor;
    }

    /** The user that runs the statement. */
    public Actor actor() {
        return actor;
    }

    /** Returns the referenced name if no user has it; otherwise null. */
    public @Nullable String missing(UserReference reference) {
        boolean named = reference.kind() == UserReference.Kind.NAMED;
        return named && existing(List.of(reference.name())).isEmpty() ? reference.name() : null;
    }

    /**
     * Resolves a statement's reference to a user.
     *
     * @throws SqlException 42704 if the user does not exist, or for CURRENT_USER without a login
     */
    public UserInfo of(UserReference reference) throws SqlException {
        return switch (reference.kind()) {
            case NAMED -> named(reference.name());
            case PUBLIC -> throw missing("public", "");
            case CURRENT_USER -> current();
        };
    }

    /** The ids that grants to these users hold, each once; PUBLIC has one, too. */
    public List<Long> ids(List<UserReference> references, long idOfPublic) throws SqlException {
        List<Long> ids = new ArrayList<>(references.size());
        for (UserReference reference : references) {
            long id =
                    reference.kind() == UserReference.Kind.PUBLIC ? idOfPublic : of(reference).id();
            if (!ids.contains(id)) {
                ids.add(id);
            }
        }
        return ids;
    }

    /** Returns the existing users with these names. */
    public List<UserInfo> existing(List<String> names) {
        return all.stream().filter(user -> names.contains(user.name())).toList();
    }

    private UserInfo named(String name) throws SqlException {
        for (UserInfo user : all) {
            if (user.name().equals(name)) {
                return user;
            }
        }
        String near =
                NearestName.of(name, all.stream().map(UserInfo::name).toList())
                        .map(Hints::didYouMean)
                        .orElse("");
        throw missing(name, near);
    }

    private UserInfo current() throws SqlException {
        for (UserInfo user : all) {
            if (user.id() == actor.userId()) {
                return user;
            }
        }
        throw new SqlException(
                SqlState.UNDEFINED_OBJECT,
                "there is no current user",
                "This connection is not authenticated.",
                "specify a user name, or connect as a user",
                0);
    }

    private static SqlException missing(String name, String hint) {
        return new SqlException(
                SqlState.UNDEFINED_OBJECT, "role \"" + name + "\" does not exist", "", hint, 0);
    }
}
