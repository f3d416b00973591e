package io.nextval.server.command;

import static io.nextval.server.command.CommandFields.readOptional;
import static io.nextval.server.command.CommandFields.readTicket;
import static io.nextval.server.command.CommandFields.readUserName;
import static io.nextval.server.command.CommandFields.writeOptional;
import static io.nextval.server.command.CommandFields.writeTicket;

import io.nextval.server.command.value.CommandLimits;
import io.nextval.server.command.value.Texts;
import io.nextval.wire.Ticket;
import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

import org.jspecify.annotations.Nullable;

/**
 * Creates a user.
 *
 * @param verifier the SCRAM verifier of the password, in PostgreSQL's format; null for no password
 */
public record CreateUserCommand(
        Ticket ticket, String name, boolean superuser, @Nullable String verifier)
        implements Command.Ticketed {

    public CreateUserCommand {
        Texts.check("user name", name, CommandLimits.NAME_BYTES_MAX);
        Texts.checkVerifier(verifier);
    }

    /** Omits the verifier, which must never be logged. */
    @Override
    public String toString() {
        return "CreateUser[name=" + name + ", superuser=" + superuser + "]";
    }

    @Override
    public CommandTag tag() {
        return CommandTag.CREATE_USER;
    }

    @Override
    public void writeBody(ByteWriter out) {
        writeTicket(out, ticket);
        out.writeText(name);
        out.writeBoolean(superuser);
        writeOptional(out, verifier);
    }

    static CreateUserCommand read(ByteReader in) {
        return new CreateUserCommand(
                readTicket(in),
                readUserName(in),
                in.readBoolean("superuser"),
                readOptional(in, CommandLimits.VERIFIER_BYTES_MAX, "verifier"));
    }
}
