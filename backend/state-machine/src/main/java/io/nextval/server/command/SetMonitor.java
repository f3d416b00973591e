package io.nextval.server.command;

import io.nextval.wire.Ticket;
import io.nextval.wire.codec.ByteReader;
import io.nextval.wire.codec.ByteWriter;

import java.util.ArrayList;
import java.util.List;

/** Makes users members of pg_monitor, or ends that; for the catalog. */
public record SetMonitor(Ticket ticket, List<String> names, boolean member)
        implements LaterCommand {
    public SetMonitor {
        names = List.copyOf(names);
        Task.checkNames("user name", names);
    }

    @Override
    public int tag() {
        return CommandTag.SET_MONITOR;
    }

    @Override
    public void writeBody(ByteWriter out) {
        out.writeUnsigned(names.size());
        names.forEach(out::writeText);
        out.writeBoolean(member);
    }

    static SetMonitor read(Ticket ticket, ByteReader in) {
        List<String> names = new ArrayList<>();
        for (int left = in.readCount(CommandLimits.TASK_NAMES_MAX, 1, "user count");
                left > 0;
                left--) {
            names.add(in.readText(CommandLimits.NAME_BYTES_MAX, "user name"));
        }
        return new SetMonitor(ticket, names, in.readBoolean("member"));
    }
}
