package io.nextval.server.cli.options;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.CREATE_NEW;

import io.nextval.server.auditreport.Counts;
import io.nextval.server.cli.files.PrivateFile;
import io.nextval.server.cli.importing.Caps;
import io.nextval.server.cli.terminal.Streams;
import io.nextval.server.config.StartupException;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/** The options {@code --caps} and {@code --lift-caps} of {@code nextval import}. */
public final class CapsOption {
    @Option(
            names = "--caps",
            paramLabel = "FILE",
            description =
                    "Write the statements that keep the sources from reaching the values of the created sequences."
                            + " For PostgreSQL, the import appends them to FILE. For MariaDB and MySQL, it writes a"
                            + " new file for each source, with the source's number in the name if there are several,"
                            + " and caps the sequences on the cluster. For other databases, it names the caps that you must set.")
    private @Nullable Path file;

    @Option(
            names = "--lift-caps",
            description =
                    "End a cut-over from MariaDB or MySQL: move each sequence past the sources' counters, and"
                            + " remove the MAXVALUE that --caps gave it. A MAXVALUE above the counters stays. Use it only after the last old instance has stopped.")
    private boolean lift;

    /** Whether the import can write the statements for all sources. */
    private boolean hasStatements;

    public boolean isGiven() {
        return file != null;
    }

    public boolean lifts() {
        return lift;
    }

    /** Refuses what would leave a created sequence without its cap. */
    public void check(List<String> sources, @Nullable Long margin, boolean noColumns) {
        boolean mySql = allAre(sources, "jdbc:(mariadb|mysql):.*");
        hasStatements = mySql || allAre(sources, "jdbc:postgresql:.*");
        if (lift && (file != null || !mySql)) {
            throw StartupException.usage(
                    "--lift-caps applies only without --caps, and if every --from is a jdbc:mariadb: or jdbc:mysql: URL");
        } else if (lift && noColumns) {
            throw StartupException.usage(
                    "--lift-caps checks the ids of the sources; leave out --no-columns");
        } else if (file == null) {
            return;
        } else if (sources.stream().noneMatch(source -> source.startsWith("jdbc:"))) {
            throw StartupException.usage(
                    "--caps applies only to a database; for a file, choose a --margin");
        } else if (margin != null && margin < Caps.DISTANCE_IN_INCREMENTS) {
            throw StartupException.usage(
                    "--caps needs a --margin of at least %d, because a cap must not lie before the source's next value"
                            .formatted(Caps.DISTANCE_IN_INCREMENTS));
        }
        String problem =
                Files.exists(file) && !Files.isWritable(file)
                        ? "it is read-only"
                        : PrivateFile.problem(file);
        if (!problem.isEmpty()) {
            throw StartupException.usage("cannot write to " + file + ": " + problem);
        }
        for (int i = 0; mySql && i < sources.size(); i++) {
            Path own = fileOf(i, sources.size());
            if (Files.exists(own)) {
                throw StartupException.usage(
                        own
                                + " exists, and may be meant for another source; give --caps a new name");
            }
        }
    }

    private static boolean allAre(List<String> sources, String pattern) {
        return sources.stream().allMatch(source -> source.matches("(?s)" + pattern));
    }

    /** The file for one source's counters, such as {@code caps-2.sql}. */
    private Path fileOf(int source, int sources) {
        Path given = Objects.requireNonNull(file);
        String name = String.valueOf(given.getFileName());
        int dot = name.contains(".") ? name.lastIndexOf('.') : name.length();
        return sources == 1
                ? given
                : given.resolveSibling(
                        name.substring(0, dot) + "-" + (source + 1) + name.substring(dot));
    }

    /** Returns an empty list of caps; null without the option. */
    public @Nullable Caps begin(List<String> sources) throws IOException {
        if (file == null) {
            return null;
        }
        return new Caps(
                sources,
                hasStatements,
                Files.exists(file) ? new String(Files.readAllBytes(file), UTF_8) : "");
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
        if (!dryRun) {
            writeMoves(caps, streams);
        }
        caps.missing().forEach(streams::warn);
        return caps.missing().isEmpty();
    }

    private void writeMoves(Caps caps, Streams streams) throws IOException {
        List<String> origins = caps.origins();
        boolean written = false;
        for (int i = 0; i < origins.size(); i++) {
            List<String> script = caps.script(origins.get(i));
            if (!script.isEmpty()) {
                Path own = Files.write(fileOf(i, origins.size()), script, CREATE_NEW);
                streams.warn(
                        "Action is needed before the deployment: run %s in %s."
                                .formatted(own, origins.get(i)));
                written = true;
            }
        }
        if (written) {
            streams.warn(
                    "Action is needed after the last old instance has stopped: repeat the import with --lift-caps in place of --caps. Until then, each sequence ends at the MAXVALUE in the report.");
        }
    }
}
