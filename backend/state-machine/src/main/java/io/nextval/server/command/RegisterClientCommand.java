package io.nextval.server.command;

import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

import java.util.UUID;

/**
 * Opens a client session, with a number that nobody can guess. The same {@code clientId} of the
 * same user always gets the same session.
 *
 * @param userId who logged in; 0 for nobody, or for the cluster itself
 * @param clientId known to the client alone
 */
public record RegisterClientCommand(long userId, UUID clientId) implements Command {

    public RegisterClientCommand {
        if (userId != 0) {
            Privileges.checkUser(userId);
        }
    }

    /** Without the client's id, which no log may show. */
    @Override
    public String toString() {
        return "RegisterClient[userId=" + userId + "]";
    }

    @Override
    public CommandTag tag() {
        return CommandTag.REGISTER_CLIENT;
    }

    @Override
    public void writeBody(ByteWriter out) {
        out.writeUnsigned(userId);
        out.writeUuid(clientId);
    }

    static RegisterClientCommand read(ByteReader in) {
        return new RegisterClientCommand(
                in.readUpTo(Privileges.USER_ID_MAX, "user id"), in.readUuid("client id"));
    }
}
