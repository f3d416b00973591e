package io.nextval.server.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.server.cli.backup.live.KeyPages;
import io.nextval.server.cli.backup.records.ClusterWriter;
import io.nextval.server.cli.backup.records.RecordBatches;
import io.nextval.server.command.value.AccountEntry;
import io.nextval.server.command.value.CounterChoice;
import io.nextval.server.command.value.PackedKeys;
import io.nextval.server.manual.OperatingPage;
import io.nextval.server.state.value.KeyId;
import io.nextval.sql.model.QualifiedName;
import io.nextval.sql.statement.AddKeys;
import io.nextval.testkit.Sql;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.io.StringWriter;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** Dumps of a sequence that is summarized meanwhile, and the keys of such a sequence. */
@Timeout(120)
@Tag("thorough")
final class SummarizedBackupIT {
    private static final String SOURCE = "jdbc:nextval:mem:SummarizedBackupIT";
    private static final String TARGET = SOURCE + "-target";
    private static final QualifiedName NAME = new QualifiedName("public", "s");
    private static final String CREATE =
            "CREATE SEQUENCE s WITH ACCOUNTS KEEP KEYS '1 second' SUMMARIZE AFTER '1 second'";
    private static final String SUMMARIES =
            "SELECT * FROM nextval.numbers WHERE state <> 'skipped'";
    private static final List<String> WAYS = List.of("sql", "import", "restore");

    @TempDir private Path directory = Path.of("");

    @AfterEach
    void drop() throws SQLException {
        Sql.execute(SOURCE, "DROP SEQUENCE IF EXISTS s");
        Sql.execute(TARGET, "DROP SEQUENCE IF EXISTS s");
    }

    /** With a margin of 5, the range also reaches beyond the position in the dump. */
    @ParameterizedTest
    @CsvSource({"1, 2000", "-1, 5"})
    void hasARangeThatGrowsOverTheEndOfAPage(int step, long margin) throws Exception {
        Sql.execute(SOURCE, CREATE + " INCREMENT " + step);
        draw(1, 20);

        dumpWhile(
                margin,
                () -> {
                    draw(21, 30);
                    summarize(30, step, "");
                });

        for (String way : WAYS) {
            load(way);
            assertSummarizedWithoutKeys(way);
            assertThat(Sql.next(TARGET, "s") * step).as(way).isGreaterThan(30);
            Sql.execute(TARGET, "DROP SEQUENCE s");
        }
        StringBuilder documents = new StringBuilder("number,key\n");
        for (int i = 1; i <= 31; i++) {
            documents.append(i * step).append(",order ").append(i).append('\n');
        }
        Path csv = Files.writeString(directory.resolve("s.csv"), documents);
        assertThat(Run.of("restore", TARGET, "--dump", dump(), "--documents=s=" + csv).done().out())
                .doesNotContain("without a document", "stay open");
        assertThat(Sql.next(TARGET, "s")).isEqualTo(32L * step);
    }

    @Test
    void hasARangeThatGrowsOverTheEndOfAPageOfCounters() throws Exception {
        String series = ", series => 'x'";
        Sql.execute(SOURCE, CREATE + " WITH SERIES");
        try (Connection source = DriverManager.getConnection(SOURCE);
                PreparedStatement draw =
                        source.prepareStatement("SELECT nextval('s'" + series + ")")) {
            for (int i = 0; i < 2100; i++) {
                draw.executeQuery().close();
            }
        }

        dumpWhile(0, () -> summarize(2100, 1, series));

        for (String way : WAYS) {
            load(way);
            assertSummarizedWithoutKeys(way);
            Sql.execute(TARGET, "DROP SEQUENCE s");
        }
    }

