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
import io.nextval.server.command.value.Texts;
import io.nextval.wire.Ticket;
import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.List;

/**
 * Settles or voids numbers of a sequence that keeps accounts.
 *
 * @param reason why they are void; null to settle them
 */
public record EndNumbersCommand(
        Ticket ticket, String schema, String name, List<Long> numbers, @Nullable String reason)
        implements Command.Ticketed, Command.OnSequence {

    public EndNumbersCommand {
        Texts.checkSequence(schema, name);
        numbers = List.copyOf(numbers);
        if (numbers.isEmpty() || numbers.size() > CommandLimits.ENDED_NUMBERS_MAX) {
            throw new CommandFormatException(
                    numbers.size()
                            + " numbers to settle are not within 1…"
                            + CommandLimits.ENDED_NUMBERS_MAX);
        }
        if (reason != null) {
            Texts.check("reason", reason, CommandLimits.REASON_BYTES_MAX);
            if (reason.isEmpty()) {
                throw new CommandFormatException("the reason is empty");
            }
        }
    }

    @Override
    public CommandTag tag() {
        return CommandTag.END_NUMBERS;
    }

    @Override
    public void writeBody(ByteWriter out) {
        writeTicket(out, ticket);
        writeName(out, schema, name);
        out.writeUnsigned(numbers.size());
        numbers.forEach(out::writeSigned);
        writeOptional(out, reason);
    }

    static EndNumbersCommand read(ByteReader in) {
        return new EndNumbersCommand(
                readTicket(in),
                readSchema(in),
                readSequence(in),
                readNumbers(in),
                readOptional(in, CommandLimits.REASON_BYTES_MAX, "reason"));
    }

    private static List<Long> readNumbers(ByteReader in) {
        Long[] numbers =
                new Long[in.readCount(CommandLimits.ENDED_NUMBERS_MAX, 1, "count of numbers")];
        for (int i = 0; i < numbers.length; i++) {
            numbers[i] = in.readSigned("number");
        }
        return Arrays.asList(numbers);
    }
}
