package io.nextval.server.soak.testbed;

import io.nextval.server.soak.wire.Terms;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Reads the leadership events from the logs of all nodes, across their restarts, and corrects their
 * times for the clock jumps that the harness has injected. Used by one thread, the test's.
 */
public final class NodeLogs {
    /** How far the time of a line may be from the {@link System#nanoTime} of its event. */
    public static final Duration PRECISION = Duration.ofMillis(50);

    private final Path directory;
    private final List<String> nodes;
    private final Map<String, Long> bytesRead = new HashMap<>();
    private final Map<String, Duration> clockOffsets = new HashMap<>();
    private final List<LeaderEvent> events = new ArrayList<>();

    /**
     * @param directory has the file {@code ID.err} for each node that was ever started
     */
    public NodeLogs(Path directory, List<String> nodes) {
        this.directory = directory;
        this.nodes = List.copyOf(nodes);
    }

    /** Notes that from now on the node's clock is so far ahead. */
    public void clockJumps(String node, Duration offset) {
        read(node);
        clockOffsets.put(node, offset);
    }

    /** The events until now, the oldest first. */
    public List<LeaderEvent> events() {
        nodes.forEach(this::read);
        return events.stream().sorted(Comparator.comparing(LeaderEvent::time)).toList();
    }

    /** The changes of a group's leader, as the leaders have logged them. They show no handover. */
    public List<Terms.Succession> successions(int group) {
        Instant origin = Instant.now().minusNanos(System.nanoTime());
        Terms terms = new Terms();
        for (LeaderEvent event : events()) {
            if (event instanceof LeaderEvent.Elected elected
                    && elected.group() == group
                    && elected.leader().equals(elected.node())) {
                terms.leads(
                        elected.term(),
                        elected.node(),
                        Duration.between(origin, elected.time()).toNanos());
            }
        }
        return terms.successions();
    }

    /** Leaves a line that is still being written for the next call. */
    private void read(String node) {
        Path file = directory.resolve(node + ".err");
        if (!Files.exists(file)) {
            return;
        }
        try (InputStream in = Files.newInputStream(file)) {
            in.skipNBytes(bytesRead.getOrDefault(node, 0L));
            String text = new String(in.readAllBytes(), StandardCharsets.ISO_8859_1);
            int length = text.lastIndexOf('\n') + 1;
            bytesRead.merge(node, (long) length, Long::sum);
            Duration offset = clockOffsets.getOrDefault(node, Duration.ZERO);
            text.substring(0, length)
                    .lines()
                    .forEach(line -> LeaderEvent.parse(node, line, offset).ifPresent(events::add));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