    /** The dump reads the keys while their accounts are whole, and then finds only a summary. */
    @Test
    void loadsNoKeyOfASummarizedNumber() throws Exception {
        Sql.execute(SOURCE, CREATE);
        draw(1, 5);
        AtomicBoolean raced = new AtomicBoolean();
        StringWriter out = new StringWriter();
        try (Connection real = DriverManager.getConnection(SOURCE)) {
            Object watched =
                    Proxy.newProxyInstance(
                            getClass().getClassLoader(),
                            new Class<?>[] {Connection.class},
                            (proxy, method, args) -> {
                                if (method.getName().equals("prepareStatement")
                                        && args[0].toString().contains("nextval.numbers")
                                        && !raced.getAndSet(true)) {
                                    summarize(5, 1, "");
                                }
                                try {
                                    return method.invoke(real, args);
                                } catch (InvocationTargetException e) {
                                    throw e.getCause();
                                }
                            });
            ClusterDump.write((Connection) watched, DumpMargin.of(0), out);
        }
        assertThat(raced).isTrue();
        assertThat(out.toString()).contains("ADD KEYS");
        Files.writeString(Path.of(dump()), out.toString());

        for (String way : WAYS) {
            load(way);
            assertSummarizedWithoutKeys(way);
            Sql.execute(TARGET, "DROP SEQUENCE s");
        }
    }

    /** The key has two accounts, as the first releases allowed, and belongs to the second. */
    @ParameterizedTest
    @ValueSource(strings = {"sql", "import", "restore", "copy"})
    void keepsTheAgeAndTheNumberOfAKey(String way) throws Exception {
        int ageSeconds = 100 * 86_400;
        Sql.execute(
                SOURCE,
                "CREATE SEQUENCE s START 3 WITH ACCOUNTS SUMMARIZE AFTER '400 days' LOADING");
        KeyId hash = KeyId.hash("order");
        ByteBuffer key = ByteBuffer.allocate(PackedKeys.KEY_BYTES);
        key.putLong(hash.high()).putLong(hash.low()).putLong(2).putInt(ageSeconds);
        try (Connection source = DriverManager.getConnection(SOURCE)) {
            ClusterWriter writer = new ClusterWriter(source);
            writer.takeAll(
                    RecordBatches.accounts(NAME, CounterChoice.NONE, List.of(open(1), open(2))));
            writer.take(new AddKeys(NAME, PackedKeys.write(key.array(), 0, key.position())));
        }
        Sql.execute(SOURCE, "ALTER SEQUENCE s NO LOADING");
        Run.of("dump", SOURCE, "-o", dump(), "--margin=2000").done();

        load(way);

        // The log time of an idle group lags, which makes a key a few seconds younger.
        assertThat(keyAges()).singleElement().matches(age -> age > ageSeconds - 3_600);
        assertThat(Sql.rows(TARGET, "SELECT number_for('s', 'order')")).containsExactly("2");
        assertThat(Sql.rows(TARGET, "SELECT summarize_after FROM nextval.sequences"))
                .containsExactly("400 days");
    }

    private static AccountEntry open(long number) {
        return new AccountEntry(
                AccountEntry.Kind.OPEN, number, number, 0, 9, "", "order", 0, "", "");
    }

    private static List<Integer> keyAges() throws SQLException, IOException {
        List<Integer> ages = new ArrayList<>();
        try (Connection target = DriverManager.getConnection(TARGET)) {
            KeyPages.read(
                    target,
                    keys -> ages.add(PackedKeys.read(keys.packed()).getInt(3 * Long.BYTES)));
        }
        return ages;
    }

    private static void assertSummarizedWithoutKeys(String way) throws SQLException, IOException {
        assertThat(Sql.rows(TARGET, SUMMARIES)).as(way).isEqualTo(Sql.rows(SOURCE, SUMMARIES));
        assertThat(keyAges()).as(way).isEmpty();
    }

    private void load(String way) {
        switch (way) {
            case "sql" -> Run.of("sql", TARGET, "-q", "-f", dump()).done();
            case "restore" -> Run.of("restore", TARGET, "--dump", dump(), "--margin=*=1000").done();
            case "import" ->
                    Run.of("import", "--from", dump(), "--to", TARGET, "--margin=0").done();
            default -> Run.of("import", "--from", SOURCE, "--to", TARGET, "--margin=0").done();
        }
    }

