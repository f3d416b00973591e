package io.nextval.server.consensus.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.server.command.AdoptSlotsCommand;
import io.nextval.server.command.Batch;
import io.nextval.server.command.BatchCodec;
import io.nextval.server.command.Command;
import io.nextval.server.command.CreateStepCommand;
import io.nextval.server.command.NextByNameCommand;
import io.nextval.server.command.value.NewSequence;
import io.nextval.server.command.value.Target;
import io.nextval.server.config.StartupException;
import io.nextval.server.consensus.peers.PeerVersions;
import io.nextval.server.consensus.storage.SnapshotFiles;
import io.nextval.server.security.tls.ServerTls;
import io.nextval.server.state.GroupState;
import io.nextval.server.state.TestDefinitions;
import io.nextval.sql.model.DataType;
import io.nextval.sql.model.SequenceDefinition;
import io.nextval.wire.Ticket;

import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys.Log.CorruptionPolicy;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.SizeInBytes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

@Timeout(60)
class GroupStateMachineTest {
    private static final int GROUP = 1;
    private static final SequenceDefinition PLAIN =
            TestDefinitions.of(DataType.BIGINT, 1, 1, 1, Long.MAX_VALUE, false, 1, true);
    private static final TermIndex INSTALLED = TermIndex.valueOf(2, 90_000);

    @TempDir Path directory;

    /** Ratis purges its log up to what it is told, and ends the group if that goes back. */
    @Test
    void reportsTheInstalledSnapshotThoughAnOlderOneIsSavedLater() throws Exception {
        List<StartupException> fatal = new CopyOnWriteArrayList<>();
        CountDownLatch saverIsFree = new CountDownLatch(1);
        ExecutorService saver = Executors.newSingleThreadExecutor();
        RaftGroupId id = RaftGroupId.randomId();
        try (GroupReplica replica =
                        new GroupReplica(
                                GROUP, id, List::of, new PeerVersions(List.of()), ServerTls.OFF);
                RaftStorage storage = storage();
                GroupStateMachine machine =
                        new GroupStateMachine(GROUP, replica, saver, fatal::add)) {
            machine.initialize(noServer(), id, storage);
            saver.execute(() -> awaitQuietly(saverIsFree));
            apply(machine, 1_000);
            machine.takeSnapshot();
            assertThat(machine.saving()).isTrue();

            machine.pause();
            SnapshotFiles received = new SnapshotFiles();
            received.init(storage);
            received.write(GroupState.empty(GROUP).beginSnapshot(), INSTALLED);
            machine.reinitialize();
            saverIsFree.countDown();
            await("the older one is saved")
                    .atMost(Duration.ofSeconds(20))
                    .until(() -> !machine.saving());

            assertThat(machine.takeSnapshot()).isEqualTo(INSTALLED.getIndex());
        } finally {
            saverIsFree.countDown();
            saver.shutdown();
        }
        assertThat(fatal).isEmpty();
    }

    /** Ratis does not ask, and a node that starts again applies all that was not saved. */
    @Test
    void savesTheStateUnaskedAfterTenThousandEntries() throws Exception {
        long saved =
                savedAfter(
                        machine -> {
                            apply(machine, 9_000);
                            assertThat(machine.saving()).isFalse();
                            apply(machine, 10_000);
                        });

        assertThat(saved).isEqualTo(10_000);
    }

    /** They may all be in a few entries, and making them again takes as long. */
    @Test
    void savesTheStateUnaskedAfterTenThousandNewSequences() throws Exception {
        long saved =
                savedAfter(
                        machine -> {
                            apply(machine, 1, new AdoptSlotsCommand(0, 4095));
                            for (int task = 1; task <= 10; task++) {
                                assertThat(machine.saving()).isFalse();
                                CreateStepCommand step = thousandSequences(task);
                                apply(machine, task + 1, step, step.finished());
                            }
                        });

        assertThat(saved).isEqualTo(11);
    }

