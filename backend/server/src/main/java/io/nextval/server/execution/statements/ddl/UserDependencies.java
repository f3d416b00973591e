package io.nextval.server.execution.statements.ddl;

import io.nextval.server.cluster.ClusterView;
import io.nextval.server.cluster.reads.GroupReads;
import io.nextval.server.consensus.raft.GroupReplica;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.view.Grant;
import io.nextval.server.state.view.SchemaInfo;
import io.nextval.server.state.view.SequenceInfo;
import io.nextval.server.state.view.UserInfo;
import io.nextval.sql.error.SqlState;
import io.nextval.wire.Failure;
import io.nextval.wire.Retry;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/**
 * Checks whether users own objects or hold privileges, which prevents DROP USER. It reads the
 * groups one after the other. A privilege that is granted after the read is harmless, because user
 * ids are never reused. Thread-safe.
 */
final class UserDependencies {
    private static final int LISTED_MAX = 20;

    private final ClusterView view;
    private final GroupReads reads;

    UserDependencies(ClusterView view) {
        this.view = view;
        this.reads = new GroupReads(view);
    }

    /** The error for these users, in PostgreSQL's wording; null if they can be dropped. */
    CompletableFuture<@Nullable Failure> of(List<UserInfo> users) {
        GroupReplica catalog = view.replicas().get(GroupState.CATALOG_GROUP);
        return reads.all(state -> of(state, users))
                .thenCombine(
                        catalog.read(state -> of(state, users)),
                        (groups, schemas) -> {
                            for (UserInfo user : users) {
                                List<String> found =
                                        new ArrayList<>(
                                                schemas.getOrDefault(user.name(), List.of()));
                                groups.forEach(
                                        group ->
                                                found.addAll(
                                                        group.getOrDefault(
                                                                user.name(), List.of())));
                                if (!found.isEmpty()) {
                                    return failure(user.name(), found);
                                }
                            }
                            return null;
                        });
    }

    private static Map<String, List<String>> of(GroupState state, Collection<UserInfo> users) {
        Map<String, List<String>> found = new TreeMap<>();
        for (UserInfo user : users) {
            List<String> lines = new ArrayList<>();
            if (state.group() == GroupState.CATALOG_GROUP) {
                for (SchemaInfo schema : state.schemas()) {
                    String what = "schema " + schema.name();
                    add(lines, user, schema.owner(), schema.grants(), what);
                }
            } else {
                for (SequenceInfo s : state.sequenceInfos()) {
                    String name =
                            s.schema().equals("public") ? s.name() : s.schema() + "." + s.name();
                    add(lines, user, s.owner(), s.grants(), "sequence " + name);
                }
            }
            found.put(user.name(), lines);
        }
        return found;
    }

    private static void add(
            List<String> lines, UserInfo user, long owner, List<Grant> grants, String what) {
        if (owner == user.id()) {
            lines.add("owner of " + what);
        } else if (grants.stream().anyMatch(grant -> grant.userId() == user.id())) {
            lines.add("privileges for " + what);
        }
    }

    private static Failure failure(String user, List<String> found) {
        found.sort(null);
        int more = found.size() - LISTED_MAX;
        List<String> lines = new ArrayList<>(found.subList(0, Math.min(found.size(), LISTED_MAX)));
        if (more > 0) {
            lines.add("and " + more + " other objects (see nextval.grants and pg_sequences)");
        }
        return new Failure(
                SqlState.DEPENDENT_OBJECTS_EXIST,
                Retry.NEVER,
                "role \"" + user + "\" cannot be dropped because some objects depend on it",
                String.join("\n", lines),
                "drop its objects or change their owner, and revoke its privileges",
                0);
    }
}
