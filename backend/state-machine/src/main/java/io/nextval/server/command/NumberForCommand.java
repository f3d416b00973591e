package io.nextval.server.command;

import static io.nextval.server.command.CommandFields.readSchema;
import static io.nextval.server.command.CommandFields.readSequence;
import static io.nextval.server.command.CommandFields.writeName;

import io.nextval.server.command.value.CommandFormatException;
import io.nextval.server.command.value.CommandLimits;
import io.nextval.server.command.value.Privileges;
import io.nextval.server.command.value.Texts;
import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

/**
 * Returns the number of an idempotency key: the next value at first, and the same value on every
 * later call. It therefore needs no request id.
 *
 * @param userId the caller; 0 without authentication, which passes every check
 * @param superuser whether the user passes every check
 * @param known whether to refuse a new key, because the capacity for keys is used up; true only in
 *     the logs of earlier releases
 */
public record NumberForCommand(
        long userId, boolean superuser, String schema, String name, String key, boolean known)
        implements Command.OnSequence {

    public NumberForCommand {
        if (userId != 0) {
            Privileges.checkUser(userId);
        }
        Texts.checkSequence(schema, name);
        Texts.check("the key", key, CommandLimits.KEY_BYTES_MAX);
        if (key.isEmpty()) {
            throw new CommandFormatException("the key is empty");
        }
    }

    @Override
    public CommandTag tag() {
        return CommandTag.NUMBER_FOR;
    }

    @Override
    public void writeBody(ByteWriter out) {
        out.writeUnsigned(userId);
        out.writeByte((superuser ? 1 : 0) | (known ? 2 : 0));
        writeName(out, schema, name);
        out.writeText(key);
    }

    static NumberForCommand read(ByteReader in) {
        long user = in.readUpTo(Privileges.USER_ID_MAX, "user id");
        int flags = in.readByteUpTo(3, "flags of a number");
        return new NumberForCommand(
                user,
                (flags & 1) != 0,
                readSchema(in),
                readSequence(in),
                in.readText(CommandLimits.KEY_BYTES_MAX, "key"),
                (flags & 2) != 0);
    }
}
