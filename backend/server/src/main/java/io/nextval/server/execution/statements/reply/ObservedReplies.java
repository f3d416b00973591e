package io.nextval.server.execution.statements.reply;

import io.nextval.server.endpoint.binary.ClientInfo;
import io.nextval.server.endpoint.binary.Replies;
import io.nextval.server.instruments.EntryTimes;
import io.nextval.wire.Frame;

import java.util.function.UnaryOperator;

/** Passes each reply through a function before it is sent. */
public record ObservedReplies(Replies replies, UnaryOperator<Frame> look) implements Replies {
    @Override
    public void reply(int requestId, Frame frame) {
        replies.reply(requestId, look.apply(frame));
    }

    @Override
    public void inEntry(EntryTimes entry) {
        replies.inEntry(entry);
    }

    @Override
    public void countAsDraw() {
        replies.countAsDraw();
    }

    @Override
    public ClientInfo client() {
        return replies.client();
    }
}
