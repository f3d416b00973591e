package io.nextval.server.cli.number;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.cli.Launcher;
import io.nextval.server.cli.terminal.Streams;
import io.nextval.testkit.Distribution;
import io.nextval.testkit.Sql;
import io.nextval.timeouts.Timeouts;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Reader;
import java.io.StringWriter;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A copy of the Django example that uses the test's PostgreSQL server. */
record DjangoShop(Servers servers, Path directory) {
    static final Path EXAMPLE = Shop.ROOT.resolve("examples/django-invoices");

    /** A process with its log. Closing it kills it with SIGKILL. */
    record Program(Process process, Path logFile) implements AutoCloseable {
        String log() throws IOException {
            return Files.readString(logFile);
        }

        /** Ends the standard input, requires exit code 0, and returns the log. */
        String finish() throws IOException, InterruptedException {
            process.getOutputStream().close();
            boolean ended = process.waitFor(Timeouts.seconds(120), TimeUnit.SECONDS);
            assertThat(ended).as("%s", log()).isTrue();
            assertThat(process.exitValue()).as("%s", log()).isZero();
            return log();
        }

        @Override
        public void close() {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly().onExit().join();
        }
    }

    static DjangoShop copy(Servers servers) throws IOException {
        Path directory = servers.directory().resolve("examples/django-invoices");
        String address = "127.0.0.1:" + servers.postgresPort();
        try (Stream<Path> files = Files.walk(EXAMPLE)) {
            for (Path file : files.toList()) {
                if (file.toString().matches(".*\\.(py|sql|json|table)")) {
                    Path target = directory.resolve(EXAMPLE.relativize(file));
                    Files.createDirectories(target.getParent());
                    Files.copy(file, target);
                }
            }
        }
        DjangoShop shop = new DjangoShop(servers, directory);
        shop.edit("invoice.table", "localhost:5432", address);
        return shop;
    }

    void edit(String file, String text, String replacement) throws IOException {
        Path path = directory.resolve(file);
        assertThat(path).content().contains(text);
        Files.writeString(path, Files.readString(path).replace(text, replacement));
    }

    String database() {
        return servers.database("shop");
    }

    List<String> rows(String query) throws SQLException {
        return Sql.rows(database(), query);
    }

    /** Starts a script. With {@code exec}, its last command becomes the process. */
    Program start(String script) throws IOException {
        Path log = Files.createTempFile(servers.directory(), "django-", ".log");
        ProcessBuilder builder = new ProcessBuilder("bash", "-ec", script);
        // The directory with python3, to try another version of Django.
        String python = System.getProperty("nextval.django.bin", "/usr/bin");
        builder.environment()
                .putAll(
                        Map.of(
                                "JAVA_HOME", System.getProperty("java.home"),
                                "PATH",
                                        "%s/bin:%s:/usr/bin:/bin"
                                                .formatted(Distribution.find().directory(), python),
                                "URL", servers.cluster(),
                                "PGHOST", "127.0.0.1",
                                "PGPORT", Integer.toString(servers.postgresPort()),
                                "PGUSER", "postgres",
                                "no_proxy", "127.0.0.1"));
        builder.directory(directory.toFile()).redirectErrorStream(true);
        return new Program(builder.redirectOutput(log.toFile()).start(), log);
    }

    /** Runs a script that must succeed, and returns its output. */
    String shell(String script) throws IOException, InterruptedException {
        try (Program program = start("trap 'jobs -p | xargs -r kill || true' EXIT\n" + script)) {
            return program.finish();
        }
    }

    /** Runs a command with the table file in this JVM. It must succeed. */
    String nextval(String command, String... options) {
        List<String> arguments = new ArrayList<>(List.of(command, servers.cluster()));
        arguments.add("--table-file=" + directory.resolve("invoice.table"));
        arguments.addAll(List.of(options));
        StringWriter text = new StringWriter();
        PrintWriter out = new PrintWriter(text, true);
        int code =
                new Launcher(new Streams(new BufferedReader(Reader.nullReader()), out, out))
                        .run(arguments.toArray(String[]::new));
        assertThat(code).as("%s", text).isZero();
        return text.toString();
    }

    /** Returns the recipient and the number of each delivered mail, as {@code address|number}. */
    List<String> mails() throws IOException {
        Pattern headers = Pattern.compile("(?sm)^Subject: Invoice (\\S+).*^To: (\\S+)");
        List<String> mails = new ArrayList<>();
        try (DirectoryStream<Path> files =
                Files.newDirectoryStream(directory.resolve("outbox"), "*.eml")) {
            for (Path file : files) {
                Matcher mail = headers.matcher(Files.readString(file));
                assertThat(mail.find()).as("%s", file).isTrue();
                mails.add(mail.group(2) + '|' + mail.group(1));
            }
        }
        return mails;
    }
}
