package io.nextval.examples.invoices;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.testkit.ClientProcess;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

/**
 * A {@link KeyedClerk} process that can be killed and restarted. The test's thread calls it;
 * another thread reads the clerk's output.
 */
final class ClerkProcess {
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(60);

    private final List<String> arguments;
    private final Map<Long, Long> drawn = new HashMap<>();
    private final TreeSet<Long> inHand = new TreeSet<>();
    private ClientProcess process;
    private int steps;
    private int lastStep;

    ClerkProcess(List<String> arguments) {
        this.arguments = arguments;
        this.process = start();
    }

    private ClientProcess start() {
        return new ClientProcess(KeyedClerk.class.getName(), arguments, this::hear);
    }

    private synchronized void hear(String line) {
        String[] words = line.split(" ", -1);
        long invoice = Long.parseLong(words[1]);
        if (words[0].equals("drawn")) {
            drawn.putIfAbsent(invoice, Long.valueOf(words[2]));
            inHand.add(invoice);
        } else {
            inHand.remove(invoice);
        }
        steps++;
        if (steps == lastStep) {
            process.close();
        }
        notifyAll();
    }

    /** Waits until the clerk has taken this many more steps. */
    synchronized void awaitSteps(int more) throws InterruptedException {
        await(steps + more);
    }

    private void await(int wanted) throws InterruptedException {
        long end = System.nanoTime() + PATIENCE_NANOS;
        while (steps < wanted) {
            long left = end - System.nanoTime();
            assertThat(left).as("%s has stopped working", arguments).isPositive();
            TimeUnit.NANOSECONDS.timedWait(this, left);
        }
    }

    /**
     * Kills the clerk with SIGKILL as soon as it has reported this many more steps. Returns the
     * invoices whose number it had drawn but not reported as written.
     */
    List<Long> killAfter(int more) throws InterruptedException {
        synchronized (this) {
            lastStep = steps + more;
            await(lastStep);
        }
        assertThat(process.end()).isEqualTo(137);
        synchronized (this) {
            lastStep = 0;
            List<Long> left = List.copyOf(inHand);
            inHand.clear();
            return left;
        }
    }

    /** Restarts the clerk. */
    void comeBack() {
        process = start();
    }

    /** Lets it finish what it has begun. */
    void end() {
        assertThat(process.end()).isZero();
    }

    /** The first number that the clerk received for each invoice. */
    synchronized Map<Long, Long> drawn() {
        return Map.copyOf(drawn);
    }

    void close() {
        process.close();
    }
}
