package io.nextval.client.calls;

import io.nextval.client.ClientException;
import io.nextval.wire.Result;

/** The outcome of one of several pipelined {@link KeyCall}s. */
public sealed interface KeyOutcome {
    /** The key has its number, which is in the result's row. */
    record Answered(Result result) implements KeyOutcome {}

    /** The call failed, or its outcome is unknown. */
    record Failed(ClientException error) implements KeyOutcome {}
}
