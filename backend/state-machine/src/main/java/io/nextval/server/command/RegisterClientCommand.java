package io.nextval.server.command;

import io.nextval.server.command.value.Privileges;
import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

import java.util.UUID;

/**
 * Opens a client session, with an unguessable number. The same {@code clientId} of the same user
 * always gets the same session.
 *
 * @param userId the authenticated user; 0 if unauthenticated, or for the cluster itself
 * @param clientId known to the client alone
 */
public record RegisterClientCommand(long userId, UUID clientId) implements Command {

    public RegisterClientCommand {
        if (userId != 0) {
            Privileges.checkUser(userId);
        }
    }

    /** Omits the client id, which must never be logged. */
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
