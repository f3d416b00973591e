package io.nextval.server.endpoint.binary;

import io.nextval.wire.Frame;

/** A request that must be answered exactly once. */
public record Request(Frame frame, int id, Replies replies) {}
