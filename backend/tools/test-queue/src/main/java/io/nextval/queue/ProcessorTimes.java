package io.nextval.queue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The clock ticks of all processors since the machine started.
 *
 * @param available those that a test could have had: the idle ones, and those of processes with a
 *     positive nice value, such as the background work of {@code .ci/run}
 */
record ProcessorTimes(long available, long total) {
    private static final Path STAT = Path.of("/proc/stat");

    // The columns of that file; the ones after the eighth repeat ticks.
    private static final int NICE = 1;
    private static final int IDLE = 3;
    private static final int IO_WAIT = 4;
    private static final int COLUMNS = 8;

    /** Zero on a system other than Linux. */
    static ProcessorTimes read() throws IOException {
        return Files.exists(STAT)
                ? parse(Files.readAllLines(STAT).get(0))
                : new ProcessorTimes(0, 0);
    }

    static ProcessorTimes parse(String line) {
        long[] ticks =
                Stream.of(line.split(" +", -1))
                        .skip(1)
                        .limit(COLUMNS)
                        .mapToLong(Long::parseLong)
                        .toArray();
        return new ProcessorTimes(
                ticks[NICE] + ticks[IDLE] + ticks[IO_WAIT], LongStream.of(ticks).sum());
    }

    /** From 0 to 1; 1 if it is unknown. */
    double loadSince(ProcessorTimes before) {
        return 1 - (double) (available - before.available) / Math.max(1, total - before.total);
    }
}
