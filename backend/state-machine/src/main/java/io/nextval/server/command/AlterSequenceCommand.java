package io.nextval.server.command;

import static io.nextval.server.command.CommandFields.readSchema;
import static io.nextval.server.command.CommandFields.readSequence;
import static io.nextval.server.command.CommandFields.readTicket;
import static io.nextval.server.command.CommandFields.writeName;
import static io.nextval.server.command.CommandFields.writeTicket;

import io.nextval.server.command.value.CommandFormatException;
import io.nextval.server.command.value.Texts;
import io.nextval.sql.model.SequenceOptions;
import io.nextval.wire.Ticket;
import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

import org.jspecify.annotations.Nullable;

/**
 * Changes the definition of a sequence, its position, or both, by PostgreSQL's rules.
 *
 * @param options what the statement specifies; merged into the definition when the entry is applied
 * @param restart whether the statement has RESTART
 * @param restartWith the value of RESTART WITH; null for the start value
 */
public record AlterSequenceCommand(
        Ticket ticket,
        String schema,
        String name,
        boolean ifExists,
        SequenceOptions options,
        boolean restart,
        @Nullable Long restartWith)
        implements Command.Ticketed, Command.OnSequence {

    public AlterSequenceCommand {
        Texts.checkSequence(schema, name);
        NumberingCodec.check(options.numbering());
        if (restartWith != null && !restart) {
            throw new CommandFormatException("a restart value without a restart");
        }
    }

    @Override
    public CommandTag tag() {
        return CommandTag.ALTER_SEQUENCE;
    }

    @Override
    public Feature feature() {
        if (options.summarizeAfterSeconds() != null) {
            return Feature.SUMMARIES;
        } else if (options.isProtected() != null) {
            return Feature.PROTECTION;
        } else if (options.loading() != null || options.numbering().isLater()) {
            return Feature.INVARIANTS;
        } else if (!options.numbering().isNone()) {
            return Feature.STAMPS;
        }
        return options.hasLaterOption() ? Feature.KEYS : Feature.BASE;
    }

    @Override
    public void writeBody(ByteWriter out) {
        writeTicket(out, ticket);
        writeName(out, schema, name);
        out.writeBoolean(ifExists);
        OptionsCodec.write(out, options);
        out.writeByte(!restart ? 0 : restartWith == null ? 1 : 2);
        if (restartWith != null) {
            out.writeSigned(restartWith);
        }
    }

    static AlterSequenceCommand read(ByteReader in) {
        Ticket ticket = readTicket(in);
        String schema = readSchema(in);
        String name = readSequence(in);
        boolean ifExists = in.readBoolean("if exists");
        SequenceOptions options = OptionsCodec.read(in);
        int restart = in.readByte("restart");
        in.require(restart <= 2, "restart is " + restart + ", not 0, 1 or 2,");
        Long restartWith = restart == 2 ? in.readSigned("restart value") : null;
        return new AlterSequenceCommand(
                ticket, schema, name, ifExists, options, restart != 0, restartWith);
    }
}
