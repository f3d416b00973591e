package io.nextval.server.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.command.Command;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.value.Slots;
import io.nextval.wire.SlotRun;
import io.nextval.wire.Ticket;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.function.Function;

/** A driver in a {@link TransferWorld}: it retries a call until it hears a definite answer. */
final class TransferClient {
    /** One call, whose command may be sent under several request ids. */
    private static final class Call {
        final String name;
        final Function<Ticket, Command> command;
        @Nullable Answer executed;

        Call(String name, Function<Ticket, Command> command) {
            this.name = name;
            this.command = command;
        }
    }

    /** One request id of a call. */
    private static final class Request {
        final Call call;
        final int group;
        final Command command;
        boolean executed;

        Request(Call call, int group, Command command) {
            this.call = call;
            this.group = group;
            this.command = command;
        }
    }

    private final TransferWorld world;
    private List<SlotRun> slots;
    private @Nullable Call call;
    private @Nullable Request request;
    int redirects;
    int answers;

    TransferClient(TransferWorld world) {
        this.world = world;
        this.slots = world.slots();
    }

    boolean idle() {
        return call == null;
    }

    void start(String name, Function<Ticket, Command> command) {
        call = new Call(name, command);
    }

    /** Sends the current call once more, over a network that loses and delays. */
    void attempt() {
        if (call == null) {
            return;
        } else if (request == null) {
            int group = Slots.owner(slots, Slots.of("public", call.name));
            request = new Request(call, group, call.command.apply(world.ticket(group)));
        }
        Request sent = request;
        int fate = world.random.nextInt(4);
        if (fate == 0) {
            world.delayed.add(() -> deliver(sent));
            return;
        }
        Answer answer = deliver(sent);
        if (fate == 1 || answer instanceof Answer.Busy) {
            return;
        }
        request = null;
        if (answer instanceof Answer.Moved) {
            redirects++;
            slots = world.slots();
        } else {
            answers++;
            call = null;
        }
    }

    private Answer deliver(Request sent) {
        Answer answer = world.apply(sent.group, sent.command);
        boolean ticketed = sent.command instanceof Command.Ticketed;
        if (answer instanceof Answer.Busy || answer instanceof Answer.Moved) {
            assertThat(ticketed && sent.executed)
                    .as("a retry of an executed request got %s", answer)
                    .isFalse();
        } else if (answer instanceof Answer.Rejected settled
                && settled.sqlState().equals("NV003")) {
            return answer;
        } else if (ticketed && sent.executed) {
            assertThat(answer).isEqualTo(sent.call.executed);
        } else {
            assertThat(ticketed ? sent.call.executed : null)
                    .as("an earlier execution of %s", sent.command)
                    .isNull();
            TransferWorld.assertAgrees(
                    answer, world.onReference(sent.call.command.apply(world.referenceTicket())));
            sent.executed = true;
            sent.call.executed = answer;
        }
        return answer;
    }
}
