package io.nextval.integrations.disaster;

import static org.assertj.core.api.Assertions.assertThat;

import io.nextval.testkit.Leftovers;
import io.nextval.testkit.NextvalScript;
import io.nextval.testkit.NodeAddress;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;

/** A shell with {@code nextval} on its path, and the commands of the manual. */
final class Operator {
    private static final Path DOCS = Path.of(System.getProperty("nextval.docs", ""));
    private static final Pattern COMMAND = Pattern.compile("(?m)^ *(nextval .+)$");

    private final Path directory;
    private final NextvalScript shell;
    private String url = "";

    Operator(Path directory) throws IOException {
        this.directory = directory;
        this.shell = NextvalScript.create(directory, NodeAddress.create("unused", directory));
    }

    static String page(String name) throws IOException {
        return Files.readString(DOCS.resolve(name));
    }

    /** Returns the commands of one section, in their order. */
    static List<String> commands(String page, String heading) throws IOException {
        String text = page(page) + "\n## ";
        int begin = text.indexOf("\n## " + heading + "\n");
        assertThat(begin).as("%s in %s", heading, page).isPositive();
        return COMMAND.matcher(text.substring(begin, text.indexOf("\n## ", begin + 1)))
                .results()
                .map(command -> command.group(1))
                .toList();
    }

    /** Sets {@code NEXTVAL_URL} for the later commands. */
    void use(String cluster) {
        url = cluster;
    }

    void write(String file, String text) throws IOException {
        Files.writeString(directory.resolve(file), text);
    }

    /** Runs a command that must exit with 0, and returns what it has printed. */
    String run(String command) throws IOException, InterruptedException {
        int exitCode = shell.run(line(command, "output"), Duration.ofMinutes(2));
        String output = Files.readString(directory.resolve("output"));
        System.out.println("$ " + command + "\n" + output);
        assertThat(exitCode).as("%s\n%s", command, output).isZero();
        return output;
    }

    Process start(String command) throws IOException {
        Process process = shell.start(line(command, "service.log"));
        Leftovers.watch(process);
        return process;
    }

    private String line(String command, String output) {
        return "export NEXTVAL_URL='%s'; exec %s > %s 2>&1 < /dev/null"
                .formatted(url, command, output);
    }
}
