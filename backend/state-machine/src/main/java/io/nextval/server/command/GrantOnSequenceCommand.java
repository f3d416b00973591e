package io.nextval.server.command;

import static io.nextval.server.command.CommandFields.readPrivileges;
import static io.nextval.server.command.CommandFields.readRevoke;
import static io.nextval.server.command.CommandFields.readSchema;
import static io.nextval.server.command.CommandFields.readSequence;
import static io.nextval.server.command.CommandFields.readTicket;
import static io.nextval.server.command.CommandFields.readUsers;
import static io.nextval.server.command.CommandFields.writeGrant;
import static io.nextval.server.command.CommandFields.writeName;
import static io.nextval.server.command.CommandFields.writeTicket;

import io.nextval.server.command.value.Privileges;
import io.nextval.server.command.value.Texts;
import io.nextval.wire.Ticket;
import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

import java.util.List;

/**
 * GRANT or REVOKE on a sequence.
 *
 * @param privileges bits of {@link Privileges}, at least one
 * @param userIds the grantees; {@link Privileges#PUBLIC} means all users
 */
public record GrantOnSequenceCommand(
        Ticket ticket,
        String schema,
        String name,
        boolean revoke,
        int privileges,
        List<Long> userIds)
        implements Command.Ticketed, Command.OnSequence {

    public GrantOnSequenceCommand {
        Texts.checkSequence(schema, name);
        userIds = List.copyOf(userIds);
        Privileges.check(privileges, Privileges.ON_SEQUENCE, userIds);
    }

    @Override
    public CommandTag tag() {
        return CommandTag.GRANT_ON_SEQUENCE;
    }

    @Override
    public void writeBody(ByteWriter out) {
        writeTicket(out, ticket);
        writeName(out, schema, name);
        writeGrant(out, revoke, privileges, userIds);
    }

    static GrantOnSequenceCommand read(ByteReader in) {
        return new GrantOnSequenceCommand(
                readTicket(in),
                readSchema(in),
                readSequence(in),
                readRevoke(in),
                readPrivileges(in, Privileges.ON_SEQUENCE),
                readUsers(in));
    }
}
