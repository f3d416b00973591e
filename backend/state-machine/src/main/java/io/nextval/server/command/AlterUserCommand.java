package io.nextval.server.command;

import static io.nextval.server.command.CommandFields.readOptional;
import static io.nextval.server.command.CommandFields.readTicket;
import static io.nextval.server.command.CommandFields.readUserName;
import static io.nextval.server.command.CommandFields.writeOptional;
import static io.nextval.server.command.CommandFields.writeTicket;

import io.nextval.server.command.value.CommandFormatException;
import io.nextval.server.command.value.CommandLimits;
import io.nextval.server.command.value.Texts;
import io.nextval.wire.Ticket;
import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

import org.jspecify.annotations.Nullable;

/**
 * Changes a user.
 *
 * @param superuser null to leave the attribute as it is
 * @param setVerifier whether {@code verifier} replaces the present one
 * @param verifier null to remove the password
 */
public record AlterUserCommand(
        Ticket ticket,
        String name,
        @Nullable Boolean superuser,
        boolean setVerifier,
        @Nullable String verifier)
        implements Command.Ticketed {
    private static final int SUPERUSER_GIVEN = 1;
    private static final int SUPERUSER_ON = 2;
    private static final int SET_VERIFIER = 4;

    public AlterUserCommand {
        Texts.check("user name", name, CommandLimits.NAME_BYTES_MAX);
        Texts.checkVerifier(verifier);
        if (verifier != null && !setVerifier) {
            throw new CommandFormatException("a verifier that is not to be set");
        }
    }

    /** Omits the verifier, like {@link CreateUserCommand#toString}. */
    @Override
    public String toString() {
        return "AlterUser[name=" + name + "]";
    }

    @Override
    public CommandTag tag() {
        return CommandTag.ALTER_USER;
    }

    @Override
    public void writeBody(ByteWriter out) {
        writeTicket(out, ticket);
        out.writeText(name);
        int flags = superuser == null ? 0 : SUPERUSER_GIVEN | (superuser ? SUPERUSER_ON : 0);
        out.writeByte(flags | (setVerifier ? SET_VERIFIER : 0));
        if (setVerifier) {
            writeOptional(out, verifier);
        }
    }

    static AlterUserCommand read(ByteReader in) {
        Ticket ticket = readTicket(in);
        String name = readUserName(in);
        int flags = in.readByteUpTo(SUPERUSER_GIVEN | SUPERUSER_ON | SET_VERIFIER, "user flags");
        boolean given = (flags & SUPERUSER_GIVEN) != 0;
        boolean superuser = (flags & SUPERUSER_ON) != 0;
        in.require(given || !superuser, "a superuser that was not said,");
        boolean setVerifier = (flags & SET_VERIFIER) != 0;
        return new AlterUserCommand(
                ticket,
                name,
                given ? superuser : null,
                setVerifier,
                setVerifier
                        ? readOptional(in, CommandLimits.VERIFIER_BYTES_MAX, "verifier")
                        : null);
    }
}
