package io.nextval.server.consensus.raft;

import static io.nextval.server.consensus.raft.ScriptedGroup.until;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.Objects.requireNonNull;

import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.nextval.server.command.AdoptSlotsCommand;
import io.nextval.server.command.ClusterVersion;
import io.nextval.server.command.Command;
import io.nextval.server.command.RememberDropsCommand;
import io.nextval.server.command.SetClusterVersionCommand;
import io.nextval.server.consensus.proposal.InternalProposal;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.Requests;
import io.nextval.server.state.TestDefinitions;
import io.nextval.server.state.value.Answer;
import io.nextval.server.state.value.SequenceName;
import io.nextval.server.state.value.Slots;
import io.nextval.server.state.view.Caller;
import io.nextval.server.state.view.SequenceInfo;
import io.nextval.server.threads.EventLoops;
import io.nextval.sql.model.DataType;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Draws from one ordered sequence of a {@link ScriptedGroup}, on a client port's event loop. */
final class OrderedCaller implements AutoCloseable {
    private final EventLoopGroup port = EventLoops.ofPort("client-port", 1);
    private final ScriptedGroup group;
    private final long sequenceId;
    private long calls;

    /** Creates the sequence. */
    OrderedCaller(ScriptedGroup group) {
        this.group = group;
        var definition =
                TestDefinitions.of(DataType.BIGINT, 1, 1, 1, Requests.MAX, false, 1_000, true);
        for (Command command :
                List.of(
                        new AdoptSlotsCommand(0, Slots.COUNT - 1),
                        new RememberDropsCommand(),
                        new SetClusterVersionCommand(ClusterVersion.V0_10),
                        Requests.register(1),
                        Requests.createSequence(Requests.call(++calls), "s", definition))) {
            group.replica("n1").submit(command).join();
        }
        sequenceId = group.replica("n1").lastKnown(OrderedCaller::info).id();
    }

    private static SequenceInfo info(GroupState state) {
        return requireNonNull(state.sequenceInfo("public", "s"));
    }

    EventLoop loop() {
        return port.next();
    }

    /** Draws 1 and 2 through n1's log and 3 from its memory, which leaves 4 to 34 in its block. */
    void openBlock() {
        assertThat(List.of(next("n1"), next("n1"), nextFromMemory("n1")))
                .containsExactly(1L, 2L, 3L);
    }

    /** Draws with a request id, from memory or through the log. */
    CompletableFuture<Answer> draw(String node) {
        GroupReplica replica = group.replica(node);
        InternalProposal draw = new InternalProposal(replica.group(), nextCommand());
        loop().execute(() -> replica.draw(draw));
        return draw.answer();
    }

    long next(String node) {
        return number(draw(node));
    }

    /** Needs no event loop. */
    long nextFromLog(String node) {
        return number(group.replica(node).submit(nextCommand()));
    }

    private Command nextCommand() {
        return Requests.next(Requests.call(++calls), "s", 1);
    }

    private static long number(CompletableFuture<Answer> draw) {
        until("the draw is answered", draw::isDone);
        return ((Answer.Granted) draw.join()).first();
    }

    /** Asks a node's memory alone; the result is empty if that issues nothing. The loop only. */
    CompletableFuture<Optional<Long>> askMemory(String node) {
        CompletableFuture<Optional<Long>> number = new CompletableFuture<>();
        boolean asked =
                group.replica(node)
                        .memoryDraws()
                        .tryDraw(
                                sequenceId,
                                1,
                                Caller.ANYBODY,
                                () -> true,
                                values ->
                                        number.complete(
                                                Optional.ofNullable(values)
                                                        .map(Answer.Granted::first)));
        return asked ? number : CompletableFuture.completedFuture(Optional.empty());
    }

    /** Asks up to this many times, because a check on a busy machine may fail by its timer. */
    Optional<Long> fromMemory(String node, int attempts) {
        Optional<Long> number = Optional.empty();
        for (int i = 0; i < attempts && number.isEmpty(); i++) {
            number =
                    CompletableFuture.completedFuture(node)
                            .thenComposeAsync(this::askMemory, loop())
                            .join();
        }
        return number;
    }

    long nextFromMemory(String node) {
        until(node + " has a block", () -> group.replica(node).memoryDraws().has(sequenceId, 1));
        return fromMemory(node, 100).orElseThrow();
    }

    /** Reads the sequence's position linearizably. */
    long lastValue(String node) {
        return group.replica(node)
                .read(List.of(new SequenceName("public", "s")), OrderedCaller::info)
                .join()
                .lastValue();
    }

    /** The position in a node's replica; reading it returns no block. */
    long lastKnownValue(String node) {
        return group.replica(node).lastKnown(OrderedCaller::info).lastValue();
    }

    @Override
    public void close() {
        port.shutdownGracefully(0, 1, TimeUnit.SECONDS).syncUninterruptibly();
    }
}
