package io.nextval.server.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.config.Auth;
import io.nextval.server.config.HostPort;
import io.nextval.server.config.NodeConfig;
import io.nextval.server.config.SecurityConfig;
import io.nextval.server.config.TlsConfig;
import io.nextval.server.node.Node;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** {@code nextval dump} of real nodes, and what comes of it in others. */
@Timeout(240)
final class DumpIT {
    private static final HostPort ANY = new HostPort("127.0.0.1", 0);
    private static final String ODD = "\"S.h'op\".\"a.b\"\"c'\\d\ne;--\"";

    /** Each kind of sequence, name, text, owner and privilege that there is. */
    private static final List<String> EVERYTHING =
            List.of(
                    "CREATE USER app PASSWORD 'hush'",
                    "CREATE USER \"Ann \"\"B\"\"\" SUPERUSER",
                    "CREATE SCHEMA \"S.h'op\"",
                    "GRANT CREATE ON SCHEMA public TO app",
                    "CREATE SEQUENCE orders",
                    "SELECT nextval('orders') FROM generate_series(1, 41)",
                    "COMMENT ON SEQUENCE orders IS 'it''s\n\\q -- \"x\"\n/\n-- End; é€😀'",
                    "ALTER SEQUENCE orders OWNER TO app",
                    "REVOKE UPDATE ON SEQUENCE orders FROM app",
                    "GRANT SELECT ON SEQUENCE orders TO PUBLIC, \"Ann \"\"B\"\"\"",
                    "CREATE SEQUENCE " + ODD + " INCREMENT -3 MINVALUE -100",
                    "SELECT nextval('" + ODD.replace("'", "''") + "')",
                    "CREATE SEQUENCE ended INCREMENT 3 MAXVALUE 8",
                    "SELECT nextval('ended') FROM generate_series(1, 3)",
                    "CREATE SEQUENCE ring MAXVALUE 5 CYCLE",
                    "SELECT nextval('ring') FROM generate_series(1, 4)",
                    "CREATE SEQUENCE set_back START 70",
                    "SELECT setval('set_back', 7, false)",
                    "CREATE SEQUENCE fast AS integer CACHE 50",
                    "CREATE SEQUENCE fast_and_ordered CACHE 50 ORDER",
                    "CREATE SEQUENCE \"\uFFFD\"",
                    "CREATE SEQUENCE \"😀\"");

    @TempDir private Path directory = Path.of("");

    /** A node that wants logins; {@code boss} is its first user. */
    private Node node(String id) throws Exception {
        Path password = Files.writeString(directory.resolve("password"), "top&secret");
        NodeConfig config =
                new NodeConfig(id, directory.resolve(id), ANY, null, ANY, ANY, Map.of())
                        .with(
                                new SecurityConfig(
                                        Auth.SCRAM,
                                        "boss",
                                        password,
                                        false,
                                        TlsConfig.OFF,
                                        "backup",
                                        List.of()));
        Node node = Node.start(config);
        assertThat(node.awaitReady(Duration.ofSeconds(60))).isTrue();
        return node;
    }

    private static String url(Node node) {
        return "jdbc:nextval://" + node.clientAddress() + "?user=boss&password=top%26secret";
    }

