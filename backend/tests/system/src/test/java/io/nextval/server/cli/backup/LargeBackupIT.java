package io.nextval.server.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.cli.backup.records.ClusterWriter;
import io.nextval.server.cli.backup.records.PackedKey;
import io.nextval.server.cli.backup.records.RecordBatches;
import io.nextval.server.command.value.AccountEntry;
import io.nextval.server.command.value.CounterChoice;
import io.nextval.server.state.value.KeyId;
import io.nextval.sql.model.Days;
import io.nextval.sql.model.Numbering;
import io.nextval.sql.model.QualifiedName;
import io.nextval.sql.statement.AdvanceCounters;
import io.nextval.sql.statement.Statement;
import io.nextval.testkit.Clusters;
import io.nextval.testkit.Distribution;
import io.nextval.testkit.Size;
import io.nextval.testkit.Sql;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Dumps and restores each amount that the manual offers for the smallest heap. At the full size,
 * the nodes are processes with that heap, and the commands have the heap of their start script. The
 * small size is a hundredth of each amount, in this JVM.
 */
@Tag("thorough")
@Tag("sized")
@Timeout(value = 20, unit = TimeUnit.MINUTES)
final class LargeBackupIT {
    private static final int DIVISOR = Size.of(100, 1);
    private static final boolean PROCESSES = Size.of(false, true);
    private static final int CONNECTIONS = 32;
    private static final int BATCH = 500;
    private static final QualifiedName NAME = new QualifiedName("public", "s");
    private static final String USAGE = "SELECT keys, accounts FROM nextval.sequence_usage";

    @RegisterExtension final Clusters clusters = new Clusters();
    @TempDir private Path directory = Path.of("");

    /** The first row of the table in docs/operate/sizing.md, and the limit on users. */
    enum Content {
        SEQUENCES(270_000, "SELECT count(*) FROM nextval.sequences"),
        /** A sequence for each tenant; fewer than fit, because each takes several requests. */
        SEQUENCES_WITH_ACCOUNTS(20_000, "SELECT count(*) FROM nextval.sequences"),
        SEQUENCES_WITH_SERIES(10_000, "SELECT count(*) FROM nextval.series"),
        COUNTERS(940_000, "SELECT count(*) FROM nextval.series"),
        /** Sequences whose counters are loaded at the same time, with the longest series. */
        LONG_SERIES(200_000, "SELECT count(*) FROM nextval.series"),
        KEYS(3_100_000, "SELECT keys FROM nextval.sequence_usage"),
        OPEN_ACCOUNTS(2_900_000, USAGE),
        SETTLED_ACCOUNTS(8_700_000, USAGE),
        INVOICES(590_000, "SELECT keys FROM nextval.sequence_usage"),
        USERS(
                9_900,
                "SELECT count(*) FROM information_schema.usage_privileges WHERE grantee LIKE 'user%'");

        final int amount;
        final String count;

        Content(int amount, String count) {
            this.amount = amount / DIVISOR;
            this.count = count;
        }
    }

    @ParameterizedTest
    @EnumSource
    void restoresAllThatTheSmallestHeapHolds(Content content) throws Exception {
        String dump = directory.resolve("dump.sql").toString();
        withNode(
                "old",
                url -> {
                    fill(content, url);
                    command("dump", url, "-o", dump);
                });
        withNode(
                "new",
                url -> {
                    command("restore", url, "--dump", dump, "--margin=*=1000");
                    assertThat(Sql.rows(url, content.count))
                            .containsExactly(
                                    // The margin is one more account.
                                    content.count.equals(USAGE)
                                            ? "0|" + (content.amount + 1)
                                            : String.valueOf(content.amount));
                });
    }

    private interface Use {
        void of(String url) throws Exception;
    }

    private void withNode(String name, Use use) throws Exception {
        if (PROCESSES) {
            try (var cluster = clusters.start(1, Clusters.BUSY_NODES, "-Xmx384m", "-Xmn32m")) {
                use.of(cluster.url());
            }
        } else {
            try (LocalNode node = LocalNode.start(directory.resolve(name))) {
                use.of(node.url());
            }
        }
    }

