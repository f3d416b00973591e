package io.nextval.server.command;

import static io.nextval.server.command.CommandFields.readPrivileges;
import static io.nextval.server.command.CommandFields.readRevoke;
import static io.nextval.server.command.CommandFields.readSchema;
import static io.nextval.server.command.CommandFields.readTicket;
import static io.nextval.server.command.CommandFields.readUsers;
import static io.nextval.server.command.CommandFields.writeGrant;
import static io.nextval.server.command.CommandFields.writeTicket;

import io.nextval.server.command.value.CommandLimits;
import io.nextval.server.command.value.Privileges;
import io.nextval.server.command.value.Texts;
import io.nextval.wire.Ticket;
import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

import java.util.List;

/** GRANT or REVOKE on a schema, as {@link GrantOnSequenceCommand}. */
public record GrantOnSchemaCommand(
        Ticket ticket, String schema, boolean revoke, int privileges, List<Long> userIds)
        implements Command.Ticketed {

    public GrantOnSchemaCommand {
        Texts.check("schema name", schema, CommandLimits.NAME_BYTES_MAX);
        userIds = List.copyOf(userIds);
        Privileges.check(privileges, Privileges.ON_SCHEMA, userIds);
    }

    @Override
    public CommandTag tag() {
        return CommandTag.GRANT_ON_SCHEMA;
    }

    @Override
    public void writeBody(ByteWriter out) {
        writeTicket(out, ticket);
        out.writeText(schema);
        writeGrant(out, revoke, privileges, userIds);
    }

    static GrantOnSchemaCommand read(ByteReader in) {
        return new GrantOnSchemaCommand(
                readTicket(in),
                readSchema(in),
                readRevoke(in),
                readPrivileges(in, Privileges.ON_SCHEMA),
                readUsers(in));
    }
}