    private static void run(String url, List<String> statements) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            for (String sql : statements) {
                statement.execute(sql);
            }
        }
    }

    private static long next(String url, String sequence) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SELECT nextval('" + sequence + "')")) {
            row.next();
            return row.getLong(1);
        }
    }

    private String dump(String url, long margin) {
        String file = directory.resolve("dump.sql").toString();
        Run.of("dump", url, "-o", file, "--margin", String.valueOf(margin)).done();
        return file;
    }

    /**
     * Without what differs between two clusters: when it was taken, the rates, and the first user.
     */
    private static String contents(String dump) {
        return dump.lines()
                .filter(line -> !line.startsWith("-- Nextval dump") && !line.contains(" boss "))
                .filter(line -> !line.startsWith("-- Cluster: "))
                .filter(line -> !line.startsWith("-- Sequence: "))
                .map(line -> line.replaceFirst("; SHA-256 .*", ""))
                .map(line -> line.replaceFirst("the dump of [^']*", "the dump"))
                .collect(Collectors.joining("\n"));
    }

    /** A program creates such names if it reads them from a file with Windows line endings. */
    @Test
    void keepsCarriageReturnsInNamesAndComments() throws Exception {
        String old = "jdbc:nextval:mem:dump-returns";
        run(
                old,
                List.of(
                        "CREATE SEQUENCE \"a\r\" START 7",
                        "COMMENT ON SEQUENCE \"a\r\" IS 'b\r\nc'"));
        String file = dump(old, 0);

        Run.of("sql", old + "-run", "-q", "-f", file).done();
        Run.of("import", "--from", file, "--to", old + "-imported").done();

        for (String loaded : List.of(old + "-run", old + "-imported")) {
            assertThat(next(loaded, "\"a\r\"")).isEqualTo(7);
            assertThat(Run.of("dump", loaded).done().out()).contains("'b\r\nc'");
        }
    }

    @Test
    void aScriptExhaustsASequenceThatHasLessLeftThanTheMargin() throws Exception {
        String old = "jdbc:nextval:mem:dump-short";
        run(
                old,
                List.of(
                        "CREATE SEQUENCE short MAXVALUE 20",
                        "CREATE SEQUENCE ended MAXVALUE 2",
                        "SELECT setval('ended', 2)"));

        Run.of("sql", old + "-run", "-q", "-f", dump(old, 100)).done();

        for (String name : List.of("short", "ended")) {
            assertThat(Run.of("sql", old + "-run", "-c", "SELECT nextval('" + name + "')").err())
                    .contains("2200H");
        }
    }

    @Test
    void makesTheSameClusterAgain() throws Exception {
        try (Node old = node("old");
                Node fresh = node("fresh");
                Node other = node("other")) {
            run(url(old), EVERYTHING);
            Path file = Path.of(dump(url(old), 0));
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                    .isEqualTo("rw-------");
            String dump = Files.readString(file);
            assertThat(dump)
                    .matches(
                            "(?s).*\n-- End of the Nextval dump: 3 users, 2 schemas, 9 sequences; SHA-256 \\p{XDigit}{64}\n");

            // Without its first and last line, a dump is a plain script.
            Path script =
                    Files.writeString(
                            directory.resolve("script.sql"),
                            dump.substring(
                                    dump.indexOf('\n') + 1, dump.lastIndexOf(DumpMarks.LAST)));
            Run.of("sql", url(fresh), "-q", "-f", script.toString()).done();
            Run.of("import", "--from", file.toString(), "--to", url(other), "--margin=0").done();
            for (Node loaded : List.of(fresh, other)) {
                String again = Run.of("dump", url(loaded), "--margin=0").done().out();
                assertThat(contents(again)).isEqualTo(contents(dump));
                assertThat(next(url(loaded), "orders")).isEqualTo(42);
                assertThat(next(url(loaded), "set_back")).isEqualTo(7);
                assertThat(next(url(loaded), "ring")).isEqualTo(5);
                assertThat(next(url(loaded), "ring")).isEqualTo(1);
                assertThat(next(url(loaded), ODD.replace("'", "''"))).isEqualTo(-4);
                Run ended = Run.of("sql", url(loaded), "-c", "SELECT nextval('ended')");
                assertThat(ended.err()).contains("2200H");
                String app = "jdbc:nextval://" + loaded.clientAddress() + "?user=app&password=hush";
                assertThat(Run.of("sql", app, "-c", "SELECT current_user").done().out())
                        .contains("app");
            }
        }
    }

    @Test
    void takesNothingBackwardsInAClusterInUse() throws Exception {
        String old = "jdbc:nextval:mem:dump-old";
        String used = "jdbc:nextval:mem:dump-used";
        run(
                old,
                List.of(
                        "CREATE SCHEMA shop",
                        "CREATE SEQUENCE ahead",
                        "CREATE SEQUENCE shop.behind CACHE 5",
                        "CREATE SEQUENCE shop.missing START WITH 10",
                        "CREATE SEQUENCE ended MAXVALUE 20",
                        "SELECT nextval('ended') FROM generate_series(1, 20)",
                        "SELECT nextval('ahead') FROM generate_series(1, 20)",
                        "SELECT setval('shop.behind', 500)"));
        run(
                used,
                List.of(
                        "CREATE SCHEMA shop",
                        "CREATE SEQUENCE ahead",
                        "SELECT setval('ahead', 5000)",
                        "COMMENT ON SEQUENCE ahead IS 'ours'",
                        "CREATE SEQUENCE shop.behind MAXVALUE 10000",
                        "CREATE SEQUENCE ended"));
        String file = dump(old, 100);

        Run script = Run.of("sql", used, "-q", "-f", file, "--on-error=continue");
        assertThat(script.exitCode()).isEqualTo(1);
        assertThat(script.err()).contains("42P07");
        assertThat(next(used, "ahead")).isEqualTo(5001);
        assertThat(next(used, "shop.missing")).isEqualTo(10_000_010);
        run(used, List.of("DROP SEQUENCE shop.missing"));

        assertThat(
                        Run.of("import", "--from", file, "--to", used, "--margin=0", "--dry-run")
                                .done()
                                .out())
                .contains("2 left alone, 1 would be created, 1 would be moved on");
        Run.of("import", "--from", file, "--to", used, "--margin=0").done();
        assertThat(next(used, "ahead")).isEqualTo(5002);
        assertThat(next(used, "shop.behind")).isEqualTo(601);
        assertThat(next(used, "shop.missing")).isEqualTo(110);
        assertThat(next(used, "ended")).isEqualTo(21);
        assertThat(Run.of("import", "--from", file, "--to", used, "--margin=0").done().out())
                .contains("4 sequences: 4 left alone");
        Run.of("import", "--from", file, "--to", used, "--margin=1000", "--schema=shop").done();
        assertThat(next(used, "shop.behind")).isEqualTo(1601);
        assertThat(next(used, "ahead")).isEqualTo(5003);
    }

    @Test
    void finishesASequenceThatALostLoadHadOnlyMade() throws Exception {
        String url = "jdbc:nextval:mem:dump-lost";
        run(
                url,
                List.of(
                        "CREATE SEQUENCE orders",
                        "SELECT nextval('orders')",
                        "COMMENT ON SEQUENCE orders IS 'one for each'"));
        String file = dump(url, 10);
        run(url, List.of("DROP SEQUENCE orders", "CREATE SEQUENCE orders START WITH 12 LOADING"));
        Run.of("import", "--from", file, "--to", url).done();
        assertThat(Run.of("sql", url, "-c", "DESCRIBE orders").done().out())
                .contains("one for each");
        run(url, List.of("ALTER SEQUENCE orders RESTART"));
        assertThat(next(url, "orders")).isEqualTo(1);
    }

    @Test
    void readsAnotherClusterAsItReadsOtherDatabases() throws Exception {
        String old = "jdbc:nextval:mem:dump-source";
        String used = "jdbc:nextval:mem:dump-target";
        run(
                old,
                List.of(
                        "CREATE SEQUENCE drawn INCREMENT 10",
                        "SELECT nextval('drawn') FROM generate_series(1, 5)",
                        "CREATE SEQUENCE set_back START 70",
                        "SELECT setval('set_back', 7, false)"));
        run(used, List.of("CREATE SEQUENCE drawn INCREMENT 10"));
        Run.of("import", "--from", old, "--to", used, "--margin=1000").done();
        assertThat(next(used, "drawn")).isEqualTo(10_051);
        assertThat(next(used, "set_back")).isEqualTo(1_007);
        assertThat(Run.of("import", "--from", old, "--to", used, "--margin=1000").done().out())
                .contains("2 sequences: 2 left alone");
    }

    /** An exact dump, with only the length of packed keys and accounts, which contain times. */
    private static String timeless(String url) {
        return Pattern.compile("(?<=ADD ACCOUNTS '|ADD KEYS ')[^']*")
                .matcher(contents(Run.of("dump", url, "--margin=0").done().out()))
                .replaceAll(packed -> String.valueOf(packed.group().length()));
    }

    @Test
    void theDumpUserDumpsWhatASuperuserDoesAndChangesNothing() throws Exception {
        try (Node node = node("n1")) {
            run(
                    url(node),
                    List.of(
                            "CREATE USER backup PASSWORD 'hush'",
                            "CREATE SCHEMA shop",
                            "CREATE SEQUENCE shop.orders",
                            "SELECT number_for('shop.orders', 'keyed')",
                            "CREATE SEQUENCE tickets FORMAT 'T-{X:8}' WITH ACCOUNTS",
                            "SELECT number_for('tickets', 'seat 1')",
                            "CREATE SEQUENCE receipts WITH SERIES WITH ACCOUNTS",
                            "SELECT number_for('receipts', 'sale 1', series => 'paris')",
                            "CREATE SEQUENCE invoices WITH ACCOUNTS",
                            "SELECT number_for('invoices', 'order 1')",
                            "SELECT number_for('invoices', 'order 2')",
                            "SELECT void('invoices', 1, 'cancelled')",
                            "SELECT forget('invoices', 1)"));
            String backup = "jdbc:nextval://" + node.clientAddress() + "?user=backup&password=hush";
            String whole = timeless(url(node));

            for (String change :
                    List.of(
                            "SELECT nextval('shop.orders')",
                            "SELECT setval('shop.orders', 9)",
                            "SELECT number_for('invoices', 'order 3')",
                            "SELECT settle('invoices', key => 'order 2')",
                            "SELECT void('invoices', 2, 'no')",
                            "SELECT forget('invoices', 2)",
                            "ALTER SEQUENCE shop.orders RESTART",
                            "DROP SEQUENCE tickets",
                            "CREATE SEQUENCE shop.mine",
                            "GRANT USAGE ON SEQUENCE tickets TO backup",
                            "ALTER USER backup SUPERUSER",
                            "ALTER CLUSTER ADD HOST 'db4'")) {
                assertThat(Run.of("sql", backup, "-c", change).err()).as(change).contains("42501");
            }
            assertThat(timeless(backup))
                    .contains("SCRAM-SHA-256", "SECRET", "paris")
                    .isEqualTo(whole);
        }
    }

    @Test
    void leavesTheFileAsItIsIfItCanNotWriteAWholeDump() throws Exception {
        Path file = Files.writeString(directory.resolve("dump.sql"), "yesterday's");
        try (Node node = node("n1")) {
            run(url(node), List.of("CREATE USER app PASSWORD 'hush'", "CREATE SEQUENCE orders"));
            String app = "jdbc:nextval://" + node.clientAddress() + "?user=app&password=hush";
            Run refused = Run.of("dump", app, "-o", file.toString());
            assertThat(refused.exitCode()).isEqualTo(1);
            assertThat(refused.err())
                    .contains("nothing was written to " + file)
                    .contains("must be a superuser");
            assertThat(Run.of("dump", app).out()).isEmpty();
            assertThat(Run.of("sql", app, "-c", "SELECT * FROM nextval.dump_catalog").err())
                    .contains("42501")
                    .doesNotContain("SCRAM");
        }
        assertThat(Run.of("dump", "127.0.0.1:1", "-o", file.toString()).exitCode()).isEqualTo(4);
        assertThat(Run.of("dump", "--margin=-1").exitCode()).isEqualTo(2);
        assertThat(Run.of("dump", "-o", directory.toString()).exitCode()).isEqualTo(2);
        assertThat(Run.of("dump", "-o", directory.resolve("no/dump.sql").toString()).exitCode())
                .isEqualTo(2);
        assertThat(Files.readString(file)).isEqualTo("yesterday's");
        try (Stream<Path> files = Files.list(directory)) {
            assertThat(files.filter(path -> path.toString().endsWith(".part"))).isEmpty();
        }
    }

    @Test
    void loadsNothingOfADumpThatWasCutOff() throws Exception {
        String url = "jdbc:nextval:mem:dump-cut";
        run(url, List.of("CREATE SEQUENCE a", "CREATE SEQUENCE b"));
        Path file = Path.of(dump(url, 0));
        String whole = Files.readString(file);
        run(url, List.of("DROP SEQUENCE a, b"));
        Files.writeString(file, whole.substring(0, whole.indexOf("CREATE SEQUENCE public.b")));
        for (Run run :
                List.of(
                        Run.of("sql", url, "-f", file.toString()),
                        Run.of("import", "--from", file.toString(), "--to", url))) {
            assertThat(run.exitCode()).isEqualTo(2);
            assertThat(run.err()).contains("is a truncated dump");
        }
        assertThat(Run.of("sql", url, "-c", "SHOW SEQUENCES").done().out()).contains("(0 rows)");
        String edited = "\uFEFF" + whole.replace("\n", "\r\n") + "\r\n";
        Files.writeString(file, edited, StandardCharsets.UTF_16LE);
        Run.of("import", "--from", file.toString(), "--to", url).done();
        assertThat(next(url, "b")).isEqualTo(1);
    }
}
