package io.nextval.server.endpoint.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.nextval.server.config.Auth;
import io.nextval.server.config.SecurityConfig;
import io.nextval.server.config.TlsConfig;
import io.nextval.testkit.FreePorts;
import io.nextval.testkit.SourceTree;
import io.nextval.timeouts.Timeouts;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Runs real PostgreSQL clients. The scripts beside this class print one line per check. {@code
 * .ci/clients} installs the clients, and a missing one is reported as skipped. The table in
 * docs/develop/postgres.md has the results.
 */
@Timeout(180)
@Tag("nightly")
final class ClientsIT {
    private static final Path DOC = SourceTree.DOCS.resolve("develop/postgres.md");
    private static final String TABLE = "<!-- clients -->\n";
    private static final List<String> CHECKS =
            List.of(
                    "numbers",
                    "transaction",
                    "bound name",
                    "error, then reuse",
                    "syntax error",
                    "keys",
                    "cancel",
                    "pool");
    private static final Map<Client, String> ROWS = new TreeMap<>();

    @TempDir private static Path directory = Path.of("");

    private static @Nullable PostgresNode node;

    /** In the order of the table. Those without a command run in this JVM. */
    enum Client {
        PSQL("psql 18", "/bin/bash", "psql.sh"),
        PSYCOPG("psycopg 3", "/usr/bin/python3", "psycopg-client.py"),
        SQLALCHEMY("SQLAlchemy, psycopg2", "/usr/bin/python3", "sqlalchemy-client.py"),
        ASYNCPG("asyncpg", "/usr/bin/python3", "asyncpg-client.py"),
        DJANGO("Django", "/usr/bin/python3", "django-client.py"),
        NODE("node-postgres", "node", "node-postgres.js"),
        POSTGRES_JS("postgres.js", "node", "postgres-js.js"),
        SEQUELIZE("Sequelize", "node", "sequelize-client.js"),
        TYPEORM("TypeORM", "node", "typeorm-client.js"),
        PRISMA("Prisma", "node", "prisma-client.js"),
        KNEX("Knex", "node", "knex-client.js"),
        R2DBC("r2dbc-postgresql", "", ""),
        VERTX("Vert.x", "", ""),
        PGX("pgx", "go run", "pgx.go"),
        RAILS("Rails, Ruby's pg", "ruby", "rails.rb"),
        PERL("Perl's DBD::Pg", "perl", "dbd-pg.pl"),
        PHP("PHP's PDO", "php", "pdo.php"),
        PGBOUNCER("PgBouncer, transaction mode", "/bin/bash", "pgbouncer.sh");

        private final String label;
        private final String command;
        private final String script;

        Client(String label, String command, String script) {
            this.label = label;
            this.command = command;
            this.script = script;
        }
    }

    @BeforeAll
    static void start() throws Exception {
        PostgresNode started =
                PostgresNode.start(
                        directory,
                        new SecurityConfig(
                                Auth.SCRAM,
                                "boss",
                                Files.writeString(directory.resolve("password"), "secret\n"),
                                false,
                                TlsConfig.OFF));
        node = started;
        try (Connection connection = started.connect("boss", "secret", "");
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE SEQUENCE orders");
        }
    }

    @AfterAll
    static void close() throws IOException {
        if (node != null) {
            node.close();
        }
        compareWithTheManual();
    }

    private record Outcome(int code, String text) {}

    private static Outcome run(Client client) throws Exception {
        if (client.command.isEmpty()) {
            String url =
                    "postgresql://boss:secret@127.0.0.1:"
                            + Objects.requireNonNull(node).port()
                            + "/nextval";
            try (JavaClient java =
                    client == Client.R2DBC ? new R2dbcClient(url) : new VertxClient(url)) {
                return new Outcome(0, java.run());
            }
        }
        List<String> command = new ArrayList<>(List.of(client.command.split(" ", -1)));
        command.add(resource(client.script).toString());
        return run(command);
    }

