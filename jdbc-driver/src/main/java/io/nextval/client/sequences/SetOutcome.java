package io.nextval.client.sequences;

import io.nextval.wire.Notice;

import java.util.List;

/**
 * The response to {@code setval}.
 *
 * @param sequenceId {@link SequenceIdentity#UNKNOWN} if the response does not contain it
 */
public record SetOutcome(long sequenceId, List<Notice> warnings) {}
