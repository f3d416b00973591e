package io.nextval.server.cli;

import io.nextval.server.cli.connect.Target;
import io.nextval.server.cli.options.ConnectionOptions;
import io.nextval.server.cli.options.OptionalSeconds;
import io.nextval.server.cli.options.PasswordOptions;
import io.nextval.server.cli.options.WatchSeconds;
import io.nextval.server.cli.status.ClusterStatus;
import io.nextval.server.cli.status.LiveScreen;
import io.nextval.server.cli.status.StatusJson;
import io.nextval.server.cli.status.StatusPoller;
import io.nextval.server.cli.status.StatusText;
import io.nextval.server.cli.terminal.Streams;
import io.nextval.server.config.StartupException;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;

/** {@code nextval status}: prints the health of a cluster, once or repeatedly. */
@Command(
        name = "status",
        description = "Show the health of a cluster: nodes, Raft groups, throughput and problems.",
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:The cluster is healthy. It may have a warning.",
            "1:The cluster has a problem, no node is reachable, or authentication failed.",
            "2:Invalid arguments."
        })
final class StatusCommand implements Callable<Integer> {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss", Locale.ROOT);

    private final Streams streams;
    private final Map<String, String> environment;

    @Mixin private ConnectionOptions connection = new ConnectionOptions();
    @Mixin private PasswordOptions passwords = new PasswordOptions();

    @Option(
            names = {"-w", "--watch"},
            paramLabel = "SECONDS",
            arity = "0..1",
            fallbackValue = "2",
            preprocessor = OptionalSeconds.class,
            converter = WatchSeconds.class,
            description =
                    "Refresh every SECONDS (0.5 to 86400, default 2) until you press q or"
                            + " Ctrl-C.")
    private @Nullable Duration watchInterval;

    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            description =
                    "Output format: text or json. json prints one line with one object"
                            + " for each refresh. Default: text.")
    private Format format = Format.TEXT;

    @Option(
            names = "--strict",
            description =
                    "Also exit with 1 for a warning, such as memory that will be full in some months.")
    private boolean strict;

    /** The values of {@code --format}. */
    enum Format {
        TEXT,
        JSON;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    StatusCommand(Streams streams, Map<String, String> environment) {
        this.streams = streams;
        this.environment = environment;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        Target target =
                connection.target(passwords.get("Password: ", streams, environment), environment);
        try (StatusPoller poller = new StatusPoller(target)) {
            Duration interval = watchInterval;
            if (interval == null) {
                return exitCode(
                        print(
                                format == Format.JSON
                                        ? poller.pollOrUnreachable(true)
                                        : poller.poll(true)));
            }
            poller.poll(false); // fail at once on a wrong address or password
            boolean dumb = environment.getOrDefault("TERM", "dumb").equals("dumb");
            return format == Format.JSON || !streams.interactive() || dumb
                    ? printRepeatedly(poller, interval)
                    : exitCode(show(poller, interval));
        }
    }

    private ClusterStatus print(ClusterStatus status) {
        if (format == Format.JSON) {
            streams.out().println(StatusJson.of(status, Instant.now()));
        } else {
            StatusText.of(status).forEach(streams.out()::println);
        }
        return status;
    }

    /** Prints one status per interval until standard output is closed. */
    private int printRepeatedly(StatusPoller poller, Duration interval)
            throws InterruptedException {
        while (true) {
            ClusterStatus status = poller.pollOrUnreachable(false);
            if (format == Format.TEXT) {
                streams.out().println(TIME.format(LocalDateTime.now(ZoneId.systemDefault())));
            }
            int exitCode = exitCode(print(status));
            if (format == Format.TEXT) {
                streams.out().println();
            }
            if (streams.out().checkError()) {
                return exitCode;
            }
            Thread.sleep(interval.toMillis());
        }
    }

    private @Nullable ClusterStatus show(StatusPoller poller, Duration interval)
            throws IOException, InterruptedException {
        boolean colours = environment.getOrDefault("NO_COLOR", "").isEmpty();
        try (LiveScreen screen = LiveScreen.open(colours)) {
            return screen.show(() -> poller.pollOrUnreachable(false), interval.toMillis());
        }
    }

    private int exitCode(@Nullable ClusterStatus status) {
        boolean passes =
                status != null && (strict ? status.problems().isEmpty() : status.healthy());
        return passes ? 0 : StartupException.EXIT_FAILURE;
    }
}
