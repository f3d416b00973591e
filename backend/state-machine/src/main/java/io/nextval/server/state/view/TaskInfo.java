package io.nextval.server.state.view;

import io.nextval.server.command.value.SchemaRef;
import io.nextval.server.command.value.Task;

import java.util.List;

/**
 * The running task. Immutable.
 *
 * @param id its number; tasks run in the order of their ids
 * @param userId the user who must own the affected objects; 0 for no check
 * @param schemas the schemas to drop, or whose sequences a GRANT or REVOKE covers; else empty
 * @param decided false while the groups prepare their parts, true while they finish them
 * @param commit once decided, whether it commits
 */
public record TaskInfo(
        long id, Task task, long userId, List<SchemaRef> schemas, boolean decided, boolean commit) {
    public TaskInfo {
        schemas = List.copyOf(schemas);
    }
}