    /** Such are the catalog's, when sequences are created in batches: it gets none of them. */
    @Test
    void savesTheStateUnaskedAfterTwoMegabytesOfEntriesThatLeaveNothingInIt() throws Exception {
        Command[] draws = new Command[1_000];
        Arrays.fill(draws, new NextByNameCommand(new Ticket(1, 1, 1), "public", "s", 1, true));
        int entries = 2_000_000 / BatchCodec.encode(new Batch(1, List.of(draws))).length;

        long saved =
                savedAfter(
                        machine -> {
                            for (int index = 1; index <= entries + 1; index++) {
                                apply(machine, index, draws);
                            }
                        });

        assertThat(saved).isBetween(entries * 9L / 10, entries + 1L);
    }

    /** The first snapshot is slow, and must not delay the next ones for longer than it takes. */
    @Test
    @Tag("thorough")
    void aBulkLoadLeavesLessThanTwoMegabytesToReplay() throws Exception {
        Command[] draws = new Command[1_000];
        Arrays.fill(draws, new NextByNameCommand(new Ticket(1, 1, 1), "public", "s", 1, true));
        int share = 2_000_000 / BatchCodec.encode(new Batch(1, List.of(draws))).length + 1;
        CountDownLatch saverIsFree = new CountDownLatch(1);
        ExecutorService saver = Executors.newSingleThreadExecutor();
        RaftGroupId id = RaftGroupId.randomId();
        try (GroupReplica replica =
                        new GroupReplica(
                                GROUP, id, List::of, new PeerVersions(List.of()), ServerTls.OFF);
                RaftStorage storage = storage();
                GroupStateMachine machine =
                        new GroupStateMachine(GROUP, replica, saver, failure -> {})) {
            machine.initialize(noServer(), id, storage);
            saver.execute(() -> awaitQuietly(saverIsFree));
            for (int index = 1; index < 3 * share; index++) {
                apply(machine, index, draws);
            }
            saverIsFree.countDown();
            saver.submit(() -> {}).get();
            machine.saveIfDue(); // as the timer does, if the load ends here
            saver.submit(() -> {}).get();
            assertThat(machine.getLatestSnapshot().getIndex()).isEqualTo(3L * share - 1);

            for (int index = 3 * share; index <= 6 * share; index++) {
                apply(machine, index, draws);
                saver.submit(() -> {}).get();
                assertThat(index - machine.getLatestSnapshot().getIndex()).isLessThan(share);
            }
        } finally {
            saverIsFree.countDown();
            saver.shutdown();
        }
    }

    /** The size of the snapshot is also known after a restart. */
    @Test
    void aPeriodicSnapshotWaitsUntilTheLogIsAShareOfTheLastOne() throws Exception {
        CreateStepCommand step = thousandSequences(1);
        long first =
                savedAfter(
                        machine -> {
                            apply(machine, 1, new AdoptSlotsCommand(0, 4095));
                            apply(machine, 2, step, step.finished());
                            askPeriodically(machine);
                        });
        assertThat(first).isEqualTo(2);

        long second =
                savedAfter(
                        RaftStorage.StartupOption.RECOVER,
                        machine -> {
                            apply(machine, 3);
                            askPeriodically(machine);
                            assertThat(machine.saving()).isFalse();
                            assertThat(machine.unreportedEntries()).isZero();
                            apply(machine, 100);
                            askPeriodically(machine);
                        });
        assertThat(second).isEqualTo(100);
    }

    private static void askPeriodically(GroupStateMachine machine) {
        machine.requestSnapshot(SnapshotRequest.IF_DUE);
        machine.takeSnapshot();
    }

    private static CreateStepCommand thousandSequences(int task) {
        List<NewSequence> sequences = new ArrayList<>();
        for (int i = 0; i < 1_000; i++) {
            sequences.add(new NewSequence(new Target("public", "s" + task + "_" + i), 0, PLAIN));
        }
        return new CreateStepCommand(task, false, 0, sequences);
    }

