package io.nextval.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.state.accounts.Accounts;
import io.nextval.server.state.accounts.Summaries;
import io.nextval.server.state.memory.HeapBytes;
import io.nextval.server.state.memory.MemoryBudget;
import io.nextval.server.state.view.Account;
import io.nextval.testkit.SourceTree;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.function.Function;

/**
 * The tables of {@code docs/operate/sizing.md} are what the code computes; -Dnextval.docs.write
 * rewrites them.
 */
@Timeout(60)
class SizingDocTest {
    private static final Path PAGE = SourceTree.DOCS.resolve("operate/sizing.md");
    private static final List<Long> HEAPS_MIB = List.of(384L, 512L, 1_024L, 2_048L, 4_096L);

    /** The JVM reports its heap without one survivor space, a tenth of the young generation. */
    private static final long SURVIVOR_BYTES = (32L << 20) / 10;

    private static final int GROUPS = 2;
    private static final int NAME_CHARS = 20;
    private static final long TENANTS = 10_000;
    private static final long YEARS = 10;
    private static final long ACCOUNT = Accounts.bytesOf(1, null);

    @Test
    void documentedSizesMatchTheHeapPlan() throws IOException {
        assertTable(
                "sizes",
                "| heap | budget | sequences | counters | keys | open accounts | settled accounts | invoices | client sessions |",
                byHeap(SizingDocTest::sizes));
    }

    private static String sizes(HeapPlan plan) {
        long data = plan.dataBytes(GROUPS);
        return String.join(
                " | ",
                mib(data),
                about(data / (HeapBytes.SEQUENCE + NAME_CHARS)),
                about(data / (HeapBytes.COUNTER + HeapBytes.STRING + NAME_CHARS)),
                about(data / HeapBytes.KEY),
                about(data / (ACCOUNT + HeapBytes.PREPAID_REASON)),
                about(data / ACCOUNT),
                about(invoices(data)),
                about(
                        new MemoryBudget(plan.heapBytes(), data, plan.sideBytes(GROUPS), data)
                                .clientsMax()));
    }

    /** The default quota gives one sequence 8/9 of the budget. */
    private static long invoices(long budgetBytes) {
        String key = "row@key:" + new UUID(0, 0);
        long counter = HeapBytes.COUNTER + HeapBytes.text("tenant-10000") + HeapBytes.ACCOUNT_LIST;
        return (budgetBytes / 9 * 8 - TENANTS * YEARS * counter)
                / (Accounts.bytesOf(1, key) + 2L * HeapBytes.KEY);
    }

    @Test
    void documentedObjectSizesMatchTheState() throws IOException {
        assertTable(
                "objects",
                "| object | bytes |",
                List.of(
                        "| sequence | "
                                + HeapBytes.SEQUENCE
                                + " plus its name; "
                                + HeapBytes.ACCOUNT_LIST
                                + " more WITH ACCOUNTS |",
                        "| [counter](../develop/series.md) | "
                                + (HeapBytes.COUNTER + HeapBytes.STRING)
                                + " plus its series; "
                                + HeapBytes.ACCOUNT_LIST
                                + " more WITH ACCOUNTS. The first of a sequence takes "
                                + String.format(Locale.ROOT, "%,d", HeapBytes.COUNTER_TABLE)
                                + " more |",
                        "| idempotency key | "
                                + HeapBytes.KEY
                                + ", whatever its length; twice as much in a sequence with counters |",
                        "| account of a number | "
                                + ACCOUNT
                                + " plus its key and reason; "
                                + HeapBytes.PREPAID_REASON
                                + " more while it is open |",
                        "| [summarized range](summarize.md) | "
                                + Accounts.heapBytesOf(
                                        Summaries.rangeOf(
                                                Account.drawn(1, 1, 0, null).ended(null, 1, 0), 1))
                                + "; the latest range of a counter also keeps one key |",
                        "| comment | " + HeapBytes.STRING + " plus its text |",
                        "| grant | " + HeapBytes.GRANT + " |"));
    }

    @Test
    void documentedRequestLimitsMatchTheHeapPlan() throws IOException {
        assertTable(
                "requests",
                "| heap | connections per port | rows that a query sorts or joins | statements in progress | large frames | unread replies |",
                byHeap(
                        plan ->
                                String.join(
                                        " | ",
                                        about(plan.connections()),
                                        mib(plan.queryBytes()),
                                        mib(plan.statementBytes()),
                                        mib(plan.largeRequestBytes()),
                                        mib(plan.unreadReplyBytes()))));
    }

    @Test
    void documentedUserLimitsMatchTheHeapPlan() throws IOException {
        assertTable(
                "users",
                "| heap | one node | three nodes | five nodes |",
                byHeap(
                        plan ->
                                String.join(
                                        " | ",
                                        about(plan.gatewayUsers(1, true)),
                                        about(plan.gatewayUsers(3, true)),
                                        about(plan.gatewayUsers(5, true)))));
    }

    @Test
    void theShippedOptionsChooseTheHeapAsDocumented() throws Exception {
        assertThat(heapMib("-XX:MaxRAM=1g")).isEqualTo(512);
        assertThat(heapMib("-XX:MaxRAM=64g")).isEqualTo(2_048);
        assertThat(heapMib("-Xmx100m")).isEqualTo(100);
        assertThat(heapMib("-Xms3g")).isEqualTo(3_072);
    }

    private static long heapMib(String option) throws IOException, InterruptedException {
        Process java =
                new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "@" + SourceTree.ASSEMBLY.resolve("conf/server.jvm.options"),
                                option,
                                "-XX:+PrintFlagsFinal",
                                "-version")
                        .redirectErrorStream(true)
                        .start();
        List<String> lines = java.inputReader().lines().toList();
        assertThat(java.waitFor()).as("%s", lines).isZero();
        String line =
                lines.stream().filter(l -> l.contains(" MaxHeapSize ")).findFirst().orElseThrow();
        return Long.parseLong(line.replaceAll("\\D", "")) >> 20;
    }

    private static List<String> byHeap(Function<HeapPlan, String> cells) {
        return HEAPS_MIB.stream()
                .map(
                        heap ->
                                "| "
                                        + mib(heap << 20)
                                        + " | "
                                        + cells.apply(new HeapPlan((heap << 20) - SURVIVOR_BYTES))
                                        + " |")
                .toList();
    }

    private static String mib(long bytes) {
        return String.format(Locale.ROOT, "%,d MiB", bytes >> 20);
    }

    /** Rounded down to two digits. */
    private static String about(long count) {
        long unit = 1;
        while (count / unit >= 100) {
            unit *= 10;
        }
        return String.format(Locale.ROOT, "%,d", count / unit * unit);
    }

    private static void assertTable(String name, String head, List<String> rows)
            throws IOException {
        List<String> lines = new ArrayList<>(List.of(head, head.replaceAll("[^|]+", "---")));
        lines.addAll(rows);
        String table = "<!-- " + name + " -->\n" + String.join("\n", lines) + "\n";
        String page = Files.readString(PAGE);
        int from = page.indexOf("<!-- " + name + " -->");
        int to = page.indexOf("<!-- end of " + name + " -->");
        if (Boolean.getBoolean("nextval.docs.write")) {
            Files.writeString(PAGE, page.substring(0, from) + table + page.substring(to));
        } else {
            assertThat(page.substring(from, to)).isEqualTo(table);
        }
    }
}
