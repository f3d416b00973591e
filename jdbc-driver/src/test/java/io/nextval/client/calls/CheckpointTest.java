package io.nextval.client.calls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import static java.util.Objects.requireNonNull;

import io.nextval.client.ClientException;
import io.nextval.client.Deadline;
import io.nextval.client.blocks.Restores;
import io.nextval.client.sequences.SequenceHandle;
import io.nextval.client.settings.ClientSettings;
import io.nextval.numbering.Log;
import io.nextval.numbering.Scheduler;
import io.nextval.numbering.workers.Workers;
import io.nextval.wire.Next;
import io.nextval.wire.NextByName;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import javax.tools.ToolProvider;

/**
 * What the driver does when CRaC announces a checkpoint and a restore. Each scenario loads the
 * driver anew, beside a stand-in for the API {@code org.crac}.
 */
@Timeout(120)
class CheckpointTest {
    private static final long MINUTE = TimeUnit.MINUTES.toNanos(1);
    private static final Duration LIMIT = Duration.ofSeconds(30);

    @TempDir private static Path api;

    @BeforeAll
    static void compileTheApi() throws IOException {
        String[] arguments = {
            "-proc:none",
            "-d",
            api.toString(),
            source(
                    "Resource",
                    """
                    public interface Resource {
                        void beforeCheckpoint(Context context);
                        void afterRestore(Context context);
                    }"""),
            source(
                    "Context",
                    """
                    public class Context {
                        final java.util.List<Resource> all = new java.util.Vector<>();
                        public void register(Resource resource) { all.add(resource); }
                    }"""),
            source(
                    "Core",
                    """
                    public class Core {
                        static final Context ONE = new Context();
                        public static Context getGlobalContext() { return ONE; }
                        public static void checkpoint() { ONE.all.forEach(r -> r.beforeCheckpoint(ONE)); }
                        public static void restore() { ONE.all.forEach(r -> r.afterRestore(ONE)); }
                    }""")
        };
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments)).isZero();
    }

    @Test
    void closesItsSocketsAndReconnectsAfterTheRestore() throws Exception {
        run(IdleClient.class);
    }

    @Test
    void letsADrawInFlightEndBeforeItClosesTheSocket() throws Exception {
        run(BusyClient.class);
    }

    @Test
    @Tag("thorough")
    void endsAConnectionAttemptThatHangs() throws Exception {
        run(HangingAttempt.class);
    }

    @Test
    void suspendsTheNumberingUntilTheRestore() throws Exception {
        run(Numbering.class);
    }

    @Test
    void dropsCachedNumbersAtTheCheckpointAndAtTheRestore() throws Exception {
        run(CachedNumbers.class);
    }

    /** Draws from a strict sequence before and after the checkpoint. */
    public static final class IdleClient implements Callable<Boolean> {
        @Override
        public Boolean call() throws Exception {
            try (ScriptedCluster cluster = new ScriptedCluster(1)) {
                Client client = cluster.patientClient();
                SequenceHandle orders = orders(cluster, client);
                assertThat(orders.next(MINUTE)).isEqualTo(1);

                announce("checkpoint");
                await().until(() -> cluster.node(0).openConnections() == 0);
                announce("restore");

                assertThat(orders.next(MINUTE)).isEqualTo(2);
                client.close();
            }
            return true;
        }
    }

    /** The node answers a draw only after the checkpoint has begun to wait. */
    public static final class BusyClient implements Callable<Boolean> {
        @Override
        public Boolean call() throws Exception {
            try (ScriptedCluster cluster = new ScriptedCluster(1)) {
                Client client = cluster.patientClient();
                SequenceHandle orders = orders(cluster, client);
                Semaphore arrived = new Semaphore(0);
                Semaphore answer = new Semaphore(0);
                cluster.node(0)
                        .script(
                                request -> {
                                    if (request instanceof Next || request instanceof NextByName) {
                                        arrived.release();
                                        answer.acquireUninterruptibly();
                                    }
                                    return new ScriptedNode.Obey();
                                });
                FutureTask<Long> draw = new FutureTask<>(() -> orders.next(MINUTE));
                start(draw);
                arrived.acquire();

                FutureTask<Boolean> checkpoint = waitingCheckpoint();
                answer.release(2);

                assertThat(draw.get()).isEqualTo(1);
                assertThat(checkpoint.get()).isTrue();
                await().until(() -> cluster.node(0).openConnections() == 0);
                assertThat(arrived.availablePermits()).as("retries").isZero();
                client.close();
            }
            return true;
        }
    }

    /** Connects to a host that never answers. */
    public static final class HangingAttempt implements Callable<Boolean> {
        @Override
        public Boolean call() throws Exception {
            try (OddHost host = OddHost.blackHole()) {
                int never = ScriptedCluster.NEVER_MILLIS;
                Client client =
                        new Client(
                                new ClientSettings(
                                        List.of(host.endpoint()),
                                        null,
                                        "",
                                        "",
                                        never,
                                        never,
                                        true));
                start(
                        new FutureTask<>(
                                () -> {
                                    client.connect(System.nanoTime() + 10 * MINUTE);
                                    return true;
                                }));
                await().atMost(LIMIT).until(() -> host.accepted() == 1);

                announce("checkpoint");

                await().until(host::isLeft);
                client.close();
            }
            return true;
        }
    }

    /** A step of the numbering stands for its work with a connection to the database. */
    public static final class Numbering implements Callable<Boolean> {
        @Override
        public Boolean call() throws Exception {
            Semaphore mayEnd = new Semaphore(0);
            AtomicInteger begun = new AtomicInteger();
            try (Workers workers =
                    new Workers(
                            () -> {
                                throw new SQLException("the test has no cluster");
                            },
                            new Log("io.nextval.jdbc"))) {
                workers.task(
                                () -> {
                                    if (begun.incrementAndGet() > 1) {
                                        return Scheduler.NEVER;
                                    }
                                    mayEnd.acquireUninterruptibly();
                                    return 0;
                                })
                        .runWithin(0);
                await().atMost(LIMIT).until(() -> begun.get() == 1);

                FutureTask<Boolean> checkpoint = waitingCheckpoint();
                mayEnd.release();
                assertThat(checkpoint.get()).isTrue();
                await().during(Duration.ofMillis(300)).until(() -> begun.get() == 1);

                announce("restore");
                await().atMost(LIMIT).until(() -> begun.get() == 2);
            }
            return true;
        }
    }

    /** Cached numbers are valid only while the count of restores stays the same. */
    public static final class CachedNumbers implements Callable<Boolean> {
        @Override
        public Boolean call() throws Exception {
            for (String event : List.of("checkpoint", "restore")) {
                long before = Restores.OF_THE_JVM.count();
                announce(event);
                assertThat(Restores.OF_THE_JVM.count()).isGreaterThan(before);
            }
            return true;
        }
    }

    private static SequenceHandle orders(ScriptedCluster cluster, Client client)
            throws ClientException {
        cluster.create("orders", Long.MAX_VALUE);
        client.connect(System.nanoTime() + MINUTE);
        return client.compile(
                        "public", "select nextval('orders')", List.of(), Deadline.after(MINUTE))
                .sequences()
                .get(0);
    }

    /** Announces a checkpoint on another thread, and returns when that waits for the driver. */
    private static FutureTask<Boolean> waitingCheckpoint() {
        FutureTask<Boolean> checkpoint =
                new FutureTask<>(
                        () -> {
                            announce("checkpoint");
                            return true;
                        });
        Thread thread = start(checkpoint);
        await().atMost(LIMIT)
                .until(
                        () ->
                                checkpoint.isDone()
                                        || thread.getState() == Thread.State.TIMED_WAITING);
        assertThat(checkpoint.isDone()).as("the checkpoint has not waited").isFalse();
        return checkpoint;
    }

    private static Thread start(Runnable task) {
        Thread thread = new Thread(task, "application");
        thread.setDaemon(true);
        thread.start();
        return thread;
    }

    private static void announce(String event) throws ReflectiveOperationException {
        Object unused = Class.forName("org.crac.Core").getMethod(event).invoke(null);
    }

    private static String source(String name, String body) throws IOException {
        return Files.writeString(api.resolve(name + ".java"), "package org.crac;\n" + body)
                .toString();
    }

    /** The loader stays open, because the driver's threads outlive the scenario by a moment. */
    private static void run(Class<? extends Callable<Boolean>> scenario) throws Exception {
        List<URL> path = new ArrayList<>(List.of(api.toUri().toURL()));
        for (String entry :
                requireNonNull(System.getProperty("java.class.path"))
                        .split(File.pathSeparator, -1)) {
            path.add(new File(entry).toURI().toURL());
        }
        ClassLoader loader =
                new URLClassLoader(path.toArray(new URL[0]), ClassLoader.getPlatformClassLoader());
        Object loaded = loader.loadClass(scenario.getName()).getConstructor().newInstance();
        assertThat(((Callable<?>) loaded).call()).isEqualTo(true);
    }
}
