package io.nextval.server.execution.statements.reply;

import io.nextval.server.endpoint.binary.Replies;
import io.nextval.server.instruments.Events;

/** Observes the outcome of a request before the client is answered. */
public interface OutcomeListener {
    /** Wraps the replies, so that this listener sees the answer first. */
    Replies on(Replies replies, Events events);
}