    /** The last entry in the snapshot that a new group saves when it is given this log. */
    private long savedAfter(Consumer<GroupStateMachine> log) throws Exception {
        return savedAfter(RaftStorage.StartupOption.FORMAT, log);
    }

    private long savedAfter(RaftStorage.StartupOption start, Consumer<GroupStateMachine> log)
            throws Exception {
        ExecutorService saver = Executors.newSingleThreadExecutor();
        RaftGroupId id = RaftGroupId.randomId();
        try (GroupReplica replica =
                        new GroupReplica(
                                GROUP, id, List::of, new PeerVersions(List.of()), ServerTls.OFF);
                RaftStorage storage = storage(start);
                GroupStateMachine machine =
                        new GroupStateMachine(GROUP, replica, saver, failure -> {})) {
            machine.initialize(noServer(), id, storage);
            log.accept(machine);
            await("it is saved")
                    .atMost(Duration.ofSeconds(20))
                    .until(() -> machine.getLatestSnapshot() != null && !machine.saving());
            return machine.getLatestSnapshot().getIndex();
        } finally {
            saver.shutdown();
        }
    }

    /** A long log asks for a snapshot with each entry, and a full disk has no space for any. */
    @Test
    void doesNotTryAgainWithTheNextEntryAfterASnapshotFailed() throws Exception {
        ThreadPoolExecutor saver =
                new ThreadPoolExecutor(1, 1, 1, TimeUnit.SECONDS, new LinkedBlockingQueue<>());
        RaftGroupId id = RaftGroupId.randomId();
        try (GroupReplica replica =
                        new GroupReplica(
                                GROUP, id, List::of, new PeerVersions(List.of()), ServerTls.OFF);
                RaftStorage storage = storage();
                GroupStateMachine machine =
                        new GroupStateMachine(GROUP, replica, saver, failure -> {})) {
            machine.initialize(noServer(), id, storage);
            Files.delete(storage.getStorageDir().getStateMachineDir().toPath());
            apply(machine, 1_000);
            machine.takeSnapshot();
            await("it failed").atMost(Duration.ofSeconds(20)).until(() -> !machine.saving());

            apply(machine, 1_001);
            machine.takeSnapshot();

            assertThat(saver.getTaskCount()).isEqualTo(1);
        } finally {
            saver.shutdown();
        }
    }

    private static void apply(GroupStateMachine machine, long index, Command... commands) {
        byte[] batch = BatchCodec.encode(new Batch(1, List.of(commands)));
        LogEntryProto entry =
                LogEntryProto.newBuilder()
                        .setTerm(1)
                        .setIndex(index)
                        .setStateMachineLogEntry(
                                StateMachineLogEntryProto.newBuilder()
                                        .setLogData(ByteString.copyFrom(batch)))
                        .build();
        machine.applyTransaction(
                        TransactionContext.newBuilder()
                                .setStateMachine(machine)
                                .setLogEntry(entry)
                                .build())
                .join();
    }

    private static void awaitQuietly(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private RaftStorage storage() throws Exception {
        return storage(RaftStorage.StartupOption.FORMAT);
    }

    private RaftStorage storage(RaftStorage.StartupOption start) throws Exception {
        RaftStorage storage =
                RaftStorage.newBuilder()
                        .setDirectory(directory.resolve("group").toFile())
                        .setOption(start)
                        .setStorageFreeSpaceMin(SizeInBytes.valueOf(0))
                        .setLogCorruptionPolicy(CorruptionPolicy.EXCEPTION)
                        .build();
        storage.initialize();
        return storage;
    }

    private static RaftServer noServer() {
        return (RaftServer)
                Proxy.newProxyInstance(
                        RaftServer.class.getClassLoader(),
                        new Class<?>[] {RaftServer.class},
                        (proxy, method, arguments) -> {
                            if (method.getName().equals("getId")) {
                                return RaftPeerId.valueOf("n1");
                            }
                            throw new UnsupportedOperationException(method.getName());
                        });
    }
}
