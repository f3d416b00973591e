package io.nextval.server.cluster.control;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * How busy the processors of a Linux host are. In a container without a processor limit, the JVM
 * reports only the container's share of them, and a node on a busy host would appear to have spare
 * capacity. Not thread-safe.
 */
final class HostLoad {
    private static final Logger LOG = LoggerFactory.getLogger(HostLoad.class);

    /** The columns from user to steal; the later ones repeat parts of those. */
    private static final int COLUMNS = 8;

    private static final int IDLE = 3;
    private static final int IO_WAIT = 4;

    private final Path stat;
    private final int processors;
    private long totalTicks;
    private long idleTicks;

    /**
     * @param processors how many the JVM may use
     */
    HostLoad(Path stat, int processors) {
        this.stat = stat;
        this.processors = processors;
    }

    /**
     * The busy share since the last call; 0 if it is unknown, or the JVM has only a part of the
     * host.
     */
    double load() {
        try {
            List<String> lines = Files.readAllLines(stat);
            if (lines.stream().filter(line -> line.matches("cpu\\d.*")).count() > processors) {
                return 0;
            }
            long[] ticks =
                    Stream.of(lines.get(0).split(" +", -1))
                            .skip(1)
                            .limit(COLUMNS)
                            .mapToLong(Long::parseLong)
                            .toArray();
            long total = LongStream.of(ticks).sum() - totalTicks;
            long idle = ticks[IDLE] + ticks[IO_WAIT] - idleTicks;
            boolean first = totalTicks == 0;
            totalTicks += total;
            idleTicks += idle;
            return first || total <= 0 ? 0 : 1 - (double) idle / total;
        } catch (IOException | NumberFormatException | IndexOutOfBoundsException e) {
            LOG.trace("{} is not readable", stat, e);
            return 0;
        }
    }
}