    private static Outcome run(List<String> command) throws Exception {
        Path output = Files.createTempFile(directory, "client", ".out");
        ProcessBuilder builder =
                new ProcessBuilder(command)
                        .directory(directory.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(output.toFile());
        Map<String, String> environment = builder.environment();
        environment.put("PGHOST", "127.0.0.1");
        environment.put("PGPORT", Integer.toString(Objects.requireNonNull(node).port()));
        environment.put("PGUSER", "boss");
        environment.put("PGPASSWORD", "secret");
        environment.put("PGDATABASE", "nextval");
        environment.put("PGSSLMODE", "disable");
        environment.put("PSQL", System.getProperty("nextval.psql", "psql 18"));
        environment.put("FREE_PORT", FreePorts.next(1).get(0).toString());
        environment.put("MANUAL_PAGE", DOC.toAbsolutePath().toString());
        environment.put("NODE_NO_WARNINGS", "1");
        environment.put("GO111MODULE", "off");
        environment.put("GOPATH", "/usr/share/gocode");
        environment.put("GOCACHE", directory.resolve("go").toString());
        String modules = System.getProperty("nextval.node.modules", "/usr/share/nodejs");
        environment.put("NODE_PATH", modules);
        Process process = builder.start();
        if (!process.waitFor(Timeouts.seconds(120), TimeUnit.SECONDS)) {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly().waitFor();
        }
        return new Outcome(process.exitValue(), Files.readString(output));
    }

    @ParameterizedTest
    @EnumSource
    void drawsNumbers(Client client) throws Exception {

        Outcome outcome;
        try {
            outcome = run(client);
        } catch (IOException e) {
            outcome = new Outcome(127, "No module: " + e.getMessage());
        }
        boolean missing =
                outcome.text.matches(
                        "(?s).*(No module|Cannot find module|cannot find package|cannot load such"
                                + " file|Can't locate|could not find driver|command not found).*");
        if (missing) {
            System.err.println("=== NOT TESTED WITH " + client.label + ": not installed ===");
        }
        assumeThat(missing).as(outcome.text).isFalse();
        assertThat(outcome.text.lines()).isNotEmpty().allMatch(line -> line.endsWith(": ok"), "ok");
        assertThat(outcome.code).as(outcome.text).isZero();
        StringBuilder row = new StringBuilder("| " + client.label + " |");
        for (String check : CHECKS) {
            row.append(outcome.text.contains(check + ": ok") ? " yes |" : " |");
        }
        ROWS.put(client, row.toString());
    }

    @Test
    void pgcliReadsTheCatalogAtItsStart() throws Exception {
        assumeThat(run(List.of("/usr/bin/python3", "-c", "import pgcli")).code)
                .as("pgcli is installed")
                .isZero();
        Outcome outcome = run(List.of("/usr/bin/python3", resource("pgcli-start.py").toString()));
        assertThat(outcome.code).as(outcome.text).isZero();
    }

    /**
     * The queries that some clients send on their own. Not all of those clients are available here.
     */
    @Test
    void answersTheStartupQueriesOfClients() throws Exception {
        String all = Files.readString(resource("start-queries.sql"));
        PostgresNode running = Objects.requireNonNull(node);
        try (Connection connection = running.connect("boss", "secret", "?preferQueryMode=simple");
                Statement statement = connection.createStatement()) {
            for (String text : all.split("\n\n", -1)) {
                assertThatCode(() -> statement.execute(text)).as(text).doesNotThrowAnyException();
            }
        }
    }

    private static Path resource(String name) throws URISyntaxException {
        return Path.of(Objects.requireNonNull(ClientsIT.class.getResource(name)).toURI());
    }

    /** With -Dnextval.golden.write=true the table is written. */
    private static void compareWithTheManual() throws IOException {
        String doc = Files.readString(DOC);
        if (Boolean.getBoolean("nextval.golden.write")) {
            int start = doc.indexOf(TABLE) + TABLE.length();
            String table =
                    "| | "
                            + String.join(" | ", CHECKS)
                            + " |\n|---|"
                            + "---|".repeat(CHECKS.size())
                            + "\n"
                            + String.join("\n", ROWS.values())
                            + "\n";
            int end = doc.indexOf("<!-- end of clients -->");
            Files.writeString(DOC, doc.substring(0, start) + table + doc.substring(end));
            return;
        }
        assertThat(doc).contains(ROWS.values());
    }
}
