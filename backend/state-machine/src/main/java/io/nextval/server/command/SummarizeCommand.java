package io.nextval.server.command;

import io.nextval.server.command.value.CommandFormatException;
import io.nextval.server.command.value.CommandLimits;
import io.nextval.server.command.value.CounterChoice;
import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

import java.util.ArrayList;
import java.util.List;

/**
 * Summarizes the old settled accounts on some pages of a sequence. The leader only suggests where
 * to look: each replica decides which accounts are old enough, so a late or repeated command is
 * harmless.
 *
 * @param asOfMillis the wall-clock time on which the nodes agreed when the leader chose the pages
 */
public record SummarizeCommand(long sequenceId, long asOfMillis, List<Page> pages)
        implements Command {
    /** The limit on the pages of one command. */
    public static final int PAGES_MAX = 64;

    /** The page of a counter's accounts that has this number. */
    public record Page(CounterChoice counter, long number) {}

    public SummarizeCommand {
        pages = List.copyOf(pages);
        if (pages.size() > PAGES_MAX || !CommandLimits.isWallTime(asOfMillis)) {
            throw new CommandFormatException(
                    "a summary of too many pages, or at an impossible time");
        }
    }

    @Override
    public CommandTag tag() {
        return CommandTag.SUMMARIZE;
    }

    @Override
    public void writeBody(ByteWriter out) {
        out.writeSigned(sequenceId);
        out.writeSigned(asOfMillis);
        out.writeUnsigned(pages.size());
        for (Page page : pages) {
            page.counter().write(out);
            out.writeSigned(page.number());
        }
    }

    static SummarizeCommand read(ByteReader in) {
        long sequenceId = in.readSigned("sequence id");
        long asOfMillis = in.readSigned("time");
        List<Page> pages = new ArrayList<>();
        for (int left = in.readCount(PAGES_MAX, 4, "page count"); left > 0; left--) {
            pages.add(new Page(CounterChoice.read(in), in.readSigned("number")));
        }
        return new SummarizeCommand(sequenceId, asOfMillis, pages);
    }
}
