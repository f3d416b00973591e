package io.nextval.server.state.catalog;

import io.nextval.server.command.AsUserCommand;
import io.nextval.server.command.CreateSchemaCommand;
import io.nextval.server.command.CreateUserCommand;
import io.nextval.server.command.value.GrantChange;
import io.nextval.server.command.value.Privileges;
import io.nextval.server.state.access.AccessRefusals;
import io.nextval.server.state.access.Users;
import io.nextval.server.state.memory.HeapBytes;
import io.nextval.server.state.memory.MemoryBudget;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.value.Answers;
import io.nextval.server.state.value.NoticeText;
import io.nextval.server.state.value.Refusals;
import io.nextval.server.state.view.Access;
import io.nextval.server.state.view.Caller;
import io.nextval.server.state.view.SchemaInfo;
import io.nextval.server.state.view.UserInfo;
import io.nextval.wire.SlotRun;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/**
 * The catalog's part of the state: nodes, the slot map, schemas, users and tasks. Changed by the
 * applying thread only; other threads may read the immutable lists that its parts publish.
 */
public final class Catalog {
    /** The cluster's name in messages where PostgreSQL names a database. */
    private static final String DATABASE = "nextval";

    private final Nodes nodes = new Nodes();
    private final Placement placement = new Placement();
    private final Schemas schemas = new Schemas();
    private final Users users = new Users();
    private final TaskQueue tasks = new TaskQueue(schemas, placement);
    private long dataBytesMax = Long.MAX_VALUE;

    public void setBudget(MemoryBudget budget) {
        dataBytesMax = budget.dataBytes();
        tasks.setBytesMax(budget.taskBytesMax());
    }

    /** What users and schemas count toward {@link MemoryBudget#dataBytes}. */
    public long dataBytes() {
        return users.heapBytes() + schemas.heapBytes();
    }

    /** The free capacity for users and schemas; negative if they exceed the budget. */
    private long roomBytes() {
        return dataBytesMax - dataBytes();
    }

    /** Removes expired task outcomes and leases. */
    public void forget(long nowMillis) {
        tasks.forget(nowMillis);
        schemas.droppedBlocks().forget(nowMillis);
    }

    public Placement placement() {
        return placement;
    }

    public Nodes nodes() {
        return nodes;
    }

    /**
     * Looks the caller up in the catalog instead of trusting the proposing node, whose copy may be
     * stale. Returns null if the user was dropped.
     */
    public @Nullable Caller caller(AsUserCommand as) {
        UserInfo user = users.byId(as.userId());
        return user == null ? null : new Caller(user.id(), user.superuser());
    }

    public Answer createUser(CreateUserCommand command, Caller caller) {
        return users.create(command, caller, roomBytes());
    }

    public Answer createSchema(CreateSchemaCommand command, Caller caller) {
        if (!caller.unchecked()) {
            return AccessRefusals.denied("database " + DATABASE);
        }
        return tasks.concerns(command.name())
                ? Answers.BUSY
                : schemas.create(command.name(), command.ifNotExists(), caller.id(), roomBytes());
    }

    /**
     * Applies a GRANT or REVOKE to all schemas, or on an error to none. A schema on which the
     * caller has privileges without owning it is skipped with a warning.
     */
    public Answer grant(List<String> names, GrantChange change, Caller caller) {
        List<SchemaInfo> found = new ArrayList<>();
        for (String name : names) {
            if (tasks.concerns(name)) {
                return Answers.BUSY;
            }
            SchemaInfo schema = schemas.info(name);
            if (schema == null) {
                return CatalogRefusals.unknownSchema(name);
            }
            found.add(schema);
        }
        List<SchemaInfo> changes = new ArrayList<>();
        List<NoticeText> warnings = new ArrayList<>();
        long moreGrants = 0;
        for (SchemaInfo schema : found) {
            String name = schema.name();
            Access access = schema.access();
            if (!caller.owns(access)) {
                if (!access.allows(caller.id(), Privileges.ON_SCHEMA)) {
                    return AccessRefusals.denied("schema " + name);
                }
                warnings.add(AccessRefusals.passedOver('"' + name + '"', change.revoke()));
                continue;
            }
            Access changed = access.changed(change, Privileges.ON_SCHEMA);
            if (changed == null) {
                return AccessRefusals.tooManyGrants("schema " + name);
            }
            changes.add(schema.with(changed));
            moreGrants += changed.grants().size() - access.grants().size();
        }
        for (long user : changes.isEmpty() ? List.<Long>of() : change.userIds()) {
            if (user != Privileges.PUBLIC && users.byId(user) == null) {
                return AccessRefusals.unknownUser(user);
            }
        }
        if (!change.revoke() && moreGrants > 0 && moreGrants * HeapBytes.GRANT > roomBytes()) {
            return Refusals.noMemory("more grants");
        }
        changes.forEach(schemas::put);
        return warnings.isEmpty() ? Answers.DONE : new Answer.Done(Answers.few(warnings));
    }

    public Users users() {
        return users;
    }

    public Schemas schemas() {
        return schemas;
    }

    public TaskQueue tasks() {
        return tasks;
    }

    public List<SlotRun> slots() {
        return placement.slots();
    }
}
