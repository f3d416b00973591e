package io.nextval.server.shards;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.server.cli.importing.ImportRun;
import io.nextval.server.config.HostPort;
import io.nextval.server.config.NodeConfig;
import io.nextval.server.node.Node;
import io.nextval.testkit.FreePorts;
import io.nextval.timeouts.Timeouts;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A cluster in this JVM, an id file, and the commands that use both. */
final class Sequencer implements AutoCloseable {
    private static final Pattern SUGGESTED =
            Pattern.compile("--margin (\\S+=\\d+) +# its rate includes its ranges");

    private final Path directory;
    private final Path idFile;
    private final NavigableMap<String, HostPort> voters = new TreeMap<>();
    private final List<Node> nodes = new ArrayList<>();
    private int named;

    Sequencer(Path directory) throws InterruptedException {
        this.directory = directory;
        this.idFile = directory.resolve("shop.ids");
        replace(1);
    }

    /** Lists the database behind each port, with the same lines about its sequences. */
    void list(List<Integer> ports, String sequences) throws IOException {
        StringBuilder text = new StringBuilder();
        for (int port : ports) {
            text.append("database = %s\ndatabase-user = app\n".formatted(Database.url(port)));
            text.append(sequences).append('\n');
        }
        Files.writeString(idFile, text);
    }

    String url() {
        return "jdbc:nextval://" + nodes.get(0).clientAddress();
    }

    String idFileOption() {
        return "--id-file=" + idFile;
    }

    String[] applyArguments() {
        return new String[] {"ranges", url(), idFileOption(), "--apply"};
    }

    ImportRun tryApply() {
        return ImportRun.command(applyArguments());
    }

    /** Runs {@code nextval ranges --apply}, which must succeed. */
    void apply() {
        succeed(applyArguments());
    }

    static void succeed(String... arguments) {
        ImportRun run = ImportRun.command(arguments);
        assertThat(run.exitCode())
                .as("nextval %s%n%s%s", String.join(" ", arguments), run.out(), run.err())
                .isZero();
    }

    /** Restores or recovers. If the ranges have inflated a rate, it takes the suggested margin. */
    static void load(String... arguments) {
        ImportRun first = ImportRun.command(arguments);
        if (first.exitCode() != 0) {
            List<String> margins =
                    SUGGESTED
                            .matcher(first.err())
                            .results()
                            .map(each -> "--margin=" + each.group(1))
                            .toList();
            assertThat(margins).as("the suggestions of %s", first).isNotEmpty();
            succeed(Stream.concat(Stream.of(arguments), margins.stream()).toArray(String[]::new));
        }
    }

    Path dump() throws IOException {
        Path dump = Files.createTempDirectory(directory, "backup").resolve("nextval.sql");
        succeed("dump", url(), "-o", dump.toString());
        return dump;
    }

    /** Loses the cluster, and starts an empty one with so many nodes. */
    void replace(int size) throws InterruptedException {
        close();
        voters.clear();
        for (int i = 0; i < size; i++) {
            voters.put("n" + ++named, free());
        }
        start();
    }

    /** Copies the data directory of the first node while the cluster is stopped. */
    Path copyData() throws IOException, InterruptedException {
        close();
        Path data = directory.resolve(voters.firstKey());
        Path copy = Files.createTempDirectory(directory, "backup").resolve("data");
        try (Stream<Path> files = Files.walk(data)) {
            for (Path file : files.toList()) {
                Files.copy(file, copy.resolve(data.relativize(file)));
            }
        }
        start();
        return copy;
    }

    /** Loses the cluster, and recovers a new one from that copy. */
    void recover(Path copy) throws IOException, InterruptedException {
        close();
        voters.keySet().retainAll(List.of(voters.firstKey()));
        Path data = directory.resolve(voters.firstKey());
        Files.move(data, copy.resolveSibling("lost"));
        Files.move(copy, data);
        load("recover", "--data=" + data, "--yes", idFileOption());
        start();
    }

    private void start() throws InterruptedException {
        Map<String, HostPort> peers = voters.size() == 1 ? Map.of() : Map.copyOf(voters);
        List<CompletableFuture<Node>> starting = new ArrayList<>();
        voters.forEach(
                (id, raft) -> {
                    NodeConfig config =
                            new NodeConfig(
                                    id, directory.resolve(id), free(), null, raft, free(), peers);
                    starting.add(
                            CompletableFuture.supplyAsync(
                                    () -> Node.start(config), task -> new Thread(task).start()));
                });
        starting.forEach(node -> nodes.add(node.join()));
        for (Node node : nodes) {
            assertThat(node.awaitReady(Timeouts.scaled(Duration.ofSeconds(60)))).isTrue();
        }
    }

    private static HostPort free() {
        return new HostPort("127.0.0.1", FreePorts.next());
    }

    @Override
    public void close() {
        nodes.forEach(Node::close);
        nodes.clear();
    }
}
