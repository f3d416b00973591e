package io.nextval.server.command;

import io.nextval.wire.Ticket;
import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

/**
 * A command that only nodes with snapshot version 9 can read. Each is one record that has its own
 * tag and body; the leader proposes it once all nodes are known to read it.
 */
public sealed interface LaterCommand extends Command.Later
        permits RestoreAccounts, Advance, SetMonitor, SetQuota {
    /** The first byte of the command in a log entry, from {@link CommandTag}. */
    int tag();

    /** Writes what follows the ticket. */
    void writeBody(ByteWriter out);

    /** Reads the body of the command with this tag. */
    static LaterCommand read(int tag, Ticket ticket, ByteReader in) {
        return switch (tag) {
            case CommandTag.ADVANCE -> Advance.read(ticket, in);
            case CommandTag.ADD_ACCOUNTS -> RestoreAccounts.read(ticket, in);
            case CommandTag.SET_QUOTA -> SetQuota.read(ticket, in);
            case CommandTag.SET_MONITOR -> SetMonitor.read(ticket, in);
            default -> throw in.fail("unknown command tag " + tag);
        };
    }
}
