package io.nextval.server.execution.statements;

import io.nextval.server.endpoint.binary.Replies;
import io.nextval.server.monitoring.instruments.Events;

/** Writes down what became of a request before its client is told. */
public interface OutcomeListener {
    /** The way back for the request's answer. */
    Replies on(Replies replies, Events events);
}
