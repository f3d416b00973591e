package io.nextval.server.command;

import static io.nextval.server.command.CommandFields.readGrant;
import static io.nextval.server.command.CommandFields.readTicket;
import static io.nextval.server.command.CommandFields.writeGrant;
import static io.nextval.server.command.CommandFields.writeTicket;

import io.nextval.server.command.value.GrantChange;
import io.nextval.server.command.value.Privileges;
import io.nextval.server.command.value.Task;
import io.nextval.wire.Ticket;
import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

import java.util.List;

/** GRANT or REVOKE on several schemas, on all of them or none. */
public record GrantOnSchemasCommand(Ticket ticket, List<String> schemas, GrantChange change)
        implements Command.Ticketed {

    public GrantOnSchemasCommand {
        schemas = List.copyOf(schemas);
        Task.checkNames("schema name", schemas);
        change = change.within(Privileges.ON_SCHEMA);
    }

    @Override
    public CommandTag tag() {
        return CommandTag.GRANT_ON_SCHEMAS;
    }

    @Override
    public void writeBody(ByteWriter out) {
        writeTicket(out, ticket);
        TaskCodec.writeNames(out, schemas);
        writeGrant(out, change);
    }

    static GrantOnSchemasCommand read(ByteReader in) {
        return new GrantOnSchemasCommand(
                readTicket(in), TaskCodec.readNames(in), readGrant(in, Privileges.ON_SCHEMA));
    }
}
