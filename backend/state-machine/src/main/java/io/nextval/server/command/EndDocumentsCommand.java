package io.nextval.server.command;

import static io.nextval.server.command.CommandFields.readOptional;
import static io.nextval.server.command.CommandFields.readSchema;
import static io.nextval.server.command.CommandFields.readSequence;
import static io.nextval.server.command.CommandFields.readTicket;
import static io.nextval.server.command.CommandFields.writeName;
import static io.nextval.server.command.CommandFields.writeOptional;
import static io.nextval.server.command.CommandFields.writeTicket;

import io.nextval.server.command.value.CommandFormatException;
import io.nextval.server.command.value.CommandLimits;
import io.nextval.server.command.value.CounterChoice;
import io.nextval.server.command.value.Texts;
import io.nextval.sql.model.CodeReading;
import io.nextval.sql.model.Days;
import io.nextval.sql.model.Numbering;
import io.nextval.wire.Ticket;
import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/**
 * Settles or voids the numbers of documents, in any counters of one sequence. It never takes
 * today's date, which may select another counter than the draw did.
 *
 * @param reason why they are void; null to settle them
 */
public record EndDocumentsCommand(
        Ticket ticket,
        String schema,
        String name,
        By by,
        List<Document> documents,
        @Nullable String reason)
        implements Command.Ticketed, Command.OnSequence {
    /** What identifies the documents. The order is part of the format. */
    public enum By {
        KEY,
        CODE,
        NUMBER
    }

    /**
     * One document.
     *
     * @param text its idempotency key, its formatted number, or the digits of its number
     */
    public record Document(CounterChoice counter, String text) {}

    public EndDocumentsCommand {
        Texts.checkSequence(schema, name);
        documents = List.copyOf(documents);
        if (documents.isEmpty() || documents.size() > CommandLimits.ENDED_NUMBERS_MAX) {
            throw new CommandFormatException(
                    "a call names 1 to "
                            + CommandLimits.ENDED_NUMBERS_MAX
                            + " documents, not "
                            + documents.size());
        }
        int bytes = 0;
        for (Document document : documents) {
            String what = by == By.KEY ? "the key" : "the code";
            Texts.check(what, document.text(), CommandLimits.KEY_BYTES_MAX);
            bytes += Texts.bytes(document.text()) + Texts.bytes(document.counter().series());
            if (document.text().isEmpty()) {
                throw new CommandFormatException(what + " is empty");
            } else if (!document.counter().zone().isEmpty()
                    || (by == By.NUMBER
                            && CodeReading.nearest(Numbering.NONE, "", document.text(), Days.NONE)
                                    == null)) {
                throw new CommandFormatException(
                        "a document has a time zone, or a number that is not one");
            }
        }
        if (bytes > CommandLimits.DOCUMENTS_BYTES_MAX) {
            throw new CommandFormatException(
                    "the keys, codes and series of one call have more than "
                            + CommandLimits.DOCUMENTS_BYTES_MAX
                            + " bytes");
        } else if (reason != null) {
            Texts.check("reason", reason, CommandLimits.REASON_BYTES_MAX);
            if (reason.isEmpty()) {
                throw new CommandFormatException("the reason is empty");
            }
        }
    }

    @Override
    public CommandTag tag() {
        return CommandTag.END_DOCUMENTS;
    }

    /** Most transactions have one document, and many such commands may share a log entry. */
    @Override
    public boolean isLarge() {
        return documents.size() > 1;
    }

    @Override
    @SuppressWarnings("EnumOrdinal") // the enum's order is part of the format
    public void writeBody(ByteWriter out) {
        writeTicket(out, ticket);
        writeName(out, schema, name);
        out.writeByte(by.ordinal());
        out.writeUnsigned(documents.size());
        for (Document document : documents) {
            document.counter().write(out);
            out.writeText(document.text());
        }
        writeOptional(out, reason);
    }

    static EndDocumentsCommand read(ByteReader in) {
        return new EndDocumentsCommand(
                readTicket(in),
                readSchema(in),
                readSequence(in),
                By.values()[in.readByteUpTo(By.values().length - 1, "kind of documents")],
                readDocuments(in),
                readOptional(in, CommandLimits.REASON_BYTES_MAX, "reason"));
    }

    private static List<Document> readDocuments(ByteReader in) {
        List<Document> documents = new ArrayList<>();
        for (int left = in.readCount(CommandLimits.ENDED_NUMBERS_MAX, 1, "count of documents");
                left > 0;
                left--) {
            documents.add(
                    new Document(
                            CounterChoice.read(in),
                            in.readText(CommandLimits.KEY_BYTES_MAX, "document")));
        }
        return documents;
    }
}
