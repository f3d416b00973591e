package io.nextval.server.command;

import static io.nextval.server.command.CommandFields.readTask;
import static io.nextval.server.command.CommandFields.readUser;

import io.nextval.server.command.value.CommandFormatException;
import io.nextval.server.command.value.CommandLimits;
import io.nextval.server.command.value.GrantChange;
import io.nextval.server.command.value.Privileges;
import io.nextval.server.command.value.SchemaRef;
import io.nextval.server.command.value.Target;
import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * The first phase of a cross-group transaction: locks the named sequences and schemas until {@link
 * FinishTaskCommand}, and reports what exists. Idempotent.
 *
 * @param sequences the named sequences whose slots this group owns; may be empty
 * @param schemas the schemas to drop, or those whose sequences a grant covers; may be empty
 * @param userId the user who must own the named sequences; 0 for no check
 * @param grant the change of privileges; null to drop
 */
public record PrepareTaskCommand(
        long task,
        List<Target> sequences,
        List<SchemaRef> schemas,
        long userId,
        @Nullable GrantChange grant)
        implements Command {

    /** Prepares to drop the named objects. */
    public PrepareTaskCommand(
            long task, List<Target> sequences, List<SchemaRef> schemas, long userId) {
        this(task, sequences, schemas, userId, null);
    }

    public PrepareTaskCommand {
        if (userId != 0) {
            Privileges.checkUser(userId);
        }
        sequences = List.copyOf(sequences);
        schemas = List.copyOf(schemas);
        if (sequences.size() + schemas.size() > CommandLimits.TASK_NAMES_MAX) {
            throw new CommandFormatException(
                    "more than " + CommandLimits.TASK_NAMES_MAX + " names to prepare");
        }
    }

    @Override
    public CommandTag tag() {
        return grant != null
                ? CommandTag.PREPARE_TASK_GRANT
                : userId == 0 ? CommandTag.PREPARE_TASK : CommandTag.PREPARE_TASK_AS;
    }

    @Override
    public void writeBody(ByteWriter out) {
        out.writeSigned(task);
        TaskCodec.writeTargets(out, sequences);
        TaskCodec.writeSchemas(out, schemas);
        if (userId != 0 || grant != null) {
            out.writeUnsigned(userId);
        }
        if (grant != null) {
            TaskCodec.writeGrant(out, grant);
        }
    }

    static PrepareTaskCommand read(ByteReader in) {
        return new PrepareTaskCommand(
                readTask(in), TaskCodec.readTargets(in), TaskCodec.readSchemas(in), 0);
    }

    static PrepareTaskCommand readAsUser(ByteReader in) {
        PrepareTaskCommand start = read(in);
        return new PrepareTaskCommand(start.task, start.sequences, start.schemas, readUser(in));
    }

    static PrepareTaskCommand readWithGrant(ByteReader in) {
        PrepareTaskCommand start = read(in);
        long user = in.readUpTo(Privileges.USER_ID_MAX, "user id");
        return new PrepareTaskCommand(
                start.task, start.sequences, start.schemas, user, TaskCodec.readGrant(in));
    }
}
