package io.nextval.server.command;

import static io.nextval.server.command.CommandFields.readUser;

import io.nextval.server.command.value.CommandFormatException;
import io.nextval.server.command.value.Privileges;
import io.nextval.server.command.value.Target;
import io.nextval.wire.Ticket;
import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

import org.jspecify.annotations.Nullable;

/**
 * Runs a command as an authenticated user: privileges are checked when it is applied, and the user
 * owns what it creates. A command without this wrapper passes every check, and what it creates has
 * no owner.
 *
 * @param userId the caller; at least 1
 * @param superuser whether the user passes every check in a sequencer group; the catalog looks that
 *     up itself
 */
public record AsUserCommand(long userId, boolean superuser, Ticketed command)
        implements Command.Ticketed {

    public AsUserCommand {
        Privileges.checkUser(userId);
        if (command instanceof AsUserCommand) {
            throw new CommandFormatException("a command in the names of two users");
        }
    }

    @Override
    public Ticket ticket() {
        return command.ticket();
    }

    @Override
    public CommandTag tag() {
        return CommandTag.AS;
    }

    @Override
    public Feature feature() {
        return command.feature();
    }

    @Override
    public GroupKind groupKind() {
        return command.groupKind();
    }

    @Override
    public void writeBody(ByteWriter out) {
        out.writeUnsigned(userId);
        out.writeBoolean(superuser);
        CommandCodec.write(out, command);
    }

    static AsUserCommand read(ByteReader in) {
        long user = readUser(in);
        boolean superuser = in.readBoolean("superuser");
        CommandTag tag = CommandCodec.readTag(in);
        in.require(tag != CommandTag.AS, "a command in the names of two users,");
        if (CommandCodec.readBody(in, tag) instanceof Ticketed ticketed) {
            return new AsUserCommand(user, superuser, ticketed);
        }
        throw in.fail("a command without a ticket in the name of a user,");
    }

    @Override
    public Command withoutUser() {
        return command;
    }

    @Override
    public @Nullable Target target() {
        return command.target();
    }

    @Override
    public boolean isLarge() {
        return command.isLarge();
    }

    @Override
    public boolean mayRewind() {
        return command.mayRewind();
    }
}
