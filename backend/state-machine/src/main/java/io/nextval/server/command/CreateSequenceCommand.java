package io.nextval.server.command;

import static io.nextval.server.command.CommandFields.readSchema;
import static io.nextval.server.command.CommandFields.readSequence;
import static io.nextval.server.command.CommandFields.readTicket;
import static io.nextval.server.command.CommandFields.writeName;
import static io.nextval.server.command.CommandFields.writeTicket;

import io.nextval.server.command.value.Texts;
import io.nextval.sql.model.NumberingOptions;
import io.nextval.sql.model.SequenceDefinition;
import io.nextval.wire.Ticket;
import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

/**
 * Creates a sequence whose options are resolved and checked.
 *
 * @param definition has no leader blocks, which older nodes cannot read; the state machine adds
 *     them
 * @param schemaId identifies the incarnation of the schema; 0 for public
 */
public record CreateSequenceCommand(
        Ticket ticket,
        String schema,
        String name,
        SequenceDefinition definition,
        boolean ifNotExists,
        long schemaId)
        implements Command.Ticketed, Command.OnSequence {

    public CreateSequenceCommand {
        definition = definition.withLeaderBlocks(false);
        Texts.checkSequence(schema, name);
        NumberingCodec.check(NumberingOptions.of(definition.numbering()));
    }

    @Override
    public CommandTag tag() {
        return schemaId == 0 ? CommandTag.CREATE_SEQUENCE : CommandTag.CREATE_SEQUENCE_IN;
    }

    @Override
    public Feature feature() {
        if (definition.summarizeAfterSeconds() != 0) {
            return Feature.SUMMARIES;
        } else if (definition.isProtected()) {
            return Feature.PROTECTION;
        } else if (definition.loading()
                || NumberingOptions.of(definition.numbering()).isLater()
                || definition.numbering().needsFixedWidth()) {
            return Feature.INVARIANTS;
        } else if (!definition.numbering().isNone()) {
            return Feature.STAMPS;
        }
        return definition.hasLaterOption() ? Feature.KEYS : Feature.BASE;
    }

    @Override
    public void writeBody(ByteWriter out) {
        writeTicket(out, ticket);
        writeName(out, schema, name);
        DefinitionCodec.write(out, definition);
        out.writeBoolean(ifNotExists);
        if (schemaId != 0) {
            out.writeSigned(schemaId);
        }
    }

    static CreateSequenceCommand read(ByteReader in) {
        return new CreateSequenceCommand(
                readTicket(in),
                readSchema(in),
                readSequence(in),
                readDefinition(in),
                in.readBoolean("if not exists"),
                0);
    }

    private static SequenceDefinition readDefinition(ByteReader in) {
        SequenceDefinition definition = DefinitionCodec.read(in);
        in.require(!definition.leaderBlocks(), "leader blocks in a command,");
        return definition;
    }

    static CreateSequenceCommand readInSchema(ByteReader in) {
        CreateSequenceCommand start = read(in);
        long schemaId = in.readSigned("schema id");
        in.require(schemaId != 0, "schema id 0 has a tag of its own,");
        return new CreateSequenceCommand(
                start.ticket,
                start.schema,
                start.name,
                start.definition,
                start.ifNotExists,
                schemaId);
    }
}
