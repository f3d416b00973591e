package io.nextval.server.command;

import static io.nextval.server.command.CommandFields.readOptional;
import static io.nextval.server.command.CommandFields.readSchema;
import static io.nextval.server.command.CommandFields.readSequence;
import static io.nextval.server.command.CommandFields.readTicket;
import static io.nextval.server.command.CommandFields.writeName;
import static io.nextval.server.command.CommandFields.writeOptional;
import static io.nextval.server.command.CommandFields.writeTicket;

import io.nextval.server.command.value.CommandLimits;
import io.nextval.server.command.value.Texts;
import io.nextval.wire.Ticket;
import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

import org.jspecify.annotations.Nullable;

/** Sets a sequence's comment, or removes it with null. */
public record CommentSequenceCommand(
        Ticket ticket, String schema, String name, @Nullable String comment)
        implements Command.Ticketed, Command.OnSequence {

    public CommentSequenceCommand {
        Texts.checkSequence(schema, name);
        if (comment != null) {
            Texts.check("comment", comment, CommandLimits.COMMENT_BYTES_MAX);
        }
    }

    @Override
    public CommandTag tag() {
        return CommandTag.COMMENT_SEQUENCE;
    }

    @Override
    public void writeBody(ByteWriter out) {
        writeTicket(out, ticket);
        writeName(out, schema, name);
        writeOptional(out, comment);
    }

    static CommentSequenceCommand read(ByteReader in) {
        return new CommentSequenceCommand(
                readTicket(in),
                readSchema(in),
                readSequence(in),
                readOptional(in, CommandLimits.COMMENT_BYTES_MAX, "comment"));
    }
}
