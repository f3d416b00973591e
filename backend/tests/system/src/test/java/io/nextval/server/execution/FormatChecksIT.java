package io.nextval.server.execution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The costly check of a definition does not run on the thread that every draw needs. */
@Timeout(120)
class FormatChecksIT {
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    @Test
    void theApplyingThreadFindsTheFormatsCompared() throws SQLException {
        try (Connection connection =
                        DriverManager.getConnection("jdbc:nextval:mem:FormatChecksIT");
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE SEQUENCE warm WITH SERIES PER DAY " + formats(100));
            statement.execute("ALTER SEQUENCE warm " + formats(101));
            Set<Thread> threads = Thread.getAllStackTraces().keySet();
            long applying = processorTime(threads, "StateMachineUpdater");
            long checking = processorTime(threads, "format-check");
            assertThat(applying).isPositive();

            for (int i = 0; i < 8; i++) {
                statement.execute(
                        "CREATE SEQUENCE s" + i + " WITH SERIES PER DAY " + formats(200 + i));
                statement.execute("ALTER SEQUENCE s" + i + " " + formats(300 + i));
            }

            assertThat(processorTime(threads, "StateMachineUpdater") - applying)
                    .isLessThan((processorTime(threads, "format-check") - checking) / 2);
            assertThatThrownBy(
                            () ->
                                    statement.execute(
                                            "CREATE SEQUENCE bad PER YEAR FORMAT '{YYYY}-{N}' FORMAT '{N}-{YYYY}' FROM '2040-01-01'"))
                    .hasMessageContaining("could repeat a text");
            assertThatThrownBy(
                            () ->
                                    statement.execute(
                                            "ALTER SEQUENCE warm FORMAT '{nope}' FROM '2035-01-01'"))
                    .hasMessageContaining("{nope}");
        }
    }

    /** As many formats as allowed, of the greatest length. Each mark gives other ones. */
    private static String formats(int mark) {
        return IntStream.rangeClosed(0, 16)
                .mapToObj(
                        i ->
                                "FORMAT '{series}%s-{N}-{YYYY}{MM}{DD}%c%d'"
                                                .formatted("1".repeat(224), 'A' + i, mark)
                                        + (i == 0 ? "" : " FROM '" + (2030 + i) + "-01-01'"))
                .collect(Collectors.joining(" "));
    }

    private static long processorTime(Set<Thread> threads, String name) {
        return threads.stream()
                .filter(thread -> thread.getName().contains(name))
                .mapToLong(thread -> THREADS.getThreadCpuTime(thread.getId()))
                .sum();
    }
}
