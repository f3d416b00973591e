package io.nextval.client.writes;

import io.nextval.wire.Execute;
import io.nextval.wire.Failure;
import io.nextval.wire.Frame;
import io.nextval.wire.Ticket;

import org.jspecify.annotations.Nullable;

import java.util.List;

/** A command that is sent as SQL text to the leader of the group that owns its slot. */
public record CommandRequest(
        int slot, String schema, String sql, List<@Nullable Object> parameters, String timeZone)
        implements WriteRequest {
    public CommandRequest(int slot, Execute text) {
        this(slot, text.schema(), text.sql(), text.parameters(), text.timeZone());
    }

    @Override
    public Frame frame(int group, Ticket ticket) {
        return new Execute(group, ticket, schema, sql, parameters, timeZone);
    }

    @Override
    public boolean shouldRetryAfter(Failure failure) {
        return false;
    }
}
