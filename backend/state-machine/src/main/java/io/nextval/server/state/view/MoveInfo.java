package io.nextval.server.state.view;

import io.nextval.server.command.value.Task;

/**
 * A slot move that the catalog has decided. Immutable.
 *
 * @param id the number of its task
 * @param sequences how many sequences the slots had; 0 if the move was aborted before they were
 *     frozen
 * @param wallMillis when it was decided; 0 if that is unknown
 * @param refusal why it was aborted; empty if it was committed
 */
public record MoveInfo(
        long id, Task.MoveSlots move, long sequences, long wallMillis, String refusal) {
    public boolean committed() {
        return refusal.isEmpty();
    }
}
