package io.nextval.server.soak.schedules;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.AppenderBase;

import io.nextval.server.consensus.transport.RaftTiming;
import io.nextval.server.soak.schedules.ScheduleRun.Outcome;
import io.nextval.testkit.FreePorts;
import io.nextval.testkit.Seed;
import io.nextval.testkit.history.Report;

import org.apache.ratis.util.FileUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Searches for a schedule of message-triggered faults that breaks Raft's invariants, the clients'
 * history, or recovery. It needs a JVM of its own, because it shortens the timeouts of all nodes in
 * it. {@code docs/internals/harnesses.md} lists the settings.
 */
class ScheduleSoak {
    private static final int SPEEDUP = 5;

    /** A schedule with fewer faults is judged, but not counted. */
    private static final int POINTS_MIN = 2;

    private final long firstSeed = Seed.next("schedules");
    private final int wanted = Integer.getInteger("schedules.count", 1_000);
    private final long limitNanos =
            TimeUnit.SECONDS.toNanos(Long.getLong("schedules.seconds", 86_400));
    private final long beginNanos = System.nanoTime();
    private final AtomicLong nextSeed = new AtomicLong(firstSeed);

    /** Guarded by this. */
    private final List<Outcome> outcomes = new ArrayList<>();

    private final List<String> failedAppenders = new CopyOnWriteArrayList<>();

    @TempDir Path directory;

    /** Every wait of a schedule has its own limit; the run's length is the user's choice. */
    @Test
    void noScheduleBreaksRaft() throws Exception {
        System.setProperty("nextval.raft.speedup", Integer.toString(SPEEDUP));
        System.setProperty("nextval.raft.logPreserve", "0");
        assertThat(RaftTiming.millis(SPEEDUP))
                .as("the timeouts; this test needs a JVM of its own")
                .isOne();
        // Each schedule has its own trace, which the logs of concurrent nodes would drown out.
        ((Logger) LoggerFactory.getLogger("io.nextval"))
                .setLevel(Level.toLevel(System.getProperty("nextval.log.level"), Level.ERROR));
        watchAppenders();

        int parallel =
                Math.min(
                        wanted,
                        Integer.getInteger(
                                "schedules.parallel",
                                4 * Runtime.getRuntime().availableProcessors()));
        ExecutorService threads = Executors.newFixedThreadPool(parallel);
        Callable<Boolean> search = this::search;
        for (Future<Boolean> done : threads.invokeAll(Collections.nCopies(parallel, search))) {
            done.get();
        }
        threads.shutdown();

        System.out.println(summary());
        assertThat(broken())
                .withFailMessage(
                        () ->
                                "a violation after "
                                        + outcomes.size()
                                        + " schedules: "
                                        + broken().get(0).report().violations().get(0).text())
                .isEmpty();
        assertThat(failedAppenders).as("failures of appenders").isEmpty();
        assertThat(counted())
                .as("schedules in which the faults fired")
                .isGreaterThan(outcomes.size() / 2);
        assertThat(outcomes).allMatch(outcome -> outcome.checkedCommits() > 0);
        assertThat(outcomes)
                .as("schedules with values from a block")
                .anyMatch(outcome -> outcome.checkedConfirmations() > 0);
    }

    /**
     * Collects the warnings about an appender that has thrown, be it Ratis' or the appender's own.
     */
    private void watchAppenders() {
        AppenderBase<ILoggingEvent> watch =
                new AppenderBase<>() {
                    @Override
                    protected void append(ILoggingEvent event) {
                        if (event.getThrowableProxy() != null) {
                            failedAppenders.add(
                                    event.getFormattedMessage()
                                            + ": "
                                            + ThrowableProxyUtil.asString(
                                                    event.getThrowableProxy()));
                        }
                    }
                };
        watch.start();
        for (String name :
                List.of(
                        "org.apache.ratis.server.leader.LogAppenderDaemon",
                        "io.nextval.server.consensus.replication.PipelinedAppender")) {
            Logger logger = (Logger) LoggerFactory.getLogger(name);
            logger.setLevel(Level.WARN);
            logger.setAdditive(false);
            logger.addAppender(watch);
        }
    }

    private boolean search() throws IOException {
        List<Integer> ports = FreePorts.next(ScheduleRun.NODES_MAX);
        while (continues()) {
            long seed = nextSeed.getAndIncrement();
            Path data = Files.createDirectory(directory.resolve("seed-" + seed));
            add(ScheduleRun.run(Plan.of(seed), data, ports));
            FileUtils.deleteFully(data);
        }
        return true;
    }

    private synchronized boolean continues() {
        return broken().isEmpty()
                && failedAppenders.isEmpty()
                && counted() < wanted
                && System.nanoTime() - beginNanos < limitNanos;
    }

    private synchronized void add(Outcome outcome) {
        outcomes.add(outcome);
        if (outcome.report().verdict() != Report.Verdict.HELD) {
            System.out.println("schedule " + outcomes.size() + ", " + outcome);
            // Its successors run beside it, because a violation may need their load.
            System.out.println(
                    "repeat with -Dnextval.seed="
                            + outcome.plan().seed()
                            + " -Dschedules.count=16");
        } else if (outcomes.size() % 100 == 0) {
            System.out.println(outcomes.size() + " schedules after " + seconds() + " s");
        }
    }

    private synchronized List<Outcome> broken() {
        return outcomes.stream()
                .filter(outcome -> outcome.report().verdict() != Report.Verdict.HELD)
                .toList();
    }

    private synchronized int counted() {
        return (int)
                outcomes.stream().filter(outcome -> outcome.fired().size() >= POINTS_MIN).count();
    }

    private long seconds() {
        return TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - beginNanos);
    }

    private synchronized String summary() {
        List<Plan.Point> points =
                outcomes.stream().flatMap(outcome -> outcome.fired().stream()).toList();
        return String.join(
                "\n",
                "%d schedules in %d s, %d with at least %d faults, %d with a violation"
                        .formatted(
                                outcomes.size(), seconds(), counted(), POINTS_MIN, broken().size()),
                "  commits checked: " + outcomes.stream().mapToLong(Outcome::checkedCommits).sum(),
                "  confirmations of a term checked: "
                        + outcomes.stream().mapToLong(Outcome::checkedConfirmations).sum(),
                "  operations: " + tally(outcomes.stream(), outcome -> outcome.plan().operation()),
                "  messages: " + tally(points.stream(), Plan.Point::message),
                "  faults: " + tally(points.stream(), Plan.Point::fault));
    }

    private static <T> Map<String, Long> tally(Stream<T> items, Function<T, Enum<?>> key) {
        return items.collect(
                Collectors.groupingBy(
                        item -> key.apply(item).name(), TreeMap::new, Collectors.counting()));
    }
}
