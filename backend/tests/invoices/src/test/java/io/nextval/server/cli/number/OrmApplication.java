package io.nextval.server.cli.number;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nextval.server.cli.number.DjangoShop.Program;
import io.nextval.server.cli.number.Shop.Outcome;
import io.nextval.testkit.Sql;
import io.nextval.timeouts.Timeouts;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A copy of an application in the resource directory {@code orms}, with an empty database. */
record OrmApplication(Servers servers, Path directory) {
    private static final String WAITING = "waiting for the number";
    private static final String OPTIONS =
            "--sequence-options=PER YEAR TIME ZONE 'Europe/Berlin' FORMAT 'INV-{YYYY}-{N}'";
    private static final String TABLE_FILE =
            """
            database = jdbc:postgresql://127.0.0.1:%d/shop
            database-user = postgres
            sequence = public.invoices
            table = invoice
            key-column = nextval_key
            number-column = code
            placeholder = ''
            series-column = tenant
            date-column = finalized_at
            when = finalized_at IS NOT NULL
            """;

    static OrmApplication copy(Servers servers, String name) throws IOException, SQLException {
        Path original = Shop.FILES.resolve("orms").resolve(name);
        OrmApplication copy = new OrmApplication(servers, servers.directory().resolve(name));
        try (Stream<Path> files = Files.walk(original)) {
            for (Path file : files.toList()) {
                Files.copy(file, copy.directory.resolve(original.relativize(file)));
            }
        }
        copy.write("invoice.table", TABLE_FILE.formatted(servers.postgresPort()));
        Sql.execute(servers.database("postgres"), "CREATE DATABASE shop");
        return copy;
    }

    void write(String file, String text) throws IOException {
        Files.writeString(directory.resolve(file), text);
    }

    void edit(String file, String text, String replacement) throws IOException {
        Path path = directory.resolve(file);
        assertThat(path).content().contains(text);
        write(file, Files.readString(path).replace(text, replacement));
    }

    void writeMigration(String file) {
        nextval("attach", OPTIONS, "--migration-file=" + directory.resolve(file));
    }

    /** Takes the table over, and requires that the ORM has run the whole migration. */
    void apply() {
        assertThat(nextval("attach", OPTIONS, "--no-strict-guard"))
                .contains("The table lacks nothing.");
        nextval("attach", OPTIONS, "--apply");
    }

    /** Runs a command with the table file in this JVM. It must succeed. */
    String nextval(String command, String... options) {
        List<String> arguments = new ArrayList<>(List.of(command, servers.cluster()));
        arguments.add("--table-file=" + directory.resolve("invoice.table"));
        arguments.addAll(List.of(options));
        Outcome outcome = Shop.launch(arguments);
        assertThat(outcome.code()).as("%s", outcome.text()).isZero();
        return outcome.text();
    }

    /** Runs a script that must succeed, and returns its output. */
    String shell(String script) throws IOException, InterruptedException {
        try (Program program = start(script)) {
            return program.finish();
        }
    }

    /** Runs a script that may fail. */
    Outcome attempt(String script) throws IOException, InterruptedException {
        try (Program program = start(script)) {
            assertThat(program.process().waitFor(Timeouts.seconds(60), TimeUnit.SECONDS)).isTrue();
            return new Outcome(program.process().exitValue(), program.log());
        }
    }

    /** Runs a script, numbers the table while it waits for input, and returns its later lines. */
    List<String> scenario(String script) throws IOException, InterruptedException {
        try (Program program = start(script)) {
            await().atMost(Duration.ofSeconds(Timeouts.seconds(60)))
                    .until(() -> program.log().contains(WAITING) || !program.process().isAlive());
            assertThat(program.log()).contains(WAITING);
            nextval("number", "--once");
            program.process().getOutputStream().write('\n');
            return program.finish()
                    .lines()
                    .dropWhile(line -> !line.equals(WAITING))
                    .skip(1)
                    .toList();
        }
    }

    private Program start(String script) throws IOException {
        Path log = Files.createTempFile(servers.directory(), "orm-", ".log");
        ProcessBuilder builder = new ProcessBuilder("bash", "-ec", script);
        // Rails calls pg_dump, which must not be older than the server.
        Path psql = Path.of(System.getProperty("nextval.psql", "/usr/bin/psql"));
        builder.environment()
                .putAll(
                        Map.of(
                                "PATH",
                                psql.resolveSibling(".") + ":" + System.getenv("PATH"),
                                "NODE_PATH",
                                System.getProperty("nextval.node.modules", "/usr/share/nodejs"),
                                "PGHOST",
                                "127.0.0.1",
                                "PGPORT",
                                Integer.toString(servers.postgresPort()),
                                "PGUSER",
                                "postgres",
                                "DJANGO_SETTINGS_MODULE",
                                "settings"));
        builder.directory(directory.toFile()).redirectErrorStream(true);
        return new Program(builder.redirectOutput(log.toFile()).start(), log);
    }
}