    /** The first file of changes stands for the years that have passed since the dump. */
    @Test
    void theManualReadsAnArchivedDumpWithoutSummarizingIt() throws Exception {
        Matcher documented =
                Pattern.compile("echo '(.+)' > keep.sql\nnextval restore .*--changes keep.sql")
                        .matcher(
                                Files.readString(
                                        OperatingPage.DOCS.resolve("operate/summarize.md")));
        assertThat(documented.find()).isTrue();
        String settled = "SELECT * FROM nextval.numbers WHERE state = 'settled'";
        Sql.execute(SOURCE, "CREATE SEQUENCE s WITH ACCOUNTS SUMMARIZE AFTER '400 days'");
        draw(1, 3);
        Sql.execute(SOURCE, "SELECT settle('s', 1, 2, 3)");
        Run.of("dump", SOURCE, "-o", dump()).done();
        String aged =
                "--changes="
                        + Files.writeString(
                                directory.resolve("aged.sql"),
                                "ALTER SEQUENCE s KEEP KEYS '1 second' SUMMARIZE AFTER '1 second'");
        String keep =
                "--changes="
                        + Files.writeString(
                                directory.resolve("keep.sql"),
                                documented.group(1).replace("invoices", "s"));

        Run.of("restore", TARGET, "--dump", dump(), aged, keep, "--margin=0").done();

        // The same node summarizes a copy that is restored later, without the documented step.
        Sql.execute(TARGET, "ALTER SEQUENCE s RENAME TO archived");
        try {
            Run.of("restore", TARGET, "--dump", dump(), aged, "--margin=0").done();
            await().atMost(Duration.ofSeconds(60))
                    .until(() -> Sql.rows(TARGET, settled + " AND sequence_name = 's'").isEmpty());
            String details = settled.replace("*", "number, key, drawn_by, drawn_at");
            assertThat(Sql.rows(TARGET, details)).hasSize(3).isEqualTo(Sql.rows(SOURCE, details));
        } finally {
            Sql.execute(TARGET, "DROP SEQUENCE archived");
        }
    }

    private String dump() {
        return directory.resolve("dump.sql").toString();
    }

    private interface Change {
        void run() throws SQLException;
    }

    /** Writes a dump, and changes the source after the first page of accounts was read. */
    private void dumpWhile(long margin, Change change) throws SQLException, IOException {
        AtomicBoolean raced = new AtomicBoolean();
        StringWriter out =
                new StringWriter() {
                    @Override
                    public void write(char[] text, int from, int length) {
                        super.write(text, from, length);
                        if (!raced.get() && getBuffer().indexOf("ADD ACCOUNTS") >= 0) {
                            raced.set(true);
                            try {
                                change.run();
                            } catch (SQLException e) {
                                throw new IllegalStateException(e);
                            }
                        }
                    }
                };
        try (Connection source = DriverManager.getConnection(SOURCE)) {
            ClusterDump.write(source, DumpMargin.of(margin), out);
        }
        assertThat(raced).isTrue();
        Files.writeString(Path.of(dump()), out.toString());
    }

    private static void draw(int from, int to) throws SQLException {
        for (int i = from; i <= to; i++) {
            Sql.execute(SOURCE, "SELECT number_for('s', 'order " + i + "')");
        }
    }

    /** Settles the first numbers, and waits until all are summarized. */
    private static void summarize(int count, int step, String counter) throws SQLException {
        for (long from = 1; from <= count; from += 1_000) {
            String numbers =
                    LongStream.rangeClosed(from, Math.min(count, from + 999))
                            .mapToObj(i -> Long.toString(i * step))
                            .collect(Collectors.joining(", "));
            Sql.execute(SOURCE, "SELECT settle('s', " + numbers + counter + ")");
        }
        await().atMost(Duration.ofSeconds(60))
                .until(() -> Sql.rows(SOURCE, SUMMARIES + " AND state <> 'summarized'").isEmpty());
    }
}
