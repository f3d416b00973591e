package io.nextval.server.cli.options;

import static io.nextval.server.cli.options.DatabaseOptions.usage;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import io.nextval.server.cli.backup.PrivateFile;
import io.nextval.server.cli.importing.Caps;
import io.nextval.server.cli.terminal.Streams;
import io.nextval.server.monitoring.report.Counts;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/** The option {@code --caps} of {@code nextval import}. */
public final class CapsOption {
    @Option(
            names = "--caps",
            paramLabel = "FILE",
            description =
                    "Append to FILE the ALTER SEQUENCE statements that keep the sources from reaching"
                            + " the values of the created sequences. The sources must be PostgreSQL databases.")
    private @Nullable Path file;

    public boolean isGiven() {
        return file != null;
    }

    /** Refuses what would leave a created sequence without its cap. */
    public void check(List<String> sources, @Nullable Long margin) {
        if (file == null) {
            return;
        } else if (!sources.stream().allMatch(source -> source.startsWith("jdbc:postgresql:"))) {
            throw usage(
                    "--caps applies only if every --from is a jdbc:postgresql: URL; cap other sources as docs/operate/migrate.md#cut-over-without-downtime says");
        } else if (margin != null && margin < Caps.DISTANCE_IN_INCREMENTS) {
            throw usage(
                    "--caps needs a --margin of at least %d, because a cap must not lie before the source's next value"
                            .formatted(Caps.DISTANCE_IN_INCREMENTS));
        }
        String problem =
                Files.exists(file) && !Files.isWritable(file)
                        ? "it is read-only"
                        : PrivateFile.problem(file);
        if (!problem.isEmpty()) {
            throw usage("cannot write to " + file + ": " + problem);
        }
    }

    /** Returns an empty list of caps; null without the option. */
    public @Nullable Caps begin(int sources) throws IOException {
        if (file == null) {
            return null;
        }
        return new Caps(
                sources, Files.exists(file) ? new String(Files.readAllBytes(file), UTF_8) : "");
    }

    /**
     * Appends to the file, because a repeated import cannot calculate the caps of an earlier one.
     *
     * @return whether every imported sequence has a cap
     */
    public boolean write(Caps caps, boolean dryRun, Streams streams) throws IOException {
        List<String> statements = caps.statements();
        if (!dryRun && !statements.isEmpty()) {
            Files.write(Objects.requireNonNull(file), statements, CREATE, APPEND);
            streams.warn(
                    "Action is needed before the deployment: run %s in every source. The import added %s to it."
                            .formatted(file, Counts.of(statements.size(), "cap")));
        }
        caps.missing().forEach(streams::warn);
        return caps.missing().isEmpty();
    }
}