    private void command(String... arguments) throws IOException, InterruptedException {
        long start = System.nanoTime();
        if (PROCESSES) {
            Path output = directory.resolve("output");
            String script = Distribution.find().directory().resolve("bin/nextval").toString();
            Process process =
                    new ProcessBuilder(
                                    Stream.concat(Stream.of(script), Stream.of(arguments)).toList())
                            .redirectErrorStream(true)
                            .redirectOutput(output.toFile())
                            .start();
            try {
                int code = process.waitFor();
                String text = Files.readString(output);
                assertThat(code).as(text.substring(Math.max(0, text.length() - 3_000))).isZero();
            } finally {
                process.destroyForcibly();
            }
        } else {
            Run.of(arguments).done();
        }
        System.out.printf(
                "nextval %s: %d ms, %,d bytes%n",
                arguments[0],
                TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start),
                Files.size(directory.resolve("dump.sql")));
    }

    private static void fill(Content content, String url) throws Exception {
        int amount = content.amount;
        switch (content) {
            case SEQUENCES ->
                    inParallel(
                            url,
                            amount,
                            1,
                            (to, i, end) ->
                                    execute(to, "CREATE SEQUENCE tenant_%06d_id_seq".formatted(i)));
            case SEQUENCES_WITH_ACCOUNTS ->
                    inParallel(url, amount, 1, (to, i, end) -> addUsed(to, i, "ACCOUNTS", ""));
            case SEQUENCES_WITH_SERIES ->
                    inParallel(
                            url,
                            amount,
                            1,
                            (to, i, end) -> addUsed(to, i, "SERIES", ", series => 'a'"));
            case COUNTERS -> {
                StoredState.run(
                        url,
                        "CREATE SEQUENCE s WITH SERIES",
                        "ALTER SEQUENCE s QUOTA COUNTERS UNLIMITED");
                inParallel(url, amount, BATCH, LargeBackupIT::addCounters);
            }
            case LONG_SERIES -> inParallel(url, amount, 2 * BATCH, LargeBackupIT::addLongSeries);
            case KEYS -> {
                StoredState.run(url, "CREATE SEQUENCE s", "SELECT advance('s', " + amount + ")");
                inParallel(url, amount, BATCH, LargeBackupIT::addKeys);
            }
            case OPEN_ACCOUNTS, SETTLED_ACCOUNTS -> {
                StoredState.run(url, "CREATE SEQUENCE s WITH ACCOUNTS START " + (amount + 1));
                AccountEntry.Kind kind =
                        content == Content.OPEN_ACCOUNTS
                                ? AccountEntry.Kind.OPEN
                                : AccountEntry.Kind.SETTLED;
                try (Connection to = DriverManager.getConnection(url)) {
                    for (int from = 0; from < amount; from += 10 * BATCH) {
                        List<AccountEntry> accounts =
                                IntStream.range(from, Math.min(amount, from + 10 * BATCH))
                                        .mapToObj(i -> account(kind, i + 1, "", Days.NONE))
                                        .toList();
                        write(to, RecordBatches.accounts(NAME, CounterChoice.NONE, accounts));
                    }
                }
            }
            case INVOICES -> {
                StoredState.run(
                        url,
                        "CREATE SEQUENCE s WITH SERIES PER YEAR WITH ACCOUNTS",
                        "ALTER SEQUENCE s QUOTA COUNTERS UNLIMITED");
                int counters = 100_000 / DIVISOR;
                inParallel(
                        url,
                        counters,
                        1,
                        (to, i, end) -> addInvoices(to, i, (amount + i) / counters));
            }
            case USERS -> {
                inParallel(
                        url,
                        amount,
                        1,
                        (to, i, end) -> execute(to, "CREATE USER user_%058d".formatted(i)));
                inParallel(url, amount, 900, LargeBackupIT::addGrants);
            }
        }
    }

    private static void addUsed(Connection to, int tenant, String option, String arguments)
            throws SQLException {
        execute(to, "CREATE SEQUENCE tenant_%06d WITH %s".formatted(tenant, option));
        execute(to, "SELECT nextval('tenant_%06d'%s)".formatted(tenant, arguments));
    }

    private static void addCounters(Connection to, int from, int end) throws Exception {
        List<AdvanceCounters.Position> positions = new ArrayList<>();
        for (int i = from; i < end; i++) {
            positions.add(new AdvanceCounters.Position("t%06d".formatted(i), Days.NONE, 41, true));
        }
        write(to, RecordBatches.positions(NAME, positions));
    }

    private static void addLongSeries(Connection to, int from, int end) throws Exception {
        QualifiedName name = new QualifiedName("public", "s" + from);
        execute(to, "CREATE SEQUENCE " + name.toSql() + " WITH SERIES");
        List<AdvanceCounters.Position> positions = new ArrayList<>();
        for (int i = from; i < end; i++) {
            String series = String.valueOf(i);
            positions.add(
                    new AdvanceCounters.Position(
                            "t".repeat(Numbering.SERIES_BYTES_MAX - series.length()) + series,
                            Days.NONE,
                            41,
                            true));
        }
        write(to, RecordBatches.positions(name, positions));
    }

    private static void addKeys(Connection to, int from, int end) throws Exception {
        SplittableRandom hashes = new SplittableRandom(from);
        List<PackedKey> keys = new ArrayList<>();
        for (int i = from; i < end; i++) {
            keys.add(new PackedKey(new KeyId(hashes.nextLong(), hashes.nextLong()), i + 1, 0));
        }
        write(to, RecordBatches.keys(NAME, keys));
    }

    private static void addInvoices(Connection to, int counter, int count) throws Exception {
        String series = "t%05d".formatted(counter / 10);
        int day = Days.of(LocalDate.of(2016 + counter % 10, 1, 1));
        write(
                to,
                RecordBatches.positions(
                        NAME, List.of(new AdvanceCounters.Position(series, day, count, true))));
        List<AccountEntry> accounts = new ArrayList<>();
        for (int number = 1; number <= count; number++) {
            String key = "row@key:" + new UUID(counter, number);
            accounts.add(account(AccountEntry.Kind.SETTLED, number, key, day));
        }
        write(to, RecordBatches.accounts(NAME, new CounterChoice(series, day), accounts));
    }

    /** Creates a sequence with the longest comment, and with a grant for each of these users. */
    private static void addGrants(Connection to, int from, int end) throws SQLException {
        String name = "shared_" + from;
        execute(to, "CREATE SEQUENCE " + name);
        execute(to, "COMMENT ON SEQUENCE " + name + " IS '" + "'';\n-- \n".repeat(146) + "'");
        execute(
                to,
                IntStream.range(from, end)
                        .mapToObj("user_%058d"::formatted)
                        .collect(
                                Collectors.joining(
                                        ", ", "GRANT USAGE ON SEQUENCE " + name + " TO ", "")));
    }

    private static AccountEntry account(AccountEntry.Kind kind, long number, String key, int day) {
        long now = System.currentTimeMillis();
        long ended = kind == AccountEntry.Kind.OPEN ? 0 : now;
        return new AccountEntry(kind, number, number, 0, now, "", key, ended, "", "", day);
    }

    private static void write(Connection to, List<Statement> records) throws Exception {
        new ClusterWriter(to).takeAll(records);
    }

    private static void execute(Connection to, String sql) throws SQLException {
        try (java.sql.Statement statement = to.createStatement()) {
            statement.execute(sql);
        }
    }

    private interface Part {
        void add(Connection to, int from, int end) throws Exception;
    }

    private static void inParallel(String url, int amount, int size, Part part) throws Exception {
        List<Callable<Boolean>> shares = new ArrayList<>();
        for (int i = 0; i < CONNECTIONS; i++) {
            int first = i * size;
            shares.add(
                    () -> {
                        try (Connection to = DriverManager.getConnection(url)) {
                            for (int from = first; from < amount; from += CONNECTIONS * size) {
                                part.add(to, from, Math.min(amount, from + size));
                            }
                        }
                        return true;
                    });
        }
        ExecutorService threads = Executors.newFixedThreadPool(size == 1 ? CONNECTIONS : 2);
        try {
            for (Future<Boolean> share : threads.invokeAll(shares)) {
                share.get();
            }
        } finally {
            threads.shutdownNow();
        }
    }
}
