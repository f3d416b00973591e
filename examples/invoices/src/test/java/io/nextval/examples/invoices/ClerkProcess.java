package io.nextval.examples.invoices;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.testkit.ClientProcess;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

/**
 * A {@link KeyedClerk} that can be killed and comes back. Used by the test's thread; what the clerk
 * says comes on another.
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

    /** Waits until it has taken so many more steps. */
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
     * Kills it (-9) as soon as it says that it has taken so many more steps, when it is at the next
     * one. Returns the invoices whose number it had drawn, and not said to write.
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

    /** Starts it again. */
    void comeBack() {
        process = start();
    }

    /** Lets it finish what it has begun. */
    void end() {
        assertThat(process.end()).isZero();
    }

    /** The numbers that it was told first, by invoice. */
    synchronized Map<Long, Long> drawn() {
        return Map.copyOf(drawn);
    }

    void close() {
        process.close();
    }
}
